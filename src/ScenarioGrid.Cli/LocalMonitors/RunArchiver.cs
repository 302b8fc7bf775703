using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Sweeps;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.LocalMonitors;

/// <summary>Saves the completed campaigns of an embedded silo as run folders, and then frees their memory.</summary>
/// <param name="service">The silo's campaigns.</param>
/// <param name="catalog">The kinds that campaigns may use.</param>
/// <param name="root">The folder that contains the runs.</param>
/// <param name="warn">Receives a message for each campaign that cannot be saved.</param>
internal sealed class RunArchiver(ICampaignService service, ComponentCatalog catalog, string root, Action<string> warn)
{
    /// <summary>The time for which an ended campaign stays in memory, so that its monitor can read it.</summary>
    public static readonly TimeSpan RemovalDelay = TimeSpan.FromMinutes(10);

    /// <summary>The time at which each campaign in memory was first found to have ended.</summary>
    private readonly Dictionary<string, DateTimeOffset> _ended = [];

    /// <summary>Saves the campaigns that have completed since the last call, and removes old ones.</summary>
    /// <param name="now">The current time.</param>
    /// <param name="stop">Cancels the work. A run that is partly saved can be finished with <c>resume</c>.</param>
    public async Task SaveAsync(DateTimeOffset now, CancellationToken stop)
    {
        foreach (var status in (await service.ListAsync(Caller.Local)).Where(status => status.HasEnded))
        {
            if (_ended.TryAdd(status.Campaign, now))
            {
                await SaveIfCompletedAsync(status, stop);
            }
            else if (now - _ended[status.Campaign] >= RemovalDelay)
            {
                await service.RemoveAsync(status.Campaign, Caller.Local);
                _ended.Remove(status.Campaign);
            }
        }
    }

    private async Task SaveIfCompletedAsync(CampaignStatus status, CancellationToken stop)
    {
        // After a restart, a monitor submits a campaign again if it had not yet read the results.
        if (status.State != CampaignState.Completed || Directory.Exists(Path.Combine(root, status.Campaign)))
        {
            return;
        }

        try
        {
            using var folder = await CreateFolderAsync(status);
            var run = new RemoteRun(new RemoteCluster(service, Caller.Local, "this process", catalog), folder);
            var sweep = new FollowedSweep(run, progress: _ => Task.CompletedTask);
            await new RunPipeline(folder, sweep, new SilentScreen()).RunAsync(stop);
        }
        catch (Exception e) when (e is not (OperationCanceledException or OutOfMemoryException))
        {
            warn($"the run {status.Campaign} of a monitor cannot be saved in {root}: {e.Message}");
        }
    }

    /// <summary>Creates a folder like that of a local run, which refers to no cluster.</summary>
    private async Task<RunFolder> CreateFolderAsync(CampaignStatus status)
    {
        var id = status.Campaign;
        var submission = await service.GetSubmissionAsync(id, Caller.Local);
        var hashes = TableReferences.Find(submission.Text);
        var tables = await TableTransfer.DownloadAsync(service, hashes, id, Caller.Local);
        var campaign = new RunInputs(id, submission.Text, tables).Bind(catalog);
        var submitted = DateTimeOffset.FromUnixTimeMilliseconds(status.SubmittedMs).UtcDateTime;
        return RunFolder.Create(root, id, campaign, submission.BlockPaths, submitted);
    }
}
