using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>A limit on a single exact figure, which can be evaluated at any settings without a simulation.</summary>
/// <param name="plan">The plan of the campaign.</param>
/// <param name="limit">The limit.</param>
public sealed class ExactLimit(ScenarioPlan plan, LimitSpec limit)
{
    /// <summary>The relative width of the bracket at which a bisection ends.</summary>
    private const double Precision = 1e-6;

    private const int MaxBisections = 40;

    /// <summary>Returns the figure, or null if it is unknown or the limit is on another kind of measure.</summary>
    /// <param name="settings">The settings of a configuration, which those of a stress case may follow.</param>
    public double? Compute(double[] settings)
    {
        var campaign = plan.Campaign;
        return campaign.Measures[limit.Measure] is { Figure: { } figure, Slot: null, Instance: var owner }
            ? new ExactAnalysis(plan, settings).FindFigure(campaign.Instances[owner].Name, figure.Name)?.Compute()
            : null;
    }

    /// <summary>Finds by bisection the last value of one parameter at which the limit holds.</summary>
    /// <param name="holding">A configuration that meets the limit.</param>
    /// <param name="axis">The index of the parameter.</param>
    /// <param name="breaching">A value of the parameter that breaches the limit.</param>
    /// <param name="cases">The values of the uncertainties in each case that counts.</param>
    /// <returns>The value, or null unless the two ends enclose one.</returns>
    public double? FindBoundary(double[] holding, int axis, double breaching, IReadOnlyList<double[]> cases)
    {
        bool Holds(double value, double[] uncertainties)
        {
            double[] settings = [.. holding, .. uncertainties];
            settings[axis] = value;
            return Compute(settings) is { } figure && limit.Evaluate(Estimate.Exact(figure, 1)).Verdict == Verdict.Pass;
        }

        // A case that holds at the boundary of an earlier one needs no bisection.
        var boundary = breaching;
        foreach (var uncertainties in cases.Where(uncertainties => !Holds(boundary, uncertainties)))
        {
            if (!double.IsFinite(boundary - holding[axis]) || !Holds(holding[axis], uncertainties))
            {
                return null;
            }

            boundary = Bisect(holding[axis], boundary, plan.Axes[axis].IsInteger, value => Holds(value, uncertainties));
        }

        return boundary == breaching ? null : boundary;
    }

    private static double Bisect(double safe, double breaching, bool isInteger, Func<double, bool> holds)
    {
        bool IsOpen() => Math.Abs(breaching - safe) > (isInteger ? 1 : Precision * Math.Abs(safe));
        for (var round = 0; round < MaxBisections && IsOpen(); round++)
        {
            var middle = isInteger ? Math.Floor((safe + breaching) / 2) : (safe + breaching) / 2;
            if (holds(middle))
            {
                safe = middle;
            }
            else
            {
                breaching = middle;
            }
        }

        return safe;
    }
}
