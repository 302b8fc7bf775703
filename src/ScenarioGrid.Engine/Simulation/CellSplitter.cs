using ScenarioGrid.Engine.Sharing;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The division of a <see cref="CellRunner"/>'s blocks between its own thread and spare workers.</summary>
/// <remarks>
/// <para>
/// A batch is the range of blocks that a case needs before its next evaluation. The runner, which is the cell's owner,
/// goes through the batch in ascending order and skips the blocks that are complete. Spare workers take ranges from the
/// other end (work stealing). Each path has a fixed position among the values, so the result does not depend on which
/// worker simulated it.
/// </para>
/// <para>
/// The owner simulates every block that is missing when it reaches it, unless a thread of the same process is working
/// on it. Lost ranges therefore need no timeout, and the reported fault is always that of the lowest failing block.
/// </para>
/// </remarks>
/// <param name="plan">The campaign's plan.</param>
/// <param name="verifiedShare">The share of the blocks from other machines that a second machine must confirm.</param>
public sealed class CellSplitter(ScenarioPlan plan, double verifiedShare = 0)
{
    /// <summary>The source of the values that the owner's process computes.</summary>
    public const string LocalSource = "";

    /// <summary>The largest size of a range's values, unless the range is a single block.</summary>
    internal const int MaxRangeBytes = 1 << 20;

    private const int MaxSlicesPerRange = 2;

    /// <summary>The longest time for which the owner waits before it returns to its caller.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromMilliseconds(10);

    private readonly Lock _lock = new();
    private readonly ChangeSignal _delivered = new();
    private readonly ChangeSignal _offered = new();
    private readonly BlockAudit _audit = new(verifiedShare);
    private readonly HashSet<RangeLease> _leases = [];
    private BlockRange? _batch;
    private RecordingStore? _recordings;
    private double[][] _values = [];

    /// <summary>The state of each block of the case.</summary>
    private BlockState[] _states = [];

    /// <summary>The block that the owner has reached. All lower blocks are complete.</summary>
    private int _ownerBlock;

    /// <summary>The index after the highest block that may be free.</summary>
    private int _freeEnd;

    private long _receivedPathTicks;
    private bool _isClosed;

    private enum BlockState : byte
    {
        Free,

        /// <summary>The block is leased, awaits confirmation or is left to the owner.</summary>
        Taken,

        Complete,
    }

    /// <summary>The campaign's plan.</summary>
    public ScenarioPlan Plan => plan;

    /// <summary>A task that completes when more blocks are offered or the splitter is closed.</summary>
    public Task NextOffer => _offered.Next;

    /// <summary>The size of the current batch in time slices, or 0 if no ranges are offered.</summary>
    public double BatchSlices => !Volatile.Read(ref _isClosed) && Batch is { } batch
        ? (double)batch.CountPaths(plan) * plan.Campaign.Ticks / CellRunner.GetTimeSliceSize(plan)
        : 0;

    /// <summary>True once the owner has simulated a whole block.</summary>
    public bool HasOwnerCompletedBlock { get; private set; }

    /// <summary>The first block on which two machines disagree, or null. If set, the results must be dropped.</summary>
    public BlockDispute? Dispute => _audit.Dispute;

    /// <summary>The path-ticks of the complete blocks that the owner has skipped or will skip.</summary>
    internal long ReceivedPathTicks => Interlocked.Read(ref _receivedPathTicks);

    /// <summary>The current batch, or null.</summary>
    internal BlockRange? Batch => Volatile.Read(ref _batch);

    /// <summary>The signal of the queue that lists this splitter, or null.</summary>
    internal ChangeSignal? QueueSignal { get; set; }

    /// <summary>Takes a block to confirm or else a range of free blocks. Returns null if there is neither.</summary>
    /// <param name="source">The name of the machine that will simulate the range.</param>
    public RangeLease? TryTake(string source = LocalSource)
    {
        lock (_lock)
        {
            if (_batch is null || _isClosed || Dispute is not null
                || (FindUnconfirmedBlock(source) ?? FindFreeRange()) is not { } range)
            {
                return null;
            }

            _states.AsSpan(range.First..range.End).Fill(BlockState.Taken);
            var lease = new RangeLease(this, range, source) { Recordings = _recordings };
            _leases.Add(lease);
            return lease;
        }
    }

    /// <summary>Makes all leases obsolete and grants no more. The owner can still continue on its own.</summary>
    public void Close()
    {
        lock (_lock)
        {
            _isClosed = true;
            _leases.Clear();
        }

        RaiseOffer();
    }

    /// <summary>Starts a batch. The owner is at its first block.</summary>
    /// <param name="batch">The blocks.</param>
    /// <param name="values">The destination, with one array per measure that is indexed by path.</param>
    /// <param name="recordings">The store through which the owner shares identical work, or null.</param>
    internal void Begin(BlockRange batch, double[][] values, RecordingStore? recordings)
    {
        lock (_lock)
        {
            _batch = batch;
            _values = values;
            _recordings = recordings;
            _states = new BlockState[batch.End];
            _ownerBlock = batch.First;
            _freeEnd = batch.End;
        }

        if (batch.End - batch.First > 1)
        {
            RaiseOffer();
        }
    }

    /// <summary>Ends the batch, if there is one. Values that arrive later are ignored.</summary>
    internal void End()
    {
        lock (_lock)
        {
            _batch = null;
            _leases.Clear();
            _audit.DropPending();
        }
    }

