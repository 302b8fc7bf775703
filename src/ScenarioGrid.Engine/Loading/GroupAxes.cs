using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The creation and the checks of axes that vary one setting of every member of a group.</summary>
public sealed class GroupAxes
{
    /// <summary>The code of the warning that multiples leave some members of a group unchanged.</summary>
    public const string UnscaledCode = "GROUP_UNSCALED";

    private const int MaxNamedMembers = 5;

    private readonly BoundScenario _system;
    private readonly DiagnosticBag _problems;

    internal GroupAxes(BoundScenario system, DiagnosticBag problems)
    {
        _system = system;
        _problems = problems;
    }

    /// <summary>Returns true if an entry gives a group multiples, such as 0.5x, of each member's own value.</summary>
    public static bool HasMultiples(SpecEntry entry) =>
        NamePattern.IsGroup(entry.Key) && GetLevels(entry).Any(IsMultiple);

    /// <summary>Returns the entries of all sections whose key names a group.</summary>
    internal static ILookup<string, SpecEntry> FindEntries(SpecMap root) =>
        ScenarioTree.Descend(root).OfType<SpecMap>().SelectMany(map => map.Entries)
            .Where(entry => NamePattern.IsGroup(entry.Key)).ToLookup(entry => entry.Key);

    /// <summary>Returns the axis of a group, without levels, or null after reporting an error.</summary>
    internal Axis? Create(SpecEntry entry, List<Axis> members)
    {
        var first = members[0];
        if (members.Find(member => !AreAlike(first, member)) is { } other)
        {
            _problems.Add(entry.Value, "GROUP",
                $"{first.Name} and {other.Name} do not take the same values; narrow the pattern of {entry.Key}");
            return null;
        }

        var hasMultiples = _system.GroupEntries[entry.Key].Any(HasMultiples);
        if (hasMultiples && members.Select(FindObstacleToMultiples).OfType<string>().FirstOrDefault() is { } obstacle)
        {
            _problems.Add(entry.Value, "GROUP", $"{entry.Key} cannot take multiples, because {obstacle}");
            return null;
        }

        var unscaled = members.FindAll(m => hasMultiples && _system.GetBaseValue(m) is 0 or Quantity.None);
        members = [.. members.Except(unscaled)];
        if (unscaled.Count > 0 && !CheckUnscaled(entry, unscaled, hasOthers: members.Count > 0))
        {
            return null;
        }

        members = members.ConvertAll(m => hasMultiples ? m with { Factor = _system.GetBaseValue(m) } : m);
        var accepted = members.Count > 0 ? Intersect(members) : first.Setting! with { Low = 1, High = 1 };
        var setting = accepted with { Unit = hasMultiples ? Axis.MultipleUnit : first.Unit };
        return first with
        {
            Name = entry.Key,
            Owner = entry.Key[..^(first.Field.Length + 1)],
            Group = members,
            Unscaled = unscaled,
            Setting = setting,
            Unit = setting.Unit,
            Suffix = hasMultiples ? Axis.MultipleUnit.Suffixes[0] : first.Suffix,
        };
    }

    /// <summary>Reports a group whose members differ in the scenario, where a section needs that value.</summary>
    internal void RequireBaseValue(Axis axis)
    {
        if (_system.FindDifferingMember(axis) is { } other)
        {
            _problems.Add(Locate(axis), "GROUP", $"{axis.Name} has no single value to start from, because "
                + $"{axis.Group![0].Name} and {other.Name} differ in the scenario; write multiples of each member's "
                + "value, such as 0.5x, or give the members the same value");
        }
    }

    /// <summary>Reports a setting that a group and another axis both vary, because one would hide the other.</summary>
    internal void RejectOverlaps(IReadOnlyList<Axis> axes, Sweep sweep)
    {
        IEnumerable<string> GetKeys(Axis axis) =>
            CampaignInputs.GetKeys(_system.Instances, sweep, axis).Union(axis.Unscaled.Select(member => member.Name));

        var uses = axes.SelectMany(GetKeys, (axis, key) => (axis, key));
        var overlaps = uses.GroupBy(use => use.key, use => use.axis).Where(same => same.Count() > 1);
        foreach (var same in overlaps)
        {
            if (same.FirstOrDefault(axis => axis.IsGroup) is { } group && !_problems.HasErrorAt(Locate(group)))
            {
                var names = string.Join(" and ", same.Select(axis => axis.Name));
                _problems.Add(Locate(group), "GROUP_CONFLICT",
                    $"{same.Key} is set by {names}; use the same key everywhere, or narrow the pattern");
            }
        }

        var columns = axes.GroupBy(axis => SafeName.ToColumnName(axis.Name), StringComparer.OrdinalIgnoreCase);
        foreach (var same in columns.Where(same => same.Count() > 1 && !_problems.HasErrors))
        {
            if (same.FirstOrDefault(axis => axis.IsGroup) is { } group)
            {
                _problems.Add(Locate(group), "DUPLICATE",
                    $"two settings would have the column name {same.Key} in the results; change one pattern");
            }
        }
    }

