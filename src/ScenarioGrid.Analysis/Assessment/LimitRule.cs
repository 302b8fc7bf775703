using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds the limits that an assessed configuration does not meet in the base case.</summary>
internal sealed class LimitRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context) =>
        context.AssessedCells.SelectMany(cell => Apply(context, cell));

    private static IEnumerable<Finding> Apply(AssessmentContext context, EvaluatedCell cell)
    {
        foreach (var (limit, outcome) in context.Campaign.Limits.Zip(cell.Limits))
        {
            if (outcome.Verdict == Verdict.Pass)
            {
                continue;
            }

            var code = outcome.Verdict == Verdict.Fail ? FindingCode.LimitExceeded : FindingCode.LimitUndecided;
            var estimate = context.GetEstimate(cell.Index, limit.Measure, limit.Statistic);
            yield return new Finding(code, FindingSeverity.Error) { Subject = limit.Text, Cell = cell.Index }
                .With("limit", limit.Limit)
                .With("value", estimate?.Value)
                .With("low", estimate?.Low)
                .With("high", estimate?.High);
        }
    }
}
