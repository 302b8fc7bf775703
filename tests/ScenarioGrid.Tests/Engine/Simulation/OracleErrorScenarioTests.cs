using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Oracle errors, rate limits and oracles that ignore the market, in whole scenarios.</summary>
[Trait("Covers", "EveryKind")]
public class OracleErrorScenarioTests
{
    private const string Depeg = "{at: 1h, shock: price-jump, market: token, size: -40 %, fall: 0s, recovery: 0s}";

    private static readonly Dictionary<string, string> Slots = new()
    {
        ["push-feed"] = "market: eth",
        ["twap-oracle"] = "venue: pool",
        ["ema-oracle"] = "venue: pool",
        ["composite-oracle"] = "sources: [feed]",
        ["optimistic-oracle"] = "market: eth, chain: ethereum",
        ["discount-oracle"] = "market: bond, feed: bondFeed, discount: compound",
        ["fixed-price-oracle"] = "market: eth",
        ["exchange-rate-oracle"] = "market: token, underlying: feed",
    };

    /// <summary>Taken from the catalog, so that a new kind fails until it has an entry in the table.</summary>
    public static TheoryData<string> PriceOracles { get; } =
    [
        .. BuiltInComponents.Catalog.Components.Values
            .Where(kind => kind.Family == Family.Oracles && kind.FindPort("price") is not null)
            .Select(kind => kind.Name),
    ];

    [Theory]
    [MemberData(nameof(PriceOracles))]
    public void An_error_between_two_ticks_falsifies_every_oracle_for_its_duration(string kind)
    {
        var oracle = $"it: {{kind: {kind}, {Slots[kind]}}}";

        var faulty = Run([oracle], "{at: 63m, shock: oracle-error, oracle: it, size: -20 %, for: 12s}");
        var healthy = Run([oracle], "{at: 63m, shock: oracle-error, oracle: it, size: 1e-9, for: 12s}");

        Assert.Equal(-Math.Log(0.8), faulty("it.lagMax"), 0.01);
        Assert.Equal(12, 21_600 * (faulty("it.falseShare") - healthy("it.falseShare")), 1e-6);
        Assert.Equal(healthy("it.price"), faulty("it.price"));
    }

    [Fact]
    public void A_short_error_with_a_random_onset_occurs_once_on_every_path()
    {
        var mean = Run([], "{at: 1h, jitter: 20m, shock: oracle-error, oracle: feed, for: 30s}");

        Assert.Equal(30, 21_600 * mean("feed.falseShare"), 3.0);
    }

    [Fact]
    public void A_rate_limit_contains_an_error()
    {
        var mean = Run(
            ["it: {kind: push-feed, market: eth, maxHourlyChange: 2 %}"],
            "{at: 1h, shock: oracle-error, oracle: it, size: 50 %, for: 1h}");

        Assert.Equal(Math.Log(1.02), mean("it.lagMax"), 0.001);
    }

    [Fact]
    public void An_exchange_rate_oracle_moves_in_the_same_tick_as_its_underlying()
    {
        var mean = Run(
            ["a: {kind: exchange-rate-oracle, market: token, underlying: feed}"],
            "{at: 350m, shock: oracle-error, oracle: feed, size: 50 %}");

        Assert.Equal(3000, mean("feed.price"), 20.0);
        Assert.Equal(1.2, mean("a.price") / mean("feed.price"), 1e-12);
    }

    [Theory]
    [InlineData("fixed-price-oracle")]
    [InlineData("exchange-rate-oracle, underlying: feed")]
    public void A_depeg_that_the_oracle_ignores_liquidates_nothing_and_shows_as_bad_debt(string oracle)
    {
        var mean = Run(
            [
                $"it: {{kind: {oracle}, market: token}}",
                "tokenPool: {kind: constant-product-venue, market: token, liquidity: 4B USD}",
                "lender: {kind: cdp-lending, oracle: it, router: tokenPool}",
            ],
            Depeg);

        Assert.Equal(-Math.Log(0.6), mean("it.lagMax"), 0.01);
        Assert.Equal(0, mean("lender.liquidated"));
        Assert.InRange(mean("lender.badDebt"), 1e6, double.MaxValue);
    }

    private static Func<string, double> Run(string[] instances, string stress) => CampaignRun.Means($$"""
        version: 1
        campaign: oracle-error
        seed: 1
        paths: 8
        scenario:
          horizon: 6h
          tick: 10m
          instances:
            eth: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}
            token: {kind: peg-market, underlying: eth, spot: 2400 USD, par: 2400 USD, runSpeed: 0 /yr}
            ethereum: {kind: proof-of-stake-chain}
            pool: {kind: constant-product-venue, market: eth, liquidity: 4B USD}
            feed: {kind: push-feed, market: eth}
            bond: {kind: principal-token-market}
            bondPool: {kind: principal-token-venue, market: bond}
            bondFeed: {kind: twap-oracle, venue: bondPool}
            {{string.Join("\n    ", instances)}}
          stress: [{{stress}}]
        objectives:
          lag: minimise feed.lag.mean
        """);
}
