using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>The example of a kind: the content of a scenario, including the instances that the kind needs.</summary>
internal sealed class KindExample
{
    private readonly ComponentCatalog _catalog;
    private readonly HashSet<string> _declared = [];
    private readonly List<string> _lines = ["instances:"];

    private KindExample(ComponentCatalog catalog) => _catalog = catalog;

    /// <summary>Returns the example in the XML comment of a kind, or else one that fills its required slots.</summary>
    public static string Get(ComponentKind kind, ComponentCatalog catalog) =>
        XmlDocs.Example(kind.Type) ?? new KindExample(catalog).Generate(kind);

    private string Generate(ComponentKind kind)
    {
        if (kind.Shock is { } shock)
        {
            var target = DeclareSimplest(SlotCompatibility.FindTargets(_catalog, kind));
            _lines.Add($"stress:\n  - {{at: 1h, shock: {kind.Name}, {shock.Slot}: {target}}}");
        }
        else if (kind.IsAttack)
        {
            _lines.Add($"stress:\n  - {{at: 1h, attack: {kind.Name}{FillSlots(kind)}}}");
        }
        else
        {
            Declare(kind);
        }

        return string.Join('\n', _lines);
    }

    private string Declare(ComponentKind kind)
    {
        if (_declared.Add(kind.Name))
        {
            _lines.Add($"  {kind.Name}: {{kind: {kind.Name}{FillSlots(kind)}}}");
        }

        return kind.Name;
    }

    private string FillSlots(ComponentKind kind)
    {
        bool IsNeeded(SlotInfo slot) => slot.Required || kind.RequiredSlotGroups.Any(names => names[0] == slot.Name);
        return string.Concat(
            from slot in kind.Slots.Where(IsNeeded)
            let name = DeclareSimplest(SlotCompatibility.FindKindsForSlot(_catalog, slot).Except([kind.Name]))
            select slot.IsList ? $", {slot.Name}: [{name}]" : $", {slot.Name}: {name}");
    }

    private string DeclareSimplest(IEnumerable<string> candidates)
    {
        var simplest = candidates.Select(name => _catalog.Components[name])
            .Where(kind => !kind.IsAttack && !kind.ReadsSeries)
            .MinBy(kind => (kind.Slots.Count(slot => slot.Required), kind.Parameters.Count));
        return simplest is null ? "INSTANCE" : Declare(simplest);
    }
}
