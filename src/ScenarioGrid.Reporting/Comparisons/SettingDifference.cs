namespace ScenarioGrid.Reporting.Comparisons;

/// <summary>A setting that differs between two cells or campaigns.</summary>
/// <param name="Name">The name of the setting.</param>
/// <param name="From">The formatted baseline value, or null if the baseline has no such setting.</param>
/// <param name="To">The other formatted value, or null if the other side has no such setting.</param>
public sealed record SettingDifference(string Name, string? From, string? To)
{
    internal static List<SettingDifference> Find(
        IReadOnlyDictionary<string, string> from, IReadOnlyDictionary<string, string> to) =>
    [
        .. from.Keys.Union(to.Keys)
            .Select(name => new SettingDifference(name, from.GetValueOrDefault(name), to.GetValueOrDefault(name)))
            .Where(setting => setting.From != setting.To),
    ];
}
