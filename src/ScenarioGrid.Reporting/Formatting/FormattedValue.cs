namespace ScenarioGrid.Reporting.Formatting;

/// <summary>A value with the words that a table shows for it; programs get the value.</summary>
/// <param name="Value">Null, a text, a switch or a number.</param>
/// <param name="Text">Words for people.</param>
public sealed record FormattedValue(object? Value, string Text);
