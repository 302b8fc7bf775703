using System.Numerics;
using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>One step of one instance over one block of paths: its time, its paths and its random numbers.</summary>
/// <remarks>
/// Random numbers are functions of (campaign seed, instance name, path, tick, draw): the cell is not among them, so
/// every setting of a sweep meets the same shocks, and neither block size nor silo nor order of evaluation can change
/// one.
/// </remarks>
public readonly struct Tick
{
    /// <summary>Seconds in a year of 365 days.</summary>
    public const double YearSeconds = Second.PerYear;

    private readonly PhiloxKey _key;
    private readonly PhiloxKey _sharedKey;
    private readonly ulong[]? _histories;

    /// <param name="index">Number of the tick.</param>
    /// <param name="count">Ticks of the whole path.</param>
    /// <param name="seconds">Length of the tick.</param>
    /// <param name="firstPath">First path of the block.</param>
    /// <param name="paths">Paths in the block.</param>
    /// <param name="key">Random numbers of the instance.</param>
    /// <param name="sharedKey">Random numbers that all instances see alike.</param>
    /// <param name="histories">Of each path the one with which its history began, where histories are copied from one
    /// path to another; else null.</param>
    public Tick(
        int index, int count, double seconds, int firstPath, int paths, PhiloxKey key, PhiloxKey sharedKey,
        ulong[]? histories = null)
    {
        Count = count;
        Index = index;
        Seconds = seconds;
        Years = seconds / YearSeconds;
        FirstPath = firstPath;
        Paths = paths;
        _key = key;
        _sharedKey = sharedKey;
        _histories = histories;
    }

    /// <summary>The same tick with the random numbers of this key.</summary>
    public Tick With(PhiloxKey key) => new(Index, Count, Seconds, FirstPath, Paths, key, key, _histories);

    /// <summary>Number of this tick, from 0.</summary>
    public int Index { get; }

    /// <summary>Ticks of the whole path.</summary>
    public int Count { get; }

    /// <summary>True in the last tick: what is still open is marked to market.</summary>
    public bool IsLast => Index == Count - 1;

    /// <summary>Length of the tick in seconds.</summary>
    public double Seconds { get; }

    /// <summary>Length of the tick in years of 365 days.</summary>
    public double Years { get; }

    /// <summary>Seconds from the start of the scenario to the start of this tick.</summary>
    public double Start => Index * Seconds;

    /// <summary>Start of the tick before, as that tick had it: <see cref="Start"/> less <see cref="Seconds"/> may round
    /// to the other side of an hour.</summary>
    public double StartBefore => (Index - 1) * Seconds;

    /// <summary>True when an interval, counted from the start of the scenario, ends in this tick.</summary>
    public bool Ends(double interval) => Math.Floor((Index + 1) * Seconds / interval) > Math.Floor(Start / interval);

    /// <summary>Number of the first path of the block, a multiple of <see cref="Vec.Width"/>.</summary>
    public int FirstPath { get; }

    /// <summary>Paths in the block, a multiple of <see cref="Vec.Width"/>.</summary>
    public int Paths { get; }

    /// <summary>Number of <see cref="Vec"/>s in each lane of the block.</summary>
    public int Vectors => Paths / Vec.Width;

    /// <summary>
    /// The random words of one draw of this instance for the paths of vector <paramref name="i"/>.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Words4 Words(int draw, int i) => Words(draw, i, _key);

    /// <summary>A uniform in (0, 1) of this instance. One draw number, one uniform.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec Uniform(int draw, int i) => Words(draw, i, _key).Uniform0;

    /// <summary>A standard normal of this instance, by inverse distribution function from one uniform.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec Normal(int draw, int i) => Gaussian.Inverse(Words(draw, i, _key).Uniform0);

    /// <summary>A uniform that every instance of the scenario sees alike: common factors and systemic events.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec SharedUniform(int draw, int i) => Words(draw, i, _sharedKey).Uniform0;

    /// <summary>A standard normal that every instance of the scenario sees alike.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec SharedNormal(int draw, int i) => Gaussian.Inverse(Words(draw, i, _sharedKey).Uniform0);

    /// <summary>A draw made once for the whole path, not once a tick: clocks and traits fixed at the start.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec PathUniform(int draw, int i) =>
        Philox.Words(_histories is null ? Counters(i) : new Vector<ulong>(_histories, i * Vec.Width),
            uint.MaxValue, (uint)draw, 1, _key).Uniform0;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Words4 Words(int draw, int i, PhiloxKey key) => Philox.Words(Counters(i), (uint)Index, (uint)draw, 0, key);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vector<ulong> Counters(int i) =>
        Vector.Create((ulong)(FirstPath + i * Vec.Width)) + Vector<ulong>.Indices;
}
