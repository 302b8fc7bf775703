namespace ScenarioGrid.ModelChecking;

/// <summary>Partitions that run on threads of this process. All methods complete synchronously.</summary>
internal sealed class LocalPartitions(CheckModel model, int threads, long memory) : IStatePartitions, IDisposable
{
    private const int ChunkStates = 1 << 17;

    private readonly StatePartition[] _parts =
        [.. Enumerable.Range(0, threads).Select(p => new StatePartition(model, p, threads, memory / threads))];

    public Task<LevelSummary> NextLevelAsync() =>
        Task.FromResult(LevelSummary.Combine(_parts.Select(p => p.NextLevel())));

    public Task<bool> ExpandAsync()
    {
        if (_parts is [var one])
        {
            return Task.FromResult(one.Expand(ChunkStates));
        }

        var more = new bool[_parts.Length];
        Parallel.For(0, _parts.Length, p => more[p] = _parts[p].Expand(ChunkStates));
        Parallel.For(0, _parts.Length, p => Array.ForEach(_parts, from => _parts[p].Receive(from.GetOutbox(p))));
        return Task.FromResult(more.Contains(true));
    }

    public Task<FoundState> FindPredecessorAsync(int level, ulong low, ulong high) => Task.FromResult(_parts.Select(
        p => p.FindPredecessor(level, low, high, 0, long.MaxValue)).Aggregate(FoundState.Earliest)!.Value);

    public void Dispose() => Array.ForEach(_parts, p => p.Dispose());
}
