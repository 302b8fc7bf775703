using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Tests.JobStore;

namespace ScenarioGrid.Grains.Tests.Coordination;

/// <summary>Tests of the rules by which a coordinator gives tasks to the silos ann, bob and cid.</summary>
public sealed class AssignmentTests
{
    private readonly JobStoreFixture _grid = new();

    [Fact]
    public async Task The_third_silo_death_quarantines_a_cell_and_after_the_second_suspects_run_one_at_a_time()
    {
        var coordinator = await Start(cells: 3);
        Assert.Equal(3, (await coordinator.Take("ann", free: 4)).Length);
        _grid.Runtime.Dead.Add("ann");
        Assert.Equal(3, (await coordinator.Take("dan", free: 4)).Length);
        _grid.Runtime.Dead.Add("dan");
        await coordinator.Finish("bob", Assert.Single(await coordinator.Take("bob", free: 4)));
        Assert.Single(await coordinator.Take("bob", free: 4));
        _grid.Runtime.Dead.Add("bob");

        var last = Assert.Single(await coordinator.Take("cid", free: 4));
        Assert.Equal([2], last.Cells);
        Assert.Equal([1], coordinator.Ledger[0].Record.Quarantined.Indices);
    }

    [Fact]
    public async Task The_tasks_of_a_silent_silo_are_taken_over_one_at_a_time()
    {
        var coordinator = await Start(cells: 3);
        await coordinator.Take("ann", free: 4);
        _grid.Time.Advance(SiloSession.UnresponsiveAfter);

        var takeover = Assert.Single(await coordinator.Take("bob", free: 4));

        Assert.Empty(await coordinator.Take("bob", free: 3, held: takeover));
    }

    [Fact]
    public async Task The_first_cells_lead()
    {
        var coordinator = await Start(cells: 10_000, firstCells: [9_000, 7]);

        var first = await coordinator.Take("ann", free: 4);

        Assert.Equal([9_000, 7, 0, 1], first.SelectMany(assignment => assignment.Cells));
    }

    [Theory]
    [InlineData(11, true), InlineData(12, false)]
    public async Task Cells_may_be_divided_if_three_members_with_four_workers_outnumber_them(int cells, bool expected)
    {
        var coordinator = await Start(cells);

        Assert.Equal(expected, Assert.Single(await coordinator.Take("ann")).MayBeDivided);
    }

    [Fact]
    public async Task The_replica_of_a_case_delays_neither_its_result_nor_the_next_batch()
    {
        var coordinator = await Start(cells: 1, verifiedShare: 1);
        await coordinator.Finish("ann", await coordinator.Take("ann"));
        Assert.True(coordinator.Ledger is { HasAllCells: true, IsComplete: false });
        await coordinator.Finish("bob", await coordinator.Take("bob"));
        CaseTask[] tasks = [new("first", Paths: 16, Step: "test"), new("second", Paths: 16, Step: "test")];
        coordinator.Cases.Enqueue(tasks[..1]);
        await coordinator.Cases.OpenAsync();
        var original = Assert.Single(await coordinator.Take("ann"));

        var outcome = SteppedCoordinator.Outcome(0, assignment: original.Id) with { Shard = tasks[0].Key };
        await coordinator.Report("ann", outcome);
        coordinator.Cases.Deliver();
        coordinator.Cases.Enqueue(tasks[1..]);
        await coordinator.Cases.OpenAsync();

        Assert.True(tasks[0].Result.Task.IsCompletedSuccessfully);
        var next = await coordinator.Take("bob", free: 2);
        Assert.Equal([("second", false), ("first", true)], next.Select(task => (task.Case, task.IsVerification)));
    }

