using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>
/// A quantile of the paths. For example, p99 is the smallest value with at least 99 % of the paths at or below it.
/// </summary>
/// <remarks>
/// <para>
/// The interval is distribution-free (David and Nagaraja, "Order Statistics", 7.1). With n paths and the level q, the
/// number B of paths below the true quantile is binomial(n, q). The lower bound is the value of the largest rank r for
/// which P(B &lt; r) is at most 2.5 %. The upper bound is the value of the smallest rank r for which P(B &lt; r) is at
/// least 97.5 %. If there are too few paths for such a rank, that bound is infinite. For example, p99.9 of 1,000 paths
/// has no upper bound, so a limit on it is undecided and cannot pass by chance.
/// </para>
/// <para>
/// The standard error, which is used to compare cells, is the interval's half-width divided by the normal quantile.
/// </para>
/// </remarks>
[Statistic("p{percent}", "p1", "p5", "p25", "p50", "p75", "p90", "p95", "p99", "p99.9")]
internal sealed class Quantile(string name, decimal percent) : Statistic(name)
{
    /// <summary>The percentage from which a quantile of a loss is called its value at risk (VaR).</summary>
    private const decimal MinValueAtRisk = 90;

    private static readonly FunctionCache<RankQuery, int> FirstRanks = new(FindFirstRank);

    private readonly double _share = (double)(percent / 100);

    public override double TailShare => Math.Min(_share, 1 - _share);

    public override string Definition =>
        FormattableString.Invariant($"Smallest value that at least {percent} % of the paths do not exceed.");

    public override decimal? Percentile => percent;

    public override LimitTest LimitTest => LimitTest.BreachCount;

    public override PairedTest PairedTest => PairedTest.Tail;

    public override bool IsReplacedByMedian => true;

    public override bool IsComparableWithPaths => true;

    public override UnitInfo GetUnit(UnitInfo measureUnit) => measureUnit;

    public override (double Lowest, double Highest) GetBounds(double lowest, double highest) => (lowest, highest);

    public override string GetLabel(string measure) => percent == 50
        ? $"median of {measure}"
        : FormattableString.Invariant($"{percent}{OrdinalSuffix} percentile of {measure}");

    public override string GetLossLabel(string loss) =>
        percent >= MinValueAtRisk ? $"{GetShortLabel(isLoss: true)} of {loss}" : GetLabel(loss);

    public override string GetShortLabel(bool isLoss) => percent switch
    {
        50 => "median",
        >= MinValueAtRisk when isLoss => FormattableString.Invariant($"VaR {percent}"),
        _ => Name,
    };

    public override string? DefineShortLabel(bool isLoss) => percent switch
    {
        50 => null,
        >= MinValueAtRisk when isLoss =>
            FormattableString.Invariant($"VaR {percent} is the loss that {percent} % of the paths do not exceed."),
        _ => FormattableString.Invariant($"{Name} is the value that {percent} % of paths do not exceed."),
    };

    private string OrdinalSuffix => (percent % 10) switch
    {
        1 when percent != 11 => "st",
        2 when percent != 12 => "nd",
        3 when percent != 13 => "rd",
        _ => "th",
    };

    internal override Func<double, double> Influence(Sample sample)
    {
        var quantile = sample.Quantile(_share);
        return value => value > quantile ? 1 : 0;
    }

    /// <summary>Uses the ranks of a stricter level, because tied values give an interval with no width to scale.
    /// </summary>
    internal override Estimate WidenForInterimTest(Estimate estimate, Sample sample) =>
        Compute(sample, Estimate.RepeatedTestLevel);

    /// <summary>Uses the values at the boundary counts, so that interval and test agree for every limit.</summary>
    internal override Estimate WidenForLaterStage(Estimate estimate, Sample sample, TestStage[] stages, double limit)
    {
        var pathsBelow = BinomialBoundary.Compute(stages, _share).Last();
        var pathsAbove = BinomialBoundary.Compute(stages, 1 - _share).Last();
        var bounded = SelectRanks(sample, pathsBelow + 1, sample.Paths - pathsAbove);
        return bounded with { StandardError = estimate.StandardError };
    }

    protected override Estimate Compute(Sample sample) => Compute(sample, Estimate.OneSidedLevel);

    private Estimate Compute(Sample sample, double oneSidedLevel)
    {
        var n = sample.Paths;
        var lowerRank = FirstRanks.Get(new RankQuery(n, _share, 1 - oneSidedLevel, IsStrict: true)) - 1;
        var upperRank = FirstRanks.Get(new RankQuery(n, _share, oneSidedLevel, IsStrict: false));
        return SelectRanks(sample, lowerRank, upperRank);
    }

    private Estimate SelectRanks(Sample sample, int lowerRank, int upperRank)
    {
        var n = sample.Paths;
        var lower = lowerRank >= 1 ? sample.Sorted[lowerRank - 1] : double.NegativeInfinity;
        var upper = upperRank <= n ? sample.Sorted[upperRank - 1] : double.PositiveInfinity;
        var error = upper == lower ? 0 : (upper - lower) / (2 * Estimate.Z);
        return new Estimate(sample.Quantile(_share), lower, upper, error, n).ClampTo(sample);
    }

    /// <summary>
    /// Returns the smallest rank r from 1 to n + 1 for which P(B &lt;= r - 1) exceeds the level. If not strict,
    /// equality also counts.
    /// </summary>
    private static int FindFirstRank(RankQuery query)
    {
        var n = query.Paths;
        var low = 1;
        var high = n + 1;
        while (low < high)
        {
            var middle = low + (high - low) / 2;
            // B = n means that every path is below the quantile. Rank n + 1 represents a value above all paths.
            var below = middle > n ? 1 : BinomialTail.AtMost(n, middle - 1, query.Share);
            var reached = query.IsStrict ? below > query.Level : below >= query.Level;
            (low, high) = reached ? (low, middle) : (middle + 1, high);
        }

        return low;
    }

    private readonly record struct RankQuery(int Paths, double Share, double Level, bool IsStrict);
}
