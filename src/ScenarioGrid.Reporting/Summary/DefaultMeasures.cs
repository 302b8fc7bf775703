using System.Reflection;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The measures by which configurations are compared if the campaign has no limits or objectives.</summary>
internal static class DefaultMeasures
{
    public const string Statistic = "mean";

    /// <summary>Returns for each goal a measure whose mean differs between configurations.</summary>
    /// <remarks>Losses are preferred, and then the main measures of each kind.</remarks>
    public static int[] Choose(ReportData data)
    {
        var campaign = data.Campaign;
        if (campaign.Limits.Count + campaign.Objectives.Count > 0)
        {
            return [];
        }

        bool Differs(int measure)
        {
            var means = data.Cells.Select(c => data.GetEstimate(c.Index, measure, Statistic)?.Value ?? double.NaN);
            return means.All(double.IsFinite) && means.Distinct().Skip(1).Any();
        }

        (bool IsLoss, bool IsMain) Rank(int measure)
        {
            var spec = campaign.Measures[measure];
            var main = campaign.Instances[spec.Instance].Kind.Type.GetCustomAttribute<MainMeasuresAttribute>();
            return (spec.Port.IsLoss, main?.Names.Contains(spec.Port.Name) ?? false);
        }

        var withGoal = Enumerable.Range(0, campaign.Measures.Count)
            .Where(measure => !campaign.Measures[measure].IsSum && campaign.GetGoal(measure) is not null);
        return [.. withGoal.Where(Differs).OrderByDescending(Rank).DistinctBy(campaign.GetGoal)];
    }
}
