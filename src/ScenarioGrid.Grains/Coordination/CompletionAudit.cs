using System.Text;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The final pass over a campaign: it checks every stored result against its hash, and then decides.</summary>
/// <remarks>
/// The shards of a long sweep are evaluated as they fill. The final pass then only checks that their stored bytes and
/// hashes are unchanged, and otherwise starts from the first shard.
/// </remarks>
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
    private const int SampleCells = 8;

    private readonly EarlyAudits _early = new(
        campaign => BeginAsync(store, plans, decisions, campaign), HeapShare.EarlyAudits.Bytes);

    private bool _hasWarmedUp;

    /// <inheritdoc cref="EarlyAudits.Advance"/>
    public void EvaluateEarly(CampaignRecord campaign, int shards, IClusterRuntime runtime, CancellationToken stop) =>
        _early.Advance(campaign, shards, runtime, stop);

    /// <summary>Starts to render and discard the reports of a campaign's first results, once in a process.</summary>
    /// <remarks>The first reports of a process take five times as long as later ones, because of compilation.</remarks>
    public void WarmUpReports(CampaignRecord campaign)
    {
        if (HasRecord(campaign) && !Interlocked.Exchange(ref _hasWarmedUp, true))
        {
            Task.Run(() => RenderSampleAsync(campaign)).Ignore();
        }
    }

    /// <summary>Audits a campaign whose cells all have a result.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="faultySilos">The silos whose results are not trusted.</param>
    /// <param name="cases">The queue for the cases of the decision.</param>
    /// <param name="stop">Is cancelled when the coordinator stops.</param>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task<AuditOutcome> RunAsync(
        CampaignRecord campaign, IReadOnlySet<string> faultySilos, ICaseQueue cases, CancellationToken stop)
    {
        using var fresh = await BeginAsync(store, plans, decisions, campaign);
        var step = cases.Step;

        async Task<AuditOutcome> StartAsync()
        {
            cases.Step = step;
            using var audit = await TakeCurrentAsync(campaign, faultySilos, stop) ?? fresh;
            await audit.AdvanceAsync(Shard.CountShards(campaign.Cells), faultySilos, stop);
            var outcome = audit.GetOutcome();
            return audit.Decision is { } decision && outcome.Invalid.Count == 0
                ? await DecideAsync(campaign, faultySilos.Count, decision, outcome, cases, stop)
                : outcome;
        }

        cases.Step = WaitingStep;
        return await (memory?.RunAsync(campaign.Owner, fresh.KeptBytes, StartAsync, stop) ?? StartAsync());
    }

    private static async Task<SweepAudit> BeginAsync(
        IJobStore store, PlanCache plans, IDecisionService? decisions, CampaignRecord campaign)
    {
        var decision = decisions is null ? null : await decisions.BeginAsync(campaign);
        return new SweepAudit(store, campaign, await plans.CreateAssessorAsync(campaign), decision);
    }

    /// <summary>Returns the audit that began during the sweep, or null if there is none that still holds.</summary>
    private async Task<SweepAudit?> TakeCurrentAsync(
        CampaignRecord campaign, IReadOnlySet<string> faultySilos, CancellationToken stop)
    {
        var early = await _early.TakeAsync(campaign);
        if (early is null || await early.IsCurrentAsync(faultySilos, stop))
        {
            return early;
        }

        early.Dispose();
        return null;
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
        if (!HasRecord(campaign))
        {
            return outcome;
        }

        cases.Step = WorkMeter.Report;
        var plan = await plans.GetAsync(campaign.Id, campaign.ContentHash);
        var record = await Task.Factory.StartNew(
            () => TryRender(campaign, plan.Campaign, decision, outcome), stop, TaskCreationOptions.LongRunning,
            TaskScheduler.Default);
        return outcome with { Record = record is null ? [] : await records!.PrepareAsync(campaign.Id, record) };
    }

    /// <summary>Renders the record from the evidence as it is stored, as a local run does.</summary>
    private static byte[] Render(CampaignRecord record, Campaign campaign, SweepDecision decision, AuditOutcome audit)
    {
        var inputHash = RunFolder.ComputeInputHash(Encoding.UTF8.GetBytes(campaign.Text));
        var provenance = new Provenance(
            record.Id.Split('@')[0], EngineVersion.Extract(record.Engine), inputHash, audit.Hash, "cluster");
        var evidence = DecisionFormat.Read(audit.Evidence!, audit.Hash)!;
        var outcome = StoredRun.Complete(decision, evidence, audit.Assessment, provenance);
        return RecordStore.Complete(
            campaign, record.Engine, outcome with { Map = StoredMap.Read(audit.Map ?? [], audit.Hash) });
    }

    private bool HasRecord(CampaignRecord campaign) => records is not null && campaign.Size.RecordBytes > 0;

    private async Task RenderSampleAsync(CampaignRecord record)
    {
        var campaign = (await plans.GetAsync(record.Id, record.ContentHash)).Campaign;
        var stored = await new ShardReader(store, record).ReadResultsAsync(shard: 0);
        CellResult[] results = [.. stored.OfType<CellResult>().Take(SampleCells)];
        var hash = CellResult.Hash(results);
        var decision = SweepDecision.Create(campaign, results);
        var evidence = DecisionEvidence.None.WithResults(results);
        var assessment = decision.Assess(evidence, isFinished: true, disputedCells: 0);
        var audit = new AuditOutcome(new Dictionary<long, CellSet>(), results.Length, 0, hash, assessment, false);
        Render(record, campaign, decision, audit with { Evidence = DecisionFormat.Write(evidence, hash) });
    }

    private byte[]? TryRender(CampaignRecord record, Campaign campaign, SweepDecision decision, AuditOutcome audit)
    {
        try
        {
            return Render(record, campaign, decision, audit);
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
