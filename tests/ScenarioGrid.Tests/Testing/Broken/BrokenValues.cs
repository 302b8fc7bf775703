using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Testing.Broken;

/// <summary>A component that divides by a flow that is usually 0.</summary>
[Component("broken-division", Family.Lending)]
public sealed class BrokenDivision : Component
{
    public Lane<Usd> Flow { get; } = Lane.Inbox<Usd>();

    public Lane<Number> Inverse { get; } = Lane.Output<Number>();

    public override void Step(in Tick tick)
    {
        for (var i = 0; i < tick.Vectors; i++)
        {
            Inverse[i] = 1.0 / Flow[i];
        }
    }
}

/// <summary>A component that publishes a share that can exceed 1.</summary>
[Component("broken-bounds", Family.Lending)]
public sealed class BrokenBounds : Component
{
    [Bounds(0, 1)] public Lane<Fraction> Share { get; } = Lane.Output<Fraction>();

    public override void Step(in Tick tick)
    {
        for (var i = 0; i < tick.Vectors; i++)
        {
            Share[i] = 1.001 * tick.Uniform(0, i);
        }
    }
}

/// <summary>A component that pays out slightly more than it reports.</summary>
[Component("broken-conservation", Family.Lending)]
public sealed class BrokenConservation : Component
{
    [Balance("usd")] public Lane<Usd> Held { get; } = Lane.State<Usd>(1e6);

    [Outflow("usd")] public Lane<Usd> Paid { get; } = Lane.Output<Usd>();

    public override void Step(in Tick tick)
    {
        for (var i = 0; i < tick.Vectors; i++)
        {
            Paid[i] = 0.01 * Held[i] * tick.Uniform(0, i);
            Held[i] -= Paid[i] * (1 + 1e-6);
        }
    }
}

/// <summary>A component that allocates an array in every tick.</summary>
[Component("broken-allocation", Family.Lending)]
public sealed class BrokenAllocation : Component
{
    public Lane<Number> Sum { get; } = Lane.Output<Number>();

    public override void Step(in Tick tick) => new double[tick.Paths].CopyTo(Sum.Span);
}

/// <summary>A component with an unused parameter and two equivalent choices.</summary>
[Component("broken-parameters", Family.Lending)]
public sealed class BrokenParameters(BrokenParameters.Parameters p) : Component
{
    public enum Rule
    {
        Doubles,
        Trebles,
        AlsoTrebles,
    }

    public sealed record Parameters
    {
        [Bounds(0, 1)] public Quantity<Fraction> Rate { get; init; } = new(0.5);

        public Rule Policy { get; init; }
    }

    public Lane<Number> Factor { get; } = Lane.Output<Number>();

    public override void Step(in Tick tick) => Factor.Span.Fill(p.Policy == Rule.Doubles ? 2 : 3);
}
