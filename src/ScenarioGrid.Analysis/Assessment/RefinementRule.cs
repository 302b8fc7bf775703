using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds what the decision asked for and did not get: more paths, or further configurations.</summary>
internal sealed class RefinementRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        if (context.Evidence.ExtraPaths is { Budget: > 0, UndecidedCases: > 0 } paths)
        {
            yield return new Finding(FindingCode.ExtraPathsInsufficient, FindingSeverity.Info)
                .With("budget", paths.Budget)
                .With("used", paths.Used)
                .With("cases", paths.UndecidedCases);
        }

        foreach (var objective in FindUnsupportedObjectives(context.Frontier))
        {
            yield return new Finding(FindingCode.ObjectiveNotSupported, FindingSeverity.Warning)
            {
                Subject = objective.Label,
            };
        }

        // Configurations that only an earlier recommendation needed are no longer of interest.
        var needed = context.Frontier.Recommendation?.MissingSettings ?? [];
        foreach (var cell in context.Evidence.RejectedCells.Where(cell => needed.Any(cell.HasSettings)))
        {
            var settings = context.Grid.Axes.Zip(cell.Settings, (axis, value) => axis.Text(value));
            yield return new Finding(FindingCode.ConfigurationNotEvaluated, FindingSeverity.Warning)
            {
                Subject = string.Join(", ", settings),
                Parent = cell.Error,
            };
        }
    }

    /// <summary>Returns the terms of the goal on which passing cells differ, although none has an interval.</summary>
    private static IEnumerable<Objective> FindUnsupportedObjectives(Frontier frontier)
    {
        // The goal decides if the current configuration is not kept for its limits.
        var isChosenByGoal = frontier.Recommendation
            is { Reason: DecisionReason.CurrentFails or DecisionReason.NoCurrent } or { Cell.Limits.Length: 0 };
        if (!isChosenByGoal)
        {
            return [];
        }

        var weights = new Goal(frontier.Objectives).Weights;
        var passing = frontier.Cells.Where(cell => cell.MeetsLimits).ToList();
        bool IsUnsupported(int term) => passing.TrueForAll(cell => !cell.Objectives[term].HasInterval)
            && passing.DistinctBy(cell => cell.Objectives[term].Value).Count() > 1;
        return frontier.Objectives.Where((_, term) => weights[term] != 0 && IsUnsupported(term));
    }
}
