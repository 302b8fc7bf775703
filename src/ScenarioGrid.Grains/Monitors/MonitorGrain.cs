using Orleans.Concurrency;
using Orleans.Placement;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Gateway;
using ScenarioGrid.Grains.Instances;
using ScenarioGrid.Grains.Persistence;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>One monitor. The key of the grain is a <see cref="MonitorKey"/>.</summary>
[Alias("ScenarioGrid.IMonitorGrain")]
[GrainInterfaceType("ScenarioGrid.IMonitorGrain")]
[Orleans.CodeGeneration.Version(1)]
internal interface IMonitorGrain : IInstanceSubscriber, IGrainWithStringKey
{
    /// <summary>Stores a new monitor, which stays invisible until its tables are copied and it is started.</summary>
    /// <returns>The stored record. An existing monitor only reserves room for the new tables.</returns>
    /// <exception cref="GridException">BUSY.</exception>
    [Alias("Create")]
    Task<MonitorRecord> CreateAsync(MonitorRecord monitor);

    /// <summary>Starts or updates the monitor with the same token, once the tables have been copied.</summary>
    /// <exception cref="GridException">CONFLICT.</exception>
    [Alias("Start")]
    Task StartAsync(MonitorRecord monitor);

    [Alias("Status")]
    [AlwaysInterleave]
    Task<MonitorStatus> GetStatusAsync();

    [Alias("History")]
    [AlwaysInterleave]
    Task<MonitorHistoryPage> GetHistoryAsync(long? before, int count);

    /// <inheritdoc cref="MonitorRecord.ListRuns"/>
    [Alias("ListRuns")]
    [AlwaysInterleave]
    Task<MonitorRunList> ListRunsAsync();

    [Alias("Pause")]
    Task PauseAsync();

    [Alias("Resume")]
    Task ResumeAsync();

    /// <inheritdoc cref="ConfirmationRules.Confirm"/>
    [Alias("Confirm")]
    Task ConfirmAsync(long evaluation);

    [Alias("Remove")]
    Task RemoveAsync();
}

