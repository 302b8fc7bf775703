namespace ScenarioGrid.Reporting.Formatting;

/// <summary>The colour or emphasis of a segment of <see cref="StyledText"/>.</summary>
public enum TextStyle
{
    Plain,
    Bold,
    Faint,
    Green,
    Red,
    Yellow,
}
