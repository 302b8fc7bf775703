using NodaTime;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>One option for reading a price file, shared by campaign files and the <c>series</c> command.</summary>
/// <param name="Key">The key in a campaign file.</param>
/// <param name="Flag">The command-line option.</param>
/// <param name="Description">The help text.</param>
/// <param name="Choices">The allowed values, or null if the value is free text.</param>
public sealed record PriceFileOption(string Key, string Flag, string Description, string[]? Choices = null);

/// <summary>The part of a price file to read, and how to interpret it. Null properties are detected.</summary>
public sealed record PriceFileOptions
{
    /// <summary>The options that <see cref="With"/> accepts.</summary>
    public static IReadOnlyList<PriceFileOption> All { get; } =
    [
        new("from", "--from", "first time to read, in UTC: 2020-03-01 or 2020-03-01 06:00"),
        new("to", "--to", "first time not to read, in UTC"),
        new("time", "--time", "column of times, by name or by number from 1"),
        new("close", "--close", "column of closing prices; without open, high and low, only closes are read"),
        new("open", "--open", "column of opening prices"),
        new("high", "--high", "column of highest prices"),
        new("low", "--low", "column of lowest prices"),
        new("symbol", "--symbol", "asset to read from a file that has a symbol column or a ticker row"),
        new("dateFormat", "--date-format",
            "a .NET pattern such as dd/MM/yyyy HH:mm, or unix-s, unix-ms, unix-us or unix-ns"),
        new("timeZone", "--time-zone", "zone of times that have no offset: +02:00 or Europe/Berlin (default: UTC)"),
        new("stamp", "--stamp", "whether a row's time is the start (default) or the end of its bar", ["start", "end"]),
        new("decimal", "--decimal", "decimal mark of prices", ["point", "comma"]),
    ];

    /// <summary>The first time to read, in Unix seconds.</summary>
    public double From { get; init; } = double.NegativeInfinity;

    /// <summary>The first time not to read, in Unix seconds.</summary>
    public double To { get; init; } = double.PositiveInfinity;

    /// <summary>The name of the time column, or its number from 1.</summary>
    public string? Time { get; init; }

    /// <summary>The name or number of the column of opening prices.</summary>
    public string? Open { get; init; }

    /// <summary>The name or number of the column of highest prices.</summary>
    public string? High { get; init; }

    /// <summary>The name or number of the column of lowest prices.</summary>
    public string? Low { get; init; }

    /// <summary>The name or number of the column of closing prices.</summary>
    public string? Close { get; init; }

    /// <summary>The asset to read from a file that contains several.</summary>
    public string? Symbol { get; init; }

    /// <summary>A .NET date pattern, or <c>unix-s</c>, <c>unix-ms</c>, <c>unix-us</c> or <c>unix-ns</c>.</summary>
    public string? DateFormat { get; init; }

    /// <summary>The zone of times that have no offset. The default is UTC.</summary>
    public DateTimeZone? TimeZone { get; init; }

    /// <summary>Whether a row's time is the end of its bar. The default is the start.</summary>
    public bool? IsStampedAtEnd { get; init; }

    /// <summary>The decimal mark of prices: '.' or ','.</summary>
    public char? DecimalMark { get; init; }

    /// <summary>Returns a copy with one option set.</summary>
    /// <param name="option">One of <see cref="All"/>.</param>
    /// <param name="value">The value as the user wrote it.</param>
    /// <exception cref="PriceFileException">The value is invalid.</exception>
    public PriceFileOptions With(PriceFileOption option, string value)
    {
        if (option.Choices is { } choices && !choices.Contains(value))
        {
            throw new PriceFileException($"{option.Key} is '{value}'; write {string.Join(" or ", choices)}");
        }

        return option.Key switch
        {
            "from" => this with { From = ParseDate(value) },
            "to" => this with { To = ParseDate(value) },
            "time" => this with { Time = value },
            "open" => this with { Open = value },
            "high" => this with { High = value },
            "low" => this with { Low = value },
            "close" => this with { Close = value },
            "symbol" => this with { Symbol = value },
            "dateFormat" => this with { DateFormat = value },
            "timeZone" => this with { TimeZone = ParseTimeZone(value) },
            "stamp" => this with { IsStampedAtEnd = value == "end" },
            "decimal" => this with { DecimalMark = value == "comma" ? ',' : '.' },
            _ => throw new ArgumentOutOfRangeException(nameof(option)),
        };
    }

    private static double ParseDate(string text) => TimeFormat.Iso().Parse(text)?.Seconds
        ?? throw new PriceFileException($"'{text}' is not a date; write 2020-03-12 or \"2020-03-12 06:00\"");

    private static DateTimeZone ParseTimeZone(string text)
    {
        // The system's rules differ between machines. Windows lacks these names, and the silo's image has no rules.
        if (DateTimeZoneProviders.Tzdb.GetZoneOrNull(text) is { } zone)
        {
            return zone;
        }

        const double MaxOffsetSeconds = 14 * 3600;
        if (text is ['+' or '-', ..] && TimeFormat.Iso().Parse("1970-01-01 00:00" + text) is { } midnight
            && Math.Abs(midnight.Seconds) <= MaxOffsetSeconds)
        {
            return DateTimeZone.ForOffset(Offset.FromSeconds((int)-midnight.Seconds));
        }

        throw new PriceFileException($"'{text}' is not a time zone; write UTC, +02:00 or Europe/Berlin");
    }
}
