using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Records;

/// <summary>An objective or a limit. Stress cases and residuals hold only the statistics that these name.</summary>
/// <param name="Measure">The name of the measure.</param>
/// <param name="Statistic">The name of the statistic.</param>
/// <param name="Label">The name in reports, such as "bad debt, VaR 99 %".</param>
/// <param name="Text">The limit as it was written, or the key of the objective.</param>
public sealed record CriterionColumn(string Measure, string Statistic, string Label, string Text)
{
    /// <summary>True if lower values are better, or null for an objective that is only reported.</summary>
    public bool? IsLowerBetter { get; init; }

    /// <summary>The operator of a limit, such as "&lt;". It is null for an objective.</summary>
    public string? Symbol { get; init; }

    /// <summary>The limit in base units. It is null for an objective.</summary>
    public double? Limit { get; init; }

    /// <summary>Returns true if the criterion is a given statistic of a given measure.</summary>
    public bool Is(string measure, string statistic) => Measure == measure && Statistic == statistic;

    internal static CriterionColumn From(Campaign campaign, ObjectiveSpec objective) =>
        Create(campaign, objective.Measure, objective.Statistic, objective.Axis) with
        {
            IsLowerBetter = objective.IsReportOnly ? null : !objective.Maximise,
        };

    internal static CriterionColumn From(Campaign campaign, LimitSpec limit) =>
        Create(campaign, limit.Measure, limit.Statistic, limit.Text) with
        {
            IsLowerBetter = limit.IsUpper, Symbol = limit.Symbol, Limit = limit.Limit,
        };

    private static CriterionColumn Create(Campaign campaign, int measure, string statistic, string text) =>
        new(campaign.Measures[measure].Name, statistic, MeasureLabels.Get(campaign, measure, statistic), text);
}
