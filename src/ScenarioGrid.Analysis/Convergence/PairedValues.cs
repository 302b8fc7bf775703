using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Convergence;

/// <summary>The means of a quantity on two grids, and the paired standard error of their difference.</summary>
internal readonly record struct PairedMeans(double Coarse, double Fine, double StandardError)
{
    /// <summary>The number of standard errors beyond which a difference is statistically significant.</summary>
    public const double CriticalValue = 3;

    /// <summary>The mean on the finer grid minus the mean on the run's grid.</summary>
    public double Difference => Fine - Coarse;

    /// <summary>The sign of the difference if it is statistically significant, and otherwise 0.</summary>
    public int SignificantSign => Math.Abs(Difference) > CriticalValue * StandardError ? Math.Sign(Difference) : 0;
}

/// <summary>The values of one measure on the same paths and two grids. NaN means that a path has no value.</summary>
/// <param name="Coarse">The values on the run's grid.</param>
/// <param name="Fine">The values on the finer grid.</param>
internal sealed record PairedValues(double[] Coarse, double[] Fine)
{
    /// <summary>The number of values on each grid below which the standard error is not estimated.</summary>
    public const int MinPaths = 8;

    /// <summary>
    /// The number of standard errors by which the markets' grid must change a mean to count. It is above the usual
    /// value, because uncoupled paths of a skewed loss often differ by chance.
    /// </summary>
    private const double UncoupledCriticalValue = 4;

    /// <summary>Selects the values of a measure. A censored duration counts as the whole horizon.</summary>
    /// <remarks>
    /// The coupled paths normally stand for the run's grid, because they have far less sampling error. If the markets'
    /// own grid changes the mean significantly, the coupled paths hide a real error, and the uncoupled ones are used.
    /// </remarks>
    public static PairedValues Create(Campaign campaign, int measure, CoupledPaths paths)
    {
        double Limit(double value) => double.IsInfinity(value) ? Math.CopySign(campaign.Grid.Horizon, value) : value;
        double[] coupled = [.. paths.Coarse[measure].Select(Limit)];
        double[] uncoupled = [.. paths.Uncoupled[measure].Select(Limit)];
        var markets = new PairedValues(uncoupled, coupled).CompareMeans(value => value);
        var hidesError = Math.Abs(markets.Difference) > UncoupledCriticalValue * markets.StandardError;
        return new PairedValues(hidesError ? uncoupled : coupled, [.. paths.Fine[measure].Select(Limit)]);
    }

    /// <summary>Compares the means of a function of the values, each over the paths that have a value.</summary>
    /// <remarks>
    /// If some paths have no value, each mean is a ratio of two sums, and the standard error follows from the delta
    /// method. Otherwise it is the usual standard error of paired differences.
    /// </remarks>
    public PairedMeans CompareMeans(Func<double, double> function)
    {
        double[] Apply(double[] values) => [.. values.Select(value => double.IsNaN(value) ? value : function(value))];
        var coarse = Apply(Coarse);
        var fine = Apply(Fine);
        var coarseSample = new Sample(coarse);
        var fineSample = new Sample(fine);
        if (Math.Min(coarseSample.Paths, fineSample.Paths) < MinPaths)
        {
            return new PairedMeans(coarseSample.Mean, fineSample.Mean, double.PositiveInfinity);
        }

        static double[] GetInfluences(double[] values, Sample sample) =>
            [.. values.Select(value => double.IsNaN(value) ? 0 : (value - sample.Mean) * values.Length / sample.Paths)];
        var difference = PairedDifference.Compute(GetInfluences(fine, fineSample), GetInfluences(coarse, coarseSample));
        return new PairedMeans(coarseSample.Mean, fineSample.Mean, difference.StandardError);
    }
}
