using ScenarioGrid.Engine.Sharing;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>A range of blocks that a spare worker has taken from a <see cref="CellSplitter"/>.</summary>
/// <remarks>
/// The worker ends the lease with <see cref="Complete"/> or <see cref="Release"/>. A lease that never ends only costs
/// time, because the cell's owner simulates every block that is still missing when it reaches it.
/// </remarks>
public sealed class RangeLease
{
    private readonly CellSplitter _splitter;
    private volatile bool _isRunningLocally;

    internal RangeLease(CellSplitter splitter, BlockRange range, string source)
    {
        _splitter = splitter;
        Range = range;
        Source = source;
    }

    /// <summary>The store through which the owner shares identical work, or null if it computes everything.</summary>
    public RecordingStore? Recordings { get; internal init; }

    /// <summary>The blocks to simulate.</summary>
    public BlockRange Range { get; }

    /// <summary>The name of the machine that simulates the range, or <see cref="CellSplitter.LocalSource"/>.</summary>
    public string Source { get; }

    /// <summary>
    /// True while a thread of the owner's process works on the range. The owner then waits for the values instead of
    /// simulating the same blocks.
    /// </summary>
    public bool IsRunningLocally
    {
        get => _isRunningLocally;
        set => _isRunningLocally = value;
    }

    /// <summary>True if the values are no longer needed.</summary>
    public bool IsObsolete => _splitter.IsObsolete(this);

    /// <summary>Creates a runner that simulates the range in the owner's process.</summary>
    public RangeRunner CreateRunner() => new(_splitter.Plan, Range, Recordings);

    /// <summary>Delivers the values. Blocks that are complete already keep their values.</summary>
    /// <param name="values">
    /// The values, as in <see cref="RangeRunner.Values"/>. Null leaves the blocks to the owner, because they caused a
    /// fault or their worker was lost.
    /// </param>
    public void Complete(double[][]? values) => _splitter.Complete(this, values);

    /// <summary>Returns the blocks unsimulated, so that another worker can take them.</summary>
    public void Release() => _splitter.Release(this);
}
