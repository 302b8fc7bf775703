using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Reference;
using ScenarioGrid.Tests.Testing.Relations;

namespace ScenarioGrid.Tests.Testing.Defaults;

/// <summary>Tests that no default protects a system, apart from the defining mechanism of a kind.</summary>
public class ProtectiveDefaultTests
{
    /// <summary>The parameters that raise a loss at 0 or without a bound, but add no protection.</summary>
    private static readonly string[] NotProtections =
    [
        // The loader requires these sizes of a limiter that is on, so their defaults never apply.
        "bucketCapacity", "bucketRate",

        // Netting loosens a limiter that the campaign states. Without it, the limiter has exactly its stated sizes.
        "nettedShare",

        // This applies only if the campaign states cross margin or responsive traders.
        "perpetual-margin.freeCollateralShare",

        // The value 0 describes another position or market, or a faster actor.
        "multisig-bridge.tvl", "option-vault.strikeDistance", "gbm-market.volatility", "bootstrap-market.centre",
        "cdp-lending.keeperLatency", "twap-manipulation.holdTime", "pool-perpetuals.momentum",

        // Noise moves the moment of a report either way, and with it the price at which a position is liquidated.
        "push-feed.nodeNoise",

        // Without these, attackers ignore their own losses.
        "rational", "rationality",

        // The default is no limit on the payments from the stated capital.
        "insurance-fund.limit",

        // Without hostile miners, blocks count as final sooner.
        "proof-of-work-chain.rentableHash",
    ];

    /// <summary>The protections that the reference of campaign files lists as exceptions to the rule.</summary>
    private static readonly string[] Exceptions = ["exchange-deposits.pauseTime"];

    public static TheoryData<string> Systems => [.. SmallSystem.All.Select(system => system.Name)];

    public static TheoryData<string> HostedKinds => [.. HostSystems.Kinds];

    private static ComponentCatalog Catalog => BuiltInComponents.Catalog;

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [MemberData(nameof(Systems))]
    public void No_default_protects_a_system_of_the_relations(string name)
    {
        var system = SmallSystem.Get(name);

        // A total loss cannot rise, so the sound variant is searched too.
        Campaign[] variants = [system.Load(), system.Load(system.ControlSetting)];

        AssertNone(variants.SelectMany(variant => FindProtections(variant, variant.Instances)));
    }

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [MemberData(nameof(HostedKinds))]
    public void No_default_of_a_kind_protects_its_host(string kind)
    {
        var system = HostSystems.Load(kind);
        var instances = system.Instances.Where(instance => instance.Kind.Name == kind).ToList();

        Assert.NotEmpty(instances);
        AssertNone(FindProtections(system, instances));
    }

    [Fact]
    [Trait("Covers", "EveryKind")]
    public void Every_component_is_searched_in_some_system()
    {
        var instances = SmallSystem.All.SelectMany(system => system.Load().Instances);
        var searched = instances.Select(instance => instance.Kind.Name).Concat(HostSystems.Kinds);

        AssertNone(Catalog.Components.Keys.Except(searched).Select(kind => $"Add {kind} to {nameof(HostSystems)}."));
    }

    [Fact]
    [Trait("Covers", "EveryKind")]
    public void A_shock_fades_by_default_exactly_if_it_declares_that()
    {
        // Events have no duration, and their targets keep the damage.
        string[] events = ["bug-exploit", "chain-reorganisation", "key-compromise"];
        var wrong = Catalog.Shocks.Values.Where(kind => Fades(kind) != (kind.DefiningMechanism is not null));

        AssertNone(wrong.Select(kind => kind.Name).Except(events));
    }

    [Theory]
    [InlineData(0.01, true)]
    [InlineData(1, false)]
    public void The_search_finds_a_default_that_stops_upgrades(double missProbability, bool isFound)
    {
        var system = SmallSystem.Get("rollups-council").Load();
        var council = system.Instances.Single(instance => instance.Name == "council");
        var parameter = council.Kind.Parameters[council.Kind.IndexOf("missProbability")];

        var finding = new DefaultSearch(system).FindProtection(council, parameter with { Default = missProbability });

        Assert.Equal(isFound, finding is not null);
    }

    [Fact]
    [Trait("Covers", "EveryKind")]
    public void Every_parameter_of_a_defining_mechanism_exists_and_is_explained()
    {
        var glossary = new Glossary(Catalog);
        var names =
            from kind in Catalog.Components.Values.Concat(Catalog.Shocks.Values)
            from parameter in kind.DefiningMechanism?.Parameters ?? []
            select $"{kind.Name}.{parameter}";
        bool IsExplained(string name) =>
            glossary.Find(name)?.Facts.Any(fact => fact.Name == "defining mechanism") == true;

        AssertNone(names.Where(name => !IsExplained(name)));
    }

    private static IEnumerable<string> FindProtections(Campaign system, IEnumerable<InstanceSpec> instances)
    {
        var search = new DefaultSearch(system);
        var findings =
            from instance in instances
            from parameter in instance.Kind.Parameters
            where !IsExempt(instance.Kind, parameter.Name)
            select search.FindProtection(instance, parameter);
        return findings.OfType<string>();
    }

    private static bool IsExempt(ComponentKind kind, string parameter) =>
        kind.DefiningMechanism?.Parameters.Contains(parameter) == true
        || NotProtections.Concat(Exceptions).Any(name => name == parameter || name == $"{kind.Name}.{parameter}");

    /// <summary>Returns true if a shock with its defaults ends below its peak after about thirty years.</summary>
    private static bool Fades(ComponentKind kind)
    {
        var shock = kind.CreateShock([.. kind.Parameters.Select(parameter => parameter.Default)]);
        var times = Enumerable.Range(0, 418).Select(step => Math.Pow(1.051, step) - 1);
        var sizes = times.Select(time => Math.Abs(shock.ValueAt(time, 1) - shock.ValueAt(time, 0))).ToList();
        return sizes[^1] < 0.999 * sizes.Max();
    }

    private static void AssertNone(IEnumerable<string> findings)
    {
        var text = string.Join('\n', findings);
        Assert.True(text.Length == 0, text);
    }
}
