namespace ScenarioGrid.ModelChecking;

/// <summary>The visited states of a model, with one partition for each thread.</summary>
internal sealed class StateSpace(CheckModel model, int threads, long memory) : IDisposable
{
    private const int ChunkStates = 1 << 17;

    private readonly StatePartition[] _partitions =
        [.. Enumerable.Range(0, threads).Select(p => new StatePartition(model, p, threads, memory / threads))];

    /// <summary>Ends the current level in every partition.</summary>
    public LevelSummary NextLevel() => LevelSummary.Combine(_partitions.Select(p => p.NextLevel()));

    /// <summary>Expands a batch of states in each partition and passes the successors to their owners.</summary>
    /// <returns>True if the current level has more states to expand.</returns>
    public bool Expand()
    {
        if (_partitions is [var only])
        {
            return only.Expand(ChunkStates);
        }

        var hasMore = new bool[_partitions.Length];
        Parallel.For(0, _partitions.Length, p => hasMore[p] = _partitions[p].Expand(ChunkStates));
        Parallel.For(0, _partitions.Length, to =>
            Array.ForEach(_partitions, from => _partitions[to].Receive(from.GetOutbox(to))));
        return hasMore.Contains(true);
    }

    /// <summary>Finds the smallest predecessor of a state in a level, with the action that connects them.</summary>
    public FoundState FindPredecessor(int level, ulong low, ulong high)
    {
        var predecessors = _partitions.Select(p => p.FindPredecessor(level, low, high));
        return predecessors.Aggregate(FoundState.Earliest)!.Value;
    }

    public void Dispose() => Array.ForEach(_partitions, p => p.Dispose());
}
