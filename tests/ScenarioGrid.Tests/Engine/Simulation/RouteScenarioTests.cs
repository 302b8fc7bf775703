using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>
/// A two-hop route that sells staked ether for ether in one pool, and the ether for dollars in another.
/// </summary>
public class RouteScenarioTests
{
    [Fact]
    [Trait("Length", "Long")]
    public void Selling_pressure_reaches_the_last_pool_of_a_route()
    {
        string[] measures =
        [
            "way.hubShare", "way.solverProfit", "way.soldBase", "way.spentQuote", "curve.soldBase", "ether.soldBase",
            "way.spot", "steth.price", "way.proceeds",
        ];

        // The solver's quote is exact for the orders of one block. Over ten blocks it is off by about 3 bps.
        var campaign = CreateCampaign("way, small") with { Grid = TimeGrid.Uniform(12, 1440) };
        var series = measures.Zip(CampaignRuns.RecordSeries(campaign, measures)).ToDictionary();
        double Total(string measure) => series[measure].Sum(tick => tick.Sum());
        var sold = Total("way.soldBase");
        Assert.True(sold > 0 && series["way.hubShare"].Max(tick => tick.Max()) > 0.05);

        // Both pools receive the route's volume, except for trades in flight and opposite trades that cancel out.
        Assert.InRange(Total("curve.soldBase") / sold, 0.98, 1.02);
        Assert.InRange(Total("ether.soldBase") / sold, 0.95, 1.05);
        var volume = Total("way.proceeds") + Total("way.spentQuote");
        Assert.InRange(series["way.solverProfit"][^1].Sum() / volume, -1e-4, 1e-4);
        var finalPrice = series["steth.price"][^1].Average();
        Assert.Equal(finalPrice, series["way.spot"][^1].Average(), 0.01 * finalPrice);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void A_route_fills_orders_that_a_small_pool_cannot()
    {
        double Filled(string venues)
        {
            var mean = CampaignRuns.RunMeans(CreateCampaign(venues));
            return mean("flow.traded") / mean("flow.requestedVolume");
        }

        Assert.InRange(Filled("small"), 0, 0.5);
        Assert.InRange(Filled("way, small"), 0.95, 1);
    }

    [Fact]
    public void A_route_is_rejected_if_its_first_venue_has_no_quote_market()
    {
        var problems = new DiagnosticBag();
        Assert.Null(CampaignFile.Read(Text("way, small").Replace("quoteMarket: eth, ", "", StringComparison.Ordinal),
            BuiltInComponents.Catalog, problems));
        Assert.Contains("'curve' does not set its quoteMarket, which is needed here", problems.ToString(),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("second: ether", "second: small", "way: first/quoteMarket is 'eth' but second/market is 'steth'")]
    [InlineData("venue-route, market: steth", "venue-route, market: eth", "way: market is 'eth' but first/market is")]
    public void A_route_is_rejected_if_its_markets_do_not_match(string text, string wrong, string problem)
    {
        var problems = new DiagnosticBag();
        Assert.Null(CampaignFile.Read(
            Text("way, small").Replace(text, wrong, StringComparison.Ordinal), BuiltInComponents.Catalog, problems));
        Assert.Contains(problem, problems.ToString(), StringComparison.Ordinal);
    }

    /// <summary>Ether falls by 40 % in two hours, and loans backed by it must be liquidated.</summary>
    [Fact]
    [Trait("Length", "Long")]
    public void An_extra_route_through_bitcoin_reduces_bad_debt()
    {
        double BadDebt(string venues) => CampaignRuns.RunMeans(Read($$"""
            version: 1
            campaign: over-bitcoin
            seed: 3
            paths: 64
            scenario:
              horizon: 1d
              tick: 2m
              instances:
                btc: {kind: gbm-market, spot: 60000 USD, volatility: 60 %/yr}
                eth: {kind: gbm-market, spot: 3000 USD, volatility: 80 %/yr}
                pair: {kind: stableswap-venue, market: eth, quoteMarket: btc, amplification: 1, fee: 30 bps,
                       refillTime: 2m}
                bitcoin: {kind: constant-product-venue, market: btc, liquidity: 200M USD, refillTime: 2m}
                ether: {kind: constant-product-venue, market: eth, refillTime: 2m}
                way: {kind: venue-route, market: eth, first: pair, second: bitcoin}
                router: {kind: optimal-router, venues: [{{venues}}]}
                feed: {kind: push-feed, market: eth}
                vaults: {kind: cdp-lending, oracle: feed, router: router, debt: 300M USD, cohorts: 32, policy: top-up}
              correlations:
                - {between: [eth, btc], correlation: 0.84}
              stress:
                - {at: 12h, shock: price-jump, market: eth, size: -40 %, fall: 2h, recovery: 5d}
            """))("vaults.badDebt");

        var with = BadDebt("ether, way");
        var without = BadDebt("ether");
        Assert.True(with < 0.6 * without, $"{with} with the route, {without} without");
    }

    private static Campaign CreateCampaign(string venues) => Read(Text(venues));

    private static Campaign Read(string text) =>
        TestCampaigns.Parse(text);

    private static string Text(string venues) => $$"""
        version: 1
        campaign: route
        seed: 3
        paths: 64
        scenario:
          horizon: 2d
          tick: 2m
          instances:
            eth: {kind: gbm-market, volatility: 80 %/yr}
            steth: {kind: peg-market, underlying: eth, spot: 2000 USD, par: 2000 USD}
            curve: {kind: stableswap-venue, market: steth, quoteMarket: eth, amplification: 50, liquidity: 200M USD,
                    turnover: 0 /yr}
            ether: {kind: constant-product-venue, market: eth, liquidity: 100M USD, turnover: 0 /yr}
            small: {kind: constant-product-venue, market: steth, liquidity: 500k USD, turnover: 0 /yr}
            way: {kind: venue-route, market: steth, first: curve, second: ether}
            router: {kind: optimal-router, venues: [{{venues}}]}
            flow: {kind: order-flow, market: steth, router: router, sellImbalance: 50 %, volume: 1000 USD/s,
                   tradeSize: 20000 USD}
        """;
}
