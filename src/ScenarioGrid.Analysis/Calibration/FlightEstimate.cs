using MathNet.Numerics.Statistics;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The depth of a pool after the start of a crash, as a share of its depth before.</summary>
/// <remarks>Each hour counts once, with the median of its rows. Hours without rows are left out. The shares are valid
/// only if there are enough data and the baseline is above 0.</remarks>
/// <param name="HoursBefore">The number of hours with data before the start.</param>
/// <param name="HoursAfter">The number of hours with data from the start on.</param>
/// <param name="Baseline">The median depth before the start, in the unit of the data.</param>
/// <param name="Minimum">The share of the baseline in the worst hour.</param>
/// <param name="Median">The share of the baseline in the median hour.</param>
public sealed record FlightEstimate(int HoursBefore, int HoursAfter, double Baseline, double Minimum, double Median)
{
    /// <summary>The length of the window before the start.</summary>
    public const int BaselineHours = 72;

    /// <summary>The length of the window from the start on.</summary>
    public const int FlightHours = 48;

    /// <summary>True if at least half of the hours of each window have data.</summary>
    public bool HasEnoughData => 2 * HoursBefore >= BaselineHours && 2 * HoursAfter >= FlightHours;

    /// <summary>Compares the depths after a start, which is in Unix seconds, with those before it.</summary>
    public static FlightEstimate Compute(IEnumerable<PoolObservation> depths, double start)
    {
        var hours = depths.ToLookup(row => (int)Math.Floor((row.Time - start) / TimeSpan.SecondsPerHour));
        var before = GetMedians(hours, -BaselineHours, BaselineHours);
        var after = GetMedians(hours, 0, FlightHours);
        var baseline = before.Median();
        return new(before.Length, after.Length, baseline, after.Minimum() / baseline, after.Median() / baseline);
    }

    private static double[] GetMedians(ILookup<int, PoolObservation> hours, int first, int count) =>
    [
        .. Enumerable.Range(first, count)
            .Where(hours.Contains)
            .Select(hour => hours[hour].Select(row => row.Value).Median()),
    ];
}
