using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>
/// A bridge with 200M USD releases 100M USD of unbacked tokens, so their fair price is two thirds of par. They reach
/// venues on two chains, a lender with one pair and a lender with several assets.
/// </summary>
public sealed class StolenTokenScenarioTests : IDisposable
{
    private const double Par = 2000;
    private const double FairPrice = Par * 2 / 3;

    /// <summary>The lenders pay 20M and 27M USD for tokens with a par value of 25M and 30M USD.</summary>
    private const double LenderLoss = 47e6 - 55e6 * FairPrice / Par;

    private const string Assets = """
        asset,price,ltv,threshold,bonus,follows,cash
        WRAPPED,2000,0.9,0.95,0.01,WRAPPED,
        USDC,1,0,0,0,USD,90000000
        """;

    private const string Positions = """
        account,asset,supplied,borrowed
        holder,WRAPPED,10000,0
        holder,USDC,0,10000000
        """;

    private const string Text = """
        version: 1
        campaign: stolen-tokens
        paths: 8
        scenario:
          horizon: 2h
          tick: 1m
          stressTick: 1m
          instances:
            north: {kind: proof-of-stake-chain}
            south: {kind: proof-of-stake-chain}
            nodes: {kind: shared-host}
            bridge: {kind: multisig-bridge, host: nodes, tvl: 200M USD, limit: token-bucket,
              bucketRate: 200 USD/s, bucketCapacity: 100M USD,
                     inflow: 0 USD/s, outflow: 0 USD/s, immutable: true, detectionTime: 0s, responseTime: 0s}
            wrapped: {kind: peg-market, bridge: bridge, spot: 2000 USD, par: 2000 USD, supply: 100k token,
                      runSpeed: 0 /yr, pegReversion: 40k /yr}
            north-pool: {kind: constant-product-venue, chain: north, market: wrapped, liquidity: 300M USD}
            south-pool: {kind: constant-product-venue, chain: south, market: wrapped, liquidity: 100M USD}
            router: {kind: optimal-router, venues: [north-pool, south-pool]}
            other: {kind: gbm-market}
            other-pool: {kind: constant-product-venue, market: other}
            rate: {kind: exchange-rate-oracle, market: wrapped, maxRateGrowth: 9.68 %/yr}
            pair: {kind: cdp-lending, oracle: rate, router: north-pool, debt: 20M USD, initialUtilisation: 50 %,
                   liquidationThreshold: 85 %, borrowGap: 5 %, cohorts: 8, rateElasticity: 0, policy: top-up}
            multi: {kind: cdp-lending, oracles: {WRAPPED: rate}, routers: {WRAPPED: south-pool}, attackAsset: WRAPPED,
                    positions: {file: positions.csv, assets: assets.csv}, supplyCap: 50M USD, policy: top-up}
            guard: {kind: outflow-guard, watched: bridge, freezes: [pair, multi], sampleInterval: 1m, reaction: 1d,
                    amount: 100k USD}
          stress:
            - {name: forgery, at: 10m, shock: host-takeover, host: nodes}
            - {name: keys, at: 10m, shock: key-compromise, target: bridge, severity: 0}
            - {name: thief, at: 0s, attack: stolen-funds-sale, target: bridge, market: wrapped, venue: router,
               lenders: [pair, multi], pace: 20k USD/s, laundering: 0}
            - {name: markdown, at: 1h, shock: exchange-rate-jump, oracle: rate, size: -50 %, severity: 0}
        """;

    /// <summary>Settings for a theft of 5,000 USD a second that the bridge does not notice.</summary>
    private static readonly string[] SlowTheft =
    [
        "forgery.severity=0", "keys.severity=1", "bridge.bucketCapacity=0 USD", "bridge.bucketRate=5k USD/s",
        "bridge.detectionTime=365d", "thief.pace=0 USD/s",
    ];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scenariogrid-stolen-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void Lenders_lend_up_to_their_cash_or_cap_and_the_venues_take_the_rest()
    {
        var mean = Run();

        AssertNear(100e6 / Par, mean("thief.taken"));
        AssertNear(20e6, mean("pair.attackBorrowed"));
        AssertNear(0.9 * 30e6, mean("multi.attackBorrowed"));
        AssertNear(45e6 / Par, mean("thief.sold"));
        AssertNear(3 * mean("router.cost.south-pool"), mean("router.cost.north-pool"), tolerance: 0.2);
    }