    [Fact]
    public async Task An_abandoned_case_is_not_assigned()
    {
        var coordinator = await Start(cells: 1);
        await coordinator.Finish("ann", await coordinator.Take("ann"));
        coordinator.Cases.Enqueue([new CaseTask("case", Paths: 16, Step: "test") { Abandoned = new(canceled: true) }]);

        await coordinator.Cases.OpenAsync();
        coordinator.Cases.Deliver();

        Assert.Empty(await coordinator.Take("ann"));
        Assert.True(coordinator.Ledger.IsComplete);
    }

    [Fact]
    public async Task A_new_coordinator_verifies_the_range_of_a_cell_that_is_already_joined()
    {
        var first = await Start(cells: 1, verifiedShare: 1);
        await first.Finish("ann", await first.Take("ann"));
        await first.Finish("bob", await first.Take("bob"));
        var range = CaseTask.Create(new CaseRequest([], Paths: 16) { ValuesFrom = 8 }, TaskProgress.Sweep);
        first.Cases.Enqueue([range]);
        await first.Cases.OpenAsync();
        var held = Assert.Single(await first.Take("ann"));
        await first.Report("ann", SteppedCoordinator.Outcome(0, assignment: held.Id) with { Shard = range.Key });

        var second = await _grid.Coordinate(first.Writer.Campaign);
        await second.Ledger.RestoreAsync();

        var replica = Assert.Single(await second.Take("bob"));
        Assert.Equal((range.Request, true), (replica.Case, replica.IsVerification));
        Assert.False(second.Ledger.IsComplete);
    }

    [Fact]
    public async Task A_new_coordinator_repeats_the_stored_division()
    {
        var first = await Start(cells: 2);
        first.Ledger.Division.AddCell(1);
        Assert.Equal(16, first.Cases.KeepDivision("divided", rangePaths: 16));
        Assert.Equal(0, first.Cases.KeepDivision("whole", rangePaths: 0));
        first.Ledger.Division.Flush();
        await first.Write();

        var second = await _grid.Coordinate(first.Writer.Campaign);
        await second.Ledger.RestoreAsync();

        Assert.Equal([1], second.Ledger.Division.Cells);
        Assert.Equal(16, second.Cases.KeepDivision("divided", rangePaths: 64));
        Assert.Equal(0, second.Cases.KeepDivision("whole", rangePaths: 64));
        Assert.Equal(64, second.Cases.KeepDivision("new", rangePaths: 64));
    }

    [Fact]
    public async Task The_third_engine_error_quarantines_a_cell()
    {
        var coordinator = await Start(cells: 1);
        foreach (var silo in _grid.Runtime.Members)
        {
            Assert.Equal(0, await _grid.GetCounter(CounterNames.Failed));
            await coordinator.Fail(silo, Assert.Single(await coordinator.Take(silo)));
            Assert.Empty(await coordinator.Take(silo));
        }

        Assert.Equal(1, await _grid.GetCounter(CounterNames.Failed));
    }

    [Fact]
    public async Task A_decision_does_not_continue_with_a_quarantined_case()
    {
        var (coordinator, result) = await StartCase();
        foreach (var silo in _grid.Runtime.Members)
        {
            await coordinator.Fail(silo, Assert.Single(await coordinator.Take(silo)));
        }

        coordinator.Cases.Deliver();

        Assert.Equal(TaskStatus.Faulted, result.Status);
    }

    [Fact]
    public async Task A_decision_continues_with_an_error_of_the_model()
    {
        var (coordinator, result) = await StartCase();
        var held = Assert.Single(await coordinator.Take("ann"));
        var failed = new CellResult(held.Cells[0], [], "numeric-fault");
        await coordinator.Report("ann", new TaskOutcome(held.Id, held.Shard, failed.Cell, failed.ToBytes()));

        coordinator.Cases.Deliver();

        Assert.Equal(TaskStatus.RanToCompletion, result.Status);
    }

