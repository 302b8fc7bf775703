using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Monitors;
using ScenarioGrid.Grains.Snapshots;

namespace ScenarioGrid.Grains.Tests.Monitors;

/// <summary>Tests that a monitor judges every snapshot, or records why it did not.</summary>
public class SnapshotQueueTests
{
    private const int Bound = SnapshotQueue.MaxSimulations;

    private static readonly MonitorState[] FailThenPass = [MonitorState.Fail, MonitorState.Pass];

    [Theory]
    [InlineData(StatusReason.Breach)]
    [InlineData(StatusReason.Checked)]
    public async Task A_snapshot_that_is_replaced_during_a_run_still_gets_its_verdict(StatusReason verdict)
    {
        var monitor = await CreatePassingAsync();
        monitor.Outcome = _ => new RunProgress.Running(monitor.Now);
        await monitor.PushAndRunAsync(StatusReason.Checked);
        await monitor.PushAndRunAsync(verdict);
        await monitor.PushAndRunAsync(StatusReason.Checked);
        Assert.Equal(MonitorState.Pending, await monitor.GetStateAsync());

        monitor.Outcome = _ => null;
        await DrainAsync(monitor);

        Assert.Equal([1, 2, 3, 4], ListSimulated(monitor));
        Assert.Equal(verdict == StatusReason.Breach ? FailThenPass : [], monitor.AlertedStates);
        Assert.Equal(MonitorState.Pass, await monitor.GetStateAsync());
    }

    [Fact]
    public async Task Snapshots_from_before_the_first_step_are_all_simulated()
    {
        var monitor = new SimulatedMonitor(hasSweep: false);
        monitor.Push(StatusReason.Breach);
        monitor.Push(StatusReason.Checked);

        await DrainAsync(monitor);

        Assert.Equal([1, 2, 3], ListSimulated(monitor));
        Assert.Equal(FailThenPass, monitor.AlertedStates);
    }

