using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>The stored record of a campaign. The campaign's text and shards are stored separately.</summary>
/// <param name="Id">The campaign's id.</param>
/// <param name="Owner">The user who submitted the campaign.</param>
/// <param name="Engine">Version of the engine that computes the campaign. Silos with another version ignore it.</param>
/// <param name="Cells">Number of cells in the sweep, or 0 for a search.</param>
/// <param name="Priority">The campaign's share of the workers.</param>
/// <param name="ContentHash">Hash of the submission.</param>
/// <param name="SubmittedMs">Time of acceptance, by the store's clock.</param>
public sealed record CampaignRecord(
    string Id, string Owner, string Engine, long Cells, Priority Priority, string ContentHash, long SubmittedMs)
{
    public CampaignState State { get; init; }

    /// <summary>True if a monitor has submitted the campaign, and false if a person has.</summary>
    public bool IsOfMonitor { get; init; }

    /// <inheritdoc cref="CampaignStatus.IsSearch"/>
    [JsonIgnore]
    public bool IsSearch => Cells == 0;

    /// <summary>The content hash of the search that has become this campaign, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? SearchHash { get; init; }

    /// <summary>The hash of what the owner has submitted. The same submission finds this campaign again.</summary>
    [JsonIgnore]
    public string SubmittedHash => SearchHash ?? ContentHash;

    /// <summary>Size of one cell. It is stored so that cells can be assigned without parsing the campaign.</summary>
    public CellSize Size { get; init; }

    /// <summary>The cells that are computed before all others.</summary>
    public long[]? FirstCells { get; init; }

    /// <summary>Hash of the names and order of the values in each result.</summary>
    public string? Layout { get; init; }

    /// <summary>Fraction of the cells that a second silo verifies by computing them again.</summary>
    public double VerifiedShare { get; init; }

    /// <summary>The reason for the cancellation, if the campaign was cancelled.</summary>
    public string? Reason { get; init; }

    /// <summary>SHA-256 of the results in cell order, without their error texts. Null until completed.</summary>
    public string? ResultHash { get; init; }

    /// <summary>The reason that the last audit derived from the results.</summary>
    public StatusReason AuditedReason { get; init; }

    /// <summary>The status that was stored before 0.1.0, in place of <see cref="AuditedReason"/>, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? AuditedStatus { get; init; }

    /// <summary>
    /// Number of cells that pass every limit and check. Null until the campaign completes, or if it has no limits.
    /// </summary>
    public long? Passing { get; init; }

    /// <summary>
    /// Number of open cells, apart from those that hold so far. Null whenever <see cref="Passing"/> is null.
    /// </summary>
    public long? Open { get; init; }

    /// <summary>Time at which the campaign ended, or 0 if it has not ended.</summary>
    public long EndedMs { get; init; }

    /// <summary>True until the campaign is completed or cancelled.</summary>
    [JsonIgnore]
    public bool IsActive => State is CampaignState.Running or CampaignState.Auditing;

    /// <summary>True if a retry was requested and the quarantined cells have not been reopened yet.</summary>
    public bool IsRetrying { get; init; }

    /// <summary>True if the campaign was cancelled because its decision failed. It can then be retried.</summary>
    public bool HasFailedDecision { get; init; }

    /// <summary>
    /// The number of faulty silos that were known at the last decision, or null if there is none or it is disputed.
    /// </summary>
    public int? FaultySilosAtDecision { get; init; }

    /// <summary>True while the campaign is being removed.</summary>
    public bool IsRemoving { get; init; }

    /// <summary>
    /// Returns true if both records describe the same campaign, rather than two campaigns that used the same id at
    /// different times.
    /// </summary>
    public bool IsSameIncarnation(CampaignRecord other) =>
        ContentHash == other.ContentHash && SubmittedMs == other.SubmittedMs;

    /// <summary>
    /// Returns the incarnation: a value that distinguishes this campaign from earlier and later campaigns with the same
    /// id.
    /// </summary>
    public byte[] GetIncarnation() =>
        Encoding.UTF8.GetBytes(FormattableString.Invariant($"{ContentHash} {SubmittedMs}"));

    /// <summary>Returns the key of the grain that coordinates this incarnation of the campaign.</summary>
    public string GetCoordinatorKey() => FormattableString.Invariant($"{Id}/{SubmittedMs:x}.{ContentHash}");

    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this);

    public static CampaignRecord Read(byte[] bytes) => JsonSerializer.Deserialize<CampaignRecord>(bytes)!;

    /// <summary>Combines the record with its counters into the status that clients receive.</summary>
    public CampaignStatus ToStatus(Dictionary<string, long> counts)
    {
        var done = counts.GetValueOrDefault(CounterNames.Done);
        var failed = counts.GetValueOrDefault(CounterNames.Failed);
        return new CampaignStatus(
            Id, Owner, State, Cells, done, failed, counts, Reason, ResultHash, SubmittedMs, EndedMs, Engine, Priority,
            Passing, Open, StoredStatus.FindReason(AuditedStatus) ?? AuditedReason, Layout)
        {
            FirstCells = FirstCells,
        };
    }
}

