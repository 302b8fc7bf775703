using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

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

/// <summary>
/// A mechanism that several components share, such as an account, a rate limit or a quorum. Like a component, it has
/// parameters, lanes and equations, but it has no entry of its own in a campaign file.
/// </summary>
/// <remarks>
/// The lanes of a part become ports of the component that holds it. If the property that holds the part is named
/// differently from the part's class, the property name prefixes the port name. For example, the lane <c>Sum</c> of a
/// part in the property <c>Counted</c> becomes the port <c>countedSum</c>.
/// </remarks>
public abstract class Part;

/// <summary>
/// Base type for the parameters of a part. A campaign file lists them together with the parameters of the component.
/// </summary>
public abstract record PartParameters;

/// <summary>
/// The reason why an attack cannot succeed. The values are ordered from the weakest reason to the strongest.
/// </summary>
public enum AttackBlocker
{
    /// <summary>Nothing blocks the attack.</summary>
    None,

    /// <summary>The opportunity that the attack requires has not arisen.</summary>
    NoOpportunity,

    /// <summary>The attack requires more money than the attacker has.</summary>
    InsufficientBudget,

    /// <summary>The cost of the attack exceeds its gain.</summary>
    Cost,

    /// <summary>The parameters of the target put it out of reach of any attacker.</summary>
    Unreachable,

    /// <summary>Arbitrageurs restore the price before the manipulated price is observed.</summary>
    Arbitrage,

    /// <summary>The scenario ends before the attack can succeed.</summary>
    Horizon,
}

