using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The reader of the option quotes of one day, as implied volatilities.</summary>
internal sealed class OptionQuoteFile
{
    private static readonly DataKey Asset = new("asset", "the asset whose quotes are used");
    private static readonly DataKey PriceUnit =
        new("priceUnit", "the unit of the option prices: the underlying coin or usd", "coin", "usd");

    private static readonly FileColumn AssetColumn = new("asset", "underlying") { IsOptional = true };
    private static readonly FileColumn Expiry = new("expiry", "expiration", "maturity");
    private static readonly FileColumn Forward = new("forward") { IsInDollars = true };
    private static readonly FileColumn Strike = new("strike") { IsInDollars = true };
    private static readonly FileColumn OptionType = new("type", "option_type") { IsOptional = true };
    private static readonly QuoteColumns Volatilities = new("iv", "iv_bid", "iv_ask");
    private static readonly QuoteColumns Prices = new("price", "bid", "ask");

    private static readonly FileColumn[] Columns =
    [
        RowSelection.TimeColumn, AssetColumn, Expiry, Forward, Strike, OptionType, .. Volatilities.All, .. Prices.All,
    ];

    private readonly ColumnFile _file;
    private readonly RowSelection _selection;

    /// <summary>The unit of the prices, or null if implied volatilities are read.</summary>
    private readonly string? _priceUnit;

    private OptionQuoteFile(DataFileKeys keys, ColumnFile file, bool hasOneAsset)
    {
        _file = file;
        _selection = new RowSelection(keys, file, hasOneAsset ? [(Asset, AssetColumn)] : []);
        _priceUnit = keys.Text(PriceUnit);
    }

    /// <summary>The options for reading the file.</summary>
    public static IReadOnlyList<DataKey> Keys { get; } = [Asset, RowSelection.TimeKey, PriceUnit];

    /// <summary>The standard names of the columns.</summary>
    public static IReadOnlyList<string> ColumnNames { get; } = [.. Columns.Select(column => column.Name)];

    /// <summary>Reads the quotes of one asset for a fit. Returns null after reporting an error.</summary>
    public static List<VolatilityQuote>? Read(DataFileKeys keys, InputFolders folders)
    {
        if (ReadRows(keys, folders, hasOneAsset: true) is not { } rows)
        {
            return null;
        }

        var preferred = PreferOutOfTheMoney(rows);
        WarnOfUnusedAndRepeatedQuotes(preferred, keys.Problems);
        return [.. preferred.Select(row => row.Quote).OfType<VolatilityQuote>()];
    }

    /// <summary>Reads the rows of all assets, unless the keys select one. Returns null after reporting an error.
    /// </summary>
    public static List<OptionQuoteRow>? ReadChain(DataFileKeys keys, InputFolders folders) =>
        ReadRows(keys, folders, hasOneAsset: keys.Has(Asset));

    private static List<OptionQuoteRow>? ReadRows(DataFileKeys keys, InputFolders folders, bool hasOneAsset)
    {
        using var file = keys.Open(folders, Columns, "open_interest");
        if (file is null)
        {
            return null;
        }

        var hasPrices = Prices.AreIn(file) && file.Has(OptionType);
        var hasVolatilities = Volatilities.AreIn(file) && !keys.Has(PriceUnit);
        if (!file.Has(RowSelection.TimeColumn) || !(hasPrices || hasVolatilities))
        {
            file.ReportMissing("the header needs time, and either implied volatilities (iv, or iv_bid "
                + "and iv_ask) or, with priceUnit, prices (type and price, or type, bid and ask)");
        }
        else if (!hasVolatilities && keys.Names.IsFromCommandLine)
        {
            file.ReportMissing("a command needs implied volatilities, so add iv, or iv_bid and iv_ask. "
                + "Only a campaign can read prices, with the key priceUnit");
        }
        else if (!hasVolatilities)
        {
            keys.Require(PriceUnit);
        }

        (hasVolatilities ? Volatilities : Prices).WarnIfRedundant(file, keys);
        var reader = new OptionQuoteFile(keys, file, hasOneAsset);
        var rows = keys.HasErrors ? null : reader.ReadLatestDay();
        if (rows is not null)
        {
            QuoteArbitrage.Warn(rows, PreferOutOfTheMoney(rows), keys.Problems);
        }

        return rows;
    }

