using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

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
    private static readonly FileColumn Bought = new("bought") { IsOptional = true };
    private static readonly FileColumn Impact = new("impact", "price_impact") { IsOptional = true };

    private static readonly FileColumn[] BookColumns = [PairColumn, Within, Bids, Asks];
    private static readonly FileColumn[] QuoteColumns = [SellColumn, BuyColumn, Sold, Bought, Impact];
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
        if (!isBook && !(file.Has(Sold) && file.Has(Impact) && !BookColumns.Any(file.Has)))
        {
            file.Error(null, "MISSING_COLUMN", "the header needs either within_bps and bids_quote for an order book, "
                + "or sold and impact for quotes, and no column of the other shape");
            return null;
        }

        try
        {
            var reader = new DepthFile(keys, file);
            return isBook ? reader.ReadBook() : reader.ReadQuotes();
        }
        catch (ArgumentException e)
        {
            keys.Error("DEPTH", $"{file.Name}: {e.Message}; check that amounts are in whole tokens");
            return null;
        }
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
        if (file.Has(Bought))
        {
            keys.Reject("the column bought gives the value of each sale", Price);
        }
        else
        {
            keys.Reject($"{file.Name} has no column bought", QuotePrice);
            keys.Require(Price);
        }

        var selection = new RowSelection(keys, file, (Sell, SellColumn), (Buy, BuyColumn));
        var quotes = new List<ImpactQuote>();
        while (selection.Read())
        {
            if (ReadQuote() is { } quote)
            {
                quotes.Add(quote);
            }
        }

        if (!selection.Validate())
        {
            return null;
        }

        var price = file.Has(Bought)
            ? ReadQuotePrice(selection.ValueOf(BuyColumn))
            : keys.Positive(Price, UsdPerToken.Info);
        return price is { } factor ? Fit(quotes.ConvertAll(quote => quote with { Size = quote.Size * factor })) : null;
    }

    /// <summary>Reads a quote. Its size is in the bought token if the file has it, and else in the sold one.</summary>
    private ImpactQuote? ReadQuote()
    {
        var impact = file.Text(Impact).EndsWith('%') ? file.Fraction(Impact) : file.Number(Impact);
        if (impact is < MinImpact or >= 1)
        {
            impact = file.Invalid(Impact, "OUT_OF_RANGE", "write the loss as a fraction, such as 0.02 for 2 %");
        }

        var sold = file.Positive(Sold);
        var size = file.Has(Bought) ? file.Positive(Bought) / (1 - impact) : sold;
        return size is { } value && impact is { } loss ? new ImpactQuote(value, loss) : null;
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

    private sealed record BookRow(int Line, double Time, double Distance, double Bids, double Asks);
}
