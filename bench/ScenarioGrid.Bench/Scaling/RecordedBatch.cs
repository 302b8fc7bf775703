namespace ScenarioGrid.Bench.Scaling;

/// <summary>Work that must finish before the next batch begins.</summary>
/// <param name="Step">The step of the run.</param>
/// <param name="Tasks">The number of tasks.</param>
/// <param name="CpuSeconds">The CPU time of the tasks, or of the coordinator.</param>
/// <param name="Seconds">The least duration on the workers for which the batch was divided.</param>
internal sealed record RecordedBatch(string Step, int Tasks, double CpuSeconds, double Seconds)
{
    /// <summary>Creates a batch that takes as long as an equal share of its tasks, or else its longest one.</summary>
    public static RecordedBatch Create(string step, IReadOnlyList<double> tasks, int workers) =>
        new(step, tasks.Count, tasks.Sum(), Math.Max(tasks.Sum() / workers, tasks.DefaultIfEmpty().Max()));
}
