using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Scheduling;

namespace ScenarioGrid.Grains.Tests.Scheduling;

public sealed class CampaignWorkTests
{
    private static readonly MemoryStore Store = new(TimeProvider.System);

    [Theory]
    [InlineData(1000, 100, 1000, 4, 80)]
    [InlineData(1000, 100, 1, 4, 1)]
    [InlineData(100_000, 1, 1000, 4, 256)]
    [InlineData(1000, 100, 1000, 50, 10)]
    [InlineData(1000, 100, 1000, 4000, 1)]
    [InlineData(1000, 0, 0, 0, 1)]
    public void A_lease_covers_8_time_slices_but_leaves_at_least_half_of_the_cells_unleased(
        long cells, long cellPathTicks, long slicePathTicks, int workers, int expected) =>
        Assert.Equal(expected, CreateWork(cells).ComputeLeaseSize(cellPathTicks, slicePathTicks, workers));

    [Fact]
    public void Leases_shrink_as_the_cells_run_out()
    {
        var work = CreateWork(cells: 256);
        Assert.Equal(32, work.ComputeLeaseSize(cellPathTicks: 1, slicePathTicks: 1000, workers: 4));
        work.Done = 240;
        Assert.Equal(2, work.ComputeLeaseSize(cellPathTicks: 1, slicePathTicks: 1000, workers: 4));
    }

    [Fact]
    public void The_deadline_is_three_times_the_slowest_recent_cell_and_at_least_3_seconds()
    {
        var work = CreateWork(cells: 256);
        Assert.Equal(double.MaxValue, work.EstimateDeadlineMs(cells: 10));
        work.RecordFinished(cells: 4, milliseconds: 400);
        Assert.Equal(3000, work.EstimateDeadlineMs(cells: 1));
        work.RecordFinished(cells: 1, milliseconds: 1000);
        Assert.Equal(30_000, work.EstimateDeadlineMs(cells: 10));
    }

    [Theory]
    [InlineData(2, 60)]
    [InlineData(20, 4)]
    public void Final_verification_is_awaited_as_long_as_it_makes_timely_progress(
        int secondsPerVerification, int expectedWaitSeconds)
    {
        var work = CreateWork(cells: 256);
        var time = new ManualTime();
        work.RecordFinished(cells: 1, milliseconds: 1000);
        time.Advance(TimeSpan.FromMinutes(1));
        var second = 0;
        for (; second < 60 && !work.IsVerificationOverdue(time); second++)
        {
            work.UpdateCounters(new Dictionary<string, long>
            {
                [CounterNames.Done] = 256,
                [CounterNames.Confirmed] = 100 + second / secondsPerVerification,
            });
            work.RecordRequest(isTaken: false, time);
            time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(expectedWaitSeconds, second);
    }

    [Fact]
    public void Exhausting_an_old_shard_does_not_clear_the_current_shard()
    {
        var work = CreateWork(cells: 1000);
        var first = work.OpenShard(0);
        var second = work.OpenShard(1);
        work.CurrentShard = second;
        work.MarkExhausted(first);
        Assert.Same(second, work.CurrentShard);
        work.MarkExhausted(second);
        Assert.Null(work.CurrentShard);
    }

    [Fact]
    public void The_pause_after_store_failures_doubles_up_to_30_seconds()
    {
        var work = CreateWork(cells: 256);
        var time = new ManualTime();
        foreach (var seconds in new[] { 0.1, 0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 12.8, 25.6, 30, 30 })
        {
            Assert.Equal(seconds, MeasurePause(isStoreDown: true), 1e-6);
        }

        work.RecordFinished(cells: 1, milliseconds: 10);
        Assert.Equal(0.1, MeasurePause(isStoreDown: true), 1e-6);

        // A failing cell may itself be at fault. The pause stays short so that a campaign with many of them ends soon.
        Assert.Equal(0.1, MeasurePause(isStoreDown: false), 1e-6);
        Assert.Equal(0.1, MeasurePause(isStoreDown: false), 1e-6);

        double MeasurePause(bool isStoreDown)
        {
            // Two workers that fail at the same time count as one failure.
            work.BackOff(isStoreDown, time);
            work.BackOff(isStoreDown, time);
            var pause = TimeSpan.FromTicks(work.NextRequestAt - time.GetTimestamp());
            time.Advance(pause);
            return pause.TotalSeconds;
        }
    }

    private static CampaignWork CreateWork(long cells) =>
        new(new CampaignRecord("job", "ann", Engine: "1", cells, Priority.Normal, "hash", SubmittedMs: 0), Store);
}
