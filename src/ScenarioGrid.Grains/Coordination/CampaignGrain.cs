using Microsoft.Extensions.Logging;
using Orleans.Concurrency;
using Orleans.Core;
using Orleans.Placement;
using Orleans.Storage;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The grain storage of a cluster whose campaigns outlive its silos.</summary>
internal sealed record CampaignStorage(IGrainStorage Provider);

/// <inheritdoc cref="ICampaignGrain"/>
/// <remarks>
/// Orleans keeps one activation, and creates another when its silo is lost. A reminder activates the grain even if no
/// worker calls it, so that a campaign is always finished and its state removed.
/// </remarks>
[Reentrant]
[RandomPlacement]
[GrainType(TypeName)]
internal sealed class CampaignGrain(CoordinatorServices services, CampaignStorage? storage = null)
    : Grain, ICampaignGrain, IRemindable, IDisposable
{
    /// <summary>The grain's type.</summary>
    public const string TypeName = "campaign";

    private const string ReminderName = "resume";

    /// <summary>The period of the reminder that resumes a campaign, whatever the interval of monitors.</summary>
    public static readonly TimeSpan ReminderPeriod = TimeSpan.FromMinutes(1);

    /// <summary>The time for which the grain answers silos that have not yet seen the end of the campaign.</summary>
    private static readonly TimeSpan Linger = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _stop = new();
    private CampaignCoordinator? _coordinator;
    private Task _running = Task.CompletedTask;
    private Task _reminderUpdate = Task.CompletedTask;
    private bool _hasReminder;

    public Task<TakeResponse> Take(TakeRequest request)
    {
        if (_coordinator is { Exit: CoordinatorExit.UnsuitableHost or CoordinatorExit.SlowHost }
            && request.Silo != services.Silo.Name)
        {
            // The request carries a placement hint that names the caller's silo.
            MigrateOnIdle();
            return _coordinator.TakeAsync(request);
        }

        return GetCoordinator().TakeAsync(request);
    }

    public Task Report(string silo, TaskOutcome[] outcomes) => GetCoordinator().ReportAsync(silo, outcomes);

    public Task Upload(string silo, int offset, byte[] part)
    {
        GetCoordinator().Upload(silo, offset, part);
        return Task.CompletedTask;
    }

    public Task ReceiveReminder(string reminderName, TickStatus status)
    {
        _hasReminder = true;
        GetCoordinator();
        return Task.CompletedTask;
    }

    public override async Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        await _stop.CancelAsync();
        await _running.WaitAsync(cancellationToken);
    }

    public void Dispose() => _stop.Dispose();

    /// <summary>Returns the coordinator, and starts one if necessary. A campaign that ended may be retried.</summary>
    private CampaignCoordinator GetCoordinator()
    {
        if (_coordinator is { Exit: null or CoordinatorExit.Replaced or CoordinatorExit.SlowHost })
        {
            return _coordinator;
        }

        var state = storage is null
            ? null
            : new StateStorageBridge<ScheduleState>("schedule", GrainContext, storage.Provider);
        _coordinator = new CampaignCoordinator(this.GetPrimaryKeyString(), services, state)
        {
            Started = () => SetReminder(isWanted: true),
        };
        _running = RunAsync(_coordinator);
        return _coordinator;
    }

    private async Task RunAsync(CampaignCoordinator coordinator)
    {
        var exit = await coordinator.RunAsync(_stop.Token);
        if (exit == CoordinatorExit.CampaignEnded)
        {
            SetReminder(isWanted: false);
        }

        if (exit != CoordinatorExit.Replaced)
        {
            await Task.Delay(Linger, services.Time, _stop.Token).ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        }

        if (coordinator == _coordinator && !_stop.IsCancellationRequested)
        {
            DeactivateOnIdle();
        }
    }

    /// <summary>Changes the reminder in the background, because the silo that owns it may be unreachable.</summary>
    private void SetReminder(bool isWanted) =>
        _reminderUpdate = storage is null ? Task.CompletedTask : SetReminderAsync(_reminderUpdate, isWanted);

    private async Task SetReminderAsync(Task previous, bool isWanted)
    {
        await previous;
        try
        {
            if (isWanted && !_hasReminder)
            {
                await this.RegisterOrUpdateReminder(ReminderName, ReminderPeriod, ReminderPeriod);
            }
            else if (!isWanted && _hasReminder && await this.GetReminder(ReminderName) is { } reminder)
            {
                await this.UnregisterReminder(reminder);
            }

            _hasReminder = isWanted;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // Workers activate the grain too, and a reminder that remains is removed when it next fires.
            services.Log.LogDebug("the reminder of a campaign was not updated: {Problem}", e.Message);
        }
    }
}
