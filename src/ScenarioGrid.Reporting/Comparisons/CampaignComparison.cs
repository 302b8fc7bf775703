using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Comparisons;

/// <summary>Finds the differences between two campaigns, regardless of the order and layout of their files.</summary>
/// <remarks>
/// The texts are compared value by value, so that no key can be overlooked. The stored settings add the defaults.
/// </remarks>
public static class CampaignComparison
{
    /// <summary>Maximum number of levels that are listed individually.</summary>
    private const int MaxLevelsListed = 8;

    /// <summary>Returns the settings that differ.</summary>
    public static IReadOnlyList<SettingDifference> Compare(KnownSettings from, KnownSettings to)
    {
        var scenario = CompareScenarios(from, to, settings => settings.Scenario, settings => settings.Scenario)
            .Select(own => own with { From = from.Describe(own.Name, own.From), To = to.Describe(own.Name, own.To) })
            .Where(setting => setting.From != setting.To);
        return [.. scenario.Select(setting => setting.ToDailyFlows()), .. CompareQuestions(from, to)];
    }

    /// <summary>Returns the differences in the scenario, after a function has adjusted each side.</summary>
    internal static List<SettingDifference> CompareScenarios(
        KnownSettings from, KnownSettings to, Func<RunSettings, IReadOnlyDictionary<string, string>> readFrom,
        Func<RunSettings, IReadOnlyDictionary<string, string>> readTo)
    {
        List<SettingDifference> Find(RunSettings before, RunSettings after) =>
            SettingDifference.Find(readFrom(before), readTo(after));

        var stated = from.Stated is null || to.Stated is null ? null : Find(from.Stated, to.Stated);
        if (from.Stored is not { } first || to.Stored is not { } second)
        {
            return stated ?? Find(from.Fullest, to.Fullest);
        }

        // One file may state the value that the other has by default.
        bool IsDefault(SettingDifference setting) => (setting.From is null || setting.To is null)
            && first.Scenario.ContainsKey(setting.Name) && second.Scenario.ContainsKey(setting.Name);
        var others = (stated ?? []).Where(setting => !IsDefault(setting));
        return [.. Find(first, second).UnionBy(others, setting => setting.Name)];
    }

    /// <summary>Returns the differences outside the scenario, such as in the sweep, the costs or the limits.</summary>
    internal static List<SettingDifference> CompareQuestions(KnownSettings from, KnownSettings to) =>
        from.Stated is { } first && to.Stated is { } second
            ? SettingDifference.Find(first.Questions, second.Questions)
            : SettingDifference.Find(from.Fullest.Questions, to.Fullest.Questions);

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
