using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Tests.Analysis.Assumptions;

public class AssetClassAssumptionTests
{
    [Theory]
    [InlineData("eth", 2000, false)]
    [InlineData("wbtc", 60_000, false)]
    [InlineData("eth", 2, true)]
    [InlineData("ether-fi", 2, true)]
    [InlineData("bitcoin-cash", 400, true)]
    public void A_default_class_is_varied_unless_the_whole_name_and_the_price_are_major(
        string market, int spot, bool isVaried)
    {
        var plan = new ScenarioPlan(TestCampaigns.Parse($$"""
            version: 1
            campaign: classes
            paths: 8
            scenario:
              horizon: 10m
              tick: 1m
              instances:
                {{market}}: {kind: gbm-market, spot: {{spot}} USD}
                pool: {kind: constant-product-venue, market: {{market}}}
            """));

        var assumptions = Assumption.FindAll(plan, plan.Cells.Settings(0));

        Assert.Equal(isVaried, assumptions.Any(assumption => assumption.Range.Parameter == "assetClass"));
    }
}
