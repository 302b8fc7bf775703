using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>An executor of cells, either in this process or on a cluster.</summary>
public interface ICellSource
{
    /// <summary>Runs every cell that has no result yet.</summary>
    /// <param name="plan">The campaign's plan.</param>
    /// <param name="known">The results of an earlier attempt, in cell order. They may be read twice.</param>
    /// <param name="arrived">Receives new results as they complete. Each cell is reported once.</param>
    /// <param name="progress">Receives the progress a few times per second.</param>
    /// <param name="stop">Cancels the run. Results that were already reported remain valid.</param>
    Task RunAsync(
        ScenarioPlan plan, IEnumerable<CellResult> known, Action<IReadOnlyList<CellResult>> arrived,
        Action<RunProgress> progress, CancellationToken stop);
}

/// <summary>The progress of a campaign.</summary>
/// <param name="Cells">Total number of cells.</param>
/// <param name="Done">Cells with a result.</param>
/// <param name="Failed">Cells whose result is an error. Cells that only fail a limit are not counted.</param>
/// <param name="PathTicks">Path-ticks computed in this attempt.</param>
public readonly record struct RunProgress(long Cells, long Done, long Failed, long PathTicks)
{
    /// <summary>The estimated work in the unfinished cells, as a number of cells.</summary>
    public double PartialCells { get; init; }
}
