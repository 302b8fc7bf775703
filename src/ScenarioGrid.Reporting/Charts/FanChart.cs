using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>Fan charts, which show the quantiles of a measure over time and mark the shocks.</summary>
internal static class FanChart
{
    /// <summary>The index of the median in <see cref="CellSeries.Levels"/>.</summary>
    private const int Median = 3;

    private static readonly string[] Bands = ["1 to 99%", "5 to 95%", "25 to 75%"];

    /// <summary>Creates the chart of a configuration, or returns null if nothing was recorded for it.</summary>
    /// <remarks>It shows the measures that have a limit or, if none of those was recorded, all.</remarks>
    public static Chart? Create(ReportData data, long cell, string title)
    {
        // An exact figure is not simulated, so its series is zero whatever its value.
        var exact = data.Campaign.Measures.Where(measure => measure.IsExact).Select(measure => measure.Name);
        var recorded = data.Outcome.Series.Where(s => s.Cell == cell && !exact.Contains(s.Measure)).ToList();
        var limitedNames = data.Campaign.Limits.Select(limit => data.Campaign.Measures[limit.Measure].Name);
        var limited = recorded.FindAll(series => limitedNames.Contains(series.Measure));
        var changingFirst = (limited.Count > 0 ? limited : recorded)
            .OrderBy(s => s.Quantiles[^1].Distinct().Count() == 1);
        var plots = changingFirst.Select(series => CreatePlot(data, series));
        var note = changingFirst.Any(JumpsAtEnd) ? " A jump at the end is an amount booked only at the horizon." : "";
        return recorded.Count == 0 ? null : new Chart($"over-time-{cell}", title, GetCaption(data) + note, [.. plots]);
    }

    /// <summary>Creates the chart of the service level, or returns null if it was not recorded.</summary>
    public static Chart? CreateService(ReportData data) => data.Outcome.Service is { } service
        ? new Chart(
            "service", ServiceText.GetTitle(data.Campaign), GetCaption(data), [CreatePlot(data, service.Series)])
        : null;

    /// <summary>Returns true if the last step is larger than every value before it.</summary>
    private static bool JumpsAtEnd(CellSeries series) =>
        series.Quantiles[^1] is [.., var before, var last] values && last - before > values.SkipLast(1).Max(Math.Abs);

    private static string GetCaption(ReportData data) =>
        $"Median, and the middle 50, 90 and 98% of {DiagnosticReruns.GetPathCount(data.Campaign)} paths.";

    private static CartesianPlot CreatePlot(ReportData data, CellSeries series)
    {
        var campaign = data.Campaign;
        var index = campaign.IndexOfMeasure(series.Measure);
        var measure = index < 0 ? null : campaign.Measures[index];
        var name = measure is null ? "Service level" : Prose.Capitalise(MeasureLabels.Get(campaign, index));

        // All configurations share the scale of a measure, so that charts side by side can be compared.
        var peers = data.Outcome.Series.Where(other => other.Measure == series.Measure).Append(series);
        var max = peers.SelectMany(peer => peer.Quantiles[^1]).Where(double.IsFinite).DefaultIfEmpty().Max();
        var y = ChartAxis.Create(name, measure?.Port.Unit ?? Fraction.Info, [max]) with { Max = max > 0 ? max : null };

        ChartPoint[] median = [.. series.Seconds.Zip(series.Quantiles[Median], (x, value) => new ChartPoint(x, value))];
        ChartSeries CreateBand(string label, int level)
        {
            var points = median.Select((point, i) =>
                point with { Low = series.Quantiles[level][i], High = series.Quantiles[^(level + 1)][i] });
            return new ChartSeries(label, SeriesStyle.Band, ChartColour.Accent, [.. points]);
        }

        ChartSeries[] all = [new("Median", SeriesStyle.Line, ChartColour.Accent, median), .. Bands.Select(CreateBand)];
        return new CartesianPlot(ChartAxis.FromHorizon(campaign.Grid.Horizon), y, all)
        {
            Name = name,
            Marks = [.. ListOnsets(data, measure)],
        };
    }

    /// <summary>Returns the starts of the shocks and attacks in the named case of a measure.</summary>
    private static IEnumerable<AxisMark> ListOnsets(ReportData data, MeasureSpec? measure)
    {
        var campaign = data.Campaign;
        var cases = measure is null ? campaign.NamedCases : [campaign.NamedCases[measure.Case]];
        var attacks = campaign.Instances.Where(instance => instance.Time is not null).Select(attack => attack.Name);
        var names = campaign.Shocks.Select(shock => shock.Name).Concat(attacks)
            .Where(name => cases.All(named => named.Includes(name)));
        var onsets = names.GroupBy(name => data.Stress.Of(name).Onset).Where(at => at.Key <= campaign.Grid.Horizon);
        return onsets.Select(at => new AxisMark(at.Key, at.First() + (at.Count() > 1 ? $" +{at.Count() - 1}" : "")));
    }
}
