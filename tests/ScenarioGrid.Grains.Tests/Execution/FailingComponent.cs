using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Grains.Tests.Execution;

/// <summary>A component that fails on path 5 of one cell, from tick 7 onwards.</summary>
[Component("test-bomb", Family.Bonds)]
public sealed class FailingComponent(FailingComponent.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>A swept value that identifies the cell.</summary>
        [Bounds(0, 100)]
        public Quantity<Number> Level { get; init; } = new(1);

        /// <summary>The value of <see cref="Level"/> in the cell that fails.</summary>
        [Bounds(0, 100)]
        public Quantity<Number> Cell { get; init; } = new(3);

        /// <summary>True to throw an exception instead of writing NaN.</summary>
        public bool Throws { get; init; }
    }

    public Lane<Number> Value { get; } = Lane.Output<Number>(0, Aggregation.Final);

    public override void Step(in Tick tick)
    {
        for (var path = 0; path < tick.Paths; path++)
        {
            var fails = p.Level == p.Cell && tick.Index >= 7 && tick.FirstPath + path == 5;
            if (fails && p.Throws)
            {
                throw new InvalidOperationException("bomb");
            }

            Value.Span[path] = fails ? double.NaN : p.Level.Value;
        }
    }
}
