using System.Globalization;

namespace ScenarioGrid.Cli.Output;

/// <summary>Formats the times of snapshots and monitors.</summary>
internal static class TimeText
{
    /// <summary>Formats a time in UTC, to the minute.</summary>
    public static string Format(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);

    /// <summary>Formats a duration.</summary>
    public static string Format(TimeSpan duration) => Terminal.FormatDuration(duration.TotalSeconds);

    /// <summary>Formats the time that has passed since an event, or "-" if there was none.</summary>
    public static string FormatAge(DateTimeOffset? time) => time is { } past
        ? Terminal.FormatDuration(Math.Max(0, (DateTimeOffset.UtcNow - past).TotalSeconds))
        : "-";
}
