using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Grains.Snapshots;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Grains.Instances;

internal abstract partial class RegisteredInstanceGrain
{
    private const int MaxErrorLength = 2000;
    private const int MaxBackoffDoublings = 10;

    private static readonly TimeSpan MaxImportLifetime = TimeSpan.FromHours(3);

    /// <summary>The cancellation of the running refresh, or null if none is running.</summary>
    private CancellationTokenSource? _import;
    private bool _isStopped;

    /// <summary>The time from which refreshes have been interrupted by the cluster. If that lasts, it is a failure.
    /// </summary>
    private DateTimeOffset? _firstTransientError;

    public Task<InstanceStatus> SetRefreshAsync(RefreshSchedule? schedule) => LockAsync(async state =>
    {
        if (schedule is null)
        {
            state = await SaveAsync(RequireRegistered(state) with { Refresh = null });
            CancelImport();
            Notify(state);
            return GetStatus(state);
        }

        var kind = new ImportRequest(schedule, context.Options).Kind;
        CheckKind(state, kind);
        state = await RegisterAsync(state, kind);
        if (state.Refresh is { } same && IsSameImport(same.Status.Schedule, schedule))
        {
            return await RequestRefreshAsync(state, same with { Status = same.Status with { Schedule = schedule } });
        }

        // An earlier failure stays visible until a refresh succeeds.
        var earlier = state.Refresh?.Status ?? new RefreshStatus(schedule, false, null, null, null, 0);
        CancelImport();
        var refresh = new RefreshState(earlier with { Schedule = schedule }, Now, Guid.NewGuid(), Guid.Empty);
        return await RequestRefreshAsync(state, refresh);
    });

