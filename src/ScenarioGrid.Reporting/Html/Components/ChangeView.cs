namespace ScenarioGrid.Reporting.Html.Components;

/// <summary>The value of an objective and its difference from another configuration.</summary>
/// <param name="Value">The formatted value.</param>
/// <param name="Style">The CSS class of the difference: better, worse or same.</param>
/// <param name="Difference">The difference in words, or null if there is nothing to compare with.</param>
public sealed record ChangeView(string Value, string Style = "same", string? Difference = null);
