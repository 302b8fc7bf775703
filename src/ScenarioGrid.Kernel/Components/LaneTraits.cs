using System.Runtime.CompilerServices;

namespace ScenarioGrid.Kernel.Components;

/// <summary>The properties of a lane that rarely change. Equal lanes share one copy, which keeps each small.</summary>
/// <param name="Kind">The role of the lane.</param>
/// <param name="InitialBits">The bits of the initial value, which keep the sign of a zero.</param>
/// <param name="Rows">The number of rows, or 0 while the wiring may still change it.</param>
/// <param name="Route">The source or the destination, or null.</param>
/// <param name="HasFallback">True if an input may remain unconnected. It then keeps its initial value.</param>
/// <param name="Aggregation">The aggregation over time.</param>
internal readonly record struct LaneTraits(
    LaneKind Kind, long InitialBits, int Rows, string? Route, bool HasFallback, Aggregation Aggregation)
{
    /// <summary>The latest copy for each hash. A collision only costs another copy, so the table never grows.</summary>
    private static readonly StrongBox<LaneTraits>?[] Recent = new StrongBox<LaneTraits>?[8191];

    public bool IsTable { get; init; }

    public int SenderCount { get; init; } = 1;

    /// <summary>Returns a copy on the heap that other lanes may have too, and that nobody changes.</summary>
    public StrongBox<LaneTraits> Share()
    {
        ref var slot = ref Recent[(uint)GetHashCode() % Recent.Length];
        if (Volatile.Read(ref slot) is { } known && known.Value == this)
        {
            return known;
        }

        var copy = new StrongBox<LaneTraits>(this);
        Volatile.Write(ref slot, copy);
        return copy;
    }

    public override int GetHashCode() =>
        HashCode.Combine(Kind, InitialBits, Rows, Route, Aggregation, SenderCount);
}
