using System.Text.Json;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The findings about the preset named "proposal".</summary>
internal static class ProposalAssessment
{
    /// <summary>Returns an assessment with the changes that the run does not test.</summary>
    public static RunAssessment Apply(RunAssessment assessment, AssessmentContext context)
    {
        // Searches evaluate parts of a sweep on purpose, so the omission does not change the status.
        if (context.Campaign.Sweep.OmitsProposal)
        {
            var omission = new Finding(FindingCode.ProposalOmitted, FindingSeverity.Warning);
            return assessment with { Findings = [.. assessment.Findings, omission] };
        }

        if (context.Reported is not { Change: { } check } cell)
        {
            return assessment;
        }

        Finding Describe(UntestedChange change) => new(FindingCode.ChangeNotTested, FindingSeverity.Error)
        {
            Subject = change.Axis is { } axis ? context.Grid.Axes[axis].Name : null,
            Parent = JsonNamingPolicy.KebabCaseLower.ConvertName(change.Reason.ToString()),
            Cell = cell.Index,
        };

        // These two answers do not rest on the verdict of a limit, so the time step cannot unsettle them.
        var status = cell.GetStatus();
        var stands = cell.IsRiskReduction || (status == RunStatus.NotTested && check.Untested.Count > 0);
        var isRestored = stands && assessment is { JudgesProposal: true, Status: RunStatus.Undecided };
        return assessment with
        {
            Status = isRestored ? status : assessment.Status,
            Findings = [.. check.Untested.Select(Describe), .. assessment.Findings],
        };
    }

    /// <summary>Turns an error into a warning if it is no reason against the proposal.</summary>
    public static Finding SetSeverity(Finding finding, AssessmentContext context) =>
        context.Frontier.Recommendation is { IsProposal: true, Cell: var proposal }
        && finding is { Severity: FindingSeverity.Error, Cell: { } cell }
        && (cell != proposal.Index || proposal.IsRiskReduction)
            ? finding with { Severity = FindingSeverity.Warning }
            : finding;
}
