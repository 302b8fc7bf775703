using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>The amounts by which a cell exceeds its limits, in the form in which a search interpolates them.</summary>
/// <remarks>
/// With x as the excess of the unfavourable confidence bound over the limit, as a share of the limit, the amount is
/// sign(x) * ln(1 + |x|). The logarithm keeps gross breaches from hiding the shape near the limit (Eriksson and
/// Poloczek, Scalable constrained Bayesian optimization, AISTATS 2021).
/// </remarks>
internal static class LimitExcess
{
    /// <summary>Returns the amounts of a cell. A positive one prevents a pass, and an unknown one is NaN.</summary>
    /// <returns>
    /// One amount for having no usable result, one for each limit in the base case, and one for each limit in its worst
    /// stress case. A cell that fails the base case skips the stress cases, so these are kept apart.
    /// </returns>
    public static double[] Measure(Campaign campaign, CellResult result, EvaluatedCell? cell)
    {
        var limits = campaign.Limits.Count;
        var amounts = new double[1 + 2 * limits];
        Array.Fill(amounts, double.NaN);
        amounts[0] = cell is { IsTested: true } ? -1 : 1;
        if (cell is null)
        {
            return amounts;
        }

        var baseCase = result.GetBaseCriteria(campaign);
        foreach (var (index, limit) in campaign.Limits.Index())
        {
            var criterion = campaign.Objectives.Count + index;
            var stressed = result.StressCases.Where(criteria => criterion < criteria.Length)
                .Select(criteria => Measure(limit, criteria[criterion]));
            amounts[1 + index] = Measure(limit, baseCase[criterion]);
            amounts[1 + limits + index] = stressed.Aggregate(double.NaN, double.MaxNumber);
        }

        return amounts;
    }

    private static double Measure(LimitSpec limit, Estimate estimate)
    {
        // If the paths are too few for a bound, the estimate still shows the way.
        var bound = limit.AdverseSign > 0 ? estimate.High : estimate.Low;
        var excess = -limit.Evaluate(double.IsFinite(bound) ? estimate with { Value = bound } : estimate).Margin;
        if (!estimate.HasData || double.IsNaN(excess))
        {
            return double.NaN;
        }

        const double Largest = 1e12;
        return Math.CopySign(LaneMath.Log(1 + Math.Min(Math.Abs(excess), Largest)), excess);
    }
}
