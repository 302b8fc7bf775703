namespace ScenarioGrid.Reporting.Html.Components;

/// <summary>A formatted estimate and its confidence interval.</summary>
public sealed record EstimateView(string Value, string Interval);
