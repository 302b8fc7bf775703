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
internal sealed class AssumptionStep : IDecisionStep
{
    /// <summary>The number of checked cells at which the search for an alternative ends (assumed).</summary>
    private const int MaxChecks = 6;

    /// <summary>The number of cells that are checked in a sweep of circumstances (assumed).</summary>
    private const int MaxCircumstances = 16;

    /// <inheritdoc/>
    public string Name => "assumptions";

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

    private static bool LacksCheck(EvaluatedCell cell) => cell is { MeetsLimits: true, IsTested: true }
        && (cell.Assumptions is null || RequiredCase.LacksResult(cell, PassCheck.Assumptions));

    private static EvaluatedCell? FindNext(DecisionState state)
    {
        var cells = state.Frontier.Cells;
        var remaining = MaxChecks - state.Evidence.AssumptionChecks.Count;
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

        var isOpen = remaining > 0 && recommendation.Cell.Assumptions!.Error is null
            && !cells.Any(cell => cell.HoldsAcrossRanges);
        return isOpen ? FindAlternative(state, FindSafer(state), remaining) : null;
    }

    private static AssumptionCheck GetLastConditional(DecisionState state)
    {
        var conditional = state.Frontier.Cells.Where(cell => cell.IsConditional).Select(cell => cell.Index).ToHashSet();
        return state.Evidence.AssumptionChecks.Last(check => conditional.Contains(check.Cell));
    }

    /// <summary>Returns the least headroom of one limit in the base case and the stress cases.</summary>
    private static double GetMargin(EvaluatedCell cell, int limit) => cell.StressCases
        .Where(stress => !stress.UsesMedians).Select(stress => stress.Limits).Append(cell.Limits)
        .Min(limits => limits[limit].Margin);

    /// <summary>Returns the unchecked cells that are at least as safe as the last conditional one.</summary>
    private static List<EvaluatedCell> FindSafer(DecisionState state)
    {
        var cells = state.Frontier.Cells;
        var last = GetLastConditional(state);
        var minMargin = GetMargin(cells.First(cell => cell.Index == last.Cell), last.Limit);
        return [.. cells.Where(cell => LacksCheck(cell) && GetMargin(cell, last.Limit) >= minMargin)];
    }

    /// <summary>Bisects the skipped cells that are better than the recommendation, or returns null.</summary>
    private static EvaluatedCell? FindImprovement(DecisionState state)
    {
        var skipped = state.Frontier.FindSkippedImprovements();
        if (skipped.Count == 0)
        {
            return null;
        }

        var limit = GetLastConditional(state).Limit;
        var conditionalMargin = state.Frontier.Cells.Where(cell => cell.IsConditional).Max(c => GetMargin(c, limit));
        var safer = skipped.Where(cell => GetMargin(cell, limit) > conditionalMargin).ToList();

        // Headroom is noisy, so a cell with less of it than a conditional one may still hold.
        return FindAlternative(state, safer, attempts: 2) ?? FindAlternative(state, skipped, attempts: 1);
    }

    /// <summary>Returns the candidate that gets the next check, or null if there is none.</summary>
    /// <param name="state">The decision so far.</param>
    /// <param name="candidates">The unchecked cells.</param>
    /// <param name="attempts">The number of steps of equal size in which to reach the safest candidate.</param>
    private static EvaluatedCell? FindAlternative(
        DecisionState state, IReadOnlyList<EvaluatedCell> candidates, int attempts)
    {
        var campaign = state.Campaign;
        var ranking = new CellRanking(DecisionRule.Create(campaign, state.Grid), state.Frontier.Cells);
        var last = GetLastConditional(state);
        var limit = campaign.Limits[last.Limit];
        var results = state.Results.ToDictionary(result => result.Cell);
        var mean = campaign.Statistics.ToList().IndexOf("mean");
        double GetMeanHarm(EvaluatedCell cell) => limit.AdverseSign
            * results[cell.Index].At(limit.Measure, mean, campaign.Statistics.Count).Value;

        // No attempt is spent on a cell whose sweep already shows an open route or a loss without a limit.
        bool MayPass(EvaluatedCell cell) => !UnlimitedLosses.AreInSweep(campaign, cell, results[cell.Index])
            && !new OpenRoutes(campaign, RequiredCase.FindAll(campaign, cell, results[cell.Index])).ExistAsStated;

        var safestFirst = candidates.Where(MayPass).OrderByDescending(cell => GetMargin(cell, last.Limit))
            .ThenBy(GetMeanHarm).ThenByDescending(ranking.GetChangeSize).ToList();

        // The next best cells are usually as marginal, so each attempt skips some. The last takes the safest.
        var skipped = Math.Max(0, safestFirst.Count - 1) / attempts;
        var pool = safestFirst[..^skipped];
        return state.Frontier.Recommendation!.Action == RecommendedAction.Keep
            ? pool.MinBy(ranking.GetChangeSize)
            : ranking.Choose(pool);
    }
}
