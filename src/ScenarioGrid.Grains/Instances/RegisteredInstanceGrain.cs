using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Grains.Persistence;
using ScenarioGrid.Grains.Snapshots;

namespace ScenarioGrid.Grains.Instances;

/// <summary>The history, the subscriptions and the refreshes of a registered instance.</summary>
/// <remarks>
/// <para>The grain is reentrant, so reads wait neither for an import nor for a write. Changes take a lock.</para>
/// <para>One reminder covers all later work: refreshes, retention and an interrupted removal. It is set before the
/// state that needs it is written. It first fires when the work is due, and then repeats until the work is done.</para>
/// </remarks>
internal abstract partial class RegisteredInstanceGrain(
    IPersistentState<StoredValueState<InstanceState>> storage, RegistryContext context, InstanceCategory category)
    : Grain, IRegisteredInstanceGrain, IRemindable, IDisposable
{
    internal const string ReminderName = "maintain";

    private const int PageSize = 100;
    private const int MaxSubscriptions = 10_000;

    /// <summary>The longest wait for the reminder. Orleans does not accept waits of more than 49 days.</summary>
    private static readonly TimeSpan MaxReminderWait = TimeSpan.FromDays(30);

    /// <summary>The shortest wait, which lets a tick that came slightly early end before the next one.</summary>
    private static readonly TimeSpan MinReminderWait = TimeSpan.FromSeconds(1);

    private static readonly InstanceState Unregistered = new();

    private readonly SemaphoreSlim _lock = new(1);

    /// <summary>The time from which the reminder fires, or null if this activation has not set it.</summary>
    private DateTimeOffset? _reminderTime;

    protected InstanceKey Key => InstanceKey.FromGrain(this);

    protected DateTimeOffset Now => context.Time.GetUtcNow();

    private StoredValue<InstanceState> Stored => field ??= new(storage);

    private InstanceTables Tables => new(GrainFactory, Key);

    private IInstanceIndexGrain Index => GrainFactory.GetGrain<IInstanceIndexGrain>(Key.Owner);

    public Task<PushResponse> PushAsync(SnapshotContent content, CancellationToken stop = default) =>
        LockAsync(state => StoreAsync(state, content, stop));

    public async Task<InstanceStatus?> GetStatusAsync() =>
        await ReadAsync() is { Kind: not null } state ? GetStatus(state) : null;

    public async Task<InstanceAssets?> GetAssetsAsync()
    {
        if (await ReadAsync() is not { Kind: not null } state)
        {
            return null;
        }

        var body = state.Versions is [.., var latest] ? await ReadBodyAsync(latest) : null;
        return new InstanceAssets(GetStatus(state), body?.Answers.Assets ?? [], body?.Content.Warnings ?? []);
    }

    public async Task<SnapshotSummary[]> GetHistoryAsync(int? before)
    {
        var summaries = (await ReadRegisteredAsync()).Versions.Select(version => version.Summary);
        return [.. summaries.Where(summary => before is null || summary.Version < before).Reverse().Take(PageSize)];
    }

    public async Task<Snapshot> GetSnapshotAsync(SnapshotSelector selector)
    {
        var version = VersionHistory.Select(await ReadRegisteredAsync(), selector, Key.Name);
        return new Snapshot(Key.Name, version.Summary, (await ReadBodyAsync(version)).Content);
    }

    public async Task<SnapshotDiff> DiffAsync(int? from, int? to)
    {
        var state = await ReadRegisteredAsync();
        var second = VersionHistory.Select(state, new(to), Key.Name);
        if (from is null && second == state.Versions[0])
        {
            throw new GridException(GridErrorCode.UnknownSnapshot,
                $"{Key.Name} has no version before {second.Summary.Version}, so there is nothing to compare");
        }

        var first = VersionHistory.Select(state, new(from ?? second.Summary.Version - 1), Key.Name);
        return SnapshotComparison.Compare(
            first.Summary, await ReadBodyAsync(first), second.Summary, await ReadBodyAsync(second), context.Catalog);
    }

    public Task SubscribeAsync(string monitor, GrainId subscriber) => LockAsync(async state =>
    {
        var subscription = new Subscription(monitor, subscriber.ToString());
        var others = Array.FindAll(RequireRegistered(state).Subscriptions, other => other.Monitor != monitor);
        SnapshotRules.Require(others.Length < MaxSubscriptions, $"too many monitors use {Key.Name}");
        return state.Subscriptions.Contains(subscription)
            ? state
            : await SaveAsync(state with { Subscriptions = [.. others, subscription] });
    });

    public Task UnsubscribeAsync(string monitor) => LockAsync(async state =>
    {
        var others = Array.FindAll(state.Subscriptions, other => other.Monitor != monitor);
        var isSubscribed = others.Length < state.Subscriptions.Length;
        return isSubscribed ? await SaveAsync(state with { Subscriptions = others }) : state;
    });

    public Task RemoveAsync() => LockAsync(async state =>
    {
        if (state.Subscriptions.Length > 0)
        {
            var monitors = string.Join(", ", state.Subscriptions.Select(subscription => subscription.Monitor).Take(10));
            throw VersionHistory.Conflict($"{Key.Name} is used by the monitors {monitors}; remove them first");
        }

        await SetReminderAsync(Now);
        var removed = await SaveAsync(new InstanceState { LastVersion = state.LastVersion });
        CancelImport();
        await CompleteRemovalAsync(removed);
        return removed;
    });

    public Task MakeRoomAsync(int bytes) => LockAsync(state => EvictAsync(state, bytes, neededTables: TableSet.Empty));

    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        // The next tick repeats the work of one that finds the grain busy.
        if (context.Options.IsStorageOnly || _lock.CurrentCount == 0)
        {
            return;
        }

        await LockAsync(async state =>
        {
            if (state.Kind is null)
            {
                await CompleteRemovalAsync(state);
            }
            else
            {
                StartRefreshIfDue(state);
                state = await DropOldVersionsAsync(state);
            }

            await UpdateReminderAsync(state);
            return state;
        });
    }

    public void Dispose()
    {
        // Calls that are still running release the lock later, and it holds no handle that needs disposal.
        _isStopped = true;
        CancelImport();
    }

    /// <summary>Computes the answers of a valid snapshot. It runs outside the grain's turns.</summary>
    protected abstract InstanceAnswers ComputeAnswers(InstanceSpec instance);

    protected async Task<InstanceAnswers> ReadAnswersAsync(int? number)
    {
        var version = VersionHistory.Select(await ReadRegisteredAsync(), new(number), Key.Name);
        return (await ReadBodyAsync(version)).Answers with { Version = version.Summary.Version };
    }

    /// <summary>Reads a version with its tables.</summary>
    protected async Task<InstanceSpec> BindAsync(int version)
    {
        var content = (await GetSnapshotAsync(new SnapshotSelector(version))).Content;
        var tables = await Tables.ReadAsync(TableReferences.Find(content.Definition));
        return await Task.Run(() => SnapshotRules.Bind(content, tables, context.Catalog));
    }

    private async Task<T> LockAsync<T>(Func<InstanceState, Task<T>> change)
    {
        await _lock.WaitAsync();
        try
        {
            return await change(await ReadAsync());
        }
        finally
        {
            _lock.Release();
        }
    }

    private async Task<InstanceState> ReadAsync() => await Stored.GetAsync() ?? Unregistered;

    private InstanceState RequireRegistered(InstanceState state) => state.Kind is null ? throw Key.Unknown() : state;

    private async Task<InstanceState> ReadRegisteredAsync() => RequireRegistered(await ReadAsync());

    private async Task<SnapshotBody> ReadBodyAsync(StoredVersion version) =>
        SnapshotBody.Decode((await Tables.ReadAsync(version.Body)).All.Single());

    private InstanceStatus GetStatus(InstanceState state)
    {
        var bytes = state.Versions.SelectMany(version => version.Tables).Distinct().Sum(table => (long)table.Value);
        var refresh = state.Refresh is { } own ? own.Status with { IsPending = own.DueAt <= Now } : null;
        string[] monitors = [.. state.Subscriptions.Select(subscription => subscription.Monitor)];
        var latest = state.Versions.LastOrDefault()?.Summary;
        return new InstanceStatus(
            Key.Name, Key.Owner, category, state.Kind!, latest, state.Versions.Length, bytes, refresh, monitors)
        {
            Chain = state.Links?.Chain,
            Venues = state.Venues,
        };
    }

    /// <summary>Stores a snapshot, and returns when it is durable.</summary>
    /// <param name="state">The stored state, or a changed one that is written together with the snapshot.</param>
    /// <param name="content">The snapshot.</param>
    /// <param name="stop">Cancels the binding of the snapshot, before anything is written.</param>
    private async Task<PushResponse> StoreAsync(InstanceState state, SnapshotContent content, CancellationToken stop)
    {
        var kind = SnapshotRules.Check(content, context.Catalog, Now).Name;
        CheckKind(state, kind);

        // A time from a clock that is ahead would make the next snapshot seem older than this one.
        content = content.DataTime > Now ? content with { DataTime = Now } : content;
        content = state.Links?.Complete(content, Key.Name) ?? content;
        content = content with { Venues = content.Venues ?? state.Venues };
        SnapshotRules.Require(content.Venues?.Contains(Key.Name) != true, $"{Key.Name} cannot be its own venue");
        var hash = SnapshotRules.ComputeHash(content);
        var repeated = VersionHistory.FindRepeated(state, content, hash, Key.Name);
        state = repeated is null
            ? await AddVersionAsync(state, kind, content, hash, stop)
            : VersionHistory.Confirm(state, repeated, content);
        if (!ReferenceEquals(state, await ReadAsync()))
        {
            state = await SaveAsync(VersionHistory.Trim(state, context.Options, Now));
            Notify(state);
        }

        await TryAsync(() => DropOldVersionsAsync(state));
        var stored = state.Versions.LastOrDefault(version => version.Body == repeated?.Body);
        return new PushResponse((stored ?? repeated ?? state.Versions[^1]).Summary, IsNewVersion: repeated is null);
    }

    private async Task<InstanceState> AddVersionAsync(
        InstanceState state, string kind, SnapshotContent content, string hash, CancellationToken stop)
    {
        var tables = await Tables.ReadAsync(TableReferences.Find(content.Definition));
        var body = await context.Queue.RunWithinBudgetAsync(
            Key.Owner, () => Task.FromResult(CreateBody(content, tables)), stop);
        state = await RegisterAsync(state, kind);
        var remaining = (await EvictAsync(await ReadAsync(), body.Bytes.Length, tables)).Versions;
        await Tables.WriteAsync(body);
        var number = state.LastVersion + 1;
        var sizes = tables.All.Append(body).ToDictionary(table => table.Hash, table => table.Bytes.Length);
        await Tables.List.KeepAsync([.. sizes.Keys], number);
        var time = content.DataTime.ToUniversalTime();
        var summary = new SnapshotSummary(
            number, hash, time, content.Block, time, content.Block, Now, sizes.Values.Sum(size => (long)size));
        StoredVersion[] versions = [.. remaining, new(summary, body.Hash, sizes)];
        var links = InstanceLinks.From(content);
        return state with { LastVersion = number, Versions = versions, Links = links, Venues = content.Venues };
    }

    private Table CreateBody(SnapshotContent content, TableSet tables)
    {
        try
        {
            var instance = SnapshotRules.Bind(content, tables, context.Catalog);
            var answers = ComputeAnswers(instance);
            answers = answers with { Assets = AssetStakes.Compute(instance, content, answers) };
            return new SnapshotBody(content, answers).Encode();
        }
        catch (TableException e)
        {
            throw SnapshotRules.Invalid(e.Message);
        }
    }

    private void CheckKind(InstanceState state, string kind)
    {
        if (state.Kind is not null && state.Kind != kind)
        {
            throw VersionHistory.Conflict(
                $"{Key.Name} has the kind {state.Kind}, not {kind}; remove it first, or use another name");
        }
    }

    /// <summary>Adds a new instance to its owner's index. The reminder undoes this if no state is written.</summary>
    private async Task<InstanceState> RegisterAsync(InstanceState state, string kind)
    {
        if (state.Kind is not null)
        {
            return state;
        }

        await SetReminderAsync(Now + context.Options.MinInterval);
        var lastVersion = Math.Max(await Index.AddAsync(Key.Name, category), state.LastVersion);
        return new InstanceState { Kind = kind, LastVersion = lastVersion, HasDroppedVersions = state.LastVersion > 0 };
    }

    private async Task CompleteRemovalAsync(InstanceState state)
    {
        if (await Index.FindAsync(Key.Name) is { } entry && entry.Category == category)
        {
            // A push that failed may have kept tables for the version after the last.
            var lastVersion = Math.Max(state.LastVersion, entry.LastVersion);
            await Tables.List.ReleaseAsync(lastVersion + 2);
            await Index.RemoveAsync(Key.Name, lastVersion);
        }

        await Stored.SetAsync(null);
    }

    /// <summary>Drops the oldest versions if that lets a new table fit into the owner's quota.</summary>
    /// <param name="state">The stored state.</param>
    /// <param name="bytes">The size of the new table.</param>
    /// <param name="neededTables">The tables of the next version, which old versions may share.</param>
    private async Task<InstanceState> EvictAsync(InstanceState state, int bytes, TableSet neededTables)
    {
        var stored = state.Versions.SelectMany(version => version.Tables.Keys);
        string[] kept = [.. neededTables.All.Select(table => table.Hash).Intersect(stored)];
        var missingBytes = bytes - await Index.GetFreeBytesAsync();
        var count = VersionHistory.CountVersionsToEvict(state.Versions, missingBytes, kept);
        if (count == 0)
        {
            return state;
        }

        await Tables.List.KeepAsync(kept, state.LastVersion);
        state = await SaveAsync(state with { Versions = state.Versions[count..], HasDroppedVersions = true });
        context.Log.LogInformation("instance {Instance} dropped {Count} versions to stay within the quota", Key, count);
        return await DropOldVersionsAsync(state);
    }

    private async Task<InstanceState> DropOldVersionsAsync(InstanceState state)
    {
        var trimmed = VersionHistory.Trim(state, context.Options, Now);
        state = ReferenceEquals(trimmed, state) ? state : await SaveAsync(trimmed);
        if (!state.HasDroppedVersions)
        {
            return state;
        }

        await Tables.List.ReleaseAsync(state.Versions.FirstOrDefault()?.Summary.Version ?? state.LastVersion + 1);
        return await SaveAsync(state with { HasDroppedVersions = false });
    }

    private async Task<InstanceState> SaveAsync(InstanceState state)
    {
        if (GetNextWorkTime(state) is { } time)
        {
            await SetReminderAsync(time);
        }

        await Stored.SetAsync(state);
        return state;
    }

    private DateTimeOffset? GetNextWorkTime(InstanceState state) => state.HasDroppedVersions
        ? Now
        : new[] { state.Refresh?.DueAt, VersionHistory.GetNextExpiry(state, context.Options) }.Min();

    /// <summary>Makes sure that the reminder fires by a time. It never postpones the reminder, because the stored
    /// state may have earlier work.</summary>
    private async Task SetReminderAsync(DateTimeOffset time)
    {
        var storedTime = GetNextWorkTime(await ReadAsync());
        time = storedTime < time ? storedTime.Value : time;
        if (!(_reminderTime <= time))
        {
            await RegisterReminderAsync(time, minWait: context.Options.MinInterval);
        }
    }

    /// <summary>Postpones the reminder until the next work of the stored state, or removes it.</summary>
    private async Task UpdateReminderAsync(InstanceState state)
    {
        if (GetNextWorkTime(state) is not { } time)
        {
            _reminderTime = null;
            if (await this.GetReminder(ReminderName) is { } reminder)
            {
                await this.UnregisterReminder(reminder);
            }
        }
        else if (time > Now)
        {
            await RegisterReminderAsync(time, minWait: MinReminderWait);
        }
    }

    private async Task RegisterReminderAsync(DateTimeOffset time, TimeSpan minWait)
    {
        var ticks = Math.Max(Math.Min((time - Now).Ticks, MaxReminderWait.Ticks), minWait.Ticks);
        _reminderTime = null;
        await this.RegisterOrUpdateReminder(ReminderName, TimeSpan.FromTicks(ticks), context.Options.MinInterval);
        _reminderTime = time;
    }

    private void Notify(InstanceState state)
    {
        foreach (var subscription in state.Subscriptions)
        {
            var subscriber = GrainFactory.GetGrain<IInstanceSubscriber>(GrainId.Parse(subscription.Grain));
            subscriber.OnInstanceChangedAsync(Key.Name).Ignore();
        }
    }

    /// <summary>Runs work that a reminder repeats if it fails.</summary>
    private async Task TryAsync(Func<Task> work)
    {
        try
        {
            await work();
        }
        catch (Exception e)
        {
            context.Log.LogWarning("work on instance {Instance} will be repeated: {Error}", Key, Describe(e));
        }
    }
}
