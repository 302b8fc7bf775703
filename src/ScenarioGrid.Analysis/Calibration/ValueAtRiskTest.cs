using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The conclusion of a <see cref="ValueAtRiskTest"/>.</summary>
public enum ValueAtRiskOutcome
{
    /// <summary>Neither test rejects the model.</summary>
    NotRejected,

    /// <summary>Neither test rejects the model, but too few exceedances are expected for that to be evidence.</summary>
    TooFewData,

    /// <summary>The model is rejected because it understates the risk.</summary>
    TooManyExceedances,

    /// <summary>The model is rejected because it overstates the risk.</summary>
    TooFewExceedances,

    /// <summary>The model is rejected because exceedances depend on the previous period.</summary>
    DependentExceedances,
}

/// <summary>The likelihood ratio tests of Kupiec and Christoffersen on the exceedances of a value at risk.</summary>
/// <remarks>Source: P. H. Kupiec, "Techniques for verifying the accuracy of risk measurement models", Journal of
/// Derivatives 3 (1995); P. F. Christoffersen, "Evaluating interval forecasts", International Economic Review 39
/// (1998), section 3.</remarks>
public sealed class ValueAtRiskTest
{
    /// <summary>The p-value below which a test rejects the model.</summary>
    public const double Significance = 0.05;

    private const double MinExpectedExceedances = 5;

    /// <summary>Tests a sequence of periods.</summary>
    /// <param name="horizonSeconds">The length of a period.</param>
    /// <param name="confidence">The confidence level of the value at risk, such as 0.99.</param>
    /// <param name="isExceeded">For each period, whether the fall exceeded the value at risk.</param>
    public ValueAtRiskTest(double horizonSeconds, double confidence, IReadOnlyList<bool> isExceeded)
    {
        HorizonSeconds = horizonSeconds;
        Confidence = confidence;
        Periods = isExceeded.Count;
        Exceedances = isExceeded.Count(exceeded => exceeded);
        var nominal = LogLikelihood(Exceedances, Periods, 1 - confidence);
        KupiecStatistic = Math.Max(0, 2 * (MaxLogLikelihood(isExceeded) - nominal));

        var byPrevious = isExceeded.Zip(isExceeded.Skip(1)).ToLookup(pair => pair.First, pair => pair.Second);
        var markov = MaxLogLikelihood([.. byPrevious[false]]) + MaxLogLikelihood([.. byPrevious[true]]);
        IndependenceStatistic = Math.Max(0, 2 * (markov - MaxLogLikelihood([.. isExceeded.Skip(1)])));
    }

    public double HorizonSeconds { get; }

    public double Confidence { get; }

    public int Periods { get; }

    public int Exceedances { get; }

    public double ExpectedExceedances => Periods * (1 - Confidence);

    /// <summary>The statistic of the proportion of failures, with one degree of freedom.</summary>
    public double KupiecStatistic { get; }

    /// <summary>The statistic of independence against a Markov chain, with one degree of freedom.</summary>
    public double IndependenceStatistic { get; }

    /// <summary>The p-value of the number of exceedances.</summary>
    public double KupiecPValue => 2 * Gaussian.Cdf(-Math.Sqrt(KupiecStatistic));

    /// <summary>The p-value of the independence of consecutive periods.</summary>
    public double IndependencePValue => 2 * Gaussian.Cdf(-Math.Sqrt(IndependenceStatistic));

    /// <summary>The p-value of conditional coverage, which is the sum of both statistics.</summary>
    public double ChristoffersenPValue => LaneMath.Exp(-(KupiecStatistic + IndependenceStatistic) / 2);

    /// <summary>Whether Kupiec's test or the test of conditional coverage rejects the model.</summary>
    public bool IsRejected => Math.Min(KupiecPValue, ChristoffersenPValue) < Significance;

    public ValueAtRiskOutcome Outcome => this switch
    {
        { IsRejected: true, KupiecPValue: >= Significance } when IndependenceStatistic > KupiecStatistic =>
            ValueAtRiskOutcome.DependentExceedances,
        { IsRejected: true } when Exceedances > ExpectedExceedances => ValueAtRiskOutcome.TooManyExceedances,
        { IsRejected: true } => ValueAtRiskOutcome.TooFewExceedances,
        { ExpectedExceedances: < MinExpectedExceedances } => ValueAtRiskOutcome.TooFewData,
        _ => ValueAtRiskOutcome.NotRejected,
    };

    private static double MaxLogLikelihood(IReadOnlyList<bool> outcomes)
    {
        var events = outcomes.Count(outcome => outcome);
        return LogLikelihood(events, outcomes.Count, (double)events / Math.Max(outcomes.Count, 1));
    }

    private static double LogLikelihood(int events, int trials, double probability) =>
        (events > 0 ? events * LaneMath.Log(probability) : 0)
        + (events < trials ? (trials - events) * LaneMath.Log1p(-probability) : 0);
}
