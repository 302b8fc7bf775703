using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The estimates of one case, each with the interval that its use requires.</summary>
/// <remarks>
/// A limit needs an interval for its verdict, however wide. Any other mean or expected shortfall gets only the bounds
/// that the paths support. See docs/method/statistics.md.
/// </remarks>
internal sealed class CaseEstimator
{
    /// <summary>The multiple of an estimate beyond which a bound from the exposure carries no information.</summary>
    private const double MaxInformativeRatio = 10;

    private readonly ScenarioPlan _plan;
    private readonly Campaign _campaign;
    private readonly double[][] _values;
    private readonly CaseExposure _exposure;
    private readonly MeasureFacts _facts;

    /// <param name="plan">The campaign's plan.</param>
    /// <param name="settings">The settings of the case.</param>
    /// <param name="values">The buffer with the values of each measure.</param>
    /// <param name="exposure">The amounts at risk in the case, or null to find them when they are needed.</param>
    public CaseEstimator(ScenarioPlan plan, double[] settings, double[][] values, CaseExposure? exposure = null)
    {
        _plan = plan;
        _campaign = plan.Campaign;
        _values = values;
        _exposure = exposure ?? new CaseExposure(plan, settings);
        _facts = plan.Facts;
        Statistics = _facts.GetStatistics(_campaign.UsesMedians(settings));
    }

    /// <summary>The statistics of the campaign, as this case computes them.</summary>
    public Statistic[] Statistics { get; }

    /// <summary>Returns the sample of a measure on the first paths.</summary>
    public Sample CreateSample(int measure, int paths) => _plan.CreateSample(measure, _values, paths, _exposure);

    /// <summary>Computes every statistic of every measure, ordered by measure.</summary>
    public Estimate[] EvaluateAll(int paths)
    {
        var estimates = new Estimate[_campaign.Measures.Count * Statistics.Length];
        for (var measure = 0; measure < _campaign.Measures.Count; measure++)
        {
            var sample = CreateSample(measure, paths);
            for (var statistic = 0; statistic < Statistics.Length; statistic++)
            {
                estimates[measure * Statistics.Length + statistic] = Evaluate(measure, statistic, sample, paths);
            }
        }

        return estimates;
    }

    /// <summary>Computes one statistic from the result of <see cref="CreateSample"/>.</summary>
    public Estimate Evaluate(int measure, int statistic, Sample sample, int paths)
    {
        var estimate = Statistics[statistic].Evaluate(sample);
        if (!estimate.HasData)
        {
            return estimate;
        }

        if (_facts.IsLimited(measure, statistic))
        {
            return _plan.Retest is null ? estimate : WidenForRetest(measure, statistic, sample, paths, estimate);
        }

        // The bound on an attacker's profit decides whether a tactic counts, as that of a limit decides its verdict.
        var spec = _campaign.Measures[measure];
        var isProfit = spec is { IsSum: false, Port.Name: WellKnownNames.Ports.Profit }
            && _campaign.Instances[spec.Instance].Kind.IsAttack;
        return Statistics[statistic].LimitTest == LimitTest.UnobservedLoss && sample.IsFinite && !isProfit
            ? KeepSupportedBounds(measure, Statistics[statistic], sample, estimate)
            : estimate;
    }

    private static Estimate Cover(Estimate estimate, Estimate other) =>
        estimate with { Low = Math.Min(estimate.Low, other.Low), High = Math.Max(estimate.High, other.High) };

    private Estimate WidenForRetest(int measure, int statistic, Sample sample, int paths, Estimate plain)
    {
        var name = _campaign.Statistics[statistic];
        var retested = _plan.Retest!.Limits.Select(index => _campaign.Limits[index]);
        var estimate = plain;
        foreach (var limit in retested.Where(limit => limit.Measure == measure && limit.Statistic == name))
        {
            // Several limits can share one estimate, which then has the widest of their intervals.
            var stages = _plan.Retest.GetCompletedStages(_values[measure].AsSpan(0, paths));
            estimate = Cover(estimate, Statistics[statistic].WidenForLaterStage(plain, sample, stages, limit.Limit));
        }

        return estimate;
    }

    private Estimate KeepSupportedBounds(int measure, Statistic statistic, Sample sample, Estimate estimate)
    {
        var spec = _campaign.Measures[measure];
        if (!spec.IsSum && CaseExposure.IsShare(spec.Port) && double.IsFinite(sample.LowerBound))
        {
            // A share that stays at a value inside its range follows from the settings, such as a maximum LTV.
            if (sample.Min == sample.Max && sample.Min is > 0 and < 1 && !spec.Port.IsLoss)
            {
                return estimate;
            }

            // The range of a share bounds what any unobserved path can add, so every sample supports an interval.
            var range = sample.WithWorstPaths(new WorstPath(sample.UpperBound), new WorstPath(sample.LowerBound));
            return statistic.Evaluate(range);
        }

        var hasNoLoss = sample is { Min: 0, Max: 0 } && spec.GetMeasuredTerms(measure).Any(CanLose);
        if (hasNoLoss || !statistic.HasEnoughPaths(sample, estimate))
        {
            return estimate.WithoutInterval();
        }

        var high = GetBound(measure, statistic, sample, estimate, sign: 1);
        var low = statistic.TailShare < 1 ? estimate.Low : GetBound(measure, statistic, sample, estimate, sign: -1);
        return estimate with { Low = low, High = high };
    }

    private bool CanLose(int measure) =>
        _campaign.Measures[measure].Port is { IsLoss: true } or { HasExposure: true } or { IsExpectedLoss: true };

    /// <summary>Returns the bound on one side, which is open if an unobserved loss could dwarf the estimate.</summary>
    private double GetBound(int measure, Statistic statistic, Sample sample, Estimate estimate, int sign)
    {
        double Select(Estimate interval) => sign > 0 ? interval.High : interval.Low;
        if (!_facts.IsExposed(measure, sign))
        {
            return Select(estimate);
        }

        // Finding an exposure is worth its cost only for an objective.
        var open = sign > 0 ? sample.UpperBound : sample.LowerBound;
        if (!_facts.IsObjective(measure))
        {
            return open;
        }

        var worst = _exposure.GetWorstPath(measure, sign);
        var exposed = sign > 0 ? sample.WithWorstPaths(worst, null) : sample.WithWorstPaths(null, worst);
        var bound = Select(Cover(estimate, statistic.Evaluate(exposed)));
        return Math.Abs(bound) <= MaxInformativeRatio * Math.Abs(estimate.Value) ? bound : open;
    }
}
