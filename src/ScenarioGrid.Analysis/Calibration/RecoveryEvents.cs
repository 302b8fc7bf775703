using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The selection of large, isolated moves of a pool's price, for an event study of its recovery.</summary>
/// <remarks>An event is a change of the log price between consecutive rows, in either direction. It needs five minutes
/// of data before it and an hour after it. In those five minutes there is no other event, and every price lies within
/// half the move of the price just before the event.</remarks>
public static class RecoveryEvents
{
    private const double QuietSeconds = 300;

    /// <summary>The times after an event at which the price is read, in seconds.</summary>
    public static IReadOnlyList<double> Lags { get; } = [15, 30, 60, 120, 300, 600, 1800, 3600];

    /// <summary>Returns for each event the share of its move that remains at each of the <see cref="Lags"/>.</summary>
    /// <param name="prices">The closing price of each block, at strictly increasing times.</param>
    /// <param name="minMove">The smallest change of the log price that is an event. It is above 0.</param>
    public static IEnumerable<double[]> Find(IReadOnlyList<PoolObservation> prices, double minMove)
    {
        double[] times = [.. prices.Select(price => price.Time)];
        double[] logPrices = [.. prices.Select(price => LaneMath.Log(price.Value))];
        var previousEvent = double.NegativeInfinity;
        for (var row = 1; row < times.Length; row++)
        {
            var time = times[row];
            var before = logPrices[row - 1];
            var move = logPrices[row] - before;
            var hasData = time - QuietSeconds >= times[0] && time + Lags[^1] <= times[^1];
            if (Math.Abs(move) < minMove || !hasData || time - previousEvent < QuietSeconds)
            {
                continue;
            }

            var quietStart = FindLastKnown(times, time - QuietSeconds);
            if (logPrices[quietStart..row].All(logPrice => Math.Abs(logPrice - before) <= Math.Abs(move) / 2))
            {
                previousEvent = time;
                yield return [.. Lags.Select(lag => (logPrices[FindLastKnown(times, time + lag)] - before) / move)];
            }
        }
    }

    /// <summary>Returns the index of the last row at or before a time.</summary>
    private static int FindLastKnown(double[] times, double time)
    {
        var index = Array.BinarySearch(times, time);
        return index >= 0 ? index : ~index - 1;
    }
}
