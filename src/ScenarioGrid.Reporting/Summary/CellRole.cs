namespace ScenarioGrid.Reporting.Summary;

/// <summary>The role of a configuration in the summary of a run.</summary>
public enum CellRole
{
    Current,
    Scenario,
    Proposed,
    Leading,
    Recommended,
    Example,
    Closest,
    TooTight,
    TooLoose,
    Lower,
    Higher,
}
