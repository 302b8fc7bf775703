using System.Globalization;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>A wrong oracle must show in the loss measures of every kind that reads one.</summary>
[Trait("Covers", "EveryKind")]
public class FaultyOracleScenarioTests
{
    private const string FrozenFeed = "{at: 1h, shock: pause, target: feed, for: 30d}";
    private const string Crash = "{at: 6h, shock: price-jump, market: eth, size: -60 %, fall: 40m, recovery: 0s}";
    private const string FalsePrice = "{at: 12h, shock: host-takeover, host: host, for: 30d}";
    private const string Attacker = "{name: attacker, at: 0h, attack: stale-price-borrow, lending: it, venue: pool}";

    private static readonly string[] LenderKinds =
        ["cdp-lending", "compound-lending", "maker-lending", "liquity-lending"];

    /// <summary>
    /// For each kind, its settings and the minimum loss expected from a crash while the feed is frozen.
    /// </summary>
    private static readonly Dictionary<string, (string Settings, string Measure, double MinLoss)> Consumers = new()
    {
        ["cdp-lending"] = ("router: pool", "badDebt", 10e6),
        ["compound-lending"] = ("router: pool", "badDebt", 10e6),
        ["maker-lending"] = ("router: pool", "badDebt", 5e6),
        ["liquity-lending"] = ("router: pool", "badDebt", 10e6),
        ["perpetual-margin"] = ("router: pool", "badDebt", 50e6),
        ["pool-perpetuals"] = ("pool: 100M USD", "providerLoss", 0.5),
        ["portfolio-margin"] = ("router: pool, surface: surface", "badDebt", 10e6),
        ["option-vault"] = ("surface: surface", "lost", 0.5),
        ["volatility-arbitrageur"] = ("surface: surface, market: eth", "makersLoss", 1e6),
        ["balanced-portfolio"] = ("router: pool", "lost", 0.25),
    };

    public static TheoryData<string> Lenders { get; } = [.. LenderKinds];

    /// <summary>Taken from the catalog, so that a new kind fails until it has an entry in the table.</summary>
    public static TheoryData<string> KindsThatReadAnOracle { get; } =
    [
        .. BuiltInComponents.Catalog.Components.Values
            .Where(kind => kind.Ports.Any(port => port.Route?.ToString() == "oracle.price"))
            .Select(kind => kind.Name),
    ];

    [Fact]
    public void A_stale_feed_does_not_stop_borrowing_under_Aave_rules()
    {
        var campaign = TestCampaigns.Parse(TestCampaigns.ReadCase("stale-feed"));

        foreach (var staleAge in new[] { 4 * 3600, 30 * 86_400 })
        {
            // The attacker takes all the cash, at an LTV of 80.5 %. After the fall, the collateral covers 60 / 80.5 of
            // it, which leaves 11M. A day of volatility moves that by 1M.
            var mean = CampaignRuns.RunMeans(campaign, ("feed.staleAge", staleAge));
            Assert.InRange(mean("thief.borrowed"), 42e6, 44e6);
            Assert.InRange(mean("aave.attackBadDebt"), 9.5e6, 12.5e6);
        }
    }

    [Fact]
    public void An_oracle_that_is_too_low_fails_the_limit_on_the_loss_of_borrowers()
    {
        var campaign = TestCampaigns.Parse(TestCampaigns.ReadCase("oracle-too-low"));

        Assert.Equal(Verdict.Fail, CampaignRuns.RunAllCells(campaign).Frontier.Cells[0].Limits[0].Verdict);
        var mean = CampaignRun.Means(TestCampaigns.ReadCase("oracle-too-low"));
        Assert.InRange(mean("moonwell.bonusPaid") + mean("moonwell.badDebt"), 2.5e6, 4e6);
    }

