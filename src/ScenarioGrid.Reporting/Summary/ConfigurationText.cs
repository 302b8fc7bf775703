using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>Phrases that name parameters, configurations and stress cases within a sentence.</summary>
public static class ConfigurationText
{
    /// <summary>Lists the settings in which a cell differs from another, as in "the window at 15 minutes".</summary>
    public static string DescribeDifferences(ReportData data, EvaluatedCell cell, EvaluatedCell from)
    {
        ArgumentNullException.ThrowIfNull(data);
        ArgumentNullException.ThrowIfNull(cell);
        ArgumentNullException.ThrowIfNull(from);
        string Describe(int index)
        {
            var axis = data.Axes[index];
            var isAmbiguous = data.Axes.Count(other => other.Field == axis.Field) > 1;
            var name = isAmbiguous ? DescribeAxis(axis) : DescribeField(axis);
            return $"{name} at {FormatValue(axis, cell.Settings[index])}";
        }

        return Prose.List(
            Enumerable.Range(0, data.Axes.Count).Where(a => cell.Settings[a] != from.Settings[a]).Select(Describe));
    }

    /// <summary>Identifies a cell by its differences from another, as in "with the window at 30 minutes".</summary>
    public static string DescribeCell(ReportData data, EvaluatedCell cell, EvaluatedCell from)
    {
        var differences = DescribeDifferences(data, cell, from);
        var prefix = data.Campaign.Current == cell.Index ? "in the current configuration, " : "";
        return data.Campaign.Sweep.GetPresetLabel(cell.Index) is { } preset
            ? $"{prefix}with {preset} ({differences})"
            : $"{prefix}with {differences}";
    }

    /// <summary>
    /// Describes the limit with the least headroom among those that are not clearly met, as in "VaR 99 of bad debt is
    /// 12M USD, above the limit of 8M USD".
    /// </summary>
    internal static string DescribeViolation(Campaign campaign, IReadOnlyList<LimitVerdict> verdicts)
    {
        var (i, worst) = verdicts.Index().Where(t => t.Item.Verdict != Verdict.Pass || t.Item.Margin < 0)
            .MinBy(t => t.Item.Margin);
        var limit = campaign.Limits[i];
        if (!worst.HasData)
        {
            return $"there is no data on {MeasureLabels.Get(campaign, limit.Measure)}";
        }

        var unit = campaign.GetUnit(limit.Measure, limit.Statistic);
        var isUpperLimit = limit.IsUpper;

        // The margin is the headroom relative to the size of the limit, so the estimate can be recovered from it.
        var headroom = worst.Margin * (limit.Limit == 0 ? 1 : Math.Abs(limit.Limit));
        var estimate = limit.Limit + (isUpperLimit ? -headroom : headroom);
        var value = Figures.Format(estimate, unit, limit.Limit);
        var bound = Figures.FormatExact(limit.Limit, unit);
        var statistic = worst.UsesMedian ? StressCase.ToMedian(limit.Statistic) : limit.Statistic;
        var result = $"{MeasureLabels.Get(campaign, limit.Measure, statistic)} is {value}";
        var side = isUpperLimit ? "above" : "below";
        var doubt = limit.CoversEveryPath()
            ? "another path could breach it"
            : "there are too few paths to confirm this at 95 % confidence";
        return worst.Margin < 0
            ? $"{result}, {side} the limit of {bound}"
            : $"{result}, within the limit of {bound}, but {doubt}";
    }

    /// <summary>Describes a parameter, as in "the window of twap".</summary>
    public static string DescribeAxis(Axis axis) => axis.Target == AxisTarget.Correlation
        ? $"the correlation of {axis.Field.Replace(".", " and ", StringComparison.Ordinal)}"
        : $"{DescribeField(axis)} of {string.Join(" of ", axis.Owner.Split('.').Reverse())}";

    private static string DescribeField(Axis axis) => $"the {DisplayNames.FromIdentifier(axis.Field)}";

    /// <summary>Formats a value of a parameter. Durations are spelled out, as in "15 minutes".</summary>
    /// <remarks>All values of an axis have the same unit, however the file writes them.</remarks>
    public static string FormatValue(Axis axis, double value) => axis.Unit switch
    {
        null when axis.Field.Split('.') is ["assets" or "modes", _, ..] => BookFigures.FormatTerm(value, null),
        { } unit when double.IsFinite(value) => Figures.WithDollarSign(FormatQuantity(axis, unit, value)),
        _ => axis.FormatValue(value),
    };

    private static string FormatQuantity(Axis axis, UnitInfo unit, double value)
    {
        var suffixes = axis.ExtraLabels.Values.Concat(axis.LevelLabels ?? []).Where(text => text != Quantity.NoneText)
            .Select(text => text.TrimStart([.. "+-.0123456789 "]));
        var isMixed = suffixes.Distinct().Count() > 1;
        var rate = QuantityFormat.ChooseRateSuffix(unit, axis.Bounds.High);
        var needsDigits = unit == Number.Info && !axis.IsSwept;
        return unit switch
        {
            { Symbol: "s" } => Prose.Duration(value),
            _ when BookFigures.IsAssetUnit(unit) || needsDigits => BookFigures.FormatTerm(value, unit),
            { Symbol: "USD/s" } when axis.ListedLevels?.Contains(value) != true => Figures.FormatPrecise(value, unit),
            _ when isMixed && rate.Suffix is not null => QuantityFormat.Text(value, unit, rate),
            _ when isMixed && unit == Fraction.Info => Figures.FormatExact(value, unit),
            _ => axis.FormatValue(value),
        };
    }
}
