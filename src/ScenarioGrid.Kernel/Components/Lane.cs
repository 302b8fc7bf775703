using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>What a lane is to its component.</summary>
public enum LaneKind
{
    /// <summary>Read from an output of the instance that a slot names.</summary>
    Input,

    /// <summary>Kept from tick to tick, seen by nobody else.</summary>
    State,

    /// <summary>Kept from tick to tick and seen by others.</summary>
    Output,

    /// <summary>An output that is added to an inbox of the instance that a slot names.</summary>
    Push,

    /// <summary>The sum of everything pushed here since the last step.</summary>
    Inbox,

    /// <summary>Turned by shocks; at its neutral value without them.</summary>
    Dial,

    /// <summary>A standard normal a tick, correlated with the factors of other instances as the scenario
    /// says.</summary>
    Factor,
}

/// <summary>How a port over time becomes one number per path.</summary>
public enum Over
{
    /// <summary>Not a measure.</summary>
    None,

    /// <summary>Value at the end.</summary>
    Final,

    /// <summary>Mean over the ticks, or over the things that <see cref="MeanOverAttribute"/> names.</summary>
    Mean,

    /// <summary>Largest value of any tick.</summary>
    Max,

    /// <summary>Smallest value of any tick.</summary>
    Min,

    /// <summary>Sum over the ticks.</summary>
    Total,
}

/// <summary>One double per path of the block (times <see cref="Rows"/>): an input, a state or an output of a
/// component.</summary>
public abstract class Lane
{
    /// <summary>Rows of a table that is not wired: of a component by itself.</summary>
    private const int RowsAlone = 4;

    private unsafe Vec* _first;
    private int _vectors;
    private LaneMemory? _memory;
    private int _rows;
    private Lane? _like;

    private protected Lane(LaneKind kind, double initial, int rows, string? route, double? absent, Over over)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(rows, 1);
        if (rows > 1 && over != Over.None)
        {
            throw new ArgumentException($"a lane of {rows} rows has no one value per path to measure", nameof(over));
        }

