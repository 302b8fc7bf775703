using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Web.Pages;

/// <summary>One figure of a what-if, with its confidence interval and its limit.</summary>
/// <param name="Label">The name of the figure.</param>
/// <param name="Unit">Its unit.</param>
/// <param name="Estimate">The estimate.</param>
/// <param name="Limit">The limit, or null for an objective.</param>
public sealed record LiveEstimate(string Label, UnitInfo Unit, Estimate Estimate, LimitSpec? Limit)
{
    /// <summary>The share of the bar that stays free beyond the largest value.</summary>
    private const double BarMargin = 0.04;

    /// <summary>The estimate. If it has sampling error, it is rounded as on the stress map.</summary>
    public string Value => Estimate.Low == Estimate.High
        ? Figures.Format(Estimate.Value, Unit, Bounds)
        : Figures.FormatSampled(Estimate.Value, Unit, Bounds);

    /// <summary>The confidence interval, rounded outwards. It is empty if the figure has no sampling error.</summary>
    public string Interval
    {
        get
        {
            var low = Figures.FormatBound(Estimate.Low, Unit, isUpper: false, Bounds);
            var high = Figures.FormatBound(Estimate.High, Unit, isUpper: true, Bounds);
            return (double.IsFinite(Estimate.Low), double.IsFinite(Estimate.High)) switch
            {
                _ when Estimate.Low == Estimate.High => "",
                (true, true) => Figures.Join(low, "to", high),
                (true, false) when Estimate.Low != 0 => $"at least {low}",
                (false, true) => $"at most {high}",
                _ => Figures.FormatInterval(Estimate, Unit, Bounds),
            };
        }
    }

    public string LimitText => Limit is null ? "" : $"{Limit.Symbol} {Figures.FormatExact(Limit.Limit, Unit)}";

    /// <summary>The CSS class and the text of the interval's position relative to the limit.</summary>
    public (string Class, string Text) Position => Limit?.Evaluate(Estimate).Verdict switch
    {
        null => ("", ""),
        Verdict.Pass => ("within", "\u2713 within"),
        Verdict.Fail => ("beyond", "\u2717 breach"),
        _ => ("unclear", "? too close to call"),
    };

    private double[] Bounds => Limit is null ? [] : [Limit.Limit];

    /// <summary>Returns the figures of the limits, followed by those of the objectives that have no limit.</summary>
    public static IReadOnlyList<LiveEstimate> List(Campaign campaign, IReadOnlyList<WhatIfRow> rows)
    {
        LiveEstimate Create(int measure, string statistic, LimitSpec? limit)
        {
            var spec = campaign.Measures[measure];
            var name = spec.IsExact ? spec.Name : $"{spec.Name}.{statistic}";
            var label = Prose.Capitalise(MeasureLabels.Get(campaign, measure, statistic));
            var estimate = rows.First(row => row.Measure == name).Estimate;
            return new LiveEstimate(label, campaign.GetUnit(measure, statistic), estimate, limit);
        }

        var limits = campaign.Limits.Select(limit => Create(limit.Measure, limit.Statistic, limit)).ToList();
        var objectives = campaign.Objectives.Select(goal => Create(goal.Measure, goal.Statistic, limit: null));
        return [.. limits, .. objectives.ExceptBy(limits.Select(view => view.Label), view => view.Label)];
    }

    /// <summary>Returns the position of a value on a bar that covers 0, the interval and the limit, as in "40%".
    /// </summary>
    public string Locate(double value)
    {
        double[] values = [0, Estimate.Low, Estimate.Value, Estimate.High, .. Bounds];
        var lowest = values.Where(double.IsFinite).Min();
        var range = values.Where(double.IsFinite).Max() - lowest;
        var share = BarMargin + (1 - 2 * BarMargin) * (value - lowest) / (range > 0 ? range : 1);
        return FormattableString.Invariant($"{100 * Math.Clamp(share, 0, 1):F1}%");
    }
}
