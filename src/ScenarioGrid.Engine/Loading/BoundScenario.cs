using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>
/// The instances, stresses and correlations of a scenario, after they have been read from YAML and validated (bound).
/// </summary>
/// <param name="Instances">The instances in tick order.</param>
/// <param name="Shocks">The shocks in the order of the file.</param>
/// <param name="Crises">The crises in the order of the file.</param>
/// <param name="Correlations">The correlations between markets.</param>
/// <param name="Locations">The node that declares each instance and attack, by name.</param>
/// <param name="StressLocations">The node that declares each shock and attack, by name.</param>
internal sealed record BoundScenario(
    IReadOnlyList<InstanceSpec> Instances, IReadOnlyList<ShockSpec> Shocks, IReadOnlyList<CrisisSpec> Crises,
    IReadOnlyList<CorrelationSpec> Correlations, IReadOnlyDictionary<string, SpecMap> Locations,
    IReadOnlyDictionary<string, SpecMap> StressLocations)
{
    /// <summary>True if the scenario has no errors, so that references to it can be checked.</summary>
    public bool IsValid { get; init; } = true;

    public IReadOnlyList<NamedCase> NamedCases { get; init; } = NamedCase.Default;

    public required GroupResolver Groups { get; init; }

    /// <summary>The entries of all sections that name a setting of a group, by key.</summary>
    public required ILookup<string, SpecEntry> GroupEntries { get; init; }

    public IEnumerable<string> AttackNames => Instances.Where(i => i.Kind.IsAttack).Select(i => i.Name);

    /// <summary>Returns the unit, range and choices of the setting that an axis varies.</summary>
    public ParameterInfo GetParameter(Axis axis) => axis.Target switch
    {
        _ when axis.IsGroup => axis.Setting!,
        AxisTarget.Instance => Instances.First(i => i.Name == axis.Owner).Kind.Parameters[axis.Parameter],
        AxisTarget.Shock => Shocks.First(s => s.Name == axis.Owner).Kind.Parameters[axis.Parameter],
        AxisTarget.Correlation => CorrelationBinder.Parameter,
        AxisTarget.Slot or AxisTarget.SlotParameter => axis.Setting!,
        _ => StressBinder.GetFieldParameter(axis.Parameter),
    };

    /// <summary>Describes a slot as a parameter whose choices are the instances in tick order, and then none.</summary>
    /// <remarks>A required slot lacks the last choice. So does any slot if an instance has that name.</remarks>
    public ParameterInfo GetSlotParameter(SlotInfo slot)
    {
        string[] choices = [.. Instances.Select(i => i.Name).Union(slot.Required ? [] : [Quantity.NoneText])];
        return new(
            slot.Name, Unit: null, Low: 0, High: choices.Length - 1, IsInteger: true, choices, Default: 0,
            Property: null!);
    }

    /// <summary>Returns the base-case value of the setting that an axis varies.</summary>
    public double GetBaseValue(Axis axis) => axis.Target switch
    {
        _ when axis.Unit == Axis.MultipleUnit => 1,
        _ when axis.Group is [var first, ..] => GetBaseValue(first),
        AxisTarget.Instance => Instances.First(i => i.Name == axis.Owner).Values[axis.Parameter],
        AxisTarget.Shock => Shocks.First(s => s.Name == axis.Owner).Values[axis.Parameter],
        AxisTarget.Correlation => Correlations[axis.Parameter].Value,
        AxisTarget.Substitute => axis.Parameter,
        AxisTarget.SlotParameter => SlotNames.Find(Instances, axis.Owner)!.Values[axis.Parameter],
        AxisTarget.Slot => FindOccupant(axis),
        _ => GetTime(axis.Owner).Field(axis.Parameter),
    };

    /// <summary>Returns a member to which the base value of its group does not apply, or null.</summary>
    public Axis? FindDifferingMember(Axis axis) =>
        axis.Group?.FirstOrDefault(member => GetBaseValue(member) / member.Factor != GetBaseValue(axis));

    private int FindOccupant(Axis slot)
    {
        var name = Instances.First(owner => owner.Name == slot.Owner).Slots.GetValueOrDefault(slot.Field)?[0];
        return Instances.TakeWhile(instance => instance.Name != name).Count();
    }

    private StressTime GetTime(string name) =>
        Shocks.FirstOrDefault(s => s.Name == name)?.Time
        ?? Crises.FirstOrDefault(c => c.Name == name)?.Time
        ?? Instances.First(i => i.Name == name).Time!;
}
