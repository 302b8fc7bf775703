namespace ScenarioGrid.Bench.Scaling;

/// <summary>The CPU time of one task.</summary>
/// <param name="Rounds">The parts that must run in sequence. The blocks of one round are independent.</param>
internal sealed record RecordedTask(IReadOnlyList<(double Seconds, int Blocks)> Rounds)
{
    /// <summary>Returns the duration if the task has a number of workers to itself.</summary>
    public double GetSeconds(int workers) =>
        Rounds.Sum(round => round.Seconds / round.Blocks * Math.Ceiling((double)round.Blocks / workers));
}

/// <summary>Independent tasks that must all finish before the next batch begins.</summary>
internal sealed record RecordedBatch(string Step, IReadOnlyList<RecordedTask> Tasks)
{
    /// <summary>Returns the least duration: the work divided among all workers, or else the longest task.</summary>
    public double GetSeconds(int workers, bool splitsTasks = true) => Math.Max(
        Tasks.Sum(task => task.GetSeconds(1)) / workers,
        Tasks.Max(task => task.GetSeconds(splitsTasks ? workers : 1)));
}
