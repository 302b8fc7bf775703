using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The findings of the check of the time step.</summary>
internal static class TimeStepFindings
{
    /// <summary>Returns the differences between the grids. They are errors if the run is undecided.</summary>
    public static IEnumerable<Finding> Find(Campaign campaign, TimeStepCheck? check, StatusReason reason)
    {
        if (check is null)
        {
            yield break;
        }

        var severity = reason.IsUndecided() ? FindingSeverity.Error : FindingSeverity.Warning;
        foreach (var result in check.Cases)
        {
            var meetsLimits = check.Cases.Where(other => other.Cell == result.Cell)
                .All(other => other.Limits.All(limit => limit.Verdict == Verdict.Pass));
            foreach (var finding in Describe(campaign, result, meetsLimits, severity))
            {
                yield return Locate(finding, result, check.Tick);
            }
        }

        if (check.Tactic is { } tactic)
        {
            foreach (var finding in Describe(tactic, severity))
            {
                yield return Locate(finding, tactic.Case, tactic.Tick);
            }
        }
    }

    private static Finding Locate(Finding finding, CheckedCase result, double fineTick) =>
        finding.With("fineTick", fineTick) with { Cell = result.Cell, Parent = result.StressCase };

    private static IEnumerable<Finding> Describe(CheckedTactic tactic, FindingSeverity severity)
    {
        if (tactic.Case.Error is not null)
        {
            yield return new Finding(FindingCode.TimeStepNotChecked, severity);
        }

        foreach (var limit in tactic.Case.Limits.Where(limit => !limit.Confirms()))
        {
            yield return new Finding(FindingCode.TimeStepChangesTactic, severity) { Subject = tactic.Attack }
                .With("value", limit.Value)
                .With("fineValue", limit.FineValue);
        }
    }

    private static IEnumerable<Finding> Describe(
        Campaign campaign, CheckedCase result, bool meetsLimits, FindingSeverity severity)
    {
        if (result.Error is not null)
        {
            yield return new Finding(FindingCode.TimeStepNotChecked, severity);
        }

        foreach (var (limit, comparison) in campaign.Limits.Zip(result.Limits))
        {
            if (comparison.FineVerdict != comparison.Verdict)
            {
                yield return new Finding(FindingCode.TimeStepChangesVerdict, severity) { Subject = limit.Text }
                    .With("limit", limit.Limit)
                    .With("value", comparison.Value)
                    .With("fineValue", comparison.FineValue);
            }
            else if (comparison.IsUnresolved && meetsLimits)
            {
                yield return new Finding(FindingCode.TimeStepUnresolved, severity) { Subject = limit.Text };
            }
        }
    }
}
