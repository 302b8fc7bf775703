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

    /// <summary>Creates a chart of the limited measures for each recorded configuration, and one of service.</summary>
    public static IEnumerable<Chart> Create(ReportData data, Func<long, string> describe)
    {
        var limitedNames = data.Campaign.Limits.Select(limit => data.Campaign.Measures[limit.Measure].Name);
        var limited = data.Outcome.Series.Where(series => limitedNames.Contains(series.Measure)).ToList();
        var shown = limited.Count > 0 ? limited : data.Outcome.Series;
        var caption = $"Median, and the middle 50, 90 and 98% of {DiagnosticReruns.GetPathCount(data.Campaign)} paths.";
        foreach (var (index, group) in shown.GroupBy(series => series.Cell).Index())
        {
            var plots = group.Select(series => CreatePlot(data, series));
            yield return new Chart($"fan-{index}", describe(group.Key), caption, [.. plots]);
        }

        if (data.Outcome.Service is { } service)
        {
            yield return new Chart(
                "service", "Service of the whole system", caption, [CreatePlot(data, service.Series)]);
        }
    }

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
            var points = median.Select(
                (point, i) => point with { Low = series.Quantiles[level][i], High = series.Quantiles[^(level + 1)][i] });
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
        var attacks = campaign.Instances.Where(instance => instance.Time is not null).Select(attack => attack.Name);
        var names = campaign.Shocks.Select(shock => shock.Name).Concat(attacks)
            .Where(name => measure is null || campaign.NamedCases[measure.Case].Includes(name));
        var onsets = names.GroupBy(name => data.Stress.Of(name).Onset).Where(at => at.Key <= campaign.Grid.Horizon);
        return onsets.Select(at => new AxisMark(at.Key, at.First() + (at.Count() > 1 ? $" +{at.Count() - 1}" : "")));
    }
}
