using System.Diagnostics;
using System.Text;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Client;

/// <summary>A connection to a cluster on behalf of one user.</summary>
/// <param name="Service">The cluster's API.</param>
/// <param name="Caller">The user on whose behalf requests are made.</param>
/// <param name="Address">The cluster's address, without credentials.</param>
/// <param name="Catalog">The kinds that its campaigns may use.</param>
public sealed record RemoteCluster(ICampaignService Service, Caller Caller, string Address, ComponentCatalog Catalog)
{
    /// <summary>The client for this cluster and caller.</summary>
    public CampaignClient Client => new(Service, Caller, Address);

    /// <summary>Returns the origin of the results of one of the cluster's campaigns.</summary>
    public RunOrigin GetOrigin(CampaignStatus status) => new(Address, status.Engine, status.Layout);
}

/// <summary>Writes the report of a run whose results are complete and verified.</summary>
/// <param name="folder">The run.</param>
/// <param name="outcome">Its analysis.</param>
public delegate void ReportWriter(RunFolder folder, RunOutcome outcome);

/// <summary>The download of a cluster campaign's results into a local run folder.</summary>
/// <remarks>
/// The results are the only state, so an interrupted download can always be resumed. A shard is read again as long as
/// the local copy is incomplete or contains failed cells that a retry may replace.
/// </remarks>
/// <param name="client">The cluster's client.</param>
/// <param name="folder">The run folder, which is locked while results are written.</param>
public sealed class RemoteRun(CampaignClient client, RunFolder folder)
{
    private readonly Stopwatch _clock = Stopwatch.StartNew();

    /// <summary>
    /// The outcome of the completed run. It is null until then, and always null for a run that is too large to analyse
    /// in memory.
    /// </summary>
    public RunOutcome? Outcome { get; private set; }

    /// <summary>Opens or creates the run folder of a campaign.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="id">The campaign's id, which is also the name of the folder.</param>
    /// <param name="root">The folder that contains all runs.</param>
    /// <exception cref="RunFolderException">
    /// The folder belongs to a different campaign, the id is not a valid folder name, or the results have a layout
    /// that this process cannot read.
    /// </exception>
    public static async Task<RunFolder> OpenAsync(RemoteCluster cluster, string id, string root)
    {
        if (!id.Split('@', 2).All(SafeName.IsValid))
        {
            throw new RunFolderException($"'{id}' is not a valid name; {SafeName.Rule}");
        }

        var submission = await cluster.Service.GetSubmissionAsync(id, cluster.Caller);
        var text = Encoding.UTF8.GetBytes(submission.Text);
        var status = await cluster.Client.GetStatusAsync(id);
        var origin = cluster.GetOrigin(status);
        var path = Path.Combine(root, id);
        if (Directory.Exists(path))
        {
            var existing = await RunFolder.OpenAsync(path, cluster.Catalog, repair: true);
            if (existing.Manifest.InputHash != RunFolder.ComputeInputHash(text))
            {
                throw new RunFolderException($"{path} is a run of another campaign file than {id} at "
                    + $"{cluster.Address}; move it away, or name another folder with --runs");
            }

            if (existing.Manifest.Engine != status.Engine)
            {
                throw new RunFolderException($"{path} was computed by engine {existing.Manifest.Engine}, and {id} at "
                    + $"{cluster.Address} by {status.Engine}; move it away, or name another folder with --runs");
            }

            origin.CheckLayout(id, existing.Campaign);
            return existing;
        }

        var campaign = await ReadCampaignAsync(cluster, status, submission.Text);
        return RunFolder.Create(root, id, campaign, submission.BlockPaths, DateTime.UtcNow, origin);
    }

