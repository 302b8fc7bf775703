using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The verdict that the exact figures of a campaign give without a simulation. It is never a pass.</summary>
internal static class ExactVerdict
{
    /// <summary>Judges the exact limits of the current configuration, in the base case and in the stress cases.
    /// </summary>
    /// <remarks>The combined worst case is left out, because simulated results determine its values.</remarks>
    public static RunProgress.Completed Judge(Campaign campaign)
    {
        var plan = new ScenarioPlan(campaign);
        var settings = plan.Cells.Settings(campaign.Current ?? 0);
        var metrics = Metric.FromLimits(campaign);
        var exact = Enumerable.Range(0, metrics.Length).Where(limit => metrics[limit].IsExact).ToList();
        var stressCases = campaign.StressCases.All.Where(stressCase => stressCase.Settings is not null);
        var worst = new SortedDictionary<int, Reading>();
        foreach (var stressCase in stressCases.Prepend(null).TakeWhile(_ => exact.Count > 0))
        {
            if (Compute(plan, [.. settings, .. stressCase?.Settings ?? []]) is not { } values)
            {
                continue;
            }

            foreach (var limit in exact.Where(limit => !IsBreach(worst.GetValueOrDefault(limit))))
            {
                var reading = metrics[limit].Read(Estimate.Exact(values[campaign.Limits[limit].Measure][0], paths: 1));
                if (stressCase is null || IsBreach(reading))
                {
                    var label = stressCase is null ? null : StressCaseText.GetLabel(campaign, stressCase.Name);
                    worst[limit] = reading with { StressCase = stressCase?.Name, StressCaseLabel = label };
                }
            }
        }

        var breaches = worst.Values.Where(IsBreach).ToList();
        var reason = breaches switch
        {
            [] => StatusReason.NotChecked,
            _ when breaches.Exists(reading => reading.StressCase is null) => StatusReason.Breach,
            _ => StatusReason.StressCase,
        };
        return RunSummaries.DescribeExactLimits(campaign, reason, worst);
    }

    private static bool IsBreach(Reading? reading) => reading?.Mark == Verdict.Fail;

    /// <summary>Returns one path of each measure, of which only the exact ones count, or null for an invalid case.
    /// </summary>
    private static double[][]? Compute(ScenarioPlan plan, double[] settings)
    {
        if (!new CaseFigures(plan, settings).IsValid)
        {
            return null;
        }

        double[][] values = [.. plan.Campaign.Measures.Select(_ => new double[1])];
        plan.ComputeSums(settings, values, first: 0, count: 1);
        return values;
    }
}
