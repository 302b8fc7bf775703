using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The content of a file of depth.</summary>
/// <param name="Depth">The depth.</param>
/// <param name="Rows">The number of rows used.</param>
/// <param name="FitError">The root mean square error in the average impact of quotes, or 0 for an order book.</param>
/// <param name="Origin">A line that describes the file.</param>
internal sealed record ImportedDepth(MarketDepth Depth, int Rows, double FitError, string Origin);

/// <summary>The reader of an order book's cumulative depth, or of quotes with their price impact.</summary>
/// <param name="keys">The options of the file.</param>
/// <param name="file">The file, before its first row.</param>
internal sealed class DepthFile(DataFileKeys keys, ColumnFile file)
{
    /// <summary>The largest number of distances in an order book.</summary>
    public const int MaxBookRows = 10_000;

    private const double BasisPoints = 10_000;
    private const double MaxDistance = 9_900;

    /// <summary>The lowest accepted impact. Noise can make the impact of a small quote slightly negative.</summary>
    private const double MinImpact = -0.01;

    /// <summary>The largest plausible depth of one side, in dollars. It equals the largest value of a pool.</summary>
    private const double MaxDepth = PoolTicks.MaxValue;

    /// <summary>The largest accepted difference between the impact and the loss that the amounts imply.</summary>
    private const double MaxImpactDifference = 0.005;

    /// <summary>The period within which quotes are assumed to have the same market price, in seconds.</summary>
    private const double PricePeriod = 3600;

    private static readonly DataKey Pair = new("pair", "the pair whose order book is used, such as BTC-USD");
    private static readonly DataKey Sell = new("sell", "the token sold in the quotes that are used");
    private static readonly DataKey Buy = new("buy", "the token bought in the quotes that are used");
    private static readonly DataKey QuotePrice = new("quotePrice", "the dollar price of the quote or bought token");
    private static readonly DataKey Price = new("price", "the dollar price of one unit of the column sold");

    private static readonly FileColumn PairColumn = new("pair", "symbol") { IsOptional = true };
    private static readonly FileColumn Within = new("within_bps") { IsOptional = true };
    private static readonly FileColumn Bids = new("bids_quote") { IsOptional = true };
    private static readonly FileColumn Asks = new("asks_quote") { IsOptional = true };
    private static readonly FileColumn SellColumn = new("sell") { IsOptional = true };
    private static readonly FileColumn BuyColumn = new("buy") { IsOptional = true };
    private static readonly FileColumn Sold = new("sold") { IsOptional = true };
    private static readonly FileColumn SoldUsd = new("soldUsd") { IsOptional = true };
    private static readonly FileColumn Bought = new("bought") { IsOptional = true };
    private static readonly FileColumn Impact = new("impact", "price_impact") { IsOptional = true };

    private static readonly FileColumn[] BookColumns = [PairColumn, Within, Bids, Asks];
    private static readonly FileColumn[] QuoteColumns = [SellColumn, BuyColumn, Sold, SoldUsd, Bought, Impact];
    private static readonly string[] Dollars = ["", "USD", "USDC", "USDT", "DAI"];

    /// <summary>The options of a file of depth.</summary>
    public static IReadOnlyList<DataKey> Keys { get; } = [Pair, Sell, Buy, RowSelection.TimeKey, QuotePrice, Price];

    /// <summary>Reads a file of either shape. Returns null after reporting an error.</summary>
    public static ImportedDepth? Read(DataFileKeys keys, InputFolders folders)
    {
        using var file = keys.Open(folders, [RowSelection.TimeColumn, .. BookColumns, .. QuoteColumns], "mid");
        if (file is null)
        {
            return null;
        }

        var isBook = file.Has(Within) && file.Has(Bids) && !QuoteColumns.Any(file.Has);
        var hasSizes = file.Has(Sold) || file.Has(SoldUsd);
        if (!isBook && !(hasSizes && file.Has(Impact) && !BookColumns.Any(file.Has)))
        {
            file.ReportMissing("the header needs either within_bps and bids_quote for an order book, "
                + "or impact with sold or soldUsd for quotes, and no column of the other shape");
            return null;
        }

        try
        {
            var reader = new DepthFile(keys, file);
            var read = isBook ? reader.ReadBook() : reader.ReadQuotes();
            return read is not null && reader.CheckSize(read.Depth) ? read : null;
        }
        catch (ArgumentException e)
        {
            keys.Error("DEPTH", $"{file.Name}: {e.Message}; check that amounts are in whole tokens");
            return null;
        }
    }

    private bool CheckSize(MarketDepth depth)
    {
        var size = Math.Max(depth.Bids.Sum(band => band.Size), depth.Asks.Sum(band => band.Size));
        if (size > MaxDepth)
        {
            keys.Error("BASE_UNITS", $"{file.Name} has a depth of {QuantityFormat.Text(size, Usd.Info)}, which no "
                + "market has; give amounts in whole tokens and not in base units, and check the dollar price");
        }

        return size <= MaxDepth;
    }

