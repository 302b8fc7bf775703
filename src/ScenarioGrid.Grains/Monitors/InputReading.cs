using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The facts by which a monitor judges whether a snapshot can be trusted.</summary>
/// <param name="Input">The snapshot.</param>
/// <param name="Figures">Its key figures.</param>
/// <param name="Warnings">Its warnings.</param>
/// <param name="IsReconciled">True for a scheduled import, which checks its amounts against the chain's totals.</param>
internal sealed record InputReading(MonitorInput Input, InstanceFigure[] Figures, string[] Warnings, bool IsReconciled);

/// <summary>The part of a reading with which later snapshots are compared. It outlives the snapshot.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.InputBaseline")]
[Immutable]
internal sealed record InputBaseline(
    [property: Id(0)] string Instance,
    [property: Id(1)] DateTimeOffset Time,
    [property: Id(2)] InstanceFigure[] Figures,
    [property: Id(3)] string[] WarningKeys)
{
    /// <summary>The accepted prices of the assets that follow the dollar, by the name of the figure.</summary>
    [Id(4)]
    public Dictionary<string, double> Pegs { get; init; } = [];
}
