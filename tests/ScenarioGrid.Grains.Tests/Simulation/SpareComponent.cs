using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>A component whose parameter is swept only to create many cells.</summary>
[Component("test-spare", Family.Bonds)]
public sealed class SpareComponent(SpareComponent.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>A swept value that identifies the cell.</summary>
        [Bounds(0, 10_000)]
        public Quantity<Number> Level { get; init; } = new(1);
    }

    public Lane<Number> Value { get; } = Lane.Output<Number>(0, Aggregation.Final);

    public override void Step(in Tick tick) => Value.Span.Fill(p.Level.Value);
}
