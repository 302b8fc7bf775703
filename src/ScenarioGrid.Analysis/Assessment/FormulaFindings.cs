using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.PassChecks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Kernel.Components;
using static ScenarioGrid.Analysis.Assessment.Caveats;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The findings that say which figures come from the campaign's own formulas.</summary>
internal static class FormulaFindings
{
    /// <summary>Returns one finding for each rule, and those on how far the rules were followed.</summary>
    /// <param name="context">The run.</param>
    /// <param name="cell">The described configuration, or null.</param>
    public static IEnumerable<Finding> List(AssessmentContext context, EvaluatedCell? cell)
    {
        var campaign = context.Campaign;
        var rules = campaign.Instances.Where(instance => instance.Kind.Program is not null).ToList();
        var results = context.Evidence.Checks.Where(check => check.Cell == cell?.Index)
            .SelectMany(check => check.Results).Where(check => check.Check == PassCheck.Horizon).ToList();
        var holds = results.Count > 0 && results.TrueForAll(r => r.Outcome is CaseOutcome.Holds or CaseOutcome.Covered);
        if (rules.Count == 0 || !holds)
        {
            return rules.Select(rule => Note(FindingCode.OwnFormulas, rule.Name));
        }

        var request = new CaseRequest([.. cell!.Settings, .. campaign.StressCases.BaseValues], campaign.Paths);
        var wait = Continuation.CreateLongest(campaign, request).Horizon - campaign.Grid.Horizon;
        var findings = rules.ConvertAll(rule => Note(FindingCode.OwnFormulas, rule.Name).With("wait", wait));

        // Such a figure would breach any limit in the end, so its growth without stress is not counted.
        var accruing = results.SelectMany(check => check.AccruingLimits).Distinct().Select(i => campaign.Limits[i])
            .Where(limit => ConcernsRule(campaign, limit));
        findings.AddRange(accruing.Select(l => Note(FindingCode.RuleAccrues, campaign.Measures[l.Measure].BaseName)));

        var hasMarkets = campaign.Instances.Any(spec => spec.Kind.Family == Family.Markets);
        var running = RuleTerms.FindUnfinished(campaign, cell.Settings).Where(_ => hasMarkets);
        findings.AddRange(running.Select(term => Note(FindingCode.RuleInCalmMarkets, term.Rule.Name)));
        findings.AddRange(wait < Tick.SecondsPerYear ? [Note(FindingCode.ShortRuleWait).With("wait", wait)] : []);
        return findings;
    }

    private static bool ConcernsRule(Campaign campaign, LimitSpec limit) =>
        campaign.GetTerms(limit).Any(term =>
            campaign.Instances[campaign.Measures[term].Instance].Kind.Program is not null);
}
