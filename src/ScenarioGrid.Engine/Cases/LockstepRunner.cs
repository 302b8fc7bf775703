using System.Runtime.ExceptionServices;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>Runs independent searches side by side, so that their small batches become one wide batch.</summary>
/// <remarks>
/// Each search has a thread only to keep its place. The threads take turns in a fixed order, so the searches need not
/// be thread-safe, and the merged batches are deterministic.
/// </remarks>
public sealed class LockstepRunner : ICaseRunner, IDisposable
{
    /// <summary>The workers from which any can be idle while one search waits for a small batch.</summary>
    private const int MinSpeculatingWorkers = 3;

    private readonly ICaseRunner _inner;
    private readonly SemaphoreSlim _paused = new(0);
    private readonly SemaphoreSlim _resumed = new(0);

    /// <summary>The batch for which the search waits, or null if the search has ended.</summary>
    private IReadOnlyList<CaseRequest>? _requests;
    private CellResult[]? _results;
    private ExceptionDispatchInfo? _failure;

    /// <summary>The exception with which the batch of the search has ended, or null.</summary>
    private ExceptionDispatchInfo? _batchFailure;

    private LockstepRunner(ICaseRunner inner) => _inner = inner;

    /// <inheritdoc/>
    public int Workers => _inner.Workers;

    /// <summary>Runs a search for each item, and returns the outcomes in the order of the items.</summary>
    public static List<TOutcome> RunAll<TItem, TOutcome>(
        IReadOnlyList<TItem> items, ICaseRunner runner, Func<TItem, ICaseRunner, TOutcome> search) =>
        RunSideBySide(items, runner, search, isLast: _ => false, maxPaths: long.MaxValue);

    /// <summary>Returns the outcomes of searches in order, up to the first that makes the others unnecessary.</summary>
    /// <remarks>
    /// A later search may be wasted, so it joins a batch only if it finds workers that would idle even with the
    /// narrowest ranges. The outcomes and any exception are those of running the searches one by one.
    /// </remarks>
    public static List<TOutcome> RunUntil<TItem, TOutcome>(
        IReadOnlyList<TItem> items, ICaseRunner runner, Func<TItem, ICaseRunner, TOutcome> search,
        Func<TOutcome, bool> isLast)
    {
        if (runner.Workers >= MinSpeculatingWorkers && items.Count > 1)
        {
            return RunSideBySide(items, runner, search, isLast, maxPaths: (long)runner.Workers * Vec.MaxWidth);
        }

        var outcomes = new List<TOutcome>();
        while (outcomes.Count < items.Count && (outcomes.Count == 0 || !isLast(outcomes[^1])))
        {
            outcomes.Add(search(items[outcomes.Count], runner));
        }

        return outcomes;
    }

    /// <inheritdoc/>
    public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
    {
        _requests = requests;
        _results = null;
        _batchFailure = null;
        _paused.Release();
        _resumed.Wait();
        _batchFailure?.Throw();
        return _results ?? throw new OperationCanceledException();
    }

    /// <inheritdoc/>
    public Guess? CreateGuess() => _inner.CreateGuess();

    /// <summary>Cancels the search if it is still waiting.</summary>
    public void Dispose()
    {
        while (_requests is not null)
        {
            _resumed.Release();
            _paused.Wait();
        }

        _paused.Dispose();
        _resumed.Dispose();
    }

    private static List<TOutcome> RunSideBySide<TItem, TOutcome>(
        IReadOnlyList<TItem> items, ICaseRunner runner, Func<TItem, ICaseRunner, TOutcome> search,
        Func<TOutcome, bool> isLast, long maxPaths)
    {
        var outcomes = new TOutcome[items.Count];
        var searches = new List<LockstepRunner>();
        bool EndsOthers(int index) => searches[index]._requests is null
            && (searches[index]._failure is not null || isLast(outcomes[index]));

        List<LockstepRunner> FindNeeded() =>
            [.. searches.TakeWhile((_, index) => index == 0 || !EndsOthers(index - 1))];

        try
        {
            while (searches.Count < items.Count && (searches.Count == 0 || !EndsOthers(searches.Count - 1)))
            {
                var index = searches.Count;
                var own = new LockstepRunner(runner);
                searches.Add(own);
                own.Start(() => outcomes[index] = search(items[index], own));
            }

            while (SelectWaiting(FindNeeded(), maxPaths) is [_, ..] waiting)
            {
                maxPaths = TryRunBatch(waiting, runner) ? maxPaths : -1;
            }

            var needed = FindNeeded();
            needed.LastOrDefault()?._failure?.Throw();
            return [.. outcomes.Take(needed.Count)];
        }
        finally
        {
            searches.ForEach(own => own.Dispose());
        }
    }

    /// <summary>Resumes searches after their batch. Returns false if they must go on one by one.</summary>
    private static bool TryRunBatch(List<LockstepRunner> waiting, ICaseRunner runner)
    {
        try
        {
            var results = new Queue<CellResult>(runner.Run([.. waiting.SelectMany(own => own._requests!)]));
            waiting.ForEach(own => own.Resume([.. own._requests!.Select(_ => results.Dequeue())]));
            return true;
        }
        catch (QuarantinedCaseException exception)
        {
            // The case may belong to a search that will not be needed.
            if (waiting is [var only])
            {
                only._batchFailure = ExceptionDispatchInfo.Capture(exception);
                only.Resume([]);
            }

            return false;
        }
    }

    /// <summary>Returns the first search that waits, and the later ones that fit into its batch.</summary>
    private static List<LockstepRunner> SelectWaiting(List<LockstepRunner> searches, long maxPaths)
    {
        var selected = new List<LockstepRunner>();
        var room = maxPaths;
        foreach (var search in searches.Where(search => search._requests is not null))
        {
            var paths = search._requests!.Sum(request => (long)request.Paths);
            if (selected.Count == 0 || paths <= room)
            {
                selected.Add(search);
                room -= paths;
            }
        }

        return selected;
    }

    private void Start(Action search)
    {
        void RunToEnd()
        {
            try
            {
                search();
            }
            catch (Exception e)
            {
                _failure = ExceptionDispatchInfo.Capture(e);
            }

            _requests = null;
            _paused.Release();
        }

        new Thread(RunToEnd) { IsBackground = true }.Start();
        _paused.Wait();
    }

    private void Resume(CellResult[] results)
    {
        _results = results;
        _resumed.Release();
        _paused.Wait();
    }
}