    [Theory]
    [InlineData(4, false, true)]
    [InlineData(4, true, false)]
    [InlineData(0, false, false)]
    public async Task A_slow_silo_hands_over_only_to_a_silo_that_still_takes_tasks(
        int workers, bool isUnresponsive, bool handsOver)
    {
        var coordinator = await Start(cells: 100);
        await coordinator.Take("ann", free: 0);
        await coordinator.Tracker.ReconcileAsync(new TakeRequest("bob", 1, 0, []) { Workers = workers });
        await coordinator.Report("ann", SteppedCoordinator.Outcome(0) with { Seconds = 10 });
        await coordinator.Report("bob", [.. Enumerable.Range(1, 32).Select(cell => SteppedCoordinator.Outcome(cell))]);

        _grid.Time.Advance(isUnresponsive ? SiloSession.UnresponsiveAfter : TimeSpan.Zero);

        var silos = coordinator.Tracker.Silos;
        Assert.Equal(handsOver, silos["ann"].ShouldHandOverTo(silos["bob"]));
    }

    [Fact]
    public async Task A_slow_task_is_hedged_once_and_becomes_a_suspect_if_both_of_its_silos_die()
    {
        var coordinator = await Start(cells: 2);
        var slow = await coordinator.Take("ann");
        await coordinator.Finish("bob", await coordinator.Take("bob"));
        Assert.Empty(await coordinator.Take("bob"));
        _grid.Time.Advance(TimeSpan.FromSeconds(4));

        Assert.Empty(await coordinator.Take("ann", held: slow));
        Assert.Single(await coordinator.Take("bob"));
        Assert.Empty(await coordinator.Take("cid"));
        _grid.Runtime.Dead.UnionWith(["ann", "bob"]);
        Assert.True(Assert.Single(await coordinator.Take("cid")).IsSuspect);
    }

    [Fact]
    public async Task After_the_copy_of_a_slow_task_crashes_another_task_of_its_batch_is_hedged()
    {
        var coordinator = await Start(cells: 40);
        await coordinator.Finish("ann", await coordinator.Take("ann"));
        var slow = Assert.Single(await coordinator.Take("ann"));
        while (await coordinator.Take("bob") is [_, ..] others)
        {
            await coordinator.Finish("bob", others);
        }

        _grid.Time.Advance(TimeSpan.FromSeconds(4));
        await coordinator.Take("ann", free: 0, held: slow);
        Assert.Equal([slow.Cells[^1]], Assert.Single(await coordinator.Take("bob")).Cells);
        _grid.Runtime.Dead.Add("bob");

        Assert.Equal([slow.Cells[^2]], Assert.Single(await coordinator.Take("cid")).Cells);
    }

    [Fact]
    public async Task A_task_whose_grant_was_lost_is_granted_again_without_blame()
    {
        var coordinator = await Start(cells: 1);
        await coordinator.Take("ann");

        Assert.Single(await coordinator.Take("ann"));
        Assert.Empty(coordinator.Ledger[0].Failures);
    }

    [Fact]
    public async Task An_evicted_silo_cannot_store_a_result()
    {
        var coordinator = await Start(cells: 1);
        var held = await coordinator.Take("ann");
        _grid.Runtime.Dead.Add("ann");

        await coordinator.Finish("ann", held);

        Assert.Equal(0, await _grid.GetCounter(CounterNames.Done));
    }

    [Theory]
    [InlineData(false), InlineData(true)]
    public async Task A_replaced_coordinator_cannot_write_even_if_the_store_reuses_its_version(bool isRolledBack)
    {
        var old = await Start(cells: 2);
        await old.Write();
        if (isRolledBack)
        {
            await _grid.ApplyEffectsAsync(new StoreEffect.Delete(StoreKeys.Head("job")));
        }

        await _grid.Compute(old.Writer.Campaign);

        await Assert.ThrowsAsync<CoordinatorReplacedException>(
            () => old.Report("ann", SteppedCoordinator.Outcome(0, isFailed: true)));
    }

