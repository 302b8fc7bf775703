using System.Collections.Concurrent;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Records;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>
/// Caches the list of runs and everything derived from their results, so that the work is done once per change and not
/// once per user.
/// </summary>
/// <param name="source">The runs.</param>
/// <param name="time">The clock.</param>
public sealed class RunCache(IRunSource source, TimeProvider time) : IDisposable
{
    /// <summary>The name of the cached figures that the page of a running campaign shows above its report.</summary>
    internal const string Interim = "interim";

    /// <summary>The interval at which the source is polled.</summary>
    public static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// A value for a running campaign is reused for this multiple of the time that it took to compute.
    /// </summary>
    private const int ReuseFactor = 20;

    /// <summary>The same for the <see cref="Interim"/> figures, which a reader watches.</summary>
    private const int InterimReuseFactor = 2;

    private const int MaxStreams = 128;

    /// <summary>The maximum number of cached values, and of cached pages.</summary>
    private const int MaxEntries = 64;

    /// <summary>Each user's runs with more cells than this are processed one at a time, to bound the memory.</summary>
    private const int MaxConcurrentCells = 1_000;

    /// <summary>The number of users whose large runs are processed at once. One cannot then block the others.</summary>
    private const int MaxLargeRuns = 2;

    /// <summary>The memory limit for cached values.</summary>
    private static readonly long MaxCachedBytes = HeapShare.Reports.Bytes;

    /// <summary>The time for which a rendered page is reused if the runs do not change.</summary>
    private static readonly TimeSpan PageLifetime = TimeSpan.FromSeconds(10);

    /// <summary>Analyses have a queue of their own, so that a long report delays no submission.</summary>
    private readonly RequestQueue _analyses = new();

    private readonly SemaphoreSlim _largeRuns = new(MaxLargeRuns);
    private readonly ConcurrentDictionary<Caller, SemaphoreSlim> _listLocks = [];
    private readonly ConcurrentDictionary<string, SemaphoreSlim> _computeLocks = [];
    private readonly ConcurrentDictionary<Caller, CachedList> _lists = [];
    private readonly ConcurrentDictionary<(string Run, string Name), CachedValue> _values = [];
    private readonly ConcurrentDictionary<string, CachedPage> _pages = [];

    public DateTime NowUtc => time.GetUtcNow().UtcDateTime;

    /// <summary>The open event streams by token. Each visible page holds one.</summary>
    public StreamLimit Streams { get; } = new(MaxStreams);

    /// <summary>
    /// The minimum time between two change events of one page. Each event causes a request, so the interval grows with
    /// the number of pages to keep the total at ten per second.
    /// </summary>
    public TimeSpan EventInterval => PollInterval * Math.Max(1, Streams.Count / 10.0);

    /// <summary>The source of the runs.</summary>
    public IRunSource Source => source;

    /// <summary>
    /// Returns a run that the caller may see, or null. The list is refreshed on a miss, so that a run is found
    /// immediately after it has started.
    /// </summary>
    public async Task<RunSnapshot?> FindAsync(string id, Caller caller, CancellationToken cancellationToken)
    {
        async Task<RunSnapshot?> FindInListAsync(TimeSpan maxAge) =>
            (await GetRunsAsync(caller, maxAge, cancellationToken)).All.FirstOrDefault(run => run.Summary.Id == id);

        return await FindInListAsync(PollInterval) ?? await FindInListAsync(TimeSpan.Zero);
    }

    /// <summary>Returns all runs that a caller may see.</summary>
    public Task<RunList> GetRunsAsync(Caller caller, CancellationToken cancellationToken) =>
        GetRunsAsync(caller, PollInterval, cancellationToken);

