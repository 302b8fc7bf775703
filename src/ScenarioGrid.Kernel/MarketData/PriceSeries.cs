using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Kernel.MarketData;

/// <summary>One bar of a price series, in logs relative to the previous close.</summary>
/// <param name="Return">ln(close / previous close).</param>
/// <param name="High">ln(high / previous close).</param>
/// <param name="Low">ln(low / previous close).</param>
public readonly record struct PriceBar(double Return, double High, double Low);

/// <summary>Historical prices in bars of equal length, stored as log returns relative to the previous close.</summary>
/// <remarks>Bars hold only relative moves, so they can be resampled and joined in any order.</remarks>
public sealed class PriceSeries
{
    private const int MaxCachedScales = 1024;

    private readonly Lazy<VolatilityRanking> _ranking;

    // Every block of paths needs the log growth, and computing it takes one pass over all bars.
    [NonSerialized]
    private readonly Dictionary<double, double> _logGrowthByScale = [];

    /// <summary>Creates a series from log returns.</summary>
    /// <param name="barSeconds">Length of a bar in seconds.</param>
    /// <param name="returns">ln(close / previous close) for each bar.</param>
    /// <param name="highs">ln(high / previous close) for each bar, or null if only closes are known.</param>
    /// <param name="lows">ln(low / previous close) for each bar, or null if only closes are known.</param>
    /// <exception cref="ArgumentException">
    /// The series is empty, the bar length is not positive, only one of highs and lows is given, or a bar opens or
    /// closes outside its high-low range.
    /// </exception>
    public PriceSeries(double barSeconds, double[] returns, double[]? highs, double[]? lows)
    {
        ArgumentNullException.ThrowIfNull(returns);
        if (returns.Length == 0 || barSeconds <= 0 || (highs is null) != (lows is null))
        {
            throw new ArgumentException(
                "a series needs at least one bar, a positive bar length, and either both highs and lows or neither");
        }

        BarSeconds = barSeconds;
        Returns = returns;
        HasRange = highs is not null;
        Highs = highs ?? returns;
        Lows = lows ?? returns;
        for (var bar = 0; HasRange && bar < returns.Length; bar++)
        {
            if (Highs[bar] < Math.Max(0, returns[bar]) || Lows[bar] > Math.Min(0, returns[bar]))
            {
                throw new ArgumentException($"bar {bar} opens or closes outside its high-low range");
            }
        }

        _ranking = new Lazy<VolatilityRanking>(() => new VolatilityRanking([this]));
        for (var bar = 0; bar < returns.Length; bar++)
        {
            Mean += returns[bar] / returns.Length;
            MeanSquare += returns[bar] * returns[bar] / returns.Length;
        }
    }

    private PriceSeries(PriceSeries series, Lazy<VolatilityRanking> ranking)
    {
        BarSeconds = series.BarSeconds;
        Returns = series.Returns;
        HasRange = series.HasRange;
        Highs = series.Highs;
        Lows = series.Lows;
        _ranking = ranking;
        Mean = series.Mean;
        MeanSquare = series.MeanSquare;
    }

    /// <summary>Length of a bar in seconds.</summary>
    public double BarSeconds { get; }

    /// <summary>Number of bars.</summary>
    public int Count => Returns.Length;

    /// <summary>True when the highest and lowest price of each bar are known.</summary>
    public bool HasRange { get; }

    /// <summary>ln(close / previous close) for each bar.</summary>
    internal double[] Returns { get; }

    /// <summary>ln(high / previous close) for each bar.</summary>
    internal double[] Highs { get; }

    /// <summary>ln(low / previous close) for each bar.</summary>
    internal double[] Lows { get; }

    /// <summary>Mean of the returns.</summary>
    public double Mean { get; }

    /// <summary>Mean of the squared returns.</summary>
    public double MeanSquare { get; }

    /// <summary>Ranking of the bars by trailing volatility.</summary>
    public VolatilityRanking VolatilityRanking => _ranking.Value;

    /// <summary>Returns copies of simultaneous series that share one volatility ranking.</summary>
    /// <param name="series">Series with the same bar count and bar length.</param>
    public static IReadOnlyList<PriceSeries> WithSharedRanking(IReadOnlyList<PriceSeries> series)
    {
        var ranking = new Lazy<VolatilityRanking>(() => new VolatilityRanking(series));
        return [.. series.Select(s => new PriceSeries(s, ranking))];
    }

    /// <summary>Returns the correlation of the returns with those of another series.</summary>
    /// <returns>Null if the bars differ in number or length, or a price is constant.</returns>
    public double? FindCorrelation(PriceSeries other)
    {
        ArgumentNullException.ThrowIfNull(other);
        var varianceProduct = (MeanSquare - Mean * Mean) * (other.MeanSquare - other.Mean * other.Mean);
        if (other.Count != Count || other.BarSeconds != BarSeconds || varianceProduct <= 0)
        {
            return null;
        }

        var covariance = 0.0;
        for (var bar = 0; bar < Count; bar++)
        {
            covariance += (Returns[bar] - Mean) * (other.Returns[bar] - other.Mean) / Count;
        }

        return Math.Clamp(covariance / Math.Sqrt(varianceProduct), -1, 1);
    }

    /// <summary>Returns the log return, log high and log low of a bar.</summary>
    public PriceBar this[int bar] => new(Returns[bar], Highs[bar], Lows[bar]);

    /// <summary>
    /// Returns the log of the mean of exp(scale * return), which is the log growth of the expected price over one
    /// randomly drawn bar.
    /// </summary>
    public double LogGrowth(double scale)
    {
        lock (_logGrowthByScale)
        {
            if (_logGrowthByScale.TryGetValue(scale, out var cached))
            {
                return cached;
            }
        }

        var logGrowth = ComputeLogGrowth(scale);
        lock (_logGrowthByScale)
        {
            if (_logGrowthByScale.Count == MaxCachedScales)
            {
                _logGrowthByScale.Clear();
            }

            _logGrowthByScale[scale] = logGrowth;
        }

        return logGrowth;
    }

    private double ComputeLogGrowth(double scale)
    {
        var sum = 0.0;
        foreach (var r in Returns)
        {
            sum += LaneMath.Exp(scale * r);
        }

        return LaneMath.Log(sum / Count);
    }
}

/// <summary>
/// A component that is driven by historical prices. The engine sets the series before it calls
/// <c>Component.Start</c>.
/// </summary>
public interface ISeriesReader
{
    /// <summary>The historical prices.</summary>
    PriceSeries Series { get; set; }
}
