using System.Reflection;
using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Tests.JobStore;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Tests.Execution;

/// <summary>Tests of the effect on cells when a silo cannot reach the store.</summary>
[Trait("Run", "Nightly")]
public sealed class StoreLossTests
{
    private const int Cells = 12;
    private const int FailedReads = 6;

    private static readonly string Text = ReferenceCampaign.Text(paths: 64, skipIdle: false)
        .Replace("horizon: 600000s", "horizon: 60000s", StringComparison.Ordinal)
        + $"\nsweep:\n  vaults.copy: {{from: 1, to: {Cells}, steps: {Cells}}}\n";

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task No_cell_fails_because_a_silo_temporarily_cannot_read_its_campaign(bool isPartitioned)
    {
        var reads = 0;
        await using var cluster = await TestCluster.Start(silos: 2, wrapStore: store =>
        {
            var proxy = DispatchProxy.Create<IJobStore, SpyStore>();
            var spy = (SpyStore)(object)proxy;
            spy.Inner = store;
            spy.OnCall = (method, arguments) =>
            {
                if (method == nameof(IJobStore.ReadAsync)
                    && ((string[])arguments[0]!).Contains(StoreKeys.Submission("job"))
                    && Interlocked.Increment(ref reads) <= FailedReads)
                {
                    throw new StoreException("the store is unavailable");
                }
            };
            return proxy;
        });

        // The campaign is written directly to the store, so no silo has its plan and each must read its text.
        var submission = new CampaignSubmission(Text, BlockPaths: 64, Id: "job", IsPartitioned: isPartitioned);
        await new CampaignRepository(cluster.Store, new AdmissionLimits()).AcceptAsync(
            submission, "job", Cells, Caller.Local.Name, RunVersion.Compute(TestCluster.Catalog));
        var (status, _) = await cluster.Run(submission);
        Assert.True(reads > FailedReads);
        Assert.Equal((CampaignState.Completed, Cells, 0), (status.State, status.Done, status.Failed));
    }
}