    private async Task<RunList> GetRunsAsync(Caller caller, TimeSpan maxAge, CancellationToken cancellationToken)
    {
        var semaphore = _listLocks.GetOrAdd(caller, _ => new SemaphoreSlim(1, 1));
        await semaphore.WaitAsync(cancellationToken);
        try
        {
            var list = _lists.GetValueOrDefault(caller) ?? new CachedList(new RunList(0, []), default);
            if (time.GetUtcNow() - list.At >= maxAge)
            {
                var all = await source.ListAsync(list.Runs.All, caller, cancellationToken);
                var runs = all.SequenceEqual(list.Runs.All) ? list.Runs : new RunList(list.Runs.Revision + 1, all);
                list = new CachedList(runs, time.GetUtcNow());
                _lists[caller] = list;
            }

            return list.Runs;
        }
        finally
        {
            semaphore.Release();
        }
    }

    /// <summary>
    /// Returns the <see cref="RunSnapshot.Version"/> of the results to display, or null if there are none. For a
    /// running campaign this is the version from which the cached value was computed, until that value expires. It also
    /// expires when the results have doubled or are complete, which at most triples the work of the last value.
    /// </summary>
    /// <param name="run">The run.</param>
    /// <param name="name">The name of the cached value, as passed to <c>GetOrComputeAsync</c>.</param>
    public string? GetDisplayedVersion(RunSnapshot run, string name = "report")
    {
        ArgumentNullException.ThrowIfNull(run);
        if (!run.Summary.HasReport)
        {
            return null;
        }

        var cached = run.Summary.State == "running" ? _values.GetValueOrDefault((run.Key, name)) : null;
        return cached is not null && time.GetUtcNow() < cached.Until && !cached.IsOutgrownBy(run.Summary)
            ? cached.Version
            : run.Version;
    }

    /// <summary>Returns the HTML report of a run, which may be unfinished.</summary>
    /// <exception cref="RunFolderException">The run is damaged.</exception>
    public Task<byte[]> GetReportAsync(RunSnapshot run, Caller caller, CancellationToken cancellationToken) =>
        GetOrReadAsync(run, "report", caller, async record =>
        {
            var view = await new RunViews(record).GetAsync(ReportFormats.Find("html"), CancellationToken.None);
            return await _analyses.ComputeAsync(caller.Name, view.File.ToBytes);
        }, cancellationToken);

    /// <summary>
    /// Returns a cached page. It is rendered again when the runs change, and periodically to update the relative times
    /// on it.
    /// </summary>
    /// <param name="key">Identifies the page and everything else that its content depends on.</param>
    /// <param name="revision">The change counter of the run list (<see cref="RunList.Revision"/>).</param>
    /// <param name="render">Renders the page.</param>
    public string GetOrRenderPage(string key, long revision, Func<string> render)
    {
        ArgumentNullException.ThrowIfNull(render);
        if (_pages.TryGetValue(key, out var cached) && cached.Revision == revision
            && time.GetElapsedTime(cached.At) < PageLifetime)
        {
            return cached.Text;
        }

        if (_pages.Count >= MaxEntries)
        {
            _pages.Clear();
        }

        var page = new CachedPage(revision, time.GetTimestamp(), render());
        _pages[key] = page;
        return page.Text;
    }

    /// <summary>Returns a value that needs the engine, like <see cref="GetOrReadAsync"/>.</summary>
    /// <exception cref="RunFolderException">The run is damaged, or was computed by another version.</exception>
    public Task<T> GetOrComputeAsync<T>(
        RunSnapshot run, string name, Caller caller, Func<RunFolder, T> compute, CancellationToken cancellationToken)
        where T : notnull => GetOrReadAsync(run, name, caller, async record =>
        {
            using var folder = await record.OpenAsync();
            return await _analyses.ComputeAsync(caller.Name, () => compute(folder));
        }, cancellationToken);

