using System.Reflection;
using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Tests.Scheduling;
using ScenarioGrid.Models;

namespace ScenarioGrid.Grains.Tests.Execution;

/// <summary>What becomes of cells when the store does not answer one silo.</summary>
public sealed class StoreLossTests
{
    private static readonly string Text = ReferenceCampaign.Text(paths: 64, skipIdle: false)
        .Replace("horizon: 600000s", "horizon: 60000s", StringComparison.Ordinal)
        + "\nsweep:\n  vaults.copy: {from: 1, to: 12, steps: 12}\n";

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task No_cell_is_blamed_for_a_silo_that_cannot_read_its_campaign(bool isSpread)
    {
        var refused = 0;
        await using var cluster = await TestCluster.Start(2, seen: store =>
        {
            var link = DispatchProxy.Create<ILedgerStore, WatchedStore>();
            var watched = (WatchedStore)(object)link;
            watched.Inner = store;
            watched.Asked = (what, with) =>
            {
                if (what == nameof(ILedgerStore.Read) && ((string[])with[0]!).Contains(LedgerKeys.Submission("job"))
                    && Interlocked.Increment(ref refused) <= 6)
                {
                    throw new StoreException("the store does not answer");
                }
            };
            return link;
        });

        // No silo has taken it in, so each must read its text.
        var submission = new CampaignSubmission(Text, 64, Id: "job", Spread: isSpread);
        await new CampaignLedger(cluster.Store, new AdmissionLimits()).Accept(
            submission, "job", 12, Caller.Local.Name, ClusterVersion.Compute(BuiltInComponents.Catalog));
        var (status, _) = await cluster.Run(submission);
        Assert.True(refused > 6);
        Assert.Equal((CampaignState.Completed, 12, 0), (status.State, status.Done, status.Failed));
    }
}
