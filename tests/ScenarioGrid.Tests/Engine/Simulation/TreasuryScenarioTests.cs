namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Two years of life: a protocol spends 17M USD a year, and has 158M of its own tokens, ether for 39M USD and
/// no dollars. It proposed to sell 20M tokens for 29.0M USD.</summary>
/// <remarks>Source: research.lido.fi, "Treasury diversification 2" (2022). Odds: own reckoning, with ether log-normal
/// at 85 % a year, no drift, paid monthly.</remarks>
public class TreasuryScenarioTests
{
    [Theory]
    [InlineData("0 %", "0s", 0.67)]
    [InlineData("6.33 %", "0s", 0.46)]
    [InlineData("12.66 %", "0s", 0.12)]
    [InlineData("0 %", "730d", 0)]
    public void Ether_into_dollars_is_the_cheapest_way_to_two_years(string sold, string runway, double odds)
    {
        var run = CampaignRun.Means($$"""
            version: 1
            campaign: two-years
            about: Test.
            seed: 7
            paths: 4096
            scenario:
              horizon: 730d
              tick: 1d
              instances:
                eth: {kind: gbm-market, volatility: 85 %/yr}
                own: {kind: gbm-market, spot: 1.45 USD, volatility: 1 %/yr}
                venue: {kind: constant-product-venue, market: eth, liquidity: 100B USD, fee: 0, liquiditySpeed: 0 /yr}
                thin: {kind: constant-product-venue, market: own, liquidity: 100B USD, fee: 0, liquiditySpeed: 0 /yr}
                dao: {kind: treasury, router: venue, ownRouter: thin, ownTokens: 229.1M USD, saleShare: {{sold}},
                      saleTime: 1d, runway: {{runway}}}
            objectives:
              robustness: minimise dao.isBroke.mean
              efficiency: maximise dao.worth.mean
            """);
        Assert.Equal(odds, run("dao.isBroke"), 0.02);
    }
}
