using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Grains.Snapshots;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Instances;

/// <summary>The API for registered instances on one silo. It checks the caller and calls the instance's grain.
/// </summary>
internal sealed class RegistryService(IGrainFactory grains, RegistryContext context) : IRegistryService
{
    private const int CallsAtOnce = 64;
    private const double MaxSale = 1e12;

    private static readonly double[] DefaultSales = [1e4, 1e5, 1e6, 1e7, 1e8];

    public async Task<int> WriteInstanceTableAsync(string instance, TableChunk chunk, Caller caller)
    {
        var key = await ParseForChangeAsync(instance, caller);
        var tables = new InstanceTables(grains, key).List;
        try
        {
            return await tables.WriteAsync(chunk);
        }
        catch (GridException e) when (e.Code == GridErrorCode.Busy)
        {
            if (await grains.GetGrain<IInstanceIndexGrain>(key.Owner).FindAsync(key.Name) is not { } entry)
            {
                throw;
            }

            await GetGrain(key, entry.Category).MakeRoomAsync(chunk.Length);
            return await tables.WriteAsync(chunk);
        }
    }

    public async Task<TableChunk> ReadInstanceTableAsync(string instance, string hash, int offset, Caller caller)
    {
        var key = InstanceKey.Parse(instance, caller);
        SnapshotRules.Require(Table.IsHash(hash ?? ""), "a table is named by its SHA-256 in lower-case hexadecimal");
        SnapshotRules.Require(offset is >= 0 and < Table.MaxBytes && offset % TableChunk.MaxBytes == 0,
            "the offset must be a multiple of 256 KiB within the table");
        await FindAsync(key);
        return await new InstanceTables(grains, key).ReadChunkAsync(hash!, offset);
    }

    public async Task<PushResponse> PushSnapshotAsync(
        string instance, SnapshotContent content, Caller caller, CancellationToken stop = default)
    {
        var key = await ParseForChangeAsync(instance, caller);
        var kind = SnapshotRules.Check(content, context.Catalog, context.Time.GetUtcNow());
        return await (await GetForKindAsync(key, kind)).PushAsync(content, stop);
    }

    public async Task<InstanceStatus[]> ListInstancesAsync(Caller caller)
    {
        string[] owners = caller.Role == Role.Operator
            ? await grains.GetGrain<IInstanceOwnersGrain>(0).ListAsync()
            : [caller.Name];
        var statuses = new List<InstanceStatus>();
        foreach (var owner in owners.Order(StringComparer.Ordinal))
        {
            statuses.AddRange(await AskAllAsync(owner, grain => grain.GetStatusAsync()));
        }

        return [.. statuses];
    }

    public async Task<SystemExposure> GetExposureAsync(string subject, Caller caller)
    {
        var key = InstanceKey.ParseSubject(subject, caller);
        return ExposureQuery.Combine(key.Name, await AskAllAsync(key.Owner, grain => grain.GetAssetsAsync()));
    }

    public async Task<InstanceStatus> GetInstanceAsync(string instance, Caller caller)
    {
        var key = InstanceKey.Parse(instance, caller);
        return await (await GetGrainAsync(key)).GetStatusAsync() ?? throw key.Unknown();
    }

    public async Task<SnapshotSummary[]> ListSnapshotsAsync(string instance, int? before, Caller caller) =>
        await (await GetGrainAsync(InstanceKey.Parse(instance, caller))).GetHistoryAsync(before);

    public async Task<Snapshot> GetSnapshotAsync(string instance, SnapshotSelector selector, Caller caller) =>
        await (await GetGrainAsync(InstanceKey.Parse(instance, caller))).GetSnapshotAsync(selector);

    public async Task<InstanceAnswers> GetAnswersAsync(string instance, int? version, Caller caller)
    {
        var key = InstanceKey.Parse(instance, caller);
        return await ((await FindAsync(key)).Category switch
        {
            InstanceCategory.Venue => grains.GetGrain<IVenueGrain>(key.ToString()).GetDepthAsync(version),
            InstanceCategory.Bridge => grains.GetGrain<IBridgeGrain>(key.ToString()).GetSecurityAsync(version),
            _ => grains.GetGrain<IProtocolGrain>(key.ToString()).GetExposureAsync(version),
        });
    }

    public async Task<RouterSplit> GetSplitAsync(string instance, double? sale, Caller caller)
    {
        SnapshotRules.Require(sale is null or (>= 1 and <= MaxSale), "the sale must be from 1 to 1000B USD");
        var status = await GetInstanceAsync(instance, caller);
        SnapshotRules.Require(status.Venues is not null,
            $"{status.Name} is not a router with venues, so it splits no sale; name a router");
        SnapshotRules.Require(status.Category == InstanceCategory.Venue,
            $"{status.Name} was registered as a protocol, so it splits no sale; remove it, and push it again");
        return await grains.GetGrain<IVenueGrain>(status.Id).SplitAsync(sale is { } size ? [size] : DefaultSales);
    }

