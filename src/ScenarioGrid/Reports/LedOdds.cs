using ScenarioGrid.Campaigns;
using ScenarioGrid.Measures;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Kernel;

namespace ScenarioGrid.Reports;

/// <summary>Tells what paths that were led to a rare event are worth, and what they cannot see.</summary>
public static class LedOdds
{
    /// <summary>No path that is led counts for more than so many.</summary>
    private const int WeightMost = 4;

    /// <summary>"; as good as 2.1M plain paths": so many would give odds the same error.</summary>
    public static string Gain(Campaign campaign, string statistic, Estimate odds)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        var plain = odds.Value * (1 - odds.Value) / (odds.StandardError * odds.StandardError);
        return campaign.Rare is not null && statistic == "prob" && plain > odds.Paths
            ? $"; as good as {QuantityFormat.Text(QuantityFormat.Rounded(plain, 2), Count.Info)} plain paths"
            : "";
    }

    /// <summary>One sentence on what may be missing: who is led up the stairs does not see the lift.</summary>
    public static IEnumerable<string> Sentences(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        if (data.Campaign.Rare is not { } rare)
        {
            return [];
        }

        var unseen = Proportion.UpperBound(0, data.Campaign.PathsFirst / WeightMost, Estimate.Upper);
        return [$"Odds are those of a step by step {(rare.Falls ? "fall" : "rise")} of "
            + $"{MeasureWords.Of(data.Campaign, rare.Measure)}; what comes in one leap may be missing where its own "
            + $"odds are below {Spoken.Text(unseen, Fraction.Info)}."];
    }
}
