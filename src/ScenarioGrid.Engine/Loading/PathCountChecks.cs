using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The check for limits that cannot pass with the paths of the sweep, even if no path has a loss.</summary>
/// <remarks>Exposures are those of the current configuration, or else the first one, in the base case.</remarks>
public static class PathCountChecks
{
    /// <summary>Returns the fewest paths with which all limits can pass, or infinity if no number is enough.</summary>
    public static double GetFewestPaths(Campaign campaign)
    {
        var exposure = CreateExposure(campaign);
        return campaign.Limits
            .Select(limit => GetFewestPaths(campaign, limit, FindWorstPath(campaign, limit, exposure)))
            .DefaultIfEmpty().Max();
    }

    internal static void Warn(Campaign campaign, IReadOnlyList<SpecScalar> lines, DiagnosticBag problems)
    {
        // A line can stand for several limits, and gets at most one warning.
        SpecScalar? warned = null;
        var exposure = CreateExposure(campaign);
        foreach (var (line, limit) in lines.Zip(campaign.Limits))
        {
            if (line != warned && FindProblem(campaign, limit, FindWorstPath(campaign, limit, exposure)) is { } problem)
            {
                problems.Warn(line, "PATHS", $"{limit.Text} {problem}");
                warned = line;
            }
        }
    }

    private static string? FindProblem(Campaign campaign, LimitSpec limit, WorstPath? worst)
    {
        var needed = GetFewestPaths(campaign, limit, worst);
        if (needed <= campaign.Paths)
        {
            return null;
        }

        var alternative = limit.IsUpper ? "limit p99 or prob instead" : "limit p1 instead";
        if (double.IsInfinity(needed))
        {
            return worst switch
            {
                { Value: var value } when double.IsInfinity(value) =>
                    $"can fail but cannot pass, because the component declares no exposure; {alternative}",
                null when !limit.CoversEveryPath() => null,
                _ => $"can fail but cannot pass, because a path that was not simulated can breach it; {alternative}",
            };
        }

        var remedy = worst is null ? "" : $", or {alternative} (the test allows for a total loss that no path showed)";
        var shortfall = FormattableString.Invariant($"needs {needed} paths to pass, but paths is {campaign.Paths}");
        var effect = campaign.ExtraPaths == 0 ? "" : ", so a pass depends on extraPaths";
        return FormattableString.Invariant($"{shortfall}{effect}; set paths to {needed} or more{remedy}");
    }

    private static double GetFewestPaths(Campaign campaign, LimitSpec limit, WorstPath? worst)
    {
        var (lowest, highest) = campaign.GetBounds(limit.Measure);
        var sign = limit.AdverseSign;
        var (best, bound) = sign > 0 ? (lowest, highest) : (highest, lowest);
        var extreme = Estimate.Exact(worst is { IsIncrement: false } total ? total.Value : bound, 1);
        var atExtreme = LimitVerdict.Evaluate("", extreme, limit.Comparison, limit.Limit);
        if (atExtreme.Verdict == Verdict.Pass && (worst is not null || limit.CoversEveryPath()))
        {
            return 1;
        }

        // A measure that can be a gain has no best value, and its paths are taken to break even.
        var ordinary = double.IsFinite(best) ? best : 0;
        var headroom = sign * (limit.Limit - ordinary);
        var hasHeadroom = headroom > 0 || (headroom == 0 && double.IsFinite(best));
        return worst is { } path && hasHeadroom && limit.Estimator.LimitTest == LimitTest.UnobservedLoss
            ? TailMean.GetFewestPaths(limit.Estimator.TailShare, sign * (path.GetValue(ordinary) - ordinary), headroom)
            : limit.GetFewestPathsToPass() ?? double.PositiveInfinity;
    }

    /// <summary>Creates the exposures that all limits share, because finding one starts every instance.</summary>
    private static Lazy<CaseExposure> CreateExposure(Campaign campaign) => new(() =>
    {
        var plan = new ScenarioPlan(campaign);
        var settings = plan.Cells.Settings(campaign.Current ?? 0);
        ScenarioFactory.CheckRules(plan, settings);
        return new CaseExposure(plan, settings);
    });

    private static WorstPath? FindWorstPath(Campaign campaign, LimitSpec limit, Lazy<CaseExposure> exposure)
    {
        try
        {
            return CaseExposure.AppliesTo(campaign, limit)
                ? exposure.Value.GetWorstPath(limit.Measure, limit.AdverseSign)
                : null;
        }
        catch (ScenarioFaultException)
        {
            // The run reports the fault as the result of this configuration.
            return null;
        }
    }
}
