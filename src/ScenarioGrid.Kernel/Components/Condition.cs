using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>The ports through which a provider states its condition to the instances that depend on it.</summary>
/// <remarks>
/// The provider combines all causes, such as a pause, a halt of its chain, an outage of its host, a limit or a theft,
/// and sets the ports in every step. It leaves alone those that do not apply to it. Consumers require these ports, so a
/// kind without this part is rejected instead of being taken as healthy.
/// </remarks>
public sealed class Condition : Part
{
    /// <summary>False while the instance is paused or stopped, whatever the cause.</summary>
    public FlagLane IsOperating { get; } = FlagLane.Output(true);

    /// <summary>True once the instance has begun a pause that never ends.</summary>
    public FlagLane IsClosed { get; } = FlagLane.Output();

    /// <summary>Share of its users' requests that the instance can serve while it operates.</summary>
    [Bounds(0, 1)] public Lane<Fraction> ServedShare { get; } = Lane.Output<Fraction>(1);

    /// <summary>Time until a request made now is complete and final.</summary>
    [Bounds(0)] public Lane<Second> ServiceDelay { get; } = Lane.Output<Second>();

    /// <summary>Value that users can sell within 1 % of the price, or 0 if the instance is no place to trade.</summary>
    [Bounds(0)] public Lane<Usd> ServiceDepth { get; } = Lane.Output<Usd>();

    /// <summary>Share of its users' claims that the instance still holds, even if a loss is not yet known.</summary>
    [Bounds(0, 1)] public Lane<Fraction> HeldShare { get; } = Lane.Output<Fraction>(1);
}
