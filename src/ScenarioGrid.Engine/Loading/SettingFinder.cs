using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>
/// The resolver of setting names such as "twap.window" in the sections <c>sweep</c>, <c>uncertainties</c>,
/// <c>presets</c> and <c>current</c>.
/// </summary>
internal sealed class SettingFinder(BoundScenario system, DiagnosticBag problems)
{
    /// <summary>Returns an axis for the setting, without levels, or null after reporting an error.</summary>
    public Axis? Find(SpecMap map, SpecEntry entry)
    {
        if (!NamePattern.IsGroup(entry.Key) || !entry.Key.Contains('.', StringComparison.Ordinal))
        {
            return FindSingle(map, entry);
        }

        var stresses = system.StressLocations.Keys.Concat(system.Crises.Select(crisis => crisis.Name));
        var members = new List<Axis>();
        var errors = new DiagnosticBag();
        var finder = new SettingFinder(system, errors);
        foreach (var name in system.Groups.Expand(entry.Value, entry.Key, stresses))
        {
            if (finder.FindSingle(map, entry with { Key = name }) is not { } member)
            {
                foreach (var error in errors.Sorted())
                {
                    problems.Add(error.File, error.Line, error.Column, error.Code,
                        $"{entry.Key} includes {NamePattern.GetOwner(name)}, but {error.Message}");
                }

                return null;
            }

            members.Add(member);
        }

        return members.Count == 0 ? null : new GroupAxes(system, problems).Create(entry, members);
    }

    private Axis? FindSingle(SpecMap map, SpecEntry entry) =>
        Resolve(map, entry) is not var (target, owner, index, parameter) || parameter is null ? null : new Axis
        {
            Name = entry.Key,
            Target = target,
            Owner = owner,
            Parameter = index,
            Levels = 1,
            Unit = parameter.Unit,
            Setting = parameter,
        };

    /// <summary>Reports a decision variable that users cannot control, such as a market or attack setting.</summary>
    public void CheckIsDecisionVariable(SpecMap map, Axis axis)
    {
        if (!axis.IsDecision(system.Instances))
        {
            map.TryGetEntry(axis.Name, out var at);
            problems.Add(map.File, at!.Line, at.Column, "CHOICE_OR_CHANCE",
                $"{axis.Name} is an uncertainty, not a decision; move it under uncertainties to evaluate "
                + "every configuration at each of its levels");
        }
    }

    private ResolvedSetting? Resolve(SpecMap map, SpecEntry entry)
    {
        var dot = entry.Key.IndexOf('.', StringComparison.Ordinal);
        if (dot < 0)
        {
            ReportIncompleteName(map, entry);
            return null;
        }

        var owner = entry.Key[..dot];
        var name = entry.Key[(dot + 1)..];
        if (system.Instances.FirstOrDefault(i => i.Name == owner) is { } instance)
        {
            var scheduleField = instance.Time is null
                ? null
                : ResolveScheduleField(StressTime.GetFields(instance.Kind), owner, name);
            return scheduleField ?? ResolveParameter(map, entry, instance.Kind, AxisTarget.Instance, owner, name);
        }

        if (system.Shocks.FirstOrDefault(s => s.Name == owner) is { } shock)
        {
            return ResolveScheduleField(StressTime.GetFields(shock.Kind), owner, name)
                ?? ResolveParameter(map, entry, shock.Kind, AxisTarget.Shock, owner, name);
        }

        if (system.Crises.Any(c => c.Name == owner))
        {
            if (ResolveScheduleField(StressTime.Fields, owner, name) is { } found)
            {
                return found;
            }

            problems.Add(map.File, entry.Line, entry.Column, "UNKNOWN_PARAMETER",
                $"a crisis has no setting {Diagnostic.Quote(name)} (known: {string.Join(", ", StressTime.Fields)}); "
                + "to vary one of its shocks or attacks, use the name of that shock or attack");
            return null;
        }

        if (!system.Locations.ContainsKey(owner))
        {
            var names = system.Instances.Select(i => i.Name).Concat(system.Shocks.Select(s => s.Name))
                .Concat(system.Crises.Select(c => c.Name));
            problems.Add(map.File, entry.Line, entry.Column, "UNKNOWN_REF",
                $"{Diagnostic.Quote(owner)} is not an instance or a stress entry{Suggestion.Text(owner, names)}");
        }

        return null;
    }

