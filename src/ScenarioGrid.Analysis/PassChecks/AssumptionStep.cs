using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The check of the assumed inputs in the configurations on which the answer depends.</summary>
/// <remarks>
/// If the rule's choice is conditional, the step looks for a configuration that passes. That search skips cells, so
/// any checks that remain go to the skipped cells which are better on the goal.
/// </remarks>
internal sealed class AssumptionStep(Alternatives alternatives) : IDecisionStep
{
    public const string StepName = "assumptions";

    /// <summary>The number of cells that are checked in a sweep of circumstances (assumed).</summary>
    private const int MaxCircumstances = 16;

    /// <inheritdoc/>
    public string Name => StepName;

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var cell = state.Frontier.FindDeciding(state.Campaign).FirstOrDefault(LacksCheck) ?? FindNext(state);
        if (cell is null || state.Campaign.Limits.Count == 0)
        {
            return null;
        }

        // The draws rely on the check of the horizon, and are wasted on a cell that it rejects.
        if (PassCheckStep.HiddenLosses.Advance(state, cell, runner) is { } prepared)
        {
            return prepared;
        }

        var (check, rows) = new AssumptionChecker(state, cell, runner).Run();
        var others = state.Evidence.AssumptionChecks.Where(other => other.Cell != cell.Index);
        return state.Evidence.WithCheck(rows) with { AssumptionChecks = [.. others, check] };
    }

    /// <summary>Returns true if a cell passes so far, and its assumed inputs have not been varied.</summary>
    public static bool LacksCheck(EvaluatedCell cell) => cell is { MeetsLimits: true, IsTested: true }
        && (cell.Assumptions is null || RequiredCase.LacksResult(cell, PassCheck.Assumptions));

    private EvaluatedCell? FindNext(DecisionState state)
    {
        var cells = state.Frontier.Cells;
        var remaining = Alternatives.MaxChecks - state.Evidence.AssumptionChecks.Count;
        if (state.Frontier.Recommendation is not { } recommendation)
        {
            return state.Frontier.FindCircumstances(state.Campaign).Take(MaxCircumstances).FirstOrDefault(LacksCheck);
        }

        if (recommendation.IsProposal || !cells.Any(cell => cell.IsConditional))
        {
            return null;
        }

        if (!recommendation.Cell.IsConditional)
        {
            // The search skips configurations, so its result may contain a change that is not needed.
            var doubtful = recommendation.Changes.Where(change => change.Reason == ChangeReason.Undecided);
            return doubtful.Select(change => change.Reverted!).FirstOrDefault(LacksCheck)
                ?? (remaining > 0 ? FindImprovement(state) : null);
        }

        return FindAlternative(state, alternatives.FindUnchecked(state), Math.Max(remaining, 1));
    }

    /// <summary>Bisects the skipped cells that are better than the recommendation, or returns null.</summary>
    private EvaluatedCell? FindImprovement(DecisionState state)
    {
        var skipped = state.Frontier.FindSkippedImprovements();
        if (skipped.Count == 0)
        {
            return null;
        }

        var limit = Alternatives.ListConditional(state)[^1].Limit;
        double GetMargin(EvaluatedCell cell) => Alternatives.GetMargin(cell, limit);
        var conditionalMargin = state.Frontier.Cells.Where(cell => cell.IsConditional).Max(GetMargin);
        var safer = skipped.Where(cell => GetMargin(cell) > conditionalMargin).ToList();

        // Headroom is noisy, so a cell with less of it than a conditional one may still hold.
        return FindAlternative(state, safer, attempts: 2) ?? FindAlternative(state, skipped, attempts: 1);
    }

    /// <summary>Returns the candidate that gets the next check, or null if there is none.</summary>
    /// <param name="state">The decision so far.</param>
    /// <param name="candidates">The unchecked cells.</param>
    /// <param name="attempts">The number of steps of equal size in which to reach the safest candidate.</param>
    private EvaluatedCell? FindAlternative(
        DecisionState state, IReadOnlyList<EvaluatedCell> candidates, int attempts)
    {
        if (candidates.Count == 0)
        {
            return null;
        }

        var campaign = state.Campaign;
        var ranking = new CellRanking(DecisionRule.Create(campaign, state.Grid), state.Frontier.Cells);
        var last = Alternatives.ListConditional(state)[^1];
        var limit = campaign.Limits[last.Limit];
        var results = state.Results.ToDictionary(result => result.Cell);
        var mean = campaign.Statistics.ToList().IndexOf("mean");
        double GetMeanHarm(EvaluatedCell cell) => limit.AdverseSign
            * results[cell.Index].At(limit.Measure, mean, campaign.Statistics.Count).Value;

        var safestFirst = candidates.Where(cell => alternatives.MayPass(state, cell))
            .OrderByDescending(cell => Alternatives.GetMargin(cell, last.Limit))
            .ThenBy(GetMeanHarm).ThenByDescending(ranking.GetChangeSize).ToList();

        // The next best cells are usually as marginal, so each attempt skips some. The last takes the safest.
        var skipped = Math.Max(0, safestFirst.Count - 1) / attempts;
        var pool = safestFirst[..^skipped];
        return state.Frontier.Recommendation!.Action == RecommendedAction.Keep
            ? pool.MinBy(ranking.GetChangeSize)
            : ranking.Choose(pool);
    }
}
