using System.Diagnostics.Metrics;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Monitors;
using ScenarioGrid.Grains.Settings;

namespace ScenarioGrid.Grains.Tests.Monitors;

public class MonitorProcessTests
{
    [Fact]
    public async Task A_change_of_state_causes_an_alert_and_only_a_worse_result_a_sweep()
    {
        var monitor = await CreatePassingAsync();
        StatusReason[] verdicts =
        [
            StatusReason.Checked, StatusReason.Inconclusive, StatusReason.Breach, StatusReason.Breach,
            StatusReason.HiddenLoss, StatusReason.Checked,
        ];
        foreach (var verdict in verdicts)
        {
            await monitor.PushAndRunAsync(verdict);
        }

        Assert.Equal([MonitorState.Open, MonitorState.Fail, MonitorState.Open, MonitorState.Pass],
            monitor.AlertedStates);
        Assert.Equal([3L, 4L], monitor.Submitted.Values.Where(run => run.IsSweep).Select(run => run.Inputs[0].Version));
        Assert.Equal(2, monitor.Alerts.Count(alert => alert.Type == "monitor.sweep_ended"));
        Assert.Equal(["aave: debt rose from 2M to 3M USD"], monitor.Alerts[0].Data.Entry.Changes);
    }

    [Fact]
    public async Task A_worse_reason_causes_an_alert_and_a_sweep_although_the_state_stays_open()
    {
        var monitor = await CreatePassingAsync();
        foreach (var reason in new[] { StatusReason.Condition, StatusReason.Draft, StatusReason.Inconclusive })
        {
            await monitor.PushAndRunAsync(reason);
        }

        Assert.Equal([MonitorState.Open, MonitorState.Open], monitor.AlertedStates);
        Assert.Equal([2L, 4L], monitor.Submitted.Values.Where(run => run.IsSweep).Select(run => run.Inputs[0].Version));
    }

    [Fact]
    public async Task A_sweep_delays_neither_the_alert_nor_later_evaluations_and_a_pass_cancels_it()
    {
        var monitor = await CreatePassingAsync();
        monitor.Outcome = run => run.IsSweep ? new RunProgress.Running(monitor.Now) : null;
        await monitor.PushAndRunAsync(StatusReason.Breach);
        var sweep = monitor.Stored.Value!.Sweep!.Id;
        await monitor.PushAndRunAsync(StatusReason.Checked);
        Assert.Equal([MonitorState.Fail, MonitorState.Pass], monitor.Alerts.Select(alert => alert.Data.Entry.State));
        Assert.Contains(sweep, monitor.Discarded);
    }

    [Fact]
    public async Task A_schedule_evaluates_the_same_snapshot_again()
    {
        var monitor = new SimulatedMonitor(interval: TimeSpan.FromMinutes(30));
        await monitor.RunAsync();
        await monitor.RunAfterAsync(TimeSpan.FromMinutes(29));
        Assert.Single(monitor.Submitted);
        await monitor.RunAfterAsync(TimeSpan.FromMinutes(1));
        Assert.Equal(2, (await monitor.ReadHistoryAsync()).Length);
    }

    [Fact]
    public async Task A_status_shows_stale_data_before_the_next_step_and_confirmed_data_needs_no_run()
    {
        var monitor = await CreatePassingAsync();
        monitor.Now += TimeSpan.FromHours(2);
        Assert.Equal(MonitorState.Stale, await monitor.GetStateAsync());
        await monitor.RunAsync();
        monitor.Latest = monitor.Latest with { DataTime = monitor.Now };
        await monitor.RunAsync();
        Assert.Equal([MonitorState.Stale, MonitorState.Pass], monitor.AlertedStates);
        Assert.Single(monitor.Submitted);
    }

    [Fact]
    public async Task Data_that_expired_while_no_silo_ran_is_recorded_as_stale()
    {
        var monitor = await CreatePassingAsync();
        var expiry = monitor.Latest.DataTime + TimeSpan.FromHours(2);
        monitor.Latest = monitor.Latest with { DataTime = monitor.Now + TimeSpan.FromDays(7) };
        await monitor.RunAfterAsync(TimeSpan.FromDays(7));
        Assert.Equal([MonitorState.Stale, MonitorState.Pass], monitor.AlertedStates);
        Assert.Equal(expiry, (await monitor.ReadHistoryAsync())[1].Time, TimeSpan.FromSeconds(1));
    }

    [Theory]
    [InlineData(45, true, false)]
    [InlineData(46, true, true)]
    [InlineData(46, false, true)]
    public void A_refresh_is_overdue_after_three_intervals_and_15_minutes(int minutes, bool hasRun, bool isOverdue)
    {
        var start = DateTimeOffset.UnixEpoch;
        var input = new MonitorInput("aave", 1, 100, start, IsFixed: false);
        var schedule = new RefreshSchedule("node", "aave-v3", "0x", IntervalSeconds: 600);
        var refresh = new RefreshStatus(schedule, IsPending: true, null, hasRun ? start : null, null, 0);
        var problem = RegistryInputs.DescribeRefreshProblem(input, refresh, start.AddMinutes(minutes));
        Assert.Equal(isOverdue, problem is not null);
    }

