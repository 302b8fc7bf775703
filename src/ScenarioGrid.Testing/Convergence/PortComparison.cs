using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Testing.Convergence;

/// <summary>The comparison of one port between runs on two grids.</summary>
/// <param name="first">The record on the finer grid.</param>
/// <param name="second">The record on the other grid.</param>
/// <param name="longestTick">The longest tick of either grid, in seconds.</param>
/// <param name="standardErrors">The number of standard errors that are added to the tolerance.</param>
internal sealed class PortComparison(PortRecord first, PortRecord second, double longestTick, double standardErrors)
{
    private const double RelativeTolerance = 0.05;

    /// <summary>
    /// Share of a port's range that is tolerated near zero. Each change of level that is seen one tick late moves a
    /// mean over 80 ticks by 1.25 % of the range, and a pulse has several.
    /// </summary>
    private const double RangeTolerance = 0.04;

    /// <summary>Share of a level that is tolerated if the level hardly moves.</summary>
    private const double LevelTolerance = 0.02;

    /// <summary>Share of a price that is tolerated if the price hardly moves.</summary>
    private const double PriceTolerance = 0.005;

    /// <summary>Differences that are immaterial next to the default exposures, which are 1M USD and more.</summary>
    private static readonly Dictionary<UnitInfo, double> Floors = new()
    {
        [Usd.Info] = 1000,
        [Token.Info] = 0.5,
        [Gas.Info] = 100_000,
        [Second.Info] = CalmInputs.BlockSeconds,
        [Fraction.Info] = 0.001,
        [Number.Info] = 0.001,
    };

    private double Floor => Floors.GetValueOrDefault(first.Port.Unit, 1e-6);

    /// <summary>Describes the first statistic that differs, or returns null if the port agrees.</summary>
    public string? FindDifference() => first.Port.Aggregation switch
    {
        Aggregation.Total => CompareTotals(),
        Aggregation.Mean => CompareMeans(),
        Aggregation.Final => CompareLevels("final value", first.Final, second.Final) ?? CompareMeans(),

        // A long tick cannot show a brief peak, and a value that only events set has no meaningful mean over time.
        Aggregation.Max => RequireEither(CompareMaxima(), CompareMeans()),
        Aggregation.Min => RequireEither(CompareLevels("minimum", first.Lowest, second.Lowest), CompareMeans()),

        // A port that is not a measure does not declare whether it is a level or an amount per tick.
        _ => RequireEither(CompareMeans(), CompareTotals()),
    };

    private static string? RequireEither(string? difference, string? otherDifference) =>
        difference is null || otherDifference is null ? null : $"{difference}; {otherDifference}";

    private static double GetMagnitude(Sample left, Sample right) =>
        Math.Max(Math.Abs(left.Mean), Math.Abs(right.Mean));

    private string? CompareMeans() => CompareLevels("mean over time", first.Mean, second.Mean);

    private string? CompareMaxima()
    {
        // A duration that grows until it is reset can peak between two ticks. It must never be overstated.
        var missed = first.Highest.Mean - second.Highest.Mean;
        return first.Port.Unit == Second.Info && missed >= 0 && missed <= longestTick
            ? null
            : CompareLevels("maximum", first.Highest, second.Highest);
    }

    private string? CompareLevels(string statistic, Sample left, Sample right)
    {
        // A level that stays far from zero, such as a price, is judged by how far it moves.
        var magnitude = GetMagnitude(left, right);
        var scale = Math.Min(magnitude, Math.Max(first.Range, second.Range));
        var share = first.Port.Unit == UsdPerToken.Info ? PriceTolerance : LevelTolerance;
        var floor = Math.Max(RangeTolerance * Math.Min(first.Range, second.Range), share * magnitude);
        return Compare(statistic, left, right, Math.Max(RelativeTolerance * scale, Math.Max(floor, Floor)));
    }

    private string? CompareTotals()
    {
        var left = first.Total;
        var right = second.Total;
        var floor = Math.Max(RangeTolerance * Math.Min(first.GrossTotal, second.GrossTotal), Floor);
        if (first.Port.Unit == Second.Info)
        {
            // The time spent in a state is counted in whole ticks.
            floor = Math.Max(floor, longestTick);
        }
        else if (first.Port.Unit == Count.Info && Math.Min(left.Mean, right.Mean) >= 1)
        {
            // The last of a series of events can fall on either side of the horizon.
            floor = Math.Max(floor, 1);
        }

        var tolerance = Math.Max(RelativeTolerance * GetMagnitude(left, right), floor);
        return Compare("total", left, right, tolerance)
            ?? Compare("mean running total", first.MeanRunningTotal, second.MeanRunningTotal, tolerance);
    }

    private string? Compare(string statistic, Sample left, Sample right, double tolerance)
    {
        if (left.Count == 0 || right.Count == 0)
        {
            return null;
        }

        var allowed = tolerance + standardErrors * Math.Sqrt(left.VarianceOfMean + right.VarianceOfMean);
        return Math.Abs(left.Mean - right.Mean) <= allowed
            ? CompareVariances(statistic, left, right, tolerance)
            : FormattableString.Invariant($"{statistic} {left.Mean:G5} and {right.Mean:G5} (tolerance {allowed:G3})");
    }

    private string? CompareVariances(string statistic, Sample left, Sample right, double tolerance)
    {
        // A variance that a few paths dominate has no usable standard error.
        var wider = left.Variance > right.Variance ? left : right;
        var leftDeviation = Math.Sqrt(left.Variance);
        var rightDeviation = Math.Sqrt(right.Variance);
        if (wider.Kurtosis > wider.Count / 5.0 || Math.Abs(leftDeviation - rightDeviation) <= tolerance)
        {
            return null;
        }

        var error = Math.Sqrt(left.VarianceOfLogVariance + right.VarianceOfLogVariance) / 2;
        var allowedRatio = (1 + RelativeTolerance) * Math.Exp(standardErrors * error);
        return Math.Max(leftDeviation, rightDeviation) <= allowedRatio * Math.Min(leftDeviation, rightDeviation)
            ? null
            : FormattableString.Invariant(
                $"standard deviation of the {statistic} {leftDeviation:G4} and {rightDeviation:G4}")
                + FormattableString.Invariant($" (tolerated ratio {allowedRatio:G3})");
    }
}
