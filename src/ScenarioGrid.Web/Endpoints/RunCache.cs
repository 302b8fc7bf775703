using System.Collections.Concurrent;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Reporting;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Storage;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>What the pages show of runs: read and worked out once per change, however many look.</summary>
/// <param name="source">The runs.</param>
/// <param name="time">Clock.</param>
public sealed class RunCache(IRunSource source, TimeProvider time) : IDisposable
{
    /// <summary>Time between two looks at the runs.</summary>
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(1);

    /// <summary>What a growing run comes to is worked out for one part of so many of the time.</summary>
    private const int Rest = 20;

    private const int StreamsMost = 128;

    /// <summary>Most answers that are kept.</summary>
    private const int KeptMost = 64;

    /// <summary>Runs with more cells are processed one at a time, because each may need a large part of the memory.
    /// </summary>
    private const int MaxConcurrentCells = 1_000;

    /// <summary>The key under which those runs take turns. It is not the key of any run.</summary>
    private const string LargeRunsKey = "";

    /// <summary>The memory limit for cached answers: an eighth of the memory that the process may use.</summary>
    private static readonly long MaxKeptBytes = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 8;

    /// <summary>How long a page is shown whose runs do not change.</summary>
    private static readonly TimeSpan DrawnFor = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<Caller, SemaphoreSlim> _reading = [];
    private readonly ConcurrentDictionary<string, SemaphoreSlim> _working = [];
    private readonly ConcurrentDictionary<Caller, Seen> _seen = [];
    private readonly ConcurrentDictionary<(string Run, string What), Kept> _kept = [];
    private readonly ConcurrentDictionary<string, Drawn> _drawn = [];

    public DateTime NowUtc => time.GetUtcNow().UtcDateTime;

    /// <summary>Open event streams of the pages, by token: one for each page that somebody sees.</summary>
    public StreamLimit Streams { get; } = new(StreamsMost);

    /// <summary>Time between two changes that a page hears of. Each makes it ask, so many pages hear less often: ten
    /// a second in all.</summary>
    public TimeSpan Pace => Every * Math.Max(1, Streams.Count / 10.0);

    /// <summary>Where the runs come from.</summary>
    public IRunSource Source => source;

    /// <summary>The run of that id, if the caller may see it; one that was begun a moment ago too.</summary>
    public async Task<RunSnapshot?> FindAsync(string id, Caller caller, CancellationToken stop) =>
        (await NowAsync(caller, stop)).All.FirstOrDefault(r => r.Line.Id == id)
            ?? (await NowAsync(caller, TimeSpan.Zero, stop)).All.FirstOrDefault(r => r.Line.Id == id);

    /// <summary>All runs that a caller may see, as they are.</summary>
    public Task<Runs> NowAsync(Caller caller, CancellationToken stop) => NowAsync(caller, Every, stop);

    private async Task<Runs> NowAsync(Caller caller, TimeSpan age, CancellationToken stop)
    {
        var turn = _reading.GetOrAdd(caller, _ => new SemaphoreSlim(1, 1));
        await turn.WaitAsync(stop);
        try
        {
            var seen = _seen.GetValueOrDefault(caller) ?? new Seen(new Runs(0, []), default);
            if (time.GetUtcNow() - seen.At >= age)
            {
                var all = await source.AllAsync(seen.Runs.All, caller, stop);
                var runs = all.SequenceEqual(seen.Runs.All) ? seen.Runs : new Runs(seen.Runs.Revision + 1, all);
                seen = _seen[caller] = new Seen(runs, time.GetUtcNow());
            }

            return seen.Runs;
        }
        finally
        {
            turn.Release();
        }
    }

    /// <summary>Which results of a run are shown; null when there are none. A running one is shown anew only after
    /// enough rest.</summary>
    public string? ShownVersion(RunSnapshot run, string what = "report")
    {
        ArgumentNullException.ThrowIfNull(run);
        return !run.Line.HasReport ? null
            : run.Line.State == "running" && _kept.TryGetValue((run.Key, what), out var old)
            && time.GetUtcNow() < old.Until ? old.Version : run.Version;
    }

    /// <summary>The report of a run, of the cells that are there.</summary>
    /// <exception cref="RunFolderException">The run is damaged.</exception>
    public Task<byte[]> ReportOfAsync(RunSnapshot run, Caller caller, CancellationToken stop) =>
        OnceAsync(run, "report", caller, folder =>
        {
            var writer = ReportFormats.Find("html");
            var isCompleted = run.Line.State == "completed";
            if (isCompleted && folder.FindFile(writer.FileName) is { } file)
            {
                return BoundedFile.ReadToLength(file);
            }

            using var page = new MemoryStream();
            writer.Write(Pipeline.Outcome(folder, withSeries: isCompleted), page);
            return page.ToArray();
        }, stop);

