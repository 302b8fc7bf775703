using ScenarioGrid.Models.Kernel;

namespace ScenarioGrid.Data;

/// <summary>Evidence that the times of two files are shifted against each other.</summary>
/// <param name="First">The index of one file.</param>
/// <param name="Second">The index of the other file.</param>
/// <param name="Message">The evidence and the fix.</param>
public sealed record TimeShift(int First, int Second, string Message);

/// <summary>Price files cut to the period that all of them cover, so that equal positions mean equal times.</summary>
/// <remarks>The period runs from the first to the last time that is in every file. Gaps inside it remain gaps of the
/// file that has them: removing those rows from the other files would remove real price moves.</remarks>
public sealed class PriceJoin
{
    private const int MaxSampledBars = 20_000;
    private const int MaxReferenceFiles = 8;
    private const int MaxZoneHours = 14;

    /// <summary>Joins files on their times.</summary>
    /// <param name="files">At least one file.</param>
    /// <exception cref="PriceFileException">The bars differ in length, or too few times are common.</exception>
    public PriceJoin(IReadOnlyList<PriceBars> files)
    {
        var common = files[0].Rows.Select(row => row.Time).ToHashSet();
        foreach (var file in files.Skip(1))
        {
            files[0].CheckSameStep(file);
            common.IntersectWith(file.Rows.Select(row => row.Time));
            if (common.Count < PriceBars.MinRows)
            {
                throw new PriceFileException($"{file.File} ({DescribePeriod(file)}) has {common.Count} times in "
                    + $"common with {files[0].File} ({DescribePeriod(files[0])}) and any files between them; use "
                    + "files of the same period and time zone");
            }
        }

        var first = common.Min();
        var last = common.Max();
        Files = [.. files.Select(file => file.Slice(first, last))];
        Warnings = [.. files.Zip(Files, DescribeDroppedRows)];
    }

    /// <summary>The files in the given order, all with the same first and last time.</summary>
    public IReadOnlyList<PriceBars> Files { get; }

    /// <summary>For each file, a description of the rows that were dropped, or null if none were.</summary>
    public IReadOnlyList<string?> Warnings { get; }

    /// <summary>Converts one file to a series that has the same bars as those of the other files.</summary>
    /// <param name="index">The file's index.</param>
    /// <param name="fillGaps">Whether to hold the price over missing bars instead of rejecting them.</param>
    /// <exception cref="PriceFileException">Bars are missing, or there are too many.</exception>
    public SeriesTable ToSeries(int index, bool fillGaps) =>
        Files[index].ToSeries(fillGaps, startsAtFirstClose: Files.Any(file => !file.HasRange));

    /// <summary>Finds pairs of files whose returns correlate far more strongly after a shift by one bar or by whole
    /// hours.</summary>
    /// <remarks>Vendors label a close with the start or the end of its bar, and some use local time. A join of such
    /// files loses their correlation although the dates agree. Each file is compared with the first eight, on the
    /// first 20,000 bars. The gain in correlation must exceed 0.25 and 6 / sqrt(n) for n returns.</remarks>
    public IEnumerable<TimeShift> FindTimeShifts()
    {
        var returns = Files.Select(SampleReturns).ToArray();
        for (var second = 1; second < Files.Count; second++)
        {
            var shift = Enumerable.Range(0, Math.Min(second, MaxReferenceFiles))
                .Select(first => FindTimeShift(first, second, returns)).FirstOrDefault(found => found is not null);
            if (shift is not null)
            {
                yield return shift;
            }
        }
    }

    private static string DescribePeriod(PriceBars file) =>
        $"{PriceBars.Date(file.Rows[0].Time)} to {PriceBars.Date(file.Rows[^1].Time)}";

    private static string? DescribeDroppedRows(PriceBars whole, PriceBars joined)
    {
        var dropped = whole.Rows.Count - joined.Rows.Count;
        return dropped == 0
            ? null
            : $"{whole.File}: dropped {dropped} of {whole.Rows.Count} rows ({DescribePeriod(whole)}) that lie outside "
                + $"the period common to all files ({DescribePeriod(joined)})";
    }

    private TimeShift? FindTimeShift(int first, int second, double[][] returns)
    {
        var step = Files[0].Step;
        var zoneLags = Enumerable.Range(-MaxZoneHours, 2 * MaxZoneHours + 1)
            .Where(hours => hours * 3600 % step == 0).Select(hours => (int)(hours * 3600 / step));
        var (unshifted, _) = Correlate(returns[first], returns[second], 0);
        var (lag, (shifted, count)) = zoneLags.Union([-1, 1])
            .Select(bars => (Lag: bars, Result: Correlate(returns[first], returns[second], bars)))
            .MaxBy(candidate => candidate.Result.Correlation);
        if (shifted - Math.Abs(unshifted) <= Math.Max(0.25, 6 / Math.Sqrt(count)))
        {
            return null;
        }

        var late = Files[lag > 0 ? second : first].File;
        var early = Files[lag > 0 ? first : second].File;
        return new TimeShift(first, second, $"the times of {late} appear to be {Math.Abs(lag) * step} s later than "
            + $"those of {early}: the signs of their returns imply a correlation of {unshifted:0.00} as dated and "
            + $"{shifted:0.00} after that shift; set stamp to end for a file whose times are the ends of its bars "
            + "(CoinGecko), or set timeZone");
    }

    /// <summary>Returns the log-return of each step of the grid, or NaN where it is unknown.</summary>
    private static double[] SampleReturns(PriceBars file)
    {
        var returns = new double[Math.Min(MaxSampledBars, file.Rows.Count + file.Missing)];
        Array.Fill(returns, double.NaN);
        foreach (var (previous, row) in file.Rows.Zip(file.Rows.Skip(1)).Take(MaxSampledBars))
        {
            var bar = Math.Round((row.Time - file.Rows[0].Time) / file.Step);
            if (bar < returns.Length && Math.Round((row.Time - previous.Time) / file.Step) == 1)
            {
                returns[(int)bar] = LaneMath.Log(row.Close / previous.Close);
            }
        }

        return returns;
    }

    /// <summary>Computes the uncentred correlation of the signs of x[i] and y[i + lag], transformed to that of normal
    /// variables by sin(r pi / 2). Signs prevent one pair of outliers from deciding the result.</summary>
    private static (double Correlation, int Count) Correlate(double[] x, double[] y, int lag)
    {
        var agreement = 0;
        var count = 0;
        for (var i = Math.Max(0, -lag); i < Math.Min(x.Length, y.Length - lag); i++)
        {
            var product = x[i] * y[i + lag];
            if (product is > 0 or < 0)
            {
                agreement += Math.Sign(product);
                count++;
            }
        }

        return (count == 0 ? 0 : Math.Sin(Math.PI / 2 * agreement / count), count);
    }
}
