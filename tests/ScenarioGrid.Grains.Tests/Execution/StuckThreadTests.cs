using System.Collections.Concurrent;
using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Grains.Tests.Execution;

/// <summary>Tests of a worker whose compute thread hangs.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class StuckThreadTests
{
    private static readonly string Text = ReferenceCampaign.Text(paths: 16, skipIdle: false)
        .Replace("horizon: 600000s", "horizon: 6000s", StringComparison.Ordinal)
        .Replace("    pool:", "    hanging: {kind: test-hanging}\n    pool:", StringComparison.Ordinal)
        + "\nsweep:\n  hanging.level: {from: 1, to: 8, steps: 8}\n";

    [Fact]
    public async Task The_instances_of_an_abandoned_thread_are_not_reused()
    {
        await using var cluster = await TestCluster.Start(silos: 1, sliceTimeout: TimeSpan.FromSeconds(3));
        try
        {
            var (status, results) = await cluster.Run(new CampaignSubmission(Text, BlockPaths: 64, Id: "job"));
            Assert.Equal((8, 8, 1), (status.Cells, status.Done, status.Failed));
            var error = results.Single(r => r.Cell == 1).Error;
            Assert.Contains("did not finish within 3 s", error, StringComparison.Ordinal);

            // Each attempt at the hanging cell blocks one instance, whose memory no later cell has written.
            Assert.Equal(TaskFailures.MaxErrors, HangingComponent.Blocked.Count);
            Assert.All(HangingComponent.Blocked, component => Assert.Equal(2, component.Value.Span[0]));
        }
        finally
        {
            HangingComponent.Release.Set();
        }
    }
}

/// <summary>A component that hangs in the second cell until it is released.</summary>
[Component("test-hanging", Family.Bonds)]
public sealed class HangingComponent(HangingComponent.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>A swept value that identifies the cell.</summary>
        [Bounds(0, 100)]
        public Quantity<Number> Level { get; init; } = new(1);
    }

    /// <summary>The event that releases the hanging threads.</summary>
    public static ManualResetEventSlim Release { get; } = new();

    /// <summary>The components in which a thread hangs.</summary>
    public static ConcurrentBag<HangingComponent> Blocked { get; } = [];

    public Lane<Number> Value { get; } = Lane.Output<Number>(0, Aggregation.Final);

    public override void Step(in Tick tick)
    {
        Value.Span.Fill(p.Level.Value);
        if (p.Level.Value == 2)
        {
            Blocked.Add(this);
            Release.Wait();
        }
    }
}