    [Fact]
    public async Task A_monitor_that_was_stored_without_a_position_continues_after_its_result()
    {
        var monitor = await CreatePassingAsync();
        await monitor.Stored.UpdateAsync(record => record! with { Position = null });
        monitor.Push(StatusReason.Breach);
        monitor.Push(StatusReason.Checked);

        await DrainAsync(monitor);

        Assert.Equal([1, 2, 3], ListSimulated(monitor));
        Assert.Equal(FailThenPass, monitor.AlertedStates);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Beyond_the_bound_the_oldest_are_judged_by_their_exact_figures(bool isBreach)
    {
        var monitor = await CreatePassingAsync();
        PushSound(monitor, Bound + 3);
        monitor.ExactBreaches.UnionWith(isBreach ? [3] : []);

        await DrainAsync(monitor);

        var unsimulated = (await monitor.ReadHistoryAsync())[1..4];
        Assert.Equal([1, .. Enumerable.Range(5, Bound)], ListSimulated(monitor));
        Assert.All(unsimulated, entry => Assert.EndsWith($"waiting: aave version {entry.Number}", entry.Reason));
        Assert.All(unsimulated, entry => Assert.Null(entry.Run));
        var later = isBreach ? MonitorState.Fail : MonitorState.Pending;
        Assert.Equal([MonitorState.Pending, later, later], unsimulated.Select(entry => entry.State));
        Assert.Equal(isBreach ? FailThenPass : [], monitor.AlertedStates);
        Assert.Equal(MonitorState.Pass, await monitor.GetStateAsync());
    }

    [Fact]
    public async Task A_realised_loss_in_a_snapshot_that_is_not_simulated_is_reported_once()
    {
        var monitor = await CreatePassingAsync();
        PushSound(monitor, Bound + 2);
        monitor.Figures[ProtocolAnswers.InitialBadDebt] = 2e6;

        await DrainAsync(monitor);

        var entry = Assert.Single(monitor.Alerts).Data.Entry;
        Assert.Equal((MonitorEntryKind.Skipped, 2), (entry.Kind, entry.Inputs[0].Version));
        Assert.Contains("realised bad debt rose", Assert.Single(entry.Headlines));
    }

    [Fact]
    public async Task Snapshots_that_arrive_faster_than_any_step_do_not_prevent_every_simulation()
    {
        var monitor = await CreatePassingAsync();
        PushSound(monitor, Bound);
        for (var step = 0; step < 40; step++)
        {
            PushSound(monitor, 2);
            await monitor.Process.AdvanceAsync();
        }

        var history = await monitor.ReadHistoryAsync();
        Assert.InRange(ListSimulated(monitor).Count, 3, 20);
        Assert.Equal(history.Select(entry => entry.Number), history.Select(entry => entry.Inputs[0].Version));
    }

    [Fact]
    public async Task Each_snapshot_is_simulated_with_the_other_instances_as_they_were()
    {
        var monitor = await CreatePassingAsync(pools: 1);
        Array.ForEach(["pool-1", "pool-1"], monitor.Push);
        monitor.Push(StatusReason.Breach);
        monitor.Push("pool-1");
        monitor.Push(StatusReason.Checked);

        await DrainAsync(monitor);

        var runs = monitor.Submitted.Values.Select(run => string.Concat(run.Inputs.Select(input => input.Version)));
        Assert.Equal(["11", "12", "13", "23", "24", "34"], runs);
        Assert.Equal(FailThenPass, monitor.AlertedStates);
    }

    [Fact]
    public async Task A_refresh_of_many_instances_is_simulated_as_one()
    {
        var monitor = await CreatePassingAsync(pools: 30);
        Array.ForEach(monitor.Newest[1..], pool => monitor.Push(pool.Instance));

        await DrainAsync(monitor);

        Assert.Equal(2, (await monitor.ReadHistoryAsync()).Length);
        Assert.Equal(monitor.Newest, monitor.Submitted.Values.Last().Inputs);
    }

    [Fact]
    public async Task The_history_names_the_versions_that_the_registry_has_dropped()
    {
        var monitor = await CreatePassingAsync();
        PushSound(monitor, 5);
        monitor.Versions.RemoveRange(0, 4);

        await DrainAsync(monitor);

        Assert.Equal([1, 5, 6], ListSimulated(monitor));
        Assert.EndsWith("no longer keeps that data: aave versions 2 to 4", await ReadSkipAsync(monitor));
    }

    [Fact]
    public async Task The_history_names_the_versions_that_a_pause_has_left_out()
    {
        var monitor = await CreatePassingAsync();
        await monitor.Stored.UpdateAsync(record => record!.Pause(monitor.Now));
        PushSound(monitor, 2);
        await monitor.Stored.UpdateAsync(record => record!.Observe(new(monitor.Newest)).Resume(monitor.Now));

        await DrainAsync(monitor);

        Assert.Equal([1, 3], ListSimulated(monitor));
        Assert.EndsWith("the monitor was paused: aave version 2", await ReadSkipAsync(monitor));
    }

    [Fact]
    public async Task An_update_of_the_monitor_keeps_the_snapshots_that_wait()
    {
        var monitor = await CreatePassingAsync();
        monitor.Outcome = _ => new RunProgress.Running(monitor.Now);
        await monitor.PushAndRunAsync(StatusReason.Breach);
        monitor.Push(StatusReason.Checked);
        await monitor.Stored.UpdateAsync(
            record => record!.Redefine(record! with { Observed = new(monitor.Newest) }, monitor.Now));
        monitor.Outcome = _ => null;

        await DrainAsync(monitor);

        Assert.Equal(FailThenPass, monitor.AlertedStates);
    }

    [Fact]
    public async Task Each_snapshot_whose_run_fails_has_an_entry_although_the_error_is_the_same()
    {
        var monitor = await CreatePassingAsync();
        monitor.Outcome = _ => new RunProgress.Failed("the campaign was rejected");
        PushSound(monitor, 3);

        await DrainAsync(monitor);

        Assert.Equal([1, 2, 3, 4], (await monitor.ReadHistoryAsync()).Select(entry => entry.Inputs[0].Version));
        Assert.Equal([MonitorState.Error], monitor.AlertedStates);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(Fault.Rejected)]
    [InlineData(Fault.ResponseLost)]
    [InlineData(Fault.KilledBefore)]
    [InlineData(Fault.KilledAfter)]
    public async Task A_fault_at_any_call_loses_no_snapshot_of_a_full_queue(Fault fault)
    {
        for (var call = 0; call < 160; call++)
        {
            var monitor = await CreatePassingAsync();
            PushSound(monitor, Bound);
            monitor.Push(StatusReason.Breach);
            monitor.Push(StatusReason.Checked);
            monitor.ExactBreaches.Add(2);
            monitor.Injected = (monitor.Calls + call, fault);

            await DrainAsync(monitor);

            var versions = (await monitor.ReadHistoryAsync()).Select(entry => (int)entry.Inputs[0].Version);
            Assert.Equal(Enumerable.Range(1, Bound + 3), versions);
            Assert.Equal([.. FailThenPass, .. FailThenPass], monitor.AlertedStates);
        }
    }

    private static async Task<SimulatedMonitor> CreatePassingAsync(int pools = 0)
    {
        var monitor = new SimulatedMonitor(hasSweep: false, pools: pools);
        await monitor.RunAsync();
        return monitor;
    }

    private static void PushSound(SimulatedMonitor monitor, int count)
    {
        for (var snapshot = 0; snapshot < count; snapshot++)
        {
            monitor.Push(StatusReason.Checked);
        }
    }

    private static async Task DrainAsync(SimulatedMonitor monitor)
    {
        for (var round = 0; round < 5; round++)
        {
            await monitor.RunAsync();
        }
    }

    private static List<int> ListSimulated(SimulatedMonitor monitor) =>
        [.. monitor.Submitted.Values.Select(run => (int)run.Inputs[0].Version)];

    private static async Task<string> ReadSkipAsync(SimulatedMonitor monitor) =>
        Assert.Single(await monitor.ReadHistoryAsync(), entry => entry.Kind == MonitorEntryKind.Skipped).Reason;
}