        Kind = kind;
        Initial = initial;
        _rows = rows;
        Route = route;
        Absent = absent;
        Over = over;
    }

    public LaneKind Kind { get; }

    /// <summary>Value of every path before <see cref="Component.Start(in Tick)"/>.</summary>
    public double Initial { get; }

    /// <summary>Number of values per path: 1, or the number of cohorts, buckets, samples.</summary>
    public int Rows => _like?.Rows ?? _rows;

    /// <summary>True for an input or push that has as many rows as the port at its other end.</summary>
    public bool IsTable { get; private init; }

    /// <summary>Where an input reads or a push writes: "slot.port", or "slot/slot.port" through another instance's
    /// slot.</summary>
    public string? Route { get; }

    /// <summary>Value of an input whose slot is left out; null when the slot is required.</summary>
    public double? Absent { get; }

    /// <summary>How the port is measured over time.</summary>
    public Over Over { get; }

    public abstract UnitInfo Unit { get; }

    /// <summary>Number of paths.</summary>
    public int Paths => _vectors * Vec.Width;

    /// <summary>Number of <see cref="Vec"/>s in a row.</summary>
    public int Vectors => _vectors;

    /// <summary>True when the memory is another lane's: this lane only reads it.</summary>
    public bool IsBorrowed { get; private set; }

    /// <summary>The first row, [paths].</summary>
    public unsafe Span<double> Span => new(_first, Paths);

    /// <summary>All rows, row after row, [rows * paths].</summary>
    public unsafe Span<double> AllRows => new(_first, Paths * Rows);

    /// <summary>One row, [paths].</summary>
    public Span<double> Row(int row) => AllRows.Slice(row * Paths, Paths);

    /// <summary>A vector of paths, to read and to write: <c>Locked[i] += paid</c>. No bounds check in release
    /// builds.</summary>
    /// <param name="i">From 0 to <see cref="Tick.Vectors"/>.</param>
    public unsafe ref Vec this[int i]
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get
        {
            Debug.Assert((uint)i < (uint)(_vectors * Rows), "vector index outside the lane");
            return ref _first[i];
        }
    }

    /// <summary>A vector of paths of a row.</summary>
    public unsafe ref Vec this[int row, int i]
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get
        {
            Debug.Assert((uint)row < (uint)Rows && (uint)i < (uint)_vectors, "vector index outside the lane");
            return ref _first[row * _vectors + i];
        }
    }

    /// <summary>Gives the lane as many rows as another has, before either has memory.</summary>
    public void TakeRowsOf(Lane other) => _like = other;

    /// <summary>Puts the lane on its memory: rows of <paramref name="paths"/> doubles from <paramref name="offset"/>.
    /// </summary>
    public unsafe void Attach(LaneMemory memory, int offset, int paths)
    {
        ArgumentNullException.ThrowIfNull(memory);
        ArgumentOutOfRangeException.ThrowIfNotEqual(paths % Vec.Width, 0);
        _first = (Vec*)Unsafe.AsPointer(ref MemoryMarshal.GetReference(memory.Span.Slice(offset, paths * Rows)));
        (_memory, _vectors, IsBorrowed) = (memory, paths / Vec.Width, false);
    }

    /// <summary>Gives the lane memory of its own, at its initial value.</summary>
    public void Attach(int paths)
    {
        Attach(new LaneMemory(paths * Rows), 0, paths);
        AllRows.Fill(Initial);
    }

    /// <summary>Reads the memory of another lane: how an input sees an output without a copy.</summary>
    /// <exception cref="ArgumentException">The other lane has another number of rows.</exception>
    public unsafe void Attach(Lane source)
    {
        ArgumentNullException.ThrowIfNull(source);
        if (source.Rows != Rows)
        {
            throw new ArgumentException($"a lane of {Rows} rows cannot read one of {source.Rows}", nameof(source));
        }

        _first = source._first;
        (_memory, _vectors, IsBorrowed) = (source._memory, source._vectors, true);
    }

    /// <summary>An input; every instance that its route reaches must have the port.</summary>
    /// <param name="route">"slot.port", or "slot/slot.port" through a slot of the instance named.</param>
    /// <param name="absent">What is read where a slot of the route is left out; null when each is required.</param>
    /// <param name="rows">Values per path, as many as the port has.</param>
    public static Lane<TUnit> Input<TUnit>(string route, double? absent = null, int rows = 1)
        where TUnit : IUnit => new(LaneKind.Input, absent ?? 0, rows, route, absent, Over.None);

    /// <summary>One input for each instance that a list slot names.</summary>
    /// <param name="route">"slot.port", or "slot/slot.port" through a slot of each instance named; "slot.port?" where
    /// not all have the port.</param>
    /// <param name="absent">What is read where an instance leaves the further slot out, or has no such port; null when
    /// each must have it.</param>
    /// <param name="rows">Values per path, as many as the port has.</param>
    public static LaneList<TUnit> Inputs<TUnit>(string route, double? absent = null, int rows = 1)
        where TUnit : IUnit => new(LaneKind.Input, absent ?? 0, route, absent, rows);

    /// <summary>An input of as many rows as its port has: the contracts that an exchange lists.</summary>
    /// <param name="route">"slot.port".</param>
    public static Lane<TUnit> InputTable<TUnit>(string route)
        where TUnit : IUnit => new(LaneKind.Input, 0, RowsAlone, route, null, Over.None) { IsTable = true };

    /// <summary>A push of as many rows as its inbox has: orders in each of those contracts.</summary>
    /// <param name="route">"slot.port", the inbox.</param>
    public static Lane<TUnit> PushTable<TUnit>(string route)
        where TUnit : IUnit => new(LaneKind.Push, 0, RowsAlone, route, null, Over.None) { IsTable = true };

    /// <summary>A state of as many rows as an input of the same component.</summary>
    public static Lane<TUnit> StateLike<TUnit>(Lane input)
        where TUnit : IUnit
    {
        var state = State<TUnit>();
        state.TakeRowsOf(input);
        return state;
    }

    public static Lane<TUnit> State<TUnit>(double initial = 0, int rows = 1)
        where TUnit : IUnit => new(LaneKind.State, initial, rows, null, null, Over.None);

    public static Lane<TUnit> Output<TUnit>(double initial = 0, Over over = Over.None, int rows = 1)
        where TUnit : IUnit => new(LaneKind.Output, initial, rows, null, null, over);

    /// <summary>What is added to an inbox of another, or turns its dial after the shocks of the tick.</summary>
    /// <param name="route">"slot.port", the inbox or dial.</param>
    /// <param name="over">How it is measured.</param>
    /// <param name="neutral">What changes nothing there: 1 for a dial that is multiplied.</param>
    public static Lane<TUnit> Push<TUnit>(string route, Over over = Over.None, double neutral = 0)
        where TUnit : IUnit => new(LaneKind.Push, neutral, 1, route, null, over);

    /// <summary>One push for each instance that a list slot names.</summary>
    /// <param name="route">"slot.port", the inbox or dial.</param>
    /// <param name="neutral">What changes nothing there: 1 for a dial that is multiplied.</param>
    public static LaneList<TUnit> Pushes<TUnit>(string route, double neutral = 0)
        where TUnit : IUnit => new(LaneKind.Push, neutral, route, null, 1);

    /// <summary>One output for each instance that a list slot names: what is told of each of them.</summary>
    /// <param name="slot">The list slot.</param>
    /// <param name="over">How it is measured.</param>
    public static LaneList<TUnit> Outputs<TUnit>(string slot, Over over)
        where TUnit : IUnit => new(LaneKind.Output, 0, slot, null, 1, over);

    public static Lane<TUnit> Inbox<TUnit>(int rows = 1)
        where TUnit : IUnit => new(LaneKind.Inbox, 0, rows, null, null, Over.None);

    /// <summary>A value that shocks turn: multiplied when neutral is 1, added to when neutral is 0.</summary>
    public static Lane<TUnit> Dial<TUnit>(double neutral)
        where TUnit : IUnit => new(LaneKind.Dial, neutral, 1, null, null, Over.None);

    /// <summary>Standard normals of a tick, one a row; each row by itself has the correlations of the
    /// scenario.</summary>
    public static Lane<Number> Factor(int rows = 1) => new(LaneKind.Factor, 0, rows, null, null, Over.None);
}

