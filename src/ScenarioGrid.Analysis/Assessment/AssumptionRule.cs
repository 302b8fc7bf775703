using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds the verdicts that depend on one default, according to the screening of assumptions.</summary>
internal sealed class AssumptionRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        var campaign = context.Campaign;
        foreach (var effect in context.Evidence.Assumptions?.Effects ?? [])
        {
            var passes = context.Frontier.Cells.Any(cell => cell.Index == effect.Cell && cell.Passes);
            var finding = effect switch
            {
                { OverturnsVerdict: true, VerdictAfter: Verdict.Fail } =>
                    new Finding(FindingCode.AssumptionOverturnsPass, FindingSeverity.Warning),
                { OverturnsVerdict: true } => new Finding(FindingCode.AssumptionOverturnsFailure, FindingSeverity.Info),
                { WeakensPass: true } when passes => new(FindingCode.AssumptionWeakensPass, FindingSeverity.Warning),
                _ => null,
            };
            if (finding is not null)
            {
                var limit = campaign.Limits[effect.Criterion - campaign.Objectives.Count];
                yield return Describe(finding, effect, limit);
            }
        }

        foreach (var input in context.Evidence.Assumptions?.Untested ?? [])
        {
            var finding = new Finding(FindingCode.AssumptionNotTested, FindingSeverity.Warning) { Subject = input.Key };
            yield return finding.With("tried", input.Value);
        }
    }

    private static Finding Describe(Finding finding, AssumptionEffect effect, LimitSpec limit)
    {
        var named = finding with
        {
            Subject = $"{effect.Owner}.{effect.Parameter}",
            Parent = limit.Text,
            Cell = effect.Cell,
        };
        return named.With("default", effect.Value)
            .With("tried", effect.TriedValue)
            .With("limit", limit.Limit)
            .With("value", effect.After.Value)
            .With("low", effect.After.Low)
            .With("high", effect.After.High);
    }
}
