using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The effect of assumed inputs on a run's status. They can withhold a pass, but cause no failure.</summary>
internal static class ConditionAssessment
{
    /// <summary>Returns an assessment that is conditional if its pass rests on something that is not known.</summary>
    public static RunAssessment Apply(RunAssessment assessment, AssessmentContext context)
    {
        var wouldPass = assessment.Status == RunStatus.Pass;
        var severity = wouldPass ? FindingSeverity.Error : FindingSeverity.Warning;
        var findings = FindConditions(context).Select(finding => finding with { Severity = severity }).ToList();

        // A reduction of risk need not meet the limits, so only a draft withholds its pass.
        var isReduction = context.Reported is { IsRiskReduction: true };
        var isConditional = isReduction ? context.Campaign.IsDraft : findings.Count > 0;
        return assessment with
        {
            Status = wouldPass && isConditional ? RunStatus.Conditional : assessment.Status,
            Findings = [.. assessment.Findings, .. findings],
        };
    }

    /// <summary>Returns the conditions, with the one that matters most to the reader first.</summary>
    private static List<Finding> FindConditions(AssessmentContext context)
    {
        var conditional = context.AssessedCells.Reverse().Where(cell => cell.IsConditional);
        List<Finding> findings = [.. conditional.Select(cell => Describe(context, cell.Assumptions!))];
        findings.AddRange(PeakBadDebtRule.Apply(context));

        // A team cannot choose among circumstances, such as the sizes of a shock, so the mildest cannot supply a pass.
        if (context is { Current: null, Frontier.Recommendation: null, Reported.Passes: true }
            && context.Frontier.Cells.Any(cell => !cell.Passes || !cell.IsTested || cell.IsConditional))
        {
            findings.Add(new Finding(FindingCode.HoldsOnlyWhile, FindingSeverity.Warning));
        }

        return context.Campaign.IsDraft ? [.. findings, new(FindingCode.Draft, FindingSeverity.Warning)] : findings;
    }

    private static Finding Describe(AssessmentContext context, AssumptionCheck check)
    {
        var finding = new Finding(FindingCode.HoldsOnlyWhile, FindingSeverity.Warning)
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
