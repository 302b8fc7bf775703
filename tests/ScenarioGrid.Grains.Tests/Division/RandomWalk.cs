using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Grains.Tests.Division;

/// <summary>An inexpensive component whose paths all differ, and which can fail on chosen paths.</summary>
[Component("test-walk", Family.Bonds)]
public sealed class RandomWalk(RandomWalk.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>The largest step.</summary>
        [Bounds(0, 100)]
        public Quantity<Number> Scale { get; init; } = new(1);

        /// <summary>The lowest failing path. Every hundredth path after it fails too, and earlier.</summary>
        [Bounds(0, 1e6)]
        public Quantity<Number> FailsFrom { get; init; } = new(1e6);

        /// <summary>The lowest scale at which paths fail.</summary>
        [Bounds(0, 100)]
        public Quantity<Number> FailingScale { get; init; } = new(0);
    }

    public Lane<Number> Value { get; } = Lane.Output<Number>(0, Aggregation.Final);

    public override void Step(in Tick tick)
    {
        if (tick.Index % 64 != 0)
        {
            return;
        }

        for (var vector = 0; vector < tick.Vectors; vector++)
        {
            var steps = tick.Uniform(0, vector);
            for (var lane = 0; lane < Vec.Width; lane++)
            {
                var path = vector * Vec.Width + lane;
                Value.Span[path] += Fails(tick.FirstPath + path, tick.Index) ? double.NaN : p.Scale.Value * steps[lane];
            }
        }
    }

    private bool Fails(int path, int tick) => p.Scale.Value >= p.FailingScale.Value
        && (path - p.FailsFrom.Value) is >= 0 and var distance
        && distance % 100 == 0 && (distance > 0 || tick > 0);

    /// <summary>Returns a campaign with one cell of this component.</summary>
    /// <param name="paths">The number of paths.</param>
    /// <param name="ticks">The number of ticks.</param>
    /// <param name="parameters">Further parameters, each after a comma.</param>
    /// <param name="lines">Further top-level keys.</param>
    public static string CreateCampaign(int paths, int ticks, string parameters = "", string lines = "") => $$"""
        version: 1
        campaign: walk
        seed: 5
        paths: {{paths}}
        scenario:
          horizon: {{ticks}}m
          tick: 1m
          instances:
            walk: {kind: test-walk{{parameters}}}
        objectives:
          distance: minimise walk.value.p99
        {{lines}}
        """;
}