    /// <summary>Opens the run folder of a campaign and downloads all results that the cluster currently has.</summary>
    /// <remarks>If another process is writing to the folder, it is returned with its current content.</remarks>
    /// <param name="cluster">The cluster.</param>
    /// <param name="status">The campaign's current status.</param>
    /// <param name="root">The folder that contains all runs.</param>
    /// <param name="writeReport">Writes the report if the campaign is complete.</param>
    /// <param name="fetching">Receives the number of results that will be downloaded.</param>
    /// <param name="stop">Cancels the download.</param>
    public static async Task<RunFolder> FetchAsync(
        RemoteCluster cluster, CampaignStatus status, string root, ReportWriter writeReport, Action<long> fetching,
        CancellationToken stop)
    {
        var folder = await OpenAsync(cluster, status.Campaign, root);
        try
        {
            var isUpToDate = status.ResultHash is not null && status.ResultHash == folder.Manifest.ResultHash
                && folder.Count == folder.Grid.Count && status.DisputedCells == folder.Manifest.DisputedCells;

            // A retry can correct the cases after the sweep without changing any cell.
            isUpToDate = isUpToDate
                && !StoredDecision.IsSupersededBy(folder, await cluster.Client.GetDecisionAsync(status.Campaign));
            if (isUpToDate || (!folder.HasLock && RunFolder.IsLocked(folder.FullPath)))
            {
                return folder;
            }

            folder.Continue(DateTime.UtcNow);
            fetching(status.Done - folder.Count);
            var run = new RemoteRun(cluster.Client, folder);
            await run.CollectAsync(async sink =>
            {
                await cluster.Client.FetchAsync(status, sink, stop);
                return status;
            });
            await run.FinishAsync(status, writeReport, stop);
            return folder;
        }
        catch
        {
            folder.Dispose();
            throw;
        }
    }

    /// <summary>Fetches the results that the cluster has now into memory, without writing any file.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="status">The status of the campaign.</param>
    /// <param name="earlier">The result of an earlier call for the same campaign, or null. Its complete shards are not
    /// fetched again. It is not modified.</param>
    /// <param name="maxResultBytes">The memory limit for the results, in bytes. A run above it has no results.</param>
    /// <param name="stop">Cancels the transfer.</param>
    /// <exception cref="GridException">The results are damaged or differ from the cluster's hash.</exception>
    /// <exception cref="RunFolderException">The results have a layout that this process cannot read.</exception>
    public static async Task<RunFolder> FetchIntoMemoryAsync(
        RemoteCluster cluster, CampaignStatus status, RunFolder? earlier, long maxResultBytes, CancellationToken stop)
    {
        if (earlier is { IsLarge: true })
        {
            return earlier;
        }

        var submission = await cluster.Service.GetSubmissionAsync(status.Campaign, cluster.Caller);
        var campaign = earlier?.Campaign ?? await ReadCampaignAsync(cluster, status, submission.Text);
        var origin = cluster.GetOrigin(status);
        var folder = RunFolder.CreateInMemory(
            status.Campaign, campaign, submission.BlockPaths, DateTime.UtcNow, origin, maxResultBytes);
        folder.Add(earlier?.Results ?? []);
        try
        {
            await cluster.Client.FetchAsync(status, new FolderSink(folder), stop);
            var run = new RemoteRun(cluster.Client, folder);
            await run.FetchDecisionAsync(status);
            run.RecordState(status);
        }
        catch (RunFolderException) when (folder.IsLarge)
        {
            // Pages that need only the campaign still work.
        }

        return folder;
    }

    /// <summary>
    /// Collects results as they arrive until the campaign ends, and writes the report if it completed.
    /// </summary>
    /// <param name="writeReport">Writes the report if the campaign completes.</param>
    /// <param name="progress">Receives the status after each poll.</param>
    /// <param name="stop">Stops collecting. The campaign keeps running.</param>
    public async Task<CampaignStatus> FollowAsync(
        ReportWriter writeReport, Func<CampaignStatus, Task> progress, CancellationToken stop)
    {
        var status = await CollectAsync(sink => client.FollowAsync(folder.Id, sink, progress, stop));
        await FinishAsync(status, writeReport, stop);
        return status;
    }

    /// <summary>Collects results until the campaign ends, like <see cref="FollowAsync"/>, but writes no
    /// report.</summary>
    /// <param name="progress">Receives the status after each poll.</param>
    /// <param name="stop">Stops collecting. The campaign keeps running.</param>
    public async Task<CampaignStatus> FollowWithoutReportAsync(
        Func<CampaignStatus, Task> progress, CancellationToken stop)
    {
        var status = await CollectAsync(sink => client.FollowAsync(folder.Id, sink, progress, stop));
        RecordState(status);
        return status;
    }

