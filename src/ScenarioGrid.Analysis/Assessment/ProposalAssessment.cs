using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The effect of the preset named "proposal" on a run's status and findings.</summary>
/// <remarks>
/// Readers and CI jobs take a pass as approval of the proposal, so a run passes only if its proposal does.
/// </remarks>
internal static class ProposalAssessment
{
    /// <summary>Returns an assessment that takes the proposal into account.</summary>
    /// <remarks>The finding is an error if the proposal determines the status, and otherwise a warning.</remarks>
    public static RunAssessment Apply(RunAssessment assessment, AssessmentContext context)
    {
        // Monitors and searches evaluate parts of a sweep on purpose, so the omission does not change the status.
        if (context.Campaign.Sweep.OmitsProposal)
        {
            var omission = new Finding(FindingCode.ProposalOmitted, FindingSeverity.Warning);
            return assessment with { Findings = [.. assessment.Findings, omission] };
        }

        if (context.Campaign is not { Proposal: { } index, Limits.Count: > 0 })
        {
            return assessment;
        }

        var proposal = context.Frontier.FindProposal(context.Campaign);
        var status = proposal switch
        {
            _ when !HoldsAtShorterTick(context, index) => RunStatus.Undecided,
            { Verdict: Verdict.Fail } => RunStatus.Fail,
            { Passes: true, IsTested: false } => RunStatus.NotTested,
            { Passes: true } when IsChallenged(context, index) => RunStatus.Pass,
            _ => RunStatus.Undecided,
        };
        if (status == RunStatus.Pass && !proposal!.StressCases.Any(result => result.Fails || result.IsInconclusive))
        {
            return assessment;
        }

        var isDecisive = assessment.Status switch
        {
            RunStatus.Pass => status != RunStatus.Pass,
            RunStatus.Undecided or RunStatus.NotTested => status == RunStatus.Fail,
            _ => false,
        };
        var severity = isDecisive ? FindingSeverity.Error : FindingSeverity.Warning;
        var finding = new Finding(FindingCode.ProposalNotSupported, severity) { Cell = index };
        return assessment with
        {
            Status = isDecisive ? status : assessment.Status,
            Findings = isDecisive ? [finding, .. assessment.Findings] : [.. assessment.Findings, finding],
        };
    }

    /// <summary>Returns true unless the check of the time step failed for a cell or changed a verdict.</summary>
    private static bool HoldsAtShorterTick(AssessmentContext context, long cell) =>
        (context.Evidence.TimeStep?.Cases ?? []).Where(result => result.Cell == cell)
        .All(result => result.Error is null && result.Limits.All(limit => limit.FineVerdict == limit.Verdict));

    /// <summary>Returns true unless attackers' tactics were searched only against other cells.</summary>
    private static bool IsChallenged(AssessmentContext context, long cell)
    {
        var searched = context.Evidence.TacticSearches.Where(search => search.TacticsTried > 0).ToList();
        return searched.Count == 0 || searched.Exists(search => search.Cell == cell);
    }
}