/// <summary>A component that attacks the system, starting at a given onset time.</summary>
public abstract class Attack : Component
{
    /// <summary>
    /// Indicator that the attack was attempted (1) or not (0). Its mean is the probability of an attempt.
    /// </summary>
    [DisplayName("an attempted attack", IsEvent = true)]
    [Bounds(0, 1)] public Lane<Fraction> Engaged { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>
    /// Reason why the attack was blocked when the attacker last evaluated it, as the numeric value of an
    /// <see cref="Obstacle"/>.
    /// </summary>
    [Bounds(0, (int)AttackBlocker.Horizon)]
    public Lane<Count> Obstacle { get; } = Lane.Output<Count>(0, Aggregation.Final);

    /// <summary>
    /// Indicator that the attack achieved its goal (1) or not (0). Its mean is the probability of success. An attack
    /// that is unprofitable for the attacker can still cause a loss to the target.
    /// </summary>
    [DisplayName("a successful attack", IsEvent = true)]
    [Bounds(0, 1)] public Lane<Fraction> Success { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>
    /// Time from the start of the scenario to the first tick of the attack, in seconds. The engine sets it before it
    /// calls <see cref="Component.Start(in Tick)"/>.
    /// </summary>
    public double Onset { get; set; }
}

/// <summary>The end-of-scenario rule that every attack applies after its last tick.</summary>
public static class AttackHorizon
{
    /// <summary>
    /// Marks an attack as blocked by <see cref="AttackBlocker.Horizon"/> on the paths where it is unfinished and has
    /// not succeeded.
    /// </summary>
    /// <remarks>
    /// An attack that started too late counts as unfinished even on a path where a defence happened to stop it, because
    /// the paths on which the defence fails cannot show their loss. A deterred attack does not count as unfinished.
    /// </remarks>
    /// <param name="attack">The attack, after its last tick.</param>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="isUnfinished">Paths on which the scenario is too short for the pay-off to arrive.</param>
    public static void BlockIfUnfinished(Attack attack, int i, Mask isUnfinished)
    {
        ArgumentNullException.ThrowIfNull(attack);
        var isBlocked = isUnfinished & (attack.Success[i] <= 0);
        attack.Obstacle[i] = Vec.Select(isBlocked, (int)AttackBlocker.Horizon, attack.Obstacle[i]);
    }
}

/// <summary>An external disturbance that changes one stress input of one instance over time.</summary>
public abstract class Shock
{
    /// <summary>
    /// Returns the value to apply to the stress input <paramref name="seconds"/> after the onset. The engine never
    /// calls this method before the onset.
    /// </summary>
    /// <param name="seconds">Seconds since the onset, at least 0.</param>
    /// <param name="severity">Scale of the shock. 1 applies the shock as specified, and 0 disables it.</param>
    /// <returns>A multiplier if the neutral value of the stress input is 1, or an increment if it is 0.</returns>
    public abstract double ValueAt(double seconds, double severity);
}

/// <summary>Registers a class as a kind of component.</summary>
/// <param name="name">The kind name in campaign files, in kebab-case.</param>
/// <param name="family">The category, which determines when in a tick the component runs.</param>
[AttributeUsage(AttributeTargets.Class)]
public sealed class ComponentAttribute(string name, Family family) : Attribute
{
    /// <summary>Name of the kind in campaign files.</summary>
    public string Name { get; } = name;

    /// <summary>The category of the component.</summary>
    public Family Family { get; } = family;
}

/// <summary>Declares a class as a shock kind, and names its target.</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class ShockAttribute(string name, string slot, string stressInput) : Attribute
{
    /// <summary>Name of the kind in campaign files.</summary>
    public string Name { get; } = name;

    /// <summary>Name of the slot that selects the target instance.</summary>
    public string Slot { get; } = slot;

    /// <summary>Name of the stress input that the shock changes on the target instance.</summary>
    public string StressInput { get; } = stressInput;
}

/// <summary>Requires two slot chains, such as "market" and "pool/market", to resolve to the same instance.</summary>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true)]
public sealed class SameInstanceAttribute(string first, string second) : Attribute
{
    /// <summary>First chain of slot names, separated by slashes.</summary>
    public string First { get; } = first;

    /// <summary>Second chain of slot names, separated by slashes.</summary>
    public string Second { get; } = second;
}

/// <summary>
/// Marks an input whose source may be read by only one instance of this kind. Each reader records the full amount, so a
/// second reader would count it twice.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ExclusiveReaderAttribute : Attribute;

/// <summary>
/// Marks an input that is valid only if another output of the source instance has a given constant value.
/// </summary>
/// <param name="port">Name of the other output.</param>
/// <param name="value">Required value of that output.</param>
/// <param name="errorMessage">
/// Error text that explains why any other instance is unsuitable and how to fix the problem. It continues a sentence
/// that ends in "... which ".
/// </param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class RequiresAttribute(string port, double value, string errorMessage) : Attribute
{
    /// <summary>Error text for a source instance that does not meet the requirement.</summary>
    public string ErrorMessage { get; } = errorMessage;

    /// <summary>Returns true if the kind has the output with the required value.</summary>
    public bool IsMetBy(ComponentKind kind) => kind.FindPort(port)?.Initial == value;
}

/// <summary>
/// Requires at least one of the listed slots to be set, because the component has no effect otherwise.
/// </summary>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true)]
public sealed class RequiresAnySlotAttribute(params string[] slots) : Attribute
{
    /// <summary>Names of the slots.</summary>
    public IReadOnlyList<string> Slots { get; } = slots;
}

/// <summary>Sets the maximum number of instances that a list slot can name.</summary>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true)]
public sealed class MaxCountAttribute(string slot, int count) : Attribute
{
    /// <summary>Name of the slot.</summary>
    public string Slot { get; } = slot;

    /// <summary>Maximum number of instances.</summary>
    public int Count { get; } = count;
}

/// <summary>
/// Marks a lane as a balance of an asset. The conservation check verifies that its change in each tick equals the
/// inflows minus the outflows.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class BalanceAttribute(string asset) : Attribute
{
    /// <summary>Name of the asset.</summary>
    public string Asset { get; } = asset;
}

/// <summary>
/// Marks a lane as the amount of an asset that entered the component in this tick. A net flow may be negative.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class InflowAttribute(string asset) : Attribute
{
    /// <summary>Name of the asset.</summary>
    public string Asset { get; } = asset;
}

/// <summary>Marks a lane as the amount of an asset that left the component in this tick.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class OutflowAttribute(string asset) : Attribute
{
    /// <summary>Name of the asset.</summary>
    public string Asset { get; } = asset;
}

/// <summary>
/// Averages a port over items, such as requests, instead of over time. Each tick is weighted by the value of the named
/// port. A path with no items has no mean and is excluded from statistics.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class MeanOverAttribute(string port) : Attribute
{
    /// <summary>Property name of the lane that counts the items in each tick.</summary>
    public string Port { get; } = port;
}

/// <summary>
/// Marks a port that describes events, and is undefined on paths where the named port counted none. Those paths are
/// excluded from all statistics. If the attribute is applied several times, one positive count is enough.
/// </summary>
/// <remarks>
/// A port that is measured by its final value uses the final count. Any other port uses the count over all ticks.
/// </remarks>
[AttributeUsage(AttributeTargets.Property, AllowMultiple = true)]
public sealed class DefinedWhenAttribute(string port) : Attribute
{
    /// <summary>Property name of the lane that counts the events. It is positive if any occurred.</summary>
    public string Port { get; } = port;

    /// <summary>Row of the counting lane.</summary>
    public int Row { get; init; }
}

/// <summary>
/// Marks a duration that can be right-censored. If the named port is positive at the end of a path, the episode
/// outlasted the scenario and the duration is reported as infinite.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class CensoredWhenAttribute(string port) : Attribute
{
    /// <summary>Property name of the lane that is positive while the episode lasts.</summary>
    public string Port { get; } = port;
}

/// <summary>
/// Marks a port as money that was lost or forcibly given up. The event timeline of a path reports its amount and
/// timing.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class LossAttribute : Attribute
{
    /// <summary>
    /// True if the amount counts as a separate loss. Set it to false for a forced transfer, or for a part of a loss
    /// that another port also reports.
    /// </summary>
    public bool CountsAsLoss { get; init; } = true;
}

/// <summary>
/// Marks a port as a reserve that is depleted under stress, such as the capital of a fund or the depth of a pool.
/// Reverse stress tests report which reserve ran out first.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ReserveAttribute : Attribute;

/// <summary>
/// Marks the push that closes a feedback loop, in which forced sales move the price and so force further sales. The
/// engine reruns a configuration with the push disconnected to estimate how much the loop adds to two measures.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class FeedbackLoopAttribute(string forcedSales, string loss) : Attribute
{
    /// <summary>Property name of the measure of forced sales, in US dollars.</summary>
    public string ForcedSales { get; } = forcedSales;

    /// <summary>Property name of the measure of the resulting loss, in US dollars.</summary>
    public string Loss { get; } = loss;
}

/// <summary>
/// Marks a state that is exponentially distributed with mean 1, is independent of the path's history and has not been
/// observed. When importance splitting clones a path, it can redraw this state so that the clones diverge.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class MemorylessAttribute : Attribute
{
    /// <summary>
    /// The random stream from which the state is redrawn. The memoryless states of a component need distinct streams.
    /// To choose the stream of a part's state, repeat the attribute on the property that holds the part.
    /// </summary>
    /// <remarks>The stream is explicit so that renaming or adding other lanes does not change any result.</remarks>
    public int Stream { get; init; }
}

/// <summary>
/// Names the parameter that a stress input multiplies. The stress input has no effect if that parameter is 0 or
/// <c>none</c>.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ScalesAttribute(string parameter) : Attribute
{
    /// <summary>Name of the parameter in a campaign file.</summary>
    public string Parameter { get; } = parameter;
}

/// <summary>
/// Sets the display name of a measure, such as "value stolen". Use it if the words of the property name are unclear.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class DisplayNameAttribute(string text) : Attribute
{
    /// <summary>Display name of the measure.</summary>
    public string Text { get; } = text;

    /// <summary>
    /// True for an indicator that becomes 1 once an event has occurred. Its mean is the probability of the event.
    /// </summary>
    public bool IsEvent { get; init; }
}
