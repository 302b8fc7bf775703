using System.Globalization;
using System.Text.RegularExpressions;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The positions of the time, the prices and the symbol in the rows of a price file.</summary>
/// <remarks>Messages quote column names only if the file has a time column. A campaign may come from another person
/// and name a file that contains secrets.</remarks>
internal sealed partial class PriceColumns
{
    /// <summary>The number of rows at the start of a table from which its columns are found.</summary>
    public const int HeadRows = 4;

    /// <summary>Normalised names in order of preference. The start of a bar precedes names that can mean its end.
    /// </summary>
    private static readonly string[] TimeNames =
    [
        "opentime", "timeopen", "starttime", "timeperiodstart", "start", "snappedat", "unix", "unixtimestamp",
        "timestamp", "ts", "datetime", "date", "time", "minute", "hour", "day", "blocktime", "dt", "t", "indexlevel0",
    ];

    private static readonly string[] CloseNames =
        ["close", "closeprice", "priceclose", "closelast", "c", "last", "priceusd", "price", "adjclose"];

    private static readonly string[] OpenNames = ["open", "openprice", "priceopen", "o"];
    private static readonly string[] HighNames = ["high", "highprice", "pricehigh", "h"];
    private static readonly string[] LowNames = ["low", "lowprice", "pricelow", "l"];

    private static readonly string[] SymbolNames = ["symbol", "ticker", "instrumentname", "pair"];

    private readonly string _file;
    private readonly PriceFileOptions _options;
    private readonly SourceRow _firstRow;
    private readonly string[] _names = [];
    private readonly string[]? _tickers;
    private readonly int _time;
    private readonly int? _clock;

    /// <summary>Finds the columns.</summary>
    /// <param name="file">The file's name for messages.</param>
    /// <param name="head">The first rows, at least <see cref="HeadRows"/> unless the file has fewer.</param>
    /// <param name="options">The columns that the user has named.</param>
    /// <exception cref="PriceFileException">A column is missing or ambiguous.</exception>
    public PriceColumns(string file, IReadOnlyList<SourceRow> head, PriceFileOptions options)
    {
        _file = file;
        _options = options;
        if (head.Count < 3)
        {
            throw MissingColumn("a series needs at least 3 rows with a time and a price");
        }

        Count = head[0].Count;
        if (IsTickerHeader(head))
        {
            var tickerRow = head[0].Cell(0) == "Ticker" ? 0 : 1;
            _tickers = head[tickerRow].ToArray();
            _names = ["Date", .. head[1 - tickerRow].ToArray().Skip(1)];
            HeaderRows = head[2].ToArray().Skip(1).All(cell => cell.Length == 0) ? 3 : 2;
        }
        else if (head[0].Number == 0 || !IsData(head[0].ToArray()))
        {
            _names = head[0].ToArray();
            HeaderRows = 1;
        }

        _firstRow = head[Math.Min(HeaderRows, head.Count - 1)];
        _time = options.Time is { } time ? FindNamed("time", time) : FindUsual("time", TimeNames) ?? 0;
        _clock = FindClock();
        Symbol = FindUsual("symbol", SymbolNames);
        CheckSymbolOption();
        Prices = FindPrices();
    }

    /// <summary>The number of cells in a row.</summary>
    public int Count { get; }

    /// <summary>The number of rows before the data.</summary>
    public int HeaderRows { get; }

    /// <summary>The columns of open, high, low and close, or of the close alone.</summary>
    public int[] Prices { get; }

    /// <summary>Whether the file has no header, so that the order of the four prices must be found from their values.
    /// </summary>
    public bool IsOrderUnknown => HeaderRows == 0 && _options.Close is null && Prices.Length > 1;

    /// <summary>The column that names the asset of each row, or null.</summary>
    public int? Symbol { get; }

    private bool HasHeaderAboveTimes =>
        HeaderRows > 0 && _firstRow.Count == Count && IsTime(GetTime(_firstRow), _options.DateFormat);

    /// <summary>Returns 2 for a readable header, 1 for another row with a usual name, and otherwise 0.</summary>
    /// <remarks>Data never starts a table below another row, which may be a header that names a volume.</remarks>
    public static int Rank(IReadOnlyList<SourceRow> head, PriceFileOptions options)
    {
        var usualNames = TimeNames.Concat(CloseNames).Concat(SymbolNames);
        var rank = head[0].ToArray().Select(Normalise).Intersect(usualNames).Any() ? 1 : 0;
        try
        {
            return new PriceColumns("", head, options).HasHeaderAboveTimes ? 2 : rank;
        }
        catch (PriceFileException)
        {
            return rank;
        }
    }

