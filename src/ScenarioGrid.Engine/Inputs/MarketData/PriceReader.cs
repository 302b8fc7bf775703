namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The conversion of a file's rows to price bars.</summary>
/// <remarks>The date format and the decimal mark are each detected in a pass that ends as soon as one candidate
/// remains, usually at the first row. A final pass parses the rows.</remarks>
internal sealed class PriceReader
{
    /// <summary>The positions of open, high, low and close in files without a header: the order of most exchanges, that
    /// of Coinbase, and that of Bitfinex and KuCoin.</summary>
    private static readonly int[][] PriceOrders = [[0, 1, 2, 3], [2, 1, 0, 3], [0, 2, 3, 1]];

    private readonly string _file;
    private readonly IRowSource _source;
    private readonly PriceFileOptions _options;
    private readonly PriceColumns _columns;

    public PriceReader(string file, IRowSource source, PriceFileOptions options)
    {
        _file = file;
        _source = source;
        _options = options;

        // Cells are decoded on demand, so the enumeration stays open while the columns are examined.
        using var rows = source.ReadRows().GetEnumerator();
        var head = new List<SourceRow>();
        while (head.Count < PriceColumns.HeadRows && rows.MoveNext())
        {
            head.Add(rows.Current);
        }

        _columns = new PriceColumns(file, head, options);
    }

    /// <summary>Reads the bars in the requested period.</summary>
    /// <exception cref="PriceFileException">The file is invalid or ambiguous.</exception>
    public PriceBars Read()
    {
        var format = DetectTimeFormat();
        var decimalMark = _options.DecimalMark ?? DetectDecimalMark();
        var clock = new WallClock(_options.TimeZone);
        var bars = new List<PriceBar>();
        foreach (var row in ReadDataRows())
        {
            var written = format.Parse(_columns.GetTime(row)) ?? throw InvalidTime(row);
            var time = clock.ToUtc(written)
                ?? throw Error(row, "the time does not exist in the time zone; correct the option timeZone");
            if (time < _options.From || time >= _options.To)
            {
                continue;
            }

            if (bars.Count == SeriesTable.MaxBars)
            {
                throw Error(row, $"more than {SeriesTable.MaxBars} rows; shorten the period with from and to");
            }

            bars.Add(ReadBar(row, time, decimalMark));
        }

        if (_columns.IsOrderUnknown)
        {
            OrderPrices(bars);
        }

        var isStampedAtEnd = _options.IsStampedAtEnd ?? false;
        var read = new PriceBars(_file, _source.RowName, bars, hasRange: _columns.Prices.Length > 1, isStampedAtEnd);
        read.CheckScale();
        return read;
    }

    /// <summary>Enumerates the rows of the selected asset that have a closing price.</summary>
    private IEnumerable<SourceRow> ReadDataRows()
    {
        var symbol = _options.Symbol;
        foreach (var row in _source.ReadRows().Skip(_columns.HeaderRows))
        {
            if (row.Count != _columns.Count)
            {
                throw Error(row, $"{row.Count} cells, but the first row has {_columns.Count}");
            }

            if (_columns.IsHeader(row) || PriceText.IsMissing(row.Cell(_columns.Prices[^1])))
            {
                continue;
            }

            var rowSymbol = _columns.Symbol is { } column ? row.Cell(column) : symbol;
            symbol ??= rowSymbol;
            if (string.Equals(rowSymbol, symbol, StringComparison.OrdinalIgnoreCase))
            {
                yield return row;
            }
            else if (_options.Symbol is null)
            {
                throw Error(row, "the symbol differs from that of the first row; select one with the option symbol");
            }
        }
    }

