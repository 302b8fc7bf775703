using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>
/// The final verification of a campaign. It compares every stored result with the hash in its shard record.
/// </summary>
/// <remarks>
/// Results that the store has lost, and results from a faulty silo, are computed again. A campaign is marked as
/// completed, with one hash over all results, only when every result is intact.
/// </remarks>
/// <param name="campaigns">The stored campaigns.</param>
/// <param name="store">The job store.</param>
/// <param name="createAssessor">Creates the object that derives a campaign's verdict from its results.</param>
/// <param name="decisions">Runs the simulations after the sweep, or null to judge the sweep alone.</param>
internal sealed class CompletionAudit(
    CampaignRepository campaigns, IJobStore store, Func<CampaignRecord, Task<RunAssessor>> createAssessor,
    IDecisionService? decisions)
{
    private const int PageSize = 64;

    /// <summary>Claims the audit of a campaign, performs it and records the outcome.</summary>
    /// <param name="expected">The campaign as last read. A different campaign with the same id is not touched.</param>
    /// <param name="silo">The silo that performs the audit.</param>
    /// <param name="isDead">Returns true if a silo is dead, so that its audit may be taken over.</param>
    /// <returns>The updated record, or null if another silo is auditing or there is nothing to audit.</returns>
    public async Task<CampaignRecord?> RunAsync(CampaignRecord expected, string silo, Func<string, bool> isDead)
    {
        var claimed = await campaigns.UpdateAsync(expected.Id, (record, _) =>
            record.IsSameIncarnation(expected) && MayClaim(record, silo, isDead)
            ? (record with { State = CampaignState.Auditing, Auditor = silo }, [])
            : (record, []));
        if (claimed is null || !claimed.IsSameIncarnation(expected) || !IsClaimedBy(claimed, silo))
        {
            return null;
        }

        try
        {
            return claimed.IsRetrying ? await ReopenAsync(claimed, silo) : await VerifyAsync(claimed, silo);
        }
        catch (GridException damage) when (
            damage.Code is GridErrorCode.CampaignDamaged or GridErrorCode.TableDamaged or GridErrorCode.TableMissing)
        {
            // No silo can ever audit this campaign, so it is cancelled to notify the clients that wait for it.
            return await campaigns.CancelAsync(claimed.Id, damage.Message);
        }
    }

    private static bool MayClaim(CampaignRecord record, string silo, Func<string, bool> isDead) =>
        record.State == CampaignState.Running
        || (record.State == CampaignState.Auditing
            && (record.Auditor is null || record.Auditor == silo || isDead(record.Auditor)));

    /// <summary>Reopens the quarantined cells and requests further verification of the disputed ones.</summary>
    private async Task<CampaignRecord?> ReopenAsync(CampaignRecord campaign, string silo)
    {
        var opened = 0;
        for (var number = 0; number < Shard.CountShards(campaign.Cells); number++)
        {
            opened += await new ShardRepository(store, campaign, number).ReopenAsync(
                shard =>
                {
                    shard.Verification.ReopenDisputes();
                    return [.. shard.Failed.Indices];
                },
                counter: null,
                campaign);
        }

        return await campaigns.UpdateAsync(campaign.Id, (record, now) => !IsClaimedBy(record, silo)
            ? (record, [])
            : (record with { State = CampaignState.Running, Auditor = null, IsRetrying = false },
                [CampaignRepository.CreateLogEffect(record.Id, now, $"{opened} failed cells are computed again")]));
    }

    private async Task<CampaignRecord?> VerifyAsync(CampaignRecord campaign, string silo)
    {
        using var hash = new ResultHash();
        var id = campaign.Id;
        var before = await campaigns.GetCountersAsync(id);
        var assessor = await createAssessor(campaign);
        var decision = decisions is null ? null : await decisions.BeginAsync(campaign);
        var faultySilos = (await store.GetMembersAsync(StoreKeys.FaultySilos)).ToHashSet();
        var done = 0L;
        var failed = 0L;
        var reopened = 0;
        for (var number = 0; number < Shard.CountShards(campaign.Cells); number++)
        {
            var shard = new ShardRepository(store, campaign, number);
            var record = await shard.LoadAsync();
            var results = await ReadResultsAsync(shard, record.Count);
            bool MustRecompute(ShardRecord current, int index) => current.Done.Contains(index)
                && (IsMissing(results[index], current.GetHash(index))
                    || current.Verification.DependsOn(faultySilos, index));

            var missing = record.Done.Indices.Where(p => MustRecompute(record, p)).ToList();
            if (missing.Count > 0 || !record.IsComplete)
            {
                reopened += await shard.ReopenAsync(
                    current => [.. missing.Where(p => MustRecompute(current, p))],
                    CounterNames.Reopened, campaign);
            }

            done += record.Done.Count - missing.Count;
            failed += record.Failed.Count;
            foreach (var index in record.Done.Indices.Except(missing))
            {
                hash.Add(results[index]!);
                assessor.Add(results[index]!);
                decision?.Add(results[index]!);
            }
        }

        // Disputes can arise after the audit, so CampaignStatus applies them whenever the status is read.
        var assessment = assessor.Assess(isFinished: true, disputedCells: 0);
        var resultHash = hash.ToString();
        StoreEffect[] storeEvidence = [];
        if (decision is not null && done == campaign.Cells)
        {
            if (await decisions!.GatherEvidenceAsync(campaign, decision) is not { } evidence)
            {
                return null;
            }

            assessment = decision.Assess(evidence, isFinished: true, disputedCells: 0);
            storeEvidence = [new StoreEffect.Put(StoreKeys.Decision(id), DecisionFormat.Write(evidence, resultHash))];
        }

        // While this audit ran, another campaign may have revealed a faulty silo.
        var isVerified = done == campaign.Cells
            && faultySilos.IsSupersetOf(await store.GetMembersAsync(StoreKeys.FaultySilos));
        var correction = await CorrectCountersAsync(id, before, done, failed, reopened);
        var outcome = new Outcome(isVerified, done, failed, resultHash, assessment, assessor.HasLimits);
        return await RecordAsync(id, silo, outcome, [.. correction, .. storeEvidence]);
    }

    /// <summary>Completes the campaign if its results are verified, and otherwise lets it continue.</summary>
    private Task<CampaignRecord?> RecordAsync(string id, string silo, Outcome outcome, StoreEffect[] effects)
    {
        var (isVerified, done, failed, hash, assessment, hasLimits) = outcome;
        return campaigns.UpdateAsync(id, (record, now) =>
        {
            if (!IsClaimedBy(record, silo))
            {
                return (record, []);
            }

            if (!isVerified)
            {
                var reason = done == record.Cells
                    ? "audit: a faulty silo was detected during the audit, so the audit is repeated"
                    : $"audit: {record.Cells - done} cells have no valid result and are computed again";
                var running = record with { State = CampaignState.Running, Auditor = null };
                return (running, [.. effects, CampaignRepository.CreateLogEffect(id, now, reason)]);
            }

            var completed = record with
            {
                State = CampaignState.Completed, Auditor = null, EndedMs = now, ResultHash = hash,
                AuditedStatus = assessment.Status,
                Passing = hasLimits ? assessment.Counts.Passing : null,
                Undecided = hasLimits ? assessment.Counts.Undecided : null,
            };
            var log = CampaignRepository.CreateLogEffect(
                id, now, $"completed: {done} cells, {failed} failed, sha256 {hash}");
            return (completed, [.. effects, new StoreEffect.Exclude(StoreKeys.Active, id), log]);
        });
    }

    /// <summary>
    /// Returns the effects that correct the counters, or none if the counters changed during the audit.
    /// </summary>
    private async Task<StoreEffect[]> CorrectCountersAsync(
        string id, Dictionary<string, long> before, long done, long failed, int reopened)
    {
        var counted = await campaigns.GetCountersAsync(id);
        var isUnchanged = reopened == 0 && new[] { CounterNames.Done, CounterNames.Failed }
            .All(c => before.GetValueOrDefault(c) == counted.GetValueOrDefault(c));
        return !isUnchanged ? [] :
        [
            new StoreEffect.Add(
                StoreKeys.Counters(id), CounterNames.Done, done - counted.GetValueOrDefault(CounterNames.Done)),
            new StoreEffect.Add(
                StoreKeys.Counters(id), CounterNames.Failed, failed - counted.GetValueOrDefault(CounterNames.Failed)),
        ];
    }

    private static bool IsClaimedBy(CampaignRecord record, string silo) =>
        record.State == CampaignState.Auditing && record.Auditor == silo;

    /// <summary>Returns true if a result is absent or does not match its recorded hash.</summary>
    private static bool IsMissing(CellResult? result, ulong hash) =>
        result is null || PackedResults.ComputeHash(result.ToCanonicalBytes()) != hash;

    /// <summary>
    /// Reads the results of a shard, indexed by position in the shard. Damaged results are returned as null.
    /// </summary>
    private static async Task<CellResult?[]> ReadResultsAsync(ShardRepository shard, int count)
    {
        var results = new CellResult?[count];
        for (var from = 0L; ;)
        {
            var entries = await shard.ReadResultsAsync(from, PageSize);
            foreach (var result in entries.Values.SelectMany(PackedResults.ReadOrEmpty))
            {
                var index = result.Cell - Shard.FirstCell(shard.Number);
                if (index >= 0 && index < count)
                {
                    results[index] = result;
                }
            }

            from = entries.Next;
            if (entries.Values.Length < PageSize)
            {
                return results;
            }
        }
    }

    private sealed record Outcome(
        bool IsVerified, long Done, long Failed, string Hash, RunAssessment Assessment, bool HasLimits);
}
