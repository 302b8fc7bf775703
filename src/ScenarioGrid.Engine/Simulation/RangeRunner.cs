using ScenarioGrid.Engine.Sharing;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The simulation of a range of blocks on instances of its own, in short time slices.</summary>
/// <remarks>
/// A fault ends the range without values and without a message. The cell's owner then simulates the same blocks and
/// reports the fault (see <see cref="CellSplitter"/>).
/// </remarks>
/// <param name="plan">The campaign's plan.</param>
/// <param name="range">The blocks to simulate.</param>
/// <param name="recordings">The store through which cases share identical work, or null.</param>
public sealed class RangeRunner(ScenarioPlan plan, BlockRange range, RecordingStore? recordings)
{
    /// <summary>A slice is short, because it delays any other work that arrives for the same thread.</summary>
    private static readonly TimeSpan MaxTimeSliceDuration = TimeSpan.FromMilliseconds(50);

    private Instance[]? _instances;
    private double[][]? _values;
    private CaseBlocks? _block;
    private int _blockIndex = range.First;

    /// <summary>The blocks to simulate.</summary>
    public BlockRange Range => range;

    /// <summary>True when the range is complete or has ended with a fault.</summary>
    public bool IsDone => _blockIndex == range.End;

    /// <summary>The values of a complete range (see <see cref="BlockRange.CreateValues"/>), otherwise null.</summary>
    public double[][]? Values => IsDone ? _values : null;

    /// <summary>Runs one time slice.</summary>
    public void RunTimeSlice(TimeProvider time)
    {
        var begin = time.GetTimestamp();
        try
        {
            while (!IsDone && time.GetElapsedTime(begin) < MaxTimeSliceDuration)
            {
                Advance(CellRunner.GetTimeSliceSize(plan) / CellRunner.ChunksPerSlice);
            }
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            _values = null;
            _blockIndex = range.End;
        }
    }

    private void Advance(long pathTicks)
    {
        _instances ??= ScenarioFactory.CreateInstances(plan);
        _values ??= range.CreateValues(plan);
        var ticks = plan.Campaign.Ticks;
        if (_block is null || _block.TicksDone == ticks)
        {
            _block = range.SelectBlock(_blockIndex).StartFirstBlock(plan, _instances, _block, recordings);
        }

        _block.Run((int)Math.Clamp(pathTicks / Math.Max(_block.Paths, 1), 1, ticks - _block.TicksDone));
        if (_block.TicksDone == ticks)
        {
            var first = (_blockIndex - range.First) * plan.BlockPaths;
            _block.Read(_values, first, range.SelectBlock(_blockIndex).CountPaths(plan));
            _blockIndex++;
        }
    }
}
