using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The effect of the check of the time step on a run's status and findings.</summary>
internal static class TimeStepAssessment
{
    /// <summary>Returns an assessment that takes the check into account.</summary>
    /// <remarks>
    /// The status becomes undecided if a limit's verdict changes or a case could not be checked. A run still fails if
    /// the deciding configuration fails a limit on both grids.
    /// </remarks>
    public static RunAssessment Apply(RunAssessment assessment, Campaign campaign, TimeStepCheck check)
    {
        var judgedCell = assessment.JudgesProposal ? campaign.Proposal : campaign.Current;
        var decidingCell = judgedCell ?? check.Cases.Select(c => c.Cell).FirstOrDefault();
        var failsOnBothGrids = check.Cases.Where(c => c.Cell == decidingCell).Any(FailsOnBothGrids);
        var canChange = assessment.Status is RunStatus.Pass or RunStatus.NotTested or RunStatus.Undecided
            || (assessment.Status == RunStatus.Fail && !failsOnBothGrids);
        var severity = canChange ? FindingSeverity.Error : FindingSeverity.Warning;
        Finding[] findings = [.. check.Cases.SelectMany(c => GetFindings(campaign, c, severity)
            .Select(finding => finding.With("fineTick", check.Tick) with { Cell = c.Cell, Parent = c.StressCase }))];

        var tacticSeverity = assessment.Status == RunStatus.Pass ? FindingSeverity.Error : FindingSeverity.Warning;
        findings = [.. findings, .. GetTacticFindings(check.Tactic, tacticSeverity)];

        // A fault on the finer grid is no evidence against a failure.
        var isUndecided = findings.Any(finding => finding.Severity == FindingSeverity.Error
            && (assessment.Status != RunStatus.Fail || finding.Code == FindingCode.TimeStepChangesVerdict));
        var currentChanges = isUndecided && assessment.Current is not null && findings.Any(
            finding => finding.Severity == FindingSeverity.Error && finding.Cell == campaign.Current);
        return assessment with
        {
            Status = isUndecided ? RunStatus.Undecided : assessment.Status,
            Current = currentChanges ? Verdict.Undecided : assessment.Current,
            Findings = [.. findings, .. assessment.Findings],
            TimeStep = check,
        };
    }

    private static bool FailsOnBothGrids(CheckedCase result) =>
        result.Limits.Any(limit => limit is { Verdict: Verdict.Fail, FineVerdict: Verdict.Fail });

    /// <summary>Returns a finding if a tactic meets a limit on its own grid, but not on the finer one.</summary>
    private static IEnumerable<Finding> GetTacticFindings(CheckedTactic? tactic, FindingSeverity severity)
    {
        foreach (var limit in tactic?.Case.Limits.Where(limit => limit.FineVerdict != Verdict.Pass) ?? [])
        {
            var finding = new Finding(FindingCode.TimeStepChangesTactic, severity)
            {
                Subject = tactic!.Attack,
                Parent = tactic.Case.StressCase,
                Cell = tactic.Case.Cell,
            };
            yield return finding.With("value", limit.Value)
                .With("fineValue", limit.FineValue)
                .With("fineTick", tactic.Tick);
        }
    }

    private static IEnumerable<Finding> GetFindings(Campaign campaign, CheckedCase result, FindingSeverity severity)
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
            else if (comparison.IsUnresolved && !FailsOnBothGrids(result))
            {
                yield return new Finding(FindingCode.TimeStepUnresolved, FindingSeverity.Warning)
                {
                    Subject = limit.Text,
                };
            }
        }
    }
}