    /// <summary>Removes the options in the money where the other type is quoted, because their spreads are wide.
    /// </summary>
    private static List<OptionQuoteRow> PreferOutOfTheMoney(List<OptionQuoteRow> rows)
    {
        static (string Asset, (double, double) Contract) GetKey(OptionQuoteRow row) =>
            (row.Asset, (row.Expiry, row.Strike));

        var quoted = rows.Where(row => row is { IsInTheMoney: false, IsQuoted: true }).Select(GetKey).ToHashSet();
        return rows.FindAll(row => !row.IsInTheMoney || !quoted.Contains(GetKey(row)));
    }

    private static void WarnOfUnusedAndRepeatedQuotes(List<OptionQuoteRow> rows, DiagnosticBag problems)
    {
        if (rows.FindAll(row => row.Quote is null) is [var first, ..] skipped)
        {
            problems.Warn(first.File, first.Line, 1, "UNUSED_QUOTES", $"{skipped.Count} of {rows.Count} quotes "
                + "are not used, starting with this one; they lack a bid, an ask or an implied volatility");
        }

        var repeated = rows.Where(row => row.Quote is not null)
            .GroupBy(row => (row.Time, row.Type, row.Quote)).FirstOrDefault(group => group.Count() > 1);
        if (repeated?.ToList() is [var original, var copy, ..])
        {
            problems.Warn(copy.File, copy.Line, 1, "DUPLICATE_ROW", $"this quote repeats line {original.Line}, "
                + "and has twice the weight in the fit; remove all repeated quotes");
        }
    }

    private List<OptionQuoteRow>? ReadLatestDay()
    {
        var rows = new List<OptionQuoteRow>();
        while (_selection.Read())
        {
            rows.Add(ReadRow());
        }

        return _selection.Validate()
            ? _selection.KeepLatest(rows, row => Math.Floor(row.Time / RowSelection.Day) * RowSelection.Day)
            : null;
    }

    /// <summary>Reads the current row. Its numbers have no meaning if an error is reported.</summary>
    private OptionQuoteRow ReadRow()
    {
        var expiry = _file.Time(Expiry);
        var years = (expiry - _selection.Time) / Tick.SecondsPerYear;
        if (years <= 0)
        {
            years = _file.Invalid(Expiry, "OUT_OF_RANGE", "it must be after the time of the quote");
        }

        var forward = _file.Positive(Forward);
        var strike = _file.Positive(Strike);
        var sides = (_priceUnit is null ? Volatilities : Prices).ReadSides(_file);
        var unit = _priceUnit == "usd" ? forward : 1;
        var (quote, spread) = ReadQuote(years, forward, strike / forward, sides);
        return new OptionQuoteRow(_file.Name, _file.Line, _selection.Time, _file.Text(AssetColumn))
        {
            Type = _file.Text(OptionType),
            Expiry = expiry ?? 0,
            Forward = forward ?? 0,
            Strike = strike ?? 0,
            Quote = quote,
            Spread = spread,
            Ask = _priceUnit is null ? null : sides?.Ask / unit,
            IsQuoted = !Array.TrueForAll((_priceUnit is null ? Volatilities : Prices).All, _file.IsEmpty),
        };
    }

