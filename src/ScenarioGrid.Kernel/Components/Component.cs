using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>A model: parameters, lanes and one step. It knows no clock, file, logger or other component.</summary>
public abstract class Component
{
    /// <summary>Sets the lanes of a fresh block where their initial value is not one number. Runs before the first
    /// step, more than once: first on nothing, then on what the others show at their start.</summary>
    public virtual void Start(in Tick tick)
    {
        for (var i = 0; i < tick.Vectors; i++)
        {
            Start(tick, i);
        }
    }

    /// <summary>Advances every path of the block by one tick. Allocates nothing; path i reads path i only.</summary>
    /// <remarks>Compiled without a profile: with one, whichever kind ran most at first is compiled into this loop, as
    /// far as there is room, and may take twice its time.</remarks>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public virtual void Step(in Tick tick)
    {
        Begin(tick);
        for (var i = 0; i < tick.Vectors; i++)
        {
            Step(tick, i);
        }
    }

    /// <summary>Sets a vector of paths at the start.</summary>
    protected virtual void Start(in Tick tick, int i)
    {
    }

    /// <summary>Works out what is the same on every path of a tick.</summary>
    protected virtual void Begin(in Tick tick)
    {
    }

    /// <summary>The model: one tick of a vector of paths.</summary>
    protected virtual void Step(in Tick tick, int i)
    {
    }
}

/// <summary>A mechanism that several components have: an account, a limit, a quorum. It has parameters, lanes and
/// equations like a component, and no place of its own in a campaign file.</summary>
/// <remarks>Its lanes are ports of the component, under their own names; where the component calls the part otherwise
/// than its class, that name comes first: <c>Counted</c> with <c>Sum</c> is <c>countedSum</c>.</remarks>
public abstract class Part;

/// <summary>Parameters of a part. In a campaign file they stand among those of the component.</summary>
public abstract record PartParameters;

/// <summary>What keeps an attack from succeeding, the weakest reason first.</summary>
public enum Obstacle
{
    /// <summary>Nothing.</summary>
    None,

    /// <summary>What it waits for has not come.</summary>
    Occasion,

    /// <summary>It takes more money than the attacker has.</summary>
    Means,

    /// <summary>It would cost more than it brings.</summary>
    Cost,

    /// <summary>The settings of the target let nobody reach it.</summary>
    Reach,

    /// <summary>Arbitrageurs answer before anybody sees the price that it makes.</summary>
    Arbitrage,

    /// <summary>The scenario ends before it can succeed.</summary>
    Horizon,
}

