using System.Text;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The final pass over a campaign: it checks every stored result against its hash, and then decides.</summary>
/// <param name="store">The job store, which is only read.</param>
/// <param name="plans">The silo's plans.</param>
/// <param name="decisions">Does the work after the sweep, or null to judge the sweep alone.</param>
/// <param name="memory">The budget that the decisions on this silo share, or null for no limit.</param>
/// <param name="records">The records of campaigns, or null if this silo keeps none.</param>
/// <param name="log">The silo's log, or null.</param>
internal sealed class CompletionAudit(
    IJobStore store, PlanCache plans, IDecisionService? decisions = null, DecisionMemoryBudget? memory = null,
    RecordStore? records = null, ILogger<CompletionAudit>? log = null)
{
    private const string WaitingStep = "waiting for memory";

    /// <summary>Audits a campaign whose cells all have a result.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="faultySilos">The silos whose results are not trusted.</param>
    /// <param name="cases">The queue for the cases of the decision.</param>
    /// <param name="stop">Is cancelled when the coordinator stops.</param>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task<AuditOutcome> RunAsync(
        CampaignRecord campaign, IReadOnlySet<string> faultySilos, ICaseQueue cases, CancellationToken stop)
    {
        var decision = decisions is null ? null : await decisions.BeginAsync(campaign);
        var keptBytes = decision?.ShortlistBytes ?? 0;
        var step = cases.Step;

        Task<AuditOutcome> StartAsync()
        {
            cases.Step = step;
            return AuditAsync(campaign, faultySilos, decision, cases, stop);
        }

        cases.Step = WaitingStep;
        return await (memory?.RunAsync(campaign.Owner, keptBytes, StartAsync, stop) ?? StartAsync());
    }

    private async Task<AuditOutcome> AuditAsync(
        CampaignRecord campaign, IReadOnlySet<string> faultySilos, SweepDecision? decision, ICaseQueue cases,
        CancellationToken stop)
    {
        using var hash = new ResultHash();
        var reader = new ShardReader(store, campaign);
        var assessor = await plans.CreateAssessorAsync(campaign);
        var invalid = new Dictionary<long, CellSet>();
        var done = 0L;
        var failed = 0L;
        for (var shard = 0; shard < Shard.CountShards(campaign.Cells); shard++)
        {
            stop.ThrowIfCancellationRequested();
            var record = (await reader.ReadRecordsAsync(shard))[0];
            done += record.Done.Count;
            failed += record.Failed.Count;
            foreach (var (index, result) in (await reader.ReadResultsAsync(shard)).Index())
            {
                if (record.IsValid(index, result, faultySilos))
                {
                    hash.Add(result!);
                    assessor.Add(result!);
                    decision?.Add(result!);
                }
                else
                {
                    invalid.TryAdd(shard, new CellSet());
                    invalid[shard].Add(index);
                }
            }
        }

        // Disputes can arise after the audit, so CampaignStatus applies them whenever the status is read.
        var assessment = assessor.Assess(isFinished: true, disputedCells: 0);
        var outcome = new AuditOutcome(invalid, done, failed, hash.ToString(), assessment, assessor.HasLimits);
        if (decision is null || invalid.Count > 0)
        {
            return outcome;
        }

        return await DecideAsync(campaign, faultySilos.Count, decision, outcome, cases, stop);
    }

    private async Task<AuditOutcome> DecideAsync(
        CampaignRecord campaign, int faultySilos, SweepDecision decision, AuditOutcome outcome, ICaseQueue cases,
        CancellationToken stop)
    {
        // A retry keeps the evidence for the same results, unless a silo has proved faulty since.
        var stored = campaign.FaultySilosAtDecision == faultySilos
            ? (await store.ReadAsync(StoreKeys.Decision(campaign.Id)))[0].Value
            : null;
        var evidence = (stored is null ? null : DecisionFormat.Read(stored, outcome.Hash))
            ?? await decisions!.GatherEvidenceAsync(campaign, decision, cases, stop);
        var assessment = decision.Assess(evidence, isFinished: true, disputedCells: 0);
        var map = assessment.Status == RunStatus.Incomplete
            ? null
            : await decisions!.DrawMapAsync(campaign, decision.GetState(evidence), outcome.Hash, cases, stop);
        outcome = outcome with
        {
            Assessment = assessment,
            Map = map,
            Evidence = DecisionFormat.Write(evidence, outcome.Hash),
        };
        if (records is null || campaign.Size.RecordBytes == 0)
        {
            return outcome;
        }

        cases.Step = WorkMeter.Report;
        var plan = await plans.GetAsync(campaign.Id, campaign.ContentHash);
        var record = await Task.Factory.StartNew(
            () => Render(campaign, plan.Campaign, decision, outcome), stop, TaskCreationOptions.LongRunning,
            TaskScheduler.Default);
        return outcome with { Record = record is null ? [] : await records.PrepareAsync(campaign.Id, record) };
    }

    /// <summary>Renders the record from the evidence as it is stored, as a local run does.</summary>
    private byte[]? Render(CampaignRecord record, Campaign campaign, SweepDecision decision, AuditOutcome audit)
    {
        try
        {
            var inputHash = RunFolder.ComputeInputHash(Encoding.UTF8.GetBytes(campaign.Text));
            var provenance = new Provenance(
                record.Id.Split('@')[0], EngineVersion.Extract(record.Engine), inputHash, audit.Hash, "cluster");
            var evidence = DecisionFormat.Read(audit.Evidence!, audit.Hash)!;
            var outcome = StoredRun.Complete(decision, evidence, audit.Assessment, provenance);
            return RecordStore.Complete(
                campaign, record.Engine, outcome with { Map = StoredMap.Read(audit.Map ?? [], audit.Hash) });
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // The verdict stands without its reports. A client of this version writes them, and shows any error.
            log?.LogError("the reports of campaign {Campaign} cannot be written: {Problem}", record.Id, e.ToString());
            return null;
        }
    }
}

/// <summary>The outcome of an audit. The hash and the assessment count only if no cell is invalid.</summary>
/// <param name="Invalid">For each shard that has any, the cells whose result is missing, damaged or untrusted.</param>
/// <param name="Done">The number of cells that the shards record as done.</param>
/// <param name="Failed">The number of cells that they record as failed.</param>
/// <param name="Hash">The hash of all results.</param>
/// <param name="Assessment">The verdict.</param>
/// <param name="HasLimits">True if the campaign has limits.</param>
internal sealed record AuditOutcome(
    IReadOnlyDictionary<long, CellSet> Invalid, long Done, long Failed, string Hash, RunAssessment Assessment,
    bool HasLimits)
{
    /// <summary>The serialised evidence of the decision, or null if there is none.</summary>
    public byte[]? Evidence { get; init; }

    /// <summary>The serialised stress map, or null if there is none.</summary>
    public byte[]? Map { get; init; }

    /// <summary>The effects that store the campaign's reports.</summary>
    public IReadOnlyList<StoreEffect> Record { get; init; } = [];
}
