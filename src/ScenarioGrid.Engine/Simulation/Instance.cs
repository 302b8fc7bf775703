using System.Collections.Frozen;
using System.Runtime.InteropServices;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// A component together with the memory of its lanes for one block of paths. It can be stepped, saved and restored.
/// </summary>
/// <remarks>
/// The instances of a block lie side by side in one aligned array. A lane that reads another has no rows in it.
/// </remarks>
public sealed class Instance
{
    private int _offset;
    private int _length;

    /// <summary>The lanes that have rows in the memory of this instance.</summary>
    private Lane[] _ownLanes = [];

    private long _ownRows;

    public Instance(string name, ComponentKind kind)
    {
        Name = name;
        Kind = kind;
    }

    public string Name { get; }

    public ComponentKind Kind { get; }

    /// <summary>The tactics that the campaign pins, if the instance is an attack.</summary>
    public IReadOnlyList<string> PinnedTactics { get; init; } = [];

    /// <summary>The component, after <see cref="Bind"/>.</summary>
    public Component Component { get; private set; } = null!;

    /// <summary>
    /// The lanes of each port. A port has one lane or, if its slot takes a list of instances, one lane per instance.
    /// </summary>
    public Lane[][] Lanes { get; private set; } = [];

    /// <summary>Paths of the block.</summary>
    public int Paths { get; private set; }

    /// <summary>Bytes of lane memory.</summary>
    public long Bytes => (long)_length * sizeof(double);

    /// <summary>The parameter values with which the component was created.</summary>
    internal double[] ParameterValues { get; private set; } = [];

    /// <summary>The array that has the rows of this instance and of the others in its block, or null.</summary>
    internal LaneMemory? Memory { get; private set; }

    /// <summary>The rows of this instance.</summary>
    internal Span<double> UsedMemory => Memory is null ? [] : Memory.Span.Slice(_offset, _length);

    /// <summary>
    /// Creates the component and allocates its lanes. Use this for an instance that is not wired to others.
    /// </summary>
    /// <param name="values">Parameter values in the order of the kind.</param>
    /// <param name="onset">Seconds to the onset of an attack.</param>
    /// <param name="series">The historical prices for a component that replays them, or null for its default.</param>
    /// <param name="listCounts">For each port, the number of instances its list slot names; 1 for others.</param>
    /// <param name="paths">Paths of the block, a multiple of <see cref="Vec.MaxWidth"/>.</param>
    public void Bind(double[] values, double onset, PriceSeries? series, ReadOnlySpan<int> listCounts, int paths)
    {
        Create(values, onset, series, listCounts);
        Attach(paths);
    }

    /// <summary>Creates the component with the given parameter values. Its lanes have no memory yet.</summary>
    public void Create(double[] values, double onset, PriceSeries? series, ReadOnlySpan<int> listCounts)
    {
        WorkBudget.Check();
        Component = Kind.Create(values);
        ParameterValues = values;
        if (Component is Attack attack)
        {
            attack.Onset = onset;
            attack.PinnedTactics = PinnedTactics;
        }

        if (Component is ISeriesReader reader && series is not null)
        {
            reader.Series = series;
        }

        Lanes = ReadLanes(listCounts);
    }

    /// <summary>Returns true if the component has these parameter values and onset, and this size of block.</summary>
    internal bool IsBoundTo(double[] values, double onset, int paths) => Paths == paths
        && ParameterValues.AsSpan().SequenceEqual(values) && (Component is not Attack attack || attack.Onset == onset);

    /// <summary>Returns the position of the instance whose model this one reads, or null if there is none.</summary>
    /// <param name="index">The position of this instance.</param>
    /// <param name="wiring">The wiring of the case.</param>
    internal int? FindModelSource(int index, Wiring wiring)
    {
        if (Component is not IModelReader reader)
        {
            return null;
        }

        bool IsSource(Wire wire) =>
            wire.To.Instance == index && Lanes[wire.To.Port][wire.To.Item] == reader.ModelSource;

        return wiring.Inputs.FirstOrDefault(IsSource)?.From.Instance;
    }

    /// <summary>Takes over the component and the memory of an instance that is no longer used.</summary>
    internal void TakeComponentOf(Instance other)
    {
        Component = other.Component;
        ParameterValues = other.ParameterValues;
        Lanes = other.Lanes;
        Memory = other.Memory;
    }

    /// <summary>Gives the instance all lanes except those that will read the memory of others.</summary>
    internal void OwnLanesExcept(IReadOnlySet<Lane> borrowed)
    {
        var own = new List<Lane>(Lanes.Length);
        foreach (var lanes in Lanes)
        {
            foreach (var lane in lanes)
            {
                if (lane.Kind is not (LaneKind.Input or LaneKind.Inbox) || !borrowed.Contains(lane))
                {
                    own.Add(lane);
                }
            }
        }

        _ownLanes = [.. own];
        _ownRows = own.Sum(lane => (long)lane.Rows);
    }

