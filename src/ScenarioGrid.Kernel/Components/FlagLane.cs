using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>A lane that is true or false on each path. Its indexer reads and writes a <see cref="Mask"/>.</summary>
/// <remarks>
/// A flag is stored as the fraction 1 or 0. It can therefore be routed, traced and measured like any other lane: its
/// mean over time is the share of time in which it is true, and the mean of its final value is a probability.
/// </remarks>
public sealed class FlagLane : Lane
{
    internal FlagLane(LaneKind kind, bool initial, int rows, string? route, bool? fallback, Aggregation aggregation)
        : base(kind, ToNumber(initial), rows, route, ToNumber(fallback), aggregation)
    {
    }

    public override UnitInfo Unit => Fraction.Info;

    /// <summary>Gets or sets the flags of a vector of paths, as in <c>IsRuined[i] |= due &gt; available</c>.</summary>
    /// <param name="i">Index of the vector, from 0 to <see cref="Tick.Vectors"/> - 1.</param>
    public new Mask this[int i]
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => base[i] >= Switches.Threshold;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        set => base[i] = value.ToIndicator();
    }

    /// <summary>Gets or sets the flags of a vector of paths in the given row.</summary>
    public new Mask this[int row, int i]
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => base[row, i] >= Switches.Threshold;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        set => base[row, i] = value.ToIndicator();
    }

    /// <summary>Declares an input. Every instance that the route can reach must have the port.</summary>
    /// <param name="route">"slot.port", or "slot/slot.port" to follow a slot of the named instance.</param>
    /// <param name="fallback">
    /// Value to read if a slot on the route is not set, or null if every slot is required.
    /// </param>
    public static FlagLane Input(string route, bool? fallback = null) =>
        new(LaneKind.Input, fallback ?? false, 1, route, fallback, Aggregation.None);

    /// <summary>Declares one input for each instance in a list slot.</summary>
    /// <param name="route">Source port, as "slot.port". Write "slot.port?" if the port is optional.</param>
    /// <param name="fallback">Value to read if an instance lacks the port, or null if the port is required.</param>
    public static FlagLaneList Inputs(string route, bool? fallback = null) =>
        new(LaneKind.Input, route, fallback, Aggregation.None);

    /// <summary>Declares an input that takes its row count from the source port.</summary>
    /// <param name="route">Source port, as "slot.port".</param>
    public static FlagLane InputTable(string route) =>
        new(LaneKind.Input, false, UnconnectedTableRows, route, null, Aggregation.None) { IsTable = true };

    /// <summary>Declares a state, which persists between ticks and is private to the component.</summary>
    /// <param name="initial">Value at the start of every path.</param>
    /// <param name="rows">Number of flags per path.</param>
    public static FlagLane State(bool initial = false, int rows = 1) =>
        new(LaneKind.State, initial, rows, null, null, Aggregation.None);

    /// <summary>Declares an output, which persists between ticks and can be read by other instances.</summary>
    /// <param name="initial">Value at the start of every path.</param>
    /// <param name="aggregation">Aggregation over time that turns the output into a measure.</param>
    /// <param name="rows">Number of flags per path. A measure must have exactly one.</param>
    public static FlagLane Output(bool initial = false, Aggregation aggregation = Aggregation.None, int rows = 1) =>
        new(LaneKind.Output, initial, rows, null, null, aggregation);

    /// <summary>Declares one output for each instance in a list slot, to report a flag per instance.</summary>
    /// <param name="slot">Name of the list slot.</param>
    /// <param name="aggregation">Aggregation over time that turns each output into a measure.</param>
    public static FlagLaneList Outputs(string slot, Aggregation aggregation) =>
        new(LaneKind.Output, slot, null, aggregation);

    /// <summary>Declares a push that adds 1 to an inbox or stress input of another instance while it is true.</summary>
    /// <param name="route">Destination inbox or stress input, as "slot.port".</param>
    public static FlagLane Push(string route) => new(LaneKind.Push, false, 1, route, null, Aggregation.None);

    /// <summary>Declares one push for each instance in a list slot.</summary>
    /// <param name="route">Destination inbox or stress input, as "slot.port".</param>
    public static FlagLaneList Pushes(string route) => new(LaneKind.Push, route, null, Aggregation.None);

    /// <summary>Returns the stored value of a flag.</summary>
    internal static double ToNumber(bool flag) => flag ? 1 : 0;

    /// <summary>Returns the stored value of an optional flag.</summary>
    internal static double? ToNumber(bool? flag) => flag is { } value ? ToNumber(value) : null;
}
