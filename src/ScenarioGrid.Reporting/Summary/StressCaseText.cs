using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The labels of stress cases. Their names consist of keys, and remain in commands and data files.</summary>
public static class StressCaseText
{
    /// <summary>Returns the label of a stress case, such as "Pool liquidity 40M USD".</summary>
    public static string GetLabel(Campaign campaign, string name)
    {
        var changes = FindChanges(campaign, name);
        var basis = campaign.StressCases.All.Any(c => c.Name == name && c.UsesMedians) ? " (median)" : "";
        return changes.Count == 0
            ? Prose.Capitalise(name)
            : Join(changes.Select(change => Describe(campaign, change))) + basis;
    }

    /// <summary>Returns the label of a stress case for use within a sentence.</summary>
    public static string GetPhrase(Campaign campaign, string name) =>
        SettingLabels.ToLowerCase(GetLabel(campaign, name));

    /// <summary>Returns each uncertainty that differs from the scenario, with its value there.</summary>
    internal static IEnumerable<string> ListChanges(Campaign campaign, double[] levels)
    {
        // The words for a severity or a substitute already say what changes.
        string Compare(Change change) => IsSeverity(change.Axis) || change.Axis.Target == AxisTarget.Substitute
            ? Describe(campaign, change)
            : $"{Describe(campaign, change)} instead of {FormatAsWritten(change.Axis, change.BaseValue)}";
        return FindChanges(campaign.StressCases, levels).Select(Compare).Select(Figures.Compact);
    }

    private static List<Change> FindChanges(Campaign campaign, string name) => FindChanges(
        campaign.StressCases,
        campaign.StressCases.All.FirstOrDefault(stressCase => stressCase.Name == name)?.Settings ?? []);

    private static List<Change> FindChanges(StressCaseSet cases, double[] settings)
    {
        var changes = settings.Take(cases.Axes.Count)
            .Select((value, axis) => new Change(cases.Axes[axis], cases.BaseValues[axis], value));
        return [.. changes.Where(change => change.Value != change.BaseValue)];
    }

    private static bool IsSeverity(Axis axis) => axis is { Target: AxisTarget.Schedule, Field: "severity" };

    private static string Describe(Campaign campaign, Change change)
    {
        var axis = change.Axis;
        var owner = SettingLabels.FromName(axis.Owner);
        var value = FormatAsWritten(axis, change.Value);
        if (change is { BaseValue: < 0, Value: > 0 } && !value.StartsWith('+'))
        {
            // Without its sign, a rally in place of a crash would be read as a larger crash.
            value = $"+{value}";
        }

        var hasLabel = campaign.InputLabels.TryGetValue(axis.Name, out var label);
        return change switch
        {
            _ when hasLabel => $"{label} {value}",
            { Axis.Target: AxisTarget.Substitute } => $"{SettingLabels.FromInstance(value)} in place of {axis.Name}",
            { Axis.Target: AxisTarget.Correlation } => $"{axis.Label} {value}",
            { BaseValue: 0, Value: 1 } when IsSeverity(axis) => $"{owner} occurs",
            { BaseValue: 1 } when IsSeverity(axis) => $"{owner} {value} times as severe",
            _ => $"{SettingLabels.Get(campaign, [axis.Owner], axis.Field, axis.Setting)} {value}",
        };
    }

    private static string FormatAsWritten(Axis axis, double value) => axis.Setting switch
    {
        { Display.Zero: { } text } when value == 0 => text,
        { Unit: null } parameter when axis.Target != AxisTarget.Slot => ReportData.ParameterText(parameter, value),
        _ => ConfigurationText.FormatValue(axis, value),
    };

    private static string Join(IEnumerable<string> labels) =>
        string.Join(", ", labels.Select((label, index) => index == 0 ? label : SettingLabels.ToLowerCase(label)));

    private sealed record Change(Axis Axis, double BaseValue, double Value);
}