/// <summary>The host of a <see cref="MonitorProcess"/>.</summary>
/// <remarks>
/// One reminder guarantees progress: it activates the grain on another silo after a failure. It is registered before
/// the first write and unregistered after the last. Notifications and timers only make the monitor react sooner.
/// </remarks>
[GrainType("scenariogrid.monitor")]
[RandomPlacement]
internal sealed class MonitorGrain(
    [PersistentState("monitor")] IPersistentState<StoredValueState<MonitorRecord>> state, MonitorServices services,
    MonitorArchive archive, MonitorGauges gauges) : Grain, IMonitorGrain, IRemindable
{
    private const string ReminderName = "tick";

    /// <summary>The time for which a removal waits for the deletion. The deletion continues afterwards.</summary>
    private static readonly TimeSpan MaxDeletionWait = TimeSpan.FromSeconds(5);

    private StoredValue<MonitorRecord> _stored = null!;
    private MonitorProcess _process = null!;
    private WorkLoop[] _loops = [];
    private TaskCompletionSource? _deleted;
    private DateTimeOffset _lastTick;
    private bool _isDeactivated;

    private MonitorKey Key => MonitorKey.Parse(this.GetPrimaryKeyString());

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _stored = new StoredValue<MonitorRecord>(state, OnChanged);
        _process = new MonitorProcess(_stored, services);
        Func<Task<TimeSpan?>>[] steps = services.Options.IsStorageOnly
            ? [AdvanceAsync]
            : [AdvanceAsync, _process.AdvanceSweepAsync, _process.Alerts.DeliverAsync];
        _loops = [.. steps.Select(step => new WorkLoop(this, step, services.Log))];
        RequestSteps();
        return Task.CompletedTask;
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        _isDeactivated = true;
        Array.ForEach(_loops, loop => loop.Stop());
        gauges.Withdraw(Key);
        return Task.CompletedTask;
    }

    public async Task<MonitorRecord> CreateAsync(MonitorRecord monitor)
    {
        var existing = await _stored.GetAsync();
        if (existing is { Phase: MonitorPhase.Adding } && !AreSame(existing.Definition, monitor.Definition))
        {
            await DeleteAsync();
            existing = _stored.Value;
        }

        if (existing is { Phase: MonitorPhase.Removing })
        {
            throw new GridException(GridErrorCode.Busy, $"monitor '{Key.Name}' is being removed; try again later");
        }

        if (existing is { Phase: MonitorPhase.Active })
        {
            // The record lists the tables before they are written, so that an interrupted update leaves none behind.
            var tables = existing.Tables.Union(monitor.Tables).ToDictionary();
            await services.Archive.RegisterAsync(existing with { Tables = tables });
            return (await _stored.UpdateAsync(current => RequireActive(current) with { Tables = tables }))!;
        }

        await this.RegisterOrUpdateReminder(ReminderName, services.Options.MinInterval, services.Options.MinInterval);
        var created = (await _stored.UpdateAsync(current => current ?? monitor))!;
        try
        {
            await services.Archive.RegisterAsync(created);
        }
        catch (GridException e) when (e.Code == GridErrorCode.Busy)
        {
            await DeleteAsync();
            throw;
        }

        return created;
    }

    public async Task StartAsync(MonitorRecord monitor)
    {
        MonitorRecord Check(MonitorRecord? stored) =>
            stored?.Token == monitor.Token && stored.Phase != MonitorPhase.Removing
            && monitor.Tables.Keys.All(stored.Tables.ContainsKey)
                ? stored
                : throw new GridException(GridErrorCode.Conflict, $"monitor '{Key.Name}' was changed in the meantime");

        var previous = Check(await _stored.GetAsync());
        if (!AreSame(previous.Definition, monitor.Definition))
        {
            var kept = monitor.Observed.Inputs.Select(input => input.Instance);
            var dropped = previous.Observed.Inputs.ExceptBy(kept, input => input.Instance);
            await services.Inputs.UnsubscribeAsync(previous with { Observed = new Observation([.. dropped]) });
            await _stored.UpdateAsync(current => Check(current).Redefine(monitor, services.Time.GetUtcNow()));
        }

        await services.Inputs.SubscribeAsync(monitor);
        if (previous.Tables.Except(monitor.Tables).ToDictionary() is { Count: > 0 } unused)
        {
            await archive.DeleteTablesAsync(monitor with { Tables = unused });
            await archive.RegisterAsync(monitor);
        }

        await _stored.UpdateAsync(
            current => Check(current) with { Phase = MonitorPhase.Active, Tables = monitor.Tables });
    }

    public async Task<MonitorStatus> GetStatusAsync() => await _process.GetStatusAsync(await GetActiveAsync());

    public async Task<MonitorHistoryPage> GetHistoryAsync(long? before, int count) =>
        await _process.History.ReadAsync(await GetActiveAsync(), before, count);

    public async Task<MonitorRunList> ListRunsAsync() =>
        (await _stored.GetAsync())?.ListRuns() ?? new MonitorRunList(Needed: [], Routine: []);

    public Task PauseAsync() => _stored.UpdateAsync(current => RequireActive(current).Pause(services.Time.GetUtcNow()));

    public async Task ResumeAsync()
    {
        var monitor = RequireActive(await _stored.GetAsync());
        if (monitor.IsPaused)
        {
            // The last reading is from before the pause, and would make fresh data look stale.
            var observed = await services.Inputs.ObserveAsync(monitor);
            await _stored.UpdateAsync(
                current => RequireActive(current).Observe(observed).Resume(services.Time.GetUtcNow()));
        }
    }

    public Task ConfirmAsync(long evaluation) =>
        _stored.UpdateAsync(current => RequireActive(current).Confirm(evaluation, services.Time.GetUtcNow()));

    public async Task RemoveAsync()
    {
        if (await _stored.GetAsync() is null)
        {
            throw MonitorKey.Unknown(Key.Name);
        }

        await DeleteAsync();
    }

    public Task OnInstanceChangedAsync(string instance)
    {
        RequestSteps();
        return Task.CompletedTask;
    }

    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        if (_stored.Value is not null || _stored.IsUncertain)
        {
            // The grain stays active until the next tick, because its gauges end with its activation.
            DelayDeactivation(2 * status.Period);
            RequestSteps();
        }
        else if (await this.GetReminder(reminderName) is { } reminder)
        {
            await this.UnregisterReminder(reminder);
        }
    }

    private static bool AreSame(MonitorDefinition first, MonitorDefinition second) =>
        first.Webhooks.SequenceEqual(second.Webhooks) && first with { Webhooks = second.Webhooks } == second;

    /// <summary>Returns the record for a read. An existing monitor can be read while the storage is down.</summary>
    private async Task<MonitorRecord> GetActiveAsync() =>
        _stored.Value is { Phase: MonitorPhase.Active } monitor ? monitor : RequireActive(await _stored.GetAsync());

    private MonitorRecord RequireActive(MonitorRecord? monitor) =>
        monitor is { Phase: MonitorPhase.Active } ? monitor : throw MonitorKey.Unknown(Key.Name);

    private async Task DeleteAsync()
    {
        _deleted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await _stored.UpdateAsync(current => current is null ? null : current with { Phase = MonitorPhase.Removing });
        await _deleted.Task.WaitAsync(MaxDeletionWait)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task<TimeSpan?> AdvanceAsync()
    {
        var delay = await _process.AdvanceAsync();
        _lastTick = services.Time.GetUtcNow();
        PublishGauges();
        return delay;
    }

    private void OnChanged()
    {
        if (_stored.Value is null)
        {
            _deleted?.TrySetResult();
        }

        PublishGauges();
        RequestSteps();
    }

    private void PublishGauges()
    {
        if (_stored.Value is { Phase: MonitorPhase.Removing })
        {
            gauges.ReportRemoval(Key);
        }
        else if (_stored.Value is { Phase: MonitorPhase.Active } monitor && !_isDeactivated && _lastTick != default)
        {
            gauges.Publish(monitor, _process.Doubt is not null, _lastTick);
        }
    }

    private void RequestSteps() => Array.ForEach(_loops, loop => loop.Request());
}
