using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Properties;

/// <summary>
/// Property tests of every component and shock in the catalogue. New kinds are included automatically.
/// </summary>
[TestCaseOrderer("ScenarioGrid.Tests.Laws.ByKind", "ScenarioGrid.Tests")]
public class ComponentPropertyTests
{
    private static readonly ComponentCatalog Catalog = BuiltInComponents.Catalog;

    public static TheoryData<string, string> ComponentsAndProperties() =>
        Pairs(Catalog.Components.Keys, ComponentProperty.All.Select(l => l.Name));

    public static TheoryData<string, string> ShocksAndProperties() =>
        Pairs(Catalog.Shocks.Keys, ShockProperties.All.Keys);

    [Theory]
    [MemberData(nameof(ComponentsAndProperties))]
    public void Every_component_satisfies_every_property(string kind, string property)
    {
        var violation = ComponentProperty.Get(property).FindViolation(Catalog.Components[kind]);
        Assert.True(violation is null, violation);
    }

    [Theory]
    [MemberData(nameof(ShocksAndProperties))]
    public void Every_shock_satisfies_every_property(string kind, string property)
    {
        var violation = ShockProperties.All[property](Catalog.Shocks[kind], Catalog);
        Assert.True(violation is null, violation);
    }

    [Fact]
    public void No_model_is_left_out_of_the_catalog() => Assert.Empty(Catalog.Skipped);

    /// <summary>An input that no component provides would always have its default value.</summary>
    [Fact]
    public void Every_route_leads_to_a_port_that_some_component_has()
    {
        var ports = Catalog.Components.Values.SelectMany(k => k.Ports).ToLookup(p => p.Name, p => p.Kind);
        bool HasCounterpart(PortInfo port) => ports[port.Route!.Port].Any(found => port.Kind == LaneKind.Push
            ? found is LaneKind.Inbox or LaneKind.StressInput
            : found is LaneKind.Output or LaneKind.Push);
        Assert.Empty(
            from kind in Catalog.Components.Values
            from port in kind.Ports.Where(p => p.Kind is LaneKind.Input or LaneKind.Push)
            where !HasCounterpart(port)
            select $"{kind.Name}.{port.Name}: no component has the port of '{port.Route}'");
    }

    /// <summary>With too few paths, a confidence interval ends at the port's bound, which reports then print.</summary>
    [Fact]
    public void No_port_uses_a_huge_number_in_place_of_an_infinite_bound() => Assert.Empty(
        from kind in Catalog.Components.Values
        from port in kind.Ports
        where new[] { port.Low, port.High }.Any(bound => double.IsFinite(bound) && Math.Abs(bound) > 1e18)
        select $"{kind.Name}.{port.Name}");

    [Fact]
    public void Default_parameter_values_satisfy_their_bounds_and_constraints()
    {
        foreach (var kind in Catalog.Components.Values.Concat(Catalog.Shocks.Values))
        {
            var violations = kind.Check([.. kind.Parameters.Select(p => p.Default)]);
            Assert.Empty(violations.Select(v => $"{kind.Name}.{v.Parameter}: {v.Message}"));

            var outOfBounds = kind.Parameters.Where(p => p.Default < p.Low || p.Default > p.High)
                .Where(p => !(p.AllowsNone && p.Default is Quantity.None));
            Assert.Empty(outOfBounds.Select(p => $"{kind.Name}.{p.Name}: its default is out of bounds"));
        }
    }

    private static TheoryData<string, string> Pairs(IEnumerable<string> kinds, IEnumerable<string> properties)
    {
        var pairs = new TheoryData<string, string>();
        var sortedKinds = kinds.Order(StringComparer.Ordinal);
        foreach (var (kind, property) in sortedKinds.SelectMany(k => properties.Select(p => (k, p))))
        {
            pairs.Add(kind, property);
        }

        return pairs;
    }
}