    [Fact]
    public void The_lender_with_the_higher_loan_per_token_is_filled_first()
    {
        var mean = Run("bridge.bucketCapacity=40M USD", "thief.pace=0 USD/s");

        AssertNear(30e6 / Par, mean("thief.posted.multi"));
        AssertNear(10e6 / Par, mean("thief.posted.pair"));
    }

    [Fact]
    public void A_small_loan_at_a_high_LTV_does_not_draw_the_tokens_away_from_other_lenders()
    {
        Write("low.csv", Assets.Replace("2000,0.9,", "2000,0.05,", StringComparison.Ordinal));
        const string Header = "mode,collateral,borrowable,ltv,threshold,bonus,debtCap";
        Write("modes.csv", $"{Header}\ntiny,WRAPPED,USDC,0.93,0.96,0.01,9300");
        var text = Text.Replace("assets: assets.csv", "assets: low.csv, modes: modes.csv", StringComparison.Ordinal);

        var mean = CampaignRun.Means(Load(text, "bridge.bucketCapacity=20M USD", "thief.pace=0 USD/s"));

        AssertNear(9300, mean("multi.attackBorrowed"));
        AssertNear(0.8 * (20e6 - 10_000), mean("pair.attackBorrowed"));
    }

    [Theory]
    [InlineData("-30 %")]
    [InlineData("+15 %")]
    public void A_later_move_of_the_underlying_does_not_change_the_division_of_the_loss(string size)
    {
        string[] settings = ["wrapped.underlying=other", "other.volatility=0 %/yr", "thief.pace=1M USD/s"];
        var move = $"\n    - {{at: 110m, shock: price-jump, market: other, size: {size}, fall: 40m, recovery: 24h}}";

        var moved = CampaignRun.Means(Load(Text + move, settings));
        var level = Run(settings);

        Assert.All(["thief.lenderLoss", "thief.liquidityLoss"], loss => AssertNear(level(loss), moved(loss), 1e-3));
    }

    [Fact]
    public void A_freeze_does_not_lapse_while_the_alarm_continues()
    {
        double GetLoans(string hold) =>
            Run([.. SlowTheft, "guard.reaction=20m", $"guard.hold={hold}"])("multi.attackBorrowed");

        Assert.Equal(GetLoans("1d"), GetLoans("10m"));
    }

    [Fact]
    public void The_three_losses_add_up_to_the_theft_and_agree_with_the_victims_books()
    {
        var mean = Run("thief.pace=1M USD/s", "thief.sellImpact=50 %");

        AssertNear(100e6, mean("thief.victimLoss"));
        AssertNear(FairPrice, mean("wrapped.price"), tolerance: 1e-3);
        AssertNear(LenderLoss, mean("thief.lenderLoss"));
        AssertNear(100e6 - LenderLoss - mean("thief.liquidityLoss"), mean("thief.holderLoss"));
        AssertNear(mean("pair.attackBadDebt") + mean("multi.attackBadDebt"), mean("thief.lenderLoss"), 0.02);

        // Pools with 200M USD of cash pay at most 200M * 45 / 245 = 36.7M for tokens that are worth 30M.
        Assert.InRange(mean("thief.liquidityLoss"), 1e6, 6.8e6);
    }

    [Theory]
    [InlineData("1s")]
    [InlineData("1d")]
    public void Buyers_pay_little_more_than_the_pools_hold_however_fast_those_usually_refill(string refillTime)
    {
        // The two pools hold 1M USD of dollars together. The theft passes 2 % of the backing before the sales begin.
        string[] sales = [.. SlowTheft[..^1], "thief.at=30m", "thief.maxLoanDiscount=0", "*-pool.liquidity=1M USD"];

        var mean = Run([.. sales, "thief.sellImpact=5 %", $"*-pool.refillTime={refillTime}"]);

        Assert.InRange(mean("thief.proceeds"), 0.9e6, 1.25e6);
    }

    [Fact]
    public void A_sale_that_starts_after_the_theft_still_has_the_tokens() =>
        AssertNear(100e6 / Par, Run("thief.at=30m")("thief.taken"));

    [Fact]
    public void A_later_crash_does_not_reduce_the_loss_of_holders()
    {
        const string Crash =
            "\n    - {at: 90m, shock: price-jump, market: wrapped, size: -80 %, fall: 40m, recovery: 24h}";
        var mean = CampaignRun.Means(Load(Text + Crash, "thief.pace=0 USD/s"));

        AssertNear(100e6 - LenderLoss, mean("thief.holderLoss"));
    }