    [Fact]
    public async Task A_pass_withdraws_the_recommendation_of_an_earlier_sweep()
    {
        var monitor = await CreatePassingAsync();
        await monitor.PushAndRunAsync(StatusReason.Breach);
        Assert.NotNull(monitor.Stored.Value!.LastSweep);
        await monitor.PushAndRunAsync(StatusReason.Checked);
        Assert.Null((await monitor.Process.GetStatusAsync(monitor.Stored.Value!)).LastSweep);
    }

    [Fact]
    public async Task The_gauge_shows_no_pass_while_a_newer_snapshot_is_being_evaluated()
    {
        var monitor = await CreatePassingAsync();
        monitor.Outcome = _ => new RunProgress.Running(monitor.Now);
        await monitor.PushAndRunAsync(StatusReason.Breach);
        using var gauges = new MonitorGauges(monitor.Services);
        gauges.Publish(monitor.Stored.Value!, isInDoubt: false, monitor.Now);
        Assert.Equal((int)MonitorState.Pending, ReadGauges(gauges)["state"]);
    }

    [Fact]
    public async Task The_end_of_a_failed_refresh_does_not_bring_back_the_pass_of_older_data()
    {
        var monitor = await CreatePassingAsync();
        monitor.RefreshError = "the node did not respond";
        Assert.Equal(MonitorState.Stale, await monitor.GetStateAsync());
        await monitor.RunAsync();
        monitor.RefreshError = null;
        await monitor.PushAndRunAsync(StatusReason.Breach);
        Assert.Equal([MonitorState.Stale, MonitorState.Fail], monitor.AlertedStates);
    }

    [Fact]
    public async Task A_failure_on_stale_data_is_reported_although_the_state_stays_stale()
    {
        var monitor = await CreatePassingAsync();
        monitor.RefreshError = "the node did not respond";
        await monitor.RunAsync();
        await monitor.PushAndRunAsync(StatusReason.Breach);
        Assert.Equal([MonitorState.Stale, MonitorState.Stale], monitor.AlertedStates);
        Assert.Equal(StatusReason.Breach, monitor.Alerts[1].Data.Entry.RunReason);
    }

    [Theory]
    [InlineData("failed")]
    [InlineData("overdue")]
    [InlineData("missing")]
    [InlineData("disputed")]
    public async Task A_monitor_without_a_valid_result_is_an_error_until_a_run_succeeds(string problem)
    {
        var monitor = await CreatePassingAsync();
        var longAgo = monitor.Now - TimeSpan.FromDays(1);
        monitor.Missing = problem == "missing" ? "the instance was removed" : null;
        monitor.IsDisputed = problem == "disputed";
        monitor.Outcome = _ => problem switch
        {
            "overdue" => new RunProgress.Running(longAgo),
            "disputed" => new RunProgress.Running(monitor.Now),
            _ => new RunProgress.Failed("the run was cancelled"),
        };
        await (monitor.IsDisputed ? monitor.RunAsync() : monitor.PushAndRunAsync(StatusReason.Checked));
        await monitor.RunAfterAsync(TimeSpan.FromMinutes(1));
        Assert.Equal(MonitorState.Error, await monitor.GetStateAsync());

        monitor.Missing = null;
        monitor.IsDisputed = false;
        monitor.Outcome = _ => null;
        await monitor.RunAfterAsync(TimeSpan.FromMinutes(2));
        Assert.Equal([MonitorState.Error, MonitorState.Pass], monitor.AlertedStates);
        Assert.Equal(3, (await monitor.ReadHistoryAsync()).Length);
    }

    [Fact]
    public async Task A_run_whose_engine_was_replaced_is_repeated_without_an_alert()
    {
        var monitor = new SimulatedMonitor();
        monitor.Outcome = _ => monitor.Submitted.Count == 1 ? new RunProgress.Orphaned() : null;
        await monitor.RunAsync();
        Assert.Equal(MonitorState.Pass, await monitor.GetStateAsync());
        Assert.Equal(monitor.Submitted.Keys.First(), Assert.Single(monitor.Discarded));
        Assert.Empty(monitor.Received);
    }

    [Fact]
    public async Task A_paused_monitor_runs_nothing_and_needs_a_new_result_after_it_resumes()
    {
        var monitor = await CreatePassingAsync();
        await monitor.Stored.UpdateAsync(record => record!.Pause(monitor.Now));
        await monitor.RunAsync();
        Assert.Equal(MonitorState.Paused, await monitor.GetStateAsync());
        await monitor.Stored.UpdateAsync(record => record!.Resume(monitor.Now));
        Assert.Equal(MonitorState.Pending, await monitor.GetStateAsync());
        Assert.Single(monitor.Submitted);
        await monitor.RunAsync();
        Assert.Equal([MonitorState.Paused, MonitorState.Pass], monitor.AlertedStates);
    }