    private static IEnumerable<string> GetLevels(SpecEntry entry) =>
        ScenarioTree.GetChildren(entry.Value).Append(entry.Value).OfType<SpecScalar>().Select(node => node.Text);

    private static bool IsMultiple(string level) => level is [>= '0' and <= '9', .., 'x'];

    private static bool HasFactor(string level, double factor) =>
        double.TryParse(level.TrimEnd('x'), CultureInfo.InvariantCulture, out var value) && value == factor;

    private static bool AreAlike(Axis first, Axis other) =>
        first.Target == other.Target && first.Field == other.Field && first.Unit?.Name == other.Unit?.Name
        && first.Setting!.IsInteger == other.Setting!.IsInteger
        && (first.Setting.Choices ?? []).SequenceEqual(other.Setting.Choices ?? []);

    /// <summary>Describes the values that every member accepts.</summary>
    private static ParameterInfo Intersect(List<Axis> members)
    {
        var settings = members.ConvertAll(member => member.Setting!);
        var excluded = members.Find(member => member.Setting!.ExclusionReason is not null);
        var reason = excluded is null ? null : $"in {excluded.Owner}, {excluded.Setting!.ExclusionReason}";
        var hasOneDirection = settings.DistinctBy(setting => setting.Uncertainty?.Direction).Count() == 1;
        var low = members.Max(member => member.Setting!.Low / member.Factor);
        var high = members.Min(member => member.Setting!.High / member.Factor);
        return settings[0] with
        {
            Low = low,
            High = high,
            AllowsNone = settings.TrueForAll(setting => setting.AllowsNone),
            ExclusionReason = reason,
            Uncertainty = hasOneDirection ? settings[0].Uncertainty : null,
        };
    }

    /// <summary>Reports the members that multiples leave at 0 or none. Returns false after an error.</summary>
    private bool CheckUnscaled(SpecEntry entry, List<Axis> unscaled, bool hasOthers)
    {
        var levels = _system.GroupEntries[entry.Key].SelectMany(GetLevels)
            .Where(level => level == Quantity.NoneText || (IsMultiple(level) && !HasFactor(level, 1))).ToList();
        if (levels.Count == 0)
        {
            return true;
        }

        foreach (var same in unscaled.GroupBy(member => _system.GetBaseValue(member) == 0 ? "0" : Quantity.NoneText))
        {
            // These levels are meant to open a closed member, or to close an unlimited one.
            var opposite = levels.Find(level => same.Key == "0" ? level == Quantity.NoneText : HasFactor(level, 0));
            var more = same.Count() > MaxNamedMembers ? $" and {same.Count() - MaxNamedMembers} more" : "";
            var names = string.Join(", ", same.Take(MaxNamedMembers).Select(member => member.Owner)) + more;
            var message = $"multiples of {entry.Key} do not change {names}, where the value is {same.Key}; "
                + "narrow the pattern, and give those members absolute values";
            if (opposite is not null || !hasOthers)
            {
                _problems.Add(entry.Value, "GROUP", message);
                return false;
            }

            _problems.Warn(entry.Value, UnscaledCode, message);
        }

        return true;
    }

    private SpecNode Locate(Axis group) => _system.GroupEntries[group.Name].First().Value;

    private string? FindObstacleToMultiples(Axis member) => member switch
    {
        { Unit: null } or { Setting.IsInteger: true } => "it is a choice or an integer; list its values",
        { Target: AxisTarget.SlotParameter } => "it refers to a slot; name the instances in the slot",
        _ when member.Unit == Number.Info => "x is also the unit of this number; write its values without x",
        _ when _system.GetBaseValue(member) < 0 => $"{member.Name} is negative; list its values",
        _ => null,
    };
}
