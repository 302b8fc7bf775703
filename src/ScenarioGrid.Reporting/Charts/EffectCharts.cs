using ScenarioGrid.Analysis.Sensitivity;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>The sensitivity charts, which show each parameter's share of variance and its main effect.</summary>
internal static class EffectCharts
{
    /// <summary>Creates both charts, or none if nothing was swept or no objective is finite in every cell.</summary>
    public static IEnumerable<Chart> Create(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        var effects = data.Frontier.Effects.Select((e, i) => (Effect: e, Objective: i))
            .Where(e => e.Effect is { Axes.Count: > 0 }).Select(e => (Effect: e.Effect!, e.Objective)).ToList();
        if (effects.Count == 0 || data.Cells.Count < 2)
        {
            return [];
        }

        var objectives = effects.Select(e => ChartOptions.Shorten(data.ObjectiveLabels[e.Objective])).ToList();
        return [CreateVarianceChart(effects, objectives), CreateMainEffectChart(data, effects, objectives)];
    }

    private static Chart CreateVarianceChart(
        List<(SensitivityAnalysis Effect, int Objective)> effects, List<string> objectives)
    {
        var isExact = effects[0].Effect.IsExact;
        var hasIntervals = effects[0].Effect.Axes[0].Indices is not null;
        var hasTotals = isExact || hasIntervals;
        var precision = isExact ? "" : ", with 95 % intervals";
        var axis = ChartOptions.ValueAxis("share of variance (%)", scale: false, isHorizontal: true);
        axis["max"] = 100;
        axis["min"] = 0;
        return new Chart
        {
            Id = "shares",
            Title = "Sensitivity to each parameter",
            About = "Share of an objective's variance over the cells that a parameter explains alone (first order)"
                + (hasTotals
                    ? $" and with all its interactions (total){precision}."
                    : ". It is estimated from bins, and interactions are not separated."),
            Option = new
            {
                animation = false,
                textStyle = ChartOptions.TextStyle,
                tooltip = ChartOptions.CreateTooltip("category", "axis"),
                legend = ChartOptions.Legend(hasTotals ? ["first order", "total"] : ["first order"]),
                grid = ChartOptions.Grid(top: 40),
                xAxis = axis,
                yAxis = CreateVerticalAxis(effects[0].Effect),
                series = new[]
                {
                    CreateBarSeries("first order", "accent"), CreateIntervalSeries("first order"),
                    CreateBarSeries("total", "accent2"), CreateIntervalSeries("total"),
                }.Where(IsDrawn).ToArray(),
            },
            Pickers = [new Picker("Objective", objectives)],
            Patches = effects.Select((e, i) => (Key: $"{i}", Patch: (object)new
            {
                series = new[]
                {
                    GetBarData(e.Effect, a => a.Share), GetIntervalData(e.Effect, i => i.First),
                    GetBarData(e.Effect, a => a.TotalShare), GetIntervalData(e.Effect, i => i.Total),
                }.Where(IsDrawn).ToArray(),
            })).ToDictionary(p => p.Key, p => p.Patch),
            Table = "columns",
            Head = ["setting", .. GetHeadings("first order (%)"), .. hasTotals ? GetHeadings("total (%)") : []],
            Height = 130 + 46 * effects[0].Effect.Axes.Count,
        };

        // The series alternate between bars and intervals, and the first order precedes the total.
        bool IsDrawn(object? series, int i) => (i < 2 || hasTotals) && (i % 2 == 0 || hasIntervals);

        string[] GetHeadings(string share) => hasIntervals ? [share, "from", "to"] : [share];
    }

    private static Dictionary<string, object?> CreateVerticalAxis(SensitivityAnalysis effect)
    {
        string[] labels = [.. effect.Axes.Select(a => ChartOptions.Shorten(a.Parameter))];
        var axis = ChartOptions.CategoryAxis(null, labels, isVertical: true);
        axis["inverse"] = true;
        return axis;
    }

    private static object GetBarData(SensitivityAnalysis effect, Func<AxisEffect, double> share) =>
        new { data = effect.Axes.Select(a => new DisplayUnit(0.01, "%").Convert(share(a))).ToArray() };

    private static object GetIntervalData(
        SensitivityAnalysis effect, Func<(Estimate First, Estimate Total), Estimate> select) => new
    {
        data = effect.Axes.Select((a, i) => a.Indices is { } indices
            ? new[] { i, 100 * select(indices).Low, 100 * select(indices).High }
            : [i]).ToArray(),
    };

    private static object CreateIntervalSeries(string name) => new
    {
        type = "custom", name = $"{name}, 95 %", renderItem = ChartOptions.Render("span"), silent = true,
        encode = new { x = new[] { 1, 2 }, y = 0 }, z = 4,
    };

    private static object CreateBarSeries(string name, string color) => new
    {
        type = "bar",
        name,
        barMaxWidth = 14,
        barGap = "20%",
        itemStyle = new { color = ChartOptions.Color(color), borderRadius = 2 },
    };

    private static Chart CreateMainEffectChart(
        ReportData data, List<(SensitivityAnalysis Effect, int Objective)> effects, List<string> objectives)
    {
        var patches = new Dictionary<string, object>();
        foreach (var (i, effect) in effects.Index())
        {
            var unit = data.ObjectiveUnits[effect.Objective];
            var measure = data.ObjectiveLabels[effect.Objective];
            foreach (var (axisIndex, axis) in effect.Effect.Axes.Index())
            {
                patches[$"{i}|{axisIndex}"] = new
                {
                    xAxis = new
                    {
                        name = ChartOptions.Shorten(axis.Parameter),
                        data = axis.Levels.Select(l => data.Label(axisIndex, l.Setting)).ToArray(),
                    },
                    yAxis = new
                    {
                        name = unit.Label(ChartOptions.Shorten(measure)), scale = !data.IsCategorical(axisIndex),
                    },
                    series = new[]
                    {
                        new
                        {
                            type = ChartOptions.LineOrBar(data.IsCategorical(axisIndex)),
                            data = axis.Levels.Select(l => unit.Convert(l.Mean)).ToArray(),
                        },
                    },
                };
            }
        }

        return new Chart
        {
            Id = "levels",
            Title = "Main effect of each parameter",
            About = "Mean of an objective over all cells at each level of a parameter. Sampled designs are grouped"
                + " into bins.",
            Option = new
            {
                animation = false,
                textStyle = ChartOptions.TextStyle,
                tooltip = ChartOptions.CreateTooltip("category", "axis"),
                grid = ChartOptions.Grid(top: 20),
                xAxis = ChartOptions.CategoryAxis(null, [], isHorizontal: true),
                yAxis = ChartOptions.ValueAxis(null),
                series = new object[]
                {
                    new
                    {
                        type = "line", name = "mean", symbol = "circle", symbolSize = 7, showAllSymbol = true,
                        barMaxWidth = ChartOptions.BarWidth,
                        itemStyle = new { color = ChartOptions.Color("accent") },
                        lineStyle = new { color = ChartOptions.Color("accent"), width = 2 },
                    },
                },
            },
            Pickers =
            [
                new Picker("Objective", objectives),
                new Picker("Setting", [.. data.Outcome.Grid.SweptAxes.Select(a => ChartOptions.Shorten(a.Name))]),
            ],
            Patches = patches,
            Table = "columns",
            Head = ["level", "mean"],
            Height = Math.Max(340, 130 + 46 * data.Outcome.Grid.SweptAxes.Count),
        };
    }
}
