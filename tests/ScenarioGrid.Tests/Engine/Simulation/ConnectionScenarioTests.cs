using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Outages, pauses and sales that must pass through a slot, each beside a control without them.</summary>
public class ConnectionScenarioTests
{
    private const string Crash = "{at: 10m, shock: price-jump, market: eth, size: -40 %, fall: 20m}";
    private const string Outage = "{at: 0s, shock: server-outage, service: rpc, fraction: 100 %, for: 2h}";
    private const string Gateway = "rpc: {kind: service-pool, resolution: mean-field, burstMultiple: 1}";

    private const string Borrow = "{at: 10m, attack: stale-price-borrow, lending: lender, venue: pool}";

    private static readonly string[] StillEther =
    [
        "eth: {kind: gbm-market, volatility: 0 %/yr}",
        "feed: {kind: fixed-price-oracle, market: eth}",
        "pool: {kind: constant-product-venue, market: eth, liquidity: 100B USD, fee: 0 bps, turnover: 0 /yr, "
            + "liquiditySpeed: 0 /yr}",
    ];

    private static readonly string[] Ether =
    [
        "eth: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}",
        "feed: {kind: push-feed, market: eth}",
        "pool: {kind: constant-product-venue, market: eth, liquidity: 2B USD}",
    ];

    [Theory]
    [InlineData("cdp-lending")]
    [InlineData("maker-lending")]
    [InlineData("perpetual-margin")]
    public void Keepers_liquidate_nothing_while_their_gateway_is_down(string kind)
    {
        string[] system = [.. Ether, Gateway, $"protocol: {{kind: {kind}, oracle: feed, router: pool, gateway: rpc}}"];
        Assert.True(Run(system, Crash)("protocol.liquidated") > 1e6);
        Assert.Equal(0, Run(system, Crash, Outage)("protocol.liquidated"));
    }

    [Fact]
    public void A_pricer_includes_no_liquidation_while_its_gateway_is_down()
    {
        string[] system = [Gateway, "pricer: {kind: on-chain-pricer, gateway: rpc}"];
        Assert.True(Run(system)("pricer.inclusionShare") > 0.5);
        Assert.Equal(0, Run(system, Outage)("pricer.inclusionShare"));
    }

    /// <summary>Traders offer 10M USD in the hour to a book whose bids are worth 1M USD.</summary>
    [Fact]
    public void A_book_buys_only_its_standing_bids_while_the_gateway_of_its_market_makers_is_down()
    {
        string[] system =
        [
            Ether[0], Gateway,
            "book: {kind: order-book-venue, market: eth, gateway: rpc, liquidity: 2M USD, turnover: 0 /yr}",
            "router: {kind: optimal-router, venues: [book]}",
            "traders: {kind: order-flow, market: eth, router: router, volume: 240M USD/d, sellImbalance: 100 %, "
                + "volumeElasticity: 0, intradayAmplitude: 0}",
        ];
        Assert.True(Run(system)("traders.traded") > 5e6);
        Assert.InRange(Run(system, Outage)("traders.traded"), 1, 1.05e6);
    }

    /// <summary>Only the keepers of a fixed-spread lender must sell the collateral in order to liquidate.</summary>
    [Theory]
    [InlineData("compound-lending", true)]
    [InlineData("maker-lending", true)]
    [InlineData("liquity-lending", true)]
    [InlineData("cdp-lending", false)]
    public void Contracts_seize_collateral_while_the_venue_is_closed(string kind, bool seizes)
    {
        const string Pause = "{at: 0s, shock: pause, target: pool, for: 2h}";
        string[] system = [.. Ether, $"lender: {{kind: {kind}, oracle: feed, router: pool}}"];
        Assert.True(Run(system, Crash)("lender.liquidated") > 1e6);
        Assert.Equal(seizes, Run(system, Crash, Pause)("lender.liquidated") > 1e6);
    }