    private void ReportIncompleteName(SpecMap map, SpecEntry entry)
    {
        var owner = system.Instances.FirstOrDefault(instance => instance.Kind.IndexOf(entry.Key) >= 0);
        var suggestion = owner is null ? "" : $" (did you mean '{owner.Name}.{entry.Key}'?)";
        problems.Add(map.File, entry.Line, entry.Column, "UNKNOWN_REF",
            $"{Diagnostic.Quote(entry.Key)} is not a setting; write instance.parameter{suggestion}");
    }

    private ResolvedSetting? ResolveSlot(SpecMap map, SpecEntry entry, SlotInfo slot, string owner)
    {
        var written = system.Instances.First(i => i.Name == owner).DeclaredSlots.GetValueOrDefault(slot.Name, []);
        var reference = written.FirstOrDefault(n => n.Contains('.', StringComparison.Ordinal));
        if (!slot.IsList && reference is null && (written.Count > 0 || !slot.Required))
        {
            return new ResolvedSetting(AxisTarget.Slot, owner, 0, system.GetSlotParameter(slot));
        }

        var message = (slot.IsList, reference) switch
        {
            (true, _) => $"{entry.Key} takes a list of names; only a slot that takes one name can be varied",
            (_, not null) => $"{entry.Key} refers to {reference} in the scenario; to vary it, name an instance there",
            _ => $"{entry.Key} is not set in the scenario; set it to one of the levels there",
        };
        problems.Add(map.File, entry.Line, entry.Column, "SLOT", message);
        return null;
    }

    private static ResolvedSetting? ResolveScheduleField(IReadOnlyList<string> fields, string owner, string name) =>
        fields.ToList().IndexOf(name) is >= 0 and var field
            ? new ResolvedSetting(AxisTarget.Schedule, owner, field, StressBinder.GetFieldParameter(field))
            : null;

    private ResolvedSetting? ResolveParameter(
        SpecMap map, SpecEntry entry, ComponentKind kind, AxisTarget target, string owner, string name)
    {
        var index = kind.IndexOf(name);
        if (index >= 0 && name == WellKnownNames.Parameters.AssetClass)
        {
            problems.Add(map.File, entry.Line, entry.Column, "RANGE", $"{entry.Key} selects the defaults of other "
                + "instances, so it cannot vary; vary impactDepth, lastingShare or a venue's refill time instead");
            return null;
        }

        if (index >= 0)
        {
            return new ResolvedSetting(target, owner, index, kind.Parameters[index]);
        }

        var dot = name.LastIndexOf('.');
        var slotName = $"{owner}.{name[..Math.Max(dot, 0)]}";
        if (target == AxisTarget.Instance && dot > 0 && SlotNames.Find(system.Instances, slotName) is { } occupant)
        {
            return ResolveParameter(map, entry, occupant.Kind, AxisTarget.SlotParameter, slotName, name[(dot + 1)..]);
        }

        if (target == AxisTarget.Instance && kind.Slots.FirstOrDefault(s => s.Name == name) is { } slot)
        {
            return ResolveSlot(map, entry, slot, owner);
        }

        if (kind.FindPort(name) is { Aggregation: not Aggregation.None })
        {
            problems.Add(map.File, entry.Line, entry.Column, "UNKNOWN_PARAMETER", $"{entry.Key} is a measure, but "
                + $"only a parameter can stand here; 'scenariogrid explain {kind.Name}' lists them");
            return null;
        }

        var known = kind.Parameters.Select(p => p.Name).Concat(kind.Slots.Select(s => s.Name)).ToList();
        var suggestion = Suggestion.Text(name, known);
        problems.Add(map.File, entry.Line, entry.Column, "UNKNOWN_PARAMETER",
            $"{kind.NameWithArticle} has no parameter {Diagnostic.Quote(name)}"
            + (suggestion.Length > 0 ? suggestion : $" (known: {string.Join(", ", known)})"));
        return null;
    }

    private sealed record ResolvedSetting(AxisTarget Target, string Owner, int Index, ParameterInfo? Parameter);
}
