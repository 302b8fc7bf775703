using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// A variable of a component, such as an input, a state or an output. It stores <see cref="Rows"/> doubles for each
/// path of a block.
/// </summary>
/// <remarks>
/// A tick reads about a hundred lanes of each instance, so the size of this object (48 bytes) determines the speed of
/// a large scenario. Put new properties into <see cref="LaneTraits"/>.
/// </remarks>
public abstract class Lane
{
    /// <summary>Row count of a table that is not connected, as in a component that runs in isolation.</summary>
    private protected const int UnconnectedTableRows = 4;

    private unsafe Vec* _first;
    private int _vectors;
    private StrongBox<LaneTraits> _traits;

    /// <summary>The memory that the lane keeps alive or, until it has any, the function that counts its rows.</summary>
    private object? _owner;

    private protected Lane(
        LaneKind kind, double initial, int rows, string? route, double? fallback, Aggregation aggregation)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(rows, 1);
        if (rows > 1 && aggregation != Aggregation.None)
        {
            throw new ArgumentException(
                $"a lane with {rows} rows cannot be a measure, which needs one value per path", nameof(aggregation));
        }

        var initialBits = BitConverter.DoubleToInt64Bits(initial);
        _traits = new LaneTraits(kind, initialBits, rows, route, fallback is not null, aggregation).Share();
    }

    /// <summary>Role of the lane in its component.</summary>
    public LaneKind Kind => _traits.Value.Kind;

    /// <summary>Value of every path before <see cref="Component.Start(in Tick)"/>.</summary>
    public double Initial => BitConverter.Int64BitsToDouble(_traits.Value.InitialBits);

    /// <summary>
    /// Number of values per path. It is 1 unless the lane holds one value per cohort, bucket or sample.
    /// </summary>
    public int Rows => _traits.Value.Rows > 0 ? _traits.Value.Rows : ((Func<int>)_owner!)();

    /// <summary>True for an input or push that takes its row count from the port that it is connected to.</summary>
    public bool IsTable
    {
        get => _traits.Value.IsTable;
        private protected init => Change(_traits.Value with { IsTable = value });
    }

    /// <summary>
    /// Source of an input or destination of a push. The form is "slot.port", or "slot/slot.port" to follow a slot of
    /// another instance.
    /// </summary>
    public string? Route => _traits.Value.Route;

    /// <summary>Value of an input whose slot is not set, or null if the slot is required.</summary>
    public double? Fallback => _traits.Value.HasFallback ? Initial : null;

    /// <summary>Aggregation over time that turns the port into a measure.</summary>
    public Aggregation Aggregation => _traits.Value.Aggregation;

    /// <summary>Unit of the values.</summary>
    public abstract UnitInfo Unit { get; }

    /// <summary>Number of paths.</summary>
    public int Paths => _vectors * Vec.Width;

    /// <summary>Number of <see cref="Vec"/>s in a row.</summary>
    public int Vectors => _vectors;

    /// <summary>True if this lane is a read-only view of another lane's memory.</summary>
    public bool IsBorrowed { get; private set; }

    /// <summary>
    /// False for an output that no measure, check or other instance reads in this block. Its component may then skip
    /// work that serves only this lane. The values of all other lanes must stay exactly the same.
    /// </summary>
    public bool IsRead { get; set; } = true;

    /// <summary>
    /// False for a stress input or an inbox that no shock and no other instance changes in this block. Its component
    /// may then skip the work of checking it.
    /// </summary>
    public bool IsDriven { get; set; } = true;

    /// <summary>For a push, the number of pushes that its inbox adds up, including this one.</summary>
    public int SenderCount
    {
        get => _traits.Value.SenderCount;
        set => Change(_traits.Value with { SenderCount = value });
    }

    /// <summary>Values of the first row, one per path.</summary>
    public unsafe Span<double> Span => new(_first, Paths);

    /// <summary>Values of all rows, in row-major order.</summary>
    public unsafe Span<double> AllRows => new(_first, Paths * Rows);

    /// <summary>Returns the values of one row, one per path.</summary>
    public Span<double> Row(int row) => AllRows.Slice(row * Paths, Paths);

    /// <summary>
    /// Returns a writable reference to a vector of paths, as in <c>Locked[i] += paid</c>. Release builds do not check
    /// the bounds.
    /// </summary>
    /// <param name="i">Index of the vector, from 0 to <see cref="Tick.Vectors"/> - 1.</param>
    public unsafe ref Vec this[int i]
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get
        {
            Debug.Assert((uint)i < (uint)(_vectors * Rows), "vector index outside the lane");
            return ref _first[i];
        }
    }

    /// <summary>Returns a writable reference to a vector of paths in the given row.</summary>
    public unsafe ref Vec this[int row, int i]
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get
        {
            Debug.Assert((uint)row < (uint)Rows && (uint)i < (uint)_vectors, "vector index outside the lane");
            return ref _first[row * _vectors + i];
        }
    }

    /// <summary>Chooses one row for each path of a vector, to <see cref="Gather"/> and <see cref="Scatter"/>.</summary>
    /// <param name="rows">The row of each path. One outside the lane stands for the nearest row.</param>
    /// <param name="i">Index of the vector.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ChosenRows Choose(Vec rows, int i) => new(Vec.Floor(Vec.Clamp(rows, 0, Rows - 1)), Paths, i);

    /// <summary>Returns each path's value in its chosen row. Release builds do not check the bounds.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public unsafe Vec Gather(in ChosenRows rows) => rows.Gather((double*)_first);

    /// <summary>Sets each path's value in its chosen row. Release builds do not check the bounds.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public unsafe void Scatter(in ChosenRows rows, Vec values) => rows.Scatter((double*)_first, values);

    /// <summary>
    /// Makes this lane use the row count of another lane. Call it before either lane is attached to memory.
    /// </summary>
    public void UseRowCountOf(Lane other) => DeferRows(() => other.Rows);

    /// <summary>
    /// Attaches the lane to existing memory. Each row takes <paramref name="paths"/> doubles, and the first starts at
    /// <paramref name="offset"/>.
    /// </summary>
    public unsafe void Attach(LaneMemory memory, int offset, int paths)
    {
        ArgumentNullException.ThrowIfNull(memory);
        ArgumentOutOfRangeException.ThrowIfNotEqual(paths % Vec.Width, 0);
        _first = (Vec*)Unsafe.AsPointer(ref MemoryMarshal.GetReference(memory.Span.Slice(offset, paths * Rows)));
        SetOwner(memory);
        _vectors = paths / Vec.Width;
        IsBorrowed = false;
    }

    /// <summary>Allocates memory for the lane and fills it with the initial value.</summary>
    public void Attach(int paths)
    {
        Attach(new LaneMemory(paths * Rows), 0, paths);
        AllRows.Fill(Initial);
    }

    /// <summary>
    /// Attaches the lane to the memory of another lane, so that an input can read an output without copying it.
    /// </summary>
    /// <exception cref="ArgumentException">The two lanes have different row counts.</exception>
    public unsafe void Attach(Lane source)
    {
        ArgumentNullException.ThrowIfNull(source);
        if (source.Rows != Rows)
        {
            throw new ArgumentException(
                $"a lane with {Rows} rows cannot read a lane with {source.Rows} rows", nameof(source));
        }

        _first = source._first;
        SetOwner(source._owner);
        _vectors = source._vectors;
        IsBorrowed = true;
    }

    /// <summary>Declares an input. Every instance that the route can reach must have the port.</summary>
    /// <param name="route">"slot.port", or "slot/slot.port" to follow a slot of the named instance.</param>
    /// <param name="fallback">Value to read if a slot on the route is not set, or null if every slot is
    /// required.</param>
    /// <param name="rows">Number of values per path. It must match the source port.</param>
    public static Lane<TUnit> Input<TUnit>(string route, double? fallback = null, int rows = 1)
        where TUnit : IUnit => new(LaneKind.Input, fallback ?? 0, rows, route, fallback, Aggregation.None);

    /// <summary>Declares one input for each instance in a list slot.</summary>
    /// <param name="route">
    /// "slot.port", or "slot/slot.port" to follow a slot of each named instance. Write "slot.port?" if the port is
    /// optional.
    /// </param>
    /// <param name="fallback">
    /// Value to read if an instance does not set the second slot or lacks the port, or null if both are required.
    /// </param>
    /// <param name="rows">Number of values per path. It must match the source port.</param>
    public static LaneList<TUnit> Inputs<TUnit>(string route, double? fallback = null, int rows = 1)
        where TUnit : IUnit => new(LaneKind.Input, fallback ?? 0, route, fallback, rows);

    /// <summary>
    /// Declares an input that takes its row count from the source port, such as one row for each contract that an
    /// exchange lists.
    /// </summary>
    /// <param name="route">Source port, as "slot.port".</param>
    public static Lane<TUnit> InputTable<TUnit>(string route)
        where TUnit : IUnit =>
            new(LaneKind.Input, 0, UnconnectedTableRows, route, null, Aggregation.None) { IsTable = true };

    /// <summary>
    /// Declares a push that takes its row count from the destination inbox, such as one order for each contract that an
    /// exchange lists.
    /// </summary>
    /// <param name="route">Destination inbox, as "slot.port".</param>
    public static Lane<TUnit> PushTable<TUnit>(string route)
        where TUnit : IUnit =>
            new(LaneKind.Push, 0, UnconnectedTableRows, route, null, Aggregation.None) { IsTable = true };

    /// <summary>Declares a state with the same row count as an input of the same component.</summary>
    public static Lane<TUnit> StateTable<TUnit>(Lane input)
        where TUnit : IUnit
    {
        var state = State<TUnit>();
        state.UseRowCountOf(input);
        return state;
    }

    /// <summary>Declares a state with some rows for each instance in a list slot.</summary>
    /// <param name="list">A list of the same component that follows the slot.</param>
    /// <param name="rowsPerItem">Number of consecutive rows for each instance.</param>
    public static Lane<TUnit> StateTable<TUnit>(LaneList list, int rowsPerItem = 1)
        where TUnit : IUnit
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(rowsPerItem, 1);
        var state = State<TUnit>();
        state.DeferRows(() => Math.Max(list.Count, 1) * rowsPerItem);
        return state;
    }

    /// <summary>Declares a state, which persists between ticks and is private to the component.</summary>
    /// <param name="initial">Value at the start of every path.</param>
    /// <param name="rows">Number of values per path.</param>
    public static Lane<TUnit> State<TUnit>(double initial = 0, int rows = 1)
        where TUnit : IUnit => new(LaneKind.State, initial, rows, null, null, Aggregation.None);

    /// <summary>Declares an output, which persists between ticks and can be read by other instances.</summary>
    /// <param name="initial">Value at the start of every path.</param>
    /// <param name="aggregation">Aggregation over time that turns the output into a measure.</param>
    /// <param name="rows">Number of values per path. A measure must have exactly one.</param>
    public static Lane<TUnit> Output<TUnit>(
        double initial = 0, Aggregation aggregation = Aggregation.None, int rows = 1)
        where TUnit : IUnit => new(LaneKind.Output, initial, rows, null, null, aggregation);

    /// <summary>
    /// Declares a push. Its value is added to an inbox of another instance, or applied to a stress input after the
    /// shocks of the tick.
    /// </summary>
    /// <param name="route">Destination inbox or stress input, as "slot.port".</param>
    /// <param name="aggregation">Aggregation over time that turns the push into a measure.</param>
    /// <param name="neutral">
    /// Value that has no effect on the destination. Use 1 for a multiplicative stress input.
    /// </param>
    public static Lane<TUnit> Push<TUnit>(string route, Aggregation aggregation = Aggregation.None, double neutral = 0)
        where TUnit : IUnit => new(LaneKind.Push, neutral, 1, route, null, aggregation);

    /// <summary>Declares one push for each instance in a list slot.</summary>
    /// <param name="route">Destination inbox or stress input, as "slot.port".</param>
    /// <param name="neutral">
    /// Value that has no effect on the destination. Use 1 for a multiplicative stress input.
    /// </param>
    public static LaneList<TUnit> Pushes<TUnit>(string route, double neutral = 0)
        where TUnit : IUnit => new(LaneKind.Push, neutral, route, null, 1);

    /// <summary>Declares one output for each instance in a list slot, to report a figure per instance.</summary>
    /// <param name="slot">Name of the list slot.</param>
    /// <param name="aggregation">Aggregation over time that turns each output into a measure.</param>
    public static LaneList<TUnit> Outputs<TUnit>(string slot, Aggregation aggregation)
        where TUnit : IUnit => new(LaneKind.Output, 0, slot, null, 1, aggregation);

    /// <summary>Declares an inbox, which holds the sum of the values pushed to it since the previous step.</summary>
    /// <param name="rows">Number of values per path.</param>
    public static Lane<TUnit> Inbox<TUnit>(int rows = 1)
        where TUnit : IUnit => new(LaneKind.Inbox, 0, rows, null, null, Aggregation.None);

    /// <summary>Declares a stress input, which is a value that shocks can change.</summary>
    /// <param name="neutral">
    /// Value without shocks. Shocks multiply the input if this is 1, and add to it if this is 0.
    /// </param>
    public static Lane<TUnit> StressInput<TUnit>(double neutral)
        where TUnit : IUnit => new(LaneKind.StressInput, neutral, 1, null, null, Aggregation.None);

    /// <summary>
    /// Declares a risk factor, which is a lane that the engine fills with one standard normal random draw per row, path
    /// and tick. The correlations of the scenario apply to each row separately.
    /// </summary>
    public static Lane<Number> Factor(int rows = 1) => new(LaneKind.Factor, 0, rows, null, null, Aggregation.None);

    /// <summary>Lets a function count the rows when the lane is next attached to memory.</summary>
    internal void DeferRows(Func<int> count)
    {
        Change(_traits.Value with { Rows = 0 });
        _owner = count;
    }

    private void SetOwner(object? memory)
    {
        if (_traits.Value.Rows == 0)
        {
            Change(_traits.Value with { Rows = Rows });
        }

        _owner = memory;
    }

    private void Change(LaneTraits traits) => _traits = traits == _traits.Value ? _traits : traits.Share();
}
