using System.Numerics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The likelihood of geometric Brownian motion: independent normal returns.</summary>
internal sealed class GbmModel(ReturnSample sample) : PriceModel(sample)
{
    public override string Kind => "gbm-market";

    protected override IEnumerable<ModelParameter> OwnParameters => [CreateVolatility("volatility")];

    public override IEnumerable<double[]> GetStartingValues() => [[Sample.Mean, Sample.Volatility]];

    public override double[][] ComputeLogLikelihoods(IReadOnlyList<double[]> points) =>
        [.. points.Select(ComputeLogLikelihood)];

    public override double GetLongRunVariance(double[] values) => values[1] * values[1];

    public override Func<double, Complex> GetCharacteristicFunction(double[] values, int state, int bars) =>
        frequency => Complex.Exp(DiffusionExponent(frequency, GetLongRunVariance(values) * bars * Sample.BarYears));

    private double[] ComputeLogLikelihood(double[] values)
    {
        var mean = values[0];
        var variance = GetLongRunVariance(values) * Sample.BarYears;
        var atMean = LaneMath.Log(NormalDensity(0, variance));
        return SumByBlock(x => atMean - (x - mean) * (x - mean) / (2 * variance));
    }
}
