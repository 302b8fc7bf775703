using System.Security.Cryptography;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Grains.Settings;
using static ScenarioGrid.Grains.Monitors.MonitorCampaigns;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The implementation of the API of monitors. It checks each request and passes it to a grain.</summary>
internal sealed class MonitorService(
    IGrainFactory grains, ICampaignService campaignService, MonitorCampaigns campaigns, MonitorArchive archive,
    MonitorServices services, RequestQueue queue) : IMonitorService
{
    private const int MaxTextLength = SpecText.MaxBytes;
    private const int MaxWebhooks = 8;
    private const int MaxHistoryCount = 500;
    private const int TokenLength = 10;

    private static readonly TimeSpan MaxDuration = TimeSpan.FromDays(366);

    public Task<MonitorStatus> AddAsync(
        MonitorDefinition definition, Caller caller, CancellationToken stop = default) =>
        GuardAsync(() =>
        {
            RequireSubmitter(caller);
            Validate(definition, services.Options);
            return queue.RunRequestAsync(caller.Name, () => CreateAsync(definition, caller), stop);
        });

    public Task<MonitorStatus[]> ListAsync(Caller caller) => GuardAsync<MonitorStatus[]>(async () =>
    {
        var listed = await archive.Directory.ListAsync(caller.Role == Role.Operator ? null : caller.Name);
        var keys = listed.Select(MonitorKey.Parse)
            .OrderBy(key => key.Owner, StringComparer.Ordinal).ThenBy(key => key.Name, StringComparer.Ordinal);
        var statuses = await Task.WhenAll(keys.Select(key => FindStatusAsync(key, caller)));
        return [.. statuses.OfType<MonitorStatus>()];
    });

    public Task<MonitorStatus> GetStatusAsync(string monitor, Caller caller) =>
        GuardAsync(() => GetStatusAsync(Resolve(monitor, caller), caller));

    public Task<MonitorHistoryPage> GetHistoryAsync(string monitor, long? before, int count, Caller caller) =>
        GuardAsync(() =>
        {
            Require(count is >= 1 and <= MaxHistoryCount, $"count must be from 1 to {MaxHistoryCount}");
            Require(before is null or >= 1, "before must be the number of an entry, which is at least 1");
            return GetGrain(Resolve(monitor, caller)).GetHistoryAsync(before, count);
        });

    public Task<MonitorStatus> PauseAsync(string monitor, Caller caller) =>
        ChangeAsync(monitor, caller, grain => grain.PauseAsync());

    public Task<MonitorStatus> ResumeAsync(string monitor, Caller caller) =>
        ChangeAsync(monitor, caller, grain => grain.ResumeAsync());

    public Task<MonitorStatus> ConfirmAsync(string monitor, long evaluation, Caller caller) =>
        ChangeAsync(monitor, caller, grain => grain.ConfirmAsync(evaluation));

    public Task RemoveAsync(string monitor, Caller caller) => GuardAsync(async () =>
    {
        RequireSubmitter(caller);
        await GetGrain(Resolve(monitor, caller)).RemoveAsync();
        return true;
    });

    private static void Validate(MonitorDefinition definition, MonitoringOptions options)
    {
        Require(definition is { Name: not null, Text: not null, Webhooks: not null },
            "a monitor needs a name, the text of a campaign and a list of webhooks, which may be empty");
        Require(SafeName.IsValid(definition.Name),
            $"{Diagnostic.Quote(definition.Name)} is not a valid name; {SafeName.Rule}");
        Require(definition.Text.Length <= MaxTextLength,
            $"SPEC_SIZE: {definition.Text.Length} characters, limit {MaxTextLength}");
        var range = $"from {MonitorRules.Format(options.MinInterval)} to {MonitorRules.Format(MaxDuration)}";
        bool IsInRange(TimeSpan duration) => duration >= options.MinInterval && duration <= MaxDuration;
        Require(definition.Interval is not { } interval || IsInRange(interval), $"the interval must be {range}");
        Require(IsInRange(definition.MaxDataAge), $"the maximum age of the data must be {range}");
        var webhooks = definition.Webhooks;
        Require(webhooks.Length <= MaxWebhooks && webhooks.Distinct().Count() == webhooks.Length,
            $"name at most {MaxWebhooks} webhooks, each once");
        var known = options.Webhooks.Count == 0
            ? "the operator has configured none in the connections file"
            : $"the operator has configured {string.Join(", ", options.Webhooks.Keys.Order(StringComparer.Ordinal))}";
        foreach (var webhook in webhooks)
        {
            // The value is not repeated unless it is a name, because it could be a secret URL.
            Require(webhook is not null && SafeName.IsValid(webhook), $"a webhook is given by its name; {known}");
            Require(options.Webhooks.ContainsKey(webhook), $"there is no webhook '{webhook}'; {known}");
        }
    }

    private static void RequireSubmitter(Caller caller)
    {
        if (caller.Role < Role.Submitter)
        {
            throw new GridException(GridErrorCode.Forbidden, $"{caller.Name} is viewer; this needs submitter");
        }
    }

    /// <summary>Returns the monitor that a caller means by <c>name</c> or <c>name@owner</c>.</summary>
    private static MonitorKey Resolve(string monitor, Caller caller)
    {
        var parts = monitor.Split('@', 2);
        var key = new MonitorKey(parts is [_, var owner] ? owner : caller.Name, parts[0]);
        var maySee = key.Owner == caller.Name || caller.Role == Role.Operator;
        return maySee && parts.All(SafeName.IsValid) ? key : throw MonitorKey.Unknown(monitor);
    }

    private static string GetVisibleName(MonitorKey key, Caller caller) =>
        key.Owner == caller.Name ? key.Name : $"{key.Name}@{key.Owner}";

    /// <summary>Reports a grain that cannot be reached or activated as STORE_DOWN, which clients retry.</summary>
    private static async Task<T> GuardAsync<T>(Func<Task<T>> operation)
    {
        try
        {
            return await operation();
        }
        catch (Exception e) when (e is not (GridException or OperationCanceledException))
        {
            throw new GridException(
                GridErrorCode.StoreDown, $"the monitor or its storage is unavailable ({e.GetType().Name})");
        }
    }

    private async Task<MonitorStatus> CreateAsync(MonitorDefinition definition, Caller caller)
    {
        var now = services.Time.GetUtcNow();
        Require(!InstanceReferences.Find(definition.Text).Any(reference => reference.AsOf > now),
            "a reference has an asOf that is not in the past; give an earlier time, or remove it");
        var owner = caller with { Role = Role.Submitter };
        var hashes = TableReferences.Find(definition.Text);
        var tables = await TableTransfer.DownloadAsync(campaignService, hashes, campaign: null, owner);
        var (campaign, inputs) = await campaigns.BindAsync(definition.Text, tables, [], owner);
        var monitor = new MonitorRecord
        {
            Owner = caller.Name,
            Definition = definition,
            Token = RandomNumberGenerator.GetHexString(TokenLength, lowercase: true),
            Campaign = campaign.Name,
            HasSweep = HasSweep(campaign),
            Tables = tables.All.ToDictionary(table => table.Hash, table => table.Bytes.Length),
            Observed = new Observation(inputs),
            Since = now,
        };
        var grain = GetGrain(MonitorKey.From(monitor));
        monitor = monitor with { Token = (await grain.CreateAsync(monitor)).Token };
        await archive.WriteTablesAsync(monitor, tables);
        await grain.StartAsync(monitor);
        return await grain.GetStatusAsync();
    }

    private IMonitorGrain GetGrain(MonitorKey key) => grains.GetGrain<IMonitorGrain>(key.ToString());

    private async Task<MonitorStatus> GetStatusAsync(MonitorKey key, Caller caller) =>
        await GetGrain(key).GetStatusAsync() with { Name = GetVisibleName(key, caller) };

    /// <summary>Returns the status for a list. One monitor that cannot be read does not hide the others.</summary>
    private async Task<MonitorStatus?> FindStatusAsync(MonitorKey key, Caller caller)
    {
        try
        {
            return await GuardAsync(() => GetStatusAsync(key, caller));
        }
        catch (GridException e)
        {
            var now = services.Time.GetUtcNow();
            return e.Code == GridErrorCode.UnknownMonitor
                ? null
                : new MonitorStatus(GetVisibleName(key, caller), key.Owner, MonitorState.Error, e.Message, now);
        }
    }

    private Task<MonitorStatus> ChangeAsync(string monitor, Caller caller, Func<IMonitorGrain, Task> change) =>
        GuardAsync(async () =>
        {
            RequireSubmitter(caller);
            var key = Resolve(monitor, caller);
            await change(GetGrain(key));
            return await GetStatusAsync(key, caller);
        });
}
