using ScenarioGrid.Analysis.Selection;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds a proposal that is not shown to meet the limits. The status does not depend on it.</summary>
internal sealed class ProposalRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        if (context.Campaign is not { Proposal: { } index, Limits.Count: > 0 })
        {
            return [];
        }

        var passes = context.Frontier.FindPassingProposal(context.Campaign) is { IsTested: true } cell
            && !cell.StressCases.Any(result => result.Fails);
        var holdsAtShorterTick = (context.Evidence.TimeStep?.Cases ?? []).Where(result => result.Cell == index)
            .All(result => result.Error is null && result.Limits.All(limit => limit.FineVerdict == limit.Verdict));
        var searched = context.Evidence.TacticSearches.Where(search => search.TacticsTried > 0).ToList();
        var isChallenged = searched.Count == 0 || searched.Exists(search => search.Cell == index);
        return passes && holdsAtShorterTick && isChallenged
            ? []
            : [new Finding(FindingCode.ProposalNotSupported, FindingSeverity.Warning) { Cell = index }];
    }
}
