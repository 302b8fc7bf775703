using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The figures and sentences that describe a completed run. They never change its verdict.</summary>
internal static class RunSummaries
{
    private const int MaxTextLength = 200;

    /// <summary>Describes a run of the current configuration.</summary>
    /// <param name="assessment">The verdict of the run and its findings.</param>
    /// <param name="state">The results of the run with the evidence for its decision.</param>
    public static RunProgress.Completed DescribeEvaluation(RunAssessment assessment, DecisionState state)
    {
        var campaign = state.Campaign;
        var summary = Summarise(assessment, state);
        var current = summary.Configurations.Single(candidate => candidate.Cell == (campaign.Current ?? 0));
        var result = state.Results.Single(candidate => candidate.Cell == current.Cell);
        LimitReading[] limits =
            [.. current.Limits.Select((worst, i) => AddMean(Read(campaign, i, worst), campaign, i, result))];
        var decisive = summary.Status == RunStatus.Fail ? Verdict.Fail : Verdict.Undecided;
        var problems = limits.Where(limit => limit.Verdict == decisive).Select(Describe);
        var reasons = summary.Status switch
        {
            RunStatus.Pass => ["the current configuration meets every limit"],
            RunStatus.Fail => problems,
            _ => ListOpen(summary).Concat(problems),
        };
        var texts = reasons.DefaultIfEmpty(ReadingText.Describe(current.Reason))
            .Concat(campaign.Adjustments.Select(adjustment => adjustment.Text));
        var warnings = summary.Findings.Where(finding => IsWarning(finding, summary.Status));
        return new RunProgress.Completed(summary.Reason, string.Join("; ", texts), limits)
        {
            Warnings = [.. warnings.Select(finding => finding.ToString()).Distinct()],
        };
    }

    /// <summary>Describes the limits on exact figures, given the reading of each by its index.</summary>
    public static RunProgress.Completed DescribeExactLimits(
        Campaign campaign, StatusReason reason, IEnumerable<KeyValuePair<int, Reading>> readings)
    {
        LimitReading[] limits = [.. readings.Select(reading => Read(campaign, reading.Key, reading.Value))];
        var breaches = limits.Where(limit => limit.Verdict == Verdict.Fail).Select(Describe);
        var otherwise = limits is [] ? "no limit is on an exact figure" : "the exact figures meet their limits";
        return new RunProgress.Completed(reason, string.Join("; ", breaches.DefaultIfEmpty(otherwise)), limits);
    }

    /// <summary>Describes the recommendation of a sweep.</summary>
    public static string DescribeRecommendation(RunAssessment assessment, DecisionState state)
    {
        var summary = Summarise(assessment, state);
        var ranges = summary.Findings.Where(finding => finding.Code == FindingCode.NarrowSweep);
        var caveats = ListOpen(summary).Concat(ranges.Select(finding => $"not tested: {finding.Text}"));
        return string.Join("; ", caveats.Prepend(new SummaryScreen(summary).Title));
    }

    private static RunSummary Summarise(RunAssessment assessment, DecisionState state)
    {
        var unnamed = new Provenance("", "", "", "", "");
        var outcome = new RunOutcome(state.Campaign, state.Grid, state.Results, state.Frontier, assessment, unnamed);
        return new ReportData(outcome with { Evidence = state.Evidence }).Summarise();
    }

    private static IEnumerable<string> ListOpen(RunSummary summary) => summary.Findings
        .Where(finding => finding.Topic == FindingTopic.Open).Select(f => SettingLabels.ToLowerCase(f.Text)).Distinct();

    /// <summary>Selects the findings on the verdict and the inputs, for a reader who sees no report.</summary>
    private static bool IsWarning(LabelledFinding finding, RunStatus status) => finding switch
    {
        // More paths do not cure a breach, and a monitor cannot resume a run.
        { Code: FindingCode.InputWarning } => finding.Subject != "PATHS" || status != RunStatus.Fail,
        { Code: FindingCode.MorePaths } => false,
        { Code: FindingCode.PegFailure or FindingCode.TacticsNotSearched } => true,
        { Code: FindingCode.GriefingBreaksLimit or FindingCode.GriefingUnderStress } => true,
        _ => finding.Topic is FindingTopic.Open or FindingTopic.Warning or FindingTopic.Assumed,
    };

    private static LimitReading Read(Campaign campaign, int index, Reading worst)
    {
        var limit = campaign.Limits[index];
        var isStated = worst is { StressCase: null, Source: ReadingSource.Simulation or ReadingSource.Exact };
        var unit = campaign.GetUnit(limit.Measure, limit.Statistic);
        var measure = $"{campaign.Measures[limit.Measure].Name}.{limit.Statistic}";
        var symbol = unit.IsCompatibleWith(Fraction.Info) ? "fraction" : unit.Symbol;
        var text = MonitorRules.Shorten(limit.Text, MaxTextLength);
        var reading =
            new LimitReading(text, measure, limit.Symbol, limit.Limit, symbol, worst.Mark ?? Verdict.Undecided)
        {
            Label = MeasureLabels.Get(campaign, limit.Measure, limit.Statistic),
            NamedCase = MeasureLabels.FindCase(campaign, limit.Measure),
            Case = isStated ? null : MonitorRules.Shorten(ReadingText.NameCase(worst), MaxTextLength),
        };
        return reading with
        {
            Value = ToFinite(worst.Value),
            Low = ToFinite(worst.Low),
            High = ToFinite(worst.High),
            ValueText = Figures.Format(worst.Value, unit, limit.Limit),
            LimitText = Figures.FormatExact(limit.Limit, unit),
        };
    }

    private static LimitReading AddMean(LimitReading reading, Campaign campaign, int index, CellResult result)
    {
        var limit = campaign.Limits[index];
        var mean = result.At(limit.Measure, campaign.Statistics.ToList().IndexOf("mean"), campaign.Statistics.Count);
        var unit = campaign.GetUnit(limit.Measure, "mean");
        return limit.Estimator.LimitTest == LimitTest.EventCount && double.IsFinite(mean.Value)
            ? reading with { Mean = mean.Value, MeanText = Figures.Format(mean.Value, unit) }
            : reading;
    }

    private static string Describe(LimitReading limit)
    {
        var place = limit.Case is null ? "" : $" ({SettingLabels.ToLowerCase(limit.Case)})";
        var outcome = limit.Verdict == Verdict.Fail ? "which breaches" : "which is too uncertain to pass";
        return $"{limit.Measure} is {limit.ValueText}{place}, {outcome} the limit {limit.Comparison} {limit.LimitText}";
    }

    private static double? ToFinite(double value) => double.IsFinite(value) ? value : null;
}
