using System.Reflection;
using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Tests.Scheduling;

namespace ScenarioGrid.Grains.Tests.Execution;

/// <summary>Tests of the effect on cells when a silo cannot reach the store.</summary>
public sealed class StoreLossTests
{
    private static readonly string Text = ReferenceCampaign.Text(paths: 64, skipIdle: false)
        .Replace("horizon: 600000s", "horizon: 60000s", StringComparison.Ordinal)
        + "\nsweep:\n  vaults.copy: {from: 1, to: 12, steps: 12}\n";

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task No_cell_fails_because_a_silo_temporarily_cannot_read_its_campaign(bool isPartitioned)
    {
        var reads = 0;
        await using var cluster = await TestCluster.Start(2, wrapStore: store =>
        {
            var link = DispatchProxy.Create<IJobStore, SpyStore>();
            var watched = (SpyStore)(object)link;
            watched.Inner = store;
            watched.OnCall = (method, arguments) =>
            {
                if (method == nameof(IJobStore.ReadAsync)
                    && ((string[])arguments[0]!).Contains(StoreKeys.Submission("job"))
                    && Interlocked.Increment(ref reads) <= 6)
                {
                    throw new StoreException("the store is unavailable");
                }
            };
            return link;
        });

        // The campaign is written directly to the store, so no silo has its plan and each must read its text.
        var submission = new CampaignSubmission(Text, 64, Id: "job", IsPartitioned: isPartitioned);
        await new CampaignRepository(cluster.Store, new AdmissionLimits()).AcceptAsync(
            submission, "job", 12, Caller.Local.Name, ClusterVersion.Compute(TestCluster.Catalog));
        var (status, _) = await cluster.Run(submission);
        Assert.True(reads > 6);
        Assert.Equal((CampaignState.Completed, 12, 0), (status.State, status.Done, status.Failed));
    }
}
