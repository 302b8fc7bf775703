using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Scheduling;

namespace ScenarioGrid.Grains.Tests.Scheduling;

public sealed class WorkerPoolTests
{
    private const int Unlimited = 1000;
    private const long WorkerBytes = 100;

    private int _campaigns;

    [Theory]
    [InlineData(1, "bob", Priority.Low, 1), InlineData(8, "bob", Priority.Low, 4)]
    [InlineData(1, "ann", Priority.High, 1), InlineData(8, "ann", Priority.High, 6)]
    [InlineData(8, "ann", Priority.Normal, 4), InlineData(8, "ann", Priority.Low, 1)]
    [InlineData(1, "ann", Priority.Low, 0)]
    public void A_campaign_gets_its_part_of_a_busy_silo_at_once(
        int workers, string owner, Priority priority, int expected)
    {
        var pool = new WorkerPool(workers, WorkerBytes);
        Assert.Equal(workers, pool.Claim(Join(pool, "ann", Priority.Normal)));

        Assert.Equal(expected, pool.Claim(Join(pool, owner, priority)));
    }

    [Theory]
    [InlineData(50, 2), InlineData(70, 1), InlineData(100, 0)]
    public void An_extra_task_starts_only_if_the_memory_of_all_tasks_fits(long bytes, int expected)
    {
        var pool = new WorkerPool(workers: 4, WorkerBytes);
        Assert.Equal(4, pool.Claim(Join(pool, "ann", Priority.Normal, bytes)));

        Assert.Equal(expected, pool.Claim(Join(pool, "bob", Priority.Normal, bytes)));
    }

    [Theory]
    [InlineData(2, 3, 60, 90), InlineData(1, 2, 30, 80), InlineData(4, 6, 55, 100), InlineData(1, 9, 5, 100)]
    public void A_campaign_with_large_cells_is_not_starved_by_smaller_ones(
        int workers, int owners, long smallBytes, long largeBytes)
    {
        var pool = new WorkerPool(workers, WorkerBytes);
        var running = new Queue<WorkerPool.Share>();
        var small = Enumerable.Range(0, owners).Select(k => Join(pool, $"user{k}", Priority.High, smallBytes)).ToList();
        void StartSmallTasks() =>
            small.ForEach(share => Enumerable.Repeat(share, pool.Claim(share)).ToList().ForEach(running.Enqueue));
        void EndTask()
        {
            StartSmallTasks();
            pool.Release(running.Dequeue(), TimeSpan.FromSeconds(1));
        }

        for (var turn = 0; turn < 20; turn++)
        {
            EndTask();
        }

        var large = Join(pool, "eve", Priority.Low, largeBytes);
        var turns = 0;
        for (; turns < 100 && pool.Claim(large) == 0; turns++)
        {
            EndTask();
        }

        Assert.InRange(turns, 1, 3 * owners);
    }

    [Theory]
    [InlineData("bob", Priority.Normal, 1, 1), InlineData("bob", Priority.Normal, 40, 0)]
    [InlineData("eve", Priority.High, 1, 1), InlineData("eve", Priority.Normal, 1, 0)]
    public void Only_a_small_task_of_another_owner_or_a_higher_priority_overtakes_one_that_waits_for_memory(
        string owner, Priority priority, long bytes, int expected)
    {
        var pool = new WorkerPool(workers: 2, WorkerBytes);
        Assert.Equal(2, pool.Claim(Join(pool, "ann", Priority.Normal, bytes: 60)));
        Assert.Equal(0, pool.Claim(Join(pool, "eve", Priority.Normal, bytes: 90)));

        Assert.Equal(expected, pool.Claim(Join(pool, owner, priority, bytes)));
    }

    [Fact]
    public void A_task_that_its_owner_has_overtaken_starts_once_its_memory_is_free()
    {
        var pool = new WorkerPool(workers: 2, WorkerBytes);
        var ann = Join(pool, "ann", Priority.Normal, bytes: 60);
        Assert.Equal(2, pool.Claim(ann));
        var large = Join(pool, "eve", Priority.Normal, bytes: 90);
        Assert.Equal(1, pool.Claim(Join(pool, "eve", Priority.High, bytes: 1)));

        pool.Release(ann, TimeSpan.FromSeconds(1));

        Assert.Equal(1, pool.Claim(large));
    }

    [Fact]
    public void Every_owner_gets_a_task_even_if_there_are_more_owners_than_workers()
    {
        var pool = new WorkerPool(workers: 2, WorkerBytes);

        var tasks = Enumerable.Range(0, 6).Select(owner => pool.Claim(Join(pool, $"user{owner}", Priority.Low)));

        Assert.Equal([2, 1, 1, 1, 1, 1], tasks);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(1, 8), InlineData(2, 8), InlineData(8, 8), InlineData(8, 7), InlineData(3, 3), InlineData(32, 8)]
    public void An_owner_cannot_take_more_than_half_by_submitting_many_urgent_campaigns(int workers, int campaigns)
    {
        const int Turns = 4000;
        var pool = new WorkerPool(workers, WorkerBytes);
        var single = Join(pool, "bob", Priority.Low);
        WorkerPool.Share[] shares =
            [single, .. Enumerable.Range(0, campaigns).Select(_ => Join(pool, "ann", Priority.High))];
        var running = new Queue<WorkerPool.Share>();
        var finished = new List<WorkerPool.Share>();
        while (finished.Count < Turns)
        {
            foreach (var share in shares)
            {
                Enumerable.Repeat(share, pool.Claim(share)).ToList().ForEach(running.Enqueue);
                pool.SetDemand(share, Unlimited);
            }

            finished.Add(running.Dequeue());
            pool.Release(finished[^1], TimeSpan.FromSeconds(1));
        }

        Assert.InRange(finished.Count(share => share == single) / (double)Turns, 0.4, 0.6);
    }

    [Fact]
    public void The_status_has_one_line_per_worker_and_names_every_task()
    {
        var silo = new LocalSilo("silo", workers: 2, engine: "1", new SiloFence(), new ManualTime());
        silo.ReportProgress(assignment: 7, "a cell 1");
        Assert.Equal(["a cell 1", SiloSummary.Idle], silo.Summarise(storeNowMs: 0).Slots);

        silo.ReportProgress(assignment: 8, "a cell 2");
        silo.ReportProgress(assignment: 9, "b cell 1");

        Assert.Equal(["a cell 1, b cell 1", "a cell 2"], silo.Summarise(storeNowMs: 0).Slots);
        Assert.Equal(2, silo.BusyWorkers);
    }

    private WorkerPool.Share Join(WorkerPool pool, string owner, Priority priority, long bytes = 1)
    {
        var id = $"job{++_campaigns}";
        var campaign = new CampaignRecord(id, owner, Engine: "1", Unlimited, priority, id, SubmittedMs: _campaigns)
        {
            Size = new CellSize(PathTicks: 20, SlicePathTicks: 1, ResultBytes: 1, bytes),
        };
        var share = pool.Join(campaign, new WakeSignal(TimeProvider.System));
        pool.SetDemand(share, Unlimited);
        return share;
    }
}
