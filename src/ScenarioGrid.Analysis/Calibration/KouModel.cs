using System.Numerics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The likelihood of Kou's double-exponential jump-diffusion.</summary>
/// <remarks>
/// <para>
/// The sum of a bar's jumps is a mixture of positive and negative Erlang variates, because an exponential variate has
/// no memory. The density f(k) of a normal variate with the standard deviation s plus an Erlang variate with k phases
/// of the rate r follows from the recurrence of the Hh functions.
/// </para>
/// <code>
/// z              = s * r - x / s
/// f(1)           = r * exp((s * r)^2 / 2 - r * x) * Phi(-z)
/// (k - 1) * f(k) = (s * r)^2 * f(k - 2) - z * s * r * f(k - 1)
/// </code>
/// <para>Source: S. G. Kou, "A jump-diffusion model for option pricing", Management Science 48 (2002), appendix B.
/// </para>
/// </remarks>
internal sealed class KouModel(ReturnSample sample) : PriceModel(sample)
{
    private const int MaxJumps = 24;

    /// <summary>The value of z above which the recurrence is stable only backwards, as a continued fraction.</summary>
    private const double MaxForwardArgument = 1.5;

    private const int ContinuedFractionTerms = 120;

    public override string Kind => "kou-jump-market";

    protected override IEnumerable<ModelParameter> OwnParameters =>
    [
        CreateVolatility("volatility"),
        CreateRate("jumpIntensity", maxPerBar: 2),
        new("upShare", 1),
        new("upRate", 1, High: 10 / Sample.Deviation),
        new("downRate", 1, High: 10 / Sample.Deviation),
    ];

    public override IEnumerable<double[]> GetStartingValues() =>
        from perBar in (double[])[0.0003, 0.003, 0.03, 0.3]
        from jumpShare in (double[])[0.1, 0.4, 0.8]
        let rate = Math.Sqrt(2 * perBar / jumpShare) / Sample.Deviation
        let volatility = Sample.Volatility * Math.Sqrt(1 - jumpShare)
        select new[] { Sample.Mean, volatility, perBar / Sample.BarYears, 0.5, rate, rate };

    public override double[][] ComputeLogLikelihoods(IReadOnlyList<double[]> points) =>
        [.. points.Select(values => SumByBlock(GetLogDensity(values)))];

    public override double GetLongRunVariance(double[] values)
    {
        var p = new Values(values);
        var meanSquare = 2 * (p.UpShare / (p.UpRate * p.UpRate) + p.DownShare / (p.DownRate * p.DownRate));
        return p.Variance + p.Intensity * meanSquare;
    }

    public override Func<double, Complex> GetCharacteristicFunction(double[] values, int state, int bars)
    {
        var p = new Values(values);
        var years = bars * Sample.BarYears;
        var growth = p.UpShare / (p.UpRate - 1) - p.DownShare / (p.DownRate + 1);
        return frequency =>
        {
            var oneJump = p.UpShare * p.UpRate / new Complex(p.UpRate, -frequency)
                + p.DownShare * p.DownRate / new Complex(p.DownRate, frequency);
            var jumps = p.Intensity * years * (oneJump - new Complex(1, frequency * growth));
            return Complex.Exp(DiffusionExponent(frequency, p.Variance * years) + jumps);
        };
    }

    /// <summary>Returns the log density of the return of one bar.</summary>
    public Func<double, double> GetLogDensity(double[] values)
    {
        var p = new Values(values);
        var expectedJumps = p.Intensity * Sample.BarYears;
        var variance = p.Variance * Sample.BarYears;
        var centre = p.Mean - expectedJumps * (p.UpShare / p.UpRate - p.DownShare / p.DownRate);
        var weights = ComputePhaseWeights(p, expectedJumps);
        return x =>
        {
            var up = ComputeErlangDensities(x - centre, variance, p.UpRate);
            var down = ComputeErlangDensities(centre - x, variance, p.DownRate);
            var density = MinDensity + weights[MaxJumps] * up[0];
            for (var phases = 1; phases <= MaxJumps; phases++)
            {
                density += weights[MaxJumps + phases] * up[phases] + weights[MaxJumps - phases] * down[phases];
            }

            return LaneMath.Log(density);
        };
    }

    /// <summary>
    /// Computes the probability of each signed number of phases. Index <see cref="MaxJumps"/> is a bar without jumps.
    /// </summary>
    private static double[] ComputePhaseWeights(Values p, double expectedJumps)
    {
        var weights = new double[2 * MaxJumps + 1];
        var current = new double[weights.Length];
        current[MaxJumps] = LaneMath.Exp(-expectedJumps);
        weights[MaxJumps] = current[MaxJumps];
        var upOutlasts = p.DownRate / (p.UpRate + p.DownRate);
        for (var jumps = 1; jumps <= MaxJumps; jumps++)
        {
            var next = new double[weights.Length];
            for (var phases = 1 - jumps; phases < jumps; phases++)
            {
                var probability = current[MaxJumps + phases] * expectedJumps / jumps;
                AddJump(next, phases, direction: 1, probability * p.UpShare, upOutlasts);
                AddJump(next, phases, direction: -1, probability * p.DownShare, 1 - upOutlasts);
            }

            current = next;
            weights = [.. weights.Zip(next, (sum, term) => sum + term)];
        }

        return weights;
    }

    /// <summary>Adds a jump, which cancels each opposite phase that it outlasts.</summary>
    private static void AddJump(double[] weights, int phases, int direction, double probability, double outlasts)
    {
        for (; phases * direction < 0; phases += direction)
        {
            weights[MaxJumps + phases] += probability * (1 - outlasts);
            probability *= outlasts;
        }

        weights[MaxJumps + phases + direction] += probability;
    }

    private static double[] ComputeErlangDensities(double x, double variance, double rate)
    {
        var deviation = Math.Sqrt(variance);
        var scaledRate = deviation * rate;
        var z = scaledRate - x / deviation;
        var densities = new double[MaxJumps + 1];
        densities[0] = NormalDensity(x, variance);
        if (z <= MaxForwardArgument)
        {
            densities[1] = rate * LaneMath.Exp(scaledRate * scaledRate / 2 - rate * x) * Gaussian.Cdf(-z);
            for (var k = 2; k <= MaxJumps; k++)
            {
                densities[k] = scaledRate * (scaledRate * densities[k - 2] - z * densities[k - 1]) / (k - 1);
            }

            return densities;
        }

        var ratio = 0.0;
        for (var k = ContinuedFractionTerms; k >= 1; k--)
        {
            ratio = 1 / (z + k * ratio);
            densities[Math.Min(k, MaxJumps)] = scaledRate * ratio;
        }

        for (var k = 1; k <= MaxJumps; k++)
        {
            densities[k] *= densities[k - 1];
        }

        return densities;
    }

    private readonly struct Values(double[] values)
    {
        public double Mean => values[0];

        public double Variance => values[1] * values[1];

        public double Intensity => values[2];

        public double UpShare => values[3];

        public double DownShare => 1 - UpShare;

        public double UpRate => values[4];

        public double DownRate => values[5];
    }
}