    /// <summary>Returns the time of a row as text, joining separate columns for the date and the time of day.</summary>
    public string GetTime(SourceRow row) =>
        _clock is { } clock ? $"{row.Cell(_time)} {row.Cell(clock)}" : row.Cell(_time);

    /// <summary>Returns whether a row repeats the header, as in files that were concatenated.</summary>
    public bool IsHeader(SourceRow row) => HeaderRows == 1 && row.Cell(Prices[^1]) == _names[Prices[^1]]
        && row.Cell(_time) == _names[_time];

    private static bool IsTickerHeader(IReadOnlyList<SourceRow> head) => head[0].Number > 0
        && head[0].Count == head[1].Count
        && (head[0].Cell(0), head[1].Cell(0)) is ("Price", "Ticker") or ("Ticker", "Price");

    private static bool IsData(string[] cells)
    {
        var numbers = cells.Count(cell => (PriceText.Parse(cell, '.') ?? PriceText.Parse(cell, ',')) is not null);
        return cells[0].Length > 0 && (2 * numbers >= cells.Length || IsTime(cells[0], null));
    }

    private static bool IsTime(string text, string? dateFormat) =>
        TimeFormat.Candidates(dateFormat).Exists(format => format.Parse(text) is not null);

    private static string Normalise(string name) =>
        string.Concat(name.Where(char.IsLetterOrDigit).Select(char.ToLowerInvariant));

    private static string[] WithSuffix(string[] names, string suffix) => Array.ConvertAll(names, name => name + suffix);

    private static bool LooksLikeRange(string name)
    {
        var normalised = Normalise(name);
        var words = Word().Matches(name).Select(word => Normalise(word.Value)).Append(normalised);
        return !NonPriceWord().IsMatch(normalised) && (normalised is "min" or "max" || words.Any(RangeWord().IsMatch));
    }

    private int? FindClock()
    {
        var next = _time + 1;
        var mayBeClock = next < Math.Min(Count, _firstRow.Count)
            && (HeaderRows == 0 || Normalise(_names[next]) == "time");
        return mayBeClock && Clock().IsMatch(_firstRow.Cell(next)) ? next : null;
    }

    private void CheckSymbolOption()
    {
        if (_options.Symbol is not { } symbol)
        {
            if (_tickers?.Skip(1).Distinct().Count() > 1)
            {
                throw Error("it has several tickers; select one with the option symbol");
            }
        }
        else if (_tickers is null && Symbol is null)
        {
            throw MissingColumn(
                "it has no symbol column; remove the option symbol, or name a column with the option close");
        }
        else if (_tickers?.Contains(symbol, StringComparer.OrdinalIgnoreCase) == false)
        {
            throw Error($"it has no ticker '{symbol}'; correct the option symbol");
        }
    }

    private int[] FindPrices()
    {
        if (_options is { Open: { } open, High: { } high, Low: { } low, Close: { } close })
        {
            return [FindNamed("open", open), FindNamed("high", high), FindNamed("low", low), FindNamed("close", close)];
        }

        if ((_options.Open ?? _options.High ?? _options.Low) is not null)
        {
            throw Error("name all of the columns open, high, low and close, or close alone");
        }

        if (_options.Close is not null)
        {
            return [FindNamed("close", _options.Close)];
        }

        return HeaderRows == 0 ? FindPricesWithoutHeader() : FindPricesInHeader();
    }

    private int[] FindPricesWithoutHeader()
    {
        var first = (_clock ?? _time) + 1;
        return (Count - first) switch
        {
            1 => [first],
            >= 4 => [first, first + 1, first + 2, first + 3],
            _ => throw Error("it has no header; give the price column's number with the option close"),
        };
    }

