using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Tests.JobStore;

namespace ScenarioGrid.Grains.Tests.Execution;

/// <summary>Tests that cells are computed from the correct plan.</summary>
public sealed class PlanCacheTests
{
    private readonly JobStoreFixture _grid = new();

    [Fact]
    public async Task A_campaign_that_reuses_an_id_gets_its_own_plan()
    {
        // This resembles a silo that only hosts partitions. It learns of the new campaign only when its plan is
        // requested.
        var plans = new PlanCache(_grid.Campaigns, TestCluster.Catalog);
        var first = await _grid.Accept(cells: 1, text: ReferenceCampaign.Text(paths: 16, skipIdle: false));
        Assert.Equal(16, (await plans.GetAsync("job", first.ContentHash)).Campaign.Paths);
        await _grid.Campaigns.CancelAsync("job", "test");
        await _grid.Campaigns.RemoveAsync("job");
        var second = await _grid.Accept(cells: 1, text: ReferenceCampaign.Text(paths: 32, skipIdle: false));
        Assert.Equal(32, (await plans.GetAsync("job", second.ContentHash)).Campaign.Paths);

        // A worker that is still on the first campaign gets that plan or an error, but never the second plan.
        plans.Retain([second]);
        Assert.Equal(GridErrorCode.UnknownCampaign,
            (await Assert.ThrowsAsync<GridException>(() => plans.GetAsync("job", first.ContentHash))).Code);
    }
}