    [Fact]
    public void A_sale_reaches_each_of_32_venues()
    {
        var pools = Enumerable.Range(1, 32)
            .Select(k => $"    pool-{k}: {{kind: constant-product-venue, market: wrapped, liquidity: 10M USD}}\n");
        var text = Text.Replace("    other:", string.Concat(pools) + "    other:", StringComparison.Ordinal);
        var mean = CampaignRun.Means(Load(text, "router.venues=[pool-*]"));

        AssertNear(45e6 / Par, mean("thief.sold"));
        Assert.True(mean("router.cost.pool-32") > 0);
        AssertNear(mean("router.cost.pool-1"), mean("router.cost.pool-32"), tolerance: 0.2);
    }

    [Fact]
    public void Only_holders_lose_if_the_locked_asset_is_stolen()
    {
        var text = Text.Replace("bridge: bridge, ", "", StringComparison.Ordinal)
            .Replace("multisig-bridge, ", "multisig-bridge, market: wrapped, ", StringComparison.Ordinal);

        var mean = CampaignRun.Means(Load(text));

        Assert.Equal((0, 0), (mean("thief.lenderLoss"), mean("thief.liquidityLoss")));
        AssertNear(100e6, mean("thief.holderLoss"), tolerance: 1e-3);
    }

    [Fact]
    public void A_theft_that_the_market_has_not_noticed_still_counts_as_a_loss_of_lenders()
    {
        var mean = Run(SlowTheft);

        AssertNear(mean("thief.lenderLoss"), mean("pair.badDebt") + mean("multi.badDebt"), tolerance: 0.05);
        Assert.True(mean("thief.lenderLoss") > 1e6);
    }

    [Theory]
    [InlineData("pair", 0.8, 10)]
    [InlineData("pair", 0.8, 40)]
    [InlineData("multi", 0.9, 10)]
    [InlineData("multi", 0.9, 40)]
    public void Loans_end_within_three_ticks_of_the_guardians_reaction(string lender, double ltv, int minutes)
    {
        var mean = Run([.. SlowTheft, $"thief.lenders=[{lender}]", $"guard.reaction={minutes}m"]);

        var loans = mean($"{lender}.attackBorrowed");
        Assert.InRange(loans / (ltv * 5000 * 60), minutes, minutes + 3);
        AssertNear(loans, ltv * Par * mean($"thief.posted.{lender}"));
    }

    [Fact]
    public void A_frozen_lender_still_liquidates_and_pays_withdrawals()
    {
        var mean = Run(
            "guard.reaction=0s", "thief.severity=0", "markdown.severity=1", "pair.depositTurnover=1000 /yr",
            "bridge.bucketCapacity=1M USD");

        Assert.Equal(1, mean("guard.stillPaused"));
        Assert.True(mean("pair.liquidated") > 1e6);
        Assert.True(mean("multi.liquidated") > 1e6);
        Assert.True(mean("pair.depositFlight") > 0.15);
    }

    [Theory]
    [InlineData("thief.venue=other-pool")]
    [InlineData("router.venues=[north-pool, other-pool]")]
    [InlineData("pair.router=other-pool")]
    [InlineData("multi.routers.WRAPPED=other-pool")]
    public void A_venue_or_lender_of_another_token_is_an_error(string setting)
    {
        var errors = Assert.Throws<CampaignException>(() => Load(Text, setting)).Diagnostics;
        Assert.Equal("DIFFERENT_REF", Assert.Single(errors.Select(error => error.Code).Distinct()));
    }

    [Fact]
    public void The_results_are_the_same_at_any_block_size()
    {
        var campaign = Load(Text, [.. SlowTheft[..^1], "paths=24", "guard.reaction=20m"]);
        var hashes = new[] { 8, 64 }.Select(size => CellRunner.Run(new ScenarioPlan(campaign, size), [0]))
            .Select(results => $"{CellResult.Hash([.. results])}");
        Assert.Single(hashes.Distinct());
    }

    private static void AssertNear(double expected, double actual, double tolerance = 1e-4) =>
        Assert.Equal(expected, actual, tolerance * expected);

    private Func<string, double> Run(params string[] settings) => CampaignRun.Means(Load(Text, settings));

    private Campaign Load(string text, params string[] settings)
    {
        Write("assets.csv", Assets);
        Write("positions.csv", Positions);
        return CampaignLoader.Load(Write("campaign.yaml", text), BuiltInComponents.Catalog, settings);
    }

    private string Write(string name, string content)
    {
        var path = Path.Combine(_folder.FullName, name);
        File.WriteAllText(path, content);
        return path;
    }
}
