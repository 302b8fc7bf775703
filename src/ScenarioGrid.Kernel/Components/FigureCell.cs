namespace ScenarioGrid.Kernel.Components;

/// <summary>The place of an exact figure in a table of the report that has one row per subject.</summary>
/// <param name="Subjects">The heading of the first column, such as "Asset".</param>
/// <param name="Row">The subject, such as "BTC".</param>
/// <param name="Column">The heading of the figure's column, such as "Weight".</param>
public sealed record FigureCell(string Subjects, string Row, string Column)
{
    /// <summary>
    /// True if the figure describes an action, such as a trade. The table shows it only for the reported configuration,
    /// and shows other figures for the current one too.
    /// </summary>
    public bool IsAction { get; init; }

    /// <summary>True if the rows are sorted by this column, largest first, so that a shortened table keeps them.
    /// </summary>
    public bool SortsRows { get; init; }
}