    /// <summary>Returns the bytes that the instance's own lanes need for a number of paths.</summary>
    internal long CountBytes(int paths) => _ownRows * paths * sizeof(double);

    /// <summary>Allocates memory for all lanes, for a block with the given number of paths.</summary>
    public void Attach(int paths)
    {
        OwnLanesExcept(FrozenSet<Lane>.Empty);
        Attach(new LaneMemory(checked((int)(CountBytes(paths) / sizeof(double)))), offset: 0, paths);
    }

    /// <summary>Places the instance's own lanes at an offset in some memory, and returns the next offset.</summary>
    internal int Attach(LaneMemory memory, int offset, int paths)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(paths % Vec.MaxWidth, 0);
        Paths = paths;
        Memory = memory;
        _offset = offset;
        foreach (var lane in _ownLanes)
        {
            lane.Attach(memory, offset, paths);
            offset += lane.Rows * paths;
        }

        _length = offset - _offset;
        return offset;
    }

    /// <summary>Sets every lane to its initial value.</summary>
    public void Reset()
    {
        foreach (var lane in _ownLanes)
        {
            if (!lane.IsBorrowed)
            {
                lane.AllRows.Fill(lane.Initial);
            }
        }
    }

    /// <summary>
    /// Lets the component compute initial values that are not constants. It may be called repeatedly.
    /// </summary>
    public void Start(in Tick tick)
    {
        WorkBudget.Check();
        Component.Start(tick);
    }

    /// <summary>Returns the lanes of the port with this name.</summary>
    public Lane[] Port(string name) => Kind.IndexOfPort(name) is >= 0 and var port
        ? Lanes[port]
        : throw new ArgumentException($"{Kind.Name} has no port '{name}'");

    /// <summary>Returns a checkpoint, which is a copy of all lane memory.</summary>
    public byte[] Save() => MemoryMarshal.AsBytes(UsedMemory).ToArray();

    /// <summary>Restores a checkpoint created by <see cref="Save"/>.</summary>
    /// <exception cref="ArgumentException">The checkpoint has a different size.</exception>
    public void Restore(ReadOnlySpan<byte> saved)
    {
        var memory = MemoryMarshal.AsBytes(UsedMemory);
        if (saved.Length != memory.Length)
        {
            throw new ArgumentException($"{Name}: checkpoint has {saved.Length} bytes, the instance {memory.Length}");
        }

        saved.CopyTo(memory);
    }

    /// <summary>
    /// Returns the first non-finite value among the given number of paths, or null if all are finite.
    /// </summary>
    public NonFiniteValue? FindNonFinite(int paths)
    {
        // x - x is 0 for a finite number and NaN otherwise, so a single sum shows whether a search is needed.
        var sum = Vec.Zero;
        foreach (var vector in MemoryMarshal.Cast<double, Vec>(UsedMemory))
        {
            sum += vector - vector;
        }

        if (Vec.Equal(sum, 0).All)
        {
            return null;
        }

        for (var port = 0; port < Lanes.Length; port++)
        {
            foreach (var lane in Lanes[port])
            {
                if (lane.IsBorrowed)
                {
                    continue;
                }

                var all = lane.AllRows;
                for (var i = 0; i < all.Length; i++)
                {
                    if (!double.IsFinite(all[i]) && i % Paths < paths)
                    {
                        return new NonFiniteValue(Kind.Ports[port].Name, i % Paths, all[i]);
                    }
                }
            }
        }

        return null;
    }

    private Lane[][] ReadLanes(ReadOnlySpan<int> listCounts)
    {
        // The lanes of lists are created first, so that they lie in the range that the Prefetcher fetches.
        for (var i = 0; i < Kind.Ports.Count; i++)
        {
            if (Kind.Ports[i].IsList)
            {
                ((LaneList)Kind.Ports[i].Read(Component)).Resize(listCounts[i]);
            }
        }

        var lanes = new Lane[Kind.Ports.Count][];
        for (var i = 0; i < lanes.Length; i++)
        {
            var value = Kind.Ports[i].Read(Component);
            lanes[i] = value is LaneList list ? [.. Enumerable.Range(0, list.Count).Select(list.At)] : [(Lane)value];
        }

        return lanes;
    }
}

/// <summary>An infinite or NaN value, with the port and the path of the block in which it was found.</summary>
public readonly record struct NonFiniteValue(string Port, int Path, double Value);
