namespace ScenarioGrid.ModelChecking;

/// <summary>Partitions that run on threads of this process. All methods complete synchronously.</summary>
internal sealed class LocalPartitions(CheckModel model, int threads, long memory) : IStatePartitions, IDisposable
{
    private const int ChunkStates = 1 << 17;

    private readonly StatePartition[] _partitions =
        [.. Enumerable.Range(0, threads).Select(p => new StatePartition(model, p, threads, memory / threads))];

    public Task<LevelSummary> NextLevelAsync() =>
        Task.FromResult(LevelSummary.Combine(_partitions.Select(p => p.NextLevel())));

    public Task<bool> ExpandAsync()
    {
        if (_partitions is [var only])
        {
            return Task.FromResult(only.Expand(ChunkStates));
        }

        var hasMore = new bool[_partitions.Length];
        Parallel.For(0, _partitions.Length, p => hasMore[p] = _partitions[p].Expand(ChunkStates));
        Parallel.For(0, _partitions.Length, to =>
            Array.ForEach(_partitions, from => _partitions[to].Receive(from.GetOutbox(to))));
        return Task.FromResult(hasMore.Contains(true));
    }

    public Task<FoundState> FindPredecessorAsync(int level, ulong low, ulong high)
    {
        var predecessors =
            _partitions.Select(p => p.FindPredecessor(level, low, high, from: 0, maxCount: long.MaxValue));
        return Task.FromResult(predecessors.Aggregate(FoundState.Earliest)!.Value);
    }

    public void Dispose() => Array.ForEach(_partitions, p => p.Dispose());
}
