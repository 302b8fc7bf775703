using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Models.Portfolios;

/// <summary>A fund that sells one token at venues of each type.</summary>
public sealed class FundVenueTests : IDisposable
{
    private const string Prices = "spot: 2000 USD, par: 2000 USD, ";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scenariogrid-test-");

    [Theory]
    [InlineData("constant-product-venue, turnover: 0 /yr")]
    [InlineData("concentrated-liquidity-venue, turnover: 0 /yr")]
    [InlineData("weighted-venue, turnover: 0 /yr")]
    [InlineData("aggregator-venue")]
    [InlineData("venue-route, first: stable, second: pool")]
    public void The_planned_cost_is_the_cost_that_the_simulation_pays(string venue)
    {
        var campaign = Load(venue, Prices);

        var figure = new ExactAnalysis(new ScenarioPlan(campaign), []).FindFigure("fund", "initialTradingCost")!;

        var paid = CampaignRun.Means(campaign)("fund.tradingCost");
        Assert.Equal(paid, figure.Compute()!.Value, 0.1 * paid);
    }

    [Fact]
    public void A_number_of_tokens_needs_a_stated_price()
    {
        var exception = Assert.Throws<CampaignException>(() => Load("constant-product-venue", prices: ""));

        Assert.Contains("steth.spot", Assert.Single(exception.Diagnostics).Message, StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private Campaign Load(string venue, string prices)
    {
        var path = Path.Combine(_folder.FullName, "fund.yaml");
        File.WriteAllText(Path.Combine(_folder.FullName, "sale.csv"), "asset,amount,target\nstETH,1000,0\nUSD,0,1\n");
        File.WriteAllText(path, $$"""
            version: 1
            campaign: sale
            paths: 8
            scenario:
              horizon: 36s
              tick: 12s
              instances:
                eth: {kind: gbm-market, volatility: 0 %/yr}
                steth: {kind: peg-market, underlying: eth, {{prices}}pegVolatility: 0 %/yr}
                stable: {kind: stableswap-venue, market: steth, quoteMarket: eth, turnover: 0 /yr}
                pool: {kind: constant-product-venue, market: eth, turnover: 0 /yr}
                venue: {market: steth, kind: {{venue}}}
                fund: {kind: risk-parity-portfolio, holdings: sale.csv, venues: [venue]}
            objectives:
              cost: minimise fund.tradingCost.mean
            """);
        return CampaignLoader.Load(path, BuiltInComponents.Catalog);
    }
}
