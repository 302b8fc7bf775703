using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Convergence;

/// <summary>The mean of a measure on the run's grid and on a finer one, over the same market paths.</summary>
/// <param name="Measure">The name of the measure.</param>
/// <param name="Coarse">The mean on the run's grid, or NaN if no path has a value.</param>
/// <param name="Fine">The mean on the finer grid, or NaN if no path has a value.</param>
/// <param name="StandardError">The paired standard error of the difference. It can be infinite.</param>
/// <param name="Exposure">The amount at risk in the unit of the measure, or 0 if there is none.</param>
public sealed record MeanComparison(string Measure, double Coarse, double Fine, double StandardError, double Exposure)
{
    private const double RelativeTolerance = 0.1;
    private const double ExposureTolerance = 0.001;

    /// <summary>Differences below this size, in base units, are rounding errors of a measure that is zero.</summary>
    private const double RoundingError = 1e-9;

    /// <summary>
    /// The largest difference that is not material: 10 % of the mean on the finer grid, 0.1 % of the exposure or three
    /// standard errors, whichever is largest.
    /// </summary>
    public double Tolerance => Math.Max(
        Math.Max(RelativeTolerance * Math.Abs(Fine), ExposureTolerance * Exposure),
        Math.Max(PairedMeans.CriticalValue * StandardError, RoundingError));

    /// <summary>True if the means differ by more than the tolerance.</summary>
    public bool IsMaterial => Math.Abs(Fine - Coarse) > Tolerance;

    /// <summary>Returns the measures of the objectives and limits.</summary>
    public static IEnumerable<int> GetJudgedMeasures(Campaign campaign) => campaign.CriterionStatistics()
        .Select(criterion => criterion.Measure)
        .Distinct();

    /// <summary>Compares the means of one measure.</summary>
    /// <param name="plan">The plan of the campaign.</param>
    /// <param name="settings">The settings of the case.</param>
    /// <param name="measure">The index of the measure.</param>
    /// <param name="paths">The simulated paths of the case.</param>
    public static MeanComparison Compute(ScenarioPlan plan, double[] settings, int measure, CoupledPaths paths)
    {
        var means = PairedValues.Create(plan.Campaign, measure, paths).CompareMeans(value => value);
        return new MeanComparison(
            plan.Campaign.Measures[measure].Name, means.Coarse, means.Fine, means.StandardError,
            GetExposure(plan, settings, measure));
    }

    /// <summary>
    /// Returns 1 for a fraction. For an amount in dollars, returns the largest exposure of the measured instances.
    /// </summary>
    private static double GetExposure(ScenarioPlan plan, double[] settings, int measure)
    {
        var campaign = plan.Campaign;
        var spec = campaign.Measures[measure];
        if (spec.Port.Unit != Usd.Info)
        {
            return spec.Port.Unit == Fraction.Info ? 1 : 0;
        }

        var instances = spec.GetMeasuredTerms(measure)
            .Select(term => plan.WiringVariants.ResolveMeasure(campaign.Measures[term], settings).Instance);
        return DeclaredExposure.GetLargest(campaign, settings, instances);
    }
}
