using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>The short cuts of a sweep, against simulations and estimates that take none.</summary>
public class CaseTurnsTests
{
    private const string Bridge = """
        version: 1
        campaign: bridge-peer
        paths: 16
        scenario:
          horizon: 6h
          tick: 30m
          instances:
            bridge: {kind: multisig-bridge, tvl: 60M USD, outflow: 1M USD/d, immutable: true,
                     limit: token-bucket, bucketRate: 24M USD/d, detectionTime: 30m, pauseTime: none}
          stress:
            - {name: keys, at: 1h, shock: key-compromise, target: bridge}
            - {name: rush, at: 1h, shock: bridge-run, bridge: bridge, multiple: 120, for: 4h}
          cases: {theft: [keys], busy-day: [rush]}
        sweep:
          bridge.bucketCapacity: {from: 2M USD, to: 30M USD, steps: 2}
          bridge.bucketRate: {from: 5M USD/d, to: 50M USD/d, steps: 2}
          bridge.detectionTime: {from: 10m, to: 100m, steps: 2}
        limits:
          - bridge.stolen.mean in theft < 16M USD
          - bridge.delayMax.mean in busy-day < 7h
        """;

    /// <summary>The figures come from a separate model of the bridge in Numba, on the same random numbers.</summary>
    [Fact]
    public void The_theft_and_its_bounds_equal_those_of_an_independent_model()
    {
        var campaign = TestCampaigns.Parse(Bridge);

        var stolen = CellRunner.Run(new ScenarioPlan(campaign), [2])[0].GetBaseCriteria(campaign)[0];

        Assert.Equal(2_633_069.483, stolen.Value, tolerance: 0.01);
        Assert.Equal(2_491_089.363, stolen.Low, tolerance: 0.01);
        Assert.Equal(15_985_781.896, stolen.High, tolerance: 0.01);
    }

    [Theory]
    [InlineData(2, 1)]
    [InlineData(5, 100)]
    [InlineData(5, 1_000_000)]
    public void Cases_that_share_instances_give_the_bits_of_separate_ones(int cases, long pathTicksPerSlice)
    {
        var names = Enumerable.Range(2, cases - 2).Select(i => $", c{i}: [{(i % 2 == 0 ? "keys, rush" : "rush")}]");
        var text = Bridge.Replace("[rush]}", $"[rush]{string.Concat(names)}}}", StringComparison.Ordinal);
        var plan = new ScenarioPlan(TestCampaigns.Parse(text) with { Paths = 20 }, blockPaths: 16);
        var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), [2, 7]);

        while (!runner.IsDone)
        {
            runner.Advance(pathTicksPerSlice);
        }

        foreach (var result in runner.TakeResults())
        {
            var values = PathTrace.ComputeValues(plan, result.Cell);
            var expected = new CaseEstimator(plan, plan.Cells.Settings(result.Cell), values).EvaluateAll(paths: 20);
            Assert.Equal(expected, result.Estimates);
        }

        Assert.Equal(2 * 24 * plan.Campaign.Ticks, runner.PathTicks);
    }

    [Fact]
    public void The_gamma_quantile_has_the_bits_of_a_plain_bisection()
    {
        var random = new Random(1);
        for (var draw = 0; draw < 2000; draw++)
        {
            var shape = draw == 0 ? 1 : Math.Exp(Math.Log(TailMean.LargeShape) * random.NextDouble());
            var root = 1 - 1 / (9 * shape) + Estimate.Z / (3 * Math.Sqrt(shape));
            var low = 0.99 * (shape * root * root * root);
            var high = 1.01 * (shape * root * root * root);
            for (var step = 0; step < 32; step++)
            {
                var middle = (low + high) / 2;
                var isBelow = IncompleteGamma.Lower(shape, middle) < Estimate.OneSidedLevel;
                low = isBelow ? middle : low;
                high = isBelow ? high : middle;
            }

            Assert.Equal((shape, high), (shape, TailMean.GetGammaQuantile(shape)));
        }
    }
}
