using System.Globalization;
using MathNet.Numerics.LinearAlgebra;
using ScenarioGrid.Kernel.Numerics;
using Complex = System.Numerics.Complex;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The likelihood of three volatility regimes that switch as a Markov chain, by Hamilton's filter.</summary>
/// <remarks>The values are the mean, the three volatilities and the six transition rates.
/// Source: J. D. Hamilton, "A new approach to the economic analysis of nonstationary time series", Econometrica 57
/// (1989), section 4.2.</remarks>
internal sealed class RegimeModel(ReturnSample sample) : PriceModel(sample)
{
    private const int FirstRate = 4;

    /// <summary>Terms of the series for the transition matrix, enough for one transition per bar and rate.</summary>
    private const int SeriesTerms = 32;

    private static readonly string[] Regimes = ["calm", "elevated", "turbulent"];

    private static readonly (int From, int To)[] Transitions = [(0, 1), (0, 2), (1, 0), (1, 2), (2, 0), (2, 1)];

    public override string Kind => "regime-market";

    public override int StateCount => Regimes.Length;

    protected override IEnumerable<ModelParameter> OwnParameters =>
    [
        .. Regimes.Select(regime => CreateVolatility($"{regime}Volatility")),
        .. Transitions.Select(t => CreateRate(
            $"{Regimes[t.From]}To{CultureInfo.InvariantCulture.TextInfo.ToTitleCase(Regimes[t.To])}", maxPerBar: 1)),
    ];

    public override IEnumerable<double[]> GetStartingValues() =>
        from perBar in (double[])[0.001, 0.01, 0.1]
        from spread in (double[])[1.3, 2.5]
        select CreateStartingValues(perBar / Sample.BarYears, spread);

    public override double[][] ComputeLogLikelihoods(IReadOnlyList<double[]> points) =>
        [.. points.Select(values => Filter(values, predictions: null))];

    public override double GetLongRunVariance(double[] values) =>
        ComputeStationaryShares(values).Select((share, regime) => share * GetVariance(values, regime)).Sum();

    public override Func<double, Complex> GetCharacteristicFunction(double[] values, int state, int bars)
    {
        var transition = ComputeTransition(values);
        return frequency =>
        {
            Complex InRegime(int regime) =>
                Complex.Exp(DiffusionExponent(frequency, GetVariance(values, regime) * Sample.BarYears));
            var oneBar = Matrix<Complex>.Build.Dense(3, 3, (from, to) => InRegime(from) * transition[from, to]);
            return oneBar.Power(bars).Row(state).Sum();
        };
    }

    public override Func<int, double[]> PredictStates(double[] values)
    {
        var predictions = new double[Sample.Returns.Length][];
        Filter(values, predictions);
        return bar => predictions[bar];
    }

    /// <summary>Orders the regimes by volatility, because the likelihood does not depend on their names.</summary>
    public override double[] Normalise(double[] values)
    {
        int[] order = [.. Enumerable.Range(0, StateCount).OrderBy(regime => values[1 + regime])];
        var rates = Transitions.Select(t => GetRate(values, order[t.From], order[t.To]));
        return [values[0], .. order.Select(regime => values[1 + regime]), .. rates];
    }

    public override IEnumerable<FixedParameter> GetFixedParameters(double[] values) =>
        [new("turbulentStress", 0, "the fitted correlations already include turbulent periods")];

    private static double GetVariance(double[] values, int regime) => values[1 + regime] * values[1 + regime];

    private static double GetRate(double[] values, int from, int to) =>
        values[FirstRate + Array.IndexOf(Transitions, (from, to))];

    /// <summary>Computes the stationary distribution by the Markov chain tree theorem.</summary>
    private static double[] ComputeStationaryShares(double[] values)
    {
        double Weight(int root, int a, int b) =>
            GetRate(values, a, root) * (GetRate(values, b, root) + GetRate(values, b, a))
            + GetRate(values, a, b) * GetRate(values, b, root);
        double[] weights = [Weight(0, 1, 2), Weight(1, 0, 2), Weight(2, 0, 1)];
        var total = weights.Sum();
        return Array.ConvertAll(weights, weight => weight / total);
    }

    private double[] CreateStartingValues(double rate, double spread)
    {
        var middle = 0.9 * Sample.Volatility;
        double[] rates = [rate, rate / 20, rate, rate / 3, rate / 20, 1.5 * rate];
        return [Sample.Mean, middle / spread, middle, middle * spread, .. rates];
    }

    /// <summary>Computes the matrix exponential of the rates over one bar.</summary>
    private Matrix<double> ComputeTransition(double[] values)
    {
        var generator = Matrix<double>.Build.Dense(3, 3);
        foreach (var (from, to) in Transitions)
        {
            generator[from, to] = GetRate(values, from, to) * Sample.BarYears;
            generator[from, from] -= generator[from, to];
        }

        var identity = Matrix<double>.Build.DenseIdentity(3);
        var sum = identity;
        for (var term = SeriesTerms; term >= 1; term--)
        {
            sum = identity + generator * sum / term;
        }

        return sum;
    }

    /// <summary>Returns the log-likelihood of each block, and optionally stores the prediction for each bar.</summary>
    private double[] Filter(double[] values, double[][]? predictions)
    {
        double[] GetDensities(int regime) => Array.ConvertAll(Sample.Levels,
            x => MinDensity + NormalDensity(x - values[0], GetVariance(values, regime) * Sample.BarYears));
        double[][] densities = [GetDensities(0), GetDensities(1), GetDensities(2)];
        var transition = ComputeTransition(values).ToRowMajorArray();
        var shares = ComputeStationaryShares(values);
        var sums = new double[ReturnSample.Blocks];
        for (var bar = 0; bar < Sample.LevelOfBar.Length; bar++)
        {
            predictions?[bar] = [.. shares];
            var level = Sample.LevelOfBar[bar];
            var isKnown = level != ReturnSample.Gap;
            var calm = shares[0] * (isKnown ? densities[0][level] : 1);
            var elevated = shares[1] * (isKnown ? densities[1][level] : 1);
            var turbulent = shares[2] * (isKnown ? densities[2][level] : 1);
            var density = calm + elevated + turbulent;
            sums[Sample.GetBlock(bar)] += LaneMath.Log(density);
            for (var to = 0; to < shares.Length; to++)
            {
                var weight = calm * transition[to] + elevated * transition[3 + to] + turbulent * transition[6 + to];
                shares[to] = weight / density;
            }
        }

        return sums;
    }
}
