using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>The attack routes of bridges, treasuries and rollups agree with their simulation.</summary>
public class TheftRouteScenarioTests
{
    private const string Bucket = "bucketCapacity: 20M USD, bucketRate: 1M USD/h, detectionTime: 30m, responseTime: 2h";
    private const string Limits = $"limit: both, dailyLimit: 5M USD, {Bucket}";
    private const string Escrow = "chain: chain, inflow: 0 USD/s, outflow: 0 USD/s";
    private const string Multisig = $"multisig-bridge, {Escrow}";
    private const string Treasury = "council-treasury, value: 300M USD, spending: 0 USD/s";
    private const string Disputes = "window: 8h, moves: 1, claimShare: 50 %";
    private const string Keys = "{at: 1h, shock: key-compromise, target: it}";
    private const string Bug = "{at: 1h, shock: bug-exploit, target: it}";
    private const string Upgrade = "{at: 1h, shock: key-compromise, target: owner}";
    private const string Claim =
        "at: 1h, attack: challenge-censorship, target: it, claim: 10B USD, repeat: false, defenderBudget: 1k USD";

    public static TheoryData<string> Systems { get; } =
    [
        $"{Multisig}, {Limits}, council: owner, host: host, confirmations: 2 blocks",
        $"{Multisig}, {Limits}",
        $"{Treasury}, {Limits}, council: owner",
        $"optimistic-bridge, {Escrow}, {Limits}, {Disputes}, council: owner, host: host",
        $"light-client-bridge, {Escrow}, {Limits}, claimShare: 50 %, council: owner, stake: stake, prover: prover",
        "optimistic-rollup, tvl: 2B USD, chain: chain, window: 2h, moves: 1, council: owner",
        "validity-rollup, tvl: 2B USD, chain: chain, claimShare: 50 %, council: owner, prover: prover",
    ];

    [Theory]
    [MemberData(nameof(Systems))]
    public void Every_route_takes_its_amount_in_a_simulation(string system)
    {
        var routes = Analyse(Create(system)).GetRoutes("it");
        Assert.NotEmpty(routes);
        foreach (var route in routes)
        {
            var campaign = Stage(system, route.Name);
            var simulated = CampaignRun.Means(campaign)(route.Name == "reorg" ? "it.reorgLoss" : "it.stolen");

            Assert.True(simulated / route.Takes is > 0.99 and < 1.01, $"{route} took {simulated} USD");
        }
    }

    [Theory]
    [MemberData(nameof(Systems))]
    public void The_annual_loss_is_the_expected_loss_of_a_calm_year(string system)
    {
        var campaign = Create(system);
        var annualised = CampaignRun.Means(campaign)("it.expectedLoss") * 365 * 2;
        Assert.Equal(1, annualised / Compute(campaign, ExactFigure.AnnualLoss) ?? 0, 0.005);
    }

    [Fact]
    public void A_failed_settlement_takes_the_value_in_transit()
    {
        var campaign = Create("liquidity-network-bridge, chain: chain, settlementTime: 1h, burst: 0");
        var route = Assert.Single(Analyse(campaign).GetRoutes("it"));
        Assert.Equal(1, CampaignRun.Means(campaign)("it.inTransit") / route.Takes ?? 0, 0.01);
    }

    [Theory]
    [InlineData($"{Multisig}, {Limits}", Keys, 300)]
    [InlineData($"{Treasury}, {Limits}", Keys, 300)]
    [InlineData($"{Multisig}, {Limits}, immutable: true, launchRate: 0 /yr, theftCost: 9B USD", Keys, 22.5)]
    [InlineData($"{Multisig}, {Limits}, council: owner", Keys, 22.5)]
    [InlineData($"{Multisig}, {Limits}, council: owner", Upgrade, 300)]
    [InlineData($"{Multisig}, {Limits}", Bug, 22.5)]
    [InlineData($"{Multisig}, limit: governor, dailyLimit: 5M USD, immutable: true", Keys, 300)]
    [InlineData($"{Multisig}, limit: governor, dailyLimit: 5M USD, immutable: true", Bug, 300)]
    [InlineData($"{Multisig}, {Limits}, host: host", "{at: 1h, shock: host-takeover, host: host}", 5)]
    public void A_limit_binds_only_those_who_do_not_control_it(string system, string stress, double millions) =>
        AssertStolen(millions, system, stress);

