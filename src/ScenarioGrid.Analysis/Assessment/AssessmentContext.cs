using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The results of a run and its recommendation, as the input of an <see cref="IFindingRule"/>.</summary>
public sealed class AssessmentContext
{
    private readonly Dictionary<string, int> _statisticPositions = [];

    /// <summary>Creates the context.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="grid">The cells of the campaign.</param>
    /// <param name="frontier">The evaluated cells and the recommendation.</param>
    /// <param name="results">The results, at most one per cell.</param>
    public AssessmentContext(Campaign campaign, CellGrid grid, Frontier frontier, IEnumerable<CellResult> results)
    {
        Campaign = campaign;
        Grid = grid;
        Frontier = frontier;
        Results = results.ToDictionary(result => result.Cell);
        foreach (var (position, statistic) in campaign.Statistics.Index())
        {
            _statisticPositions.TryAdd(statistic, position);
        }

        Current = frontier.Cells.FirstOrDefault(cell => cell.Index == campaign.Current);
        Reported = frontier.FindReported(campaign.Current);
    }

    /// <summary>The campaign.</summary>
    public Campaign Campaign { get; }

    /// <summary>The cells of the campaign.</summary>
    public CellGrid Grid { get; }

    /// <summary>The evaluated cells and the recommendation.</summary>
    public Frontier Frontier { get; }

    /// <summary>The results by cell number.</summary>
    public IReadOnlyDictionary<long, CellResult> Results { get; }

    /// <summary>The current configuration; null if the campaign names none or it has no result.</summary>
    public EvaluatedCell? Current { get; }

    /// <summary>
    /// The configuration that reports describe: the recommended one, otherwise the current one, otherwise the first
    /// cell with the best verdict. Null if no cell has a result.
    /// </summary>
    public EvaluatedCell? Reported { get; }

    /// <summary>The results with passive borrowers, as far as they were computed.</summary>
    public IReadOnlyList<PassiveComparison> Passive { get; init; } = [];

    /// <summary>The simulations after the sweep on which the decision rests.</summary>
    public DecisionEvidence Evidence { get; init; } = DecisionEvidence.None;

    /// <summary>The current configuration, the reported one and the proposal, in that order and each once.</summary>
    public IEnumerable<EvaluatedCell> AssessedCells => new[] { Current, Reported, Frontier.FindProposal(Campaign) }
        .OfType<EvaluatedCell>().DistinctBy(cell => cell.Index);

    /// <summary>Returns a statistic of a measure in a cell, or null if the cell has no result.</summary>
    public Estimate? GetEstimate(long cell, int measure, string statistic)
    {
        if (!_statisticPositions.TryGetValue(statistic, out var position)
            || !Results.TryGetValue(cell, out var result)
            || result.Error is not null)
        {
            return null;
        }

        return result.At(measure, position, Campaign.Statistics.Count);
    }

    /// <summary>Returns the base-case value of a statistic, or null if the cell, measure or data is missing.</summary>
    /// <param name="cell">The number of the cell, or null.</param>
    /// <param name="measure">The name of the measure, such as <c>vaults.badDebt</c>.</param>
    /// <param name="statistic">The name of the statistic, such as <c>mean</c>.</param>
    public double? GetValue(long? cell, string measure, string statistic)
    {
        var index = Campaign.IndexOfMeasure(measure);
        if (cell is null || index < 0)
        {
            return null;
        }

        var value = GetEstimate(cell.Value, index, statistic)?.Value;
        return value is { } number && double.IsFinite(number) ? number : null;
    }
}
