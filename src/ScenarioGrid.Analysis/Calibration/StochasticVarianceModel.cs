using System.Numerics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>
/// The approximate likelihood of the Heston model or, with jumps, of the Bates model, by <see cref="VarianceFilter"/>.
/// </summary>
/// <remarks>The characteristic function has the form of H. Albrecher, P. Mayer, W. Schoutens and J. Tistaert, "The
/// little Heston trap", Wilmott Magazine (2007). Forecasts start from a logarithmic grid of variances.</remarks>
internal sealed class StochasticVarianceModel(ReturnSample sample, bool hasJumps) : PriceModel(sample)
{
    /// <summary>The logarithm of the lowest variance of the grid, relative to the long-run variance.</summary>
    private const double LowestState = -7;

    /// <summary>The distance between the logarithms of neighbouring variances of the grid.</summary>
    private const double StateSpacing = 0.25;

    public override string Kind => hasJumps ? "bates-market" : "heston-market";

    public override int StateCount => 52;

    protected override IEnumerable<ModelParameter> OwnParameters =>
    [
        new("varianceMean", MinVariance, Low: MinVariance),
        CreateRate("meanReversion", maxPerBar: 1),
        new("volatilityOfVariance", 0.1 * Sample.Volatility),
        new("leverage", 1),
        .. hasJumps ? CreateJumps(maxPerBar: 0.5) : [],
    ];

    private double MinVariance => MinVolatilityShare * MinVolatilityShare * Sample.Volatility * Sample.Volatility;

    public override IEnumerable<double[]> GetStartingValues() =>
        from reversionPerBar in (double[])[0.0005, 0.005, 0.05]
        from jumpsPerBar in hasJumps ? (double[])[0.0005, 0.005, 0.1] : [0]
        select CreateStartingValues(reversionPerBar / Sample.BarYears, jumpsPerBar);

    public override double[][] ComputeLogLikelihoods(IReadOnlyList<double[]> points) =>
        [.. points.Chunk(Vec.Width).SelectMany(ComputeInLanes)];

    public override double GetLongRunVariance(double[] values) =>
        values[1] + (hasJumps ? values[5] * (values[6] * values[6] + values[7] * values[7]) : 0);

    public override Func<double, Complex> GetCharacteristicFunction(double[] values, int state, int bars)
    {
        var years = bars * Sample.BarYears;
        var longRun = values[1];
        var reversion = values[2];
        var noise = values[3] * values[3];
        var initial = longRun * LaneMath.Exp(LowestState + state * StateSpacing);
        return frequency =>
        {
            var convexity = new Complex(frequency * frequency, frequency);
            var b = new Complex(reversion, -values[4] * values[3] * frequency);
            var d = Complex.Sqrt(b * b + noise * convexity);
            var limit = -convexity / (b + d);
            var g = noise * limit / (b + d);
            var decay = Complex.Exp(-d * years);
            var ofLongRun = reversion * (limit * years - 2 / noise * Complex.Log((1 - g * decay) / (1 - g)));
            var ofInitial = limit * (1 - decay) / (1 - g * decay);
            var jumps = hasJumps ? values[5] * years * JumpExponent(frequency, values[6], values[7]) : 0;
            return Complex.Exp(ofLongRun * longRun + ofInitial * initial + jumps);
        };
    }

    public override Func<int, double[]> PredictStates(double[] values)
    {
        var filter = new VarianceFilter(Array.ConvertAll(values, value => new Vec(value)), Sample.BarYears);
        var predictions = new (double Mean, double Variation)[Sample.Returns.Length];
        for (var bar = 0; bar < predictions.Length; bar++)
        {
            predictions[bar] = (filter.Mean[0], filter.Variation[0]);
            Advance(filter, bar);
        }

        var quadrature = new GammaQuadrature();
        return bar =>
        {
            quadrature.Select(predictions[bar].Variation);
            return SpreadOverStates(predictions[bar].Mean / values[1], quadrature);
        };
    }

    public override IEnumerable<FixedParameter> GetFixedParameters(double[] values) =>
        [new("initialVariance", values[1], "the long-run variance, whether or not the last bars were calm")];

    private double[] CreateStartingValues(double reversion, double jumpsPerBar)
    {
        const double JumpShare = 0.25;
        var variance = Sample.Volatility * Sample.Volatility * (hasJumps ? 1 - JumpShare : 1);
        double[] diffusion = [Sample.Mean, variance, reversion, Math.Sqrt(reversion * variance), 0];
        return hasJumps
            ? [.. diffusion, jumpsPerBar / Sample.BarYears, 0, Sample.Deviation * Math.Sqrt(JumpShare / jumpsPerBar)]
            : diffusion;
    }

    private IEnumerable<double[]> ComputeInLanes(double[][] points)
    {
        Vec Gather(int parameter) => Vec.Load(
            [.. Enumerable.Range(0, Vec.Width).Select(lane => points[lane % points.Length][parameter])], 0);
        var filter = new VarianceFilter([.. Enumerable.Range(0, points[0].Length).Select(Gather)], Sample.BarYears);
        var sums = new Vec[ReturnSample.Blocks];
        for (var bar = 0; bar < Sample.LevelOfBar.Length; bar++)
        {
            sums[Sample.GetBlock(bar)] += Advance(filter, bar);
        }

        return points.Select((_, lane) => Array.ConvertAll(sums, sum => sum[lane]));
    }

    private Vec Advance(VarianceFilter filter, int bar)
    {
        if (Sample.LevelOfBar[bar] != ReturnSample.Gap)
        {
            return filter.Observe(Sample.Levels[Sample.LevelOfBar[bar]]);
        }

        filter.Skip();
        return 0;
    }

    /// <summary>Divides the weight of each quadrature node between the two nearest variances of the grid.</summary>
    private double[] SpreadOverStates(double relativeMean, GammaQuadrature quadrature)
    {
        var weights = new double[StateCount];
        for (var node = 0; node < GammaQuadrature.Count; node++)
        {
            var unbounded = (LaneMath.Log(relativeMean * quadrature.GetNode(node)[0]) - LowestState) / StateSpacing;
            var position = Math.Clamp(unbounded, 0, StateCount - 1);
            var below = Math.Min((int)position, StateCount - 2);
            weights[below] += quadrature.GetWeight(node)[0] * (below + 1 - position);
            weights[below + 1] += quadrature.GetWeight(node)[0] * (position - below);
        }

        return weights;
    }
}
