using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>The findings that say which figures come from the campaign's own formulas.</summary>
internal static class RuleCaveats
{
    /// <summary>Returns one finding for each rule, and one more if they were followed for less than a year.</summary>
    /// <param name="data">The run.</param>
    /// <param name="cell">The reported configuration, or null.</param>
    public static IEnumerable<LabelledFinding> List(ReportData data, EvaluatedCell? cell)
    {
        var rules = data.Campaign.Instances.Where(instance => instance.Kind.Program is not null).ToList();
        var wait = rules.Count > 0 && cell is not null ? FindWait(data, cell) : null;
        foreach (var rule in rules)
        {
            const string Detail =
                "The units of these formulas are checked, but not whether they describe the protocol.";
            var text = Describe(rule, wait);
            yield return LabelledFinding.Caveat(FindingCode.OwnFormulas, FindingTopic.OwnFormulas, text, Detail)
                .About(rule.Name).With("wait", wait);
        }

        // Such a figure would breach any limit in the end, so its growth without stress is not counted.
        var accruing =
            wait is null ? [] : ListResults(data, cell!).SelectMany(check => check.AccruingLimits).Distinct();
        var accruingLimits = accruing.Select(index => data.Campaign.Limits[index]);
        foreach (var limit in accruingLimits.Where(limit => ConcernsRule(data.Campaign, limit)))
        {
            var name = data.Campaign.Measures[limit.Measure].BaseName;
            var text = $"{name} after the horizon, since it also worsens without stress";
            yield return LabelledFinding.Caveat(FindingCode.RuleAccrues, FindingTopic.NotTested, text).About(name);
        }

        // An expiry or a delay can meet a price that only a longer horizon would move.
        var hasMarkets = wait is not null && data.Campaign.Instances.Any(spec => spec.Kind.Family == Family.Markets);
        foreach (var rule in rules.Where(rule => hasMarkets && OutlastsHorizon(data, cell!, rule)))
        {
            var text = $"Price moves after the horizon, while the terms of {rule.Name} still run";
            yield return LabelledFinding.Caveat(
                FindingCode.RuleInCalmMarkets, FindingTopic.NotTested, text, "Markets are calm in that time.",
                "Lengthen the horizon to include them.").About(rule.Name);
        }

        if (wait is < Tick.SecondsPerYear and { } seconds)
        {
            yield return LabelledFinding.Caveat(
                FindingCode.ShortRuleWait, FindingTopic.NotTested, $"Later losses after {Format(seconds)}",
                "A longer wait would take too many steps.", "Raise \"every\" to follow the rules for longer.")
                .With("wait", wait);
        }
    }

    /// <summary>Returns true if a rule is connected to others, and has a duration beyond the horizon.</summary>
    private static bool OutlastsHorizon(ReportData data, EvaluatedCell cell, InstanceSpec rule)
    {
        var values = new ScenarioInputs(data.Campaign, cell.Settings).GetValues(rule.Name, rule.Kind, rule.Values);
        var durations = rule.Kind.Parameters.Zip(values).Where(pair => pair.First.Unit == Second.Info);
        return rule.Kind.Program is { Reads.Length: > 0 } or { Driven.Length: > 0 }
            && durations.Any(pair => pair.Second > data.Campaign.Grid.Horizon);
    }

    private static bool ConcernsRule(Campaign campaign, LimitSpec limit) =>
        campaign.GetTerms(limit).Any(term =>
            campaign.Instances[campaign.Measures[term].Instance].Kind.Program is not null);

    private static List<CaseCheck> ListResults(ReportData data, EvaluatedCell cell) =>
    [
        .. data.Outcome.Evidence.Checks.Where(check => check.Cell == cell.Index).SelectMany(check => check.Results)
            .Where(check => check.Check == PassCheck.Horizon),
    ];

    /// <summary>Returns the seconds for which the rules were followed without a breach, or null.</summary>
    private static double? FindWait(ReportData data, EvaluatedCell cell)
    {
        var campaign = data.Campaign;
        var results = ListResults(data, cell);
        if (results.Count == 0
            || results.Exists(check => check.Outcome is not (CaseOutcome.Holds or CaseOutcome.Covered)))
        {
            return null;
        }

        var request = new CaseRequest([.. cell.Settings, .. campaign.StressCases.BaseValues], campaign.Paths);
        return Continuation.CreateLongest(campaign, request).Horizon - campaign.Grid.Horizon;
    }

    private static string Describe(InstanceSpec rule, double? wait)
    {
        var measures = rule.Kind.Ports.Where(port => port.Aggregation != Aggregation.None).ToList();
        var driven = rule.Kind.Program!.Driven;
        string?[] effects =
        [
            measures.Count > 0 ? $"gives {Prose.List(measures.Select(port => port.Name))}" : null,
            driven.Length > 0 ? $"drives {Prose.List(driven.Select(link => link.Name))}" : null,
            wait is { } seconds ? $"tested for {Format(seconds)} more in calm markets" : null,
        ];
        return $"{rule.Name} {string.Join("; ", effects.OfType<string>())}";
    }

    /// <summary>Rounds a wait down, so that it promises no more than was tested.</summary>
    private static string Format(double seconds)
    {
        var unit = seconds < 2 * TimeSpan.SecondsPerDay ? TimeSpan.SecondsPerMinute : TimeSpan.SecondsPerDay;
        return Prose.Duration(Math.Floor(seconds / unit) * unit);
    }
}
