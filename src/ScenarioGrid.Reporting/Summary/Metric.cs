using System.Text.Json.Serialization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>A limit, an objective or another figure that the summary compares.</summary>
/// <param name="Name">The key of an objective, or else the measure with its statistic.</param>
/// <param name="Label">The measure and its statistic, such as "Bad debt, VaR 95".</param>
/// <param name="Goal">The side of the trade-off, or null if the measure declares none.</param>
/// <param name="UnitInfo">The unit.</param>
public sealed record Metric(string Name, string Label, MeasureGoal? Goal, [property: JsonIgnore] UnitInfo UnitInfo)
{
    /// <summary>The limit or the objective as the campaign writes it.</summary>
    public string Expression { get; init; } = "";

    /// <summary>The measure without its statistic or case, such as "bad debt".</summary>
    public string ShortLabel { get; init; } = Label;

    /// <summary>The symbol of the base unit.</summary>
    public string Unit => UnitInfo.Symbol;

    public bool IsExact { get; init; }

    /// <summary>The preferred direction, or null for a figure that is only reported.</summary>
    public bool? IsHigherBetter { get; init; }

    /// <summary>The bound, or null for a figure without a limit.</summary>
    public double? Limit => Spec?.Limit;

    /// <summary>The point at which an exact limit is reached, or null if no tested values enclose one.</summary>
    public LimitBoundary? ReachedAt { get; init; }

    /// <summary>The limit, or null for another figure.</summary>
    internal LimitSpec? Spec { get; private init; }

    /// <summary>The index of the measure in the campaign.</summary>
    internal int Measure { get; private init; }

    /// <summary>The name of the measure without its case.</summary>
    internal string BaseName { get; private init; } = "";

    /// <summary>The name of the statistic, such as "p99".</summary>
    internal string Statistic { get; private init; } = "";

    /// <summary>A sentence that defines the statistic in the label, such as "VaR 99", or null.</summary>
    internal string? StatisticDefinition { get; private init; }

    /// <summary>The limit with its sign, such as "&lt; $8M". It is empty for a figure without a limit.</summary>
    internal string LimitText => Spec is null ? "" : $"{Spec.Symbol} {Figures.FormatExact(Spec.Limit, UnitInfo)}";

    /// <summary>The values across which no figure is rounded.</summary>
    private double[] Thresholds => Limit is { } limit ? [limit] : [];

    /// <summary>Returns the limits of a campaign.</summary>
    public static Metric[] FromLimits(Campaign campaign) =>
        [.. campaign.Limits.Select(limit => Create(campaign, limit.Measure, limit.Statistic) with
        {
            Expression = limit.Text,
            IsHigherBetter = !limit.IsUpper,
            Spec = limit,
        })];

    /// <summary>Returns the objectives of a campaign.</summary>
    public static Metric[] FromObjectives(Campaign campaign) =>
        [.. campaign.Objectives.Select(objective => Create(campaign, objective.Measure, objective.Statistic) with
        {
            Name = objective.Axis,
            Expression = objective.Text(campaign),
            IsHigherBetter = objective.IsReportOnly ? null : objective.Maximise,
        })];

    /// <summary>Describes any statistic of a measure.</summary>
    public static Metric Create(Campaign campaign, int measure, string statistic)
    {
        var spec = campaign.Measures[measure];
        var name = spec.IsExact ? spec.Name : $"{spec.Name}.{statistic}";
        var noun = Prose.Capitalise(Prose.RemoveArticle(MeasureLabels.Get(campaign, measure)));
        var labelled = MeasureLabels.GetStatistic(spec, statistic);
        var isValueAtRisk = MeasureLabels.IsValueAtRisk(campaign, spec);
        var label = spec.IsExact ? noun : $"{noun}, {labelled.GetShortLabel(isValueAtRisk)}";
        return new Metric(name, label, campaign.GetGoal(measure), campaign.GetUnit(measure, statistic))
        {
            ShortLabel = Prose.RemoveArticle(MeasureLabels.GetNoun(campaign, spec)),
            IsExact = spec.IsExact,
            Measure = measure,
            BaseName = spec.BaseName,
            Statistic = statistic,
            StatisticDefinition = labelled.DefineShortLabel(isValueAtRisk),
        };
    }

