using System.Globalization;
using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>A row of a price file.</summary>
/// <param name="Row">The row's number in the file.</param>
/// <param name="Time">The start of the bar in Unix seconds.</param>
/// <param name="Open">The first price, or the close if the file has only closes.</param>
/// <param name="High">The highest price.</param>
/// <param name="Low">The lowest price.</param>
/// <param name="Close">The last price.</param>
public readonly record struct PriceBar(int Row, double Time, double Open, double High, double Low, double Close)
{
    /// <summary>Whether the open and the close lie between the low and the high.</summary>
    public bool IsWithinRange => High >= Math.Max(Open, Close) && Low <= Math.Min(Open, Close);
}

/// <summary>
/// The error for a price file that cannot be used. Its message gives the location, the cause and the fix.
/// </summary>
public sealed class PriceFileException(string message) : Exception(message)
{
    /// <summary>The line that cannot be read as text, or null for any other error.</summary>
    public int? Line { get; init; }
}

/// <summary>The validated rows of a price file: positive prices in order of time on one grid, possibly with gaps.
/// </summary>
public sealed class PriceBars
{
    /// <summary>The minimum number of rows.</summary>
    public const int MinRows = 3;

    /// <summary>The largest ratio of the prices in a bar. It is assumed, and leaves room for a flash crash.</summary>
    private const double MaxRangeRatio = 500_000;

    private static readonly Comparer<PriceBar> ByTime =
        Comparer<PriceBar>.Create((one, other) => one.Time.CompareTo(other.Time));

    private readonly string _rowName;
    private readonly List<PriceBar> _rows;

    /// <summary>Validates rows, sorts them by time, and moves slightly irregular times onto the usual step.</summary>
    /// <param name="file">The file's name for messages.</param>
    /// <param name="rowName">The word for a row in messages: "line" or "row".</param>
    /// <param name="rows">The rows in any order. A row that repeats another with equal prices is dropped. The list is
    /// changed and kept, because a copy of millions of rows would double the memory.</param>
    /// <param name="hasRange">Whether highs and lows are known.</param>
    /// <param name="isStampedAtEnd">Whether the given times are the ends of the bars.</param>
    /// <exception cref="PriceFileException">There are too few rows, a price is invalid, a time has two prices, or
    /// the bars differ in length.</exception>
    public PriceBars(string file, string rowName, List<PriceBar> rows, bool hasRange, bool isStampedAtEnd = false)
    {
        ArgumentNullException.ThrowIfNull(rows);
        File = file;
        HasRange = hasRange;
        IsStampedAtEnd = isStampedAtEnd;
        _rowName = rowName;
        _rows = rows;
        SortWithoutRepeats(rows);
        if (rows.Count < MinRows)
        {
            throw new PriceFileException($"{file}: {rows.Count} rows; a series needs at least {MinRows}");
        }

        rows.ForEach(CheckPrices);
        CheckDistinctTimes();
        var grid = BarGrid.Fit([.. rows.Select(row => row.Time)]);
        Step = grid.Step;
        if (Step is not (>= SeriesTable.MinBarSeconds and <= SeriesTable.MaxBarSeconds))
        {
            throw new PriceFileException(FormattableString.Invariant(
                $"{file}: bars of {Step} s; they must be between 1 s and one year long"));
        }

        Warnings = Snap(rows, grid, shift: isStampedAtEnd ? -Step : 0);
        CheckDistinctTimes();
    }

    private PriceBars(PriceBars whole, List<PriceBar> rows)
    {
        File = whole.File;
        HasRange = whole.HasRange;
        IsStampedAtEnd = whole.IsStampedAtEnd;
        Step = whole.Step;
        Warnings = whole.Warnings;
        _rows = rows;
        _rowName = whole._rowName;
    }

    /// <summary>The file's name.</summary>
    public string File { get; }

    /// <summary>The rows in order of time.</summary>
    public IReadOnlyList<PriceBar> Rows => _rows;

    /// <summary>Whether highs and lows are known.</summary>
    public bool HasRange { get; }

    /// <summary>Whether the file's times were read as the ends of its bars, and so moved back by one bar.</summary>
    public bool IsStampedAtEnd { get; }

    /// <summary>The length of a bar in seconds.</summary>
    public double Step { get; }

    /// <summary>Descriptions of the corrections that were applied to the file's times.</summary>
    public IReadOnlyList<string> Warnings { get; }

    /// <summary>The number of bars that are missing between the first row and the last.</summary>
    public long MissingBarCount => (long)Math.Round((Rows[^1].Time - Rows[0].Time) / Step) + 1 - Rows.Count;

