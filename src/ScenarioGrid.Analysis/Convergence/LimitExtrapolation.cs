using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Convergence;

/// <summary>The estimation of a limit's verdict on a finer grid from the full run and a few coupled paths.</summary>
/// <remarks>
/// <para>
/// A few paths cannot estimate a tail, but they can show that it moves. If they show a statistically significant change
/// in the distribution, the run's estimate and its confidence interval are moved by the change in the statistic, and
/// the limit is tested again. Without a significant change, the verdict stays. This is the idea of two-level Monte
/// Carlo (Giles, "Multilevel Monte Carlo path simulation", Operations Research 56, 2008), with a test in front of the
/// correction.
/// </para>
/// <para>
/// A change on only a few paths is never significant in a paired test. Two further rules therefore protect a pass. The
/// paths on the finer grid can fail the limit on their own, and they can lie far outside the run's distribution.
/// </para>
/// <para>
/// The pairs show only a large error of the markets (see <see cref="PairedValues.Create"/>). A mean or a probability on
/// the finer grid is therefore also compared with the run's own estimate.
/// </para>
/// </remarks>
internal sealed class LimitExtrapolation
{
    /// <summary>The share of the paths that represents the tail in the test of a quantile or a shortfall.</summary>
    private const double TailShare = 0.25;

    /// <summary>
    /// The number of standard deviations that a mean exceeds with a probability of at most 1 %, for any distribution
    /// (Chebyshev's inequality).
    /// </summary>
    private const double OutlierDeviations = 10;

    /// <summary>The number of paths that must be outliers, so that one rare event cannot change a verdict.</summary>
    private const int MinOutliers = 3;

    private readonly LimitSpec _limit;
    private readonly Estimate _run;
    private readonly PairedValues _values;
    private readonly Sample _coarse;
    private readonly Sample _fine;
    private readonly Statistic _statistic;

    /// <param name="limit">The limit.</param>
    /// <param name="run">The run's estimate of the limit's statistic.</param>
    /// <param name="values">The values of the limit's measure on the coupled paths.</param>
    public LimitExtrapolation(LimitSpec limit, Estimate run, PairedValues values)
    {
        _limit = limit;
        _run = run;
        _values = values;
        _coarse = new Sample(values.Coarse);
        _fine = new Sample(values.Fine);
        _statistic = limit.Estimator;
    }

    /// <summary>1 if higher values are worse, and -1 if lower values are.</summary>
    private int AdverseSign => _limit.AdverseSign;

    /// <summary>Returns the verdicts on both grids.</summary>
    public LimitComparison Compare()
    {
        var verdict = Evaluate(_run).Verdict;
        var direct = _statistic.Evaluate(_fine);
        if (verdict == Verdict.Pass && Evaluate(direct).Verdict == Verdict.Fail)
        {
            return new LimitComparison(_run.Value, verdict, direct.Value, Verdict.Fail, IsUnresolved: false);
        }

        if (_coarse.Paths == 0 || _fine.Paths == 0 || !double.IsFinite(_run.Value))
        {
            return new LimitComparison(_run.Value, verdict, _run.Value, verdict, IsUnresolved: false);
        }

        var coarseValue = _statistic.Evaluate(_coarse).Value;
        var change = direct.Value - coarseValue;
        var moved = Move(GetSignificantChange(change), coarseValue);
        var fineVerdict = Evaluate(moved).Verdict;
        if (verdict == Verdict.Pass && fineVerdict == Verdict.Pass && IsWorseThanRun(direct))
        {
            var directVerdict = Evaluate(direct).Verdict;
            return new LimitComparison(_run.Value, verdict, direct.Value, directVerdict, IsUnresolved: false);
        }

        var isUnresolved = verdict == Verdict.Pass && fineVerdict == Verdict.Pass
            && Evaluate(Move(change, coarseValue)).Margin < 0;
        return new LimitComparison(_run.Value, verdict, moved.Value, fineVerdict, isUnresolved);
    }

    /// <summary>Returns the verdicts if the finer grid has enough paths to test the limit by itself.</summary>
    public LimitComparison CompareDirectly()
    {
        var extrapolated = Compare();
        var direct = _statistic.Evaluate(_fine);

        // The sample lacks the run's allowance for unobserved losses, so only a percentile can stand alone.
        var isInDoubt = extrapolated.FineVerdict == Verdict.Undecided || extrapolated.IsUnresolved;
        return _limit.GetToleratedShare() > 0 && isInDoubt
            ? new LimitComparison(_run.Value, extrapolated.Verdict, direct.Value, Evaluate(direct).Verdict, false)
            : extrapolated;
    }

