using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Grains.Tests.Execution;

/// <summary>Breaks on one path at one tick in one cell.</summary>
[Component("test-bomb", Family.Bonds)]
public sealed class TestBomb(TestBomb.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>Level of the cell.</summary>
        [Bounds(0, 100)]
        public Quantity<Number> Level { get; init; } = new(1);

        /// <summary>Level at which it breaks.</summary>
        [Bounds(0, 100)]
        public Quantity<Number> Cell { get; init; } = new(3);

        /// <summary>Throws instead of writing what is no number.</summary>
        public bool Throws { get; init; }
    }

    public Lane<Number> Value { get; } = Lane.Output<Number>(0, Over.Final);

    public override void Step(in Tick tick)
    {
        for (var path = 0; path < tick.Paths; path++)
        {
            var breaks = p.Level == p.Cell && tick.Index >= 7 && tick.FirstPath + path == 5;
            if (breaks && p.Throws)
            {
                throw new InvalidOperationException("bomb");
            }

            Value.Span[path] = breaks ? double.NaN : p.Level.Value;
        }
    }
}
