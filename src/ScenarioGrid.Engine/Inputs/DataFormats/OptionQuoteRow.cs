using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>One row of a file of option quotes.</summary>
/// <param name="File">The file's name in messages.</param>
/// <param name="Line">The line of the row.</param>
/// <param name="Time">The time of the quote, in seconds since 1970.</param>
/// <param name="Asset">The underlying, which is empty if the file does not name it.</param>
internal sealed record OptionQuoteRow(string File, int Line, double Time, string Asset)
{
    /// <summary>The type of the option as it is written, which is empty if the quote applies to both types.</summary>
    public required string Type { get; init; }

    /// <summary>The time of the expiry, in seconds since 1970.</summary>
    public required double Expiry { get; init; }

    /// <summary>The forward in dollars per coin.</summary>
    public required double Forward { get; init; }

    /// <summary>The strike in dollars per coin.</summary>
    public required double Strike { get; init; }

    /// <summary>The implied volatility, or null if the row has none.</summary>
    public required VolatilityQuote? Quote { get; init; }

    /// <summary>The implied volatilities of the bid and the ask. The first is 0 if the bid has no time value.</summary>
    public (double Bid, double Ask) Spread { get; init; }

    /// <summary>The price to buy the option as a share of the forward, or null if the file has no such price.</summary>
    public double? Ask { get; init; }

    /// <summary>True if the row has a bid, an ask or a mark. One side alone gives no implied volatility.</summary>
    public bool IsQuoted { get; init; }

    /// <summary>True for a call below the forward and for a put above it.</summary>
    public bool IsInTheMoney => Type is [var initial, ..] && (initial is 'c' or 'C') == (Strike < Forward);
}