    [Fact]
    public async Task A_campaign_that_needs_more_memory_than_a_silo_has_is_left_to_one_that_has_it()
    {
        var coordinator = await Start(cells: 1, workerBytes: 2_000);
        _grid.Runtime.Dead.Add("cid");
        await coordinator.Take("bob", free: 0, memory: 2_000);
        _grid.Time.Advance(SiloSession.UnresponsiveAfter);
        Assert.Empty(await coordinator.Take("ann", memory: 1_999));

        // If no silo has enough memory, the cells are attempted so that the campaign ends.
        _grid.Runtime.Dead.Add("bob");
        Assert.Single(await coordinator.Take("ann", memory: 1_999));
    }

    [Theory]
    [InlineData(false), InlineData(true)]
    public async Task Verification_is_waived_if_it_is_overdue_or_no_other_silo_remains(bool isOverdue)
    {
        var coordinator = await Start(cells: 1, verifiedShare: 1);
        await coordinator.Finish("ann", await coordinator.Take("ann"));
        Assert.Empty(await coordinator.Take("ann"));
        Assert.True(Assert.Single(await coordinator.Take("bob")).IsVerification);

        _grid.Time.Advance(TimeSpan.FromSeconds(isOverdue ? 11 : 0));
        _grid.Runtime.Dead.UnionWith(isOverdue ? [] : ["bob", "cid"]);

        Assert.Empty(await coordinator.Take("ann"));
        Assert.True(coordinator.Ledger.IsComplete);
    }

    [Fact]
    public async Task The_cells_to_verify_lead_only_near_the_end_of_a_sweep()
    {
        var coordinator = await Start(cells: 100, verifiedShare: 0.2);
        var order = new List<long>();
        while (order.Count < 100)
        {
            var held = await coordinator.Take("ann");
            order.AddRange(held[0].Cells);
            await coordinator.Report("ann", [.. held[0].Cells.Select(Slow)]);
        }

        var sampled = coordinator.Ledger[0].Record.Verification.Pending;
        Assert.Equal(Enumerable.Range(0, 80).Select(cell => (long)cell), order[..80]);
        Assert.Contains(Enumerable.Range(90, 10), sampled.Contains);
        Assert.DoesNotContain(order[^8..], cell => sampled.Contains((int)cell));

        static TaskOutcome Slow(long cell) => SteppedCoordinator.Outcome(cell) with { Seconds = 10 };
    }

    [Fact]
    public async Task A_coordinator_keeps_few_shards_of_a_large_campaign_in_memory()
    {
        var coordinator = await Start(cells: 5_000_000);
        while (await _grid.GetCounter(CounterNames.Done) < 80 * Shard.Capacity)
        {
            var held = await coordinator.Take("ann", free: 4);
            Assert.Equal(4, held.Length);
            Assert.InRange(coordinator.Ledger.Shards.Count(), 1, 32);
            await coordinator.Finish("ann", held);
        }
    }

    /// <summary>Finishes a sweep, and requests one case as a decision does.</summary>
    private async Task<(SteppedCoordinator Coordinator, Task<CellResult> Result)> StartCase()
    {
        var coordinator = await Start(cells: 1);
        await coordinator.Finish("ann", await coordinator.Take("ann"));
        var task = new CaseTask("case", Paths: 16, Step: "test");
        coordinator.Cases.Enqueue([task]);
        await coordinator.Cases.OpenAsync();
        return (coordinator, task.Result.Task);
    }

    private async Task<SteppedCoordinator> Start(
        long cells, double verifiedShare = 0, long workerBytes = 0, long[]? firstCells = null)
    {
        _grid.Runtime.Members.AddRange(["ann", "bob", "cid"]);
        var campaign = await _grid.Accept(cells) with
        {
            VerifiedShare = verifiedShare, Size = new CellSize { WorkerBytes = workerBytes },
            FirstCells = firstCells,
        };
        await _grid.Campaigns.UpdateAsync("job", (_, _) => (campaign, []));
        return await _grid.Coordinate(campaign);
    }
}
