using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Testing.Broken;

/// <summary>A component with the stress input that the test shocks target.</summary>
[Component("shock-target", Family.Lending)]
public sealed class ShockTarget : Component
{
    public Lane<Number> Multiplier { get; } = Lane.StressInput<Number>(1);

    public Lane<Number> ObservedMultiplier { get; } = Lane.Output<Number>();

    public override void Step(in Tick tick) => Multiplier.Span.CopyTo(ObservedMultiplier.Span);
}

/// <summary>A shock that satisfies every property.</summary>
[Shock("valid-shock", "target", "multiplier")]
public sealed class ValidShock(ValidShock.Parameters p) : Shock
{
    public sealed record Parameters
    {
        [Bounds(0, 10)] public Quantity<Number> Size { get; init; } = new(2);
    }

    public override double ValueAt(double seconds, double severity) => 1 + severity * p.Size;
}

/// <summary>A shock that targets a stress input that no component has.</summary>
[Shock("broken-stress-input", "target", "noSuchInput")]
public sealed class BrokenStressInput : Shock
{
    public override double ValueAt(double seconds, double severity) => double.NaN;
}

/// <summary>
/// A shock that is active at severity 0, is infinite at its onset, varies between calls, allocates, and ignores its
/// size.
/// </summary>
[Shock("broken-shock", "target", "multiplier")]
public sealed class BrokenShock(BrokenShock.Parameters p) : Shock
{
    private double _calls;

    public sealed record Parameters
    {
        [Bounds(0, 10)] public Quantity<Number> Size { get; init; } = new(2);
    }

    public override double ValueAt(double seconds, double severity) =>
        new[] { 2 + 1 / seconds, p.Size.Value }[0] + (severity != 1 ? ++_calls : 0);
}