    public async Task<SnapshotDiff> DiffSnapshotsAsync(string instance, int? from, int? to, Caller caller) =>
        await (await GetGrainAsync(InstanceKey.Parse(instance, caller))).DiffAsync(from, to);

    public async Task<InstanceStatus> SetRefreshAsync(string instance, RefreshSchedule? schedule, Caller caller)
    {
        var key = await ParseForChangeAsync(instance, caller);
        var grain = schedule is null
            ? await GetGrainAsync(key)
            : await GetForKindAsync(key, context.Catalog.Components[new ImportRequest(schedule, context.Options).Kind]);
        return await grain.SetRefreshAsync(schedule);
    }

    public async Task<InstanceStatus> RefreshInstanceAsync(string instance, Caller caller) =>
        await (await GetGrainAsync(await ParseForChangeAsync(instance, caller))).RefreshAsync();

    public async Task RemoveInstanceAsync(string instance, Caller caller)
    {
        var key = await ParseForChangeAsync(instance, caller);
        await (await GetGrainAsync(key)).RemoveAsync();
        context.Log.LogInformation("instance {Instance} removed by {Caller}", key, caller.Name);
    }

    /// <summary>Records that a monitor uses an instance, which then notifies it and cannot be removed.</summary>
    /// <exception cref="GridException">UNKNOWN_INSTANCE, INVALID.</exception>
    public async Task SubscribeAsync(string owner, string instance, string monitor, GrainId subscriber)
    {
        var key = InstanceKey.Parse(instance, new Caller(owner, Role.Submitter));
        await (await GetGrainAsync(key)).SubscribeAsync(monitor, subscriber);
    }

    /// <summary>Ends a subscription. Does nothing if the subscription or the instance does not exist.</summary>
    public async Task UnsubscribeAsync(string owner, string instance, string monitor)
    {
        try
        {
            var key = InstanceKey.Parse(instance, new Caller(owner, Role.Submitter));
            await (await GetGrainAsync(key)).UnsubscribeAsync(monitor);
        }
        catch (GridException e) when (e.Code is GridErrorCode.UnknownInstance or GridErrorCode.Invalid)
        {
            // No instance has this name, so there is no subscription.
        }
    }

    /// <summary>Checks the caller's role. An operator may change another owner's instance, but not create it.
    /// </summary>
    private async Task<InstanceKey> ParseForChangeAsync(string instance, Caller caller)
    {
        if (caller.Role < Role.Submitter)
        {
            throw new GridException(GridErrorCode.Forbidden, $"{caller.Name} is viewer; this needs submitter");
        }

        var key = InstanceKey.Parse(instance, caller);
        if (key.Owner != caller.Name)
        {
            await FindAsync(key);
        }

        return key;
    }

    /// <summary>Calls the grains of an owner in parallel, and returns their answers in the order of their names.
    /// </summary>
    private async Task<List<T>> AskAllAsync<T>(string owner, Func<IRegisteredInstanceGrain, Task<T?>> ask)
        where T : class
    {
        var answers = new List<T>();
        var entries = await grains.GetGrain<IInstanceIndexGrain>(owner).ListAsync();
        foreach (var batch in entries.OrderBy(entry => entry.Name, StringComparer.Ordinal).Chunk(CallsAtOnce))
        {
            var calls = batch.Select(entry => ask(GetGrain(new(owner, entry.Name), entry.Category)));
            answers.AddRange((await Task.WhenAll(calls)).OfType<T>());
        }

        return answers;
    }

    private async Task<IndexEntry> FindAsync(InstanceKey key) =>
        await grains.GetGrain<IInstanceIndexGrain>(key.Owner).FindAsync(key.Name) ?? throw key.Unknown();

    private async Task<IRegisteredInstanceGrain> GetGrainAsync(InstanceKey key) =>
        GetGrain(key, (await FindAsync(key)).Category);

    /// <summary>Returns the grain of an instance that may be new.</summary>
    private async Task<IRegisteredInstanceGrain> GetForKindAsync(InstanceKey key, ComponentKind kind)
    {
        var category = SnapshotRules.GetCategory(kind);
        var entry = await grains.GetGrain<IInstanceIndexGrain>(key.Owner).FindAsync(key.Name);

        // Release 0.1.0 stored routers as protocols, and their history stays in that grain.
        var isStoredRouter = entry?.Category == InstanceCategory.Protocol && RouterVenues.IsRouter(kind);
        return entry is null || entry.Category == category || isStoredRouter
            ? GetGrain(key, entry?.Category ?? category)
            : throw VersionHistory.Conflict(
                $"{key.Name} is not {kind.NameWithArticle}; remove it first, or use another name");
    }

    private IRegisteredInstanceGrain GetGrain(InstanceKey key, InstanceCategory category) => category switch
    {
        InstanceCategory.Venue => grains.GetGrain<IVenueGrain>(key.ToString()),
        InstanceCategory.Bridge => grains.GetGrain<IBridgeGrain>(key.ToString()),
        _ => grains.GetGrain<IProtocolGrain>(key.ToString()),
    };
}
