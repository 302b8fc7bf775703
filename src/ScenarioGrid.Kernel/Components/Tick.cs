using System.Numerics;
using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// The context of one step of one instance. It provides the time, the block of paths and the random numbers.
/// </summary>
/// <remarks>
/// Each random number is a function of the campaign seed, instance name, path, tick and draw number. It does not depend
/// on the configuration, so all configurations of a sweep use common random numbers. It also does not depend on the
/// block size, the silo or the order of evaluation.
/// </remarks>
public readonly struct Tick
{
    /// <summary>Seconds in a year of 365 days.</summary>
    public const double SecondsPerYear = Second.PerYear;

    private readonly TickTime _time;
    private readonly PhiloxKey _key;
    private readonly PhiloxKey _sharedKey;

    /// <summary>Creates the context of one step.</summary>
    /// <param name="time">The tick's place in the time grid.</param>
    /// <param name="firstPath">Index of the first path of the block.</param>
    /// <param name="paths">Number of paths in the block.</param>
    /// <param name="key">Key of the instance's random stream.</param>
    /// <param name="sharedKey">Key of the random stream that all instances share.</param>
    public Tick(in TickTime time, int firstPath, int paths, PhiloxKey key, PhiloxKey sharedKey)
    {
        _time = time;
        Years = time.Seconds / SecondsPerYear;
        FirstPath = firstPath;
        Paths = paths;
        _key = key;
        _sharedKey = sharedKey;
    }

    /// <summary>Creates the context of one step in a grid in which all ticks have the same length.</summary>
    /// <param name="index">Zero-based ordinal of the tick.</param>
    /// <param name="count">Total number of ticks in a path.</param>
    /// <param name="seconds">Length of every tick in seconds.</param>
    /// <param name="firstPath">Index of the first path of the block.</param>
    /// <param name="paths">Number of paths in the block.</param>
    /// <param name="key">Key of the instance's random stream.</param>
    /// <param name="sharedKey">Key of the random stream that all instances share.</param>
    public Tick(int index, int count, double seconds, int firstPath, int paths, PhiloxKey key, PhiloxKey sharedKey)
        : this(TickTime.Uniform(index, count, seconds), firstPath, paths, key, sharedKey)
    {
    }

    /// <summary>
    /// Returns a copy of this tick that draws all random numbers, including shared ones, from the given key.
    /// </summary>
    public Tick WithKey(PhiloxKey key) =>
        new(_time, FirstPath, Paths, key, key) { PathNumbers = PathNumbers, EndWasRead = EndWasRead };

    /// <summary>
    /// Zero-based ordinal of this tick. Ticks differ in length, so use <see cref="Start"/> to measure time.
    /// </summary>
    public int Index => _time.Index;

    /// <summary>Total number of ticks in a path.</summary>
    public int Count => ReadEnd(_time.Count);

    /// <summary>True in the first tick.</summary>
    public bool IsFirst => Index == 0;

    /// <summary>True in the last tick, in which open positions are marked to market.</summary>
    public bool IsLast => Index == _time.Count - 1;

    /// <summary>True in the last two ticks. What is settled in the first still reaches a delayed reader.</summary>
    public bool IsClosing => Index >= _time.Count - 2;

    /// <summary>Length of the tick in seconds. It can change by any factor from one tick to the next.</summary>
    public double Seconds => _time.Seconds;

    /// <inheritdoc cref="TickTime.PreviousSeconds"/>
    public double PreviousSeconds => _time.PreviousSeconds;

    /// <inheritdoc cref="TickTime.NextSeconds"/>
    public double NextSeconds => _time.NextSeconds;

    /// <summary>Length of the scenario in seconds.</summary>
    public double Horizon => ReadEnd(_time.Horizon);

    /// <summary>Length of the tick in years of 365 days.</summary>
    public double Years { get; }

    /// <summary>Seconds from the start of the scenario to the start of this tick.</summary>
    public double Start => _time.Start;

    /// <summary>Seconds from the start of the scenario to the end of this tick, where the next tick starts.</summary>
    public double End => _time.End;

    /// <summary>
    /// Start time of the previous tick, exactly as that tick computed it. <see cref="Start"/> minus
    /// <see cref="PreviousSeconds"/> can round differently and fall on the other side of an hour boundary.
    /// </summary>
    public double PreviousStart => _time.PreviousStart;

    /// <summary>
    /// Returns true if a multiple of <paramref name="interval"/>, counted from the start of the scenario, is reached in
    /// this tick.
    /// </summary>
    public bool CompletesInterval(double interval) => CountIntervals(interval) > 0;

    /// <summary>
    /// Returns the number of multiples of <paramref name="interval"/>, counted from the start of the scenario, that are
    /// reached in this tick.
    /// </summary>
    public double CountIntervals(double interval) => Math.Floor(End / interval) - Math.Floor(Start / interval);

    /// <summary>Index of the first path of the block. It is a multiple of <see cref="Vec.Width"/>.</summary>
    public int FirstPath { get; }

    /// <summary>
    /// The number of each path of the block, which selects its random numbers, or null if the paths are consecutive.
    /// </summary>
    public ulong[]? PathNumbers { private get; init; }

    /// <summary>A flag that is set whenever <see cref="Count"/> or <see cref="Horizon"/> is read, or null.</summary>
    /// <remarks>Until then, only <see cref="IsClosing"/> ticks can differ from those of a longer scenario.</remarks>
    public StrongBox<bool>? EndWasRead { private get; init; }

    /// <summary>Number of paths in the block. It is a multiple of <see cref="Vec.Width"/>.</summary>
    public int Paths { get; }

    /// <summary>Number of <see cref="Vec"/>s in each lane of the block.</summary>
    public int Vectors => Paths / Vec.Width;

    /// <summary>
    /// Returns the four random 32-bit words of one draw of this instance, for the paths of vector <paramref name="i"/>.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public RandomWords Words(int draw, int i) => Words(draw, i, _key);

    /// <summary>
    /// Returns a uniform variate in (0, 1) from this instance's stream. Within a tick, the same draw number always
    /// returns the same value.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec Uniform(int draw, int i) => Words(draw, i, _key).Uniform0;

    /// <summary>
    /// Returns a standard normal variate from this instance's stream, by inverse transform of one uniform variate.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec Normal(int draw, int i) => Gaussian.Inverse(Words(draw, i, _key).Uniform0);

    /// <summary>
    /// Returns a uniform variate that is the same for every instance of the scenario. Use it for common factors and
    /// systemic events.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec SharedUniform(int draw, int i) => Words(draw, i, _sharedKey).Uniform0;

    /// <summary>Returns a standard normal variate that is the same for every instance of the scenario.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec SharedNormal(int draw, int i) => Gaussian.Inverse(Words(draw, i, _sharedKey).Uniform0);

    /// <summary>
    /// Returns a uniform variate that is the same in every tick of a path. Use it for event times and characteristics
    /// that are fixed at the start.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec PathUniform(int draw, int i)
    {
        // The last counter word is 1 here and even in a tick's draws.
        return Philox.Generate(Counters(i), uint.MaxValue, (uint)draw, 1, _key).Uniform0;
    }

    private T ReadEnd<T>(T value)
    {
        EndWasRead?.Value = true;
        return value;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private RandomWords Words(int draw, int i, PhiloxKey key) =>
        Philox.Generate(Counters(i), (uint)_time.RandomCounter, (uint)draw, _time.RandomCounter >> 32 << 1, key);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vector<ulong> Counters(int i) => PathNumbers is null
        ? Vector.Create((ulong)(FirstPath + i * Vec.Width)) + Vector<ulong>.Indices
        : new Vector<ulong>(PathNumbers, i * Vec.Width);
}
