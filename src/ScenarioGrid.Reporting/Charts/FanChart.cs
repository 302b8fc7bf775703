using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>A fan chart, which shows the quantiles of a measure over time and marks the shocks.</summary>
internal static class FanChart
{
    /// <summary>Start times that are closer than this share of the horizon share one label.</summary>
    private const double OnsetGap = 0.05;

    /// <summary>The index of the median in <see cref="CellSeries.Levels"/>.</summary>
    private const int MedianIndex = 3;

    private static readonly QuantileBand[] Bands =
    [
        new(Low: 0, High: 6, "1\u201399 %", Opacity: 0.16),
        new(Low: 1, High: 5, "5\u201395 %", Opacity: 0.22),
        new(Low: 2, High: 4, "25\u201375 %", Opacity: 0.34),
    ];

    /// <summary>Creates one chart per cell that has series. Constant measures are listed in a note instead.</summary>
    public static IEnumerable<Chart> Create(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        var constant = data.Outcome.Series.GroupBy(s => s.Measure)
            .Where(g => g.SelectMany(s => s.Quantiles).SelectMany(q => q).Distinct().Take(2).Count() < 2)
            .Select(g => g.First()).ToList();
        var charts = data.Outcome.Series.Where(s => constant.TrueForAll(o => o.Measure != s.Measure))
            .GroupBy(s => s.Cell)
            .Select((group, i) => CreateChart(data, group.Key, [.. group], i, constant));
        return data.Outcome.Service is { } curve ? charts.Append(CreateServiceChart(data, curve)) : charts;
    }

    private static Chart CreateServiceChart(ReportData data, ServiceCurve curve) =>
        CreateChart(data, curve.Series.Cell, [curve.Series], position: 0, constant: []) with
        {
            Id = "fan-service", Title = "Service of the whole system", About = ServiceText.Describe(curve),
        };

    private static Chart CreateChart(
        ReportData data, long cell, CellSeries[] series, int position, List<CellSeries> constant)
    {
        var horizon = data.Campaign.Grid.Horizon;
        var time = DisplayUnit.Choose(Second.Info, [horizon]);
        var constantTexts = constant.Select(s => $"{GetLabel(data, s)} {FormatConstant(data, s)}");
        var isChosen = data.Recommendation?.Cell.Index == cell;
        return new Chart
        {
            Id = $"fan-{position}",
            Title = $"{(isChosen ? Prose.Capitalise(data.ChoiceName) : "For comparison")}: cell {cell}",
            About = $"{data.FormatSettings(data.Outcome.Grid.Settings(cell))}. Quantiles over "
                + $"{DiagnosticReruns.GetPathCount(data.Campaign)} paths at each time: "
                + "median, and the bands that hold the middle 50, 90 and 98 % of the paths.",
            Option = CreateOption(data, time, horizon),
            Pickers = [new Picker("Measure", [.. series.Select(s => ChartOptions.Shorten(GetLabel(data, s)))])],
            Patches = series.Select((s, i) => (Key: $"{i}", Patch: Patch(data, s, time)))
                .ToDictionary(p => p.Key, p => p.Patch),
            Table = "columns",
            Head = [$"time ({time.Name})", "1 %", "99 %", "5 %", "95 %", "25 %", "75 %", "median"],
            Notes =
            [
                .. Onsets(data).Select(o => $"{o.Number} {o.Name} at {Prose.Duration(o.Seconds)}"),
                .. constant.Count == 0 ? Array.Empty<string>() : [$"unchanged: {string.Join(", ", constantTexts)}"],
            ],
            Height = 340,
        };
    }

    private static string FormatConstant(ReportData data, CellSeries series)
    {
        var measure = data.Campaign.IndexOfMeasure(series.Measure);
        var unit = measure >= 0 ? data.Campaign.Measures[measure].Port.Unit : Fraction.Info;
        return Figures.Format(series.Quantiles[0][0], unit);
    }

    private static string GetLabel(ReportData data, CellSeries series) =>
        data.Campaign.IndexOfMeasure(series.Measure) is >= 0 and var measure
            ? MeasureLabels.Get(data.Campaign, measure) : series.Measure;

    private static object CreateOption(ReportData data, DisplayUnit time, double horizon)
    {
        var axis = ChartOptions.ValueAxis($"time ({time.Name})", scale: false, isHorizontal: true);
        axis["max"] = time.Convert(horizon);
        axis["splitLine"] = new { show = false };
        axis["axisLine"] = new { lineStyle = new { color = ChartOptions.Color("line") }, onZero = false };
        return new
        {
            animation = false,
            textStyle = ChartOptions.TextStyle,
            tooltip = ChartOptions.CreateTooltip("fan", "axis"),
            legend = ChartOptions.Legend(["median", .. Bands.Reverse().Select(b => b.Name)]),
            grid = ChartOptions.Grid(top: 54),
            xAxis = axis,
            yAxis = ChartOptions.ValueAxis(null),
            series = Bands.Select(b => Band(b.Name, b.Opacity)).Append(Median(data, time, horizon)).ToArray(),
        };
    }

