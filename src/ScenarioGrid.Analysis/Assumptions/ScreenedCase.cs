using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>A configuration in the case that decides its verdict, with the results that the run obtained.</summary>
/// <param name="Campaign">The campaign.</param>
/// <param name="Cell">The configuration.</param>
/// <param name="StressCase">The name of the stress case, or null for the base case.</param>
/// <param name="Settings">The values of the axes, followed by those of the uncertainties in a stress case.</param>
/// <param name="Criteria">The run's estimates of the objectives, followed by those of the limits.</param>
/// <param name="Paths">The number of paths behind the estimates.</param>
internal sealed record ScreenedCase(
    Campaign Campaign, EvaluatedCell Cell, string? StressCase, double[] Settings, Estimate[] Criteria, int Paths)
{
    /// <summary>
    /// Returns the case with the least headroom among those that the cell must pass. Default stress cases do not decide
    /// the verdict, and neither does a single user-defined case if the campaign allows some to fail. A case that is
    /// judged by medians applies only at the stated values.
    /// </summary>
    public static ScreenedCase Find(Campaign campaign, EvaluatedCell cell, CellResult result)
    {
        var baseCase = ReadCriteria(campaign, result);
        var tightest = new ScreenedCase(campaign, cell, null, cell.Settings, baseCase, result.Paths);
        var cases = campaign.StressCases;
        foreach (var (index, criteria) in result.StressCases.Index())
        {
            if (cases is { MaxFailures: 0 } && criteria.Length > 0 && !cases.All[index].UsesMedians
                && tightest.IsMilderThan(criteria))
            {
                var uncertainties = StressCaseSettings.Get(campaign, index, baseCase, result.StressCases);
                var paths = Math.Max(1, Estimate.CountPaths(criteria));
                double[] settings = [.. cell.Settings, .. uncertainties];
                tightest = new ScreenedCase(campaign, cell, cases.All[index].Name, settings, criteria, paths);
            }
        }

        return tightest;
    }

    /// <summary>Returns the estimates of the objectives and limits in a result that has no error.</summary>
    public static Estimate[] ReadCriteria(Campaign campaign, CellResult result) =>
        [.. campaign.CriterionStatistics().Select(c => result.At(c.Measure, c.Statistic, campaign.Statistics.Count))];

    /// <summary>Returns true if other estimates have less headroom, or as much and a worse primary objective.</summary>
    /// <remarks>A quantile of a loss is often 0 in every case, so the headroom alone does not rank them.</remarks>
    private bool IsMilderThan(Estimate[] other)
    {
        var order = GetMargin(other).CompareTo(GetMargin(Criteria));
        if (order != 0 || Campaign.Objectives is not [var primary, ..])
        {
            return order < 0;
        }

        return primary.Maximise ? other[0].Value < Criteria[0].Value : other[0].Value > Criteria[0].Value;
    }

    /// <summary>Returns the smallest relative headroom of any limit, or 0 if there is no limit.</summary>
    public double GetMargin(Estimate[] criteria) =>
        StressCaseVerdict.Evaluate(Campaign, criteria).Select(limit => limit.Margin).DefaultIfEmpty().Min();

    /// <summary>Returns the verdict of all limits together.</summary>
    public Verdict GetVerdict(Estimate[] criteria)
    {
        var limits = StressCaseVerdict.Evaluate(Campaign, criteria);
        if (Array.Exists(limits, limit => limit.Verdict == Verdict.Fail))
        {
            return Verdict.Fail;
        }

        return Array.TrueForAll(limits, limit => limit.Verdict == Verdict.Pass) ? Verdict.Pass : Verdict.Undecided;
    }

    /// <summary>Returns the request for this case with some assumptions changed.</summary>
    /// <param name="trials">The changes.</param>
    /// <param name="paths">The number of paths. Importance splitting is used only with all of the run's paths.</param>
    public CaseRequest CreateRequest(IEnumerable<Trial> trials, int paths) => new(Settings, paths)
    {
        Overrides = [.. trials.SelectMany(trial => trial.Overrides)],
        SkipsSplitting = paths < Paths,
    };
}
