namespace ScenarioGrid.ModelChecking;

/// <summary>The progress of a state-space exploration.</summary>
/// <param name="Distinct">The number of distinct states found.</param>
/// <param name="Generated">The number of states generated, including duplicates and the initial state.</param>
/// <param name="Depth">The number of breadth-first levels.</param>
/// <param name="Frontier">The number of states in the latest level.</param>
public readonly record struct ExplorationProgress(long Distinct, long Generated, int Depth, long Frontier);

/// <summary>The counts that a partition reports at the end of a breadth-first level.</summary>
/// <param name="Frontier">The number of states to expand in the next level.</param>
/// <param name="Distinct">The number of distinct states found.</param>
/// <param name="Generated">The number of states generated, including duplicates and the initial state.</param>
/// <param name="Bytes">The memory in use.</param>
/// <param name="Firsts">The first state for each search event (see <see cref="StatePartition.Firsts"/>).</param>
public sealed record LevelSummary(long Frontier, long Distinct, long Generated, long Bytes, FoundState?[] Firsts)
{
    /// <summary>Combines the reports of all partitions.</summary>
    public static LevelSummary Combine(IEnumerable<LevelSummary> partitions) =>
        partitions.Aggregate((a, b) => new LevelSummary(
            a.Frontier + b.Frontier, a.Distinct + b.Distinct, a.Generated + b.Generated, a.Bytes + b.Bytes,
            [.. a.Firsts.Zip(b.Firsts, FoundState.Earliest)]));
}

/// <summary>All partitions of a state space, either in this process or on a cluster.</summary>
public interface IStatePartitions
{
    /// <summary>Ends the current level in every partition.</summary>
    Task<LevelSummary> NextLevelAsync();

    /// <summary>
    /// Expands a batch of states in each partition and sends the successors to the partitions that own them.
    /// </summary>
    /// <returns>True if the current level has more states to expand.</returns>
    Task<bool> ExpandAsync();

    /// <summary>
    /// Finds the smallest predecessor of a state in the given level, with the action that connects them.
    /// </summary>
    Task<FoundState> FindPredecessorAsync(int level, ulong low, ulong high);
}

/// <summary>A breadth-first search of all reachable states of a model.</summary>
public static class Exploration
{
    /// <summary>Explores a model on this machine.</summary>
    /// <param name="model">The model.</param>
    /// <param name="threads">The number of partitions that are explored in parallel.</param>
    /// <param name="maxStates">The number of states after which the search stops.</param>
    /// <param name="memory">
    /// The memory limit in bytes for the state logs. The set of visited states is not included.
    /// </param>
    /// <param name="progress">Called after every level.</param>
    /// <param name="stop">Cancels the search.</param>
    public static CheckOutcome Run(
        CheckModel model, int threads, long maxStates, long memory, Action<ExplorationProgress> progress,
        CancellationToken stop)
    {
        using var partitions = new LocalPartitions(model, threads, memory);
        var outcome = RunAsync(model, partitions, maxStates, progress, stop).GetAwaiter().GetResult();
        return LivenessChecker.Decide(model, outcome, stop: stop);
    }

    /// <summary>Explores a partitioned model. Leads-to properties are left to
    /// <see cref="LivenessChecker.Decide"/>.</summary>
    /// <param name="model">The model.</param>
    /// <param name="partitions">Newly created partitions of the model.</param>
    /// <param name="maxStates">The number of states after which the search stops.</param>
    /// <param name="progress">Called after every level.</param>
    /// <param name="stop">Cancels the search.</param>
    public static async Task<CheckOutcome> RunAsync(
        CheckModel model, IStatePartitions partitions, long maxStates, Action<ExplorationProgress> progress,
        CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(model);
        ArgumentNullException.ThrowIfNull(partitions);
        ArgumentNullException.ThrowIfNull(progress);
        var depth = 0;
        var isComplete = true;
        var level = await partitions.NextLevelAsync();
        while (level.Frontier > 0)
        {
            depth++;
            progress(new ExplorationProgress(level.Distinct, level.Generated, depth, level.Frontier));
            if (level.Distinct > maxStates || level.Firsts[model.Events.Error] is not null)
            {
                isComplete = false;
                break;
            }

            while (await partitions.ExpandAsync())
            {
                stop.ThrowIfCancellationRequested();
            }

            level = await partitions.NextLevelAsync();
        }

        // An error in the last level leaves no frontier, but the successors of its state are unknown.
        var isExhaustive = isComplete && level.Firsts[model.Events.Error] is null;
        var rules = await new OutcomeBuilder(model, partitions, level.Firsts, isExhaustive).BuildAsync();
        var counts = new ExplorationProgress(level.Distinct, level.Generated, depth, Frontier: 0);
        return new CheckOutcome(isExhaustive, counts, level.Bytes, rules);
    }
}
