using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;
using ScenarioGrid.Testing;
using ScenarioGrid.Tests.Models.Lending;

namespace ScenarioGrid.Tests.Testing;

/// <summary>
/// Property tests of every component and shock in the catalogue. New kinds are included automatically.
/// </summary>
public class ComponentPropertyTests
{
    private static readonly ComponentCatalog Catalog = BuiltInComponents.Catalog;

    public static TheoryData<string> Components => [.. Catalog.Components.Keys];

    public static TheoryData<string> Shocks => [.. Catalog.Shocks.Keys];

    [Theory]
    [MemberData(nameof(Components))]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public void Every_component_satisfies_every_property(string kind)
    {
        // One of the first scenarios of the service pool overloads its request-by-request simulation with millions of
        // events per tick, and would run for many minutes.
        var firstScenario = kind == "service-pool" ? 9 : 1;

        // The tests of the models check convergence, because some kinds need a setup.
        var subject = kind == "rule" ? CreateRule() : Catalog.Components[kind];
        CommonProperties.Verify(subject, Catalog, firstScenario, checksConvergence: false);
    }

    [Theory]
    [InlineData("light-client-bridge")]
    [InlineData("multisig-bridge")]
    [InlineData("optimistic-bridge")]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public void A_bridge_with_recorded_transfers_satisfies_every_property(string kind)
    {
        // Two days with a transfer every ten minutes, of 1,000 USD to 1M USD.
        var transfers = Enumerable.Range(0, 288).Select(row => new Transfer(600 * row, Math.Pow(10, 3 + row % 4)));
        var bridge = Catalog.Components[kind].WithData([TransferRecord.Create(transfers)]);

        CommonProperties.Verify(bridge, Catalog, checksConvergence: false);
    }

    [Theory]
    [MemberData(nameof(Shocks))]
    public void Every_shock_satisfies_every_property(string kind) =>
        CommonProperties.Verify(Catalog.Shocks[kind], Catalog);

    [Fact]
    [Trait("Covers", "EveryKind")]
    public void No_model_is_left_out_of_the_catalog() => Assert.Empty(Catalog.Skipped);

    /// <summary>An input that no component provides would always have its default value.</summary>
    [Fact]
    [Trait("Covers", "EveryKind")]
    public void Every_route_leads_to_a_port_that_some_component_has()
    {
        // A lender with several assets has further ports.
        var kinds = Catalog.Components.Values.Append(MultiAssetRig.Specialise("cdp-lending", SyntheticBook.Create(50)));
        var ports = kinds.SelectMany(k => k.Ports).ToLookup(p => p.Name, p => p.Kind);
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
    [Trait("Covers", "EveryKind")]
    public void No_port_uses_a_huge_number_in_place_of_an_infinite_bound() => Assert.Empty(
        from kind in Catalog.Components.Values
        from port in kind.Ports
        where new[] { port.Low, port.High }.Any(bound => double.IsFinite(bound) && Math.Abs(bound) > 1e18)
        select $"{kind.Name}.{port.Name}");

    [Fact]
    [Trait("Covers", "EveryKind")]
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

    /// <summary>Returns a rule with formulas, because one without any does nothing.</summary>
    private static ComponentKind CreateRule()
    {
        const string Keys = """
            every: 1h, start: {n: 0}, step: {n: n + signal + event(1 /h)}, measures: {n: mean}, exposure: 9 USD,
                    losses: {lost: "clamp(n, 0, 9) * 1 USD"}
            """;
        var text = Rules.RuleCampaigns.Create(Keys, "  stress: [{at: 1h, shock: signal, rule: r}]");
        return TestCampaigns.Parse(text).Instances.Single(instance => instance.Name == "r").Kind;
    }
}
