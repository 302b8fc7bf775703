using System.Collections.Concurrent;
using System.Diagnostics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>Simulates cases on the thread pool of this process. The calling thread is one of the workers.</summary>
/// <param name="campaign">The campaign.</param>
/// <param name="options">The number of workers and the cancellation token.</param>
public sealed class LocalCaseRunner(Campaign campaign, ParallelOptions options) : DividingRunner(campaign)
{
    /// <summary>Receives the path-ticks of each finished task, on any thread. It may be null.</summary>
    public Action<long>? CountPathTicks { get; init; }

    /// <inheritdoc cref="CellRunner.Store"/>
    public SimulationStore Store { get; init; } = SimulationStore.None;

    /// <summary>The largest number of paths that are stepped together.</summary>
    public int BlockPaths { get; init; } = ScenarioPlan.DefaultBlockPaths;

    /// <inheritdoc/>
    public override int Workers =>
        options.MaxDegreeOfParallelism > 0 ? options.MaxDegreeOfParallelism : Environment.ProcessorCount;

    /// <inheritdoc/>
    protected override void Simulate(IReadOnlyList<CaseRequest> tasks, Action<int, CellResult> report)
    {
        var inOrder = Partitioner.Create(Enumerable.Range(0, tasks.Count), EnumerablePartitionerOptions.NoBuffering);
        var bounded = new ParallelOptions
        {
            MaxDegreeOfParallelism = Workers, CancellationToken = options.CancellationToken,
        };
        Parallel.ForEach(inOrder, bounded, index =>
        {
            var start = Stopwatch.GetTimestamp();
            var plan = CaseSimulator.CreatePlan(Campaign, tasks[index], BlockPaths, Store);
            var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), [0]) { Store = Store };
            var result = runner.RunToEnd(options.CancellationToken)[0];
            Rate.Add(Stopwatch.GetElapsedTime(start).TotalSeconds, runner.PathTicks);
            CountPathTicks?.Invoke(runner.PathTicks);
            report(index, result);
        });
    }
}