    private static async Task<Campaign> ReadCampaignAsync(RemoteCluster cluster, CampaignStatus status, string text)
    {
        var hashes = TableReferences.Find(text);
        var tables = await TableTransfer.DownloadAsync(cluster.Service, hashes, status.Campaign, cluster.Caller);
        var bytes = Encoding.UTF8.GetBytes(text);
        var diagnostics = new DiagnosticBag();
        return CampaignFile.Read(status.Campaign, bytes, cluster.Catalog, diagnostics, tables)
            ?? throw new RunFolderException(DescribeUnreadable(status, cluster.Catalog, diagnostics.Sorted()[0]));
    }

    /// <summary>Explains why this process cannot read a campaign that the cluster has accepted.</summary>
    private static string DescribeUnreadable(CampaignStatus status, ComponentCatalog catalog, Diagnostic error)
    {
        var loaded = Plugin.FindAll(catalog).Select(plugin => plugin.Id);
        var missing = EngineVersion.GetPlugins(status.Engine).Except(loaded).ToList();
        if (missing.Count == 0)
        {
            return $"{status.Campaign} was accepted by version {status.Engine}, and this is "
                + $"{ClusterVersion.Compute(catalog)}, which cannot read it: {error}";
        }

        var options = string.Join(' ', missing.Select(plugin => $"--plugin PATH/{plugin.Name}.dll"));
        return $"PLUGIN_MISSING: {status.Campaign} cannot be read without the cluster's plug-ins "
            + $"({string.Join(", ", missing)}). Add {options}";
    }

    /// <summary>Collects results into the folder, and marks the run as interrupted if verification fails.</summary>
    private async Task<CampaignStatus> CollectAsync(Func<IResultSink, Task<CampaignStatus>> collect)
    {
        try
        {
            return await collect(new FolderSink(folder));
        }
        catch (GridException e) when (e.Code is GridErrorCode.ResultsDamaged or GridErrorCode.ResultsDiffer)
        {
            folder.End("interrupted", _clock.Elapsed.TotalSeconds);
            throw;
        }
    }

    /// <summary>Downloads the evidence for the decision of a completed campaign.</summary>
    private async Task FetchDecisionAsync(CampaignStatus status)
    {
        if (status.State == CampaignState.Completed && await client.GetDecisionAsync(folder.Id) is [_, ..] evidence)
        {
            StoredDecision.Save(folder, evidence);
        }
    }

    /// <summary>Writes the report if the results are complete, then records the state.</summary>
    private async Task FinishAsync(CampaignStatus status, ReportWriter writeReport, CancellationToken stop)
    {
        if (status.State == CampaignState.Completed)
        {
            // Evidence that the cluster lacks or has damaged is gathered here, with the same result.
            await FetchDecisionAsync(status);
            await Task.Run(() => StoredDecision.GetOrCompute(folder, folder.ResultHash), stop).WaitAsync(stop);
            if (!folder.IsLarge)
            {
                var analysis = Task.Run(() => StoredRun.AnalyseCompleted(folder, status.DisputedCells), stop);
                Outcome = await analysis.WaitAsync(stop);
                await Task.Run(() => writeReport(folder, Outcome), stop).WaitAsync(stop);
            }
        }

        RecordState(status);
    }

    private void RecordState(CampaignStatus status)
    {
        var state = status.State switch
        {
            CampaignState.Completed => "completed",
            CampaignState.Cancelled => "cancelled",
            _ => "interrupted",
        };
        folder.Work.Reset(status.GetPhases());
        folder.End(state, _clock.Elapsed.TotalSeconds, status.DisputedCells);
    }

    private sealed class FolderSink(RunFolder folder) : IResultSink
    {
        public long Count => folder.Count;

        public bool IsSettled(int shard) => folder.IsSettled(shard);

        public void Add(IReadOnlyList<CellResult> results)
        {
            folder.Add(results);
            folder.ThrowIfResultsWereDropped();
        }

        public string ComputeHash() => folder.ResultHash;
    }
}
