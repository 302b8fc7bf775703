using System.Runtime.CompilerServices;

namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Base class of all models. A component declares its parameters and lanes, and advances them one tick at a time.
/// </summary>
/// <remarks>
/// A component has no access to clocks, files or loggers. It communicates with other components only through its ports.
/// </remarks>
public abstract class Component
{
    /// <summary>Initialises the lanes of a new block of paths whose initial values are not constants.</summary>
    /// <remarks>
    /// The engine calls this method more than once before the first step. The first call comes before the other
    /// components have been initialised, and later calls see their initial outputs.
    /// </remarks>
    public virtual void Start(in Tick tick)
    {
        for (var i = 0; i < tick.Vectors; i++)
        {
            Start(tick, i);
        }
    }

    /// <summary>
    /// Returns a message for each initial input that contradicts the component's parameters or data, such as a price
    /// that differs from the price of a book of positions. Any message prevents the simulation.
    /// </summary>
    /// <remarks>The engine calls this method after the last call of <see cref="Start(in Tick)"/>.</remarks>
    public virtual IEnumerable<string> CheckStart() => [];

    /// <summary>Returns the first invalid value so far, or null. It makes the configuration an error.</summary>
    /// <param name="paths">The number of paths that count. The others are padding.</param>
    /// <remarks>The engine looks for values that are not finite by itself, but cannot name their cause.</remarks>
    public virtual ComponentFault? FindFault(int paths) => null;

    /// <summary>Mean time between blocks in seconds, or null if the component produces no blocks.</summary>
    public virtual double? BlockSeconds => null;

    /// <summary>
    /// Returns the limits on the length of a tick. By default, the component is accurate at any tick.
    /// </summary>
    /// <param name="blockSeconds">The scenario's time between blocks, in seconds.</param>
    /// <remarks>
    /// The engine calls this method after <see cref="Start(in Tick)"/>, so it may read the first path's inputs.
    /// </remarks>
    public virtual IEnumerable<TickLimit> GetTickLimits(double blockSeconds) => [];

    /// <summary>
    /// Returns the time in seconds for which the component keeps reacting after a shock, such as the window of an
    /// oracle. For an attack, it is the time from the onset until the attack has played out. Ticks stay short for this
    /// time.
    /// </summary>
    /// <param name="blockSeconds">The scenario's time between blocks, in seconds.</param>
    /// <remarks>
    /// The engine calls this method after <see cref="Start(in Tick)"/>, so it may read the first path's inputs.
    /// </remarks>
    public virtual double GetResponseTime(double blockSeconds) => 0;

    /// <summary>
    /// Returns the amount in USD that one path can lose, such as the debt or the value locked. A limit on the mean or
    /// the expected shortfall of a loss allows for an unobserved path that loses this amount.
    /// </summary>
    /// <param name="loss">The lane of the loss, or null for the component as a whole.</param>
    /// <param name="horizon">The length of a path, in seconds.</param>
    /// <returns>The amount, or null if it is the exposure of the instances that are connected to this one.</returns>
    /// <remarks>
    /// The engine calls this method after <see cref="Start(in Tick)"/>, so it may read the first path's inputs. The
    /// exposure of an attack is added to that of its targets.
    /// </remarks>
    public virtual double? GetExposure(Lane? loss, double horizon) => null;

    /// <summary>Advances every path of the block by one tick.</summary>
    /// <remarks>
    /// <para>An override must not allocate, and one path must never read the values of another.</para>
    /// <para>
    /// Profile-guided optimisation is disabled for this method. Otherwise the JIT compiler would inline part of
    /// whichever kind ran most often at start-up into this loop, which can double the run time of that kind.
    /// </para>
    /// </remarks>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public virtual void Step(in Tick tick)
    {
        BeginTick(tick);
        for (var i = 0; i < tick.Vectors; i++)
        {
            Step(tick, i);
        }
    }

    /// <summary>Initialises the paths of vector <paramref name="i"/>.</summary>
    protected virtual void Start(in Tick tick, int i)
    {
    }

    /// <summary>
    /// Computes the values that all paths share in this tick. It is called before any path is advanced.
    /// </summary>
    protected virtual void BeginTick(in Tick tick)
    {
    }

    /// <summary>
    /// Advances the paths of vector <paramref name="i"/> by one tick. Override this method to implement the equations
    /// of the model.
    /// </summary>
    protected virtual void Step(in Tick tick, int i)
    {
    }
}
