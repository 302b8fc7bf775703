using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The results of a run and its recommendation, as the input of an <see cref="IFindingRule"/>.</summary>
internal sealed class AssessmentContext(DecisionState state) : ResultLookup(state.Campaign, state.Results)
{
    /// <summary>The cells of the campaign.</summary>
    public CellGrid Grid => state.Grid;

    /// <summary>The evaluated cells and the recommendation.</summary>
    public Frontier Frontier => state.Frontier;

    /// <summary>The simulations after the sweep on which the decision rests.</summary>
    public DecisionEvidence Evidence => state.Evidence;

    /// <summary>The current configuration; null if the campaign names none or it has no result.</summary>
    public EvaluatedCell? Current { get; } =
        state.Frontier.Cells.FirstOrDefault(cell => cell.Index == state.Campaign.Current);

    /// <summary>The configuration that reports describe; null if no cell has a result.</summary>
    public EvaluatedCell? Reported { get; } = state.Frontier.FindReported(state.Campaign.Current);

    /// <summary>The current configuration, the reported one and the proposal, in that order and each once.</summary>
    public IReadOnlyList<EvaluatedCell> AssessedCells { get; } = [.. state.Frontier.FindAssessed(state.Campaign)];

    /// <summary>Those of <see cref="AssessedCells"/> on which the status depends.</summary>
    public IReadOnlyList<EvaluatedCell> DecidingCells { get; } = [.. state.Frontier.FindDeciding(state.Campaign)];
}
