using Microsoft.Extensions.Logging;
using Orleans;
using Orleans.Runtime;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Silo.Retention;

/// <summary>
/// Forgets campaigns that ended long ago, so that Redis does not fill. One grain, key 0, woken by a reminder once an
/// hour.
/// </summary>
/// <remarks>Nothing waits for it: a reminder that is late or lost only keeps results for longer.</remarks>
[Alias("ScenarioGrid.IRetentionGrain")]
public interface IRetentionGrain : IGrainWithIntegerKey, IRemindable
{
    /// <summary>Sets the time that results are kept, and begins to look once an hour; zero keeps them for ever.
    /// </summary>
    [Alias("Keep")]
    Task Keep(TimeSpan time);

    /// <summary>Forgets what ended longer ago than results are kept.</summary>
    /// <returns>Campaigns forgotten since the cluster began.</returns>
    [Alias("Sweep")]
    Task<long> Sweep();
}

/// <summary>What the retention keeps of itself.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.RetentionState")]
public sealed class RetentionState
{
    /// <summary>Time that results are kept; zero for ever.</summary>
    [Id(0)]
    public TimeSpan Time { get; set; }

    /// <summary>Campaigns forgotten so far.</summary>
    [Id(1)]
    public long Forgotten { get; set; }
}

/// <inheritdoc cref="IRetentionGrain"/>
public sealed class RetentionGrain(
    [PersistentState("retention")] IPersistentState<RetentionState> state, CampaignRepository campaigns,
    IJobStore store,
    ILogger<RetentionGrain> log) : Grain, IRetentionGrain
{
    private const string Reminder = "sweep";

    private static readonly TimeSpan Every = TimeSpan.FromHours(1);

    public async Task Keep(TimeSpan time)
    {
        if (state.State.Time != time)
        {
            state.State.Time = time;
            await state.WriteStateAsync();
        }

        // Setting it anew would begin its hour anew: silos that start often would keep it from ever being over.
        var reminder = await this.GetReminder(Reminder);
        if (time > TimeSpan.Zero && reminder is null)
        {
            await this.RegisterOrUpdateReminder(Reminder, Every, Every);
        }
        else if (time <= TimeSpan.Zero && reminder is not null)
        {
            await this.UnregisterReminder(reminder);
        }
    }

    public async Task<long> Sweep()
    {
        await campaigns.Tables.SweepAsync();
        if (state.State.Time == TimeSpan.Zero)
        {
            return state.State.Forgotten;
        }

        var now = await store.GetTimeAsync();
        var forgotten = 0;
        foreach (var old in (await campaigns.ListAsync(isActive: false)).Where(c =>
            c.State is CampaignState.Completed or CampaignState.Cancelled
            && now - c.EndedMs > state.State.Time.TotalMilliseconds))
        {
            await campaigns.RemoveAsync(old.Id);
            forgotten++;
            log.LogInformation("campaign {Campaign} ended more than {Days} days ago and is forgotten",
                old.Id, state.State.Time.TotalDays);
        }

        if (forgotten > 0)
        {
            state.State.Forgotten += forgotten;
            await state.WriteStateAsync();
        }

        return state.State.Forgotten;
    }

    public Task ReceiveReminder(string reminderName, TickStatus status) => Sweep();
}
