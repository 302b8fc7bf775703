using System.Runtime.ExceptionServices;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>Runs independent searches side by side, so that their small batches become one wide batch.</summary>
/// <remarks>
/// Each search has a thread only to keep its place. The threads take turns in a fixed order, so the searches need not
/// be thread-safe, and the merged batches are deterministic.
/// </remarks>
internal sealed class LockstepRunner : ICaseRunner, IDisposable
{
    private readonly SemaphoreSlim _paused = new(0);
    private readonly SemaphoreSlim _resumed = new(0);

    /// <summary>The batch for which the search waits, or null if the search has ended.</summary>
    private IReadOnlyList<CaseRequest>? _requests;
    private CellResult[]? _results;
    private ExceptionDispatchInfo? _failure;

    /// <summary>Runs a search for each item, and returns the outcomes in the order of the items.</summary>
    public static TOutcome[] RunAll<TItem, TOutcome>(
        IReadOnlyList<TItem> items, ICaseRunner runner, Func<TItem, ICaseRunner, TOutcome> search)
    {
        var outcomes = new TOutcome[items.Count];
        var searches = items.Select(_ => new LockstepRunner()).ToList();
        try
        {
            foreach (var (index, own) in searches.Index())
            {
                own.Start(() => outcomes[index] = search(items[index], own));
            }

            while (searches.FindAll(own => own._requests is not null) is [_, ..] waiting)
            {
                var results = new Queue<CellResult>(runner.Run([.. waiting.SelectMany(own => own._requests!)]));
                waiting.ForEach(own => own.Resume([.. own._requests!.Select(_ => results.Dequeue())]));
            }

            return outcomes;
        }
        finally
        {
            searches.ForEach(own => own.Dispose());
        }
    }

    public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
    {
        _requests = requests;
        _results = null;
        _paused.Release();
        _resumed.Wait();
        return _results ?? throw new OperationCanceledException();
    }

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
        _failure?.Throw();
    }

    private void Resume(CellResult[] results)
    {
        _results = results;
        _resumed.Release();
        _paused.Wait();
        _failure?.Throw();
    }
}
