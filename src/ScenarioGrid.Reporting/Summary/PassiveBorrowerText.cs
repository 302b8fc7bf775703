using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The sentences and tables that compare a run with its result for passive borrowers.</summary>
public static class PassiveBorrowerText
{
    /// <summary>Returns a table of objectives and limits for each cell that has a result with passive borrowers.
    /// </summary>
    public static IEnumerable<MemoTable> GetTables(ReportData data) => data.Outcome.Passive
        .Where(comparison => comparison.Passive is not null)
        .Select(comparison => new MemoTable(
            $"With passive borrowers: {data.NameCell(comparison.Assumed.Index)}, base case",
            ["Objective or limit", "Assumed behaviour", "Passive borrowers"],
            [.. GetObjectiveRows(data, comparison), .. GetLimitRows(data, comparison)]))
        .Where(table => table.Rows.Count > 0);

    /// <summary>Describes the limits and stress cases that one cell passes only with uncalibrated behaviour.</summary>
    internal static string DescribeReliance(ReportData data, IReadOnlyList<Finding> findings)
    {
        var name = data.NameCell(findings[0].Cell!.Value);
        var others = findings.Count > 1 ? $" This affects {findings.Count} results." : "";
        return $"The result of {name} relies on uncalibrated behaviour. "
            + $"With passive borrowers, it does not pass {DescribeSubject(data, findings[0])}.{others}";
    }

    /// <summary>Describes the lenders whose behaviour is not calibrated.</summary>
    internal static string DescribeLenders(IReadOnlyList<Finding> findings) =>
        $"The borrowers of {Prose.List(findings.Select(finding => Prose.Quote(finding.Subject!)))} are assumed to "
        + "defend their positions. The share that does so (responsiveShare) is not calibrated.";

    /// <summary>Describes the error of a simulation with passive borrowers.</summary>
    internal static string DescribeError(ReportData data, Finding finding)
    {
        var error = data.Outcome.Passive.First(comparison => comparison.Assumed.Index == finding.Cell).Result.Error;
        return $"With passive borrowers, {data.NameCell(finding.Cell!.Value)} could not be computed: {error}";
    }

    private static string DescribeSubject(ReportData data, Finding finding)
    {
        if (finding.Code == FindingCode.StressCaseReliesOnBehaviour)
        {
            return $"stress case \"{StressCaseText.GetPhrase(data.Campaign, finding.Subject!)}\"";
        }

        var limit = data.Campaign.Limits.First(limit => limit.Text == finding.Subject);
        var unit = data.Campaign.GetUnit(limit.Measure, limit.Statistic);
        var value = Figures.Format(finding.GetFigure("value") ?? double.NaN, unit, limit.Limit);
        return $"the limit \"{Describe(data.Campaign, limit)}\" ({value})";
    }

    private static string Describe(Campaign campaign, LimitSpec limit) =>
        $"{MeasureLabels.Get(campaign, limit.Measure, limit.Statistic)} {limit.Sign} "
        + Figures.FormatExact(limit.Limit, campaign.GetUnit(limit.Measure, limit.Statistic));

    private static IEnumerable<string[]> GetObjectiveRows(ReportData data, PassiveComparison comparison) =>
        data.Campaign.Objectives.Select((objective, i) => new[]
        {
            Prose.Capitalise(MeasureLabels.Get(data.Campaign, objective.Measure, objective.Statistic)),
            Figures.Format(comparison.Assumed.Objectives[i].Value, GetUnit(data, objective)),
            Figures.Format(comparison.Passive!.Objectives[i].Value, GetUnit(data, objective)),
        });

    private static UnitInfo GetUnit(ReportData data, ObjectiveSpec objective) =>
        data.Campaign.GetUnit(objective.Measure, objective.Statistic);

    private static IEnumerable<string[]> GetLimitRows(ReportData data, PassiveComparison comparison)
    {
        foreach (var (i, limit) in data.Campaign.Limits.Index())
        {
            var unit = data.Campaign.GetUnit(limit.Measure, limit.Statistic);
            string Format(Estimate estimate, EvaluatedCell cell) =>
                $"{Figures.Format(estimate.Value, unit, limit.Limit)} "
                + ReportData.FormatVerdict(cell.Limits[i].Verdict);

            var assumed = data.GetEstimate(comparison.Assumed.Index, limit.Measure, limit.Statistic)!.Value;
            var passive = comparison.GetEstimate(data.Campaign, limit);
            var label = Prose.Capitalise(Describe(data.Campaign, limit));
            yield return [label, Format(assumed, comparison.Assumed), Format(passive, comparison.Passive!)];
        }
    }
}
