using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Hosting.Retention;

/// <inheritdoc cref="IRetentionGrain"/>
[GrainType("retention")]
internal sealed class RetentionGrain(
    [PersistentState("retention")] IPersistentState<RetentionState> state, CampaignRepository campaigns,
    IJobStore store, IOptions<ReminderOptions> reminders, ILogger<RetentionGrain> log) : Grain, IRetentionGrain
{
    private const string Reminder = "sweep";

    private static readonly TimeSpan MaxSweepInterval = TimeSpan.FromHours(1);

    public async Task SetPeriod(TimeSpan period)
    {
        var interval = GetSweepInterval(period);
        var hasNewInterval = interval != GetSweepInterval(state.State.Period);
        if (state.State.Period != period)
        {
            state.State.Period = period;
            await state.WriteStateAsync();
        }

        // Registering again would restart the reminder's hour, so frequent silo starts could postpone it for ever.
        var reminder = await this.GetReminder(Reminder);
        if (period > TimeSpan.Zero && (reminder is null || hasNewInterval))
        {
            await this.RegisterOrUpdateReminder(Reminder, interval, interval);
        }
        else if (period <= TimeSpan.Zero && reminder is not null)
        {
            await this.UnregisterReminder(reminder);
        }
    }

    public async Task<long> Sweep()
    {
        await campaigns.Tables.SweepAsync();
        if (state.State.Period == TimeSpan.Zero)
        {
            return state.State.DeletedCount;
        }

        var now = await store.GetTimeAsync();
        var deleted = 0;
        foreach (var expired in (await campaigns.ListAsync(isActive: false)).Where(c =>
            c.State is CampaignState.Completed or CampaignState.Cancelled
            && now - c.EndedMs > state.State.Period.TotalMilliseconds))
        {
            await campaigns.RemoveAsync(expired.Id);
            deleted++;
            log.LogInformation("campaign {Campaign} ended more than {Days} days ago and was deleted",
                expired.Id, state.State.Period.TotalDays);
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
    private TimeSpan GetSweepInterval(TimeSpan period)
    {
        var interval = period < MaxSweepInterval ? period : MaxSweepInterval;
        return new[] { interval, reminders.Value.MinimumReminderPeriod }.Max();
    }
}
