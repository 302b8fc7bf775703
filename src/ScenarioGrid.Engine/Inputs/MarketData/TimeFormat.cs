using System.Globalization;
using System.Text.RegularExpressions;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>A parsed time.</summary>
/// <param name="Seconds">Seconds since 1970-01-01 00:00.</param>
/// <param name="IsUtc">False if the text has no offset, so that the seconds are wall-clock time in some zone.</param>
public readonly record struct FileTime(double Seconds, bool IsUtc);

/// <summary>One way to write the times of a file. An instance must not be shared between threads.</summary>
public sealed partial class TimeFormat
{
    /// <summary>1990-01-01. Smaller numbers are more likely row numbers, block numbers or dates without separators.
    /// </summary>
    private const double MinDetectedUnixSeconds = 631_152_000;

    /// <summary>1900-01-01.</summary>
    private const double MinSeconds = -2_208_988_800;

    /// <summary>2100-01-01.</summary>
    private const double MaxSeconds = 4_102_444_800;

    /// <summary>The number of cells that fit no format after which a column is not examined further.</summary>
    private const int MaxInvalidCells = 100;

    private const DateTimeStyles Styles = DateTimeStyles.AdjustToUniversal | DateTimeStyles.AllowWhiteSpaces;

    private static readonly string[] DatePatterns =
    [
        "yyyy-M-d", "yyyy/M/d", "yyyy.M.d", "yyyyMMdd", "d/M/yyyy", "M/d/yyyy", "d-M-yyyy", "M-d-yyyy", "d.M.yyyy",
        "d/M/yy", "M/d/yy", "yy/M/d", "d.M.yy", "MMM d, yyyy", "MMMM d, yyyy", "MMM d yyyy", "d MMM yyyy", "d-MMM-yyyy",
        "d-MMM-yy",
    ];

    private static readonly string[] ClockPatterns =
    [
        "", " H:mm:ss.FFFFFFFK", "'T'H:mm:ss.FFFFFFFK", " H:mmK", "'T'H:mmK", " h:mm:ss tt", " h:mm tt", " hh-tt",
        " HHmmss", "'T'HHmmssK",
    ];

    private static readonly string[] DigitPatterns = ["yyyyMMddHH", "yyyyMMddHHmm", "yyyyMMddHHmmss"];
    private static readonly string[] UnixNames = ["unix-s", "unix-ms", "unix-us", "unix-ns"];
    private static readonly double[] UnitsPerSecond = [1, 1e3, 1e6, 1e9];

    private readonly string[] _patterns;
    private readonly double? _unitsPerSecond;
    private int _lastPattern;

    private TimeFormat(string name, string[] patterns, double? unitsPerSecond = null)
    {
        Name = name;
        _patterns = patterns;
        _unitsPerSecond = unitsPerSecond;
    }

    /// <summary>The value of the option <c>dateFormat</c> that selects this format.</summary>
    public string Name { get; }

    /// <summary>Returns the format of ISO 8601 dates with an optional time and offset.</summary>
    public static TimeFormat Iso() => WithClock(DatePatterns[0]);

    /// <summary>Returns the format of Unix times, whose unit follows from their size.</summary>
    public static TimeFormat Unix() => new(UnixNames[0], []);

    /// <summary>Returns the formats that a file may have.</summary>
    /// <param name="dateFormat">The user's choice, or null for all formats that are detected.</param>
    internal static List<TimeFormat> Candidates(string? dateFormat)
    {
        if (dateFormat is null)
        {
            var digitsOnly = DigitPatterns.Select(pattern => new TimeFormat(pattern, [pattern]));
            return [Unix(), .. DatePatterns.Select(WithClock), .. digitsOnly];
        }

        var unit = Array.IndexOf(UnixNames, dateFormat);
        return [unit >= 0 ? new TimeFormat(dateFormat, [], UnitsPerSecond[unit]) : WithClock(dateFormat)];
    }

    /// <summary>Returns the format of a column, or several if they read some of its cells differently.</summary>
    /// <remarks>A cell that fits no format decides nothing. The caller reports it when it parses the column.</remarks>
    /// <param name="cells">The cells. They are read only until one format remains, usually at the first.</param>
    /// <param name="dateFormat">The user's choice, or null.</param>
    internal static List<TimeFormat> Detect(IEnumerable<string> cells, string? dateFormat = null)
    {
        var formats = Candidates(dateFormat);
        var invalidCells = 0;
        var isAmbiguous = false;
        foreach (var cell in cells.TakeWhile(_ => formats.Count > 1 && invalidCells < MaxInvalidCells))
        {
            var fitting = formats.FindAll(format => format.Parse(cell) is not null);
            invalidCells += fitting.Count == 0 ? 1 : 0;
            formats = fitting.Count == 0 ? formats : fitting;
            isAmbiguous |= fitting.DistinctBy(format => format.Parse(cell)).Count() > 1;
        }

        return isAmbiguous ? formats : formats[..1];
    }

