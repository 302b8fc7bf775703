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
    private static readonly FileColumn Forward = new("forward");
    private static readonly FileColumn Strike = new("strike");
    private static readonly FileColumn OptionType = new("type", "option_type") { IsOptional = true };
    private static readonly QuoteColumns Volatilities = new("iv", "iv_bid", "iv_ask");
    private static readonly QuoteColumns Prices = new("price", "bid", "ask");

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

    /// <summary>Reads the quotes of one asset for a fit. Returns null after reporting an error.</summary>
    public static List<VolatilityQuote>? Read(DataFileKeys keys, InputFolders folders)
    {
        if (ReadRows(keys, folders, hasOneAsset: true) is not { } rows)
        {
            return null;
        }

        WarnOfUnusedAndRepeatedQuotes(rows, keys.Problems);
        return [.. rows.Select(row => row.Quote).OfType<VolatilityQuote>()];
    }

    /// <summary>Reads the rows of all assets, unless the keys select one. Returns null after reporting an error.
    /// </summary>
    public static List<OptionQuoteRow>? ReadChain(DataFileKeys keys, InputFolders folders) =>
        ReadRows(keys, folders, hasOneAsset: keys.Has(Asset));

    private static List<OptionQuoteRow>? ReadRows(DataFileKeys keys, InputFolders folders, bool hasOneAsset)
    {
        FileColumn[] contract = [RowSelection.TimeColumn, AssetColumn, Expiry, Forward, Strike, OptionType];
        using var file = keys.Open(folders, [.. contract, .. Volatilities.All, .. Prices.All], "open_interest");
        if (file is null)
        {
            return null;
        }

        var hasPrices = Prices.AreIn(file) && file.Has(OptionType);
        var hasVolatilities = Volatilities.AreIn(file) && !keys.Has(PriceUnit);
        if (!file.Has(RowSelection.TimeColumn) || !(hasPrices || hasVolatilities))
        {
            file.Error(null, "MISSING_COLUMN", "the header needs time, and either implied volatilities (iv, or iv_bid "
                + "and iv_ask) or, with priceUnit, prices (type and price, or type, bid and ask)");
        }
        else if (!hasVolatilities)
        {
            keys.Require(PriceUnit);
        }

        (hasVolatilities ? Volatilities : Prices).WarnIfRedundant(file, keys);
        var reader = new OptionQuoteFile(keys, file, hasOneAsset);
        return keys.HasErrors ? null : reader.ReadLatestDay();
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
        var expiry = _selection.ReadTime(Expiry);
        var years = (expiry - _selection.Time) / Tick.SecondsPerYear;
        if (years <= 0)
        {
            years = _file.Invalid(Expiry, "OUT_OF_RANGE", "it must be after the time of the quote");
        }

        var forward = _file.Positive(Forward);
        var strike = _file.Positive(Strike);
        return new OptionQuoteRow(_file.Name, _file.Line, _selection.Time, _file.Text(AssetColumn))
        {
            Type = _file.Text(OptionType),
            Expiry = expiry ?? 0,
            Forward = forward ?? 0,
            Strike = strike ?? 0,
            Quote = ReadQuote(years, forward, strike / forward),
        };
    }

    /// <summary>Returns the quote in the current row, or null if it is invalid or has no implied volatility.</summary>
    /// <param name="years">The time to expiry.</param>
    /// <param name="forward">The forward in dollars.</param>
    /// <param name="strike">The strike divided by the forward.</param>
    private VolatilityQuote? ReadQuote(double? years, double? forward, double? strike)
    {
        if (strike is < 1e-4 or > 1e4)
        {
            strike = _file.Invalid(Strike, "OUT_OF_RANGE", "write it in the same unit as the forward");
        }

        var mid = (_priceUnit is null ? Volatilities : Prices).ReadMid(_file);
        if (years is not { } time || strike is not { } ratio || mid is not > 0)
        {
            return null;
        }

        var volatility = _priceUnit switch
        {
            null => CheckVolatility(mid.Value),
            "usd" => ImplyVolatility(mid.Value / forward!.Value, ratio, time),
            _ => ImplyVolatility(mid.Value, ratio, time),
        };
        return volatility is { } value ? new VolatilityQuote(time, LaneMath.Log(ratio), value) : null;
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

        /// <summary>Returns the mid value, 0 if a side is not quoted, or null after reporting an error.</summary>
        public double? ReadMid(ColumnFile file)
        {
            if (file.Has(_single))
            {
                return file.NonNegative(_single, ifEmpty: 0);
            }

            var low = file.NonNegative(_bid, ifEmpty: 0);
            var high = file.NonNegative(_ask, ifEmpty: 0);
            if (low == 0 || high == 0)
            {
                return 0;
            }

            return low > high ? file.Invalid(_bid, "CROSSED_QUOTE", "it must not be above the ask") : (low + high) / 2;
        }
    }
}