    /// <summary>Returns a value derived from the record of a run, computing it once for all callers.</summary>
    /// <param name="run">The run.</param>
    /// <param name="name">Distinguishes the values of one run.</param>
    /// <param name="caller">The authenticated user.</param>
    /// <param name="compute">Computes the value.</param>
    /// <param name="cancellationToken">Cancels the wait, but not a computation that has started.</param>
    /// <exception cref="RunFolderException">The run is damaged.</exception>
    public async Task<T> GetOrReadAsync<T>(
        RunSnapshot run, string name, Caller caller, Func<RunRecord, Task<T>> compute,
        CancellationToken cancellationToken)
        where T : notnull
    {
        ArgumentNullException.ThrowIfNull(run);
        if (FindValue(run, name) is T cached)
        {
            return cached;
        }

        // No key of a run contains a space.
        var isLarge = run.Summary.Cells > MaxConcurrentCells;
        var own = _computeLocks.GetOrAdd(isLarge ? $"user {caller.Name}" : run.Key, _ => new SemaphoreSlim(1, 1));
        return await HoldAsync(own, () => isLarge ? HoldAsync(_largeRuns, ComputeAsync) : ComputeAsync());

        async Task<T> HoldAsync(SemaphoreSlim semaphore, Func<Task<T>> work)
        {
            await semaphore.WaitAsync(cancellationToken);
            try
            {
                return await work();
            }
            finally
            {
                semaphore.Release();
            }
        }

        async Task<T> ComputeAsync()
        {
            if (FindValue(run, name) is T computedMeanwhile)
            {
                return computedMeanwhile;
            }

            var version = GetDisplayedVersion(run, name) ?? run.Version;
            var started = time.GetTimestamp();

            // The computation continues if the request is aborted, because the next request can use the result.
            var value = await _analyses.RunAsync(caller.Name, async () =>
                await compute(await source.OpenAsync(run.Summary.Id, caller, CancellationToken.None)));
            var factor = name == Interim ? InterimReuseFactor : ReuseFactor;
            var until = time.GetUtcNow() + factor * time.GetElapsedTime(started);
            var entry = new CachedValue(version, value, until, EstimateBytes(value)) { Done = run.Summary.Done ?? 0 };
            AddValue((run.Key, name), entry);
            return value;
        }
    }

    public void Dispose()
    {
        _largeRuns.Dispose();
        foreach (var semaphore in _listLocks.Values)
        {
            semaphore.Dispose();
        }
    }

    /// <summary>Estimates the memory that a value retains. Only reports grow with the run.</summary>
    private static long EstimateBytes(object value) => value is byte[] report ? report.Length : 0;

    /// <summary>Returns the cached value for the displayed version of the results, or null.</summary>
    private object? FindValue(RunSnapshot run, string name)
    {
        var version = GetDisplayedVersion(run, name) ?? run.Version;
        return _values.TryGetValue((run.Key, name), out var entry) && entry.Version == version ? entry.Value : null;
    }

    /// <summary>Caches a value and evicts the oldest other values until the cache is within its limits.</summary>
    private void AddValue((string Run, string Name) key, CachedValue value)
    {
        _values[key] = value;
        foreach (var (oldKey, _) in _values.ToArray().Where(k => k.Key != key).OrderBy(k => k.Value.Until))
        {
            if (_values.Count <= MaxEntries && _values.Values.Sum(k => k.Bytes) <= MaxCachedBytes)
            {
                return;
            }

            _values.TryRemove(oldKey, out _);
        }
    }

    private sealed record CachedPage(long Revision, long At, string Text);

    private sealed record CachedList(RunList Runs, DateTimeOffset At);

    private sealed record CachedValue(string Version, object Value, DateTimeOffset Until, long Bytes)
    {
        /// <summary>The number of results from which the value was computed.</summary>
        public long Done { get; init; }

        public bool IsOutgrownBy(RunListItem run) => run.Done > Done && (run.Done >= 2 * Done || run.Done == run.Cells);
    }
}

/// <summary>The list of runs at one time.</summary>
/// <param name="Revision">A number that increases with every change.</param>
/// <param name="All">The runs, in the order in which the source lists them.</param>
public sealed record RunList(long Revision, IReadOnlyList<RunSnapshot> All);