    [Theory]
    [InlineData("immutable: true", Keys, "pause, target: it, for: 5h", 22.5)]
    [InlineData("immutable: true", Bug, "chain-halt, chain: chain, for: 5h", 22.5)]
    [InlineData("immutable: true", Keys, "pause, target: it, for: 1d", 0)]
    [InlineData("immutable: false", Keys, "pause, target: it, for: 1d", 300)]
    [InlineData("council: owner", Upgrade, "pause, target: it, for: 1d", 300)]
    public void A_pause_postpones_a_theft_unless_the_thief_owns_the_contracts(
        string owner, string theft, string halt, double millions) =>
        AssertStolen(millions, $"{Multisig}, {Limits}, {owner}", $"{theft}, {{at: 30m, shock: {halt}}}");

    [Theory]
    [InlineData(1, 0)]
    [InlineData(2, 300)]
    public void A_quorum_falls_with_its_fewest_operators(int organisations, double millions)
    {
        const string Ronin = $"{Multisig}, signers: 9, threshold: 5, largestOrganisation: 4, keyCompromise: 0 /yr";
        Assert.EndsWith("(2 operators)", Analyse(Create(Ronin)).GetRoutes("it")[0].Needs, StringComparison.Ordinal);
        AssertStolen(millions, Ronin, $"{{at: 1h, shock: key-compromise, target: it, organisations: {organisations}}}");
    }

    [Theory]
    [InlineData("exhaustion", "6.46")]
    [InlineData("censorship", "none")]
    public void A_dispute_is_won_just_above_the_price_of_its_route(string name, string ratio)
    {
        const string Rollup = "optimistic-rollup, tvl: 2B USD, chain: chain, window: 8h, moves: 1, bond: 1B USD";
        string Attack(double? budget) => $"{{{Claim}, resourceRatio: {ratio}, budget: {budget:0} USD}}";
        var route = Analyse(Create(Rollup, Attack(1))).GetRoutes("it").Single(r => r.Name == name);
        var price = route.Capital ?? route.Cost;

        AssertStolen(0, Rollup, Attack(0.95 * price));
        AssertStolen(2000, Rollup, Attack(1.05 * price));
    }

    [Theory]
    [InlineData($"{Multisig}, {Limits}", 300e6)]
    [InlineData($"{Multisig}, {Limits}, council: owner", 23.5e6)]
    [InlineData($"optimistic-bridge, {Escrow}, {Limits}", 300e6)]
    [InlineData($"optimistic-bridge, {Escrow}, {Limits}, immutable: true", 0)]
    public void The_quorum_loss_allows_for_slow_detection_and_for_the_owner(string system, double expected) =>
        Assert.Equal(expected, Compute(Create(system), ExactFigure.QuorumLoss) ?? -1, 1.0);

    [Theory]
    [InlineData("false", false)]
    [InlineData("true", true)]
    public void An_unstated_owner_leaves_the_annual_loss_unknown(string immutable, bool isKnown)
    {
        var campaign = Create($"optimistic-rollup, tvl: 2B USD, chain: chain, immutable: {immutable}");
        Assert.Equal(isKnown, Compute(campaign, ExactFigure.AnnualLoss) is not null);
    }

    [Theory]
    [InlineData("multisig-bridge", 0.045, 0.12)]
    [InlineData("council-treasury", 0.01, null)]
    [InlineData("security-council", 0.01, null)]
    public void Only_bridge_signers_have_the_observed_rate_of_lost_quorums(string name, double rate, double? high)
    {
        var parameter = BuiltInComponents.Catalog.Components[name].Parameters.Single(p => p.Name == "commonCause");
        Assert.Equal((rate, high), (parameter.Default, parameter.Plausible?.High));
    }

