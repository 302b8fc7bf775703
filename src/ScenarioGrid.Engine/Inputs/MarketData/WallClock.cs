namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The conversion of a file's times to UTC, row by row.</summary>
/// <remarks>The hour that repeats at the end of daylight saving time is resolved from the order of the rows.</remarks>
/// <param name="zone">The zone of times that have no offset, or null for UTC.</param>
internal sealed class WallClock(TimeZoneInfo? zone)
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

        var local = DateTime.SpecifyKind(DateTime.UnixEpoch.AddSeconds(time.Seconds), DateTimeKind.Unspecified);
        if (zone.IsInvalidTime(local))
        {
            return null;
        }

        var utc = zone.IsAmbiguousTime(local)
            ? ChooseNext(time.Seconds, zone.GetAmbiguousTimeOffsets(local))
            : time.Seconds - zone.GetUtcOffset(local).TotalSeconds;
        _isDescending = utc < _previous;
        _previous = utc;
        return utc;
    }

    private double ChooseNext(double localSeconds, TimeSpan[] offsets)
    {
        var earlier = localSeconds - offsets.Max().TotalSeconds;
        var later = localSeconds - offsets.Min().TotalSeconds;
        if (_isDescending)
        {
            return later < _previous ? later : earlier;
        }

        return earlier > _previous ? earlier : later;
    }
}
