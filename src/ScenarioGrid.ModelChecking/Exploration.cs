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
internal sealed record LevelSummary(long Frontier, long Distinct, long Generated, long Bytes, FoundState?[] Firsts)
{
    /// <summary>Combines the reports of all partitions.</summary>
    public static LevelSummary Combine(IEnumerable<LevelSummary> partitions) =>
        partitions.Aggregate((a, b) => new LevelSummary(
            a.Frontier + b.Frontier, a.Distinct + b.Distinct, a.Generated + b.Generated, a.Bytes + b.Bytes,
            [.. a.Firsts.Zip(b.Firsts, FoundState.Earliest)]));
}

/// <summary>A breadth-first search of all reachable states of a model.</summary>
public static class Exploration
{
    /// <summary>Explores a model.</summary>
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
        ArgumentNullException.ThrowIfNull(model);
        ArgumentNullException.ThrowIfNull(progress);
        using var states = new StateSpace(model, threads, memory);
        var depth = 0;
        var isComplete = true;
        var level = states.NextLevel();
        while (level.Frontier > 0)
        {
            depth++;
            progress(new ExplorationProgress(level.Distinct, level.Generated, depth, level.Frontier));
            if (level.Distinct > maxStates || level.Firsts[model.Events.Error] is not null)
            {
                isComplete = false;
                break;
            }

            while (states.Expand())
            {
                stop.ThrowIfCancellationRequested();
            }

            level = states.NextLevel();
        }

        // An error in the last level leaves no frontier, but the successors of its state are unknown.
        var isExhaustive = isComplete && level.Firsts[model.Events.Error] is null;
        var rules = new OutcomeBuilder(model, states, level.Firsts, isExhaustive).Build();
        var counts = new ExplorationProgress(level.Distinct, level.Generated, depth, Frontier: 0);
        return LivenessChecker.Decide(model, new CheckOutcome(isExhaustive, counts, level.Bytes, rules), stop: stop);
    }
}
