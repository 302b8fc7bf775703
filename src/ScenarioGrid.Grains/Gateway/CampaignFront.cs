using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Scheduling;

namespace ScenarioGrid.Grains.Gateway;

/// <summary>
/// The implementation of the grid's API. It serves requests from the job store and runs on every silo, whether embedded
/// or in a cluster.
/// </summary>
public sealed class CampaignFront(
    ILedgerStore store, CampaignLedger campaigns, PlanCache plans, Neighbours cluster, Dispatcher dispatcher,
    SiloPulse heartbeat, SiloFence fence, IGrainFactory grains, ILogger<CampaignFront> log) : ICampaignFront
{
    /// <summary>Maximum number of campaigns in a list. The newest are returned.</summary>
    public const int CampaignsListed = 1000;

    private const int PageSize = 32;
    private const int MaxTextLength = 256 * 1024;

    private readonly CampaignNames _names = new(campaigns);
    private readonly CheckService _checks = new(store, campaigns, grains, log, heartbeat.Engine);

    public async Task<SubmitAnswer> Submit(CampaignSubmission submission, Caller caller)
    {
        RequireRole(caller, Role.Submitter);
        CheckStore();
        CheckSize(submission.Text);
        Require(ScenarioPlan.IsBlock(submission.BlockPaths),
            $"blockPaths is {submission.BlockPaths}; it must be {ScenarioPlan.BlockRule}");
        CheckName(submission.Id);
        submission = submission with { Id = await Guard(() => _names.ToKeep(submission.Id, caller)) };
        var content = CampaignLedger.ContentOf(submission, caller.Name, heartbeat.Engine);
        var response = await Guard(() => campaigns.Known(content, caller.Name, heartbeat.Engine));
        if (response is null)
        {
            var plan = await Guard(() => plans.CreateAsync(submission, caller.Name));
            Require(!submission.Spread || plan.Campaign.Rare is null,
                "RARE: a rare-event campaign cannot be partitioned across silos; submit it without --spread");
            var problem = WorkerMemory.Problem(plan, heartbeat.WorkerBytes);
            Require(problem is null, problem!);
            response = await Guard(() => campaigns.Accept(submission, plan.Campaign.Name, plan.Cells.Count, caller.Name,
                heartbeat.Engine, CellSize.Of(plan), content));
            plans.Keep(response.Campaign, content, submission, plan);
        }

        log.LogInformation("campaign {Campaign} of {Owner}: {Cells} cells, {State}",
            response.Campaign, caller.Name, response.Cells, response.IsNew ? "accepted" : "already accepted");
        dispatcher.Changed();
        return response with { Campaign = CampaignNames.Shown(response.Campaign, caller) };
    }

    public async Task<int> WriteTable(TableChunk chunk, Caller caller)
    {
        RequireRole(caller, Role.Submitter);
        CheckStore();
        return await Guard(() => campaigns.Tables.WriteAsync(caller.Name, chunk));
    }

    public async Task<TableChunk> ReadTable(string hash, int offset, string? campaign, Caller caller)
    {
        CheckStore();
        var record = campaign is null ? null : await Known(campaign, caller);
        return await Guard(() => campaigns.Tables.ReadAsync(record?.Owner ?? caller.Name, hash, offset, record?.Id));
    }

    public async Task<CampaignStatus[]> List(Caller caller)
    {
        CheckStore();
        var records = (await Guard(() => campaigns.List(isActive: false)))
            .Where(r => CampaignNames.MaySee(r, caller)).Take(CampaignsListed).ToList();
        return await Guard(() => Task.WhenAll(records.Select(r => Shown(r, caller))));
    }

    public async Task<CampaignStatus> Status(string campaign, Caller caller)
    {
        var record = await Known(campaign, caller);
        return await Guard(() => Shown(record, caller));
    }

    public async Task<CampaignSubmission> Submission(string campaign, Caller caller)
    {
        var id = (await Known(campaign, caller)).Id;
        var submission = (await Guard(() => campaigns.Submitted(id, heartbeat.Engine)))?.Submission ?? throw UnknownCampaign(campaign);
        return submission with { Id = submission.Id is null ? null : CampaignNames.Shown(id, caller) };
    }

    public async Task<ShardPage> Results(string campaign, int shard, long from, Caller caller)
    {
        var record = await Known(campaign, caller);
        if (shard < 0 || shard >= Shard.Of(record.Cells) || from < 0)
        {
            throw new GridException("INVALID", $"campaign '{campaign}' has shards 0 to {Shard.Of(record.Cells) - 1}");
        }

        var repository = new ShardLedger(store, record, shard);

        // The shard record is read first. If it is complete and no retry is pending, all its results are in the store
        // and none will be reopened.
        var isComplete = (await Guard(repository.Look)).IsComplete && !record.IsRetrying;
        var entries = await Guard(() => repository.Results(from, PageSize));
        return new ShardPage(entries.Values, entries.Next, isComplete && entries.Values.Length < PageSize);
    }

    public async Task<LogPage> Log(string campaign, long from, Caller caller)
    {
        var id = (await Known(campaign, caller)).Id;
        return await Guard(() => campaigns.Log(id, Math.Max(0, from)));
    }

    public async Task<CampaignStatus> Cancel(string campaign, string reason, Caller caller)
    {
        RequireRole(caller, Role.Submitter);
        var id = (await Known(campaign, caller)).Id;
        await Guard(() => campaigns.Cancel(id, reason));
        log.LogInformation("campaign {Campaign} cancelled by {Caller}: {Reason}", id, caller.Name, reason);
        dispatcher.Changed();
        return await Status(campaign, caller);
    }

    public async Task<CampaignStatus> Retry(string campaign, Caller caller)
    {
        RequireRole(caller, Role.Submitter);
        var record = await Known(campaign, caller);
        if (!await IsEngineAvailable(record.Engine))
        {
            throw new GridException("CONFLICT", $"campaign '{campaign}' needs engine {record.Engine}, which no silo is "
                + $"running: submit it again for engine {heartbeat.Engine}");
        }

        await Guard(() => campaigns.Retry(record.Id));
        dispatcher.Changed();
        return await Status(campaign, caller);
    }

    public async Task Remove(string campaign, Caller caller)
    {
        RequireRole(caller, Role.Submitter);
        var id = (await Known(campaign, caller, includeRemoving: true)).Id;
        await Guard(async () =>
        {
            await campaigns.Remove(id);
            return true;
        });
    }

    public async Task<ClusterStatus> Cluster(Caller caller)
    {
        RequireRole(caller, Role.Operator);
        CheckStore();
        return await Guard(async () =>
        {
            var active = await campaigns.List(isActive: true);
            var now = await store.Now();
            return new ClusterStatus(new Silos(await store.Beats(), now).Status(), active.Count,
                (await campaigns.Waiting(active)).Cells, now);
        });
    }

    public async Task Drain(string silo, Caller caller)
    {
        RequireRole(caller, Role.Operator);
        CheckStore();
        if ((await Guard(store.Beats)).All(b => b.Silo != silo))
        {
            throw new GridException("UNKNOWN_SILO", $"there is no silo '{silo}'");
        }

        // The write is rejected if a drain was already requested, which has the same effect.
        await Guard(() => store.Apply(new StoreChange(LedgerKeys.Drain(silo), 0, [1])));
        log.LogInformation("{Caller} asked silo {Silo} to drain", caller.Name, silo);
    }

    public Task<CheckJob> SubmitCheck(CheckQuestion request, Caller caller) => Guard(() =>
    {
        RequireRole(caller, Role.Submitter);
        CheckStore();
        CheckSize(request.Text);
        return _checks.SubmitAsync(request, caller);
    });

    public Task<CheckJob> PollCheck(string check, Caller caller) => Guard(() =>
    {
        CheckStore();
        return _checks.PollAsync(check, caller);
    });

    public Task<CheckJob[]> ListChecks(Caller caller) => Guard(() =>
    {
        CheckStore();
        return _checks.ListAsync(caller);
    });

    public Task<CheckJob> CancelCheck(string check, string reason, Caller caller) => Guard(() =>
    {
        RequireRole(caller, Role.Submitter);
        CheckStore();
        return _checks.CancelAsync(check, reason, caller);
    });

    private static void RequireRole(Caller caller, Role requiredRole)
    {
        if (caller.Role < requiredRole)
        {
            throw new GridException(
                "FORBIDDEN", $"{caller.Name} is {caller.Role}; this needs {requiredRole}".ToLowerInvariant());
        }
    }

    private static void Require(bool condition, string problem)
    {
        if (!condition)
        {
            throw new GridException("INVALID", problem);
        }
    }

    private static void CheckSize(string text) =>
        Require(text.Length <= MaxTextLength, $"SPEC_SIZE: {text.Length} characters, limit {MaxTextLength}");

    private static void CheckName(string? id) => Require(
        id is null || PlainName.Is(id), $"OUTPUT_NAME: '{id}' is not a valid name; {PlainName.Rule}");

    /// <summary>
    /// Builds the status that clients receive, including an explanation if no silo can compute the campaign.
    /// </summary>
    private async Task<CampaignStatus> Shown(CampaignRecord record, Caller caller)
    {
        var status = record.Status(await campaigns.Counters(record.Id)) with
        {
            Campaign = CampaignNames.Shown(record.Id, caller),
        };
        if (record.IsRemoving)
        {
            return status with { Reason = "it is being removed; if the removal was interrupted, remove it again" };
        }

        if (status.HasEnded || await IsEngineAvailable(record.Engine))
        {
            return status;
        }

        return status with
        {
            Reason = $"no silo is running engine {record.Engine}, so the campaign cannot progress: submit it again "
                + $"for engine {heartbeat.Engine}, or cancel it",
        };
    }

    /// <summary>Returns true if a live silo runs this engine version.</summary>
    private async Task<bool> IsEngineAvailable(string engine) => engine == heartbeat.Engine
        || (await Guard(() => cluster.Look(Neighbours.FreshFor))).Silos.Have(engine);

    private static GridException UnknownCampaign(string campaign) =>
        new("UNKNOWN_CAMPAIGN", $"there is no campaign '{campaign}'");

    /// <summary>Runs an operation and reports a store failure to the client as STORE_DOWN.</summary>
    private static async Task<T> Guard<T>(Func<Task<T>> operation)
    {
        try
        {
            return await operation();
        }
        catch (StoreException e)
        {
            throw new GridException(GridFilter.StoreDown, e.Message);
        }
    }

    /// <summary>
    /// Returns a campaign or throws. A campaign that is being removed counts as unknown, except when the removal is
    /// repeated.
    /// </summary>
    private async Task<CampaignRecord> Known(string campaign, Caller caller, bool includeRemoving = false)
    {
        CheckStore();
        var record = await Guard(() => _names.Find(campaign, caller));
        if (record is { IsRemoving: true } && !includeRemoving)
        {
            throw UnknownCampaign(campaign);
        }

        if (record is null)
        {
            // The campaign never existed, was removed, or was lost with the store's data. Check for data loss now
            // instead of waiting for the next heartbeat.
            await Guard(heartbeat.HasLostStore);
            await Guard(heartbeat.Others);
            CheckStore();
        }

        if (record is not null)
        {
            return record;
        }

        throw await Guard(campaigns.Loss) is { } lostAt
            ? new GridException(ErrorCodes.StoreLost, FormattableString.Invariant(
                $"there is no campaign '{campaign}'; the store lost its data at {lostAt:u}: submit it again"))
            : UnknownCampaign(campaign);
    }

    private void CheckStore()
    {
        if (fence.Has(ErrorCodes.StoreLost))
        {
            throw new GridException("STORE_LOST", "the store lost its data, so no campaign is reported as successful; "
                + "restore a backup and restart the silos, or submit the campaigns again");
        }
    }
}
