using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Tests of how faults affect a cell's result.</summary>
public class CellRunnerTests
{
    private static readonly ComponentCatalog Catalog = new(typeof(CellRunnerTests).Assembly);

    [Theory]
    [InlineData(8)]
    [InlineData(64)]
    [InlineData(128)]
    public void A_fault_gives_the_same_result_for_every_block_size(int blockPaths)
    {
        var result = Run("{path: 70, from: 5, to: 99}", paths: 100, blockPaths);
        var reference = Run("{path: 70, from: 5, to: 99}", paths: 100, blockPaths: 128);
        Assert.StartsWith("numeric-fault: glitch.highest at path 70, time 5", result.Error, StringComparison.Ordinal);
        Assert.Equal(CellResult.Hash([reference]), CellResult.Hash([result]));
    }

    [Fact]
    public void A_fault_on_a_padding_path_does_not_fail_the_cell()
    {
        Assert.Null(Run("{path: 6, from: 5, to: 99}", paths: 5, blockPaths: 64).Error);
        Assert.NotNull(Run("{path: 4, from: 5, to: 99}", paths: 5, blockPaths: 64).Error);
    }

    [Fact]
    public void A_NaN_that_lasts_one_tick_is_detected_through_a_maximum() =>
        Assert.Contains("numeric-fault: glitch.highest at path 3",
            Run("{path: 3, from: 5, to: 5}", paths: 8, blockPaths: 8).Error, StringComparison.Ordinal);

    [Fact]
    public void Integer_parameters_stay_integers_in_grids_and_sampled_designs()
    {
        var problems = new DiagnosticBag();
        Assert.Null(CampaignFile.Read(Text("{path: 1, from: 5, to: 5}", 8)
            + "sweep:\n  glitch.path: {from: 1, to: 10, steps: 5}\n", Catalog, problems));
        Assert.Contains("5 steps give fractional levels; use steps: 10 to include every integer",
            problems.ToString(), StringComparison.Ordinal);

        var sampled = Read(Text("{path: 1, from: 5, to: 5}", 8)
            + "sweep:\n  glitch.path: {from: 1, to: 10, steps: 10}\n  sample: {design: sobol, points: 9}\n");
        var cells = new ScenarioPlan(sampled).Cells;
        var settings = Enumerable.Range(0, 9).Select(c => cells.Settings(c)[0]).ToList();
        Assert.All(settings, s => Assert.Equal(s, Math.Round(s)));
        Assert.Equal(9, Enumerable.Range(1, 10).Select(n => (double)n).Intersect(settings).Count());
    }

    private static CellResult Run(string glitch, int paths, int blockPaths)
    {
        var plan = new ScenarioPlan(Read(Text(glitch, paths)), blockPaths);
        var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), [0]);
        runner.Advance(long.MaxValue / 2);
        return Assert.Single(runner.TakeResults());
    }

    private static string Text(string glitch, int paths) => $$"""
        version: 1
        campaign: faults
        paths: {{paths}}
        scenario:
          horizon: 20s
          tick: 1s
          instances:
            glitch: {kind: test-glitch, {{glitch[1..]}}

        """;

    private static Campaign Read(string text)
    {
        var problems = new DiagnosticBag();
        return CampaignFile.Read(text, Catalog, problems) ?? throw new InvalidOperationException(problems.ToString());
    }
}

/// <summary>A component that outputs NaN on one path for a range of ticks.</summary>
[Component("test-glitch", Family.Bonds)]
public sealed class TestGlitch(TestGlitch.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>The path.</summary>
        [Bounds(0, 1e6, IsInteger = true)] public Quantity<Count> Path { get; init; }

        /// <summary>First tick.</summary>
        [Bounds(0, 1e6, IsInteger = true)] public Quantity<Count> From { get; init; }

        /// <summary>Last tick.</summary>
        [Bounds(0, 1e6, IsInteger = true)] public Quantity<Count> To { get; init; }
    }

    /// <summary>The value, measured at the last tick.</summary>
    public Lane<Number> Value { get; } = Lane.Output<Number>(0, Aggregation.Final);

    /// <summary>The value, measured as its maximum over all ticks.</summary>
    public Lane<Number> Highest { get; } = Lane.Output<Number>(0, Aggregation.Max);

    public override void Step(in Tick tick)
    {
        for (var path = 0; path < tick.Paths; path++)
        {
            var isFaulty = tick.FirstPath + path == p.Path.Value && tick.Index >= p.From && tick.Index <= p.To;
            Value.Span[path] = isFaulty ? double.NaN : tick.Index;
            Highest.Span[path] = Value.Span[path];
        }
    }
}
