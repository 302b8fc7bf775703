using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// A component on a block of paths: its lanes have memory, and it can be stepped, saved and restored.
/// </summary>
/// <remarks>
/// All lanes of an instance lie in one aligned array, so that a block's state stays in the nearest cache.
/// </remarks>
public sealed class Instance
{
    private LaneMemory _memory = new(0);
    private int _length;
    private Lane[] _owned = [];

    public Instance(string name, ComponentKind kind)
    {
        Name = name;
        Kind = kind;
    }

    public string Name { get; }

    public ComponentKind Kind { get; }

    /// <summary>The component, after <see cref="Bind"/>.</summary>
    public Component Component { get; private set; } = null!;

    /// <summary>For each port of the kind its lanes: one, or as many as its list slot names instances.</summary>
    public Lane[][] Lanes { get; private set; } = [];

    /// <summary>Paths of the block.</summary>
    public int Paths { get; private set; }

    /// <summary>Bytes of lane memory.</summary>
    public long Bytes => _length * sizeof(double);

    private Span<double> Used => _memory.Span[.._length];

    /// <summary>Makes a fresh component with these values and puts its lanes on memory, for one that is not wired to
    /// others.</summary>
    /// <param name="values">Parameter values in the order of the kind.</param>
    /// <param name="onset">Seconds to the onset of an attack.</param>
    /// <param name="series">Recorded prices of an instance that moves by them; null for its default.</param>
    /// <param name="listCounts">For each port, the number of instances its list slot names; 1 for others.</param>
    /// <param name="paths">Paths of the block, a multiple of <see cref="Vec.Widest"/>.</param>
    public void Bind(double[] values, double onset, PriceSeries? series, ReadOnlySpan<int> listCounts, int paths)
    {
        Create(values, onset, series, listCounts);
        Attach(paths);
    }

    /// <summary>Makes a fresh component with these values; its lanes have no memory yet.</summary>
    public void Create(double[] values, double onset, PriceSeries? series, ReadOnlySpan<int> listCounts)
    {
        Component = Kind.Create(values);
        if (Component is Attack attack)
        {
            attack.Onset = onset;
        }

        if (Component is ISeriesReader reader && series is not null)
        {
            reader.Series = series;
        }

        Lanes = ReadLanes(listCounts);
        _owned = Lanes.SelectMany(l => l).ToArray();
    }

    /// <summary>Puts the lanes on memory for a block of so many paths.</summary>
    public void Attach(int paths)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(paths % Vec.Widest, 0);
        Paths = paths;
        var doubles = 0;
        foreach (var lane in _owned)
        {
            doubles += Padded(lane.Rows * paths);
        }

        _memory = _memory.Length < doubles ? new LaneMemory(doubles) : _memory;
        _length = doubles;
        Used.Clear();
        var offset = 0;
        foreach (var lane in _owned)
        {
            lane.Attach(_memory, offset, paths);
            offset += Padded(lane.Rows * paths);
        }
    }

    /// <summary>Sets every lane to its initial value.</summary>
    public void Reset()
    {
        foreach (var lane in _owned)
        {
            if (!lane.IsBorrowed)
            {
                lane.AllRows.Fill(lane.Initial);
            }
        }
    }

    /// <summary>Lets the component set what is not one number; may run more than once.</summary>
    public void Start(in Tick tick) => Component.Start(tick);

    /// <summary>The lanes of the port with this name.</summary>
    public Lane[] Port(string name) => Kind.IndexOfPort(name) is >= 0 and var port
        ? Lanes[port]
        : throw new ArgumentException($"{Kind.Name} has no port '{name}'");

    /// <summary>All lane memory as bytes: what a checkpoint keeps.</summary>
    public byte[] Save() => MemoryMarshal.AsBytes(Used).ToArray();

    /// <summary>Puts back what <see cref="Save"/> gave, bit for bit.</summary>
    /// <exception cref="ArgumentException">The checkpoint is of another shape.</exception>
    public void Restore(ReadOnlySpan<byte> saved)
    {
        var memory = MemoryMarshal.AsBytes(Used);
        if (saved.Length != memory.Length)
        {
            throw new ArgumentException($"{Name}: checkpoint has {saved.Length} bytes, the instance {memory.Length}");
        }

        saved.CopyTo(memory);
    }

    /// <summary>Copies all that is known of some paths over others, but for what a copy draws anew. Lanes of other
    /// instances are not touched.</summary>
    /// <param name="tick">The tick just made, with random numbers that nobody has used.</param>
    /// <param name="paths">Which are copied, and where to.</param>
    public void Copy(in Tick tick, ReadOnlySpan<(int From, int To)> paths)
    {
        // Every row of every lane is as long as the block, and they lie one after the other.
        for (var row = Used; row.Length > 0; row = row[Paths..])
        {
            foreach (var (from, to) in paths)
            {
                row[to] = row[from];
            }
        }

        foreach (var port in Enumerable.Range(0, Lanes.Length).Where(port => Kind.Ports[port].IsMemoryless))
        {
            foreach (var (_, to) in paths)
            {
                Lanes[port][0].Span[to] = -LaneMath.Log(tick.Uniform(port, to / Vec.Width)[to % Vec.Width]);
            }
        }
    }

    /// <summary>The first lane, row and path of the block that is not a finite number, or null.</summary>
    public (string Port, int Path, double Value)? FindNotFinite(int paths)
    {
        // x - x is 0 for finite numbers and NaN for all others, so one sum tells whether a closer look is needed.
        var sum = Vec.Zero;
        foreach (var some in MemoryMarshal.Cast<double, Vec>(Used))
        {
            sum += some - some;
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
                        return (Kind.Ports[port].Name, i % Paths, all[i]);
                    }
                }
            }
        }

        return null;
    }

    private static int Padded(int doubles) => (doubles + Vec.Widest - 1) / Vec.Widest * Vec.Widest;

    private Lane[][] ReadLanes(ReadOnlySpan<int> listCounts)
    {
        var lanes = new Lane[Kind.Ports.Count][];
        for (var i = 0; i < lanes.Length; i++)
        {
            var value = Kind.Ports[i].Read(Component);
            if (value is LaneList list)
            {
                list.Resize(listCounts[i]);
                lanes[i] = Enumerable.Range(0, list.Count).Select(list.At).ToArray();
            }
            else
            {
                lanes[i] = [(Lane)value];
            }
        }

        return lanes;
    }
}