    private TimeFormat DetectTimeFormat()
    {
        if (!ReadDataRows().Any())
        {
            throw new PriceFileException(_options.Symbol is { } symbol
                ? $"{_file}: no row has the symbol '{symbol}' and a price"
                : $"{_file}: no row has a price, because column {_columns.Prices[^1] + 1} is empty; fill it in, or "
                    + "name another column with the option close");
        }

        var formats = TimeFormat.Detect(ReadDataRows().Select(_columns.GetTime), _options.DateFormat);
        return formats is [var format]
            ? format
            : throw new PriceFileException($"{_file}: the dates are ambiguous; set the option dateFormat to "
                + string.Join(" or ", formats.Select(candidate => candidate.Name)));
    }

    private char DetectDecimalMark()
    {
        var hasComma = false;
        var isAmbiguous = false;
        foreach (var text in ReadDataRows().SelectMany(row => _columns.Prices.Select(row.Cell)))
        {
            var withPoint = PriceText.Parse(text, '.');
            var withComma = PriceText.Parse(text, ',');
            if (withPoint.HasValue != withComma.HasValue)
            {
                return withPoint.HasValue ? '.' : ',';
            }

            hasComma |= text.Contains(',', StringComparison.Ordinal);
            isAmbiguous |= !Nullable.Equals(withPoint, withComma);
        }

        return isAmbiguous && (hasComma || !_source.PrefersDecimalPoint)
            ? throw new PriceFileException($"{_file}: the mark in the prices can be a decimal mark or a thousands "
                + "separator; set the option decimal to point or comma")
            : '.';
    }

    private PriceBar ReadBar(SourceRow row, double time, char decimalMark)
    {
        Span<double> prices = stackalloc double[_columns.Prices.Length];
        for (var i = 0; i < prices.Length; i++)
        {
            var column = _columns.Prices[i];
            var price = PriceText.Parse(row.Cell(column), decimalMark);
            prices[i] = price is null or double.NaN ? throw InvalidPrice(row, column) : price.Value;
        }

        return prices.Length > 1
            ? new PriceBar(row.Number, time, prices[0], prices[1], prices[2], prices[3])
            : new PriceBar(row.Number, time, prices[0], prices[0], prices[0], prices[0]);
    }

    /// <summary>Applies the only order of columns in which every open and close lies between its low and high.
    /// </summary>
    private void OrderPrices(List<PriceBar> bars)
    {
        var fitting = PriceOrders.Where(order => bars.TrueForAll(bar => Reorder(bar, order).IsWithinRange)).ToList();
        var isDecided = fitting.Count > 0 && fitting.Skip(1)
            .All(order => bars.TrueForAll(bar => Reorder(bar, order) == Reorder(bar, fitting[0])));
        if (!isDecided)
        {
            throw new PriceFileException($"{_file}: it has no header, and the prices do not show which column is "
                + "which; give column numbers with the options open, high, low and close, or close alone");
        }

        for (var i = 0; i < bars.Count; i++)
        {
            bars[i] = Reorder(bars[i], fitting[0]);
        }
    }

    private static PriceBar Reorder(PriceBar bar, int[] order)
    {
        ReadOnlySpan<double> prices = [bar.Open, bar.High, bar.Low, bar.Close];
        return new PriceBar(bar.Row, bar.Time, prices[order[0]], prices[order[1]], prices[order[2]], prices[order[3]]);
    }

    private PriceFileException InvalidPrice(SourceRow row, int column) => PriceText.IsMissing(row.Cell(column))
        ? Error(row, $"the price in column {column + 1} is empty or missing, although the row has a close; fill it in, "
            + "delete the row, or read closes alone with the option close")
        : Error(row, $"the price in column {column + 1} is not a number");

    private PriceFileException InvalidTime(SourceRow row)
    {
        var problem = _options.DateFormat is { } format
            ? $"the time does not match the dateFormat '{format}', or is not between 1900 and 2100"
            : "the time is not a date in the file's format or a Unix time since 1990; name the column with the option "
                + "time, or set the option dateFormat, for example to dd/MM/yyyy or unix-s";
        return Error(row, TimeFormat.Explain(_columns.GetTime(row), problem));
    }

    private PriceFileException Error(SourceRow row, string message) =>
        new($"{_file}: {_source.RowName} {row.Number}: {message}");
}
