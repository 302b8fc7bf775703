using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Testing.Broken;

/// <summary>
/// A USD balance that satisfies every property. It is the control for the broken components in this folder.
/// </summary>
[Component("valid-component", Family.Lending)]
public sealed class ValidComponent(ValidComponent.Parameters p) : Component
{
    public sealed record Parameters
    {
        [Bounds(0, 1e6)] public Quantity<Usd> OpeningBalance { get; init; } = new(1000);

        [RiskTerm(Looser.Higher)]
        [Bounds(0, 100)] public Quantity<PerYear> MaxPayoutRate { get; init; } = new(10);
    }

    [Inflow("usd")] public Lane<Usd> Deposits { get; } = Lane.Inbox<Usd>();

    [Balance("usd"), Bounds(0, double.MaxValue)] public Lane<Usd> Held { get; } = Lane.Output<Usd>();

    [Outflow("usd")] public Lane<Usd> Payments { get; } = Lane.Output<Usd>();

    public override void Start(in Tick tick) => Held.Span.Fill(p.OpeningBalance);

    public override void Step(in Tick tick)
    {
        for (var i = 0; i < tick.Vectors; i++)
        {
            Payments[i] = Held[i] * (p.MaxPayoutRate * tick.Years) * tick.PathUniform(0, i);
            Held[i] += Deposits[i] - Payments[i];
        }
    }
}
