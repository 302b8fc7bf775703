using System.Diagnostics;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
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
    public RunOrigin GetOrigin(CampaignStatus status) => new(Address, status.Engine);
}

/// <summary>The download of a cluster campaign's results into a local run folder.</summary>
/// <remarks>
/// The results are the only state, so an interrupted download can always be resumed. A shard is read again as long as
/// the local copy is incomplete or contains failed cells that a retry may replace.
/// </remarks>
/// <param name="cluster">The cluster.</param>
/// <param name="folder">The run folder, which is locked while results are written.</param>
public sealed class RemoteRun(RemoteCluster cluster, RunFolder folder)
{
    private readonly CampaignClient _client = cluster.Client;
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly FolderSink _sink = new(folder);

    /// <summary>Opens or creates the run folder of a campaign.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="id">The campaign's id, which is also the name of the folder.</param>
    /// <param name="root">The folder that contains all runs.</param>
    /// <exception cref="RunFolderException">
    /// The folder belongs to a different campaign, the id is not a valid folder name, or the results cannot be named.
    /// </exception>
    public static async Task<RunFolder> OpenAsync(RemoteCluster cluster, string id, string root) =>
        await OpenAsync(await ClusterRecord.OpenAsync(cluster, await cluster.Client.GetStatusAsync(id)), root);

    /// <inheritdoc cref="OpenAsync(RemoteCluster, string, string)"/>
    public static Task<RunFolder> OpenAsync(ClusterRecord source, string root) => FindCopy(source, root) is { } copy
        ? RunFolder.OpenCopyAsync(copy, source)
        : RunFolder.CreateCopyAsync(root, source);

    /// <summary>Returns the folder into which a campaign was fetched earlier, or null.</summary>
    /// <exception cref="RunFolderException">It belongs to a different campaign, or the id is not a valid name.
    /// </exception>
    public static FolderRecord? FindCopy(ClusterRecord source, string root)
    {
        if (!source.Id.Split('@', 2).All(SafeName.IsValid))
        {
            throw new RunFolderException($"'{source.Id}' is not a valid name; {SafeName.Rule}");
        }

        var path = Path.Combine(root, source.Id);
        var copy = Directory.Exists(path) ? FolderRecord.Open(path, source.Catalog, source.Warn) : null;
        var campaign = $"{source.Id} at {source.Manifest.Cluster}";
        RunFolderException CreateError(string problem) =>
            new($"{path} {problem}; move it away, or name another folder with --runs") { IsIdTaken = true };

        return copy?.Manifest switch
        {
            { InputHash: var hash } when hash != source.Manifest.InputHash =>
                throw CreateError($"is a run of another campaign file than {campaign}"),
            { Engine: var engine } when engine != source.Manifest.Engine =>
                throw CreateError($"was computed by engine {engine}, and {campaign} by {source.Manifest.Engine}"),
            _ => copy,
        };
    }

    /// <summary>Returns true if a copy is complete, and has the latest verdict of a completed campaign.</summary>
    /// <remarks>It does not look into the results.</remarks>
    public static async Task<bool> IsUpToDateAsync(FolderRecord copy, ClusterRecord source)
    {
        var local = copy.Manifest;
        var remote = source.Manifest;
        var hasResults = local.IsFinished && local.ResultHash == remote.ResultHash
            && local.DisputedCells == remote.DisputedCells && copy.IsIntact();

        // A retry can correct the cases after the sweep without changing any cell.
        return hasResults && !await copy.IsSupersededByAsync(source);
    }

    /// <summary>Downloads the results, the evidence and the record that the cluster has now.</summary>
    /// <param name="status">The campaign's current status.</param>
    /// <param name="stop">Cancels the download.</param>
    /// <returns>True if the campaign has completed and its evidence is intact.</returns>
    public async Task<bool> FetchAsync(CampaignStatus status, CancellationToken stop)
    {
        await _client.FetchAsync(status, _sink, stop);
        await FetchEvidenceAsync(status);
        await FetchRecordAsync(status);
        return status is { State: CampaignState.Completed, ResultHash: { } hash }
            && StoredDecision.Exists(folder, hash);
    }

    /// <summary>Collects results as they arrive until the campaign ends, and then its evidence.</summary>
    /// <param name="progress">Receives the status after each poll.</param>
    /// <param name="stop">Stops collecting. The campaign keeps running.</param>
    public async Task<CampaignStatus> FollowAsync(Func<CampaignStatus, Task> progress, CancellationToken stop)
    {
        var status = await _client.FollowAsync(folder.Id, _sink, progress, stop);
        await FetchEvidenceAsync(status);
        await FetchRecordAsync(status);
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
            var status = await _client.FollowAsync(folder.Id, _sink, progress, stop);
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
        folder.Work.Reset(status.GetPhases());

        // Only a completed campaign has a hash, which shows that the disputed results were replaced here too.
        long? disputedCells = status.State == CampaignState.Completed ? status.DisputedCells : null;
        folder.End(GetState(status), _clock.Elapsed.TotalSeconds, disputedCells, status.AuditedReason);
    }

    /// <summary>Records in the manifest that the download was interrupted or has failed.</summary>
    public void RecordInterruption() => folder.End("interrupted", _clock.Elapsed.TotalSeconds);

    /// <summary>Returns the state that a manifest records for a campaign.</summary>
    internal static string GetState(CampaignStatus status) => status.State switch
    {
        CampaignState.Completed => "completed",
        CampaignState.Cancelled => "cancelled",
        _ => "interrupted",
    };

    /// <summary>Downloads the evidence for the decision of a completed campaign, and any stress map.</summary>
    internal async Task FetchEvidenceAsync(CampaignStatus status)
    {
        if (status is { State: CampaignState.Completed, ResultHash: { } hash }
            && await _client.GetDecisionAsync(folder.Id) is var evidence && StoredDecision.IsIntact(evidence, hash))
        {
            StoredDecision.Save(folder, evidence);
            if (await _client.GetMapAsync(folder.Id) is [_, ..] map)
            {
                StoredMap.Save(folder, map);
            }
        }
    }

    /// <summary>Downloads the reports of a completed campaign. This version writes damaged ones itself.</summary>
    private async Task FetchRecordAsync(CampaignStatus status)
    {
        if (status.State != CampaignState.Completed)
        {
            return;
        }

        var isDamaged = false;
        var source = await ClusterRecord.OpenAsync(cluster, status, _ => isDamaged = true);
        if (await source.ListFinalFilesAsync() is [_, ..] files && !(isDamaged && folder.CanCompute))
        {
            folder.SaveRecord(files, status.StatusReason);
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
