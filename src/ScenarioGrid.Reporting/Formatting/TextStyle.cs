namespace ScenarioGrid.Reporting.Formatting;

/// <summary>The colour or emphasis of a segment of <see cref="StyledText"/>.</summary>
public enum TextStyle
{
    Plain = 0,
    Bold = 1,
    Faint = 2,
    Green = 3,
    Red = 4,
    Yellow = 5,
}
