using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>The roles of attack parameters, the pinning of tactics and the warnings about attacks.</summary>
[Trait("Covers", "EveryKind")]
public class AttackConventionTests
{
    private const string Thieves = "{name: it, at: 1d, attack: challenge-censorship, target: bridge";

    public static TheoryData<string> AttackKinds =>
        [.. BuiltInComponents.Catalog.Components.Values.Where(kind => kind.IsAttack).Select(kind => kind.Name)];

    [Theory]
    [MemberData(nameof(AttackKinds))]
    public void Every_attack_declares_roles_and_publishes_the_common_measures(string name)
    {
        var kind = BuiltInComponents.Catalog.Components[name];

        Assert.Empty(kind.Parameters.Where(p => p.Role == ParameterRole.None).Select(p => p.Name));
        Assert.Equal(ParameterRole.Resource, kind.Parameters[kind.IndexOf(WellKnownNames.Parameters.MaxLoss)].Role);
        Assert.True(kind.Parameters[kind.IndexOf(WellKnownNames.Parameters.Rational)].IsSwitch);
        Assert.All(
            [WellKnownNames.Ports.Profit, WellKnownNames.Ports.Capital, WellKnownNames.Ports.VictimLoss],
            port => Assert.True(kind.FindPort(port) is { Aggregation: not Aggregation.None } found
                && found.Unit == Usd.Info, port));
    }

    [Theory]
    [InlineData("", "", "")]
    [InlineData(", fixed: []", "", "")]
    [InlineData(", fixed: claim", "", "claim")]
    [InlineData(", fixed: [claim, at]", "", "at claim")]
    [InlineData(", fixed: all", "", "at claim repeat")]
    [InlineData(", fixed: repeat", "sweep: {it.claim: [1M USD, 2M USD]}", "claim repeat")]
    [InlineData("", "uncertainties: {it.at: [2d], it.budget: [1M USD]}", "at")]
    public void Tactics_are_pinned_by_the_file_and_by_varying_them(string keys, string section, string expected) =>
        Assert.Equal(expected, GetPinned(TestCampaigns.Parse(Write($"{Thieves}{keys}}}", section))));

    [Fact]
    public void Every_tactic_of_a_library_crisis_is_pinned()
    {
        var attack = GetAttack(TestCampaigns.Parse("""
            version: 1
            campaign: pins
            paths: 8
            scenario:
              horizon: 2h
              instances:
                chain: {kind: proof-of-stake-chain}
                token: {kind: gbm-market}
                pool: {kind: constant-product-venue, market: token}
                twap: {kind: twap-oracle, venue: pool}
                lending: {kind: cdp-lending, oracle: twap, router: pool, policy: top-up}
              stress: [{crisis: mango-2022, oracle: twap, lending: lending, chain: chain}]
            """));

        Assert.Equal(attack.Kind.Tactics, attack.PinnedTactics);
    }

    [Theory]
    [InlineData("it.fixed=all", "at claim repeat")]
    [InlineData("it.fixed=[repeat]", "repeat")]
    [InlineData("it.fixed=[]", "")]
    public void An_override_replaces_the_pins_and_survives_in_the_stored_text(string setting, string expected)
    {
        var problems = new DiagnosticBag();
        var bytes = System.Text.Encoding.UTF8.GetBytes(Write($"{Thieves}, fixed: at}}"));
        var root = (SpecMap)SpecReader.Read("pins", bytes, problems)!;

        var campaign = CampaignOverrides.Read("pins", root, [setting], BuiltInComponents.Catalog, problems)!;

        Assert.Equal(expected, GetPinned(campaign));
        Assert.Equal(expected, GetPinned(TestCampaigns.Parse(campaign.Text)));
    }

    [Theory]
    [InlineData("[repaet]", "UNKNOWN_TACTIC", "repeat")]
    [InlineData("[budget]", "UNKNOWN_TACTIC", "resource")]
    [InlineData("[all]", "UNKNOWN_TACTIC", "fixed: all")]
    [InlineData("true", "UNKNOWN_TACTIC", "at, claim, repeat")]
    [InlineData("[at, at]", "DUPLICATE", "twice")]
    [InlineData("{at: 1h}", "SHAPE", "tactics")]
    public void An_invalid_pin_is_one_error(string value, string code, string hint)
    {
        var problems = new DiagnosticBag();

        CampaignFile.Read(Write($"{Thieves}, fixed: {value}}}"), BuiltInComponents.Catalog, problems);

        var error = Assert.Single(problems.Sorted());
        Assert.Equal(code, error.Code);
        Assert.Contains(hint, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("it.success.prob < 50 %", true)]
    [InlineData("it.success.prob < 50 %, other.stolen.mean < 1M USD", true)]
    [InlineData("it.success.prob < 50 %, bridge.stolen.mean < 1M USD", false)]
    [InlineData("it.success.prob < 50 %, wrapped.backing.mean > 90 %", false)]
    [InlineData("it.success.prob < 50 %, it.victimLoss.mean < 1M USD", false)]
    [InlineData("other.stolen.mean < 1M USD", false)]
    public void Only_a_limit_on_an_exposed_instance_covers_the_harm_of_an_attack(string limits, bool expected)
    {
        var campaign = TestCampaigns.Parse(Write($"{Thieves}}}", $"limits: [{limits}]"));

        Assert.Equal(expected, AttackCoverage.IsCoveredOnlyBySuccess(campaign, GetAttack(campaign)));
    }

    [Fact]
    public void An_attack_of_a_plug_in_without_the_declarations_gets_a_warning_that_lists_them()
    {
        var catalog = new ComponentCatalog(typeof(UndeclaredAttack).Assembly, BuiltInComponents.Assembly);

        var campaign = TestCampaigns.Parse(Write("{at: 1d, attack: undeclared-attack}"), catalog);

        var warning = Assert.Single(campaign.Warnings, warning => warning.Code == "ATTACK_KIND");
        Assert.All(
            ["size", "GetTacticRanges", "capital, victimLoss", nameof(AttackerParameters)],
            part => Assert.Contains(part, warning.Message, StringComparison.Ordinal));
    }

    private static InstanceSpec GetAttack(Campaign campaign) => campaign.Instances.First(i => i.Kind.IsAttack);

    private static string GetPinned(Campaign campaign) => string.Join(' ', GetAttack(campaign).PinnedTactics);

    private static string Write(string stress, string section = "") => $$"""
        version: 1
        campaign: pins
        paths: 512
        scenario:
          horizon: 30d
          instances:
            chain: {kind: proof-of-stake-chain}
            bridge: {kind: optimistic-bridge, chain: chain, limit: both,
              dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
            other: {kind: multisig-bridge, limit: both,
              dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
            wrapped: {kind: peg-market, bridge: bridge}
          stress: [{{stress}}]
        {{section}}
        """;

    [Component("undeclared-attack", Family.Attacks)]
    public sealed class UndeclaredAttack(UndeclaredAttack.Parameters p) : Attack
    {
        public sealed record Parameters
        {
            [Bounds(0, 1)] public Quantity<Usd> Size { get; init; } = new(1);

            [Tactic] public bool IsQuick { get; init; }
        }

        public Lane<Usd> Profit { get; } = Lane.Output<Usd>(p.Size, Aggregation.Final);
    }
}
