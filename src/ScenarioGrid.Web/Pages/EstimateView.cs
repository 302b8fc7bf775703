using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the estimates of the page What if.</summary>
/// <param name="Headings">The names of the configurations, of which the last is the assessed one.</param>
/// <param name="Rows">The limits and the other objectives.</param>
/// <param name="BreachesFailureLoss">True if the loss after the failure of a collateral is beyond its limit.</param>
public sealed record EstimateView(
    IReadOnlyList<string> Headings, IReadOnlyList<MetricRow> Rows, bool BreachesFailureLoss);
