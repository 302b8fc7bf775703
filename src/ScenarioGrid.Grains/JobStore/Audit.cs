using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>
/// The last look at a campaign: every cell's stored result against the hash in its shard's ledger. What the store lost,
/// and what a silo computed that computes wrong, is computed again; only what was found whole is reported as completed,
/// under one hash.
/// </summary>
/// <param name="campaigns">Campaigns.</param>
/// <param name="store">The store.</param>
/// <param name="createAssessor">Creates the assessor for the results of a campaign.</param>
public sealed class Audit(
    CampaignLedger campaigns, ILedgerStore store, Func<CampaignRecord, Task<RunAssessor>> createAssessor)
{
    private const int EntriesAtOnce = 64;

    /// <summary>Claims the audit of a campaign, makes it, and writes down what it found.</summary>
    /// <param name="meant">The campaign, as last seen; another one of the same id is left alone.</param>
    /// <param name="silo">Who audits.</param>
    /// <param name="isGone">Says whether another auditor's silo is gone.</param>
    /// <returns>The record after it; null when another silo audits, or there is nothing to audit.</returns>
    public async Task<CampaignRecord?> Run(CampaignRecord meant, string silo, Func<string, bool> isGone)
    {
        var claimed = await campaigns.Change(meant.Id, (record, _) =>
            record.Is(meant) && MayClaim(record, silo, isGone)
            ? (record with { State = CampaignState.Auditing, Auditor = silo }, [])
            : (record, []));
        if (claimed is null || !claimed.Is(meant) || !IsMine(claimed, silo))
        {
            return null;
        }

        try
        {
            return claimed.IsRetrying ? await Reopen(claimed, silo) : await Check(claimed, silo);
        }
        catch (GridException damage) when (
            damage.Code is CampaignLedger.Damaged or ErrorCodes.TableDamaged or ErrorCodes.TableMissing)
        {
            // No silo can ever judge it: who waits for it must hear so.
            return await campaigns.Cancel(claimed.Id, damage.Message);
        }
    }

    private static bool MayClaim(CampaignRecord record, string silo, Func<string, bool> isGone) =>
        record.State == CampaignState.Running
        || (record.State == CampaignState.Auditing
            && (record.Auditor is null || record.Auditor == silo || isGone(record.Auditor)));

    /// <summary>Opens the quarantined cells again, and asks further silos about those in doubt.</summary>
    private async Task<CampaignRecord?> Reopen(CampaignRecord campaign, string silo)
    {
        var opened = 0;
        for (var number = 0; number < Shard.Of(campaign.Cells); number++)
        {
            opened += await new ShardLedger(store, campaign, number).Reopen(
                r =>
                {
                    r.Checks.Ask();
                    return [.. r.Failed.Places];
                }, null, campaign);
        }

        return await campaigns.Change(campaign.Id, (record, now) => !IsMine(record, silo)
            ? (record, [])
            : (record with { State = CampaignState.Running, Auditor = null, IsRetrying = false },
                [CampaignLedger.LogEffect(record.Id, now, $"{opened} failed cells are computed again")]));
    }

    private async Task<CampaignRecord?> Check(CampaignRecord campaign, string silo)
    {
        using var hash = new ResultHash();
        var id = campaign.Id;
        var before = await campaigns.Counters(id);
        var assessor = await createAssessor(campaign);
        var wrong = (await store.Members(LedgerKeys.Wrong)).ToHashSet();
        var (done, failed, reopened) = (0L, 0L, 0);
        for (var number = 0; number < Shard.Of(campaign.Cells); number++)
        {
            var shard = new ShardLedger(store, campaign, number);
            var record = await shard.Look();
            var results = await ResultsOf(shard, record.Count);
            bool MustAgain(ShardRecord now, int place) => now.Done.Contains(place)
                && (IsMissing(results[place], now.HashOf(place)) || now.Checks.RestsOn(wrong, place));

            var missing = record.Done.Places.Where(p => MustAgain(record, p)).ToList();
            if (missing.Count > 0 || !record.IsComplete)
            {
                reopened += await shard.Reopen(
                    now => [.. missing.Where(p => MustAgain(now, p))],
                    Counter.Reopened, campaign);
            }

            done += record.Done.Count - missing.Count;
            failed += record.Failed.Count;
            foreach (var place in record.Done.Places.Except(missing))
            {
                hash.Add(results[place]!);
                assessor.Add(results[place]!);
            }
        }

        // Another campaign may have found a silo wrong while this one was looked at.
        var isCertain = done == campaign.Cells && wrong.IsSupersetOf(await store.Members(LedgerKeys.Wrong));
        var correction = await Correction(id, before, done, failed, reopened);

        // Disputes can arise after the audit, so CampaignStatus applies them whenever the status is read.
        var assessment = assessor.Assess(isFinished: true, disputedCells: 0);
        var hasLimits = assessor.HasLimits;
        return await campaigns.Change(id, (record, now) => !IsMine(record, silo)
            ? (record, [])
            : isCertain
                ? (record with
                {
                    State = CampaignState.Completed, Auditor = null, EndedMs = now, ResultHash = hash.ToString(),
                    AuditedStatus = assessment.Status,
                    Passing = hasLimits ? assessment.Counts.Passing : null,
                    Undecided = hasLimits ? assessment.Counts.Undecided : null,
                },
                [.. correction, new StoreEffect.Exclude(LedgerKeys.Active, id),
                    CampaignLedger.LogEffect(id, now, $"completed: {done} cells, {failed} failed, sha256 {hash}")])
                : (record with { State = CampaignState.Running, Auditor = null },
                [.. correction, CampaignLedger.LogEffect(id, now, done == record.Cells
                    ? "audit: a silo was found wrong meanwhile; all is looked at again"
                    : $"audit: {record.Cells - done} cells have no sound result; they are computed again")]));
    }

    /// <summary>Puts counters right, if nobody counted while the shards were looked at.</summary>
    private async Task<StoreEffect[]> Correction(
        string id, Dictionary<string, long> before, long done, long failed, int reopened)
    {
        var counted = await campaigns.Counters(id);
        var isQuiet = reopened == 0 && new[] { Counter.Done, Counter.Failed }
            .All(c => before.GetValueOrDefault(c) == counted.GetValueOrDefault(c));
        return !isQuiet ? [] :
        [
            new StoreEffect.Add(LedgerKeys.Counters(id), Counter.Done, done - counted.GetValueOrDefault(Counter.Done)),
            new StoreEffect.Add(
                LedgerKeys.Counters(id), Counter.Failed, failed - counted.GetValueOrDefault(Counter.Failed)),
        ];
    }

    private static bool IsMine(CampaignRecord record, string silo) =>
        record.State == CampaignState.Auditing && record.Auditor == silo;

    /// <summary>True when a result is not what the ledger says, or is not there.</summary>
    private static bool IsMissing(CellResult? result, ulong hash) =>
        result is null || PackedResults.HashOf(result.CanonicalBytes()) != hash;

    /// <summary>Results of a shard by place; what is damaged counts as not there.</summary>
    private static async Task<CellResult?[]> ResultsOf(ShardLedger shard, int count)
    {
        var results = new CellResult?[count];
        for (var from = 0L; ;)
        {
            var entries = await shard.Results(from, EntriesAtOnce);
            foreach (var result in entries.Values.SelectMany(PackedResults.ReadSound))
            {
                var place = result.Cell - Shard.First(shard.Number);
                if (place >= 0 && place < count)
                {
                    results[place] = result;
                }
            }

            from = entries.Next;
            if (entries.Values.Length < EntriesAtOnce)
            {
                return results;
            }
        }
    }
}
