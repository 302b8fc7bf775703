using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Monitors;
using ScenarioGrid.Grains.Settings;

namespace ScenarioGrid.Grains.Tests.Monitors;

public class MonitorFaultTests
{
    [Theory]
    [Trait("Length", "Long")]
    [InlineData(Fault.Rejected)]
    [InlineData(Fault.ResponseLost)]
    [InlineData(Fault.KilledBefore)]
    [InlineData(Fault.KilledAfter)]
    public async Task A_fault_at_any_call_changes_neither_the_history_nor_the_alerts_nor_the_runs(Fault fault)
    {
        var (expected, calls) = await PlayAsync(-1, fault);
        Assert.Contains("Evaluation Fail", expected);
        Assert.Contains("StateChange Stale", expected);
        for (var call = 0; call < calls; call++)
        {
            Assert.Equal($"call {call}\n{expected}", $"call {call}\n{(await PlayAsync(call, fault)).Result}");
        }
    }

    [Theory]
    [InlineData(Fault.ResponseLost)]
    [InlineData(Fault.KilledBefore)]
    public async Task A_removal_that_is_interrupted_at_any_call_leaves_nothing_behind(Fault fault)
    {
        for (var call = 0; call < 6; call++)
        {
            var monitor = await CreateWithEntriesAsync(MonitorHistory.PageSize + 1);
            monitor.Outcome = _ => new RunProgress.Running(monitor.Now);
            await monitor.PushAndRunAsync(StatusReason.Breach);
            var run = monitor.Stored.Value!.Evaluation!.Id;
            await monitor.Stored.UpdateAsync(record => record! with { Phase = MonitorPhase.Removing });
            monitor.Injected = (monitor.Calls + call, fault);
            await monitor.RunAsync();

            Assert.Null(await monitor.Stored.GetAsync());
            Assert.Empty(monitor.Pages);
            Assert.False(monitor.IsRegistered);
            Assert.Contains(run, monitor.Discarded);
        }
    }

    [Fact]
    public async Task A_failure_that_cannot_be_stored_does_not_read_as_a_pass()
    {
        var monitor = await CreateWithEntriesAsync(1);
        monitor.Outcome = _ => new RunProgress.Running(monitor.Now);
        await monitor.PushAndRunAsync(StatusReason.Breach);
        monitor.Outcome = _ => null;
        monitor.IsStorageDown = true;
        await monitor.RunAsync();
        Assert.Equal(MonitorState.Error, await monitor.GetStateAsync());
        Assert.Single(await monitor.ReadHistoryAsync());
        Assert.Empty(monitor.Received);

        monitor.IsStorageDown = false;
        await monitor.RunAsync();
        Assert.Equal([MonitorState.Fail], monitor.AlertedStates);
    }

    [Fact]
    public async Task A_quick_change_of_silo_is_no_outage()
    {
        var monitor = await CreateWithEntriesAsync(1);
        for (var restart = 0; restart < 5; restart++)
        {
            await monitor.RunAfterAsync(TimeSpan.FromMinutes(1));
            monitor.Restart();
            await monitor.RunAfterAsync(TimeSpan.FromMinutes(3));
        }

        Assert.Empty(monitor.Received);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_long_outage_of_the_store_is_reported_while_it_lasts_and_recorded_afterwards(bool siloStops)
    {
        var monitor = await CreateWithEntriesAsync(1);
        monitor.IsStorageDown = true;
        monitor.GridError = GridErrorCode.StoreDown;
        await monitor.RunAsync();
        Assert.Equal(MonitorState.Error, await monitor.GetStateAsync());
        await monitor.RunAfterAsync(monitor.Services.Options.MaxOutage);
        Assert.Equal([MonitorState.Error], monitor.AlertedStates);

        monitor.IsStorageDown = false;
        monitor.GridError = null;
        if (siloStops)
        {
            monitor.Restart();
        }

        await monitor.RunAsync();
        Assert.Equal([MonitorState.Error, MonitorState.Pass], monitor.AlertedStates);
        Assert.Equal(siloStops ? 3 : 2, monitor.Received.Count);
        Assert.Equal(monitor.Received[0].Id, (await monitor.ReadHistoryAsync())[1].Alerts[0].Id);
        Assert.Equal([MonitorState.Pass, MonitorState.Error, MonitorState.Pass],
            (await monitor.ReadHistoryAsync()).Select(entry => entry.State));
    }

    [Fact]
    public async Task A_quota_that_stays_used_up_is_an_error_and_its_end_is_no_recovery()
    {
        var monitor = await CreateWithEntriesAsync(1);
        monitor.GridError = GridErrorCode.Busy;
        await monitor.PushAndRunAsync(StatusReason.Breach);
        var waiting = await monitor.Process.GetStatusAsync(monitor.Stored.Value!);
        Assert.Equal((MonitorState.Pending, null), (waiting.State, waiting.ActiveRun));
        Assert.Contains("cannot do its work", waiting.Reason, StringComparison.Ordinal);
        await monitor.RunAfterAsync(monitor.Services.Options.MaxOutage);
        monitor.GridError = null;
        await monitor.RunAsync();
        Assert.Equal([MonitorState.Error, MonitorState.Fail], monitor.AlertedStates);
    }

    private static async Task<SimulatedMonitor> CreateWithEntriesAsync(int count, MonitoringOptions? options = null)
    {
        var monitor = new SimulatedMonitor(options);
        await monitor.RunAsync();
        for (var entry = 1; entry < count; entry++)
        {
            await monitor.PushAndRunAsync(StatusReason.Checked);
        }

        return monitor;
    }

    /// <summary>Plays a failure, a sweep, stale data and a recovery across the end of a history page.</summary>
    private static async Task<(string Result, int Calls)> PlayAsync(int faultyCall, Fault fault)
    {
        // The clock jumps by hours without steps, which a new silo would rightly record as an outage.
        var options = new MonitoringOptions { MaxOutage = TimeSpan.FromHours(4) };
        var monitor = await CreateWithEntriesAsync(MonitorHistory.PageSize - 2, options);
        var firstCall = monitor.Calls;
        monitor.Injected = (faultyCall < 0 ? -1 : firstCall + faultyCall, fault);
        await monitor.PushAndRunAsync(StatusReason.Breach);
        await monitor.RunAfterAsync(TimeSpan.FromHours(3));
        await monitor.PushAndRunAsync(StatusReason.Checked);
        var calls = monitor.Calls - firstCall;
        monitor.Injected = (-1, fault);
        await monitor.RunAsync();

        var entries = (await monitor.ReadHistoryAsync()).Select(entry =>
            $"{entry.Number} {entry.Kind} {entry.State} {entry.Run} {string.Concat(entry.Changes)} "
            + string.Concat(entry.Alerts.Select(alert => $"{alert.Id} {alert.State}")));
        string[] lines = [.. entries, .. monitor.Received.Select(alert => alert.Id).Distinct()];
        return (string.Join('\n', [.. lines, .. monitor.Submitted.Keys, .. monitor.Discarded.Order()]), calls);
    }
}