    private ImportedDepth? ReadBook()
    {
        keys.Reject($"{file.Name} is an order book and not a list of quotes", Sell, Buy, Price);
        var selection = new RowSelection(keys, file, (Pair, PairColumn));
        var rows = new List<BookRow>();
        while (selection.Read())
        {
            var distance = file.Positive(Within);
            if (distance > MaxDistance)
            {
                file.Invalid(Within, "OUT_OF_RANGE", $"it must be at most {MaxDistance}");
            }

            var bids = file.NonNegative(Bids) ?? 0;
            var asks = file.Has(Asks) ? file.NonNegative(Asks) ?? 0 : bids;
            rows.Add(new BookRow(file.Line, selection.Time, (distance ?? 0) / BasisPoints, bids, asks));
        }

        var currency = selection.ValueOf(PairColumn).Split('-', '/', '_')[^1];
        if (!selection.Validate() || ReadQuotePrice(currency) is not { } price)
        {
            return null;
        }

        rows = [.. selection.KeepLatest(rows, row => row.Time).OrderBy(row => row.Distance)];
        if (!CheckCumulative(rows))
        {
            return null;
        }

        var depth = new MarketDepth(
            MarketDepth.FromCumulative(rows.Select(row => (row.Distance, row.Bids * price)), isAsk: false),
            MarketDepth.FromCumulative(rows.Select(row => (row.Distance, row.Asks * price)), isAsk: true),
            includesFees: false);
        var note = file.Has(Asks) ? "" : "; the asks are assumed to mirror the bids";
        return new ImportedDepth(depth, rows.Count, 0, $"{rows.Count} distances, read from {file.Name}{note}");
    }

    private bool CheckCumulative(List<BookRow> rows)
    {
        if (rows.Count > MaxBookRows)
        {
            keys.Error("TOO_MANY_ROWS", $"{file.Name} has more than {MaxBookRows} distances; keep fewer of them");
            return false;
        }

        foreach (var (near, far) in rows.Zip(rows.Skip(1)))
        {
            if (near.Distance == far.Distance)
            {
                var message = $"line {near.Line} has the same within_bps, so keep only one";
                keys.Problems.Add(file.Name, far.Line, 1, "DUPLICATE_ROW", message);
            }
            else if (far.Bids < near.Bids || far.Asks < near.Asks)
            {
                keys.Problems.Add(file.Name, far.Line, 1, "NOT_CUMULATIVE", "the depth is less than at the smaller "
                    + $"distance in line {near.Line}; each row must include all orders that are nearer to the mid");
                break;
            }
        }

        return !keys.HasErrors;
    }

    private ImportedDepth? ReadQuotes()
    {
        keys.Reject($"{file.Name} is a list of quotes, which sell and buy select", Pair);
        if (file.Has(SoldUsd))
        {
            keys.Reject("the column soldUsd gives the value of each sale", Price, QuotePrice);
        }
        else if (file.Has(Bought))
        {
            keys.Reject("the column bought gives the value of each sale", Price);
        }
        else
        {
            keys.Reject($"{file.Name} has no column bought", QuotePrice);
            keys.Require(Price);
        }

        var selection = new RowSelection(keys, file, (Sell, SellColumn), (Buy, BuyColumn));
        var rows = new List<QuoteRow>();
        while (selection.Read())
        {
            if (ReadQuote(selection.Time) is { } row)
            {
                rows.Add(row);
            }
        }

        if (!selection.Validate() || !CheckScale(rows))
        {
            return null;
        }

        CheckImpacts(rows);
        var quotes = rows.ConvertAll(row => row.Quote);
        if (file.Has(SoldUsd))
        {
            return Fit(quotes);
        }

        var price = file.Has(Bought)
            ? ReadQuotePrice(selection.ValueOf(BuyColumn))
            : keys.Positive(Price, UsdPerToken.Info);
        return price is { } factor ? Fit(quotes.ConvertAll(quote => quote with { Size = quote.Size * factor })) : null;
    }

    /// <summary>Reads a quote. Its size is in the first that the file has of soldUsd, bought and sold.</summary>
    private QuoteRow? ReadQuote(double time)
    {
        var impact = file.Text(Impact).EndsWith('%') ? file.Fraction(Impact) : file.Number(Impact);
        if (impact is < MinImpact or >= 1)
        {
            impact = file.Invalid(Impact, "OUT_OF_RANGE", "write the loss as a fraction, such as 0.02 for 2 %");
        }

        var sold = file.Positive(file.Has(SoldUsd) ? SoldUsd : Sold);
        var size = file.Has(Bought) && !file.Has(SoldUsd) ? file.Positive(Bought) / (1 - impact) : sold;
        return size is { } value && impact is { } loss && sold is { } tokens
            ? new QuoteRow(file.Line, time, new ImpactQuote(value, loss), value / tokens)
            : null;
    }

