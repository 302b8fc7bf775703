using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The place of a lane's values. A list of these lets a tick reach them without reading any object.</summary>
/// <remarks>Lane memory is pinned. The holder must keep it alive, through the lane or its instance.</remarks>
internal readonly unsafe struct LaneRows(Lane lane)
{
    private readonly Vec* _first = (Vec*)Unsafe.AsPointer(ref MemoryMarshal.GetReference(lane.AllRows));

    /// <summary>The number of vectors in all rows.</summary>
    public int Vectors { get; } = lane.Vectors * lane.Rows;

    /// <summary>Returns a vector, counted through all rows.</summary>
    public ref Vec this[int i] => ref _first[i];
}
