using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Tests.JobStore;

namespace ScenarioGrid.Grains.Tests.Execution;

/// <summary>Which plan the cells of a campaign are computed from.</summary>
public sealed class PlanCacheTests
{
    private readonly LedgerFixture _grid = new();

    [Fact]
    public async Task A_silo_that_knew_another_campaign_of_the_same_id_computes_from_the_text_that_stands_there_now()
    {
        // As on a silo that steps parts of spread scenarios: it learns of the new campaign only from who asks it.
        var plans = new PlanCache(_grid.Campaigns, TestCluster.Catalog);
        var first = await _grid.Accept(1, text: ReferenceCampaign.Text(paths: 16, skipIdle: false));
        Assert.Equal(16, (await plans.Get("job", first.Content)).Campaign.Paths);
        await _grid.Campaigns.Cancel("job", "why");
        await _grid.Campaigns.Remove("job");
        var second = await _grid.Accept(1, text: ReferenceCampaign.Text(paths: 32, skipIdle: false));
        Assert.Equal(32, (await plans.Get("job", second.Content)).Campaign.Paths);

        // Whoever still works on the first gets its plan or none, and never that of the second.
        plans.Retain([second]);
        Assert.Equal("UNKNOWN_CAMPAIGN",
            (await Assert.ThrowsAsync<GridException>(() => plans.Get("job", first.Content))).Code);
    }
}
