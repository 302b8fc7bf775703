using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Hosting.Retention;

/// <inheritdoc cref="IRetentionGrain"/>
[GrainType("retention")]
internal sealed class RetentionGrain(
    [PersistentState("retention")] IPersistentState<RetentionState> state, CampaignRepository repository,
    IJobStore store, IOptions<ReminderOptions> reminders, TimeProvider time, ILogger<RetentionGrain> log)
    : Grain, IRetentionGrain
{
    private const string Reminder = "sweep";

    private static readonly TimeSpan MaxSweepInterval = TimeSpan.FromHours(1);

    private readonly AgreedPeriod _campaigns = new();
    private readonly AgreedPeriod _monitorRuns = new();
    private readonly AgreedPeriod _history = new();
    private DateTimeOffset? _firstReport;
    private bool _hasReminder;

    /// <summary>Whether all running silos have reported. Until then, a stored period may be too short.</summary>
    private bool IsAgreed => time.GetUtcNow() - _firstReport >= AgreedPeriod.MinWait;

    public async Task<TimeSpan> Report(TimeSpan campaigns, TimeSpan monitorRuns, TimeSpan history)
    {
        var now = time.GetUtcNow();
        _firstReport ??= now;
        var stored = state.State;
        var interval = GetSweepInterval();
        var before = (stored.Period, stored.MonitorRunPeriod, stored.HistoryPeriod);
        stored.Period = _campaigns.Update(stored.Period, campaigns, now);
        stored.MonitorRunPeriod = _monitorRuns.Update(stored.MonitorRunPeriod ?? monitorRuns, monitorRuns, now);
        stored.HistoryPeriod = _history.Update(stored.HistoryPeriod ?? history, history, now);
        if (before != (stored.Period, stored.MonitorRunPeriod, stored.HistoryPeriod))
        {
            await state.WriteStateAsync();
            log.LogInformation(
                "campaigns are kept for {Days} days, runs of monitors for {RunDays} and history for {HistoryDays}; "
                + "0 means for ever", stored.Period.TotalDays, stored.MonitorRunPeriod.Value.TotalDays,
                stored.HistoryPeriod.Value.TotalDays);
        }

        // Registering again would restart the reminder's hour, so frequent silo starts could postpone it for ever.
        if (interval != GetSweepInterval() || (!_hasReminder && await this.GetReminder(Reminder) is null))
        {
            await this.RegisterOrUpdateReminder(Reminder, GetSweepInterval(), GetSweepInterval());
        }

        _hasReminder = true;
        return IsAgreed ? stored.HistoryPeriod.Value : TimeSpan.Zero;
    }

    public async Task<long> Sweep()
    {
        await repository.Tables.SweepAsync();
        if (!IsAgreed)
        {
            return state.State.DeletedCount;
        }

        var now = await store.GetTimeAsync();
        var deleted = 0;
        foreach (var ended in (await repository.ListAsync(isActive: false)).Where(c => !c.IsActive))
        {
            var period = ended.IsOfMonitor ? state.State.MonitorRunPeriod.GetValueOrDefault() : state.State.Period;
            if (period > TimeSpan.Zero && now - ended.EndedMs > period.TotalMilliseconds)
            {
                await repository.RemoveAsync(ended.Id);
                deleted++;
                log.LogInformation(
                    "campaign {Campaign} ended more than {Days} days ago and was deleted", ended.Id, period.TotalDays);
            }
        }

        if (deleted > 0)
        {
            state.State.DeletedCount += deleted;
            await state.WriteStateAsync();
        }

        return state.State.DeletedCount;
    }

    public Task ReceiveReminder(string reminderName, TickStatus status) => Sweep();

    /// <summary>Returns an hour, or the retention period if it is shorter, as far as reminders allow.</summary>
    private TimeSpan GetSweepInterval()
    {
        TimeSpan[] periods = [MaxSweepInterval, state.State.Period, state.State.MonitorRunPeriod.GetValueOrDefault()];
        return new[] { periods.Where(period => period > TimeSpan.Zero).Min(), reminders.Value.MinimumReminderPeriod }
            .Max();
    }
}
