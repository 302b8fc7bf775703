using System.Globalization;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The campaigns of a cluster, as the source of the pages.</summary>
/// <remarks>Results are fetched into memory and never written to disk, because a silo has little temporary space and
/// all owners share it.</remarks>
/// <param name="front">The cluster.</param>
/// <param name="catalog">The kinds that campaigns may use.</param>
/// <param name="address">Its address.</param>
/// <param name="time">Clock.</param>
public sealed class ClusterRuns(ICampaignService front, ComponentCatalog catalog, string address, TimeProvider time)
    : IRunSource
{
    private const int MaxCachedRuns = 16;

    private readonly Lock _lock = new();

    /// <summary>The cached runs, least recently used first. A cached run is never modified.</summary>
    private readonly List<(RunSnapshot Seen, RunFolder Run)> _cache = [];

    private EditedTables? _edited;

    /// <summary>The memory limit for the results and tables of all cached runs, in bytes.</summary>
    /// <remarks>The default is a quarter of the memory that the process may use.</remarks>
    public long MaxResultBytes { get; init; } = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 4;

    public ComponentCatalog Catalog => catalog;

    public bool IsCluster => true;

    public async Task<IReadOnlyList<RunSnapshot>> AllAsync(
        IReadOnlyList<RunSnapshot> known, Caller caller, CancellationToken stop) =>
        [.. (await front.ListAsync(caller).WaitAsync(stop)).Select(Seen)];

    public async Task<RunFolder> OpenAsync(string id, Caller caller, CancellationToken stop)
    {
        var status = await front.GetStatusAsync(id, caller).WaitAsync(stop);
        var seen = Seen(status);
        (RunSnapshot? Seen, RunFolder? Run) cached;
        lock (_lock)
        {
            cached = _cache.Find(entry => entry.Seen.Key == seen.Key);
        }

        var run = cached.Run;
        if (run is null || cached.Seen?.Version != seen.Version)
        {
            var cluster = new RemoteCluster(front, caller, address, catalog);
            run = await RemoteRun.FetchIntoMemoryAsync(cluster, status, run, MaxResultBytes, stop);
        }

        AddToCache(seen, run);
        return run;
    }

    public Task<SubmitResponse> StartAsync(string text, Caller caller) =>
        new CampaignClient(front, caller).SubmitAsync(new CampaignSubmission(text, ScenarioPlan.DefaultBlockPaths));

    public async Task<TableSet> FindTablesAsync(IReadOnlyList<string> hashes, Caller caller)
    {
        if (hashes.Count == 0)
        {
            return TableSet.Empty;
        }

        // The editor asks again after every change of the text.
        if (_edited is { } edited && edited.Owner == caller.Name && hashes.All(h => edited.Tables.Find(h) is not null))
        {
            return edited.Tables;
        }

        try
        {
            var tables = await TableTransfer.DownloadAsync(front, hashes, campaign: null, caller);
            _edited = new EditedTables(caller.Name, tables);
            return tables;
        }
        catch (GridException e) when (e.Code == GridErrorCode.TableMissing)
        {
            return TableSet.Empty;
        }
    }

    public Task CancelAsync(string id, Caller caller) => front.CancelAsync(id, "ended from its page", caller);

    public async Task<ClusterStatus?> ClusterAsync(Caller caller) => await front.GetClusterStatusAsync(caller);

    private static long EstimateBytes(RunFolder run) =>
        run.ResultBytes + run.Campaign.Tables.All.Sum(table => (long)table.Bytes.Length) * Table.MaxMemoryFactor;

    private void AddToCache(RunSnapshot seen, RunFolder run)
    {
        lock (_lock)
        {
            _cache.RemoveAll(entry => entry.Seen.Key == seen.Key);
            _cache.Add((seen, run));
            while (_cache.Count > MaxCachedRuns || _cache.Sum(entry => EstimateBytes(entry.Run)) > MaxResultBytes)
            {
                _cache.RemoveAt(0);
            }
        }
    }

    private RunSnapshot Seen(CampaignStatus status)
    {
        var begun = DateTimeOffset.FromUnixTimeMilliseconds(status.SubmittedMs).UtcDateTime;
        var state = status.State is CampaignState.Running or CampaignState.Auditing ? "running"
            : status.State.ToString().ToLowerInvariant();
        var left = state == "running" && status.Done > 0
            ? (status.Cells - status.Done) * (time.GetUtcNow().UtcDateTime - begun).TotalSeconds / status.Done
            : (double?)null;
        var line = new RunListItem(status.Campaign, status.Campaign, state, status.Cells, status.Done, null,
            begun.ToString("O", CultureInfo.InvariantCulture), VerdictOf(status) + FailuresOf(status))
        {
            Owner = status.Owner, Status = status.Status, Doubtful = status.Doubtful,
            SecondsLeft = left is { } seconds ? Math.Round(seconds) : null,
        };
        return new RunSnapshot(line, FormattableString.Invariant(
            $"{state}-{status.Done}-{status.Failed}-{status.Doubtful}-{status.ResultHash}"));
    }

    private static string FailuresOf(CampaignStatus status) =>
        status.Failed == 0 ? "" : FormattableString.Invariant($" ({status.Failed:N0} could not be computed)");

    private static string VerdictOf(CampaignStatus status) => status.Reason is { Length: > 0 } reason
        ? reason
        : RunListItem.Describe(status.Status, status.State == CampaignState.Completed, status.Doubtful);

    private sealed record EditedTables(string Owner, TableSet Tables);
}
