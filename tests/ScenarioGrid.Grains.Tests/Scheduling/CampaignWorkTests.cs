using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Scheduling;

namespace ScenarioGrid.Grains.Tests.Scheduling;

public sealed class CampaignWorkTests
{
    private static readonly MemoryStore s_store = new(TimeProvider.System);

    [Theory]
    [InlineData(1000, 100, 1000, 4, 80)]
    [InlineData(1000, 100, 1, 4, 1)]
    [InlineData(100_000, 1, 1000, 4, 256)]
    [InlineData(1000, 100, 1000, 50, 10)]
    [InlineData(1000, 100, 1000, 4000, 1)]
    [InlineData(1000, 0, 0, 0, 1)]
    public void A_lease_is_8_windows_of_work_but_leaves_half_of_the_cells_to_the_other_workers(
        long cells, long cellPathTicks, long windowPathTicks, int workers, int expected) =>
        Assert.Equal(expected, Work(cells).CellsToLease(cellPathTicks, windowPathTicks, workers));

    [Fact]
    public void Leases_shrink_as_the_cells_run_out()
    {
        var work = Work(256);
        Assert.Equal(32, work.CellsToLease(1, 1000, 4));
        work.Done = 240;
        Assert.Equal(2, work.CellsToLease(1, 1000, 4));
    }

    [Fact]
    public void A_lease_is_late_after_three_times_the_slowest_cells_and_never_before_3_seconds()
    {
        var work = Work(256);
        Assert.Equal(double.MaxValue, work.DueMs(10));
        work.Finished(4, 400);
        Assert.Equal(3000, work.DueMs(1));
        work.Finished(1, 1000);
        Assert.Equal(30_000, work.DueMs(10));
    }

    [Theory]
    [InlineData(2, 60)]
    [InlineData(20, 4)]
    public void The_last_checks_are_awaited_as_long_as_they_keep_pace(int secondsEach, int awaited)
    {
        var (work, time) = (Work(256), new ManualTime());
        work.Finished(1, 1000);
        time.Advance(TimeSpan.FromMinutes(1));
        var second = 0;
        for (; second < 60 && !work.AreChecksLate(time); second++)
        {
            work.Count(new Dictionary<string, long>
            {
                [Counter.Done] = 256, [Counter.Confirmed] = 100 + second / secondsEach,
            });
            work.Asked(isTaken: false, time);
            time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(awaited, second);
    }

    [Fact]
    public void A_shard_that_another_worker_has_begun_meanwhile_is_not_forgotten()
    {
        var work = Work(1000);
        var (first, second) = (work.Shard(0), work.Shard(1));
        work.Current = second;
        work.Exhausted(first);
        Assert.Same(second, work.Current);
        work.Exhausted(second);
        Assert.Null(work.Current);
    }

    [Fact]
    public void A_silo_that_the_store_fails_rests_longer_and_longer_but_never_more_than_30_seconds()
    {
        var (work, time) = (Work(256), new ManualTime());
        foreach (var seconds in new[] { 0.1, 0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 12.8, 25.6, 30, 30 })
        {
            Assert.Equal(seconds, Rest(isStoreDown: true), 1e-6);
        }

        work.Finished(1, 10);
        Assert.Equal(0.1, Rest(isStoreDown: true), 1e-6);

        // A cell that fails may be bad itself: a campaign with many of them must end soon.
        Assert.Equal(0.1, Rest(isStoreDown: false), 1e-6);
        Assert.Equal(0.1, Rest(isStoreDown: false), 1e-6);

        double Rest(bool isStoreDown)
        {
            // Two workers that fail together are one failure.
            work.Rest(isStoreDown, time);
            work.Rest(isStoreDown, time);
            var rest = TimeSpan.FromTicks(work.AskAgainAt - time.GetTimestamp());
            time.Advance(rest);
            return rest.TotalSeconds;
        }
    }

    private static CampaignWork Work(long cells) =>
        new(new CampaignRecord("c", "ann", "1", cells, Priority.Normal, "text", 0), s_store);
}
