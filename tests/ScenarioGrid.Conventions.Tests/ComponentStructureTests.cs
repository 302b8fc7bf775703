using System.Reflection;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>A component consists of its own equations and of parts, and inherits no equations.</summary>
[Trait("Covers", "EveryKind")]
public class ComponentStructureTests
{
    private const BindingFlags DeclaredMembers = BindingFlags.DeclaredOnly | BindingFlags.Public
        | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    private static readonly ComponentCatalog Catalog = BuiltInComponents.Catalog;

    private static readonly Type[] Components = [.. Catalog.Components.Values.Select(kind => kind.Type)];

    /// <summary>The base classes that declare the ports which all components of a family have.</summary>
    private static IEnumerable<Type> BaseClasses =>
        Components.Select(type => type.BaseType!).Distinct().Where(type => !IsKernelBase(type));

    /// <summary>The base class of venues forwards one call to its ports, so that no venue can omit it.</summary>
    [Fact]
    public void A_base_class_declares_ports_but_no_equations() => Violations.AssertNone(
        from type in BaseClasses
        let methods = type.GetMethods(DeclaredMembers).Where(m => m.Name != nameof(IDepthProvider.PublishClaims))
        let hasMethods = methods.Any(method => !method.IsSpecialName || method.IsVirtual)
        where hasMethods || !IsKernelBase(type.BaseType!)
        select $"{type.Name}: move the shared behaviour into a part");

    /// <summary>A component that held the part itself could give its ports a prefix, and no slot would accept
    /// it.</summary>
    [Fact]
    public void A_component_inherits_the_part_of_a_base_class_instead_of_declaring_it() => Violations.AssertNone(
        from baseClass in BaseClasses
        from part in GetParts(baseClass)
        from component in Components
        where GetParts(component).Contains(part)
        select $"{component.Name}: derive from {baseClass.Name}, which declares the {part.Name}");

    [Fact]
    public void Components_leave_the_loop_over_paths_to_the_kernel() => Violations.AssertNone(
        from component in Components
        where component != typeof(Models.Rules.Rule) // An interpreter decodes each instruction once for all paths.
        from name in new[] { nameof(Component.Start), nameof(Component.Step) }
        where component.GetMethod(name, DeclaredMembers, [typeof(Tick).MakeByRefType()]) is { IsVirtual: true }
        select $"{component.Name}: override {name}(in Tick tick, int i)");

    [Fact]
    public void Every_component_and_shock_has_a_test_file()
    {
        var testFiles = Repository.Files("tests/ScenarioGrid.Models.Tests", "Tests.cs").Select(Path.GetFileName);
        var kinds = Catalog.Components.Values.Concat(Catalog.Shocks.Values);
        Violations.AssertNone(kinds.Select(kind => $"{kind.Type.Name}Tests.cs").Except(testFiles));
    }

    private static bool IsKernelBase(Type type) =>
        type == typeof(Component) || type == typeof(QuotingComponent) || type == typeof(Attack);

    private static IEnumerable<Type> GetParts(Type owner) => owner.GetProperties(DeclaredMembers)
        .Select(property => property.PropertyType).Where(type => type.IsSubclassOf(typeof(Part)));
}