    [Theory]
    [MemberData(nameof(Lenders))]
    public void Only_the_maximum_price_age_of_a_lender_stops_loans_on_a_frozen_feed(string kind)
    {
        var unguarded = Run(kind, [FrozenFeed, Crash, Attacker]);
        var guarded = Run(kind, [FrozenFeed, Crash, Attacker], ", maxPriceAge: 4h");

        Assert.InRange(unguarded("it.attackBadDebt"), 5e6, double.MaxValue);
        Assert.Equal(1, unguarded("it.priceAccepted"));
        Assert.Equal(0, guarded("attacker.borrowed"));
        Assert.InRange(guarded("it.priceAccepted"), 0.1, 0.25);
    }

    [Theory]
    [MemberData(nameof(KindsThatReadAnOracle))]
    public void A_crash_that_the_oracle_misses_shows_as_a_loss(string kind)
    {
        var (_, measure, minLoss) = Consumers[kind];

        Assert.InRange(Run(kind, [FrozenFeed, Crash])($"it.{measure}"), minLoss, double.MaxValue);
    }

    [Theory]
    [InlineData("cdp-lending", "bonusPaid")]
    [InlineData("compound-lending", "bonusPaid")]
    [InlineData("maker-lending", "bonusPaid")]
    [InlineData("liquity-lending", "bonusPaid")]
    [InlineData("perpetual-margin", "liquidationLoss")]
    [InlineData("pool-perpetuals", "liquidationLoss")]
    [InlineData("portfolio-margin", "liquidationLoss")]
    public void An_oracle_that_is_too_low_shows_as_false_liquidations_and_as_a_loss_of_their_owners(
        string kind, string lossMeasure)
    {
        var faulty = Run(kind, [FalsePrice]);
        var healthy = Run(kind, [FrozenFeed]);

        Assert.InRange(faulty("it.falseLiquidations"), 500e3, double.MaxValue);
        Assert.InRange(faulty($"it.{lossMeasure}"), 500e3, double.MaxValue);
        Assert.Equal(0, healthy("it.falseLiquidations"));
    }

    [Theory]
    [InlineData(0.7)]
    [InlineData(2.3)]
    public void An_oracle_that_is_too_high_does_not_fill_the_supply_cap(double priceError)
    {
        const string Cap = ", supplyCap: 350M USD, fillSupplyCap: false";
        var mean = Run("cdp-lending", [FalsePrice, Attacker], Cap, priceError: priceError);

        Assert.InRange(mean("attacker.borrowed"), 40e6, 44e6);
        Assert.InRange(mean("it.badDebt"), 10e6, 44e6);
    }

    [Theory]
    [MemberData(nameof(Lenders))]
    public void Debt_counts_as_liquidated_however_it_is_closed(string kind)
    {
        var mean = Run(kind, [FalsePrice]);

        Assert.InRange(mean("it.falseLiquidations"), 10e6, double.MaxValue);
        Assert.InRange(mean("it.liquidated") / mean("it.falseLiquidations"), 0.999, double.MaxValue);
    }

    [Fact]
    public void Owners_of_redistributed_troves_lose_their_equity()
    {
        var mean = Run("liquity-lending", [FalsePrice]);

        // Every trove (Liquity's name for a loan) starts with equity of at least 10 % of its debt.
        Assert.InRange(mean("it.redistributed"), 10e6, double.MaxValue);
        Assert.InRange(mean("it.bonusPaid") / mean("it.redistributed"), 0.1, 10);
    }

    [Theory]
    [InlineData("cdp-lending", true)]
    [InlineData("compound-lending", true)]
    [InlineData("maker-lending", false)]
    public void Borrowers_and_the_lender_lose_the_market_value_of_collateral_that_is_sold_for_almost_nothing(
        string kind, bool excludesBadDebt)
    {
        var faulty = Run(kind, [FalsePrice]);
        var healthy = Run(kind, [FrozenFeed]);

        var collateralTaken = healthy("it.collateralValue") - faulty("it.collateralValue");
        var lost = faulty("it.bonusPaid") + (excludesBadDebt ? faulty("it.badDebt") : 0);
        Assert.InRange(lost / collateralTaken, 0.98, 1.02);
    }

