using System.Diagnostics;
using System.Text;
using ScenarioGrid.Campaigns;
using ScenarioGrid.Models.Kernel;
using ScenarioGrid.Reports;
using ScenarioGrid.Reports.Runs;

namespace ScenarioGrid.Grains;

/// <summary>A cluster as it is asked for results.</summary>
/// <param name="Front">The way to its campaigns.</param>
/// <param name="Caller">Who asks.</param>
/// <param name="Address">Its address, without secrets.</param>
public sealed record RemoteCluster(ICampaignFront Front, Caller Caller, string Address);

/// <summary>Brings the results of a campaign on a cluster into a run folder of this machine.</summary>
/// <remarks>
/// Nothing is remembered beside the results themselves, so whatever broke it off before, the next one goes on: a shard
/// is read again while it is not whole here, or has failed cells that a retry may replace.
/// </remarks>
/// <param name="cluster">The cluster.</param>
/// <param name="folder">The run folder; it is held while results come.</param>
public sealed class RemoteRun(RemoteCluster cluster, RunFolder folder)
{
    private readonly ResultReader _reader = new(cluster.Front, folder.Id, cluster.Caller, folder.IsSettled);
    private readonly Stopwatch _clock = Stopwatch.StartNew();

    /// <summary>What the run came to, once it is complete; null before, and of a large run.</summary>
    public RunOutcome? Outcome { get; private set; }

    /// <summary>Opens the folder of a campaign, or makes it.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="id">Id of the campaign: the name of the folder.</param>
    /// <param name="root">Folder of runs.</param>
    /// <exception cref="RunFolderException">A folder of that name has another campaign, or the id names
    /// none.</exception>
    public static async Task<RunFolder> Open(RemoteCluster cluster, string id, string root)
    {
        if (!id.Split('@', 2).All(PlainName.Is))
        {
            throw new RunFolderException($"'{id}' is no plain name; {PlainName.Rule}");
        }

        var submission = await cluster.Front.Submission(id, cluster.Caller);
        var text = Encoding.UTF8.GetBytes(submission.Text);
        var path = Path.Combine(root, id);
        if (Directory.Exists(path))
        {
            var known = await RunFolder.Open(path, ComponentCatalog.Default, isMended: true);
            if (known.Manifest.InputHash != RunFolder.HashOf(text))
            {
                throw new RunFolderException($"{path} is a run of another campaign file than {id} at "
                    + $"{cluster.Address}; move it away, or name another folder with --runs");
            }

            return known;
        }

        var status = await cluster.Front.Status(id, cluster.Caller);
        var problems = new Problems();
        var campaign = CampaignFile.Read(id, text, ComponentCatalog.Default, problems)
            ?? throw new RunFolderException($"{id} was accepted by version {status.Engine}, and this is "
                + $"{RunFolder.EngineVersion}, which cannot read it: {problems.Sorted()[0]}");
        return RunFolder.Create(root, id, campaign, submission.BlockPaths, DateTime.UtcNow,
            new RunOrigin(cluster.Address, status.Engine));
    }

    /// <summary>Opens the folder of a campaign with all results that the cluster has now.</summary>
    /// <remarks>While another process writes the folder, what is there is what there is.</remarks>
    /// <param name="cluster">The cluster.</param>
    /// <param name="status">How far the campaign is.</param>
    /// <param name="root">Folder of runs.</param>
    /// <param name="fetching">Hears how many results come.</param>
    /// <param name="stop">Stops.</param>
    public static async Task<RunFolder> Fetch(
        RemoteCluster cluster, CampaignStatus status, string root, Action<long> fetching, CancellationToken stop)
    {
        var folder = await Open(cluster, status.Campaign, root);
        try
        {
            var isAllHere = status.ResultHash is not null && status.ResultHash == folder.Manifest.ResultHash
                && folder.Count == folder.Grid.Count && status.Doubtful == folder.Manifest.Doubtful;
            if (isAllHere || (!folder.IsHolding && RunFolder.IsHeld(folder.FullPath)))
            {
                return folder;
            }

            folder.Go(DateTime.UtcNow);
            fetching(status.Done - folder.Count);
            var run = new RemoteRun(cluster, folder);
            await run.Read(run._reader, status, stop);
            await run.End(status, stop);
            return folder;
        }
        catch
        {
            folder.Dispose();
            throw;
        }
    }

    /// <summary>Takes results as they come, until the campaign ends.</summary>
    /// <param name="progress">Receives the state after each look.</param>
    /// <param name="stop">Stops looking; the campaign goes on.</param>
    public async Task<CampaignStatus> Follow(Func<CampaignStatus, Task> progress, CancellationToken stop)
    {
        for (var pace = new PollPace(); ;)
        {
            var status = await cluster.Front.Status(folder.Id, cluster.Caller);
            var before = folder.Count;
            await Read(_reader, status, stop);
            await progress(status);
            if (status.HasEnded)
            {
                await End(status, stop);
                return status;
            }

            await pace.Wait(folder.Count > before, stop);
        }
    }

    private async Task Read(ResultReader reader, CampaignStatus status, CancellationToken stop)
    {
        await foreach (var page in reader.Read(status.Cells, status.HasEnded, stop))
        {
            folder.Add(page);
        }
    }

    /// <summary>Says in the manifest how far the results are here; writes the report when all are.</summary>
    /// <exception cref="GridException">The results are not those that the cluster has written.</exception>
    private async Task End(CampaignStatus status, CancellationToken stop, bool isAgain = false)
    {
        var missing = folder.Grid.Count - folder.Count;
        if (status.State == CampaignState.Completed && missing > 0)
        {
            folder.End("interrupted", _clock.Elapsed.TotalSeconds);
            throw new GridException("RESULTS_DAMAGED", FormattableString.Invariant(
                $"{missing} results of {folder.Id} came damaged from {cluster.Address}; ")
                + $"have them computed again with: scenariogrid retry {folder.Id} --cluster {cluster.Address}");
        }

        if (status.State != CampaignState.Completed)
        {
            folder.End(status.State == CampaignState.Cancelled ? "cancelled" : "interrupted",
                _clock.Elapsed.TotalSeconds, status.Doubtful);
            return;
        }

        Outcome = folder.IsLarge ? null
            : await Task.Run(() => Pipeline.Finish(folder, status.Doubtful), stop).WaitAsync(stop);
        folder.End("completed", _clock.Elapsed.TotalSeconds, status.Doubtful);
        var own = folder.Manifest.ResultHash!;
        if (status.ResultHash is not { } hash || hash == own)
        {
            return;
        }

        folder.End("interrupted", _clock.Elapsed.TotalSeconds);
        if (isAgain)
        {
            throw new GridException("RESULTS_DIFFER", $"the results in {folder.FullPath} hash to {own[..16]}, "
                + $"those of the cluster to {hash[..16]}; delete the folder and fetch them again");
        }

        // What a silo computed that computes wrong was replaced after it was read here.
        await Read(new ResultReader(cluster.Front, folder.Id, cluster.Caller), status, stop);
        await End(status, stop, isAgain: true);
    }
}
