using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Vector-aligned storage for lanes. It is pinned because lanes keep pointers into it, which would dangle if the
/// garbage collector moved the array.
/// </summary>
public sealed class LaneMemory
{
    private const int Alignment = Vec.MaxWidth * sizeof(double);

    private readonly double[] _pinned;
    private readonly int _start;

    /// <summary>Allocates zero-filled storage.</summary>
    /// <param name="length">Number of doubles.</param>
    public unsafe LaneMemory(int length)
    {
        Length = length;
        _pinned = GC.AllocateArray<double>(length + Vec.MaxWidth, pinned: true);
        var address = (nint)Unsafe.AsPointer(ref MemoryMarshal.GetArrayDataReference(_pinned));
        _start = (int)((Alignment - address % Alignment) % Alignment / sizeof(double));
    }

    /// <summary>Number of doubles.</summary>
    public int Length { get; }

    /// <summary>The entire storage.</summary>
    public Span<double> Span => _pinned.AsSpan(_start, Length);
}
