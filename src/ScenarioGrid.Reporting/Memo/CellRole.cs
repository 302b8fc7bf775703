namespace ScenarioGrid.Reporting.Memo;

/// <summary>The role of a configuration in a memo. The memo prints the name of the member.</summary>
internal enum CellRole
{
    Current,
    Scenario,
    Proposed,
    Leading,
    Recommended,
    Example,
    Closest,
}
