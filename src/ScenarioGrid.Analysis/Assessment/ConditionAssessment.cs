using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The effect of assumed inputs on a run's status. They can withhold a pass, but cause no failure.</summary>
internal static class ConditionAssessment
{
    /// <summary>Returns an assessment that is conditional if its pass rests on assumptions or placeholders.</summary>
    public static RunAssessment Apply(RunAssessment assessment, AssessmentContext context)
    {
        var wouldPass = assessment.Status == RunStatus.Pass;
        var severity = wouldPass ? FindingSeverity.Error : FindingSeverity.Warning;
        var findings = context.AssessedCells.Where(cell => cell.IsConditional)
            .Select(cell => Describe(context, cell.Assumptions!, severity))
            .Concat(context.Campaign.IsDraft ? [new Finding(FindingCode.Draft, severity)] : [])
            .ToList();
        return assessment with
        {
            Status = wouldPass && findings.Count > 0 ? RunStatus.Conditional : assessment.Status,
            Findings = [.. assessment.Findings, .. findings],
        };
    }

    private static Finding Describe(AssessmentContext context, AssumptionCheck check, FindingSeverity severity)
    {
        var finding = new Finding(FindingCode.HoldsOnlyWhile, severity)
        {
            Subject = check.Condition?.Input.Key,
            Parent = check.Error is null ? context.Campaign.Limits[check.Limit].Text : null,
            Cell = check.Cell,
        };
        return finding.With("assumed", check.Condition?.Input.Value)
            .With("breakEven", check.Condition?.BreakEven)
            .With("value", check.Value);
    }
}
