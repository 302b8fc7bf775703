using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>What people call the numbers of a campaign: "bad debt in the worst 1 % of cases" for
/// <c>vaults.badDebt.es99</c>.</summary>
public static class MeasureWords
{
    /// <summary>A statistic of a measure. Where the campaign speaks of the same of several instances, the instance is
    /// named in brackets.</summary>
    public static string Of(Campaign campaign, int measure, string statistic)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        var spec = campaign.Measures[measure];

        // The chance of an event is the mean of its measure.
        var name = spec.Port.IsEvent && statistic == "mean" ? "prob" : statistic;
        return StatisticCatalog.Find(name)!.Words(spec.Port.Words) + Owner(campaign, measure);
    }

    /// <summary>A measure by itself: "bad debt".</summary>
    public static string Of(Campaign campaign, int measure)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        return campaign.Measures[measure].Port.Words + Owner(campaign, measure);
    }

    private static string Owner(Campaign campaign, int measure)
    {
        var judged = campaign.Objectives.Select(o => o.Measure).Concat(campaign.Thresholds.Select(t => t.Measure))
            .Distinct().ToList();
        var spec = campaign.Measures[measure];
        var isShared = (judged.Contains(measure) ? judged : Enumerable.Range(0, campaign.Measures.Count))
            .Any(m => m != measure && campaign.Measures[m].Port.Words == spec.Port.Words);
        return isShared && !spec.IsSum ? $" ({spec.Slot ?? campaign.Instances[spec.Instance].Name})" : "";
    }
}