    private int[] FindPricesInHeader()
    {
        var suffix = FindCurrencySuffix();
        var close = FindUsual("close", [.. WithSuffix(CloseNames, suffix), .. CloseNames]);
        var open = FindUsual("open", WithSuffix(OpenNames, suffix));
        var high = FindUsual("high", WithSuffix(HighNames, suffix));
        var low = FindUsual("low", WithSuffix(LowNames, suffix));
        if (open is not null && high is not null && low is not null && close is not null)
        {
            return [open.Value, high.Value, low.Value, close.Value];
        }

        // Dropping the lows without notice would hide the worst prices.
        var hasRange = (open ?? high ?? low) is not null
            || _names.Where((_, column) => column != _time && IsSelected(column)).Any(LooksLikeRange);
        if (hasRange)
        {
            throw MissingColumn("only some of the columns open, high, low and close are recognised; name all four with "
                + $"the options of those names, or use the option close to read closes alone{ListColumns()}");
        }

        return close is not null
            ? [close.Value]
            : throw MissingColumn($"no column is called close or price; name one with the option close{ListColumns()}");
    }

    /// <summary>Returns the currency that ends the names of the open, the high and the low, as in "Low (USD)". The
    /// result is empty if there is none, if there are several, or if the columns also exist without one.</summary>
    private string FindCurrencySuffix()
    {
        var names = _names.Where((_, column) => IsSelected(column)).Select(Normalise).ToHashSet();
        bool Exists(string[] usual, string suffix) => names.Overlaps(WithSuffix(usual, suffix));

        var suffixes = names
            .SelectMany(name => LowNames.Where(low => name.StartsWith(low, StringComparison.Ordinal))
                .Select(low => name[low.Length..]))
            .Where(suffix => CurrencySuffix().IsMatch(suffix) && Exists(OpenNames, suffix) && Exists(HighNames, suffix))
            .Distinct()
            .ToList();
        return suffixes.Count == 1 ? suffixes[0] : "";
    }

    private int? FindUsual(string option, string[] names) => names
        .Select(name => FindSingle(option, column => Normalise(column) == name))
        .FirstOrDefault(column => column is not null);

    private int FindNamed(string option, string name)
    {
        var named = FindSingle(option, column => column == name)
            ?? FindSingle(option, column => column.Equals(name, StringComparison.OrdinalIgnoreCase));
        if (named is not null)
        {
            return named.Value;
        }

        var isNumber = int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        return isNumber && number >= 1 && number <= Count
            ? number - 1
            : throw MissingColumn($"it has no column '{name}'; set the option {option} to a column's name or to a "
                + $"number from 1 to {Count}{ListColumns()}");
    }

    private int? FindSingle(string option, Func<string, bool> matches)
    {
        var columns = Enumerable.Range(0, _names.Length).Where(c => IsSelected(c) && matches(_names[c])).ToList();
        return columns.Count switch
        {
            0 => null,
            1 => columns[0],
            _ => throw Error($"columns {columns[0] + 1} and {columns[1] + 1} have the same name; give a column's "
                + $"number with the option {option}"),
        };
    }

    private bool IsSelected(int column) => column == 0 || _tickers is null || _options.Symbol is null
        || _tickers[column].Equals(_options.Symbol, StringComparison.OrdinalIgnoreCase);

    private string ListColumns()
    {
        var names = _names.Where(name => name.Length is > 0 and <= 32 && !name.Any(char.IsControl)).Distinct().Take(20);
        return HasHeaderAboveTimes ? $" (columns: {string.Join(", ", names)})" : "";
    }

    private PriceFileException Error(string message) => new($"{_file}: {message}");

    private PriceFileException MissingColumn(string message) => Error(ConversionGuide.AppendTo(message));

    [GeneratedRegex(@"^\d\d?:\d\d")]
    private static partial Regex Clock();

    /// <summary>Matches a normalised currency code such as usd, usdt or steth, or no suffix.</summary>
    [GeneratedRegex("^(?!time$|date$)([a-z]{3,6})?$")]
    private static partial Regex CurrencySuffix();

    /// <summary>Matches a word of a name in snake case, camel case or plain text.</summary>
    [GeneratedRegex("[A-Z]?[a-z]+|[A-Z]+(?![a-z])")]
    private static partial Regex Word();

    /// <summary>Matches the start of a lower-case text that suggests an open, a high or a low.</summary>
    [GeneratedRegex("^(open|high|low|(hi|lo)$|(min|max)(imum)?price|price(min|max))")]
    private static partial Regex RangeWord();

    [GeneratedRegex("time|date|interest")]
    private static partial Regex NonPriceWord();
}
