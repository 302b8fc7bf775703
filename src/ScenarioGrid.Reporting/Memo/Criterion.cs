using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>An objective or a limit of a campaign, with its label and the formatting of its values.</summary>
internal sealed class Criterion
{
    /// <summary>The digits of an estimate that are free of the rounding errors of recovering it.</summary>
    private const int RecoveredDigits = 13;

    private readonly double[] _limitValues;
    private readonly bool _isTailMean;

    private Criterion(Campaign campaign, int measure, string statistic, int position)
    {
        Measure = measure;
        Statistic = statistic;
        Position = position;
        Unit = campaign.GetUnit(measure, statistic);
        var noun = Prose.RemoveArticle(MeasureLabels.Get(campaign, measure));
        var spec = campaign.Measures[measure];
        var labelled = MeasureLabels.GetStatistic(spec, statistic);
        var statisticLabel = labelled.GetShortLabel(spec.Port.IsLoss);
        StatisticDefinition = labelled.DefineShortLabel(spec.Port.IsLoss);
        IsExact = spec.IsExact;
        Label = IsExact ? Prose.Capitalise(noun) : $"{Prose.Capitalise(noun)}, {statisticLabel}";
        _limitValues = Figures.GetLimits(campaign, measure, statistic);
        _isTailMean = StatisticCatalog.Get(statistic).LimitTest == LimitTest.UnobservedLoss;
    }

    /// <summary>The index of the measure in the campaign.</summary>
    public int Measure { get; }

    /// <summary>The name of the statistic, such as "p99".</summary>
    public string Statistic { get; }

    /// <summary>A sentence that defines the statistic in the label, such as "VaR 99", or null.</summary>
    public string? StatisticDefinition { get; }

    /// <summary>The index among the objectives or among the limits.</summary>
    public int Position { get; }

    public UnitInfo Unit { get; }

    /// <summary>The measure followed by the statistic, such as "Bad debt, VaR 99".</summary>
    public string Label { get; }

    /// <summary>True for a figure that needs no simulation, and therefore has no interval.</summary>
    public bool IsExact { get; }

    /// <summary>The limit, or null for an objective.</summary>
    public LimitSpec? Limit { get; private init; }

    /// <summary>True if higher values are better.</summary>
    public bool IsHigherBetter { get; private init; }

    /// <summary>The limit with its sign, such as "&lt; 8M USD". It is empty for an objective.</summary>
    public string LimitText => Limit is null ? "" : $"{Limit.Symbol} {Figures.FormatExact(Limit.Limit, Unit)}";

    /// <summary>Returns the <see cref="Label"/> of any statistic of a measure.</summary>
    public static string GetLabel(Campaign campaign, int measure, string statistic) =>
        new Criterion(campaign, measure, statistic, position: 0).Label;

    /// <summary>Returns the label of the statistic on which a verdict of this limit rests.</summary>
    public string GetLabel(Campaign campaign, LimitVerdict verdict) =>
        verdict.UsesMedian ? GetLabel(campaign, Measure, StressCase.ToMedian(Statistic)) : Label;

    /// <summary>Returns the objectives of a campaign.</summary>
    public static Criterion[] FromObjectives(Campaign campaign) => [.. campaign.Objectives.Select((objective, index) =>
        new Criterion(campaign, objective.Measure, objective.Statistic, index)
        {
            IsHigherBetter = objective.Maximise,
        })];

    /// <summary>Returns the limits of a campaign.</summary>
    public static Criterion[] FromLimits(Campaign campaign) => [.. campaign.Limits.Select((limit, index) =>
        new Criterion(campaign, limit.Measure, limit.Statistic, index)
        {
            Limit = limit,
            IsHigherBetter = !limit.IsUpper,
        })];

    /// <summary>Formats a value without rounding it across a limit on the same statistic.</summary>
    /// <remarks>An infinite duration is one that has not ended at the horizon.</remarks>
    public string Format(double value) => value switch
    {
        double.PositiveInfinity when Unit.Symbol == "s" => "beyond horizon",
        <= -Figures.MinUnlimited when IsExact => "unknown",
        >= Figures.MinUnlimited when IsExact => BookFigures.Format(Quantity.None, Unit),
        _ when BookFigures.IsAssetUnit(Unit) && double.IsFinite(value) => BookFigures.Format(value, Unit),
        _ => Figures.Format(value, Unit, _limitValues),
    };

    /// <summary>Formats an estimate with two digits, unless it is free of sampling error.</summary>
    public string FormatSampled(Estimate estimate) => estimate switch
    {
        { HasData: false } => "not observed",
        _ when estimate.Low == estimate.High => Format(estimate.Value),
        _ => FormatSampled(estimate.Value),
    };

    /// <summary>Formats a value with two digits, unless the figure is exact.</summary>
    public string FormatSampled(double value) =>
        IsSampled(value) ? Figures.FormatSampled(value, Unit, _limitValues) : Format(value);

    /// <summary>Returns true for a mean or an expected shortfall that a few paths determine.</summary>
    public bool IsRough(Estimate estimate) =>
        _isTailMean && estimate is { HasData: true, HasInterval: false, StandardError: > 0, Value: not 0 }
        && double.IsFinite(estimate.Value);

    /// <summary>Returns true if the paths bound a mean or an expected shortfall only from below.</summary>
    public bool IsOpenAbove(Estimate estimate) =>
        _isTailMean && Limit is null && estimate is { HasInterval: true, High: double.PositiveInfinity }
        && double.IsFinite(estimate.StandardError);

    /// <summary>Returns the estimate in a stress case, or NaN if there is no data.</summary>
    public double GetValue(StressCaseResult result) =>
        Limit is null ? result.Objectives[Position].Value : GetValue(result.Limits[Position]);

    /// <summary>Recovers the estimate from a verdict of this limit, which holds it relative to the limit.</summary>
    public double GetValue(LimitVerdict verdict)
    {
        var limit = Limit!.Limit;
        var headroom = verdict.Margin * (limit == 0 ? 1 : Math.Abs(limit));
        var value = limit + (IsHigherBetter ? headroom : -headroom);
        return verdict.HasData ? QuantityFormat.Rounded(value, RecoveredDigits) : double.NaN;
    }

    private bool IsSampled(double value) => !IsExact && double.IsFinite(value) && !BookFigures.IsAssetUnit(Unit);
}
