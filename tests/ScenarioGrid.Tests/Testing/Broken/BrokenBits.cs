using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Testing.Broken;

/// <summary>A component with a static counter, so a second run continues where the first ended.</summary>
[Component("broken-shared-state", Family.Lending)]
public sealed class BrokenSharedState : Component
{
    private static double StepCount;

    public Lane<Number> Count { get; } = Lane.Output<Number>();

    public override void Step(in Tick tick) => Count.Span.Fill(++StepCount);
}

/// <summary>A component that identifies paths by their index in the block instead of their number.</summary>
[Component("broken-block-split", Family.Lending)]
public sealed class BrokenBlockSplit : Component
{
    public Lane<Number> IndexInBlock { get; } = Lane.Output<Number>();

    public override void Step(in Tick tick)
    {
        for (var path = 0; path < tick.Paths; path++)
        {
            IndexInBlock.Span[path] = path;
        }
    }
}

/// <summary>A component that keeps state outside its lanes, which a checkpoint loses.</summary>
[Component("broken-checkpoint", Family.Lending)]
public sealed class BrokenCheckpoint : Component
{
    private double _total;

    public Lane<Number> Total { get; } = Lane.Output<Number>();

    public override void Start(in Tick tick) => _total = 0;

    public override void Step(in Tick tick)
    {
        _total += tick.Seconds;
        Total.Span.Fill(_total);
    }
}

/// <summary>A component whose Start adds to the initial balance instead of setting it.</summary>
[Component("broken-start", Family.Lending)]
public sealed class BrokenStart : Component
{
    public Lane<Usd> Held { get; } = Lane.Output<Usd>();

    public override void Start(in Tick tick)
    {
        for (var i = 0; i < tick.Vectors; i++)
        {
            Held[i] += 1000.0;
        }
    }

    public override void Step(in Tick tick)
    {
    }
}

/// <summary>A component that skips a whole vector if a random condition holds on any one of its paths.</summary>
[Component("broken-neighbours", Family.Lending)]
public sealed class BrokenNeighbours : Component
{
    public Lane<Number> Sum { get; } = Lane.Output<Number>();

    public override void Step(in Tick tick)
    {
        for (var i = 0; i < tick.Vectors; i++)
        {
            var uniform = tick.Uniform(0, i);
            if (!(uniform < 0.1).Any)
            {
                Sum[i] += uniform;
            }
        }
    }
}

/// <summary>A component that updates all paths of a vector if the input of any one of them is high.</summary>
[Component("broken-path-mixing", Family.Lending)]
public sealed class BrokenPathMixing : Component
{
    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("market.price");

    public Lane<UsdPerToken> Last { get; } = Lane.Output<UsdPerToken>();

    public override void Step(in Tick tick)
    {
        for (var i = 0; i < tick.Vectors; i++)
        {
            if ((Price[i] > 20_000.0).Any)
            {
                Last[i] = Price[i];
            }
        }
    }
}
