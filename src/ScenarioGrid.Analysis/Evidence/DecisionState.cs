using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Evidence;

/// <summary>The results of a sweep combined with the evidence gathered afterwards. It is immutable.</summary>
public sealed class DecisionState
{
    private readonly Campaign _sweptCampaign;

    /// <summary>Combines the results of a sweep with evidence.</summary>
    /// <param name="campaign">The campaign as it was loaded.</param>
    /// <param name="results">The results of the sweep, at most one per cell.</param>
    /// <param name="evidence">The evidence.</param>
    public DecisionState(Campaign campaign, IReadOnlyList<CellResult> results, DecisionEvidence evidence)
    {
        _sweptCampaign = campaign;
        SweepResults = results;
        Evidence = evidence;
        Campaign = AddCells(campaign, evidence.ExtraCells);
        Grid = new CellGrid(Campaign.Sweep, Campaign.Seed);
        var newestFirst = evidence.Results.Concat(evidence.Recalled).Concat(results);
        Results = [.. newestFirst.DistinctBy(result => result.Cell).OrderBy(r => r.Cell)];
    }

    /// <summary>The campaign, including the added cells.</summary>
    public Campaign Campaign { get; }

    /// <summary>The cells of <see cref="Campaign"/>.</summary>
    public CellGrid Grid { get; }

    /// <summary>The shortlist of the sweep, without the revisions in the evidence.</summary>
    public IReadOnlyList<CellResult> SweepResults { get; }

    /// <summary>The best available result of each cell, in cell order.</summary>
    public IReadOnlyList<CellResult> Results { get; }

    /// <summary>The evidence gathered so far.</summary>
    public DecisionEvidence Evidence { get; }

    /// <summary>The evaluated cells and the recommendation, without frontier membership or sensitivities.</summary>
    public Frontier Frontier
    {
        get => field ??= Frontier.Recommend(Campaign, Grid, Results, Evidence);
        internal init;
    }

    /// <summary>Returns the best available result of a cell.</summary>
    internal CellResult GetResult(long cell) => Results.First(result => result.Cell == cell);

    /// <summary>Returns the state with other evidence.</summary>
    public DecisionState With(DecisionEvidence evidence) => new(_sweptCampaign, SweepResults, evidence);

    /// <summary>Returns the campaign with cells added after all its own.</summary>
    public static Campaign AddCells(Campaign campaign, IReadOnlyList<double[]> cells) =>
        cells.Count == 0 ? campaign : campaign with { Sweep = campaign.Sweep.AddCells(cells) };
}
