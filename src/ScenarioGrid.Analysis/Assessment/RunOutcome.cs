using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Everything a report is made of.</summary>
/// <param name="Campaign">The campaign as resolved.</param>
/// <param name="Grid">Its cells.</param>
/// <param name="Results">Results by cell number.</param>
/// <param name="Frontier">Frontier, recommendation and effects.</param>
/// <param name="Series">Paths over time of a few cells, the recommended one first; may be empty.</param>
/// <param name="Provenance">Where the numbers come from.</param>
public sealed record RunOutcome(
    Campaign Campaign, CellGrid Grid, IReadOnlyList<CellResult> Results, Frontier Frontier,
    IReadOnlyList<CellSeries> Series, Provenance Provenance)
{
    /// <summary>What loops add in the cells that the report speaks of; may be empty.</summary>
    public IReadOnlyList<FeedbackAttribution> Loops { get; init; } = [];

    /// <summary>What the change from today's settings to the choice costs and saves, then each part of it alone; empty
    /// without a ledger.</summary>
    public IReadOnlyList<CostBenefit> Ledgers { get; init; } = [];

    /// <summary>What breaks the recommended cell, where that was searched for; may be empty.</summary>
    public IReadOnlyList<string> Breaking { get; init; } = [];

    /// <summary>True until the run has completed. Results may still be added or replaced.</summary>
    public bool IsGrowing { get; init; }

    /// <summary>Cells of which silos have different results: then nothing passes, and nothing is advised.</summary>
    public long Doubtful { get; init; }

    /// <summary>How well the whole system serves in the recommended cell; null where none was run again.</summary>
    public ServiceCurve? Service { get; init; }
}

/// <summary>Where numbers come from: what must be equal for equal bits, and what was there besides.</summary>
/// <param name="Run">Id of the run.</param>
/// <param name="Engine">Version of ScenarioGrid.</param>
/// <param name="InputHash">SHA-256 of the campaign text.</param>
/// <param name="ResultHash">SHA-256 of the canonical results in cell order.</param>
/// <param name="Machine">Operating system, processor features and cores.</param>
public sealed record Provenance(string Run, string Engine, string InputHash, string ResultHash, string Machine);
