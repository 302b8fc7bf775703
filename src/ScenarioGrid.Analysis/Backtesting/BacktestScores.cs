using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Backtesting;

/// <summary>The scores of one kind of forecast over all events.</summary>
public sealed record BacktestScores
{
    /// <summary>The number of events whose actual amount lies in the 5-95 % range.</summary>
    public required int Coverage { get; init; }

    /// <summary>The number of those events in which both the actual amount and the 5th percentile are 0.</summary>
    public required int TiesAtZero { get; init; }

    /// <summary>The sum of the forecasts' means, in dollars.</summary>
    public required double Predicted { get; init; }

    /// <summary>The predicted amount divided by the actual one, or NaN if nothing was liquidated.</summary>
    public required double Ratio { get; init; }

    /// <summary>The mean continuous ranked probability score, in dollars.</summary>
    public required double Crps { get; init; }

    /// <summary>The mean width of the 5-95 % range, in dollars.</summary>
    public required double RangeWidth { get; init; }

    /// <summary>
    /// One minus the CRPS divided by that of the baseline. Its interval reflects the limited number of events. It has
    /// no data if an event has no baseline, or the baseline has no error.
    /// </summary>
    public required Estimate Skill { get; init; }

    /// <summary>Scores one forecast of each event.</summary>
    public static BacktestScores Compute(IReadOnlyList<EventScore> events, Func<EventScore, Forecast> select)
    {
        ArgumentNullException.ThrowIfNull(events);
        ArgumentNullException.ThrowIfNull(select);
        var predicted = events.Sum(score => select(score).Mean);
        var actual = events.Sum(score => score.Actual);
        var relativeCrps = events.Any(score => double.IsNaN(score.BaselineCrps))
            ? Estimate.NoData
            : RatioEstimator.Compute(events.Select(score => (select(score).Crps, score.BaselineCrps)));
        return new BacktestScores
        {
            Coverage = events.Count(score => select(score).Covers(score.Actual)),
            TiesAtZero = events.Count(score => select(score).IsTieAtZero(score.Actual)),
            Predicted = predicted,
            Ratio = actual > 0 ? predicted / actual : double.NaN,
            Crps = events.Average(score => select(score).Crps),
            RangeWidth = events.Average(score => select(score).High - select(score).Low),
            Skill = relativeCrps.HasData ? relativeCrps.WithLogInterval().Complement() : Estimate.NoData,
        };
    }
}