    public Task<InstanceStatus> RefreshAsync() => LockAsync(state =>
    {
        var refresh = RequireRegistered(state).Refresh ?? throw VersionHistory.Conflict(
            $"{Key.Name} has no refresh schedule; give the endpoint, the kind of import and the address");
        if (context.Options.IsStorageOnly)
        {
            // The process that runs the schedule may know the endpoint, so this is not a failed refresh.
            ImportRequest.CheckEndpoint(refresh.Status.Schedule.Endpoint, context.Options);
        }

        return RequestRefreshAsync(state, refresh);
    });

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        Dispose();
        return Task.CompletedTask;
    }

    private static bool IsSameImport(RefreshSchedule first, RefreshSchedule second) =>
        (first with { Options = second.Options, IntervalSeconds = second.IntervalSeconds }) == second
        && (first.Options ?? []).ToHashSet().SetEquals(second.Options ?? []);

    /// <summary>Returns the message of an error, unless it comes from code that may have included the endpoint.
    /// </summary>
    private static string Describe(Exception e) => e is GridException
        ? e.Message[..Math.Min(e.Message.Length, MaxErrorLength)]
        : $"an unexpected error occurred ({e.GetType().Name})";

    /// <summary>Returns whether an error comes from the cluster, so that the reminder should repeat the refresh.
    /// </summary>
    private static bool IsTransient(Exception e) =>
        e is OrleansException or TimeoutException or GridException { Code: GridErrorCode.StoreDown };

    private async Task<InstanceStatus> RequestRefreshAsync(InstanceState state, RefreshState refresh)
    {
        // The earliest time is due on every silo's clock.
        refresh = refresh with { DueAt = DateTimeOffset.UnixEpoch, RequestId = Guid.NewGuid() };
        state = await SaveAsync(state with { Refresh = refresh });
        StartRefreshIfDue(state);
        return GetStatus(state);
    }

    private void CancelImport() => _import?.Cancel();

    private void StartRefreshIfDue(InstanceState state)
    {
        if (_import is null && !_isStopped && state.Refresh is { } refresh && refresh.DueAt <= Now)
        {
            _import = new CancellationTokenSource();
            DelayDeactivation(MaxImportLifetime);
            RunRefreshAsync(refresh, _import.Token).Ignore();
        }
    }

    private async Task RunRefreshAsync(RefreshState started, CancellationToken stop)
    {
        await TryAsync(() => ImportAsync(started, stop));
        _import!.Dispose();
        _import = null;
        if (!_isStopped)
        {
            DelayDeactivation(TimeSpan.Zero);

            // A request that arrived during the import asks for a later block.
            var state = await ReadAsync();
            if (state.Refresh?.RequestId != started.RequestId)
            {
                StartRefreshIfDue(state);
            }
        }
    }

    private async Task ImportAsync(RefreshState started, CancellationToken stop)
    {
        try
        {
            var owner = Key.Owner;
            var schedule = started.Status.Schedule;
            var earlier = await LockAsync(ReadEarlierAsync);
            var snapshot = await Task.Run(() => context.Importer.ImportAsync(schedule, owner, earlier, stop), stop);
            foreach (var table in snapshot.Tables.All)
            {
                await WriteTableAsync(table, snapshot.Tables);
            }

            await FinishAsync(started, error: null, state => StoreAsync(state, snapshot.Content, stop));
        }
        catch (Exception) when (stop.IsCancellationRequested)
        {
            // The schedule was replaced, or the next activation repeats the refresh.
        }
        catch (Exception e) when (!IsTransient(e) || Now - _firstTransientError > 5 * context.Options.MinInterval)
        {
            context.Log.LogWarning("the refresh of instance {Instance} failed: {Error}", Key, Describe(e));
            await FinishAsync(started, Describe(e), async state => Notify(await SaveAsync(state)));
        }
        catch (Exception)
        {
            _firstTransientError ??= Now;
            throw;
        }
    }

    private async Task<EarlierSnapshot> ReadEarlierAsync(InstanceState state)
    {
        if (state.Versions is not [.., var latest])
        {
            return EarlierSnapshot.None;
        }

        var earlier = EarlierSnapshot.None with { Block = latest.Summary.ConfirmedBlock };
        try
        {
            var content = (await ReadBodyAsync(latest)).Content;
            var tables = await Tables.ReadAsync(TableReferences.Find(content.Definition));
            var instance = await context.Queue.ComputeAsync(
                Key.Owner, () => SnapshotRules.Bind(content, tables, context.Catalog));
            var assets = instance.Kind.Data.OfType<PositionBook>().FirstOrDefault()?.Assets ?? [];
            return earlier with { Factors = assets.ToDictionary(asset => asset.Name, asset => asset.Factor) };
        }
        catch (Exception e) when (e is GridException or TableException && !IsTransient(e))
        {
            // A refresh must be able to replace a damaged version.
            context.Log.LogWarning("the latest version of {Instance} cannot be read: {Error}", Key, Describe(e));
            return earlier;
        }
    }

    private async Task WriteTableAsync(Table table, TableSet snapshotTables)
    {
        try
        {
            await Tables.WriteAsync(table);
        }
        catch (GridException e) when (e.Code == GridErrorCode.Busy)
        {
            await LockAsync(state => EvictAsync(state, table.Bytes.Length, snapshotTables));
            await Tables.WriteAsync(table);
        }
    }

    /// <summary>Records the outcome of a refresh, unless its schedule has been replaced.</summary>
    /// <param name="started">The state from which the refresh started.</param>
    /// <param name="error">The reason for a failure, or null.</param>
    /// <param name="write">Writes the state with the outcome.</param>
    private Task<bool> FinishAsync(RefreshState started, string? error, Func<InstanceState, Task> write) =>
        LockAsync(async state =>
        {
            if (_isStopped || state.Refresh is not { } refresh || refresh.ScheduleId != started.ScheduleId)
            {
                return false;
            }

            var status = WithOutcome(refresh.Status, error);
            var dueAt = refresh.RequestId == started.RequestId ? Now + GetWait(status) : refresh.DueAt;
            await write(state with { Refresh = refresh with { Status = status, DueAt = dueAt } });
            _firstTransientError = null;
            await TryAsync(async () => await UpdateReminderAsync(await ReadAsync()));
            return true;
        });

    private RefreshStatus WithOutcome(RefreshStatus status, string? error) => status with
    {
        LastAttempt = Now,
        LastSuccess = error is null ? Now : status.LastSuccess,
        Error = error,
        Failures = error is null ? 0 : status.Failures + 1,
    };

    /// <summary>Returns the time until the next refresh. After a failure it starts short and doubles.</summary>
    private TimeSpan GetWait(RefreshStatus status)
    {
        var interval = TimeSpan.FromSeconds(status.Schedule.IntervalSeconds);
        var backoff = context.Options.MinInterval * (1 << Math.Clamp(status.Failures - 1, 0, MaxBackoffDoublings));
        return status.Failures > 0 && backoff < interval ? backoff : interval;
    }
}
