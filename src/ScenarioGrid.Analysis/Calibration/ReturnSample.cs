using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The log returns of one asset over consecutive bars, prepared for the evaluation of likelihoods.</summary>
/// <remarks>Returns are grouped into levels, so that a density is computed a few hundred times instead of once per bar.
/// A level is the mean of the returns in an interval that is 2 % of their size wide, or near zero 1 % of the mean
/// absolute return. This lowers the variance by less than 0.01 %.</remarks>
internal sealed class ReturnSample
{
    /// <summary>The number of consecutive blocks of bars whose log-likelihoods are kept apart.</summary>
    public const int Blocks = 128;

    /// <summary>The level of a bar whose return is unknown.</summary>
    public const int Gap = -1;

    private const double LevelWidth = 0.02;

    /// <summary>Creates a sample.</summary>
    /// <param name="returns">One log return per bar, or NaN where it is unknown. At least two differ.</param>
    /// <param name="barSeconds">The length of a bar.</param>
    public ReturnSample(double[] returns, double barSeconds)
    {
        Returns = returns;
        BarSeconds = barSeconds;
        var known = Array.FindAll(returns, double.IsFinite);
        var moments = Moments.Compute(known);
        Count = known.Length;
        Mean = moments.Mean;
        Deviation = Math.Sqrt(moments.Variance);

        var scale = known.Average(Math.Abs) / 2;
        var groups = Enumerable.Range(0, returns.Length).Where(bar => double.IsFinite(returns[bar]))
            .GroupBy(bar => (long)Math.Round(ModelParameter.Asinh(returns[bar] / scale) / LevelWidth))
            .ToList();
        Levels = [.. groups.Select(bars => bars.Average(bar => returns[bar]))];
        LevelOfBar = [.. Enumerable.Repeat(Gap, returns.Length)];
        foreach (var (level, bars) in groups.Index())
        {
            foreach (var bar in bars)
            {
                LevelOfBar[bar] = level;
            }
        }
    }

    /// <summary>One log return per bar, or NaN where it is unknown.</summary>
    public double[] Returns { get; }

    public double BarSeconds { get; }

    public double BarYears => BarSeconds / Tick.SecondsPerYear;

    /// <summary>The number of known returns.</summary>
    public int Count { get; }

    /// <summary>The mean return of a bar.</summary>
    public double Mean { get; }

    /// <summary>The standard deviation of the return of a bar.</summary>
    public double Deviation { get; }

    /// <summary>The annualised standard deviation.</summary>
    public double Volatility => Deviation / Math.Sqrt(BarYears);

    /// <summary>The distinct values of the grouped returns.</summary>
    public double[] Levels { get; }

    /// <summary>For each bar, an index into <see cref="Levels"/>, or <see cref="Gap"/>.</summary>
    public int[] LevelOfBar { get; }

    /// <summary>Returns the block that contains a bar.</summary>
    public int GetBlock(int bar) => (int)((long)bar * Blocks / Returns.Length);

    /// <summary>Returns the first bars as a sample.</summary>
    public ReturnSample Take(int bars) => new(Returns[..bars], BarSeconds);

    /// <summary>Returns the sums over consecutive periods of some bars. A period with a gap gives NaN.</summary>
    public double[] Aggregate(int bars, int firstBar = 0) =>
        [.. Returns.Skip(firstBar).Chunk(bars).Where(period => period.Length == bars).Select(period => period.Sum())];

    /// <summary>Returns the number of bars in a day, or null unless a day consists of two or more whole bars.</summary>
    public int? GetBarsPerDay() => TimeSpan.SecondsPerDay / BarSeconds is >= 2 and var bars && double.IsInteger(bars)
        ? (int)bars
        : null;
}
