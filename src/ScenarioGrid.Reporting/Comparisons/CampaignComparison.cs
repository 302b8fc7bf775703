using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Comparisons;

/// <summary>What two campaigns say differently: what they set, vary, want and limit, whatever the order or the layout
/// of their files.</summary>
public static class CampaignComparison
{
    /// <summary>Levels up to which all are named.</summary>
    private const int LevelsMost = 8;

    /// <summary>What differs, by name; null where a campaign does not say it.</summary>
    public static IReadOnlyList<(string Name, string? From, string? To)> Of(Campaign from, Campaign to)
    {
        ArgumentNullException.ThrowIfNull(from);
        ArgumentNullException.ThrowIfNull(to);
        var before = Said(from);
        var after = Said(to);
        return [.. before.Keys.Union(after.Keys)
            .Select(k => (k, From: before.GetValueOrDefault(k), To: after.GetValueOrDefault(k)))
            .Where(s => s.From != s.To)];
    }

    private static Dictionary<string, string> Said(Campaign campaign)
    {
        var said = ComparedCell.Written(campaign);
        foreach (var axis in campaign.Sweep.Axes.Where(a => a.IsSwept))
        {
            said[axis.Name] = "varied: " + Levels(axis);
        }

        foreach (var axis in campaign.StressCases.IsUserDefined ? campaign.StressCases.Axes : [])
        {
            said[$"{axis.Name} in other worlds"] = Levels(axis);
        }

        foreach (var objective in campaign.Objectives)
        {
            said[$"objective {objective.Axis}"] = objective.Text(campaign);
        }

        foreach (var limits in campaign.Limits.GroupBy(t => $"{campaign.Measures[t.Measure].Name}.{t.Statistic}"))
        {
            said[$"threshold of {limits.Key}"] = string.Join(", ", limits.Select(
                l => $"{l.Sign} {DisplayUnit.Text(l.Limit, campaign.GetUnit(l.Measure, l.Statistic))}"));
        }

        return said;
    }

    private static string Levels(Axis axis) => axis.Levels <= LevelsMost
        ? string.Join(", ", Enumerable.Range(0, axis.Levels).Select(l => axis.Label(axis.Value(l))))
        : FormattableString.Invariant(
            $"{axis.Label(axis.Value(0))} to {axis.Label(axis.Value(axis.Levels - 1))} in {axis.Levels} steps");
}
