using Microsoft.Extensions.Logging;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Reuse;
using ScenarioGrid.Grains.Scheduling;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Gateway;

/// <summary>
/// The implementation of the grid's API. It serves requests from the job store and runs on every silo, whether embedded
/// or in a cluster.
/// </summary>
internal sealed class CampaignService(
    IJobStore store, CampaignRepository campaigns, PlanCache plans, ClusterView cluster, Dispatcher dispatcher,
    LocalSilo host, StoreMonitor monitor, SpaceReclaimer space, ILogger<CampaignService> log,
    RequestQueue? queue = null, RecordStore? records = null, LostSilos? lost = null, ClusterValues? values = null)
    : ICampaignService
{
    /// <summary>Maximum number of campaigns in a list. The newest are returned.</summary>
    public const int MaxListedCampaigns = 1000;

    private const int PageSize = 32;
    private const int MaxPageBytes = 4 << 20;
    private const int MaxTextLength = SpecText.MaxBytes;

    private readonly CampaignIds _ids = new(campaigns);

    public async Task<SubmitResponse> SubmitAsync(
        CampaignSubmission submission, Caller caller, CancellationToken stop = default)
    {
        RequireRole(caller, Role.Submitter);
        CheckStore();
        CheckSize(submission.Text);
        Require(ScenarioPlan.IsValidBlockSize(submission.BlockPaths),
            $"blockPaths is {submission.BlockPaths}; it must be {ScenarioPlan.BlockSizeRule}");
        CheckName(submission.Id);
        Task<SubmitResponse> SubmitAsync() => AcceptAsync(submission, caller);
        return await (queue?.RunRequestAsync(caller.Name, SubmitAsync, stop) ?? SubmitAsync());
    }

    public async Task<int> WriteTableAsync(TableChunk chunk, Caller caller)
    {
        RequireRole(caller, Role.Submitter);
        CheckStore();
        return await GuardAsync(
            () => space.RunAsync(caller, chunk.Length, () => campaigns.Tables.WriteAsync(caller.Name, chunk)));
    }

    public async Task<TableChunk> ReadTableAsync(string hash, int offset, string? campaign, Caller caller)
    {
        CheckStore();
        var record = campaign is null ? null : await FindAsync(campaign, caller);
        return await GuardAsync(
            () => campaigns.Tables.ReadAsync(record?.Owner ?? caller.Name, hash, offset, record?.Id));
    }

    public async Task<CampaignStatus[]> ListAsync(Caller caller)
    {
        CheckStore();
        var records = (await GuardAsync(() => campaigns.ListAsync(isActive: false)))
            .Where(r => CampaignIds.MaySee(r, caller)).Take(MaxListedCampaigns).ToList();
        return await GuardAsync(() => Task.WhenAll(records.Select(r => BuildStatusAsync(r, caller))));
    }

    public async Task<CampaignStatus> GetStatusAsync(string campaign, Caller caller)
    {
        var record = await FindAsync(campaign, caller);
        return await GuardAsync(() => BuildStatusAsync(record, caller));
    }

    public async Task<CampaignSubmission> GetSubmissionAsync(string campaign, Caller caller)
    {
        var id = (await FindAsync(campaign, caller)).Id;
        var submission = (await GuardAsync(() => campaigns.FindWithSubmissionAsync(id, host.Engine)))?.Submission
            ?? throw UnknownCampaign(campaign);
        return submission with { Id = submission.Id is null ? null : CampaignIds.ToVisibleId(id, caller) };
    }

    public Task<byte[]> GetDecisionAsync(string campaign, Caller caller) =>
        ReadAsync(campaign, caller, StoreKeys.Decision);

    public async Task<byte[]> GetRecordAsync(string campaign, Caller caller)
    {
        var id = (await FindAsync(campaign, caller)).Id;
        return records is null ? [] : await GuardAsync(() => records.ReadAsync(id));
    }

    public Task<byte[]> GetMapAsync(string campaign, Caller caller) => ReadAsync(campaign, caller, StoreKeys.Map);

    public async Task<ShardPage> GetResultsAsync(string campaign, int shard, long from, Caller caller)
    {
        var record = await FindAsync(campaign, caller);
        if (shard < 0 || shard >= Shard.CountShards(record.Cells) || from < 0)
        {
            throw new GridException(
                GridErrorCode.Invalid, $"campaign '{campaign}' has shards 0 to {Shard.CountShards(record.Cells) - 1}");
        }

        var reader = new ShardReader(store, record);

        // The shard record is read first. If it is complete and no retry is pending, all its results are in the store
        // and none will be reopened.
        var isComplete = (await GuardAsync(() => reader.ReadRecordsAsync(shard)))[0].IsComplete && !record.IsRetrying;
        var entries = await GuardAsync(
            () => store.GetEntriesAsync(StoreKeys.Results(record.Id, shard), from, PageSize));
        var bytes = 0L;
        var fitting = entries.Values.TakeWhile(entry => (bytes += entry.Length) <= MaxPageBytes).Count();
        byte[][] page = [.. entries.Values.Take(Math.Max(1, fitting))];
        var omitted = entries.Values.Length - page.Length;
        return new ShardPage(page, entries.Next - omitted, isComplete && omitted == 0 && page.Length < PageSize);
    }

    public async Task<LogPage> GetLogAsync(string campaign, long from, Caller caller)
    {
        var id = (await FindAsync(campaign, caller)).Id;
        return await GuardAsync(() => campaigns.ReadLogAsync(id, Math.Max(0, from)));
    }

    public async Task<CampaignStatus> CancelAsync(string campaign, string reason, Caller caller)
    {
        RequireRole(caller, Role.Submitter);
        var record = await FindAsync(campaign, caller);
        var signed = record.Owner == caller.Name ? reason : $"{reason} (by {caller.Name})".TrimStart();
        await GuardAsync(() => campaigns.CancelAsync(record.Id, signed));
        log.LogInformation("campaign {Campaign} cancelled by {Caller}: {Reason}", record.Id, caller.Name, reason);
        dispatcher.NotifyChanged();
        return await GetStatusAsync(campaign, caller);
    }

    public async Task<CampaignStatus> RetryAsync(string campaign, Caller caller)
    {
        RequireRole(caller, Role.Submitter);
        var record = await FindAsync(campaign, caller);
        if (!await IsEngineAvailableAsync(record.Engine))
        {
            throw new GridException(
                GridErrorCode.Conflict, $"campaign '{campaign}' needs engine {record.Engine}, which no silo is "
                + $"running: submit it again for engine {host.Engine}");
        }

        await GuardAsync(() => campaigns.RetryAsync(record.Id));
        dispatcher.NotifyChanged();
        return await GetStatusAsync(campaign, caller);
    }

    public async Task RemoveAsync(string campaign, Caller caller)
    {
        RequireRole(caller, Role.Submitter);
        var record = await FindAsync(campaign, caller, includeRemoving: true);

        // A person may have reused the id of a run that a monitor still lists.
        var id = caller.IsMonitor && !record.IsOfMonitor ? throw UnknownCampaign(campaign) : record.Id;
        await GuardAsync(async () =>
        {
            await campaigns.RemoveAsync(id);
            return true;
        });
    }

    public async Task<ClusterStatus> GetClusterStatusAsync(Caller caller)
    {
        RequireRole(caller, Role.Operator);
        CheckStore();
        return await GuardAsync(async () =>
        {
            var active = await campaigns.ListAsync(isActive: true);
            var now = await store.GetTimeAsync();
            var silos = await cluster.GetAsync(TimeSpan.Zero);
            var progress = await campaigns.GetProgressAsync(active);
            return new ClusterStatus(
                [.. silos.Select(report => report.Summary)], active.Count,
                progress.Sum(tasks => tasks.Ready), progress.Sum(tasks => tasks.Running), now)
            {
                Lost = lost is null ? [] : await lost.ListAsync(),
                Left = lost is null ? [] : await lost.ListLeftAsync(),
            };
        });
    }

    public async Task DrainAsync(string silo, Caller caller)
    {
        RequireRole(caller, Role.Operator);
        CheckStore();
        if ((await cluster.GetAsync(ClusterView.RefreshAge)).All(report => report.Summary.Silo != silo))
        {
            throw new GridException(GridErrorCode.UnknownSilo, $"there is no silo '{silo}'");
        }

        // The write is rejected if a drain was already requested, which has the same effect.
        await GuardAsync(() => store.ApplyAsync(new StoreChange(StoreKeys.Drain(silo), 0, [1])));
        log.LogInformation("{Caller} asked silo {Silo} to drain", caller.Name, silo);
    }

    private static void RequireRole(Caller caller, Role requiredRole)
    {
        if (caller.Role < requiredRole)
        {
            throw new GridException(
                GridErrorCode.Forbidden,
                $"{caller.Name} is {caller.Role}; this needs {requiredRole}".ToLowerInvariant());
        }
    }

    private static void Require(bool condition, string problem)
    {
        if (!condition)
        {
            throw new GridException(GridErrorCode.Invalid, problem);
        }
    }

    /// <summary>Checks the work that a campaign is submitted for, and returns true if it is a search.</summary>
    private static bool CheckSearch(ScenarioPlan plan, string? followUp)
    {
        try
        {
            return SearchRequest.Parse(plan.Campaign, followUp) is not null;
        }
        catch (FormatException e)
        {
            throw new GridException(GridErrorCode.Invalid, e.Message);
        }
    }

    private static void CheckSize(string text) =>
        Require(text.Length <= MaxTextLength, $"SPEC_SIZE: {text.Length} characters, limit {MaxTextLength}");

    private static void CheckName(string? id) => Require(
        id is null || SafeName.IsValid(id), $"OUTPUT_NAME: '{id}' is not a valid name; {SafeName.Rule}");

    private async Task<SubmitResponse> AcceptAsync(CampaignSubmission submission, Caller caller)
    {
        Task<T> StoreAsync<T>(Func<Task<T>> write) => GuardAsync(() => space.RunAsync(caller, tableBytes: 0, write));

        var identity = await StoreAsync(() =>
        {
            var pending = _ids.IdentifyAsync(submission, caller, host.Engine);
            return campaigns.PrecheckAsync(pending, caller.Name, host.Engine);
        });
        var response = identity.Existing;
        if (response is null)
        {
            submission = submission with { Id = identity.StoredId };
            var contentHash = identity.ContentHash;
            var plan = await GuardAsync(() => plans.CreateAsync(submission, caller.Name));
            if (WorkerMemory.CheckBudget(plan, host.WorkerBytes) is { } problem)
            {
                throw new GridException(GridErrorCode.Invalid, problem) { Shortage = Shortage.WorkerMemory };
            }

            var isSearch = CheckSearch(plan, submission.FollowUp);
            var cells = isSearch ? 0 : plan.Cells.Count;
            var size = CellSize.From(plan, hasCases: submission.FollowUp != FollowUp.None);
            size = isSearch ? size.WithSearch(plan) : size;
            if (await GuardAsync(() => campaigns.NeedsMeasuredSizeAsync(size, cells)))
            {
                var measured = ResultSample.MeasureBytes(plan, TimeProvider.System);
                size = size with { ResultBytes = measured ?? size.ResultBytes };
            }

            var layout = ResultLayout.ComputeHash(plan.Campaign);
            var columns = records is null || submission.FollowUp is not null
                ? null
                : RecordStore.Begin(plan.Campaign, host.Engine);
            size = columns is null ? size : size.WithRecord(plan);

            // Only a campaign that is decided shows preliminary results.
            long[]? firstCells = submission.FollowUp is null
                ? [.. plan.Campaign.FirstCells.Union(plan.Cells.ListScouts())]
                : null;
            var stored = values is null || submission.IsPartitioned || isSearch
                ? 0
                : await values.CountStoredAsync(plan, caller.Name);
            response = await StoreAsync(() => campaigns.AcceptAsync(
                submission, plan.Campaign.Name, cells, caller.Name, host.Engine, size,
                contentHash, layout, firstCells, caller.IsMonitor, columns, stored));
            if (response.IsNew)
            {
                plans.Add(response.Campaign, contentHash, submission, plan);
            }

            // From here on, a store that loses the campaign is reported as having lost data.
            await monitor.TryCheckAsync();
        }

        log.LogInformation("campaign {Campaign} of {Owner}: {Cells} cells, {State}",
            response.Campaign, caller.Name, response.Cells, response.IsNew ? "accepted" : "already accepted");
        dispatcher.NotifyChanged();
        return response with { Campaign = CampaignIds.ToVisibleId(response.Campaign, caller) };
    }

    /// <summary>
    /// Builds the status that clients receive, including an explanation if no silo can compute the campaign.
    /// </summary>
    private async Task<CampaignStatus> BuildStatusAsync(CampaignRecord record, Caller caller)
    {
        var status = record.ToStatus(await campaigns.GetCountersAsync(record.Id)) with
        {
            Campaign = CampaignIds.ToVisibleId(record.Id, caller),
            Tasks = record.IsActive ? await GetTasksAsync(record, caller) : null,
        };
        if (record.IsRemoving)
        {
            return status with { Reason = "it is being removed; if the removal was interrupted, remove it again" };
        }

        if (status.HasEnded || await IsEngineAvailableAsync(record.Engine))
        {
            return status;
        }

        return status with
        {
            Reason = $"no silo is running engine {record.Engine}, so the campaign cannot progress; after "
                + $"{StrandedCampaigns.GracePeriod.Minutes} minutes it is submitted again for engine {host.Engine}, "
                + "and its log reports any delay",
        };
    }

    /// <summary>Returns the tasks of a campaign. Only operators see the names of silos.</summary>
    private async Task<TaskProgress> GetTasksAsync(CampaignRecord record, Caller caller)
    {
        var tasks = (await campaigns.GetProgressAsync([record]))[0];
        return caller.Role == Role.Operator ? tasks : tasks with { Coordinator = null };
    }

    /// <summary>Returns true if a live silo runs this engine version.</summary>
    private async Task<bool> IsEngineAvailableAsync(string engine) => engine == host.Engine
        || (await cluster.GetAsync(ClusterView.RefreshAge)).Any(report => report.Summary.Engine == engine);

    private static GridException UnknownCampaign(string campaign) =>
        new(GridErrorCode.UnknownCampaign, $"there is no campaign '{campaign}'");

    /// <summary>Runs an operation and reports a store failure to the client as STORE_DOWN.</summary>
    private static async Task<T> GuardAsync<T>(Func<Task<T>> operation)
    {
        try
        {
            return await operation();
        }
        catch (StoreException e)
        {
            throw new GridException(GridErrorCode.StoreDown, e.Message);
        }
    }

    /// <summary>Returns a record of a campaign, or no bytes if it does not exist.</summary>
    private async Task<byte[]> ReadAsync(string campaign, Caller caller, Func<string, string> getKey)
    {
        var record = await FindAsync(campaign, caller);
        return (await GuardAsync(() => store.ReadAsync(getKey(record.Id))))[0].Value ?? [];
    }

    /// <summary>
    /// Returns a campaign or throws. A campaign that is being removed counts as unknown, except when the removal is
    /// repeated.
    /// </summary>
    private async Task<CampaignRecord> FindAsync(string campaign, Caller caller, bool includeRemoving = false)
    {
        CheckStore();
        var record = await GuardAsync(() => _ids.FindAsync(campaign, caller));
        if (record is { IsRemoving: true } && !includeRemoving)
        {
            throw UnknownCampaign(campaign);
        }

        if (record is null)
        {
            // The campaign never existed, was removed, or was lost with the store's data. Check for data loss now
            // instead of waiting for the next periodic check.
            await GuardAsync(monitor.DetectDataLossAsync);
            CheckStore();
        }

        if (record is not null)
        {
            return record;
        }

        throw await GuardAsync(campaigns.GetDataLossTimeAsync) is { } lostAt
            ? new GridException(GridErrorCode.StoreLost, FormattableString.Invariant(
                $"there is no campaign '{campaign}'; the store lost its data at {lostAt:u}: submit it again"))
            : UnknownCampaign(campaign);
    }

    private void CheckStore()
    {
        if (host.Fence.Has(SiloFence.StoreLost))
        {
            throw new GridException(
                GridErrorCode.StoreLost, "the store lost its data, so no campaign is reported as successful; "
                + "restore a backup and restart the silos, or submit the campaigns again");
        }
    }
}