    /// <summary>Compares an estimate with the limit, if there is one.</summary>
    public Reading Read(Estimate estimate)
    {
        var value = estimate.Value switch
        {
            >= Figures.MinUnlimited => double.PositiveInfinity,
            <= -Figures.MinUnlimited when IsExact => double.NaN,
            var known => known,
        };
        var verdict = Spec?.Evaluate(estimate);
        var reading = IsExact
            ? new Reading(value, value, value, ReadingSource.Exact)
            : new Reading(value, estimate.Low, estimate.High, ReadingSource.Simulation);
        return reading with
        {
            Paths = estimate.Paths,
            Mark = verdict?.Verdict,
            Margin = verdict?.Margin ?? 0,
            Share = Spec is { IsUpper: true, Limit: > 0 } && !(value < 0) ? value / Limit : null,
            Headroom = Spec?.AdverseSign * (Limit - value),
        };
    }

    /// <summary>Formats a value, as in "$12M", without rounding it across the limit.</summary>
    public string Format(double value) => Format(value, Thresholds);

    /// <summary>Formats an estimate. If it is undecided, rounding keeps it inside its interval.</summary>
    public string FormatEstimate(Reading reading) =>
        Format(reading.Value, [.. Thresholds, .. new[] { reading.Low, reading.High }.Where(reading.MustDifferFrom)]);

    /// <summary>Formats the 95 % interval, rounded outwards. It is empty for a figure that has none.</summary>
    public string FormatInterval(Reading reading)
    {
        string Round(double end, bool isUpper)
        {
            // Rounding must not double the distance from an undecided estimate.
            double[] farthest = reading.MustDifferFrom(end) ? [2 * end - reading.Value] : [];
            return Figures.Compact(Figures.FormatBound(end, UnitInfo, isUpper, [.. Thresholds, .. farthest]));
        }

        return (reading.Low, reading.High) switch
        {
            _ when double.IsNaN(reading.Value) || reading.Low == reading.High => "",
            _ when reading.Source is not (ReadingSource.Simulation or ReadingSource.Tactic) => "",
            (double.NegativeInfinity or 0, double.PositiveInfinity) => "too few paths",
            (double.NegativeInfinity, var high) => $"at most {Round(high, isUpper: true)}",
            (var low, double.PositiveInfinity) => $"at least {Round(low, isUpper: false)}",
            var (low, high) => Figures.Join(Round(low, isUpper: false), "to", Round(high, isUpper: true)),
        };
    }

    /// <summary>Formats the limit. Only a lower limit has a sign.</summary>
    public string FormatLimit() => Spec switch
    {
        null => "",
        { IsUpper: true } => Figures.Compact(Figures.FormatExact(Spec.Limit, UnitInfo)),
        _ => Figures.Compact(LimitText),
    };

    /// <summary>Formats a value with three digits. An infinite duration has not ended at the horizon.</summary>
    internal string FormatInFull(double value) => value switch
    {
        double.PositiveInfinity when UnitInfo == Second.Info => "beyond horizon",
        <= -Figures.MinUnlimited when IsExact => "unknown",
        >= Figures.MinUnlimited when IsExact => BookFigures.Format(Quantity.None, UnitInfo),
        _ when BookFigures.IsAssetUnit(UnitInfo) && double.IsFinite(value) => BookFigures.Format(value, UnitInfo),
        _ => Figures.Format(value, UnitInfo, Thresholds),
    };

    /// <summary>Formats an estimate with two digits, unless it is free of sampling error.</summary>
    internal string FormatSampled(Estimate estimate) => estimate switch
    {
        { HasData: false } => "not observed",
        _ when IsExact || estimate.Low == estimate.High || !double.IsFinite(estimate.Value) =>
            FormatInFull(estimate.Value),
        _ => Format(estimate.Value),
    };

    private string Format(double value, double[] thresholds) => Figures.Compact(value switch
    {
        double.NaN => IsExact ? "unknown" : "not observed",
        double.PositiveInfinity when UnitInfo == Second.Info => "never ends",
        double.PositiveInfinity => "unbounded",
        double.NegativeInfinity => "minus infinity",
        _ when BookFigures.IsAssetUnit(UnitInfo) => BookFigures.Format(value, UnitInfo),
        _ when IsExact => Figures.Format(value, UnitInfo, thresholds),
        _ => Figures.FormatSampled(value, UnitInfo, thresholds),
    });
}

/// <summary>The last value of a parameter at which an exact limit holds, with the others as reported.</summary>
/// <param name="Parameter">The index of the parameter.</param>
/// <param name="Value">The value in base units, rounded towards the side that holds.</param>
public sealed record LimitBoundary(int Parameter, double Value)
{
    /// <summary>True if larger values breach the limit, and false if smaller ones do.</summary>
    internal bool IsUpper { get; init; }

    /// <summary>Names the values that breach the limit, as in "above $12M".</summary>
    internal string Describe(VariedParameter parameter) => $"{(IsUpper ? "above" : "below")} {parameter.Format(Value)}";
}