    /// <summary>Returns the time in a cell, or null if the cell does not have this format.</summary>
    public FileTime? Parse(string text)
    {
        var time = _patterns.Length == 0 ? ParseUnix(text) : ParseDate(text);
        if (time is not { Seconds: >= MinSeconds and < MaxSeconds } valid)
        {
            return null;
        }

        // Exchanges write the end of a bar as its last millisecond or microsecond.
        var wholeSeconds = Math.Round(valid.Seconds);
        return Math.Abs(valid.Seconds - wholeSeconds) < 0.002 ? valid with { Seconds = wholeSeconds } : valid;
    }

    /// <summary>Returns the cause for which a cell is no time if a spreadsheet has changed it, or else the advice.
    /// </summary>
    internal static string Explain(string text, string advice) => text switch
    {
        _ when IsRounded(text) => "the time has been rounded to six digits, as a spreadsheet saves a long number, and "
            + "can be hours off; export the data again with all digits, or with dates",
        _ when SerialDay().IsMatch(text) => "the time looks like a spreadsheet's number of a day; format the column as "
            + "dates, and save the file again",
        _ => advice,
    };

    private static bool IsRounded(string text) => text.AsSpan().ContainsAny('E', 'e') && Rounded().IsMatch(text);

    private static TimeFormat WithClock(string date) => new(date, [.. ClockPatterns.Select(clock => date + clock)]);

    private FileTime? ParseUnix(string text)
    {
        if (IsRounded(text) || !double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number))
        {
            return null;
        }

        if (_unitsPerSecond is { } known)
        {
            return new FileTime(number / known, IsUtc: true);
        }

        // The ranges of the units do not overlap. The unit is detected for each row, because vendors have changed it in
        // the middle of a history.
        foreach (var units in UnitsPerSecond)
        {
            if (number / units is >= MinDetectedUnixSeconds and < MaxSeconds)
            {
                return new FileTime(number / units, IsUtc: true);
            }
        }

        return null;
    }

    private FileTime? ParseDate(string text) => Match(Normalise(text));

    private FileTime? Match(string text)
    {
        for (var attempt = 0; attempt < _patterns.Length; attempt++)
        {
            var index = (_lastPattern + attempt) % _patterns.Length;
            if (TryMatch(text, _patterns[index], out var date))
            {
                _lastPattern = index;
                return new FileTime((date - DateTime.UnixEpoch).TotalSeconds, date.Kind == DateTimeKind.Utc);
            }
        }

        return null;
    }

    private static bool TryMatch(string text, string pattern, out DateTime date)
    {
        // A pattern without a year would take it from the clock of this machine.
        date = default;
        return pattern.Contains("yy", StringComparison.Ordinal)
            && DateTime.TryParseExact(text, pattern, CultureInfo.InvariantCulture, Styles, out date);
    }

    /// <summary>Rewrites a trailing "UTC", an offset without minutes and nanoseconds, which .NET does not parse.
    /// </summary>
    private static string Normalise(string text)
    {
        var withZone = UtcSuffix().Replace(text, "Z");
        var withMinutes = HourOffset().Replace(withZone, "$0:00");
        return ExtraDigits().Replace(withMinutes, "");
    }

    /// <summary>Matches a Unix time with an exponent and at most six digits, such as 1.70925E+12.</summary>
    [GeneratedRegex(@"^[1-9]([.,]\d{0,5})?[Ee]\+?(0?9|1[0-8])$")]
    private static partial Regex Rounded();

    /// <summary>The days since 1900 of the years 2009 to 2064.</summary>
    [GeneratedRegex(@"^[45]\d{4}([.,]\d+)?$")]
    private static partial Regex SerialDay();

    [GeneratedRegex(" ?(UTC|GMT)$")]
    private static partial Regex UtcSuffix();

    [GeneratedRegex(@"(?<=:[\d.]+ ?)[+-]\d\d?$")]
    private static partial Regex HourOffset();

    [GeneratedRegex(@"(?<=\.\d{7})\d+")]
    private static partial Regex ExtraDigits();
}
