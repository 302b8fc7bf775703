using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Cli.Sweeps;

/// <summary>A sweep on a cluster, whose present results are downloaded for a command that reads the run.</summary>
/// <remarks>Such a command must not simulate, so the run stays incomplete without the cluster's evidence.</remarks>
/// <param name="remote">The download.</param>
/// <param name="status">The current status of the campaign.</param>
internal sealed class FetchedSweep(RemoteRun remote, CampaignStatus status) : ISweep
{
    public long DisputedCells => status.DisputedCells;

    public Task<bool> RunAsync(CancellationToken stop) => remote.FetchAsync(status, stop);

    public void RecordEnd() => remote.RecordState(status);

    public void RecordInterruption() => remote.RecordInterruption();
}
