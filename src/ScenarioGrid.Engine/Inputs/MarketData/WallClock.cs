using NodaTime;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The conversion of a file's times to UTC, row by row.</summary>
/// <remarks>The hour that repeats at the end of daylight saving time is resolved from the order of the rows.</remarks>
/// <param name="zone">The zone of times that have no offset, or null for UTC.</param>
internal sealed class WallClock(DateTimeZone? zone)
{
    private double _previous = double.NegativeInfinity;
    private bool _isDescending;

    /// <summary>Returns the next row's time in Unix seconds, or null if the zone skips that time.</summary>
    public double? ToUtc(FileTime time)
    {
        if (zone is null || time.IsUtc)
        {
            return time.Seconds;
        }

        var mapping = zone.MapLocal(LocalDateTime.FromDateTime(DateTime.UnixEpoch.AddSeconds(time.Seconds)));
        if (mapping.Count == 0)
        {
            return null;
        }

        // Both times are equal outside the repeated hour.
        var earlier = time.Seconds - mapping.First().Offset.Seconds;
        var later = time.Seconds - mapping.Last().Offset.Seconds;
        var utc = ChooseNext(earlier, later);
        _isDescending = utc < _previous;
        _previous = utc;
        return utc;
    }

    private double ChooseNext(double earlier, double later)
    {
        if (_isDescending)
        {
            return later < _previous ? later : earlier;
        }

        return earlier > _previous ? earlier : later;
    }
}
