namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>Margin mode, which determines how much of a trader's money backs a position.</summary>
public enum MarginMode
{
    /// <summary>Only the margin allocated to the position. The trader can add more after a margin call.</summary>
    Isolated,

    /// <summary>The trader's whole balance at the exchange.</summary>
    Cross,
}
