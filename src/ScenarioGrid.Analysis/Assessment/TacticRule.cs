using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Reports what the searches of attackers' tactics found, and what they left out.</summary>
internal sealed class TacticRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        var campaign = context.Campaign;
        var attacks = campaign.Instances.Where(spec => spec.Kind.IsAttack && campaign.Limits.Count > 0).ToArray();
        var evidence = context.Evidence;
        var searches = evidence.TacticSearches.ToLookup(search => search.Cell);
        var exhausted = evidence.AttackCases.Where(result => result.Origin == AttackCaseOrigin.RoundLimit).Take(1);
        return
        [
            .. context.AssessedCells.SelectMany(DescribeFailures),
            .. context.AssessedCells.SelectMany(cell => DescribeGriefing(searches[cell.Index])),
            .. context.AssessedCells.SelectMany(cell => DescribeExclusions(cell, evidence)),
            .. exhausted.Select(_ => new Finding(FindingCode.TacticRoundsExhausted, FindingSeverity.Warning)
                .With("cells", searches.Count)),
            .. attacks.Where(attack => AttackCoverage.IsCoveredOnlyBySuccess(campaign, attack)).Select(attack =>
                new Finding(FindingCode.OnlySuccessLimited, FindingSeverity.Warning) { Subject = attack.Name }),
        ];
    }

    private static IEnumerable<Finding> DescribeFailures(EvaluatedCell cell)
    {
        var failures = cell.AttackCases
            .Where(result => result.Verdict != Verdict.Pass && result.Origin != AttackCaseOrigin.RoundLimit)
            .OrderByDescending(result => result.Verdict == Verdict.Fail)
            .DistinctBy(result => (result.Attack, result.StressCase));
        foreach (var result in failures)
        {
            var code = result switch
            {
                { Error: not null } => FindingCode.TacticError,
                { Verdict: Verdict.Fail } => FindingCode.TacticBreaksLimit,
                _ => FindingCode.TacticUndecided,
            };
            var decidesVerdict = result.StressCase is null || !cell.PassesRequiredCases;
            yield return Describe(code, decidesVerdict ? FindingSeverity.Error : FindingSeverity.Warning, result);
        }
    }

    private static IEnumerable<Finding> DescribeGriefing(IEnumerable<TacticSearchResult> searches)
    {
        foreach (var search in searches.Where(search => search.StressCase is null))
        {
            if (search.CheapestGriefing is { } griefing)
            {
                yield return Describe(FindingCode.GriefingBreaksLimit, FindingSeverity.Info, griefing)
                    .With("griefingFactor", griefing.VictimLoss / -griefing.Profit.Value);
            }
        }
    }

    private static IEnumerable<Finding> DescribeExclusions(EvaluatedCell cell, DecisionEvidence evidence) =>
        from entry in evidence.ExcludedAttacks
        where entry.Cell == cell.Index
        let finding = new Finding(FindingCode.LosingTacticExcluded, FindingSeverity.Warning)
        select (finding with { Subject = entry.Attack, Parent = entry.StressCase, Cell = entry.Cell })
            .With("profit", entry.Profit.Value)
            .With("maxLoss", entry.MaxLoss);

    private static Finding Describe(FindingCode code, FindingSeverity severity, AttackCaseResult result)
    {
        var finding = new Finding(code, severity)
        {
            Subject = result.Attack,
            Parent = result.StressCase,
            Cell = result.Cell,
        };
        return result.Error is not null
            ? finding
            : finding.With("capital", result.Capital)
                .With("profit", result.Profit.Value)
                .With("victimLoss", result.VictimLoss);
    }
}