    /// <summary>A position of 10M USD gains 2 % less two fees of 6 bps, which is 188k USD.</summary>
    [Theory]
    [InlineData("twap", "{at: 50m, shock: pause, target: perps, for: 2h}", 188e3)]
    [InlineData("twap", "{at: 0s, shock: pause, target: perps, for: 2h}", 0)]
    [InlineData("twap", "{at: 11m, shock: pause, target: perps, for: 2h}", 0)]
    [InlineData("twap", "{at: 0s, shock: chain-halt, chain: chain, for: 2h}", 0)]
    [InlineData("feed", "{at: 50m, shock: pause, target: perps, for: 2h}", 0)]
    public void A_pool_pays_a_manipulator_only_while_it_trades_and_at_its_own_oracle(
        string oracle, string shock, double paid)
    {
        const string Attack = "{at: 10m, attack: twap-manipulation, target: twap, perpetuals: perps, repeat: false, "
            + "sizing: fixed, targetMultiple: 1.02, collateral: 0 USD, budget: 30M USD, maxWait: 5m}";
        string[] system =
        [
            Ether[0], Ether[1], "chain: {kind: proof-of-stake-chain}",
            "spot: {kind: constant-product-venue, market: eth, liquidity: 10M USD, fee: 1 bps, refillTime: 0s, "
                + "arbitrageTiming: next-tick}",
            "twap: {kind: twap-oracle, venue: spot, window: 3m}",
            $"perps: {{kind: pool-perpetuals, chain: chain, oracle: {oracle}, openInterestCap: 10M USD}}",
        ];
        Assert.InRange(Run(system, Attack, shock)("perps.manipulated"), 0.9 * paid, 1.1 * paid);
    }

    /// <summary>The vault holds the same options in both runs, so they cost the same to buy back at the end.</summary>
    [Fact]
    public void A_paused_surface_does_not_hide_the_loss_of_an_option_seller()
    {
        const string Shock = "{at: 10m, shock: volatility, market: eth, multiple: 2, for: 1d}";
        const string Pause = "{at: 0s, shock: pause, target: surface, for: 2h}";
        string[] system =
        [
            "eth: {kind: gbm-market, volatility: 60 %/yr}", Ether[1],
            "surface: {kind: volatility-surface, market: eth}",
            "vault: {kind: option-vault, oracle: feed, surface: surface, failedAuctionShare: 0}",
        ];
        var loss = Run(system, Shock)("vault.lost");
        Assert.True(loss > Run(system)("vault.lost") + 0.02);
        Assert.Equal(loss, Run(system, Shock, Pause)("vault.lost"), 0.01 * loss);
    }

    [Theory]
    [InlineData("pool")]
    [InlineData("router")]
    public void Exiting_holders_of_a_pegged_token_sell_at_its_venue(string venue)
    {
        const string Depeg = "{at: 10m, shock: price-jump, market: coin, size: -10 %, fall: 1m}";
        string[] system =
        [
            $"coin: {{kind: peg-market, supply: 100M tokens, venue: {venue}}}",
            "pool: {kind: constant-product-venue, market: coin, liquidity: 1B USD, turnover: 0 /yr}",
            "router: {kind: optimal-router, venues: [pool]}",
        ];
        Assert.Equal(0, Run(system)("pool.flowToDepth"));

        // Tokens that are sold at a discount of 10 % raise 0.9 USD each.
        var mean = Run(system, Depeg);
        Assert.True(mean("coin.sell") > 1e6);
        var proceeds = mean("pool.flowToDepth") * mean("pool.initialDepthAt2Percent");
        Assert.InRange(proceeds / mean("coin.sell"), 0.87, 0.92);
    }

    /// <summary>The question mark stands for eth in the control, and for btc in the error.</summary>
    [Theory]
    [InlineData("x: {kind: optimal-router, venues: [pool, ?-pool]}")]
    [InlineData("x: {kind: optimal-router, market: ?, venues: [pool]}")]
    [InlineData("x: {kind: order-flow, market: ?, router: router}")]
    [InlineData("x: {kind: pool-perpetuals, market: eth, oracle: ?-twap}")]
    [InlineData("x: {kind: balanced-portfolio, oracle: ?, router: pool}")]
    [InlineData("x: {kind: balanced-portfolio, oracle: ?-twap, router: router}")]
    [InlineData("x: {kind: option-vault, oracle: ?-twap, surface: surface}")]
    [InlineData("x: {kind: portfolio-margin, oracle: ?-twap, surface: surface, router: pool}")]
    [InlineData("x: {kind: volatility-arbitrageur, oracle: ?, market: eth, surface: surface}")]
    [InlineData("{at: 0s, attack: stale-price-borrow, lending: lender, venue: ?-pool}")]
    [InlineData("{at: 0s, attack: vote-buying, governance: dao, market: eth, venue: ?-pool}")]
    [InlineData("{at: 0s, attack: twap-manipulation, target: ?-twap, lending: lender}")]
    [InlineData("{at: 0s, attack: twap-manipulation, target: ?-twap, perpetuals: perps}")]
    public void A_slot_rejects_an_instance_of_another_token(string entry)
    {
        string[] system =
        [
            .. Ether,
            "btc: {kind: gbm-market, spot: 2000 USD}",
            "eth-pool: {kind: constant-product-venue, market: eth}",
            "btc-pool: {kind: constant-product-venue, market: btc}",
            "eth-twap: {kind: twap-oracle, venue: eth-pool}",
            "btc-twap: {kind: twap-oracle, venue: btc-pool}",
            "router: {kind: optimal-router, venues: [pool]}",
            "surface: {kind: volatility-surface, market: eth}",
            "lender: {kind: cdp-lending, oracle: feed, router: router}",
            "perps: {kind: pool-perpetuals, oracle: feed}",
            "dao: {kind: token-governance}",
        ];
        string Create(string token)
        {
            var filled = entry.Replace("?", token, StringComparison.Ordinal);
            return entry.StartsWith('{') ? CreateText(system, [filled]) : CreateText([.. system, filled], []);
        }

        TestCampaigns.Parse(Create("eth"));
        AssertRejected(Create("btc"), "btc");
    }

