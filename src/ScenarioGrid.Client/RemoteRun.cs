using System.Diagnostics;
using System.Text;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Runs;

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
    private readonly FolderSink _sink = new(folder);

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

    /// <summary>Reads the results that the cluster has now into their shortlist, without writing any file.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="status">The status of the campaign.</param>
    /// <param name="campaign">The campaign if an earlier call has read it, or null.</param>
    /// <param name="stop">Cancels the transfer.</param>
    /// <exception cref="GridException">The results are damaged or differ from the cluster's hash.</exception>
    /// <exception cref="RunFolderException">The results have a layout that this process cannot read.</exception>
    public static async Task<RunFolder> FetchIntoMemoryAsync(
        RemoteCluster cluster, CampaignStatus status, Campaign? campaign, CancellationToken stop)
    {
        var submission = await cluster.Service.GetSubmissionAsync(status.Campaign, cluster.Caller);
        campaign ??= await ReadCampaignAsync(cluster, status, submission.Text);
        var origin = cluster.GetOrigin(status);
        origin.CheckLayout(status.Campaign, campaign);
        var digest = await cluster.Client.ReadDigestAsync(status, campaign, stop);
        var folder = RunFolder.CreateInMemory(
            status.Campaign, campaign, submission.BlockPaths, DateTime.UtcNow, origin, digest);
        var run = new RemoteRun(cluster.Client, folder);
        await run.FetchDecisionAsync(status);
        folder.RecordDispute(status.DisputedCells);
        run.RecordState(status);
        return folder;
    }

    /// <summary>Returns true if the folder has all results and the latest evidence of a completed campaign.</summary>
    public async Task<bool> IsUpToDateAsync(CampaignStatus status)
    {
        var hasResults = status.ResultHash is not null && status.ResultHash == folder.Manifest.ResultHash
            && folder.Count == folder.Grid.Count && status.DisputedCells == folder.Manifest.DisputedCells;

        // A retry can correct the cases after the sweep without changing any cell.
        return hasResults && !StoredDecision.IsSupersededBy(folder, await client.GetDecisionAsync(folder.Id));
    }

    /// <summary>Downloads the results and the evidence that the cluster has now.</summary>
    /// <param name="status">The campaign's current status.</param>
    /// <param name="stop">Cancels the download.</param>
    /// <returns>True if the campaign has completed and its evidence is intact.</returns>
    public async Task<bool> FetchAsync(CampaignStatus status, CancellationToken stop)
    {
        await client.FetchAsync(status, _sink, stop);
        await FetchDecisionAsync(status);
        return status is { State: CampaignState.Completed, ResultHash: { } hash }
            && StoredDecision.Exists(folder, hash);
    }

    /// <summary>Collects results as they arrive until the campaign ends, and then its evidence.</summary>
    /// <param name="progress">Receives the status after each poll.</param>
    /// <param name="stop">Stops collecting. The campaign keeps running.</param>
    public async Task<CampaignStatus> FollowAsync(Func<CampaignStatus, Task> progress, CancellationToken stop)
    {
        var status = await client.FollowAsync(folder.Id, _sink, progress, stop);
        await FetchDecisionAsync(status);
        return status;
    }

    /// <summary>Collects the results of a campaign that needs no verdict, and records how it has ended.</summary>
    /// <param name="progress">Receives the status after each poll.</param>
    /// <param name="stop">Stops collecting. The campaign keeps running.</param>
    public async Task<CampaignStatus> FollowWithoutReportAsync(
        Func<CampaignStatus, Task> progress, CancellationToken stop)
    {
        try
        {
            var status = await client.FollowAsync(folder.Id, _sink, progress, stop);
            RecordState(status);
            return status;
        }
        catch (GridException e) when (e.Code is GridErrorCode.ResultsDamaged or GridErrorCode.ResultsDiffer)
        {
            RecordInterruption();
            throw;
        }
    }

    /// <summary>Ends the download, and records the campaign's state and work in the manifest.</summary>
    public void RecordState(CampaignStatus status)
    {
        var state = status.State switch
        {
            CampaignState.Completed => "completed",
            CampaignState.Cancelled => "cancelled",
            _ => "interrupted",
        };
        folder.Work.Reset(status.GetPhases());

        // Only a completed campaign has a hash, which shows that the disputed results were replaced here too.
        long? disputedCells = status.State == CampaignState.Completed ? status.DisputedCells : null;
        folder.End(state, _clock.Elapsed.TotalSeconds, disputedCells);
    }

    /// <summary>Records in the manifest that the download was interrupted or has failed.</summary>
    public void RecordInterruption() => folder.End("interrupted", _clock.Elapsed.TotalSeconds);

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

    /// <summary>Downloads the evidence for the decision of a completed campaign, and any stress map.</summary>
    private async Task FetchDecisionAsync(CampaignStatus status)
    {
        if (status is { State: CampaignState.Completed, ResultHash: { } hash }
            && await client.GetDecisionAsync(folder.Id) is var evidence && DecisionFormat.IsIntact(evidence, hash))
        {
            StoredDecision.Save(folder, evidence);
            if (await client.GetMapAsync(folder.Id) is [_, ..] map)
            {
                StoredMap.Save(folder, map);
            }
        }
    }

    private sealed class FolderSink(RunFolder folder) : IResultSink
    {
        public long Count => folder.Count;

        public void Observe(CampaignStatus status) => folder.RecordDispute(status.DisputedCells);

        public bool IsSettled(int shard) => folder.IsSettled(shard);

        public void Add(IReadOnlyList<CellResult> results) => folder.Add(results);

        public string ComputeHash() => folder.ResultHash;
    }
}