    /// <summary>Formats a Unix time for messages, in UTC.</summary>
    public static string FormatTime(double time) => DateTime.UnixEpoch.AddSeconds(time)
        .ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);

    /// <summary>Converts the rows to log-returns, one for each step of the grid.</summary>
    /// <param name="fillGaps">Whether to hold the price over missing bars instead of rejecting them.</param>
    /// <param name="startsAtFirstClose">Whether the first row supplies only the starting price. This is always the
    /// case for a file without opens.</param>
    /// <exception cref="PriceFileException">Bars are missing, or there are too many.</exception>
    public SeriesTable ToSeries(bool fillGaps, bool startsAtFirstClose = false)
    {
        if (MissingBarCount > 0 && !fillGaps)
        {
            throw DescribeFirstGap();
        }

        var firstRow = HasRange && !startsAtFirstClose ? 0 : 1;
        var count = Rows.Count + MissingBarCount - firstRow;
        if (count > SeriesTable.MaxBars)
        {
            throw new PriceFileException(FormattableString.Invariant($"{File}: {count} bars of {Step} s exceed the ")
                + $"limit of {SeriesTable.MaxBars}; shorten the period with from and to, or use longer bars");
        }

        var start = Rows[0].Time + firstRow * Step;
        var returns = new double[count];
        var highs = HasRange ? new double[count] : null;
        var lows = HasRange ? new double[count] : null;
        for (var i = firstRow; i < Rows.Count; i++)
        {
            var row = Rows[i];
            var previousClose = i == 0 ? row.Open : Rows[i - 1].Close;
            var bar = (int)Math.Round((row.Time - start) / Step);
            returns[bar] = LaneMath.Log(row.Close / previousClose);
            if (HasRange)
            {
                highs![bar] = Math.Max(Math.Max(0, returns[bar]), LaneMath.Log(row.High / previousClose));
                lows![bar] = Math.Min(Math.Min(0, returns[bar]), LaneMath.Log(row.Low / previousClose));
            }
        }

        return new SeriesTable(new PriceSeries(Step, returns, highs, lows), start);
    }

    /// <summary>Returns the log-returns from close to close over single bars, omitting steps over gaps.</summary>
    public double[] Returns() => [.. Enumerable.Range(1, Rows.Count - 1).Where(i => BarsBefore(i) == 1)
        .Select(i => LaneMath.Log(Rows[i].Close / Rows[i - 1].Close))];

    /// <summary>Returns the log-returns of this file and another between the closes that both have.</summary>
    /// <param name="other">A file with bars of the same length.</param>
    /// <param name="overGaps">Whether a step over missing bars counts as one return instead of being omitted.</param>
    /// <exception cref="PriceFileException">The bars differ in length, or fewer than two returns are common.
    /// </exception>
    public (double[] Own, double[] Others) CommonReturns(PriceBars other, bool overGaps)
    {
        ArgumentNullException.ThrowIfNull(other);
        CheckSameStep(other);
        var closes = other.Rows.ToDictionary(r => r.Time, r => r.Close);
        var common = Rows.Where(r => closes.ContainsKey(r.Time)).ToArray();
        var steps = Enumerable.Range(1, Math.Max(common.Length - 1, 0))
            .Where(i => overGaps || Math.Round((common[i].Time - common[i - 1].Time) / Step) == 1).ToArray();
        if (steps.Length < 2)
        {
            throw new PriceFileException(
                $"{other.File}: {steps.Length} returns in common with {File}; a correlation needs at least 2");
        }

        double[] own = [.. steps.Select(i => LaneMath.Log(common[i].Close / common[i - 1].Close))];
        double[] others = [.. steps.Select(i => LaneMath.Log(closes[common[i].Time] / closes[common[i - 1].Time]))];
        return (own, others);
    }

    /// <summary>Returns true if a row has a time.</summary>
    internal bool HasTime(double time) => FindRow(time) >= 0;

    /// <summary>Returns the rows from one time to another, both inclusive. Both must be times of rows.</summary>
    internal PriceBars Slice(double first, double last) =>
        first == Rows[0].Time && last == Rows[^1].Time ? this : new(this, _rows[FindRow(first)..(FindRow(last) + 1)]);

    /// <summary>Checks that another file has bars of the same length.</summary>
    internal void CheckSameStep(PriceBars other)
    {
        if (Step != other.Step)
        {
            throw new PriceFileException($"{other.File}: bars of {other.Step} s, but {File} has bars of {Step} s; "
                + "use files with bars of one length");
        }
    }

    /// <summary>Checks that all prices of a file are in one unit.</summary>
    internal void CheckScale()
    {
        const string Advice = "; correct the rows, or shorten the period with from and to";
        foreach (var index in ScaleBreaks.Find([.. Rows.Select(row => row.Close)]))
        {
            // A bar that opens near the previous close shows that the fall was traded.
            var row = Rows[index];
            var previous = Rows[index - 1].Close;
            var fall = previous / row.Close;
            if (fall is < 1 or > MaxRangeRatio || ScaleBreaks.GetRatio(row.Open, previous) >= ScaleBreaks.CalmRatio)
            {
                throw Error(row, ScaleBreaks.Describe(ScaleBreaks.GetRatio(row.Close, previous)) + Advice);
            }
        }

        foreach (var (index, row) in Rows.Index())
        {
            var previous = Rows[Math.Max(index - 1, 0)].Close;
            var excursion = Math.Max(row.High / Math.Max(previous, row.Close), Math.Min(previous, row.Close) / row.Low);
            if (excursion > MaxRangeRatio)
            {
                throw Error(row, ScaleBreaks.Describe(excursion) + Advice);
            }
        }
    }

    /// <summary>Sorts rows by time, and keeps the first of consecutive rows that have the same time and prices.
    /// </summary>
    private static void SortWithoutRepeats(List<PriceBar> rows)
    {
        rows.Sort((one, other) => (one.Time, one.Row).CompareTo((other.Time, other.Row)));
        var kept = 0;
        for (var i = 0; i < rows.Count; i++)
        {
            if (kept == 0 || rows[i] with { Row = rows[kept - 1].Row } != rows[kept - 1])
            {
                rows[kept] = rows[i];
                kept++;
            }
        }

        rows.RemoveRange(kept, rows.Count - kept);
    }

    /// <summary>Returns the index of the row that has a time, or a negative number.</summary>
    private int FindRow(double time) => _rows.BinarySearch(default(PriceBar) with { Time = time }, ByTime);

    /// <summary>Returns the number of steps from the previous row to a row: 1 if no bar is missing.</summary>
    private long BarsBefore(int row) => (long)Math.Round((Rows[row].Time - Rows[row - 1].Time) / Step);

    private PriceFileException DescribeFirstGap()
    {
        var row = Enumerable.Range(1, Rows.Count - 1).First(i => BarsBefore(i) > 1);
        return Error(Rows[row], $"{BarsBefore(row) - 1} bars are missing between {FormatTime(Rows[row - 1].Time)} and "
            + $"{FormatTime(Rows[row].Time)}; write gaps: hold to hold the price over them, or shorten the period with "
            + "from and to");
    }

    /// <summary>Moves the times onto the grid and then by a shift. Returns a warning if a time was off the grid.
    /// </summary>
    private string[] Snap(List<PriceBar> rows, BarGrid grid, double shift)
    {
        var moved = 0;
        var maxDistance = 0.0;
        for (var i = 0; i < rows.Count; i++)
        {
            var nearest = grid.Nearest(rows[i].Time);
            var distance = Math.Round(Math.Abs(rows[i].Time - nearest), 3);
            if (distance > BarGrid.MaxSnapShare * Step)
            {
                throw Error(rows[i], $"{FormatTime(rows[i].Time)} is {distance} s away from the file's regular bars of "
                    + $"{Step} s; remove the row, or shorten the period with from and to");
            }

            moved += distance > 0 ? 1 : 0;
            maxDistance = Math.Max(maxDistance, distance);
            rows[i] = rows[i] with { Time = nearest + shift };
        }

        return moved == 0
            ? []
            : [$"{File}: {moved} times were moved by up to {maxDistance} s onto regular bars of {Step} s"];
    }

    private void CheckDistinctTimes()
    {
        for (var i = 1; i < _rows.Count; i++)
        {
            if (_rows[i].Time == _rows[i - 1].Time)
            {
                throw Error(
                    _rows[i], $"the bar of {FormatTime(_rows[i].Time)} is also in {_rowName} {_rows[i - 1].Row}; "
                    + "remove one of the rows");
            }
        }
    }

    private void CheckPrices(PriceBar row)
    {
        // The bounds keep the ratio of any two prices finite.
        foreach (var price in (ReadOnlySpan<double>)[row.Open, row.High, row.Low, row.Close])
        {
            if (price is not (> 1e-100 and < 1e100))
            {
                throw Error(row, "prices must be finite and above 0; leave the close empty to mark a gap");
            }
        }

        if (!row.IsWithinRange)
        {
            throw Error(row, "the open and the close must lie between the low and the high; correct the row, or use "
                + "the option close to read closes alone");
        }
    }

    private PriceFileException Error(PriceBar row, string message) => new($"{File}: {_rowName} {row.Row}: {message}");
}
