namespace ScenarioGrid.Engine.Simulation;

/// <summary>The values that one machine computed for a block.</summary>
/// <param name="Source">The machine, as in <see cref="RangeLease.Source"/>.</param>
/// <param name="Values">The values, indexed by measure and then by path within the block.</param>
public sealed record BlockVote(string Source, double[][] Values)
{
    /// <summary>Returns true if the values are equal. NaNs are equal, as their bits depend on the CPU.</summary>
    public bool AgreesWith(double[][] other) =>
        Values.Zip(other).All(column => column.First.AsSpan().SequenceEqual(column.Second));
}

/// <summary>A block for which two machines computed different values.</summary>
/// <param name="Block">The block.</param>
/// <param name="First">The values that arrived first.</param>
/// <param name="Second">The values that should have confirmed them.</param>
public sealed record BlockDispute(BlockRange Block, BlockVote First, BlockVote Second);

/// <summary>The replica verification of the blocks that other machines contribute to a cell.</summary>
/// <remarks>
/// The first block of each machine and an even sample of its later blocks count only after a different machine has
/// computed the same values. The class is not thread-safe.
/// </remarks>
/// <param name="verifiedShare">The share of the blocks to verify, or 0 for none.</param>
internal sealed class BlockAudit(double verifiedShare)
{
    private readonly Dictionary<string, long> _received = new(StringComparer.Ordinal);
    private readonly SortedDictionary<int, BlockVote> _pending = [];

    /// <summary>The first disagreement, or null.</summary>
    public BlockDispute? Dispute { get; private set; }

    /// <summary>Returns true if a block has values that await confirmation.</summary>
    public bool IsPending(int block) => _pending.ContainsKey(block);

    /// <summary>Returns the blocks that this machine can confirm, in ascending order.</summary>
    public IEnumerable<int> FindPending(string source) =>
        _pending.Where(entry => entry.Value.Source != source).Select(entry => entry.Key);

    /// <summary>Records a machine's values for a block, and returns true if the block is complete.</summary>
    /// <param name="block">The block.</param>
    /// <param name="source">The machine.</param>
    /// <param name="copyValues">Returns a copy of the block's values.</param>
    public bool Accept(BlockRange block, string source, Func<double[][]> copyValues)
    {
        if (_pending.Remove(block.First, out var first))
        {
            var second = new BlockVote(source, copyValues());
            if (!first.AgreesWith(second.Values))
            {
                Dispute ??= new BlockDispute(block, first, second);
            }

            return true;
        }

        if (source == CellSplitter.LocalSource)
        {
            return true;
        }

        var earlier = _received.GetValueOrDefault(source);
        _received[source] = earlier + 1;
        if (Math.Floor(earlier * verifiedShare) == Math.Floor((earlier - 1) * verifiedShare))
        {
            return true;
        }

        _pending[block.First] = new BlockVote(source, copyValues());
        return false;
    }

    /// <summary>Drops the unconfirmed values after a fault. The next block of their machines is verified.</summary>
    public void DropPending()
    {
        foreach (var vote in _pending.Values)
        {
            _received.Remove(vote.Source);
        }

        _pending.Clear();
    }
}