    /// <summary>Moves the owner to the lowest incomplete block and returns it, or the end of the batch.</summary>
    internal int MoveToNextBlock()
    {
        lock (_lock)
        {
            while (_ownerBlock < _states.Length && _states[_ownerBlock] == BlockState.Complete)
            {
                _ownerBlock++;
            }

            return _ownerBlock;
        }
    }

    /// <summary>Returns true if another worker has completed the owner's block.</summary>
    internal bool IsOwnerBlockComplete()
    {
        lock (_lock)
        {
            return _states[_ownerBlock] == BlockState.Complete;
        }
    }

    /// <summary>Waits briefly and returns true if a thread of this process is simulating the owner's block.</summary>
    internal bool WaitForOwnerBlock()
    {
        Task delivered;
        lock (_lock)
        {
            if (_leases.Count == 0 || !_leases.Any(lease => lease.IsRunningLocally && Contains(lease, _ownerBlock)))
            {
                return false;
            }

            delivered = _delivered.Next;
        }

        delivered.Wait(MaxWait);
        return true;
    }

    /// <summary>Stores the values of the block that the owner has simulated.</summary>
    /// <exception cref="ScenarioFaultException">A measure is not finite.</exception>
    internal void CompleteOwnerBlock(CaseBlocks block)
    {
        lock (_lock)
        {
            var first = _ownerBlock * plan.BlockPaths;
            var count = Math.Min(plan.BlockPaths, _batch!.CasePaths - first);
            if (_audit.IsPending(_ownerBlock))
            {
                var range = _batch.SelectBlock(_ownerBlock);
                var values = range.CreateValues(plan);
                block.Read(values, 0, count);
                Store(range, LocalSource, values, offset: 0);
            }
            else
            {
                block.Read(_values, first, count);
                _states[_ownerBlock] = BlockState.Complete;
            }

            HasOwnerCompletedBlock = true;
        }
    }

    internal bool IsObsolete(RangeLease lease)
    {
        lock (_lock)
        {
            return !_leases.Contains(lease) || lease.Range.End <= _ownerBlock;
        }
    }

    internal void Complete(RangeLease lease, double[][]? values)
    {
        lock (_lock)
        {
            lease.IsRunningLocally = false;
            var range = lease.Range;

            // A lease without values stays listed, so that its blocks are not offered for confirmation again.
            if (values is not null && _leases.Remove(lease))
            {
                for (var block = range.First; block < range.End; block++)
                {
                    Store(range.SelectBlock(block), lease.Source, values, (block - range.First) * plan.BlockPaths);
                }
            }
        }

        _delivered.Raise();
        RaiseOffer();
    }

    internal void Release(RangeLease lease)
    {
        lock (_lock)
        {
            if (!_leases.Remove(lease))
            {
                return;
            }

            for (var block = lease.Range.First; block < lease.Range.End; block++)
            {
                if (_states[block] == BlockState.Taken && !_audit.IsPending(block))
                {
                    _states[block] = BlockState.Free;
                }
            }

            _freeEnd = Math.Max(_freeEnd, lease.Range.End);
        }

        _delivered.Raise();
        RaiseOffer();
    }

    private static bool Contains(RangeLease lease, int block) => lease.Range.First <= block && block < lease.Range.End;

    private void RaiseOffer()
    {
        _offered.Raise();
        QueueSignal?.Raise();
    }

    private void Store(BlockRange block, string source, double[][] values, int offset)
    {
        var count = block.CountPaths(plan);
        double[][] CopyValues() => [.. values.Select(column => column[offset..(offset + count)])];
        if (_states[block.First] == BlockState.Complete || !_audit.Accept(block, source, CopyValues))
        {
            return;
        }

        for (var column = 0; column < values.Length; column++)
        {
            values[column].AsSpan(offset, count).CopyTo(_values[column].AsSpan(block.First * plan.BlockPaths));
        }

        _states[block.First] = BlockState.Complete;
        if (block.First != _ownerBlock)
        {
            var paths = plan.GetPaddedPathCount(block.First, block.CasePaths);
            Interlocked.Add(ref _receivedPathTicks, (long)paths * plan.Campaign.Ticks);
        }
    }

    private BlockRange? FindUnconfirmedBlock(string source) => _audit.FindPending(source)
        .Where(block => block > _ownerBlock && !_leases.Any(lease => Contains(lease, block)))
        .Select(_batch!.SelectBlock)
        .FirstOrDefault();

    /// <summary>
    /// Finds the highest free blocks. Ranges shrink with the remaining work, so that all workers finish together
    /// (guided self-scheduling, Polychronopoulos and Kuck 1987). The first ranges are small too, because the number of
    /// workers is not known until each has taken one.
    /// </summary>
    private BlockRange? FindFreeRange()
    {
        var lowest = _ownerBlock + 1;
        while (_freeEnd > lowest && _states[_freeEnd - 1] != BlockState.Free)
        {
            _freeEnd--;
        }

        if (_freeEnd <= lowest)
        {
            return null;
        }

        var workers = _leases.Count + 2;
        var byTime = MaxSlicesPerRange * CellRunner.GetTimeSliceSize(plan) / plan.BlockPaths / plan.Campaign.Ticks;
        var bySize = MaxRangeBytes / sizeof(double) / plan.BlockPaths / Math.Max(1, _values.Length);
        var byProgress = Math.Min(lowest - _batch!.First, (_freeEnd - lowest) / (2 * workers));
        var maxBlocks = Math.Min(byProgress, Math.Min(byTime, bySize));
        var first = _freeEnd - 1;
        while (_freeEnd - first < maxBlocks && _states[first - 1] == BlockState.Free)
        {
            first--;
        }

        return _batch with { First = first, End = _freeEnd };
    }
}