/// <summary>The resources that one cell needs.</summary>
/// <param name="PathTicks">Number of path-ticks in the cell.</param>
/// <param name="SlicePathTicks">
/// Number of path-ticks in one time slice. A worker reports progress after each slice.
/// </param>
/// <param name="ResultBytes">Memory that the store needs for the cell's packed result, in bytes.</param>
/// <param name="WorkerBytes">Memory that a worker needs to compute the cell, in bytes.</param>
public readonly record struct CellSize(long PathTicks, long SlicePathTicks, long ResultBytes, long WorkerBytes = 0)
{
    /// <summary>The cell's 10 bytes in its shard record, and the headers of an entry of its own.</summary>
    internal const int OverheadBytes = 10 + 40;

    /// <summary>
    /// The memory for a packed estimate. The examples need 6 to 17 bytes, and the allocator of Redis rounds sizes up.
    /// </summary>
    private const int PackedEstimateBytes = 20;

    /// <summary>The assumed number of cases that measure only the objectives and limits.</summary>
    private const int ReservedCases = 4_000;

    /// <summary>The memory for the key of a stored case.</summary>
    private const int CaseKeyBytes = 200;

    /// <summary>The number of cases that are assumed to have all measures, or to be part of the evidence.</summary>
    private const int FullCases = 400;

    /// <summary>The assumed number of further such cases for each attack in each stress case.</summary>
    private const int TacticCases = 100;

    /// <summary>The number of copies of all paths' values that cases return so that they can be pooled.</summary>
    private const int PooledSamples = 32;

    /// <summary>The memory for the values of paths. Further ranges are lost with their coordinator.</summary>
    private const long MaxValueBytes = 64 << 20;

    /// <summary>The most cells for whose ranges of paths the store reserves room.</summary>
    private const int MaxCellsWithPaths = 256;

    /// <summary>The assumed number of cases with all measures that are divided.</summary>
    private const int DividedCases = 32;

    /// <summary>The memory for one path of the report's time series: two cells, nine measures and 145 times.</summary>
    private const long SeriesBytes = 2 * 9 * 145 * sizeof(double);

    /// <summary>Memory that the store needs for the cases and the evidence of the whole campaign, in bytes.</summary>
    public long DecisionBytes { get; init; }

    /// <summary>Memory that the store needs for the campaign's record, in bytes.</summary>
    public long RecordBytes { get; init; }

    /// <summary>Number of stress cases. Each has as many path-ticks as the base case.</summary>
    public int StressCases { get; init; }

    /// <summary>Memory that the store may use for the values of ranges of paths, in bytes.</summary>
    public long ValueBytes { get; init; }

    /// <summary>True if an earlier version has stored the sweep's paths, which must be deleted.</summary>
    public bool KeepsPaths { get; init; }

    /// <summary>Estimates the resources of a campaign's cells.</summary>
    /// <param name="plan">The campaign.</param>
    /// <param name="hasCases">False if nothing is simulated after the sweep.</param>
    public static CellSize From(ScenarioPlan plan, bool hasCases = true)
    {
        var campaign = plan.Campaign;
        var criteria = campaign.CriterionStatistics().Count;
        var measureBytes = (long)campaign.Statistics.Count * PackedEstimateBytes;
        var estimateBytes = campaign.Measures.Count * measureBytes;
        var resultBytes = OverheadBytes + estimateBytes
            + CellResult.GetByteCount(estimates: 0, campaign.StressCases.All.Count, criteria, criteria);
        var caseBytes = CaseKeyBytes + criteria * measureBytes + CellResult.GetByteCount(0, residuals: criteria);
        var pathBytes = (campaign.Limits.Count + 1L) * campaign.Paths * sizeof(double);
        var attacks = campaign.Instances.Count(spec => spec.Kind.Tactics.Count > spec.PinnedTactics.Count);
        var fullCases = FullCases + TacticCases * attacks * (1L + campaign.StressCases.All.Count);
        var decisionBytes = ReservedCases * caseBytes + fullCases * estimateBytes + PooledSamples * pathBytes
            + DiagnosticReruns.GetPathCount(campaign) * SeriesBytes;
        var pathTicks = (long)campaign.Paths * campaign.Ticks;
        var caseValueBytes = (long)campaign.Paths * campaign.Measures.Count * sizeof(double);
        var sweptValueBytes = Math.Min(plan.Cells.Count, MaxCellsWithPaths) * caseValueBytes;
        return new CellSize(pathTicks, CellRunner.GetTimeSliceSize(plan), resultBytes, WorkerMemory.Estimate(plan))
        {
            DecisionBytes = hasCases && criteria > 0 ? decisionBytes : 0,
            StressCases = campaign.StressCases.All.Count,
            ValueBytes = Math.Min(MaxValueBytes, 2 * sweptValueBytes + DividedCases * caseValueBytes),
        };
    }

    /// <summary>Returns the memory that the store needs for a number of cells and all that follows, in bytes.</summary>
    public long GetStoreBytes(long cells) => cells * ResultBytes + DecisionBytes + RecordBytes + ValueBytes;

    /// <summary>Returns the number of results that a search of a campaign is assumed to keep.</summary>
    internal static long CountSearchedCells(ScenarioPlan plan) => Math.Clamp(2 * plan.Cells.Count, 500, 2000);

    /// <summary>Returns the size with room for the cells, the variants and the record of a search.</summary>
    internal CellSize WithSearch(ScenarioPlan plan)
    {
        const long AssumedVariants = 32;
        var cells = CountSearchedCells(plan);
        var searchBytes = cells * (ResultBytes + CaseKeyBytes) + AssumedVariants * plan.Campaign.Text.Length;
        return WithRecord(plan, cells) with { DecisionBytes = DecisionBytes + searchBytes };
    }

    /// <summary>Returns the size with room for the record of a campaign.</summary>
    internal CellSize WithRecord(ScenarioPlan plan, long? searchedCells = null)
    {
        // Compressed, the examples need a third of this. A revised result is as large as a swept one.
        const int FixedBytes = 128 << 10;
        const int MeasureBytes = 200;
        const int ReadingBytes = 200;
        const int RevisedCells = 32;
        var cells = searchedCells ?? plan.Cells.Count;
        var shown = Math.Min(cells, SweepDecision.GetCapacity(plan.Campaign));
        var readings = shown * (1 + plan.Campaign.CriterionStatistics().Count);
        var reports = FixedBytes + (long)plan.Campaign.Measures.Count * MeasureBytes + readings * ReadingBytes;
        return this with { RecordBytes = reports + cells + Math.Min(shown, RevisedCells) * ResultBytes };
    }

    /// <summary>Returns the size with the mean of the stored results, once a shard of them shows it.</summary>
    internal CellSize WithStoredResults(IReadOnlyDictionary<string, long> counters)
    {
        var cells = counters.GetValueOrDefault(CounterNames.Done) - counters.GetValueOrDefault(CounterNames.Failed);
        var bytes = ResultSample.Allowance * counters.GetValueOrDefault(CounterNames.ResultBytes);
        return cells < Shard.Capacity ? this : this with { ResultBytes = OverheadBytes + (long)(bytes / cells) };
    }
}

/// <summary>The limits on the workload that the grid accepts.</summary>
/// <param name="MaxCampaignsPerOwner">Maximum number of running campaigns per owner.</param>
/// <param name="MaxQueuedCells">Maximum number of cells without a result in one owner's campaigns.</param>
/// <param name="WorkerBytes">
/// Maximum memory per worker, in bytes, or null for an equal share of the silo's memory.
/// </param>
/// <param name="VerifiedShare">
/// Fraction of each campaign's cells that a second silo computes again, in order to detect faulty silos.
/// </param>
public sealed record AdmissionLimits(
    int MaxCampaignsPerOwner = 8, long MaxQueuedCells = 5_000_000, long? WorkerBytes = null,
    double VerifiedShare = 0)
{
    /// <summary>The maximum total size of one owner's stored tables, in bytes.</summary>
    public long TableBytesPerOwner { get; init; } = long.MaxValue;
}
