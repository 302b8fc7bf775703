using System.Numerics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The likelihood of Merton's jump-diffusion: a Poisson mixture of normal densities.</summary>
/// <remarks>Source: C. A. Ball and W. N. Torous, "On jumps in common stock prices and their impact on call option
/// pricing", Journal of Finance 40 (1985). The bounds that keep the likelihood finite follow P. Honoré, "Pitfalls in
/// estimating jump-diffusion models" (1998).</remarks>
internal sealed class MertonModel(ReturnSample sample) : PriceModel(sample)
{
    private const int MaxJumps = 24;

    public override string Kind => "merton-jump-market";

    protected override IEnumerable<ModelParameter> OwnParameters =>
        [CreateVolatility("volatility"), .. CreateJumps(maxPerBar: 2)];

    public override IEnumerable<double[]> GetStartingValues() =>
        from perBar in (double[])[0.0003, 0.003, 0.03, 0.3]
        from jumpShare in (double[])[0.1, 0.4, 0.8]
        select new[]
        {
            Sample.Mean, Sample.Volatility * Math.Sqrt(1 - jumpShare), perBar / Sample.BarYears, 0,
            Sample.Deviation * Math.Sqrt(jumpShare / perBar),
        };

    public override double[][] ComputeLogLikelihoods(IReadOnlyList<double[]> points) =>
        [.. points.Select(values => ComputeLogLikelihood(new Values(values)))];

    public override double GetLongRunVariance(double[] values)
    {
        var p = new Values(values);
        return p.Variance + p.Intensity * (p.JumpMean * p.JumpMean + p.JumpDeviation * p.JumpDeviation);
    }

    public override Func<double, Complex> GetCharacteristicFunction(double[] values, int state, int bars)
    {
        var p = new Values(values);
        var years = bars * Sample.BarYears;
        return frequency => Complex.Exp(DiffusionExponent(frequency, p.Variance * years)
            + p.Intensity * years * JumpExponent(frequency, p.JumpMean, p.JumpDeviation));
    }

    private double[] ComputeLogLikelihood(Values p)
    {
        var expectedJumps = p.Intensity * Sample.BarYears;
        var withoutJumps = LaneMath.Exp(-expectedJumps);
        return SumByBlock(x =>
        {
            var probability = withoutJumps;
            var density = MinDensity;
            for (var jumps = 0; jumps <= MaxJumps; jumps++)
            {
                var variance = p.Variance * Sample.BarYears + jumps * p.JumpDeviation * p.JumpDeviation;
                density += probability * NormalDensity(x - p.Mean - (jumps - expectedJumps) * p.JumpMean, variance);
                probability *= expectedJumps / (jumps + 1);
            }

            return LaneMath.Log(density);
        });
    }

    private readonly struct Values(double[] values)
    {
        public double Mean => values[0];

        public double Variance => values[1] * values[1];

        public double Intensity => values[2];

        public double JumpMean => values[3];

        public double JumpDeviation => values[4];
    }
}