    private static object Patch(ReportData data, CellSeries series, DisplayUnit time)
    {
        var measure = data.Campaign.IndexOfMeasure(series.Measure);
        // All cells share the scale of a measure, so that charts side by side can be compared.
        double[] values = [.. data.Outcome.Series.Where(s => s.Measure == series.Measure).DefaultIfEmpty(series)
            .SelectMany(s => s.Quantiles).SelectMany(q => q).Where(double.IsFinite).DefaultIfEmpty(0)];
        var unit = DisplayUnit.Choose(measure < 0 ? Fraction.Info : data.Campaign.Measures[measure].Port.Unit, values);
        double?[] At(int point, params int[] levels) =>
            [time.Convert(series.Seconds[point]), .. levels.Select(l => unit.Convert(series.Quantiles[l][point]))];
        var (low, high, step) =
            ChartOptions.ChooseScale(unit.Convert(values.Min())!.Value, unit.Convert(values.Max())!.Value);
        var points = Enumerable.Range(0, series.Seconds.Length).ToArray();
        var bands = Bands.Select(b => (object)new { data = points.Select(p => At(p, b.Low, b.High)).ToArray() });
        var name = unit.Label(ChartOptions.Shorten(GetLabel(data, series)));
        return new
        {
            yAxis = new { name, min = low, max = high, interval = step },
            series = bands.Append(new { data = points.Select(p => At(p, MedianIndex)).ToArray() }).ToArray(),
        };
    }

    private static object Band(string name, double opacity) => new
    {
        type = "custom",
        name,
        renderItem = ChartOptions.Render("band"),
        itemStyle = new { color = ChartOptions.Color("accent"), opacity },
        encode = new { x = 0, y = new[] { 1, 2 } },
        clip = true,
        silent = true,
        z = 2,
    };

    private static object Median(ReportData data, DisplayUnit time, double horizon) => new
    {
        type = "line",
        name = "median",
        showSymbol = false,
        itemStyle = new { color = ChartOptions.Color("accent") },
        lineStyle = new { color = ChartOptions.Color("accent"), width = 2 },
        z = 4,
        markLine = MarkLine(Onsets(data), time, horizon),
    };

    /// <summary>Creates the vertical lines that mark events. Their numbers are optional.</summary>
    internal static object MarkLine(
        IReadOnlyList<Onset> onsets, DisplayUnit time, double horizon, bool isNumbered = true) => new
    {
        silent = true,
        symbol = "none",
        lineStyle = new { color = ChartOptions.Color("choice"), type = "dashed", width = 1 },
        label = new { color = ChartOptions.Color("choice"), fontSize = 12, fontWeight = "bold", distance = 4 },
        data = Marks(onsets, time, horizon, isNumbered),
    };

    /// <summary>Creates one line per start time. Labels that would overlap are merged, as in "2-4".</summary>
    private static object[] Marks(IReadOnlyList<Onset> onsets, DisplayUnit time, double horizon, bool isNumbered)
    {
        var marks = new List<object>();
        for (var i = 0; i < onsets.Count;)
        {
            var first = i;
            while (i < onsets.Count && onsets[i].Seconds - onsets[first].Seconds <= OnsetGap * horizon)
            {
                i++;
            }

            var label = i - first == 1
                ? $"{onsets[first].Number}"
                : $"{onsets[first].Number}\u2013{onsets[i - 1].Number}";
            var startTimes = onsets.Skip(first).Take(i - first).Select(o => o.Seconds).Distinct();
            marks.AddRange(startTimes.Select((p, k) => new
            {
                xAxis = time.Convert(p),
                label = new { show = isNumbered && k == 0, formatter = label },
            }));
        }

        return [.. marks];
    }

    /// <summary>Numbers the shocks and attacks that start within the horizon, in order of time.</summary>
    internal static IReadOnlyList<Onset> Onsets(ReportData data)
    {
        var campaign = data.Campaign;
        var attacks = campaign.Instances.Where(i => i.Time is not null).Select(i => i.Name);
        var names = campaign.Shocks.Select(s => s.Name).Concat(attacks);
        var starts = names.Select(name => (Name: name, Seconds: data.Stress.Of(name).Onset))
            .Where(o => o.Seconds <= campaign.Grid.Horizon);
        var ordered = starts.OrderBy(o => o.Seconds).ThenBy(o => o.Name, StringComparer.Ordinal);
        return [.. ordered.Select((o, i) => new Onset(i + 1, o.Name, o.Seconds))];
    }

    /// <summary>A band between two quantiles, given as indices into <see cref="CellSeries.Levels"/>.</summary>
    private sealed record QuantileBand(int Low, int High, string Name, double Opacity);
}

/// <summary>A numbered mark on the time axis: the start of a shock or attack, or an event of a traced path.</summary>
internal sealed record Onset(int Number, string Name, double Seconds);
