using ScenarioGrid.Tests.Engine.Inputs.DataFormats;
using static ScenarioGrid.Tests.Engine.Inputs.DataFormats.MarketDataFolder;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Real liquidity and rate limits together with exchanges and attacks, in whole scenarios.</summary>
public sealed class RealVenueScenarioTests : IDisposable
{
    private const string Pool = "kind: constant-product-venue, liquidity: 2M USD, arbitrageTiming: next-tick";

    private readonly MarketDataFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("fixed")]
    [InlineData("most-profitable")]
    public void An_attacker_pushes_as_far_as_the_rate_limit_allows(string sizing)
    {
        var mean = Means(_folder.Bind(Pool, Attack("maxHourlyChange: 20 %", sizing)));

        Assert.Equal(Math.Pow(1.2, 1.0 / 3), mean("push.chosenMultiple"), 1e-9);
        Assert.Equal(Math.Log(1.2) / 3, mean("push.oracleShift"), 0.01);
        Assert.Equal(1, mean("push.success"));
    }

    [Fact]
    public void An_attack_on_an_oracle_that_reads_an_aggregator_is_rejected()
    {
        _folder.Write("within_bps,bids_quote", "200,1e6");
        _folder.TryBind("kind: aggregator-venue, depth: data.csv", Attack("maxHourlyChange: none", "fixed"));

        Assert.Equal("START", _folder.Error.Code);
    }

    [Theory]
    [InlineData("quotePrice: 2100 USD}", true)]
    [InlineData("quotePrice: 60 USD}", false)]
    [InlineData("quotePrice: 60 USD}, liquidity: 5M USD", true)]
    public void Ticks_far_from_the_market_price_need_an_explicit_liquidity(string keys, bool isAccepted)
    {
        _folder.Write("tick,liquidity_net", "-600,1000000", "600,-1000000");
        var campaign = _folder.TryBind("kind: concentrated-liquidity-venue, "
            + $"ticks: {{file: data.csv, base: token0, decimals0: 0, decimals1: 0, tick: 0, {keys}");

        Assert.Equal(isAccepted, campaign is not null);
    }

    [Theory]
    [InlineData("perpetual-margin, router: otherVenue")]
    [InlineData("pool-perpetuals, market: other")]
    public void Positions_are_not_closed_in_a_market_with_another_price(string exchange)
    {
        _folder.Write("account,size,entryPrice,markPrice,equity", "a,100,2000,2000,20000");
        _folder.TryBind("kind: push-feed", $$"""
                other: {kind: gbm-market, spot: 78000 USD}
                otherVenue: {kind: aggregator-venue, market: other}
                fixed: {kind: fixed-price-oracle, market: other, price: 2000 USD}
                perps: {kind: {{exchange}}, oracle: fixed, positions: {file: data.csv} }
            """);

        Assert.Equal("START", _folder.Error.Code);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(-1)]
    public void The_vault_takes_over_what_a_venue_without_depth_beyond_2_percent_cannot_fill(int side)
    {
        _folder.Write("account,size,entryPrice,markPrice,equity", $"a,{1000 * side},2000,2000,4000");
        var mean = Means(_folder.Bind("kind: aggregator-venue, depthAt2Percent: 1M USD, tailPower: 0", """
                mark: {kind: fixed-price-oracle, market: eth}
                perps: {kind: perpetual-margin, oracle: mark, router: subject, positions: {file: data.csv},
                        initialBackstop: 50M USD, keeperLatency: 0s, closePerBlock: 100 %,
                        backstopUnwindTime: 365d}
            """));

        // The market moves between an order and its fill, which changes the depth slightly.
        Assert.InRange(mean("subject.unfilled"), 0, 1e4);
        Assert.InRange(mean("perps.backstopTakeovers"), 0.9e6, 1.1e6);
    }

    [Fact]
    public void Parameters_of_a_vault_without_equity_cause_a_warning()
    {
        _folder.Bind(Pool, """
                feed: {kind: push-feed, market: eth}
                perps: {kind: perpetual-margin, oracle: feed, router: subject, backstopMaxLeverage: 2,
                        initialInsuranceFund: 5M USD, responsiveShare: 30 %}
            """);

        Assert.Single(_folder.Problems.Warnings);
    }

    private static string Attack(string limit, string sizing) => $$"""
            twap: {kind: twap-oracle, venue: subject, window: 20m, {{limit}} }
            chain: {kind: proof-of-stake-chain, market: eth}
          stress:
            - {name: push, at: 1h, attack: twap-manipulation, target: twap, chain: chain, budget: 60M USD,
               exposure: 100000 tokens, holdTime: 0s, sizing: {{sizing}} }
        """;
}
