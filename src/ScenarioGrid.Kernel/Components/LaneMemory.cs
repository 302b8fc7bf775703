using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Kernel.Components;

/// <summary>Memory of lanes. It is pinned and aligned to vectors: a lane keeps a pointer into it, which a plain array
/// that the collector moves would make one into nowhere.</summary>
public sealed class LaneMemory
{
    private const int Alignment = Vec.Widest * sizeof(double);

    private readonly double[] _pinned;
    private readonly int _start;

    /// <param name="length">Doubles, all 0.</param>
    public unsafe LaneMemory(int length)
    {
        Length = length;
        _pinned = GC.AllocateArray<double>(length + Vec.Widest, pinned: true);
        var address = (nint)Unsafe.AsPointer(ref MemoryMarshal.GetArrayDataReference(_pinned));
        _start = (int)((Alignment - address % Alignment) % Alignment / sizeof(double));
    }

    /// <summary>Number of doubles.</summary>
    public int Length { get; }

    /// <summary>All of it.</summary>
    public Span<double> Span => _pinned.AsSpan(_start, Length);
}