    [Fact]
    public void A_pegged_token_is_not_sold_at_a_venue_of_another_token() =>
        AssertRejected(CreateText([.. Ether, "coin: {kind: peg-market, venue: pool}"], []), "DIFFERENT_REF");

    /// <summary>The steward cuts the cap from 20M to 14M USD, of which 2M are lent.</summary>
    [Theory]
    [InlineData("cdp-lending")]
    [InlineData("cdp-lending, fillBorrowCap: false")]
    [InlineData("maker-lending, stabilityFee: 0 %/yr, fillBorrowCap: false")]
    public void An_attacker_borrows_the_room_that_a_stewards_cut_leaves(string kind)
    {
        string[] system =
        [
            .. StillEther, "steward: {kind: risk-steward, lenders: [lender], venue: pool}",
            $"lender: {{kind: {kind}, oracle: feed, router: pool, debt: 2M USD, initialUtilisation: 5 %, "
                + "borrowCap: 20M USD}",
        ];
        const string Error = "{at: 10m, shock: oracle-error, oracle: feed, size: +100 %, for: 9h}";
        const string Flight = "{at: 1m, shock: liquidity-flight, venue: pool, fraction: 50 %, halfLife: 0 s}";

        Assert.Equal(18e6, Run(system, Error, Borrow)("lender.attackBorrowed"), 1e5);
        Assert.Equal(12e6, Run(system, Flight, Error, Borrow)("lender.attackBorrowed"), 1e5);
    }

    /// <summary>
    /// Loans at 110 % pay after a fall of 25 %, and loans at 150 % do not. With 20M USD of collateral and 10M of debt,
    /// (20M + 1.1 B) / (10M + B) reaches 1.5 at B = 12.5M. The tokens that are under way add a little.
    /// </summary>
    [Theory]
    [InlineData("1.5", 12e6, 14e6)]
    [InlineData("1.1", 25e6, 200e6)]
    public void Liquity_lends_at_its_minimum_ratio_only_until_recovery_mode(string critical, double low, double high)
    {
        string[] system =
        [
            .. StillEther,
            "lender: {kind: liquity-lending, oracle: feed, router: pool, debt: 10M USD, cohorts: 2, "
                + $"minInitialHealthFactor: 1.81, ratioHigh: 2.01, criticalRatio: {critical}}}",
        ];

        var mean = Run(system, "{at: 5m, shock: price-jump, market: eth, size: -25 %}", Borrow);

        Assert.InRange(mean("lender.attackBorrowed"), low, high);
    }

    private static void AssertRejected(string text, string mentioned)
    {
        var problems = new DiagnosticBag();
        CampaignFile.Read(text, BuiltInComponents.Catalog, problems);
        Assert.True(problems.HasErrors);
        Assert.Contains(mentioned, problems.ToString(), StringComparison.Ordinal);
    }

    private static Func<string, double> Run(string[] instances, params string[] stress) =>
        CampaignRun.Means(CreateText(instances, stress));

    private static string CreateText(string[] instances, string[] stress) => $$"""
        version: 1
        campaign: connections
        description: Test.
        seed: 7
        paths: 8
        scenario:
          horizon: 1h
          tick: 12s
          instances: {{{string.Join(", ", instances)}}}
          stress: [{{string.Join(", ", stress)}}]
        """;
}
