using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Cli.Sweeps;

/// <summary>A sweep on a cluster, whose results are downloaded until its campaign ends.</summary>
/// <param name="remote">The download.</param>
/// <param name="progress">Receives the status after each poll.</param>
internal sealed class FollowedSweep(RemoteRun remote, Func<CampaignStatus, Task> progress) : ISweep
{
    private CampaignStatus? _status;

    /// <summary>The status with which the campaign has ended.</summary>
    public CampaignStatus Status => _status ?? throw new InvalidOperationException("The campaign has not ended.");

    public long DisputedCells => Status.DisputedCells;

    public async Task<bool> RunAsync(CancellationToken stop)
    {
        _status = await remote.FollowAsync(progress, stop);
        return _status.State == CampaignState.Completed;
    }

    public void RecordEnd() => remote.RecordState(Status);

    public void RecordInterruption() => remote.RecordInterruption();
}
