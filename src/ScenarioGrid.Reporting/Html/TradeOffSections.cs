using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html;

/// <summary>What one unit of a setting costs and brings, what each limit costs, what else would be chosen.</summary>
internal static class TradeOffSections
{
    public static void TradeOffs(ReportData data, ChartSet charts, Html html)
    {
        string[] told = [.. Rates(data), .. Otherwise(data)];
        if (told.Length == 0)
        {
            return;
        }

        html.Section("trade-offs", "What it costs, and what would change the choice", () =>
        {
            html.Add($"<ul>");
            foreach (var sentence in told)
            {
                html.Add($"<li>{sentence}</li>");
            }

            html.Add($"</ul>");
        });
    }

    /// <summary>"The window of rollup: 1 d more brings stolen value -3.1M USD, locked capital +1.9M USD; 1 d less ..."
    /// </summary>
    internal static IEnumerable<string> Rates(ReportData data)
    {
        var choice = data.Recommendation;
        foreach (var steps in choice?.Steps.GroupBy(r => r.Parameter) ?? [])
        {
            var a = data.Axes.ToList().FindIndex(x => x.Name == steps.Key);
            string[] told = [.. steps.Select(s => Rate(data, s, a, choice!.Cell.Settings[a])).OfType<string>()];
            if (told.Length > 0)
            {
                yield return $"{Prose.Capitalise(ExecutiveSummary.AxisWords(data.Axes[a]))}: {string.Join("; ", told)}.";
            }
        }
    }

    /// <summary>"1 d more brings stolen value -3.1M USD and locked capital +1.9M USD"; null where noise hides
    /// it.</summary>
    private static string? Rate(ReportData data, ParameterStep step, int axis, double from)
    {
        // The step is told as it was run: between two settings there may be a cliff, and no slope.
        var unit = data.Axes[axis].Unit;
        var apart = step.Neighbour.Settings[axis] - from;
        return unit is null || !double.IsFinite(apart) || step.Changes.All(c => c.Change == Change.WithinNoise) ? null
            : $"{Amount(Math.Abs(apart), unit, data.Axes[axis].Suffix)} {(apart > 0 ? "more" : "less")} brings "
                + Prose.List(
                    step.Changes.Index().Where(c => c.Item.Change != Change.WithinNoise).Select(c =>
                {
                    var objective = data.Campaign.Objectives[c.Index];
                    var by = c.Item.Difference.Value;
                    return $"{data.ObjectiveWords[c.Index]} {(by < 0 ? "\u2212" : "+")}" + Amount(
                        Math.Abs(by), data.Campaign.GetUnit(objective.Measure, objective.Statistic), default);
                }));
    }

    /// <summary>"5 points", "0.5 /yr", "240k USD".</summary>
    private static string Amount(double value, UnitInfo unit, UnitSuffix suffix)
    {
        var rounded = QuantityFormat.Rounded(value, 2);
        return unit.IsCompatibleWith(Fraction.Info) || suffix.Suffix is null or ""
            ? DisplayUnit.Difference(rounded, unit)
            : QuantityFormat.Text(rounded, unit, suffix);
    }

    /// <summary>What would be chosen if something were otherwise.</summary>
    internal static IEnumerable<string> Otherwise(ReportData data)
    {
        if (data.Recommendation is not { } choice)
        {
            return [];
        }

        var offs = Analysis.Selection.TradeOffs.Compute(data.Campaign, data.Frontier);
        var told = offs.WithoutLimit.Select(o => (o.Cell,
                Why: $"Without the limit {data.Campaign.Limits[o.Threshold].Text} another would be chosen."))
            .Concat(offs.WithDoubleWeight.Select(o => (o.Cell,
                Why: $"If {data.ObjectiveWords[o.Objective]} counted twice, another would be chosen.")));
        if (offs.Regret is { } regret)
        {
            var where = regret.StressCase is { } world
                ? $"with {ExecutiveSummary.World(data, world)}" : "in the scenario as written";
            told = told.Append((regret.Best, $"It is furthest behind {where}, where another is best."));
        }

        return told.Select(o => (o.Why, Other: data.Against(
                offs.Regret?.Best == o.Cell ? offs.Regret.Value.Choice : choice.Cell, o.Cell)))
            .Where(o => o.Other.Changes.Any(c => c.Change != Change.WithinNoise))
            .Select(o => $"{o.Why} {data.Describe(o.Other)}");
    }
}