    [Theory]
    [InlineData("cdp-lending")]
    [InlineData("compound-lending")]
    public void Borrowers_whose_collateral_is_worth_less_than_their_debt_pay_no_bonus(string kind)
    {
        var insolvent = Run(kind, ["{at: 1h, shock: price-jump, market: eth, size: -99 %}"]);
        var solvent = Run(kind, ["{at: 1h, shock: price-jump, market: eth, size: -15 %}"]);

        Assert.InRange(insolvent("it.liquidated"), 1e6, double.MaxValue);
        Assert.InRange(insolvent("it.bonusPaid") / insolvent("it.liquidated"), 0, 1e-4);
        Assert.InRange(solvent("it.bonusPaid") / solvent("it.liquidated"), 0.02, 0.1);
    }

    [Fact]
    public void A_vault_that_is_still_in_auction_at_the_end_counts_with_its_penalty()
    {
        const string LateCrash = "{at: 23h, shock: price-jump, market: eth, size: -20 %, fall: 40m, recovery: 0s}";

        var mean = Run("maker-lending", [LateCrash], ", auction: flip, bidTime: 6h");

        Assert.Equal(0, mean("it.recovered"));
        // The default liquidation penalty is 13 %.
        Assert.Equal(0.13, mean("it.bonusPaid") / mean("it.liquidated"), 1e-6);
    }

    [Fact]
    public void Depositors_run_from_a_loss_that_the_oracle_does_not_show()
    {
        var mean = Run("cdp-lending", [FrozenFeed, Crash], ", depositRunSpeed: 4380 /yr");

        Assert.InRange(mean("it.depositFlight"), 0.2, 1);
    }

    [Fact]
    public void Redeemers_take_collateral_that_the_oracle_undervalues()
    {
        const string Rally = "{at: 6h, shock: price-jump, market: eth, size: +20 %, fall: 0s, recovery: 0s}";

        var mean = Run("liquity-lending", [FrozenFeed, Rally]);

        Assert.InRange(mean("it.redeemed"), 5e6, double.MaxValue);
        Assert.InRange(mean("it.bonusPaid") / mean("it.redeemed"), 0.15, 0.25);
    }

    [Fact]
    public void Guardians_pause_a_lender_whose_feed_has_been_stale_for_hours()
    {
        const string Guard = "guard: {kind: pause-guard, oracle: feed, targets: it}";

        var mean = Run("cdp-lending", [FrozenFeed, Crash], instance: Guard);

        Assert.InRange(mean("guard.isPaused"), 0.6, 0.75);
    }

    [Fact]
    public void A_false_price_is_a_loss_of_service()
    {
        var mean = Run("cdp-lending", [FalsePrice], instance: "service: {kind: service-level, parts: [feed]}");

        Assert.Equal(0, mean("service.level"));
    }

    private static Func<string, double> Run(
        string kind, string[] stress, string settings = "", string instance = "", double priceError = -7) =>
        CampaignRun.Means($$"""
            version: 1
            campaign: faulty-oracle
            seed: 1
            paths: 8
            scenario:
              horizon: 1d
              tick: 10m
              instances:
                eth: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}
                pool: {kind: constant-product-venue, market: eth, liquidity: 4B USD}
                surface: {kind: volatility-surface, market: eth}
                host: {kind: shared-host, outageRate: 0 /yr, takeoverRate: 0 /yr,
                       priceError: {{priceError.ToString(CultureInfo.InvariantCulture)}} }
                feed: {kind: push-feed, market: eth, host: host}
                it: {kind: {{kind}}, oracle: feed, {{Consumers[kind].Settings}}{{settings}}}
                {{instance}}
              stress: [{{string.Join(", ", stress)}}]
            objectives:
              lag: minimise feed.lag.mean
            """);
}
