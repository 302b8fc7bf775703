namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>
/// The two-year runway of a protocol that spends 17M USD per year. It holds 158M of its own tokens, 39M USD of ether
/// and no stablecoins. A proposal suggested selling 20M tokens for 29.0M USD.
/// </summary>
/// <remarks>
/// Source: research.lido.fi, "Treasury diversification 2" (2022). The probabilities were computed independently, for a
/// log-normal ether price with 85 % annual volatility, no drift and monthly payments.
/// </remarks>
[Trait("Run", "Nightly")]
public class TreasuryScenarioTests
{
    [Theory]
    [Trait("Length", "Long")]
    [InlineData("0 %", "0s", 0.67)]
    [InlineData("6.33 %", "0s", 0.46)]
    [InlineData("12.66 %", "0s", 0.12)]
    [InlineData("0 %", "730d", 0)]
    public void Selling_ether_for_dollars_secures_a_two_year_runway_without_a_token_sale(
        string sold, string runway, double insolvencyProbability)
    {
        var run = CampaignRun.Means($$"""
            version: 1
            campaign: two-years
            description: Test.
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
                      ether: 39M USD, saleTime: 1d, runway: {{runway}}}
            objectives:
              robustness: minimise dao.isInsolvent.mean
              efficiency: maximise dao.netAssetValue.mean
            """);
        Assert.Equal(insolvencyProbability, run("dao.isInsolvent"), 0.02);
    }
}