/// <inheritdoc cref="Lane"/>
public sealed class Lane<TUnit> : Lane
    where TUnit : IUnit
{
    internal Lane(LaneKind kind, double initial, int rows, string? route, double? absent, Over over)
        : base(kind, initial, rows, route, absent, over)
    {
    }

    public override UnitInfo Unit => TUnit.Info;
}

/// <summary>Lanes to or from every instance that a list slot names, in the order of the campaign file.</summary>
public abstract class LaneList
{
    private protected LaneList(LaneKind kind, double initial, string route, double? absent, int rows, Over over)
    {
        Kind = kind;
        Initial = initial;
        Route = route;
        Absent = absent;
        Rows = rows;
        Over = over;
    }

    public LaneKind Kind { get; }

    /// <summary>Value of every lane before the start.</summary>
    public double Initial { get; }

    /// <summary>Where inputs read or pushes write; of outputs the slot.</summary>
    public string Route { get; }

    /// <summary>How each lane is measured over time.</summary>
    public Over Over { get; }

    /// <summary>Value of a lane whose further slot is left out; null when it is required.</summary>
    public double? Absent { get; }

    /// <summary>Number of values per path of each lane.</summary>
    public int Rows { get; }

    public abstract UnitInfo Unit { get; }

    /// <summary>Number of lanes, known after wiring.</summary>
    public abstract int Count { get; }

    /// <summary>Makes one lane per named instance; called by the wiring before memory is attached.</summary>
    public abstract void Resize(int count);

    /// <summary>A lane of the list, without its unit.</summary>
    public abstract Lane At(int index);

    /// <summary>Sets a vector of paths of every lane, each to its own value.</summary>
    public void Set(int i, ReadOnlySpan<Vec> values)
    {
        for (var item = 0; item < values.Length; item++)
        {
            At(item)[i] = values[item];
        }
    }
}

/// <inheritdoc cref="LaneList"/>
public sealed class LaneList<TUnit> : LaneList
    where TUnit : IUnit
{
    private Lane<TUnit>[] _lanes = [];

    internal LaneList(
        LaneKind kind, double initial, string route, double? absent, int rows, Over over = Over.None)
        : base(kind, initial, route, absent, rows, over)
    {
    }

    public override UnitInfo Unit => TUnit.Info;

    public override int Count => _lanes.Length;

    public Lane<TUnit> this[int index] => _lanes[index];

    public override void Resize(int count)
    {
        _lanes = new Lane<TUnit>[count];
        for (var i = 0; i < count; i++)
        {
            _lanes[i] = new Lane<TUnit>(Kind, Initial, Rows, Route, Absent, Over);
        }
    }

    public override Lane At(int index) => _lanes[index];
}
