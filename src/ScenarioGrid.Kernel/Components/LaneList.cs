using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>A list with one lane for each instance in a list slot, in the order of the campaign file.</summary>
public abstract class LaneList
{
    private protected LaneList(
        LaneKind kind, double initial, string route, double? fallback, int rows, Aggregation aggregation)
    {
        Kind = kind;
        Initial = initial;
        Route = route;
        Fallback = fallback;
        Rows = rows;
        Aggregation = aggregation;
    }

    /// <summary>Role of the lanes in their component.</summary>
    public LaneKind Kind { get; }

    /// <summary>Value of every lane before the start.</summary>
    public double Initial { get; }

    /// <summary>Source of the inputs or destination of the pushes. For outputs, it is the name of the slot.</summary>
    public string Route { get; }

    /// <summary>Aggregation over time that turns each lane into a measure.</summary>
    public Aggregation Aggregation { get; }

    /// <summary>
    /// Value of a lane whose instance does not set the next slot on the route, or null if that slot is required.
    /// </summary>
    public double? Fallback { get; }

    /// <summary>Number of values per path in each lane.</summary>
    public int Rows { get; }

    /// <summary>Unit of the values.</summary>
    public abstract UnitInfo Unit { get; }

    /// <summary>Number of lanes. It is known once the instances have been connected.</summary>
    public abstract int Count { get; }

    /// <summary>
    /// Creates one lane for each named instance. The engine calls this method before it attaches memory.
    /// </summary>
    public abstract void Resize(int count);

    /// <summary>Returns the lane at an index, without its unit type.</summary>
    public abstract Lane At(int index);

    /// <summary>
    /// Sets vector <paramref name="i"/> of each lane to the corresponding element of <paramref name="values"/>.
    /// </summary>
    public void Set(int i, ReadOnlySpan<Vec> values)
    {
        for (var item = 0; item < values.Length; item++)
        {
            At(item)[i] = values[item];
        }
    }
}
