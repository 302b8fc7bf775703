using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>The step that gives compared configurations the same paths after one of them has received more.</summary>
/// <remarks>
/// The current, recommended and proposed configurations are compared in every case. The passing options and the best
/// rivals are compared on the objectives, which come from the base case.
/// </remarks>
/// <param name="sampling">The step that added the paths. It records which limits were tested repeatedly.</param>
internal sealed class EqualPathsStep(MorePathsStep sampling) : IDecisionStep
{
    /// <summary>The number of rounds that include rivals. Each can change the recommendation (assumed).</summary>
    private const int MaxRounds = 4;

    private int _rounds;

    /// <inheritdoc/>
    public string Name => "equal paths";

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var assessed = state.Frontier.FindAssessed(state.Campaign).Select(cell => cell.Index).ToList();
        var cases = state.Results.Where(result => assessed.Contains(result.Cell)).SelectMany(CaseAddress.FindAll);
        var rivals = _rounds < MaxRounds ? FindRivals(state) : [];
        var evidence = sampling.Equalise(
            state, cases.Union(rivals.Select(cell => new CaseAddress(cell.Index, StressCase: null))), runner);
        _rounds += evidence is null ? 0 : 1;
        return evidence;
    }

    private static IEnumerable<EvaluatedCell> FindRivals(DecisionState state)
    {
        if (state.Frontier.Recommendation is not { IsProposal: false } recommendation)
        {
            return [];
        }

        var best = state.Frontier.Cells
            .Where(cell => cell.MeetsLimits && recommendation.Action == RecommendedAction.Change)
            .OrderBy(new Goal(state.Frontier.Objectives).GetCost).Take(2);
        return recommendation.Options.Select(option => option.Cell).Concat(best)
            .Where(cell => cell.MeetsLimits && cell.Objectives.Any(estimate => estimate.StandardError > 0));
    }
}
