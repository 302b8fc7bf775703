using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Scheduling;

namespace ScenarioGrid.Grains.Gateway;

/// <summary>Answers consoles from the store: the same on every silo, embedded or in a cluster.</summary>
public sealed class CampaignFront(
    ILedgerStore store, CampaignLedger campaigns, PlanCache plans, Neighbours neighbours, Dispatcher dispatcher,
    SiloPulse pulse, SiloFence fence, IGrainFactory grains, ILogger<CampaignFront> log) : ICampaignFront
{
    /// <summary>Campaigns that a list names at most: the newest.</summary>
    public const int CampaignsListed = 1000;

    private const int EntriesMost = 32;
    private const int TextMost = 256 * 1024;

    private readonly CampaignNames _names = new(campaigns);
    private readonly CheckService _checks = new(store, campaigns, grains, log, pulse.Engine);

    public async Task<SubmitAnswer> Submit(CampaignSubmission submission, Caller caller)
    {
        Demand(caller, Role.Submitter);
        CheckStore();
        CheckSize(submission.Text);
        Check(ScenarioPlan.IsBlock(submission.BlockPaths),
            $"blockPaths is {submission.BlockPaths}; it must be {ScenarioPlan.BlockRule}");
        CheckName(submission.Id);
        submission = submission with { Id = await Guard(() => _names.ToKeep(submission.Id, caller)) };
        var content = CampaignLedger.ContentOf(submission, caller.Name, pulse.Engine);
        var answer = await Guard(() => campaigns.Known(content, caller.Name, pulse.Engine));
        if (answer is null)
        {
            var plan = await Guard(() => plans.CreateAsync(submission, caller.Name));
            Check(!submission.Spread || plan.Campaign.Rare is null,
                "RARE: paths that are led to a rare event cannot be spread over silos; submit without spreading");
            var problem = WorkerMemory.Problem(plan, pulse.WorkerBytes);
            Check(problem is null, problem!);
            answer = await Guard(() => campaigns.Accept(submission, plan.Campaign.Name, plan.Cells.Count, caller.Name,
                pulse.Engine, CellSize.Of(plan), content));
            plans.Keep(answer.Campaign, content, submission, plan);
        }

        log.LogInformation("campaign {Campaign} of {Owner}: {Cells} cells, {State}",
            answer.Campaign, caller.Name, answer.Cells, answer.IsNew ? "accepted" : "known already");
        dispatcher.Changed();
        return answer with { Campaign = CampaignNames.Shown(answer.Campaign, caller) };
    }

    public async Task<int> WriteTable(TableChunk chunk, Caller caller)
    {
        Demand(caller, Role.Submitter);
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
        var submission = (await Guard(() => campaigns.Submitted(id, pulse.Engine)))?.Submission ?? throw Unknown(campaign);
        return submission with { Id = submission.Id is null ? null : CampaignNames.Shown(id, caller) };
    }

    public async Task<ShardPage> Results(string campaign, int shard, long from, Caller caller)
    {
        var record = await Known(campaign, caller);
        if (shard < 0 || shard >= Shard.Of(record.Cells) || from < 0)
        {
            throw new GridException("INVALID", $"campaign '{campaign}' has shards 0 to {Shard.Of(record.Cells) - 1}");
        }

        var ledger = new ShardLedger(store, record, shard);

        // The ledger first: what it calls complete has its results in the store, and a retry opens no cell of it again.
        var isComplete = (await Guard(ledger.Look)).IsComplete && !record.IsRetrying;
        var entries = await Guard(() => ledger.Results(from, EntriesMost));
        return new ShardPage(entries.Values, entries.Next, isComplete && entries.Values.Length < EntriesMost);
    }

    public async Task<LogPage> Log(string campaign, long from, Caller caller)
    {
        var id = (await Known(campaign, caller)).Id;
        return await Guard(() => campaigns.Log(id, Math.Max(0, from)));
    }

    public async Task<CampaignStatus> Cancel(string campaign, string reason, Caller caller)
    {
        Demand(caller, Role.Submitter);
        var id = (await Known(campaign, caller)).Id;
        await Guard(() => campaigns.Cancel(id, reason));
        log.LogInformation("campaign {Campaign} cancelled by {Caller}: {Reason}", id, caller.Name, reason);
        dispatcher.Changed();
        return await Status(campaign, caller);
    }

    public async Task<CampaignStatus> Retry(string campaign, Caller caller)
    {
        Demand(caller, Role.Submitter);
        var record = await Known(campaign, caller);
        if (!await IsServed(record.Engine))
        {
            throw new GridException("CONFLICT", $"campaign '{campaign}' belongs to engine {record.Engine}, and no silo "
                + $"of it is up: submit it again for engine {pulse.Engine}");
        }

        await Guard(() => campaigns.Retry(record.Id));
        dispatcher.Changed();
        return await Status(campaign, caller);
    }

    public async Task Remove(string campaign, Caller caller)
    {
        Demand(caller, Role.Submitter);
        var id = (await Known(campaign, caller, evenRemoving: true)).Id;
        await Guard(async () =>
        {
            await campaigns.Remove(id);
            return true;
        });
    }

    public async Task<ClusterStatus> Cluster(Caller caller)
    {
        Demand(caller, Role.Operator);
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
        Demand(caller, Role.Operator);
        CheckStore();
        if ((await Guard(store.Beats)).All(b => b.Silo != silo))
        {
            throw new GridException("UNKNOWN_SILO", $"there is no silo '{silo}'");
        }

        // Refused where it was asked before, which is as good.
        await Guard(() => store.Apply(new StoreChange(LedgerKeys.Drain(silo), 0, [1])));
        log.LogInformation("{Caller} asks silo {Silo} to end", caller.Name, silo);
    }

    public Task<CheckJob> SubmitCheck(CheckQuestion question, Caller caller) => Guard(() =>
    {
        Demand(caller, Role.Submitter);
        CheckStore();
        CheckSize(question.Text);
        return _checks.SubmitAsync(question, caller);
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
        Demand(caller, Role.Submitter);
        CheckStore();
        return _checks.CancelAsync(check, reason, caller);
    });

    private static void Demand(Caller caller, Role least)
    {
        if (caller.Role < least)
        {
            throw new GridException(
                "FORBIDDEN", $"{caller.Name} is {caller.Role}; this needs {least}".ToLowerInvariant());
        }
    }

    private static void Check(bool isOk, string problem)
    {
        if (!isOk)
        {
            throw new GridException("INVALID", problem);
        }
    }

    private static void CheckSize(string text) =>
        Check(text.Length <= TextMost, $"SPEC_SIZE: {text.Length} characters, limit {TextMost}");

    private static void CheckName(string? id) => Check(
        id is null || PlainName.Is(id), $"OUTPUT_NAME: '{id}' is no plain name; {PlainName.Rule}");

    /// <summary>A campaign as clients see it, with the reason when no silo can compute it.</summary>
    private async Task<CampaignStatus> Shown(CampaignRecord record, Caller caller)
    {
        var status = record.Status(await campaigns.Counters(record.Id)) with
        {
            Campaign = CampaignNames.Shown(record.Id, caller),
        };
        return record.IsRemoving ? status with { Reason = "it is being removed; if that broke off, remove it again" }
            : status.HasEnded || await IsServed(record.Engine) ? status
            : status with
            {
                Reason = $"no silo of engine {record.Engine} is up, so nobody computes it: submit it again for engine "
                    + $"{pulse.Engine}, or cancel it",
            };
    }

    /// <summary>True while a silo is up that computes campaigns of this engine.</summary>
    private async Task<bool> IsServed(string engine) => engine == pulse.Engine
        || (await Guard(() => neighbours.Look(Neighbours.FreshFor))).Silos.Have(engine);

    private static GridException Unknown(string campaign) =>
        new("UNKNOWN_CAMPAIGN", $"there is no campaign '{campaign}'");

    /// <summary>A store that does not answer is said to clients by its own code.</summary>
    private static async Task<T> Guard<T>(Func<Task<T>> ask)
    {
        try
        {
            return await ask();
        }
        catch (StoreException e)
        {
            throw new GridException(GridFilter.StoreDown, e.Message);
        }
    }

    /// <summary>The campaign; one that is being removed is gone for all but its removal.</summary>
    private async Task<CampaignRecord> Known(string campaign, Caller caller, bool evenRemoving = false)
    {
        CheckStore();
        var record = await Guard(() => _names.Find(campaign, caller));
        if (record is { IsRemoving: true } && !evenRemoving)
        {
            throw Unknown(campaign);
        }

        if (record is null)
        {
            // There was none, or it was removed; or the store lost its data, and the next beat would find out.
            await Guard(pulse.HasLostStore);
            await Guard(pulse.Others);
            CheckStore();
        }

        if (record is not null)
        {
            return record;
        }

        throw await Guard(campaigns.Loss) is { } at
            ? new GridException(ErrorCodes.StoreLost, FormattableString.Invariant(
                $"there is no campaign '{campaign}'; the store lost its data at {at:u}: submit it again"))
            : Unknown(campaign);
    }

    private void CheckStore()
    {
        if (fence.Has(ErrorCodes.StoreLost))
        {
            throw new GridException("STORE_LOST", "the store lost its data: nothing here is reported as success; "
                + "restore a backup and restart the silos, or submit the campaigns again");
        }
    }
}