    /// <summary>A page that many look at: drawn once per change of the runs, and now and then for the times on
    /// it.</summary>
    /// <param name="address">Address of the page with all that decides what is on it.</param>
    /// <param name="revision">Which change of the runs it shows.</param>
    /// <param name="draw">Draws it.</param>
    public string Page(string address, long revision, Func<string> draw)
    {
        ArgumentNullException.ThrowIfNull(draw);
        if (_drawn.TryGetValue(address, out var old) && old.Revision == revision
            && time.GetElapsedTime(old.At) < DrawnFor)
        {
            return old.Text;
        }

        if (_drawn.Count >= KeptMost)
        {
            _drawn.Clear();
        }

        return (_drawn[address] = new Drawn(revision, time.GetTimestamp(), draw())).Text;
    }

    /// <summary>Something that follows from the results of a run, worked out once for all who ask.</summary>
    /// <param name="run">The run.</param>
    /// <param name="what">Tells apart what is asked of one run.</param>
    /// <param name="caller">Who asks.</param>
    /// <param name="make">Works it out.</param>
    /// <param name="stop">Stops waiting.</param>
    /// <exception cref="RunFolderException">The run is damaged.</exception>
    public async Task<T> OnceAsync<T>(
        RunSnapshot run, string what, Caller caller, Func<RunFolder, T> make, CancellationToken stop)
        where T : notnull
    {
        ArgumentNullException.ThrowIfNull(run);
        if (FindKept(run, what) is T cached)
        {
            return cached;
        }

        var turnKey = run.Line.Cells > MaxConcurrentCells ? LargeRunsKey : run.Key;
        var turn = _working.GetOrAdd(turnKey, _ => new SemaphoreSlim(1, 1));
        await turn.WaitAsync(stop);
        try
        {
            if (FindKept(run, what) is T computedMeanwhile)
            {
                return computedMeanwhile;
            }

            var version = ShownVersion(run, what) ?? run.Version;
            var begun = time.GetTimestamp();

            // What is begun is finished for the next who asks, also when this one has left.
            using var folder = await source.OpenAsync(run.Line.Id, caller, CancellationToken.None);
            var value = await Task.Run(() => make(folder), CancellationToken.None);
            var until = time.GetUtcNow() + Rest * time.GetElapsedTime(begun);
            Keep((run.Key, what), new Kept(version, value, until, EstimateBytes(value, folder)));
            return value;
        }
        finally
        {
            turn.Release();
        }
    }

    public void Dispose()
    {
        foreach (var turn in _reading.Values)
        {
            turn.Dispose();
        }
    }

    /// <summary>Estimates the memory that an answer retains. Only reports and design books grow with the run.</summary>
    private static long EstimateBytes(object answer, RunFolder folder) => answer switch
    {
        byte[] report => report.Length,
        ExplorerModel => folder.ResultBytes,
        _ => 0,
    };

    /// <summary>Returns the cached answer for the results that are shown, or null.</summary>
    private object? FindKept(RunSnapshot run, string what)
    {
        var version = ShownVersion(run, what) ?? run.Version;
        return _kept.TryGetValue((run.Key, what), out var kept) && kept.Version == version ? kept.Value : null;
    }

    /// <summary>Caches an answer and evicts the oldest other answers until the cache is within its limits.</summary>
    private void Keep((string Run, string What) key, Kept answer)
    {
        _kept[key] = answer;
        foreach (var (oldKey, _) in _kept.ToArray().Where(k => k.Key != key).OrderBy(k => k.Value.Until))
        {
            if (_kept.Count <= KeptMost && _kept.Values.Sum(k => k.Bytes) <= MaxKeptBytes)
            {
                return;
            }

            _kept.TryRemove(oldKey, out _);
        }
    }

    private sealed record Drawn(long Revision, long At, string Text);

    private sealed record Seen(Runs Runs, DateTimeOffset At);

    private sealed record Kept(string Version, object Value, DateTimeOffset Until, long Bytes);
}

/// <summary>The runs at one time.</summary>
/// <param name="Revision">Grows with every change.</param>
/// <param name="All">The runs, by name.</param>
public sealed record Runs(long Revision, IReadOnlyList<RunSnapshot> All);
