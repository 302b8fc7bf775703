using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The results of a run and their analysis, from which every report is written.</summary>
/// <param name="Campaign">The validated campaign, with any overrides applied.</param>
/// <param name="Grid">Its cells.</param>
/// <param name="Results">The results on the shortlist, in cell order.</param>
/// <param name="Frontier">The frontier, recommendation and sensitivities.</param>
/// <param name="Assessment">The verdict and its findings.</param>
/// <param name="Provenance">The information needed to reproduce the results.</param>
public sealed record RunOutcome(
    Campaign Campaign, CellGrid Grid, IReadOnlyList<CellResult> Results, Frontier Frontier,
    RunAssessment Assessment, Provenance Provenance)
{
    /// <summary>Quantiles over time for a few cells, starting with the recommended one. May be empty.</summary>
    public IReadOnlyList<CellSeries> Series { get; init; } = [];

    /// <summary>The effect of liquidation feedback loops in the reported cells. May be empty.</summary>
    public IReadOnlyList<FeedbackAttribution> Feedback { get; init; } = [];

    /// <summary>
    /// The cost breakdown of the change from the current to the recommended configuration, followed by one for each
    /// changed setting alone. It is empty if the campaign declares no costs.
    /// </summary>
    public IReadOnlyList<CostBenefit> CostBenefits { get; init; } = [];

    /// <summary>The simulations after the sweep on which the decision rests.</summary>
    public DecisionEvidence Evidence { get; init; } = DecisionEvidence.None;

    /// <summary>The outcomes of the cells that are not on the shortlist, or null if all are.</summary>
    public OutcomeIndex? Omitted { get; init; }

    /// <summary>The stress map of the reported configuration, or null if none was computed.</summary>
    public StressMap? Map { get; init; }

    /// <summary>
    /// The service level of the whole system in the recommended cell, or null if it was not computed.
    /// </summary>
    public ServiceCurve? Service { get; init; }
}

/// <summary>The information that identifies a run and is needed to reproduce its results bit for bit.</summary>
/// <param name="Run">The ID of the run.</param>
/// <param name="Engine">The engine version.</param>
/// <param name="InputHash">SHA-256 of the campaign text.</param>
/// <param name="ResultHash">The result hash (see <see cref="CellResult.Hash"/>).</param>
/// <param name="Machine">A description of the machine, for information only.</param>
public sealed record Provenance(string Run, string Engine, string InputHash, string ResultHash, string Machine);
