using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Models.Portfolios;

/// <summary>Relations that hold whether a portfolio trades at a venue or through a router.</summary>
public class TradingCostTests
{
    /// <summary>After one jump the price is constant, so the value changes only by the cost of trading.</summary>
    [Theory]
    [InlineData("pool", "-40 %")]
    [InlineData("pool", "+60 %")]
    [InlineData("book", "-40 %")]
    [InlineData("router", "-40 %")]
    [InlineData("router", "+60 %")]
    public void The_reported_cost_is_the_value_that_a_portfolio_loses_by_trading(string venue, string jump)
    {
        Func<string, double> Run(string interval) => CampaignRun.Means($$"""
            version: 1
            campaign: cost
            paths: 8
            scenario:
              horizon: 50m
              tick: 1m
              stressTick: 1m
              instances:
                eth: {kind: gbm-market, volatility: 0 %/yr}
                pool: {kind: constant-product-venue, market: eth, liquidity: 50M USD, turnover: 0 /yr}
                book: {kind: order-book-venue, market: eth}
                router: {kind: optimal-router, venues: [pool, book]}
                fund: {kind: balanced-portfolio, oracle: eth, router: {{venue}}, rule: interval, interval: {{interval}}}
              stress:
                - {at: 2m, shock: price-jump, market: eth, size: {{jump}}, fall: 0s, recovery: 0s}
            objectives:
              cost: minimise fund.tradingCost.mean
            """);

        var held = Run(interval: "1d");
        var traded = Run(interval: "20m");

        var lost = held("fund.netAssetValue") - traded("fund.netAssetValue");
        Assert.True(lost > 100, $"{lost}");
        Assert.Equal(lost, traded("fund.tradingCost"), 1e-6 * lost);
    }

    [Theory]
    [InlineData("pool")]
    [InlineData("router")]
    public void A_pegged_token_has_the_volatility_of_its_underlying_asset(string venue)
    {
        var mean = CampaignRun.Means($$"""
            version: 1
            campaign: pegged
            paths: 64
            scenario:
              horizon: 1h
              tick: 10m
              instances:
                eth: {kind: gbm-market, volatility: 60 %/yr}
                steth: {kind: peg-market, underlying: eth, spot: 2000 USD, par: 2000 USD, pegVolatility: 0 %/yr,
                        jumpIntensity: 0 /yr}
                pool: {kind: constant-product-venue, market: steth}
                router: {kind: optimal-router, venues: [pool]}
                fund: {kind: balanced-portfolio, oracle: steth, router: {{venue}}, targetVolatility: 30 %/yr}
            objectives:
              weight: minimise fund.tokenWeight.mean
            """);

        Assert.Equal(0.5, mean("fund.tokenWeight"), 0.01);
    }
}
