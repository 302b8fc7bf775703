using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Campaigns;

/// <summary>The choice of levels for the case with all uncertainties at their worst.</summary>
public class CombinedCaseTests
{
    [Theory]
    [InlineData(600_000, 1.2)]
    [InlineData(490_000, 1.2)]
    [InlineData(100_000, 1)]
    public void A_harsher_crash_is_left_out_only_if_its_loss_is_clearly_lower(double loss, double severity)
    {
        var campaign = CampaignLoader.Load(ExampleFiles.Paths["aave-v3"], BuiltInComponents.Catalog);
        Estimate[] Around(double value) => [.. campaign.CriterionStatistics().Select(
            _ => Estimate.Unbounded(value, 384) with { Low = value - 50_000, High = value + 50_000 })];

        var settings = StressCaseSettings.Get(campaign, 2, Around(500_000), [Around(490_000), Around(loss)]);

        Assert.Equal([0.5, severity], settings);
    }
}
