using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Backtesting;

/// <summary>The simulated distribution of the debt that is liquidated in an event, in dollars.</summary>
/// <param name="Mean">The mean over all paths.</param>
/// <param name="Low">The 5th percentile.</param>
/// <param name="High">The 95th percentile.</param>
/// <param name="Crps">The continuous ranked probability score against the actual amount.</param>
public sealed record Forecast(double Mean, double Low, double High, double Crps)
{
    /// <summary>Recorded amounts are rounded to cents.</summary>
    private const double Tolerance = 0.01;

    /// <summary>Returns true if an amount lies in the 5-95 % range, including its ends.</summary>
    public bool Covers(double actual) => actual >= Low - Tolerance && actual <= High + Tolerance;

    /// <summary>Returns true if the range covers an amount only because it starts at 0 and the amount is 0.</summary>
    public bool IsTieAtZero(double actual) => actual == 0 && Covers(actual);
}

/// <summary>The forecasts for one event.</summary>
/// <param name="Event">The event.</param>
/// <param name="Run">The run that made the forecasts with the campaign's and with passive borrowers.</param>
/// <param name="Forecast">The forecast with the campaign's borrowers.</param>
/// <param name="Passive">The forecast with borrowers who never act.</param>
public sealed record EventScore(RecordedEvent Event, EventRun Run, Forecast Forecast, Forecast Passive)
{
    /// <summary>The debt of the opening book, in dollars.</summary>
    public double Debt { get; } = Event.ComputeDebt();

    /// <summary>The debt that was liquidated, in dollars.</summary>
    public double Actual { get; } = Event.Liquidated;

    /// <summary>The CRPS of the no-model baseline, or NaN if there are fewer than two other events.</summary>
    public double BaselineCrps { get; init; } = double.NaN;

    /// <summary>The forecast after a fit to the other events, or null if none was made.</summary>
    public RefittedForecast? LeaveOneOut { get; init; }
}

/// <summary>A forecast whose borrowers were fitted to the other events.</summary>
/// <param name="ResponsiveShare">The fitted share.</param>
/// <param name="Run">The run that made the forecast.</param>
/// <param name="Forecast">The forecast.</param>
public sealed record RefittedForecast(double ResponsiveShare, EventRun Run, Forecast Forecast);

/// <summary>A completed run of an event's campaign.</summary>
/// <param name="Id">The name of the run folder.</param>
/// <param name="Results">The results of all cells, none of which is an error.</param>
public sealed record EventRun(string Id, IReadOnlyList<CellResult> Results)
{
    /// <summary>The result hash.</summary>
    public string ResultHash => CellResult.Hash(Results);
}