    /// <summary>Returns the quote in the current row and the volatilities of its two sides.</summary>
    /// <remarks>The quote is null if it is invalid or has no implied volatility.</remarks>
    /// <param name="years">The time to expiry.</param>
    /// <param name="forward">The forward in dollars.</param>
    /// <param name="strike">The strike divided by the forward.</param>
    /// <param name="sides">The bid and the ask as they are written, or null.</param>
    private (VolatilityQuote? Quote, (double, double) Spread) ReadQuote(
        double? years, double? forward, double? strike, (double Bid, double Ask)? sides)
    {
        if (strike is < 1e-4 or > 1e4)
        {
            strike = _file.Invalid(Strike, "OUT_OF_RANGE", "write it in the same unit as the forward");
        }

        if (years is not { } time || strike is not { } ratio || sides is not (var bid, var ask))
        {
            return default;
        }

        var unit = _priceUnit == "usd" ? forward!.Value : 1;
        var mid = (bid + ask) / 2 / unit;
        if ((_priceUnit is null ? CheckVolatility(mid) : ImplyVolatility(mid, ratio, time)) is not { } volatility)
        {
            return default;
        }

        var isCall = _file.Text(OptionType) is ['c' or 'C', ..];
        double? Imply(double side) =>
            _priceUnit is null ? side : SurfaceFit.ImplyVolatility(side / unit, ratio, time, isCall);

        var spread = bid == ask ? (volatility, volatility) : (Imply(bid) ?? 0, Imply(ask) ?? SurfaceFit.MaxVolatility);
        return (new VolatilityQuote(time, LaneMath.Log(ratio), volatility), spread);
    }

    private double? CheckVolatility(double volatility) =>
        volatility is >= SurfaceFit.MinVolatility and <= SurfaceFit.MaxVolatility
            ? volatility
            : _file.Invalid(Volatilities.LastIn(_file), "OUT_OF_RANGE", "write a fraction, such as 0.55 for 55 %");

    private double? ImplyVolatility(double price, double strike, double years)
    {
        var type = _file.Text(OptionType).ToUpperInvariant();
        if (type is not ("CALL" or "C" or "PUT" or "P"))
        {
            return _file.Invalid(OptionType, "CHOICE", "write call or put");
        }

        var isCall = type[0] == 'C';
        var maxPrice = isCall ? 1 : strike;
        return price < maxPrice
            ? SurfaceFit.ImplyVolatility(price, strike, years, isCall)
            : _file.Invalid(Prices.LastIn(_file), "OUT_OF_RANGE", "no option is worth this much, so check priceUnit");
    }

    /// <summary>The columns of a quantity that is given as a bid and an ask, or as one value.</summary>
    private sealed class QuoteColumns(string single, string bid, string ask)
    {
        private readonly FileColumn _single = new(single) { IsOptional = true };
        private readonly FileColumn _bid = new(bid) { IsOptional = true };
        private readonly FileColumn _ask = new(ask) { IsOptional = true };

        public FileColumn[] All => [_single, _bid, _ask];

        public bool AreIn(ColumnFile file) => file.Has(_single) || (file.Has(_bid) && file.Has(_ask));

        public void WarnIfRedundant(ColumnFile file, DataFileKeys keys)
        {
            if (file.Has(_single) && (file.Has(_bid) || file.Has(_ask)))
            {
                keys.Warn("UNUSED_COLUMN", $"{file.Name}: {_single.Name} is used instead of {_bid.Name} and "
                    + $"{_ask.Name}; list the columns that are not wanted under ignoreColumns");
            }
        }

        public FileColumn LastIn(ColumnFile file) => file.Has(_single) ? _single : _ask;

        /// <summary>Returns the bid and the ask, or null if a side is not quoted or an error is reported.</summary>
        public (double Bid, double Ask)? ReadSides(ColumnFile file)
        {
            var low = file.NonNegative(file.Has(_single) ? _single : _bid, ifEmpty: 0);
            var high = file.Has(_single) ? low : file.NonNegative(_ask, ifEmpty: 0);
            if (low is not > 0 || high is not > 0)
            {
                return null;
            }

            if (low > high)
            {
                file.Invalid(_bid, "CROSSED_QUOTE", "it must not be above the ask");
                return null;
            }

            return (low.Value, high.Value);
        }
    }
}