    /// <summary>Rejects a quote whose amounts imply a price of another magnitude than the median quote.</summary>
    private bool CheckScale(List<QuoteRow> rows)
    {
        var median = rows.Select(row => row.MarketPrice).Order().ElementAtOrDefault(rows.Count / 2);
        double GetRatio(QuoteRow row) => ScaleBreaks.GetRatio(row.MarketPrice, median);

        // The rounding of an impact near 1 distorts the implied price.
        const double MaxImpact = 0.99;
        var outlier = rows.Find(row => row.Quote.Impact < MaxImpact && GetRatio(row) >= ScaleBreaks.Ratio);
        if (outlier is not null)
        {
            keys.Problems.Add(file.Name, outlier.Line, 1, "BASE_UNITS", "against the median quote, "
                + $"{ScaleBreaks.Describe(GetRatio(outlier))}; give sold and bought in whole tokens");
        }

        return outlier is null;
    }

    /// <summary>Warns if the largest tenth of the quotes implies another market price than the smallest ones.</summary>
    private void CheckImpacts(List<QuoteRow> rows)
    {
        var differences =
            from period in rows.GroupBy(row => Math.Floor(row.Time / PricePeriod))
            let bySize = period.OrderBy(row => row.Quote.Size).ToList()
            from row in bySize.Skip(1)
            orderby row.Quote.Size descending
            select (Row: row, Ratio: row.MarketPrice / bySize[0].MarketPrice);
        var largest = differences.Take(rows.Count / 10 + 1).OrderBy(difference => difference.Ratio).ToList();
        if (largest.Count == 0 || Math.Abs(largest[largest.Count / 2].Ratio - 1) <= MaxImpactDifference)
        {
            return;
        }

        var (median, ratio) = largest[largest.Count / 2];
        var implied = QuantityFormat.Text(1 - (1 - median.Quote.Impact) * ratio, Fraction.Info);
        keys.Problems.Warn(file.Name, median.Line, 1, "INCONSISTENT_IMPACT", "impact is "
            + $"{QuantityFormat.Text(median.Quote.Impact, Fraction.Info)}, but sold and bought imply {implied} against "
            + "the smallest quote of that hour; impact is used, and must be the average loss as a fraction");
    }

    private ImportedDepth Fit(List<ImpactQuote> quotes)
    {
        if (!quotes.TrueForAll(quote => quote.Size is > 1 / MarketDepth.MaxSize and < MarketDepth.MaxSize))
        {
            throw new ArgumentException("a quote is worth less than 1e-15 USD or more than 1e15 USD");
        }

        var fit = new ImpactFit(quotes);
        var depth = new MarketDepth(fit.Bands, fit.Bands, includesFees: true);

        // The fit is noticeably optimistic where it is too low by more than a fifth and more than 25 bps.
        double Understatement(ImpactQuote quote) =>
            quote.Impact - fit.ImpactAt(quote.Size) - Math.Max(0.2 * quote.Impact, 0.0025);
        var worst = fit.Medians.MaxBy(Understatement);
        if (Understatement(worst) > 0)
        {
            var fitted = QuantityFormat.Text(fit.ImpactAt(worst.Size), Fraction.Info);
            var quoted = QuantityFormat.Text(worst.Impact, Fraction.Info);
            keys.Warn("DEPTH_FIT", $"{file.Name}: the fitted impact of {QuantityFormat.Text(worst.Size, Usd.Info)} is "
                + $"{fitted}, but the quotes have {quoted}; check them, or select one time");
        }

        var covered = quotes.Where(quote => quote.Size <= fit.Medians[^1].Size);
        var errors = covered.Select(quote => fit.ImpactAt(quote.Size) - quote.Impact);
        var fitError = QuantityFormat.Rounded(Math.Sqrt(errors.Average(error => error * error)), 3);
        var origin = $"fitted to {quotes.Count} quotes in {file.Name}; purchases are assumed to mirror sales";
        return new ImportedDepth(depth, quotes.Count, fitError, origin);
    }

    private double? ReadQuotePrice(string currency)
    {
        if (keys.Has(QuotePrice))
        {
            return keys.Positive(QuotePrice, UsdPerToken.Info);
        }

        if (Dollars.Contains(currency, StringComparer.OrdinalIgnoreCase))
        {
            return 1;
        }

        keys.Require(QuotePrice);
        return null;
    }

    /// <summary>A quote with the price without impact that it implies, in units of its size per token sold.</summary>
    private sealed record QuoteRow(int Line, double Time, ImpactQuote Quote, double MarketPrice);

    private sealed record BookRow(int Line, double Time, double Distance, double Bids, double Asks);
}
