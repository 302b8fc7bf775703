using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Properties;

/// <summary>The laws on every component and shock of ScenarioGrid; a new one is under them as soon as it
/// exists.</summary>
[TestCaseOrderer("ScenarioGrid.Tests.Laws.ByKind", "ScenarioGrid.Tests")]
public class ComponentLawsTests
{
    private static readonly ComponentCatalog Catalog = BuiltInComponents.Catalog;

    public static TheoryData<string, string> ComponentsAndLaws() =>
        Pairs(Catalog.Components.Keys, Law.All.Select(l => l.Name));

    public static TheoryData<string, string> ShocksAndLaws() => Pairs(Catalog.Shocks.Keys, ShockLaws.All.Keys);

    [Theory]
    [MemberData(nameof(ComponentsAndLaws))]
    public void Every_component_obeys_every_law(string kind, string law)
    {
        var breach = Law.Named(law).Breach(Catalog.Components[kind]);
        Assert.True(breach is null, breach);
    }

    [Theory]
    [MemberData(nameof(ShocksAndLaws))]
    public void Every_shock_obeys_every_law(string kind, string law)
    {
        var breach = ShockLaws.All[law](Catalog.Shocks[kind], Catalog);
        Assert.True(breach is null, breach);
    }

    [Fact]
    public void No_model_is_left_out_of_the_catalog() => Assert.Empty(Catalog.Skipped);

    /// <summary>An input that nobody offers would always read what it reads without its slot.</summary>
    [Fact]
    public void Every_route_leads_to_a_port_that_some_component_has()
    {
        var ports = Catalog.Components.Values.SelectMany(k => k.Ports).ToLookup(p => p.Name, p => p.Kind);
        Assert.Empty(
            from kind in Catalog.Components.Values
            from port in kind.Ports.Where(p => p.Kind is LaneKind.Input or LaneKind.Push)
            where !ports[port.Route!.Port].Any(found => port.Kind == LaneKind.Push
                ? found is LaneKind.Inbox or LaneKind.Dial
                : found is LaneKind.Output or LaneKind.Push)
            select $"{kind.Name}.{port.Name}: no component has the port of '{port.Route}'");
    }

    /// <summary>Where paths are too few an interval ends at the bound of its measure, and reports print it.</summary>
    [Fact]
    public void No_huge_number_stands_for_a_bound_that_a_port_does_not_have() => Assert.Empty(
        from kind in Catalog.Components.Values
        from port in kind.Ports
        where new[] { port.Low, port.High }.Any(bound => double.IsFinite(bound) && Math.Abs(bound) > 1e18)
        select $"{kind.Name}.{port.Name}");

    [Fact]
    public void Defaults_keep_the_rules_between_parameters()
    {
        var broken = Catalog.Components.Values.Concat(Catalog.Shocks.Values).SelectMany(kind =>
            kind.Check([.. kind.Parameters.Select(p => p.Default)])
                .Select(b => $"{kind.Name}.{b.Parameter}: {b.Message}")
                .Concat(kind.Parameters.Where(p => p.Default < p.Low || p.Default > p.High)
                    .Where(p => !(p.AllowsNone && p.Default is Quantity.None))
                    .Select(p => $"{kind.Name}.{p.Name}: its default is out of bounds")));
        Assert.Empty(broken);
    }

    private static TheoryData<string, string> Pairs(IEnumerable<string> kinds, IEnumerable<string> laws)
    {
        var pairs = new TheoryData<string, string>();
        foreach (var (kind, law) in kinds.Order(StringComparer.Ordinal).SelectMany(k => laws.Select(l => (k, l))))
        {
            pairs.Add(kind, law);
        }

        return pairs;
    }
}
