using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Models;

namespace ScenarioGrid.Grains.Tests.JobStore;

public sealed class ResultSampleTests
{
    private const string Bridge = """
        version: 1
        campaign: bridge
        paths: 16
        scenario:
          horizon: 6h
          tick: 30m
          instances:
            bridge: {kind: multisig-bridge, tvl: 60M USD, outflow: 1M USD/d, limit: token-bucket, bucketRate: 24M USD/d}
          stress:
            - {at: 1h, shock: key-compromise, target: bridge}
        sweep:
          bridge.bucketCapacity: {from: 2M USD, to: 30M USD, steps: 20}
          bridge.detectionTime: {from: 10m, to: 100m, steps: 20}
        limits:
          - bridge.stolen.mean < 16M USD
        """;

    [Fact]
    public void The_measured_size_covers_the_stored_results_and_is_far_below_the_estimate()
    {
        var plan = CreatePlan(Bridge);
        var batches = CellRunner.Run(plan).Select(result => result.ToBytes()).Chunk(16);
        var storedBytes = batches.Sum(batch => PackedResults.Pack(batch).Length) / plan.Cells.Count;

        var measuredBytes = ResultSample.MeasureBytes(plan, new SteppingClock(0))!.Value;

        Assert.InRange(measuredBytes, storedBytes, 2 * storedBytes);
        Assert.InRange(measuredBytes, 0, CellSize.From(plan).ResultBytes / 3);
    }

    [Fact]
    public void A_campaign_with_slow_cells_is_not_simulated_for_its_admission()
    {
        var slow = Bridge.Replace("paths: 16", "paths: 1024").Replace("6h", "365d").Replace("tick: 30m", "tick: 1m");

        Assert.Null(ResultSample.MeasureBytes(CreatePlan(slow), new SteppingClock(0)));
    }

    [Fact]
    public void A_sample_that_outlasts_its_time_is_abandoned()
    {
        var time = new SteppingClock(secondsPerReading: 1);

        Assert.Null(ResultSample.MeasureBytes(CreatePlan(Bridge), time));
    }

    [Theory]
    [InlineData(10, 5000)]
    [InlineData(1000, 550)]
    public void The_reservation_follows_the_stored_results_once_they_fill_a_shard(long done, long expectedBytes)
    {
        var counters = new Dictionary<string, long>
        {
            [CounterNames.Done] = done, [CounterNames.ResultBytes] = 400 * done,
        };

        Assert.Equal(expectedBytes, new CellSize(1, 1, ResultBytes: 5000).WithStoredResults(counters).ResultBytes);
    }

    private static ScenarioPlan CreatePlan(string text) =>
        new(CampaignFile.Read(text, BuiltInComponents.Catalog, new DiagnosticBag())!);

    private sealed class SteppingClock(long secondsPerReading) : TimeProvider
    {
        private long _seconds;

        public override long TimestampFrequency => 1;

        public override long GetTimestamp() => _seconds += secondsPerReading;
    }
}