/// <summary>A component that acts against the system from an onset on.</summary>
public abstract class Attack : Component
{
    /// <summary>1 where the attack was begun: its mean is the share of paths on which it was tried.</summary>
    [Called("an attack that seems worth it", IsEvent = true)]
    [Bounds(0, 1)] public Lane<Fraction> Engaged { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>What stood in its way when it was last weighed: the number of an
    /// <see cref="Obstacle"/>.</summary>
    [Bounds(0, (int)Kernel.Components.Obstacle.Horizon)] public Lane<Count> Obstacle { get; } = Lane.Output<Count>(0, Over.Final);

    /// <summary>1 where the attacker has got what he came for: its mean is the probability of success. An attack that
    /// does not pay him may still cost its victim.</summary>
    [Called("a successful attack", IsEvent = true)]
    [Bounds(0, 1)] public Lane<Fraction> Success { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Seconds from the start of the scenario to the first tick of the attack; set before
    /// <see cref="Component.Start(in Tick)"/>.</summary>
    public double Onset { get; set; }
}

/// <summary>The rule that every attack applies after its last tick.</summary>
public static class AttackHorizon
{
    /// <summary>Sets the obstacle to <see cref="Obstacle.Horizon"/> where the attack is unfinished and has not
    /// succeeded.</summary>
    /// <remarks>An attack that started too late is unfinished even on a path where a defence happened to stop it,
    /// because the paths on which the defence fails cannot show their loss. An attack that was deterred is
    /// not.</remarks>
    /// <param name="attack">The attack, after its last tick.</param>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="isUnfinished">Paths on which the scenario is too short for the pay-off to arrive.</param>
    public static void Block(Attack attack, int i, Mask isUnfinished)
    {
        ArgumentNullException.ThrowIfNull(attack);
        var isBlocked = isUnfinished & (attack.Success[i] <= 0);
        attack.Obstacle[i] = Vec.Select(isBlocked, (int)Obstacle.Horizon, attack.Obstacle[i]);
    }
}

/// <summary>A disturbance from outside: it turns one dial of one instance over time.</summary>
public abstract class Shock
{
    /// <summary>
    /// What the dial is turned by, <paramref name="seconds"/> after the onset (never called before it).
    /// </summary>
    /// <param name="seconds">Seconds since the onset, at least 0.</param>
    /// <param name="severity">1 is the shock as published, 0 is no shock.</param>
    /// <returns>A multiple for dials that are neutral at 1, an addend for dials that are neutral at 0.</returns>
    public abstract double At(double seconds, double severity);
}

/// <summary>Registers a class as a kind of component.</summary>
/// <param name="name">The kind name in campaign files, in kebab-case.</param>
/// <param name="family">The category, which determines when in a tick the component runs.</param>
[AttributeUsage(AttributeTargets.Class)]
public sealed class ComponentAttribute(string name, Family family) : Attribute
{
    public string Name { get; } = name;

    /// <summary>The category of the component.</summary>
    public Family Family { get; } = family;
}

/// <summary>Names a shock kind, the slot that says whom it strikes, and the dial it turns.</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class ShockAttribute(string name, string slot, string dial) : Attribute
{
    public string Name { get; } = name;

    public string Slot { get; } = slot;

    public string Dial { get; } = dial;
}

/// <summary>Two ways over slots, such as "market" and "pool/market", must lead to one instance.</summary>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true)]
public sealed class SameInstanceAttribute(string one, string other) : Attribute
{
    public string One { get; } = one;

    public string Other { get; } = other;
}

/// <summary>An input that only one instance of its kind may read of another: each books all of it as its own.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class SoleAttribute : Attribute;

/// <summary>An input that means what its reader takes it for only where another output of the same instance is a
/// certain constant.</summary>
/// <param name="port">The other output.</param>
/// <param name="value">The constant.</param>
/// <param name="otherwise">What is wrong with any other instance, and how to mend it: "... which " stands before
/// it.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class RequiresAttribute(string port, double value, string otherwise) : Attribute
{
    public string Otherwise { get; } = otherwise;

    /// <summary>True where a kind has that constant.</summary>
    public bool IsMetBy(ComponentKind kind) => kind.Port(port)?.Initial == value;
}

/// <summary>At least one of these slots must be named: without any the component would do nothing.</summary>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true)]
public sealed class NeedsAttribute(params string[] slots) : Attribute
{
    public IReadOnlyList<string> Slots { get; } = slots;
}

/// <summary>A slot names so many instances at most.</summary>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true)]
public sealed class MostAttribute(string slot, int count) : Attribute
{
    public string Slot { get; } = slot;

    public int Count { get; } = count;
}

/// <summary>The lane holds value of an asset: its change per tick equals what enters minus what leaves.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class HoldsAttribute(string asset) : Attribute
{
    public string Asset { get; } = asset;
}

/// <summary>Value of an asset that entered the component in this tick (may be negative for a net flow).</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class EntersAttribute(string asset) : Attribute
{
    public string Asset { get; } = asset;
}

/// <summary>Value of an asset that left the component in this tick.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class LeavesAttribute(string asset) : Attribute
{
    public string Asset { get; } = asset;
}

/// <summary>The mean of the port is one over things, such as requests, and not over time: a tick counts as much as the
/// port named here has in it. A path without any has no mean and is left out.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class MeanOverAttribute(string port) : Attribute
{
    /// <summary>Property of the lane that counts the things of a tick.</summary>
    public string Port { get; } = port;
}

/// <summary>The port says something about events, and has no value on a path where the port named here counted none:
/// such a path is left out of every statistic. Of several, one that counted suffices.</summary>
/// <remarks>A value at the end asks what was counted at the end, any other what was counted in all ticks.</remarks>
[AttributeUsage(AttributeTargets.Property, AllowMultiple = true)]
public sealed class OnlyWithAttribute(string port) : Attribute
{
    /// <summary>Property of the lane that counts the events: above 0 where there were any.</summary>
    public string Port { get; } = port;

    /// <summary>Row of that lane.</summary>
    public int Row { get; init; }
}

/// <summary>A time at the end of a path that is infinite where another port is above 0 then: what it measures has not
/// ended with the scenario.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class EndlessWithAttribute(string port) : Attribute
{
    /// <summary>Property of the lane that is above 0 while it lasts.</summary>
    public string Port { get; } = port;
}

/// <summary>Money that somebody lost or was made to give up: the story of a path says how much and when.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class HarmAttribute : Attribute
{
    /// <summary>False for what changes hands against somebody's will, or is a part of a loss that is told
    /// too.</summary>
    public bool IsLost { get; init; } = true;
}

/// <summary>Something that is used up in a bad time: money of a fund, depth of a pool. What breaks a system tells which
/// of them went first.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ReserveAttribute : Attribute;

/// <summary>What is pushed here is the wire of a loop: forced sales move the price that forces more of them. A cell
/// that is run again with the wire cut tells what the loop adds to two measures.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class LoopAttribute(string forced, string loss) : Attribute
{
    /// <summary>Property of the measure of what is forced, in dollars.</summary>
    public string Forced { get; } = forced;

    /// <summary>Property of the measure of what is lost by it, in dollars.</summary>
    public string Loss { get; } = loss;
}

/// <summary>The state is exponential with mean 1 whatever has been before, and nobody has seen it: a copy of a path can
/// draw its own, and so another future.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class MemorylessAttribute : Attribute;

/// <summary>What the dial is a multiple of: a parameter, on which it has no effect at 0 or none.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ScalesAttribute(string parameter) : Attribute
{
    /// <summary>Name of the parameter in a campaign file.</summary>
    public string Parameter { get; } = parameter;
}

/// <summary>What people call the measure, where the words of its name do not say it: "value stolen".</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class CalledAttribute(string words) : Attribute
{
    public string Words { get; } = words;

    /// <summary>True for a measure that is 1 once something has happened: its mean is the chance of that.</summary>
    public bool IsEvent { get; init; }
}
