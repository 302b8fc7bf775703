using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>The pooled paths of some cases, compared with one limit by their point estimate.</summary>
internal sealed class LimitSample
{
    private readonly LimitSpec _limit;
    private readonly Statistic _statistic;
    private readonly Sample _sample;

    /// <param name="campaign">The campaign.</param>
    /// <param name="limit">The index of the limit.</param>
    /// <param name="results">At least one result, each with its path values.</param>
    public LimitSample(Campaign campaign, int limit, params IReadOnlyList<CellResult> results)
    {
        _limit = campaign.Limits[limit];
        _statistic = _limit.Estimator;
        var values = results.SelectMany(result => result.PathValues[limit]).ToArray();
        _sample = new Sample(values);
        Value = _statistic.Evaluate(_sample).Value;
    }

    /// <summary>The estimate of the limit's statistic, or NaN if the measured event never occurred.</summary>
    public double Value { get; }

    public bool Holds => Meets(Value);

    /// <summary>True if independent paths breach the limit at 95 % confidence.</summary>
    public bool IsClearBreach => !Holds && IsClear(designEffect: 1);

    /// <summary>The mean of the measure, with the sign that makes higher values worse.</summary>
    public double MeanHarm => _sample.Paths == 0 ? 0 : Sign * new Mean().Evaluate(_sample).Value;

    /// <summary>A key that is larger for a worse sample. The mean separates percentiles that are all 0.</summary>
    public (double Excess, double Mean) Harm => (-Judge(Estimate.Exact(Value, _sample.Paths)).Margin, MeanHarm);

    /// <summary>The share of paths beyond a limit on a percentile, or null for any other limit.</summary>
    public double? BreachShare =>
        _statistic.LimitTest == LimitTest.BreachCount && _sample.Paths > 0
            ? _sample.Sorted.ToArray().Count(value => !Meets(value)) / (double)_sample.Paths
            : null;

    private int Sign => _limit.AdverseSign;

    /// <summary>Returns true if a confidence interval confirms the estimate.</summary>
    /// <param name="designEffect">The number of correlated paths that count as one independent path.</param>
    public bool IsClear(int designEffect)
    {
        // Averaging neighbours in the sorted sample keeps its distribution and reduces its size.
        var independent = _sample.Paths > 0
            ? new Sample([.. _sample.Sorted.ToArray().Chunk(designEffect).Select(Average)])
            : _sample;
        return Judge(_statistic.Evaluate(independent)).Verdict == (Holds ? Verdict.Pass : Verdict.Fail);
    }

    private static double Average(double[] values) => values.Aggregate((sum, value) => sum + value) / values.Length;

    private bool Meets(double value) => double.IsNaN(value) || Judge(Estimate.Exact(value, 1)).Verdict == Verdict.Pass;

    private LimitVerdict Judge(Estimate estimate) => _limit.Evaluate(estimate);
}
