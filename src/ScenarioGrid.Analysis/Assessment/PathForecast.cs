using System.Numerics;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The forecast of the number of paths that decides a configuration. It never affects a verdict.</summary>
/// <remarks>
/// An interval of half-width h on n paths excludes a limit at the distance d from the estimate on n * (h / d)^2 paths.
/// The forecast is four times that number, which is still enough if further paths halve the distance. The allowance
/// for an unobserved loss is not part of h, because it falls in proportion to n.
/// </remarks>
public static class PathForecast
{
    /// <summary>The largest forecast. It stands for this number of paths or more.</summary>
    public const int MaxPaths = 1 << 20;

    /// <summary>Returns a value for <c>paths</c>, or null if nothing is open or more paths cannot help.</summary>
    /// <remarks>The value is a power of two.</remarks>
    public static int? Compute(Campaign campaign, EvaluatedCell cell, CellResult result)
    {
        if (cell.Verdict != Verdict.Undecided || cell.LacksTacticSearch || cell.Limits.Any(limit => !limit.HasData)
            || cell.AttackCases.Any(attack => attack.Error is not null))
        {
            return null;
        }

        var cases = GetCases(campaign, cell, result).Select(criteria => Forecast(campaign, criteria));
        if (Combine([.. cases.OfType<Need>()]) is not { IsHopeless: false } need)
        {
            return null;
        }

        var paths = (int)BitOperations.RoundUpToPowerOf2((uint)campaign.Paths + 1);
        while (paths < MaxPaths && paths < need.Paths)
        {
            paths *= 2;
        }

        return Math.Min(paths, MaxPaths);
    }

    /// <summary>Returns a value for <c>paths</c> in two runs that would decide a limit on their difference.</summary>
    /// <returns>A power of two, or null if the limit is decided or the difference has no bounded interval.</returns>
    public static int? Compute(ChangeLimit limit, IEnumerable<ComparedMeasure> measures)
    {
        var compared = measures.First(m => m.Measure == limit.Measure && m.Statistic == limit.Statistic);
        var difference = compared.Difference;
        var distance = limit.GetBound(compared) - difference.Value;
        var halfWidth = distance > 0 ? difference.High - difference.Value : difference.Value - difference.Low;
        if (limit.Evaluate(compared).Verdict != Verdict.Undecided || !double.IsFinite(halfWidth))
        {
            return null;
        }

        var ratio = halfWidth / distance;
        var paths = 4 * ratio * ratio * Math.Max(compared.From.Paths, compared.To.Paths);
        return (int)BitOperations.RoundUpToPowerOf2((uint)double.MinNumber(paths, MaxPaths));
    }

    /// <summary>Returns the estimates of the cases that matter.</summary>
    private static IEnumerable<Estimate[]> GetCases(Campaign campaign, EvaluatedCell cell, CellResult result)
    {
        yield return result.GetBaseCriteria(campaign);
        foreach (var attack in cell.AttackCases.Where(a => a is { StressCase: null, Verdict: Verdict.Undecided }))
        {
            yield return attack.Criteria;
        }

        if (!cell.PassesRequiredCases)
        {
            foreach (var (stressCase, criteria) in cell.StressCases.Zip(result.StressCases))
            {
                yield return stressCase.Attack?.Criteria ?? criteria;
            }
        }
    }

    private static Need? Forecast(Campaign campaign, Estimate[] criteria)
    {
        var verdicts = criteria.Length == 0 ? [] : StressCaseVerdict.Evaluate(campaign, criteria);
        if (verdicts.Any(limit => limit.Verdict == Verdict.Fail || !limit.HasData))
        {
            return null;
        }

        // The interval of a case that received extra paths is wider, which about doubles the forecast.
        var paths = Math.Max(campaign.Paths, Estimate.CountPaths(criteria));
        var safetyFactor = paths > campaign.Paths ? 2 : 4;
        var needs = new List<Need>();
        foreach (var (index, verdict) in verdicts.Index().Where(limit => limit.Item.Verdict == Verdict.Undecided))
        {
            var limit = campaign.Limits[index];
            var estimate = criteria[campaign.Objectives.Count + index];
            var isBreach = verdict.Margin < 0;

            // The square root law does not apply below the fewest paths that can pass, or before an event has occurred.
            var shortfall = isBreach ? 0 : GetFewestPaths(limit) / estimate.Paths;
            var linear = isBreach ? 0 : limit.GetGrowthForAllowance(estimate, estimate.Value);
            var growth = shortfall > 1 || estimate.Value == 0 || double.IsInfinity(linear)
                ? 2 * Math.Max(shortfall, linear)
                : 2 * linear + safetyFactor * GetGrowth(estimate, limit.Limit, linear);
            needs.Add(new Need(paths * Math.Max(2, growth), isBreach, limit.CoversEveryPath()));
        }

        return Combine(needs);
    }

    private static double GetFewestPaths(LimitSpec limit) => limit.GetFewestPathsToPass() ?? double.PositiveInfinity;

    /// <summary>Returns (h / d)^2, or 1 if the interval has no bound.</summary>
    private static double GetGrowth(Estimate estimate, double limit, double allowanceRatio)
    {
        var bound = estimate.Value > limit ? estimate.Low : estimate.High;
        var distance = limit - estimate.Value;
        var ratio = distance == 0 ? double.PositiveInfinity : (bound - estimate.Value) / distance - allowanceRatio;
        return double.IsFinite(bound) ? ratio * ratio : 1;
    }

    /// <summary>Returns the need that decides. One confirmed breach is enough, but a pass needs every result.</summary>
    private static Need? Combine(List<Need> needs) =>
        needs.Where(need => need.IsBreach).MinBy(need => need.Paths) ?? needs.MaxBy(need => need.Paths);

    private sealed record Need(double Paths, bool IsBreach, bool IsHopeless);
}
