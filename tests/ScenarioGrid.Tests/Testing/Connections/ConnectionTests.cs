using System.Collections.Concurrent;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Testing;
using ScenarioGrid.Testing.Connections;
using ScenarioGrid.Testing.Relations;

namespace ScenarioGrid.Tests.Testing.Connections;

/// <summary>The generated tests of equivalent events, for every slot and every kind that it accepts.</summary>
public class ConnectionTests
{
    private static readonly ComponentCatalog Catalog = BuiltInComponents.Catalog;

    private static readonly ComponentCatalog WithPlugins = new(BuiltInComponents.Assembly, typeof(Payroll).Assembly);

    private static readonly ConcurrentDictionary<string, Lazy<List<ConnectionResult>>> Results = new();

    public static TheoryData<string> Consumers => [.. ListConsumers()];

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [MemberData(nameof(Consumers))]
    public void Every_connection_of_a_kind_carries_equivalent_events_alike(string kind)
    {
        var defects = Check(kind).FindAll(result => result.IsDefect);

        Assert.True(defects.Count == 0, string.Join('\n', defects.Take(3)));
        var checker = new ConnectionChecker(Catalog);
        foreach (var slot in Connection.List(Catalog).Where(c => c.Consumer.Name == kind).GroupBy(c => c.Slot.Name))
        {
            var loads = slot.Any(connection => checker.FindRejection(connection) is null);
            Assert.True(loads, checker.FindRejection(slot.First()));
        }
    }

    [Fact]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public void Every_relation_holds_somewhere_and_every_exemption_is_needed()
    {
        var results = ListConsumers().SelectMany(Check).ToList();

        var held = results.Where(result => result.Outcome == RelationOutcome.Holds).Select(result => result.Relation);
        Assert.Empty(Enum.GetValues<ConnectionRelation>().Except(held));
        Assert.Empty(Exemptions.All.Except(results.Select(result => result.Exemption)));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("perpetual-margin.collateralOracle: push-feed", ConnectionRelation.StoppageArrives)]
    [InlineData("perpetual-margin.collateralRouter: constant-product-venue", ConnectionRelation.StoppageArrives)]
    [InlineData("stale-price-borrow.lending: perpetual-margin", ConnectionRelation.StoppageArrives)]
    public void An_event_crosses_the_slots_of_token_margin(string name, ConnectionRelation relation)
    {
        var connection = Connection.List(Catalog).Single(candidate => candidate.ToString() == name);

        var results = new ConnectionChecker(Catalog).Check(connection);

        var held = results.Where(result => result.Outcome == RelationOutcome.Holds);
        Assert.Contains(relation, held.Select(result => result.Relation));
    }

    [Fact]
    public void An_exchange_with_token_margin_fits_every_slot_for_a_lender_to_attackers()
    {
        var connections = Connection.List(Catalog).Where(connection => connection.Provider.Name == "perpetual-margin"
            && connection.Slot.Ports.Any(port => port.Route!.Port == WellKnownNames.Ports.AttackCollateral)).ToList();

        Assert.Equal(4, connections.Count);
        Assert.All(connections, connection => Assert.Null(new ConnectionChecker(Catalog).FindRejection(connection)));
    }

    [Fact]
    [Trait("Covers", "EveryKind")]
    public void No_kind_takes_a_missing_condition_for_a_healthy_one()
    {
        var ofCondition = typeof(Condition).GetProperties().Select(port => ComponentKind.ToCamelCase(port.Name));
        string[] states = [.. ofCondition, "isUp", "isPaused", "backing", "knownBacking", "haircut", "queue", "delay"];

        var optional = Catalog.Components.Values.SelectMany(kind => kind.Ports
            .Where(port => port.Route is { IsOptional: true } route && states.Contains(route.Port))
            .Select(port => $"{kind.Name}: {port.Route}"));

        Assert.Empty(optional);
    }

    [Fact]
    public void A_plug_in_that_ignores_a_halt_is_found_without_any_setup()
    {
        var results = new ConnectionChecker(WithPlugins).Check(WithPlugins.Components["careless-payroll"]);

        var violated = results.Where(result => result.IsDefect).Select(result => result.Relation).Distinct();
        Assert.Equal([ConnectionRelation.StoppageArrives, ConnectionRelation.HaltStopsMoney], violated);
    }

    [Theory]
    [InlineData("token-holder", null)]
    [InlineData("trusting-holder", ConnectionRelation.StalePriceHidesNoLoss)]
    [InlineData("filtering-holder", ConnectionRelation.LargerFallHidesNoLoss)]
    public void A_plug_in_that_values_its_tokens_at_a_false_price_is_found(string kind, ConnectionRelation? expected)
    {
        var connection = Connection.List(WithPlugins)
            .Single(candidate => candidate.Consumer.Name == kind && candidate.Provider.Name == "push-feed");

        var results = new ConnectionChecker(WithPlugins).Check(connection);

        var violated = results.Where(result => result.IsDefect).Select(result => (ConnectionRelation?)result.Relation);
        Assert.Equal(expected, violated.SingleOrDefault(relation => relation != ConnectionRelation.StoppageArrives));
    }

    [Fact]
    [Trait("Length", "Long")]
    public void The_common_properties_include_the_connections_of_a_plug_in()
    {
        CommonProperties.Verify<Payroll>(BuiltInComponents.Assembly);

        var failure = Assert.Throws<ComponentAssertionException>(
            () => CommonProperties.Verify<CarelessPayroll>(BuiltInComponents.Assembly));
        Assert.Contains(nameof(ConnectionRelation.HaltStopsMoney), failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_plug_in_without_a_condition_is_rejected_with_the_remedy()
    {
        const string Text = """
            version: 1
            campaign: old-plug-in
            paths: 8
            scenario:
              horizon: 1h
              instances:
                chain: {kind: proof-of-stake-chain}
                pay: {kind: careless-payroll, chain: chain}
                service: {kind: service-level, parts: [pay]}
            """;
        var problems = new DiagnosticBag();

        Assert.Null(CampaignFile.Read(Text, WithPlugins, problems));
        Assert.Contains("add the part Condition", problems.ToString(), StringComparison.Ordinal);
    }

    private static IEnumerable<string> ListConsumers() =>
        Connection.List(Catalog).Select(c => c.Consumer.Name).Distinct();

    private static List<ConnectionResult> Check(string consumer) => Results.GetOrAdd(consumer, _ => new(() =>
    {
        var connections = Connection.List(Catalog).Where(connection => connection.Consumer.Name == consumer);
        return [.. connections.SelectMany(new ConnectionChecker(Catalog).Check)];
    })).Value;
}
