using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>Evidence that the times of two files are shifted against each other.</summary>
/// <param name="Early">The index of the file in which a price move has the earlier time.</param>
/// <param name="Late">The index of the file in which it has the later time.</param>
/// <param name="Message">The evidence and the fix.</param>
public sealed record TimeShift(int Early, int Late, string Message);

/// <summary>Price files cut to the period that all of them cover, so that equal positions mean equal times.</summary>
/// <remarks>The period runs from the first to the last time that is in every file. Gaps inside it remain gaps of the
/// file that has them: removing those rows from the other files would remove real price moves.</remarks>
public sealed class PriceJoin
{
    private const int MaxSampledBars = 20_000;
    private const int MaxReferenceFiles = 8;
    private const int MaxShiftBars = 7;
    private const int SecondsPerHour = 3600;

    /// <summary>Twice the largest offset from UTC, because a correction with the wrong sign doubles a shift.</summary>
    private const int MaxShiftHours = 28;

    /// <summary>Joins files on their times.</summary>
    /// <param name="files">At least one file.</param>
    /// <exception cref="PriceFileException">The bars differ in length, or too few times are common.</exception>
    public PriceJoin(IReadOnlyList<PriceBars> files)
    {
        var common = files[0].Rows.Select(row => row.Time).ToList();
        foreach (var file in files.Skip(1))
        {
            files[0].CheckSameStep(file);
            common.RemoveAll(time => !file.HasTime(time));
            if (common.Count < PriceBars.MinRows)
            {
                throw new PriceFileException($"{file.File} ({DescribePeriod(file)}) has {common.Count} times in "
                    + $"common with {files[0].File} ({DescribePeriod(files[0])}) and any files between them; use "
                    + "files of the same period and time zone");
            }
        }

        Files = [.. files.Select(file => file.Slice(common[0], common[^1]))];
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

    /// <summary>Finds pairs of files whose returns correlate far more strongly after a shift by up to 7 bars, or
    /// by up to 28 whole hours and one bar.</summary>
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
        $"{PriceBars.FormatTime(file.Rows[0].Time)} to {PriceBars.FormatTime(file.Rows[^1].Time)}";

    private static string? DescribeDroppedRows(PriceBars whole, PriceBars joined)
    {
        var dropped = whole.Rows.Count - joined.Rows.Count;
        return dropped == 0
            ? null
            : $"{whole.File}: dropped {dropped} of {whole.Rows.Count} rows ({DescribePeriod(whole)}) that lie outside "
                + $"the period common to all files ({DescribePeriod(joined)})";
    }

    /// <summary>Returns the shifts to examine, in bars.</summary>
    private static IEnumerable<int> GetLags(double step)
    {
        var zoneLags = Enumerable.Range(-MaxShiftHours, 2 * MaxShiftHours + 1)
            .Where(hours => hours * SecondsPerHour % step == 0)
            .Select(hours => (int)(hours * SecondsPerHour / step))
            .SelectMany(bars => Enumerable.Range(bars - 1, 3));
        return Enumerable.Range(-MaxShiftBars, 2 * MaxShiftBars + 1).Union(zoneLags);
    }

    /// <summary>Describes the change that aligns two files, given the options with which they were read.</summary>
    private static string DescribeAlignment(PriceBars early, PriceBars late, int bars)
    {
        var seconds = bars * late.Step;
        var hours = seconds / SecondsPerHour;
        var mayBeZone = double.IsInteger(hours) && hours <= MaxShiftHours && late.Step <= SecondsPerHour;
        return (bars, early.IsStampedAtEnd, late.IsStampedAtEnd) switch
        {
            (1, true, _) => $"remove the option stamp from {early.File}",
            (1, false, false) => $"set stamp to end for {late.File}",
            (2, true, false) => $"remove the option stamp from {early.File} and set stamp to end for {late.File}",
            _ when mayBeZone => $"add {hours} h to the timeZone offset of {late.File}, or subtract {hours} h from "
                + $"that of {early.File}",
            _ => $"move the times in {late.File} back by {seconds} s",
        };
    }

    private TimeShift? FindTimeShift(int first, int second, double[][] returns)
    {
        var step = Files[0].Step;
        var (unshifted, _) = Correlate(returns[first], returns[second], 0);

        // Filtering comes first, so that a chance correlation of a few overlapping bars cannot hide a real shift.
        var significant = GetLags(step)
            .Select(bars => (Lag: bars, Result: Correlate(returns[first], returns[second], bars)))
            .Where(candidate => candidate.Result.Correlation - Math.Abs(unshifted)
                > Math.Max(0.25, 6 / Math.Sqrt(candidate.Result.Count)))
            .ToList();
        if (significant.Count == 0)
        {
            return null;
        }

        var (lag, (shifted, _)) = significant.MaxBy(candidate => candidate.Result.Correlation);
        var late = lag > 0 ? second : first;
        var early = lag > 0 ? first : second;
        var alignment = DescribeAlignment(Files[early], Files[late], Math.Abs(lag));
        return new TimeShift(early, late, $"the times of {Files[late].File} appear to be {Math.Abs(lag) * step} s "
            + $"later than those of {Files[early].File}: the signs of their returns imply a correlation of "
            + $"{unshifted:0.00} as dated and {shifted:0.00} after that shift; to align them, {alignment}");
    }

    /// <summary>Returns the log-return of each step of the grid, or NaN where it is unknown.</summary>
    private static double[] SampleReturns(PriceBars file)
    {
        var returns = new double[Math.Min(MaxSampledBars, file.Rows.Count + file.MissingBarCount)];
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

    /// <summary>
    /// Computes the correlation of x[i] and y[i + lag] from their signs, so that one pair of outliers cannot decide the
    /// result. If r is the mean product of the signs, normal variables have the correlation sin(r * pi / 2).
    /// </summary>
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
