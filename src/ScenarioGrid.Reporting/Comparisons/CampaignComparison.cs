using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Comparisons;

/// <summary>
/// Finds the differences in settings, sweeps, objectives and limits between two campaigns, regardless of the order and
/// layout of their files.
/// </summary>
public static class CampaignComparison
{
    /// <summary>Maximum number of levels that are listed individually.</summary>
    private const int MaxLevelsListed = 8;

    /// <summary>Returns the settings that differ.</summary>
    public static IReadOnlyList<SettingDifference> Compare(KnownSettings from, KnownSettings to)
    {
        static Dictionary<string, string> Merge(RunSettings settings)
        {
            var all = settings.Scenario.ToDictionary();
            settings.Questions.ToList().ForEach(question => all[question.Key] = question.Value);
            return all;
        }

        return SettingDifference.Find(Merge(from.InCommonWith(to)), Merge(to.InCommonWith(from)));
    }

    /// <summary>Formats the sweep, the uncertainties, the objectives and the limits of a campaign.</summary>
    internal static Dictionary<string, string> DescribeQuestions(Campaign campaign)
    {
        var settings = new Dictionary<string, string>();
        foreach (var axis in campaign.Sweep.Axes.Where(a => a.IsSwept))
        {
            settings[axis.Name] = "swept: " + FormatLevels(axis);
        }

        foreach (var axis in campaign.StressCases.Axes)
        {
            settings[$"{axis.Name} in stress cases"] = FormatLevels(axis);
        }

        foreach (var objective in campaign.Objectives)
        {
            settings[$"objective {objective.Axis}"] = objective.Text(campaign);
        }

        foreach (var limits in campaign.Limits.GroupBy(t => $"{campaign.Measures[t.Measure].Name}.{t.Statistic}"))
        {
            settings[$"limit on {limits.Key}"] = string.Join(", ", limits.Select(
                l => $"{l.Symbol} {Figures.FormatExact(l.Limit, campaign.GetUnit(l.Measure, l.Statistic))}"));
        }

        return settings;
    }

    private static string FormatLevels(Axis axis)
    {
        string FormatLevel(int level) => axis.FormatValue(axis.Value(level));

        return axis.Levels <= MaxLevelsListed
            ? string.Join(", ", Enumerable.Range(0, axis.Levels).Select(FormatLevel))
            : FormattableString.Invariant($"{FormatLevel(0)} to {FormatLevel(axis.Levels - 1)} in {axis.Levels} steps");
    }
}
