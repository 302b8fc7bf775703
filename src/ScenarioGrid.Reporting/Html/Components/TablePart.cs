namespace ScenarioGrid.Reporting.Html.Components;

/// <summary>The part of a <see cref="DataTable{TRow}"/> in which a <see cref="Column"/> is being rendered.</summary>
internal enum TablePart
{
    Header,
    Body,

    /// <summary>The body of a table whose rows become cards on a narrow screen.</summary>
    CardBody,
}
