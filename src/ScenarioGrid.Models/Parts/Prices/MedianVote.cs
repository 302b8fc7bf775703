namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>The median vote of many honest oracle nodes, modelled as one delayed and noisy observation.</summary>
/// <remarks>
/// <para>
/// While the price moves in one direction, the median of the observed prices is the price at the median age. Each of n
/// nodes has a persistent bias and independent noise. Z0 is drawn once per path, and Z once per tick.
/// </para>
/// <code>
/// variance   = (bias^2 + noise^2) * pi / (2 n + 1)
/// persistent = 2 / pi * asin(bias^2 / (bias^2 + noise^2))
/// vote       = ln(price at the median age) + sqrt(variance) * (sqrt(persistent) * Z0 + sqrt(1 - persistent) * Z)
/// </code>
/// <para>
/// In ticks that are shorter than the median age, the price is read from samples that are a quarter of that age apart.
/// </para>
/// <para>Source: David and Nagaraja (2003), Order Statistics, for the asymptotic distribution of sample medians.</para>
/// </remarks>
public sealed class MedianVote : Part
{
    private const int SamplesPerAge = 4;
    private const int Samples = 2 * SamplesPerAge;
    private const int ErrorDraw = 0;

    private readonly double _age;
    private readonly double _bias;
    private readonly double _noise;

    /// <param name="nodes">The mean number of nodes that vote.</param>
    /// <param name="age">The median age of their observations, in seconds.</param>
    /// <param name="bias">The standard deviation of a node's persistent error, in log price.</param>
    /// <param name="noise">The standard deviation of the error of a single vote, in log price.</param>
    public MedianVote(double nodes, double age, double bias, double noise)
    {
        var nodeVariance = bias * bias + noise * noise;
        var variance = nodeVariance * Math.PI / (2 * nodes + 1);
        var persistent = nodeVariance > 0 ? GetCorrelationOfMedians(bias * bias / nodeVariance) : 0;
        _age = age;
        _bias = Math.Sqrt(variance * persistent);
        _noise = Math.Sqrt(variance * (1 - persistent));
    }

    /// <summary>Persistent error of the median, in log price.</summary>
    public Lane<Number> MedianBias { get; } = Lane.State<Number>();

    /// <summary>Recent samples of the log price. They are written only in and before short ticks.</summary>
    public Lane<Number> RecentLogPrices { get; } = Lane.State<Number>(rows: Samples);

    private double SampleInterval => _age / SamplesPerAge;

    /// <summary>Draws the persistent error.</summary>
    public void Start(in Tick tick, int i) => MedianBias[i] = _bias * Gaussian.Inverse(tick.PathUniform(ErrorDraw, i));

    /// <summary>Returns the median vote at the end of a tick, as a log price relative to the initial price.</summary>
    public Vec Draw(in Tick tick, int i, Vec logPrice, in TickPath market)
    {
        if (Math.Min(tick.Seconds, tick.NextSeconds) < Samples * SampleInterval)
        {
            RecordSamples(tick, i, logPrice, market);
        }

        var observed = _age <= tick.Seconds
            ? logPrice + market.OffsetAt(_age)
            : RecentLogPrices[GetRow(Math.Round(tick.End / SampleInterval) - SamplesPerAge), i];
        return observed + MedianBias[i] + _noise * tick.Normal(ErrorDraw, i);
    }

    /// <summary>Returns 2 / pi * asin(correlation) within 0.00005 (Abramowitz and Stegun, 4.4.45).</summary>
    private static double GetCorrelationOfMedians(double correlation)
    {
        var polynomial = 1.5707288 + correlation * (-0.2121144 + correlation * (0.0742610 - correlation * 0.0187293));
        return 1 - 2 / Math.PI * Math.Sqrt(1 - correlation) * polynomial;
    }

    /// <summary>Returns the row of a sample. Those before the start are in rows that still hold 0.</summary>
    private static int GetRow(double sample) => (int)((sample + Samples) % Samples);

    private void RecordSamples(in Tick tick, int i, Vec logPrice, in TickPath market)
    {
        var latest = Math.Floor(tick.End / SampleInterval);
        var count = Math.Min(Samples, tick.CountIntervals(SampleInterval));
        for (var back = 0; back < count; back++)
        {
            var age = tick.End - (latest - back) * SampleInterval;
            RecentLogPrices[GetRow(latest - back), i] = logPrice + market.OffsetAt(age);
        }
    }
}
