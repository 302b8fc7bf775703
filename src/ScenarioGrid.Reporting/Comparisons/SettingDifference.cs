using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Units;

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

    /// <summary>Returns the difference with its flows per day, unless they would then look equal.</summary>
    internal SettingDifference ToDailyFlows()
    {
        static string? Convert(string? text) => text is null ? null : SettingsText.ToDailyFlow(text);
        var daily = new SettingDifference(Name, Convert(From), Convert(To));
        return daily.From == daily.To ? this : daily;
    }

    /// <summary>Returns true if both sides are one quantity in two spellings, such as 2h and 120 min.</summary>
    /// <param name="unit">The unit of the setting.</param>
    /// <param name="isRounded">True if one side is a stored setting, which has four digits.</param>
    internal bool IsRespelling(UnitInfo unit, bool isRounded) =>
        From is not null && To is not null
        && CellFilter.Read(From, unit) is { } from && CellFilter.Read(To, unit) is { } to
        && (isRounded ? QuantityFormat.Input(from, unit) == QuantityFormat.Input(to, unit) : Axis.IsSame(from, to));
}
