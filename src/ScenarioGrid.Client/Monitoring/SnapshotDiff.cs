namespace ScenarioGrid.Client.Monitoring;

/// <summary>The differences between two versions of an instance.</summary>
/// <param name="From">The first version.</param>
/// <param name="To">The second version.</param>
/// <param name="Parameters">The keys of the definition that differ, including tables.</param>
/// <param name="Figures">The key figures that differ.</param>
/// <param name="Sentences">The changes in words, most important first, such as "debt with health below 1.05 rose from
/// 4M to 61M USD". They have no capital letter or full stop, so that they can be joined.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.SnapshotDiff")]
[Immutable]
public sealed record SnapshotDiff(
    [property: Id(0)] SnapshotSummary From,
    [property: Id(1)] SnapshotSummary To,
    [property: Id(2)] ParameterChange[] Parameters,
    [property: Id(3)] FigureChange[] Figures,
    [property: Id(4)] string[] Sentences);

/// <summary>A key of the definition that differs between two versions.</summary>
/// <param name="Name">The key.</param>
/// <param name="From">Its text in the first version, or null if it was not set.</param>
/// <param name="To">Its text in the second version, or null if it is not set.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.ParameterChange")]
[Immutable]
public sealed record ParameterChange(
    [property: Id(0)] string Name,
    [property: Id(1)] string? From,
    [property: Id(2)] string? To);

/// <summary>A key figure that differs between two versions.</summary>
/// <param name="Name">The stable name of the figure.</param>
/// <param name="Label">Its description.</param>
/// <param name="From">The figure of the first version, or null if it has none.</param>
/// <param name="To">The figure of the second version, or null if it has none.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.FigureChange")]
[Immutable]
public sealed record FigureChange(
    [property: Id(0)] string Name,
    [property: Id(1)] string Label,
    [property: Id(2)] InstanceFigure? From,
    [property: Id(3)] InstanceFigure? To);
