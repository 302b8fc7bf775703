namespace ScenarioGrid.Reporting.Formatting;

/// <summary>A value for machine-readable output, together with its display text.</summary>
/// <param name="Value">Null, a string, a Boolean or a number.</param>
/// <param name="Text">The display text.</param>
public sealed record FormattedValue(object? Value, string Text);
