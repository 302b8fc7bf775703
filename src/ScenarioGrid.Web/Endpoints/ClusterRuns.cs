using System.Globalization;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>Provides the campaigns of a cluster to the pages.</summary>
/// <remarks>For an unfinished campaign or a replay, results are read into their shortlist. They are never written to
/// disk, because a silo has little temporary space and all owners share it.</remarks>
/// <param name="service">The campaign service of the cluster.</param>
/// <param name="catalog">The kinds that campaigns may use.</param>
/// <param name="address">The URL of the cluster.</param>
/// <param name="time">The clock.</param>
public sealed class ClusterRuns(ICampaignService service, ComponentCatalog catalog, string address, TimeProvider time)
    : IRunSource
{
    private const int MaxCachedRuns = 16;

    private readonly Lock _lock = new();

    /// <summary>The cached runs, least recently used first. A cached run is never modified.</summary>
    private readonly List<(RunSnapshot Snapshot, RunFolder Run)> _cache = [];

    /// <summary>The tables that the editor requested last.</summary>
    private EditorTables? _editorTables;

    /// <summary>The memory limit for the shortlists and tables of all cached runs, in bytes.</summary>
    public long MaxResultBytes { get; init; } = HeapShare.OpenRuns.Bytes;

    public ComponentCatalog Catalog => catalog;

    public bool IsCluster => true;

    public async Task<IReadOnlyList<RunSnapshot>> ListAsync(
        IReadOnlyList<RunSnapshot> known, Caller caller, CancellationToken cancellationToken) =>
        [.. (await service.ListAsync(caller).WaitAsync(cancellationToken)).Select(CreateSnapshot)];

    public IReadOnlyList<string> Locate(string id) => [id, "--cluster", address];

    public async Task<RunRecord> OpenAsync(string id, Caller caller, CancellationToken cancellationToken)
    {
        var status = await service.GetStatusAsync(id, caller).WaitAsync(cancellationToken);
        var record = await ClusterRecord.OpenAsync(new RemoteCluster(service, caller, address, catalog), status);
        record.Opener = FetchAsync;
        return record;
    }

    public Task<SubmitResponse> StartAsync(string text, Caller caller, TableSet? tables = null) =>
        new CampaignClient(service, caller)
            .SubmitAsync(new CampaignSubmission(text, ScenarioPlan.DefaultBlockPaths) { WantsMap = true }, tables);

    public async Task<TableSet> FindTablesAsync(IReadOnlyList<string> hashes, Caller caller)
    {
        if (hashes.Count == 0)
        {
            return TableSet.Empty;
        }

        // The editor repeats the request after every change of the text.
        if (_editorTables is { } cached && cached.Owner == caller.Name
            && hashes.All(hash => cached.Tables.Find(hash) is not null))
        {
            return cached.Tables;
        }

        try
        {
            var tables = await TableTransfer.DownloadAsync(service, hashes, campaign: null, caller);
            _editorTables = new EditorTables(caller.Name, tables);
            return tables;
        }
        catch (GridException e) when (e.Code == GridErrorCode.TableMissing)
        {
            return TableSet.Empty;
        }
    }

    public CellSimulator CreateSimulator(Caller caller) => new CampaignClient(service, caller, address).SimulateAsync;

    public bool CanCancel(string id) => true;

    public Task CancelAsync(string id, Caller caller) => service.CancelAsync(id, "cancelled on the web page", caller);

    public async Task<ClusterStatus?> GetClusterStatusAsync(Caller caller) =>
        await service.GetClusterStatusAsync(caller);

    private static long EstimateBytes(RunFolder run) =>
        run.Digest.Decision.ShortlistBytes
        + run.Campaign.Tables.All.Sum(table => (long)table.Bytes.Length) * Table.MaxMemoryFactor;

    /// <summary>Reads the results of a campaign in order to compute, unless they are cached.</summary>
    private async Task<RunFolder> FetchAsync(ClusterRecord record)
    {
        var snapshot = CreateSnapshot(record.Status);
        (RunSnapshot? Snapshot, RunFolder? Run) cached;
        lock (_lock)
        {
            cached = _cache.Find(entry => entry.Snapshot.Key == snapshot.Key);
        }

        var run = cached.Run;
        if (run is null || cached.Snapshot?.Version != snapshot.Version)
        {
            run = await record.FetchAsync(run?.Campaign, CancellationToken.None);
        }

        AddToCache(snapshot, run);
        return run;
    }

    private void AddToCache(RunSnapshot snapshot, RunFolder run)
    {
        lock (_lock)
        {
            _cache.RemoveAll(entry => entry.Snapshot.Key == snapshot.Key);
            _cache.Add((snapshot, run));
            while (_cache.Count > MaxCachedRuns || _cache.Sum(entry => EstimateBytes(entry.Run)) > MaxResultBytes)
            {
                _cache.RemoveAt(0);
            }
        }
    }

    private RunSnapshot CreateSnapshot(CampaignStatus status)
    {
        var started = DateTimeOffset.FromUnixTimeMilliseconds(status.SubmittedMs).UtcDateTime;
        var state = status.State is CampaignState.Running or CampaignState.Auditing
            ? "running"
            : status.State.ToString().ToLowerInvariant();
        var remaining = state == "running" && status.Done > 0 && status.Done < status.Cells
            ? (status.Cells - status.Done) * (time.GetUtcNow().UtcDateTime - started).TotalSeconds / status.Done
            : (double?)null;
        var summary = new RunListItem(status.Campaign, status.Campaign, state, status.Cells, status.Done, Paths: null,
            started.ToString("O", CultureInfo.InvariantCulture), DescribeVerdict(status) + DescribeErrors(status))
        {
            Owner = status.Owner, Reason = status.StatusReason, DisputedCells = status.DisputedCells,
            SecondsLeft = remaining is { } seconds ? Math.Round(seconds) : null,
            Tasks = status.DescribeTasks(),
            Outlook = status.Tasks?.GetOutlook(),
            OtherVersion = RunCompatibility.HasSameCode(status.Engine, catalog) ? null : status.Engine,
        };
        return new RunSnapshot(summary, FormattableString.Invariant(
            $"{state}-{status.Done}-{status.Failed}-{status.DisputedCells}-{status.ResultHash}-{status.EndedMs}"));
    }

    private static string DescribeErrors(CampaignStatus status) =>
        status.Failed == 0 ? "" : FormattableString.Invariant($" ({status.Failed:N0} could not be computed)");

    private static string DescribeVerdict(CampaignStatus status) => status.Reason is { Length: > 0 } reason
        ? reason
        : RunListItem.Describe(status.StatusReason, status.State == CampaignState.Completed, status.DisputedCells);

    private sealed record EditorTables(string Owner, TableSet Tables);
}
