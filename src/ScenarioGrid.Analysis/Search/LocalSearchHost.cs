using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>The workers of a search in this process.</summary>
/// <param name="workers">The number of compute threads.</param>
/// <param name="stop">Cancels the search.</param>
public sealed class LocalSearchHost(int workers, CancellationToken stop) : SearchHost(new WorkRate(), stop)
{
    private long _pathTicks;

    /// <inheritdoc cref="LocalCaseRunner.Store"/>
    public SimulationStore Store { get; init; } = SimulationStore.None;

    /// <inheritdoc cref="LocalCaseRunner.BlockPaths"/>
    public int BlockPaths { get; init; } = ScenarioPlan.DefaultBlockPaths;

    /// <summary>Receives the phase of a round, its finished cells and all its cells, on any thread. It may be null.
    /// </summary>
    public Action<SearchPhase, int, int>? Progress { get; init; }

    /// <summary>The ticks of all paths that the search has simulated.</summary>
    public long PathTicks => Interlocked.Read(ref _pathTicks);

    /// <inheritdoc/>
    protected override int Workers => workers;

    /// <inheritdoc/>
    public override ICaseRunner CreateRunner(Campaign campaign, int runners = 1) =>
        CreateRunner(campaign, Math.Max(1, workers / runners), endTask: null);

    /// <inheritdoc/>
    protected override IReadOnlyList<CellResult> RunWhole(
        Campaign campaign, IReadOnlyList<CaseRequest> cells, SearchPhase phase)
    {
        var done = 0;
        void CountCell() => Progress?.Invoke(phase, Interlocked.Increment(ref done), cells.Count);

        Progress?.Invoke(phase, done, cells.Count);
        return CreateRunner(campaign, workers, CountCell).Run(cells);
    }

    private LocalCaseRunner CreateRunner(Campaign campaign, int threads, Action? endTask)
    {
        void Count(long pathTicks)
        {
            Interlocked.Add(ref _pathTicks, pathTicks);
            endTask?.Invoke();
        }

        return new LocalCaseRunner(campaign, new() { MaxDegreeOfParallelism = threads, CancellationToken = Stop })
        {
            Policy = Policy, Rate = Rate, Store = Store, BlockPaths = BlockPaths, CountPathTicks = Count,
        };
    }
}