    /// <summary>Returns true if a mean or a probability is worse than the run's beyond sampling error.</summary>
    private bool IsWorseThanRun(Estimate fine)
    {
        // The spread of a few paths can be far too small, so the spread that the run predicts is a lower bound.
        var runVariance = _run.StandardError * _run.StandardError;
        var fineVariance = Math.Max(fine.StandardError * fine.StandardError, runVariance * _run.Paths / fine.Paths);
        return _statistic.PairedTest is PairedTest.Location or PairedTest.Frequency
            && fine.Paths >= PairedValues.MinPaths
            && AdverseSign * (fine.Value - _run.Value)
            > PairedMeans.CriticalValue * Math.Sqrt(runVariance + fineVariance);
    }

    /// <summary>Returns the change of the statistic that the paths show beyond sampling error, or 0.</summary>
    /// <param name="change">The statistic on the finer grid minus the statistic on the run's grid.</param>
    private double GetSignificantChange(double change)
    {
        var means = _values.CompareMeans(value => value);
        var sign = _statistic.PairedTest switch
        {
            PairedTest.Location => HasOutliers(means) ? AdverseSign : means.SignificantSign,
            PairedTest.Frequency => _values.CompareMeans(value => value > 0 ? 1 : 0).SignificantSign,
            PairedTest.Spread => GetSpreadSign(),
            _ => GetTailSign() is not 0 and var tailSign ? tailSign : means.SignificantSign,
        };

        // An extreme quantile rests on one or two paths. Towards the limit, it moves at least as far as the mean.
        var isTail = _statistic.PairedTest == PairedTest.Tail;
        var minChange = isTail && sign == AdverseSign ? Math.Max(0, sign * means.Difference) : 0;
        return sign * Math.Max(sign * change, minChange);
    }

    /// <summary>Tests the absolute deviations from each grid's own mean, as in Levene's test.</summary>
    private int GetSpreadSign()
    {
        double[] coarse = [.. _values.Coarse.Select(value => value - _coarse.Mean)];
        double[] fine = [.. _values.Fine.Select(value => value - _fine.Mean)];
        return new PairedValues(coarse, fine).CompareMeans(Math.Abs).SignificantSign;
    }

    /// <summary>Tests the mean excess over the quartile on the side where the statistic lies.</summary>
    private int GetTailSign()
    {
        var pooled = new Sample([.. _values.Coarse, .. _values.Fine]);
        var isUpperTail = _statistic.Evaluate(pooled).Value >= pooled.Quantile(0.5);
        var threshold = pooled.Quantile(isUpperTail ? 1 - TailShare : TailShare);
        return _values.CompareMeans(value => isUpperTail ? Math.Max(value, threshold) : Math.Min(value, threshold))
            .SignificantSign;
    }

    /// <summary>
    /// Returns true if several paths on the finer grid are worse than all paths on the run's grid, and move the mean by
    /// more than the spread of the full run can explain.
    /// </summary>
    private bool HasOutliers(PairedMeans means)
    {
        var worstCoarse = AdverseSign > 0 ? _coarse.Max : _coarse.Min;
        var outliers = _values.Fine.Count(value => AdverseSign * (value - worstCoarse) > 0);
        var deviation = _run.StandardError * Math.Sqrt((double)_run.Paths / _fine.Paths);
        return outliers >= MinOutliers && AdverseSign * means.Difference > OutlierDeviations * deviation;
    }

    /// <summary>
    /// Moves the run's estimate. A statistic that falls without turning negative is scaled, so that it stops at 0.
    /// </summary>
    private Estimate Move(double change, double coarseValue)
    {
        var isScaled = change < 0 && coarseValue + change >= 0 && _run.Value >= 0;
        double Apply(double value) =>
            isScaled && double.IsFinite(value) ? value * ((coarseValue + change) / coarseValue) : value + change;
        return _run with { Value = Apply(_run.Value), Low = Apply(_run.Low), High = Apply(_run.High) };
    }

    private LimitVerdict Evaluate(Estimate estimate) => _limit.Evaluate(estimate);
}
