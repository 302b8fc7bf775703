namespace ScenarioGrid.Reporting.Html.Components;

/// <summary>A piece of text that may be a link.</summary>
/// <param name="Text">The text.</param>
/// <param name="Url">The target, or null for plain text.</param>
/// <param name="IsCurrent">Whether the target is the page that is being displayed.</param>
public sealed record LinkView(string Text, string? Url = null, bool IsCurrent = false);
