using System.Reflection;
using System.Text.RegularExpressions;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>A component is its own equations plus parts (ADR 0006).</summary>
public class ShapeTests
{
    private const string Models = "src/ScenarioGrid.Models";

    private const BindingFlags Own = BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic
        | BindingFlags.Instance | BindingFlags.Static;

    private static readonly Type[] Kinds = [.. BuiltInComponents.Catalog.Components.Values.Select(k => k.Type)];

    private static IEnumerable<Type> Interfaces =>
        Kinds.Select(k => k.BaseType!).Distinct().Where(b => b != typeof(Component));

    [Fact]
    public void A_base_class_has_ports_and_no_equations() => Faults.None(Interfaces
        .Where(b => b.BaseType != typeof(Component) || b.GetMethods(Own).Any(m => !m.IsSpecialName || m.IsVirtual))
        .Select(b => $"{b.Name}: what its heirs share belongs in a part"));

    /// <summary>Under another name the ports of the part have others too, and no slot takes the kind.</summary>
    [Fact]
    public void Who_has_the_part_of_a_family_derives_from_its_interface() => Faults.None(
        from family in Interfaces
        from part in family.GetProperties(Own).Select(p => p.PropertyType).Where(t => t.IsSubclassOf(typeof(Part)))
        from kind in Kinds
        where kind.GetProperties(Own).Any(p => p.PropertyType == part)
        select $"{kind.Name}: derive from {family.Name}, which has the {part.Name}");

    [Fact]
    public void Components_leave_the_loop_over_paths_to_the_kernel() => Faults.None(
        from kind in Kinds
        from name in new[] { nameof(Component.Start), nameof(Component.Step) }
        where kind.GetMethod(name, Own, [typeof(Tick).MakeByRefType()]) is { IsVirtual: true }
        select $"{kind.Name}: override {name}(in Tick tick, int i)");

    [Fact]
    public void The_folder_of_a_family_lists_its_kinds_and_their_interface() =>
        Faults.None(Enum.GetValues<Family>().Where(family => family != Family.Shocks)
        .SelectMany(family => Repository.Files($"{Models}/{family}", ".cs"))
        .Where(file => !Kinds.Concat(Interfaces).Any(t => t.Name == Path.GetFileNameWithoutExtension(file))));

    [Fact]
    public void No_model_is_partial() => Faults.None(Repository.Files(Models, ".cs")
        .Where(f => Regex.IsMatch(SourceText.Bare(Repository.Read(f)), @"\bpartial (class|struct|record)\b")));
}
