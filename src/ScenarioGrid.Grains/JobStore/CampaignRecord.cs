using System.Text;
using System.Text.Json;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>What the ledger keeps of a campaign, beside its text and its shards.</summary>
/// <param name="Id">Id.</param>
/// <param name="Owner">Who submitted it.</param>
/// <param name="Engine">Version of the engine that computes it: others leave it alone.</param>
/// <param name="Cells">Cells of the sweep.</param>
/// <param name="Priority">Share of the workers.</param>
/// <param name="Content">Hash of what was submitted.</param>
/// <param name="SubmittedMs">When it was accepted, by the store's clock.</param>
public sealed record CampaignRecord(
    string Id, string Owner, string Engine, long Cells, Priority Priority, string Content, long SubmittedMs)
{
    public CampaignState State { get; init; }

    /// <summary>Work of one cell, so that cells can be leased without reading the campaign's text.</summary>
    public CellSize Size { get; init; }

    /// <summary>Share of its cells that two silos compute.</summary>
    public double CheckedShare { get; init; }

    /// <summary>Why it was cancelled.</summary>
    public string? Reason { get; init; }

    /// <summary>SHA-256 of the canonical results in cell order, once completed.</summary>
    public string? ResultHash { get; init; }

    /// <summary>The status that the last audit derived from the results.</summary>
    public RunStatus AuditedStatus { get; init; }

    /// <summary>Cells that pass every threshold, once completed; null when it has no thresholds.</summary>
    public long? Passing { get; init; }

    /// <summary>Cells that neither pass nor fail a threshold, in the same way.</summary>
    public long? Undecided { get; init; }

    /// <summary>When it ended, or 0.</summary>
    public long EndedMs { get; init; }

    /// <summary>Silo that checks the results, while they are being checked.</summary>
    public string? Auditor { get; init; }

    /// <summary>True when its quarantined cells are to be opened again.</summary>
    public bool IsRetrying { get; init; }

    /// <summary>True while it is being removed.</summary>
    public bool IsRemoving { get; init; }

    /// <summary>True when both are of one campaign, and not of two that had the same id one after the other.</summary>
    public bool Is(CampaignRecord other) => Content == other.Content && SubmittedMs == other.SubmittedMs;

    /// <summary>What tells this campaign from another of the same id, before or after it.</summary>
    public byte[] Life() => Encoding.UTF8.GetBytes(FormattableString.Invariant($"{Content} {SubmittedMs}"));

    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this);

    public static CampaignRecord Read(byte[] bytes) => JsonSerializer.Deserialize<CampaignRecord>(bytes)!;

    /// <summary>The record with counters, as clients see it.</summary>
    public CampaignStatus Status(Dictionary<string, long> counts) => new(
        Id, Owner, State, Cells, counts.GetValueOrDefault(Counter.Done), counts.GetValueOrDefault(Counter.Failed),
        counts, Reason, ResultHash, SubmittedMs, EndedMs, Engine, Priority,
        Passing, Undecided, AuditedStatus);
}

/// <summary>Work of one cell.</summary>
/// <param name="PathTicks">Path-ticks of a cell.</param>
/// <param name="WindowPathTicks">Path-ticks of a window, after which a worker looks around.</param>
/// <param name="ResultBytes">Bytes of its result.</param>
/// <param name="WorkerBytes">Memory that a worker needs for it.</param>
public readonly record struct CellSize(
    long PathTicks, long WindowPathTicks, long ResultBytes, long WorkerBytes = 0)
{
    public static CellSize Of(ScenarioPlan plan) => new(
        (long)plan.Campaign.Paths * plan.Campaign.Ticks, CellRunner.WindowOf(plan),
        CellResult.BytesOf(plan.Campaign.Measures.Count * plan.Campaign.Statistics.Count,
            plan.Campaign.Worlds.All.Count, plan.Campaign.Judged().Count,
            plan.Campaign.Judged().Count + plan.Campaign.Objectives.Count),
        WorkerMemory.Of(plan));
}

/// <summary>How much work the grid takes on.</summary>
/// <param name="CampaignsPerOwner">Running campaigns and model checks of one owner, together.</param>
/// <param name="CellsWaiting">Cells without a result, over all campaigns.</param>
/// <param name="WorkerBytes">Memory that a worker may need; null for an even share of the silo's.</param>
/// <param name="CheckedShare">Share of the cells of a campaign that two silos compute, to find one that computes
/// wrong.</param>
public sealed record AdmissionLimits(
    int CampaignsPerOwner = 8, long CellsWaiting = 5_000_000, long? WorkerBytes = null,
    double CheckedShare = 0)
{
    /// <summary>The maximum total size of one owner's stored tables, in bytes.</summary>
    public long TableBytesPerOwner { get; init; } = long.MaxValue;
}
