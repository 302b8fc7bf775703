using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The price or the depth of a pool at one time, which is in Unix seconds.</summary>
public readonly record struct PoolObservation(double Time, double Value);

/// <summary>The reader of a pool's prices or depths, which are recorded at irregular times.</summary>
/// <remarks>
/// Of several rows with one time, such as the swaps of a block, the last is kept. Reading ends at the first invalid
/// row, because a faulty export repeats its error in many rows.
/// </remarks>
/// <param name="problems">The collector of errors and warnings.</param>
public sealed class PoolHistoryReader(DiagnosticBag problems)
{
    /// <summary>The scale of Uniswap's square roots of prices, which is 2^96.</summary>
    private const double Q96 = 79228162514264337593543950336.0;

    private static readonly FileColumn Time = new("time", "timestamp", "block_timestamp");
    private static readonly FileColumn Price = new("price") { IsOptional = true };
    private static readonly FileColumn SqrtPrice = new("sqrtPriceX96") { IsOptional = true };
    private static readonly FileColumn Depth = new("depth");
    private static readonly FileColumn Series = new("series") { IsOptional = true };

    /// <summary>Returns the prices of each series in order of time, or null after reporting an error.</summary>
    public PoolObservation[][]? ReadPrices(string path)
    {
        var series = Read(path, [Time, Price, SqrtPrice, Series], ReadPrice)
            ?.Select(rows => RemoveOutliers(path, rows)).ToArray();
        foreach (var rows in series ?? [])
        {
            if (ScaleBreaks.Find(Array.ConvertAll(rows, row => row.Value)) is [var index, ..])
            {
                var change = ScaleBreaks.Describe(ScaleBreaks.GetRatio(rows[index].Value, rows[index - 1].Value));
                problems.Add(path, 1, 1, "BASE_UNITS",
                    $"at {PriceBars.FormatTime(rows[index].Time)}, {change}; correct or remove those rows");
                return null;
            }
        }

        return series;
    }

    /// <summary>Returns the depths in order of time, or null after reporting an error.</summary>
    public PoolObservation[]? ReadDepths(string path) => Read(path, [Time, Depth], file => file.NonNegative(Depth))?[0];

    private static double? ReadPrice(ColumnFile file)
    {
        if (file.Has(Price))
        {
            return file.Positive(Price);
        }

        var root = file.Positive(SqrtPrice) / Q96;
        return root is < 1e-50 or > 1e50
            ? file.Invalid(SqrtPrice, "OUT_OF_RANGE", "give the integer that the pool reports")
            : root * root;
    }

    private PoolObservation[][]? Read(string path, FileColumn[] columns, Func<ColumnFile, double?> readValue)
    {
        using var file = ColumnFile.Open(path, path, columns, problems);
        if (file is null)
        {
            return null;
        }

        if (!file.Has(Price) && !file.Has(SqrtPrice) && !file.Has(Depth))
        {
            file.ReportMissing("the header lacks 'price'; give that or 'sqrtPriceX96'");
            return null;
        }

        var series = new SortedDictionary<string, List<PoolObservation>>(StringComparer.Ordinal);
        while (file.Read() && !file.HasErrors)
        {
            var name = file.Text(Series);
            if (!series.TryGetValue(name, out var rows))
            {
                rows = [];
                series.Add(name, rows);
            }

            if (ReadTime(file, rows) is not { } time || readValue(file) is not { } value)
            {
                return null;
            }

            if (rows.Count > 0 && rows[^1].Time == time)
            {
                rows.RemoveAt(rows.Count - 1);
            }

            rows.Add(new PoolObservation(time, value));
        }

        return file.HasErrors ? null : [.. series.Values.Select(observations => observations.ToArray())];
    }

    /// <summary>Removes single prices of another scale, which the rounding of a swap of dust can imply.</summary>
    private PoolObservation[] RemoveOutliers(string path, PoolObservation[] rows)
    {
        var breaks = ScaleBreaks.Find(Array.ConvertAll(rows, row => row.Value)).ToHashSet();
        var outliers = breaks.Where(index => breaks.Contains(index + 1)
            && ScaleBreaks.GetRatio(rows[index - 1].Value, rows[index + 1].Value) < ScaleBreaks.CalmRatio).ToHashSet();
        if (outliers.Count > 0)
        {
            problems.Warn(path, 1, 1, "BASE_UNITS", "prices that are left out because both neighbours have another "
                + $"scale: {outliers.Count}, the first at {PriceBars.FormatTime(rows[outliers.Min()].Time)}");
        }

        return [.. rows.Where((_, index) => !outliers.Contains(index))];
    }

    private static double? ReadTime(ColumnFile file, List<PoolObservation> earlier)
    {
        if (file.Time(Time) is not { } time)
        {
            return null;
        }

        return earlier.Count == 0 || time >= earlier[^1].Time
            ? time
            : file.Invalid(Time, "UNSORTED_TIMES", "an earlier row has a later time, so sort the rows, oldest first");
    }
}
