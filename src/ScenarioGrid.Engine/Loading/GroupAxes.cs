using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The creation and the checks of axes that vary one setting of every member of a group.</summary>
public sealed class GroupAxes
{
    private readonly BoundScenario _system;
    private readonly DiagnosticBag _problems;

    internal GroupAxes(BoundScenario system, DiagnosticBag problems)
    {
        _system = system;
        _problems = problems;
    }

    /// <summary>Returns true if an entry gives a group multiples, such as 0.5x, of each member's own value.</summary>
    public static bool HasMultiples(SpecEntry entry)
    {
        static bool IsMultiple(SpecNode node) => node is SpecScalar { Text: [>= '0' and <= '9', .., 'x'] };
        return NamePattern.IsGroup(entry.Key)
            && ScenarioTree.GetChildren(entry.Value).Append(entry.Value).Any(IsMultiple);
    }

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

        members = members.ConvertAll(m => hasMultiples ? m with { Factor = _system.GetBaseValue(m) } : m);
        var setting = Intersect(members) with { Unit = hasMultiples ? Axis.MultipleUnit : first.Unit };
        return first with
        {
            Name = entry.Key,
            Owner = entry.Key[..^(first.Field.Length + 1)],
            Group = members,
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
        var uses = axes.SelectMany(
            axis => CampaignInputs.GetKeys(_system.Instances, sweep, axis).Distinct(), (axis, key) => (axis, key));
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

    private SpecNode Locate(Axis group) => _system.GroupEntries[group.Name].First().Value;

    private string? FindObstacleToMultiples(Axis member) => member switch
    {
        { Unit: null } or { Setting.IsInteger: true } => "it is a choice or an integer; list its values",
        { Target: AxisTarget.SlotParameter } => "it refers to a slot; name the instances in the slot",
        _ when member.Unit == Number.Info => "x is also the unit of this number; write its values without x",
        _ when _system.GetBaseValue(member) is not (> 0 and < Quantity.None) =>
            $"{member.Name} is none, 0 or negative; give it a positive value, or narrow the pattern",
        _ => null,
    };
}
