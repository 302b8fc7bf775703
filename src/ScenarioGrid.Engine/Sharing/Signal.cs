using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Sharing;

/// <summary>A lane that passes from one instance to others, with the snapshot that equals its value.</summary>
/// <remarks>
/// A replayed writer only sets the number of the snapshot, and a replayed reader only compares numbers. Values are
/// copied or compared only where a replayed instance is connected to one that is stepped.
/// </remarks>
/// <param name="lane">An output, a push, or the copy of one from before the tick.</param>
internal sealed class Signal(Lane lane)
{
    /// <summary>The number that stands for no snapshot.</summary>
    public const int Unknown = -1;

    private readonly int _length = lane.AllRows.Length;
    private BlockRecordings _block = null!;

    /// <summary>A snapshot that equals the current value, if one is known.</summary>
    private int _current;

    /// <summary>Another snapshot that has been found to equal <see cref="_current"/>.</summary>
    private int _equivalent;

    /// <summary>The latest known snapshot. It is used again if a step leaves the value unchanged.</summary>
    private int _latest;

    /// <summary>True if the lane's memory does not hold the current value yet.</summary>
    private bool _isStale;

    /// <summary>The lane's memory. It holds the current value after <see cref="Load"/>.</summary>
    public Span<double> Memory => lane.AllRows;

    /// <summary>Starts a block, with the value that is in the lane's memory.</summary>
    public void Start(BlockRecordings block)
    {
        _block = block;
        _latest = Unknown;
        MarkWritten();
    }

    /// <summary>Notes that the writer has put a new value into the lane's memory.</summary>
    public void MarkWritten()
    {
        _current = Unknown;
        _equivalent = Unknown;
        _isStale = false;
    }

    /// <summary>Sets the value to that of a snapshot, without copying it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Replay(int snapshot)
    {
        if (snapshot != _current)
        {
            _current = snapshot;
            _latest = snapshot;
            _equivalent = Unknown;
            _isStale = true;
        }
    }

    /// <summary>Sets the value to that of another signal.</summary>
    public void CopyFrom(Signal source)
    {
        if (source._current == Unknown)
        {
            source.Memory.CopyTo(Memory);
            MarkWritten();
        }
        else
        {
            Replay(source._current);
        }
    }

    /// <summary>Ensures that the lane's memory holds the current value.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Load()
    {
        if (_isStale)
        {
            Overwrite(_current);
            _isStale = false;
        }
    }

    /// <summary>Copies a snapshot to the lane's memory. The caller must restore the memory afterwards.</summary>
    public void Overwrite(int snapshot) => _block.GetSnapshot(snapshot, _length).CopyTo(Memory);

    /// <summary>Returns true if the current value has the same bits as a snapshot.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool Matches(int snapshot) => snapshot == _current || snapshot == _equivalent || Compare(snapshot);

    /// <summary>Returns a snapshot of the current value, or <see cref="Unknown"/> if there is no room for it.</summary>
    public int Capture(Recorder recorder)
    {
        if (_current == Unknown && (_latest == Unknown || !Compare(_latest)))
        {
            _current = recorder.AddSnapshot(Memory);
            _latest = _current;
        }

        return _current;
    }

    private bool Compare(int snapshot)
    {
        var value = _isStale ? _block.GetSnapshot(_current, _length) : Memory;
        if (!MemoryMarshal.AsBytes(value).SequenceEqual(MemoryMarshal.AsBytes(_block.GetSnapshot(snapshot, _length))))
        {
            return false;
        }

        if (_current == Unknown)
        {
            _current = snapshot;
            _latest = snapshot;
        }
        else
        {
            _equivalent = snapshot;
        }

        return true;
    }
}
