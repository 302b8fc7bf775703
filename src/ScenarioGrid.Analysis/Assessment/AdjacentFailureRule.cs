using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>
/// Warns if moving one numeric parameter of the recommendation to the next value in the sweep makes a limit fail. It
/// reports the move with the largest violation.
/// </summary>
internal sealed class AdjacentFailureRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        if (context.Frontier.Recommendation is not { Passes: true } recommendation)
        {
            yield break;
        }

        // Only numeric parameters have adjacent values. Categorical ones, such as the choice of oracle, are skipped.
        var numericParameters = context.Grid.Axes
            .Where(axis => axis.Setting is { Choices: null, IsSwitch: false, Property: not null })
            .Select(axis => axis.Name)
            .ToHashSet();
        var worstStep = recommendation.Steps
            .Where(step => numericParameters.Contains(step.Parameter))
            .Where(step => step.Neighbour.Limits.Any(limit => limit.Verdict == Verdict.Fail))
            .MinBy(step => GetMargin(step.Neighbour));
        if (worstStep?.Neighbour is { } neighbour)
        {
            var finding = new Finding(FindingCode.AdjacentFailure, FindingSeverity.Warning)
            {
                Subject = worstStep.Parameter,
                Cell = neighbour.Index,
            };
            yield return finding.With("margin", GetMargin(neighbour));
        }
    }

    private static double GetMargin(EvaluatedCell cell) => cell.Limits.Min(limit => limit.Margin);
}
