using System.Numerics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The likelihood and the forecasts of one kind of market for a sample of returns.</summary>
/// <remarks>A vector of values starts with the mean log return of a bar. It is estimated so that a trend does not
/// distort the other parameters, but forecasts and campaigns use a drift of 0 instead.</remarks>
/// <param name="sample">The returns.</param>
internal abstract class PriceModel(ReturnSample sample)
{
    /// <summary>The lowest volatility to try, as a share of that of the sample. Without this bound, the likelihood of
    /// a mixture is unbounded if returns repeat.</summary>
    protected const double MinVolatilityShare = 0.02;

    /// <summary>The lowest density, which keeps the logarithm finite for an extreme return.</summary>
    protected const double MinDensity = 1e-280;

    /// <summary>The names of the models, in order of complexity.</summary>
    public static IReadOnlyList<string> Names { get; } = ["gbm", "merton", "kou", "heston", "bates", "regime"];

    public ReturnSample Sample => sample;

    /// <summary>The name of the component kind.</summary>
    public abstract string Kind { get; }

    /// <summary>The number of hidden states that forecasts distinguish.</summary>
    public virtual int StateCount => 1;

    /// <summary>The parameters after the mean, with the limits of the estimator.</summary>
    protected abstract IEnumerable<ModelParameter> OwnParameters { get; }

    /// <summary>Creates the model with one of <see cref="Names"/>.</summary>
    public static PriceModel Create(string name, ReturnSample sample) => name switch
    {
        "gbm" => new GbmModel(sample),
        "merton" => new MertonModel(sample),
        "kou" => new KouModel(sample),
        "heston" => new StochasticVarianceModel(sample, hasJumps: false),
        "bates" => new StochasticVarianceModel(sample, hasJumps: true),
        "regime" => new RegimeModel(sample),
        _ => throw new ArgumentOutOfRangeException(nameof(name)),
    };

    /// <summary>Returns the mean and the other parameters, within the bounds of the component.</summary>
    public ModelParameter[] GetParameters(ComponentKind kind) =>
    [
        new("mean", sample.Deviation, sample.Mean - sample.Deviation, sample.Mean + sample.Deviation),
        .. OwnParameters.Select(own => own.Within(kind.Parameters.Single(p => p.Name == own.Name))),
    ];

    /// <summary>Returns candidates for the first values of a search. They may lie outside the bounds.</summary>
    public abstract IEnumerable<double[]> GetStartingValues();

    /// <summary>Computes the log-likelihood of each block of the sample, for each of some vectors of values.</summary>
    public abstract double[][] ComputeLogLikelihoods(IReadOnlyList<double[]> points);

    /// <summary>Returns the annualised long-run variance, including jumps.</summary>
    public abstract double GetLongRunVariance(double[] values);

    /// <summary>Returns the characteristic function of the log return over some bars, with a drift of 0.</summary>
    /// <param name="values">The parameter values.</param>
    /// <param name="state">The hidden state in the first bar.</param>
    /// <param name="bars">The number of bars.</param>
    public abstract Func<double, Complex> GetCharacteristicFunction(double[] values, int state, int bars);

    /// <summary>
    /// Returns a function from a bar to the probabilities of the hidden states, given only the returns before it.
    /// </summary>
    public virtual Func<int, double[]> PredictStates(double[] values) => _ => [1];

    /// <summary>Returns equivalent values in the conventional order.</summary>
    public virtual double[] Normalise(double[] values) => values;

    /// <summary>Returns the settings that are not estimated but must differ from the component's defaults.</summary>
    public virtual IEnumerable<FixedParameter> GetFixedParameters(double[] values) => [];

    protected static double NormalDensity(double x, double variance) =>
        Gaussian.DensityAtZero / Math.Sqrt(variance) * LaneMath.Exp(-x * x / (2 * variance));

    /// <summary>Returns the logarithm of the characteristic function of a diffusion with a drift of 0.</summary>
    protected static Complex DiffusionExponent(double frequency, double variance) =>
        -variance / 2 * new Complex(frequency * frequency, frequency);

    /// <summary>
    /// Returns the logarithm of the characteristic function of compensated normal jumps, per expected jump.
    /// </summary>
    protected static Complex JumpExponent(double frequency, double mean, double deviation)
    {
        var variance = deviation * deviation;
        var oneJump = Complex.Exp(new Complex(-frequency * frequency * variance / 2, frequency * mean));
        return oneJump - new Complex(1, frequency * LaneMath.Expm1(mean + variance / 2));
    }

    /// <summary>Creates a volatility parameter.</summary>
    protected ModelParameter CreateVolatility(string name) =>
        new(name, MinVolatilityShare * sample.Volatility, Low: MinVolatilityShare * sample.Volatility);

    /// <summary>Creates the parameter of a yearly rate with at most some events per bar.</summary>
    protected ModelParameter CreateRate(string name, double maxPerBar) =>
        new(name, 1 / (sample.Count * sample.BarYears), High: maxPerBar / sample.BarYears);

    /// <summary>Creates the intensity, the mean and the standard deviation of normal jumps.</summary>
    protected ModelParameter[] CreateJumps(double maxPerBar) =>
    [
        CreateRate("jumpIntensity", maxPerBar),
        new("jumpMean", sample.Deviation),
        new("jumpVolatility", 0.1 * sample.Deviation, Low: 0.1 * sample.Deviation),
    ];

    /// <summary>Sums the log densities of independent returns by block.</summary>
    protected double[] SumByBlock(Func<double, double> logDensity)
    {
        var terms = Array.ConvertAll(sample.Levels, logDensity.Invoke);
        var sums = new double[ReturnSample.Blocks];
        for (var bar = 0; bar < sample.LevelOfBar.Length; bar++)
        {
            var level = sample.LevelOfBar[bar];
            sums[sample.GetBlock(bar)] += level == ReturnSample.Gap ? 0 : terms[level];
        }

        return sums;
    }
}

/// <summary>A parameter that is set instead of estimated.</summary>
/// <param name="Name">The name of the component's parameter.</param>
/// <param name="Value">The value in base units.</param>
/// <param name="Reason">The reason for the value.</param>
internal sealed record FixedParameter(string Name, double Value, string Reason);