    [Fact]
    public async Task A_full_outbox_supersedes_its_oldest_alerts_and_reports_their_number()
    {
        const int Changes = OutboxRules.MaxPendingAlerts + 10;
        var monitor = new SimulatedMonitor(hasSweep: false) { IsWebhookDown = true };
        await monitor.RunAsync();
        for (var change = 0; change < Changes; change++)
        {
            await monitor.PushAndRunAsync(change % 2 == 0 ? StatusReason.Breach : StatusReason.Checked);
            Assert.InRange(monitor.Stored.Value!.Outbox.Length, 1, OutboxRules.MaxPendingAlerts);
        }

        monitor.IsWebhookDown = false;
        await monitor.RunAfterAsync(TimeSpan.FromMinutes(5));
        Assert.Equal(Enumerable.Range(12, 50), monitor.Alerts.Select(alert => (int)alert.Data.Entry.Number));
        Assert.Equal([10, 0], monitor.Alerts[..2].Select(alert => alert.Data.SupersededAlerts));
        var deliveries = (await monitor.ReadHistoryAsync()).SelectMany(entry => entry.Alerts);
        Assert.Equal([new(AlertDeliveryState.Superseded, 10), new(AlertDeliveryState.Delivered, 50)],
            deliveries.CountBy(alert => alert.State));
        Assert.Empty(monitor.Stored.Value!.Outbox);
    }

    [Fact]
    public async Task The_delay_between_attempts_to_deliver_doubles_up_to_five_minutes()
    {
        var monitor = await CreatePassingAsync();
        monitor.IsWebhookDown = true;
        await monitor.Stored.UpdateAsync(record => record!.Pause(monitor.Now));
        var delays = new List<double>();
        for (var attempt = 0; attempt < 11; attempt++)
        {
            var delay = (await monitor.Process.Alerts.DeliverAsync())!.Value;
            delays.Add(delay.TotalSeconds);
            monitor.Now += delay;
        }

        // The jitter shortens all delays of one alert by the same factor.
        Assert.InRange(delays[0], 0.5, 1);
        Assert.Equal([1, 2, 4, 8, 16, 32, 64, 128, 256, 300, 300], delays.Select(d => Math.Round(d / delays[0], 2)));
    }

    [Fact]
    public async Task The_state_stays_bounded_and_retention_deletes_old_entries_and_routine_runs()
    {
        var monitor = new SimulatedMonitor(new MonitoringOptions { Retention = TimeSpan.FromHours(40.5) });
        await monitor.RunAsync();
        for (var hour = 0; hour < 99; hour++)
        {
            monitor.Now += TimeSpan.FromHours(1);
            await monitor.PushAndRunAsync(StatusReason.Checked);
            Assert.InRange(monitor.Stored.Value!.Recent.Length, 0, MonitorHistory.PageSize - 1);
        }

        Assert.Equal(Enumerable.Range(60, 41), (await monitor.ReadHistoryAsync()).Select(entry => (int)entry.Number));
        Assert.Equal([1L, 2L], monitor.Pages.Keys.Order());
        var keptRuns = monitor.Submitted.Keys.Except(monitor.Discarded);
        Assert.Equal(1 + monitor.Services.Options.MaxRoutineRuns, keptRuns.Count());
    }

    [Fact]
    public async Task An_idle_monitor_writes_nothing_between_heartbeats_and_waits_for_its_reminder()
    {
        var monitor = await CreatePassingAsync();
        var etag = monitor.Etag;
        Assert.Null(await monitor.Process.AdvanceAsync());
        Assert.Null(await monitor.Process.AdvanceSweepAsync());
        Assert.Null(await monitor.Process.Alerts.DeliverAsync());
        Assert.Equal(etag, monitor.Etag);
    }

    [Fact]
    public async Task The_gauges_follow_the_clock_and_end_when_the_monitor_leaves_the_silo()
    {
        var monitor = await CreatePassingAsync();
        using var gauges = new MonitorGauges(monitor.Services);
        gauges.Publish(monitor.Stored.Value!, isInDoubt: false, monitor.Now);
        var values = ReadGauges(gauges);
        string[] names = ["state", "measure", "limit", "data_age_seconds"];
        Assert.Equal([1, 3, 5, 6], names.Select(name => values[name]));
        monitor.Now += TimeSpan.FromHours(2);
        Assert.Equal((int)MonitorState.Stale, ReadGauges(gauges)["state"]);
        gauges.Withdraw(MonitorKey.From(monitor.Stored.Value!));
        Assert.Empty(ReadGauges(gauges));
    }

    /// <summary>Returns the value of each gauge by the end of its name. There must be at most one monitor.</summary>
    internal static Dictionary<string, double> ReadGauges(MonitorGauges gauges)
    {
        var values = new Dictionary<string, double>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter == gauges.Meter && instrument is ObservableGauge<double>)
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<double>(
            (instrument, value, _, _) => values[instrument.Name["scenariogrid.monitor_".Length..]] = value);
        listener.Start();
        listener.RecordObservableInstruments();
        return values;
    }

    private static async Task<SimulatedMonitor> CreatePassingAsync()
    {
        var monitor = new SimulatedMonitor();
        await monitor.RunAsync();
        return monitor;
    }
}