    [Theory]
    [InlineData("multisig-bridge, signers: 5, threshold: 6", "threshold")]
    [InlineData("multisig-bridge, council: owner, immutable: true", "immutable")]
    [InlineData("optimistic-rollup, tvl: 2B USD, chain: chain, council: owner, immutable: true", "immutable")]
    [InlineData("council-treasury, bucketCapacity: 1M USD, bucketRate: 1 USD/s", "bucketCapacity")]
    public void Bad_input_gets_one_message(string system, string parameter) =>
        Assert.Contains(parameter, Assert.Single(Read(Write(system, "")).Sorted()).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("multisig-bridge", true)]
    [InlineData("multisig-bridge, council: owner", false)]
    public void Stealing_the_keys_of_a_council_that_owns_nothing_gives_a_warning(string system, bool warns)
    {
        var problems = Read($"{Write(system, Upgrade)}\nlimits: [it.stolen.p50 < 1M USD]");
        Assert.Equal(warns, problems.Warnings.Any(warning => warning.Code == "NO_EFFECT"));
    }

    [Theory]
    [InlineData("2m")]
    [InlineData("1h")]
    public void Simultaneous_thieves_share_one_bucket_at_any_tick(string tick)
    {
        const string Stress = $"{Bug}, {Keys}, {{at: 1h, shock: host-takeover, host: host}}";
        var campaign = Write($"{Multisig}, {Limits}, immutable: true, host: host", Stress, tick);
        Assert.Equal(22.5e6, CampaignRun.Means(campaign)("it.stolen"), 0.2e6);
    }

    private static DiagnosticBag Read(string text)
    {
        var problems = new DiagnosticBag();
        CampaignFile.Read(text, BuiltInComponents.Catalog, problems);
        return problems;
    }

    private static Campaign Stage(string system, string route)
    {
        var settings = route switch
        {
            "absent watchers" => ", watchers: 0, fraudRate: 100000 /yr",
            "forged proofs" => ", fraudulentBlockRate: 100000 /yr",
            _ => "",
        };
        var stress = route switch
        {
            "signers" => Keys,
            "bug" => Bug,
            "upgrade" => Upgrade,
            "nodes" => "{at: 1h, shock: host-takeover, host: host}",
            "reorg" => "{at: 1h, shock: chain-reorganisation, chain: chain, blocks: 2 blocks}",
            "forged proofs" => "{at: 1h, shock: cryptanalysis, prover: prover}",
            "source validators" => "{at: 1h, attack: validator-bribery, target: stake, budget: 1000B USD}",
            "exhaustion" => $"{{{Claim}, budget: 7k USD}}",
            "censorship" => $"{{{Claim}, resourceRatio: none}}",
            _ => "",
        };
        return Create(system + settings, stress);
    }

    private static void AssertStolen(double millions, string system, string stress) =>
        Assert.Equal(millions, CampaignRun.Means(Create(system, stress))("it.stolen") / 1e6, 0.01 * millions);

    private static ExactAnalysis Analyse(Campaign campaign) => new(new ScenarioPlan(campaign), []);

    private static double? Compute(Campaign campaign, string figure) =>
        Analyse(campaign).FindFigure("it", figure)?.Compute();

    private static Campaign Create(string system, string stress = "") => TestCampaigns.Parse(Write(system, stress));

    private static string Write(string system, string stress, string tick = "15m") => $$"""
        version: 1
        campaign: routes
        seed: 1
        paths: 64
        scenario:
          horizon: 12h
          tick: {{tick}}
          stressTick: {{tick}}
          instances:
            eth: {kind: gbm-market, spot: 2500 USD, volatility: 1 %/yr}
            chain: {kind: proof-of-stake-chain}
            host: {kind: shared-host, outageRate: 0 /yr}
            prover: {kind: prover-fleet, provers: 1500}
            stake: {kind: validator-stake, market: eth, securedValue: 200B USD}
            owner: {kind: security-council, missProbability: 100 %}
            it: {kind: {{system}}}
          stress: [{{stress}}]
        uncertainties: {}
        """;
}
