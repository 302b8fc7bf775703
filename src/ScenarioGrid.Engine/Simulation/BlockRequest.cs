using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>A request for the values on one block of paths, instead of statistics.</summary>
/// <remarks>
/// The result has only <see cref="Statistics.CellResult.PathValues"/>: one column for each of the
/// <see cref="Measures"/>, and then one for each time point of each of the <see cref="Series"/>.
/// </remarks>
/// <param name="Measures">The indices of the measures whose final values are returned.</param>
public sealed record BlockRequest(int[] Measures)
{
    /// <summary>The largest number of time points of a series.</summary>
    private const int MaxPoints = 145;

    /// <summary>The number of the block's first path. It is a multiple of 8.</summary>
    public int FirstPath { get; init; }

    /// <summary>The numbers of the paths, or null for consecutive ones. Their count is a multiple of 8.</summary>
    public int[]? PathNumbers { get; init; }

    /// <summary>True to return the columns of a <see cref="MarketScreening"/> instead.</summary>
    public bool ScreensMarkets { get; init; }

    /// <summary>The indices of the measures whose values over time are returned.</summary>
    public int[] Series { get; init; } = [];

    /// <summary>The time grid, or null for that of the case.</summary>
    public TimeGrid? Grid { get; init; }

    /// <summary>A refinement of the time grid on which the markets are stepped, or null.</summary>
    public TimeGrid? MarketGrid { get; init; }

    /// <summary>True to fill forced sales without price impact.</summary>
    public bool OmitsFeedback { get; init; }

    /// <summary>True to count free credit, and to append the columns of each <see cref="Cases.CreditReport"/>.
    /// </summary>
    public bool ReportsCredit { get; init; }

    /// <summary>True to add a service level monitor, whose measures follow those of the campaign.</summary>
    public bool MonitorsService { get; init; }

    /// <summary>Returns the ticks at whose end the series have their time points.</summary>
    internal static int[] SelectTicks(TimeGrid grid) => TickSampling.Select(grid, grid.Count, MaxPoints);
}
