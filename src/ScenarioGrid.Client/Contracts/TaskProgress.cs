using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The tasks of an active campaign: its cells, their verification and the cases of its decision.</summary>
/// <param name="Ready">The number of tasks that wait for a worker.</param>
/// <param name="Running">The number of tasks that workers are computing.</param>
/// <param name="Step">The current step: "sweep", "audit", or the name of a step of the decision.</param>
/// <param name="Coordinator">The silo that schedules the tasks, if one has started. Only operators see it.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.TaskProgress")]
[Immutable]
public sealed record TaskProgress(
    [property: Id(0)] long Ready, [property: Id(1)] int Running, [property: Id(2)] string Step,
    [property: Id(3)] string? Coordinator)
{
    /// <summary>The step in which the cells are computed.</summary>
    public const string Sweep = WorkMeter.Sweep;

    /// <summary>The path-ticks that the running tasks have computed so far.</summary>
    [Id(4)]
    public long UnfinishedPathTicks { get; init; }

    /// <summary>The estimated work in the unfinished cells, as a number of cells.</summary>
    [Id(5)]
    public double PartialCells { get; init; }

    /// <summary>The step in progress and the known later ones, or null outside the checks after the sweep.</summary>
    [Id(6)]
    public string[]? StepsLeft { get; init; }

    /// <summary>The estimated time of those steps, or null.</summary>
    [Id(7)]
    public double? SecondsLeft { get; init; }

    /// <summary>Returns what remains of the checks, or null.</summary>
    public Outlook? GetOutlook() => StepsLeft is [_, ..] ? new Outlook(StepsLeft, SecondsLeft) : null;
}
