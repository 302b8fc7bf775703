using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>
/// The expected loss includes the losses from the scenario's attacks and shocks, without double counting.
/// </summary>
[Trait("Covers", "EveryKind")]
public class ExpectedLossScenarioTests
{
    private const string StolenKeys = "shock: key-compromise";
    private const string Bug = "shock: bug-exploit, target: victim";
    private const string Council = "council: {kind: security-council, upgradeDelay: 0s, missProbability: 1 %}";
    private const string Prover = "prover: {kind: prover-fleet, chain: chain, provers: 1500}";
    private const string Host = "host: {kind: shared-host}";
    private const string Takeover = "shock: host-takeover, host: host, for: 4h";
    private const string Bribery = "attack: validator-bribery, budget: 1000B USD";
    private const string Reorganisation = "shock: chain-reorganisation, chain: chain, blocks: 40 blocks";
    private const string Censorship = "attack: challenge-censorship, target: victim, budget: 10B USD, rational: false";
    private const string WeakStake = "stake: {kind: validator-stake, market: eth, securedValue: 200B USD, "
        + "attackRate: 0 /yr}";

    /// <summary>The victim's kind and settings, other instances, the stress, and the measure of the loss.</summary>
    private static readonly (string Victim, string Others, string Stress, string Loss)[] Incidents =
    [
        ("multisig-bridge, chain: chain, limit: none", "", $"{StolenKeys}, target: victim", "stolen"),
        ("multisig-bridge, chain: chain, host: host", Host, Takeover, "stolen"),
        ("multisig-bridge, chain: chain, confirmations: 2 blocks", "", Reorganisation, "reorgLoss"),
        ("optimistic-bridge, chain: chain, limit: none", "", Censorship, "stolen"),
        ("optimistic-bridge, chain: chain, host: host", Host, Takeover, "stolen"),
        ("light-client-bridge, chain: chain, stake: stake", WeakStake, $"{Bribery}, target: stake", "stolen"),
        ("light-client-bridge, chain: chain, stake: stake, council: council", $"{WeakStake}, {Council}",
            $"{StolenKeys}, target: council", "stolen"),
        ("liquidity-network-bridge, chain: chain, confirmations: 2 blocks", "", Reorganisation, "reorgLoss"),
        ("exchange-deposits, chain: chain, doubleSpends: 0 /yr", "", Reorganisation, "reorgLoss"),
        ("exchange-deposits, chain: mined, doubleSpends: 0 /yr, depositLimit: 1B USD",
            "mined: {kind: proof-of-work-chain, market: eth, rentableHash: 2}",
            "attack: double-spend, target: victim, budget: 1B USD", "stolen"),
        ("optimistic-rollup, tvl: 2B USD, chain: chain, window: 1h, moves: 1", "", Censorship, "stolen"),
        ("optimistic-rollup, tvl: 2B USD, chain: chain, council: council", Council, $"{StolenKeys}, target: council",
            "stolen"),
        ("validity-rollup, tvl: 2B USD, chain: chain, prover: prover, council: council", $"{Prover}, {Council}",
            $"{StolenKeys}, target: council", "stolen"),
        ("multisig-bridge, council: council", Council, $"{StolenKeys}, target: council", "stolen"),
        ("council-treasury, council: council", Council, $"{StolenKeys}, target: council", "stolen"),
        ("optimistic-bridge, chain: chain", "", Bug, "stolen"),
        ("validity-rollup, tvl: 2B USD, chain: chain, prover: prover", Prover, Bug, "stolen"),
        ("council-treasury, market: eth", "", $"{StolenKeys}, target: victim", "stolen"),
        ("validator-stake, market: eth, securedValue: 200B USD", "", $"{Bribery}, target: victim", "stolen"),
        ("restaking-network, stake: stake, restakedShare: 0.1 %, operatorFaults: 100 /yr", WeakStake,
            "shock: price-jump, market: eth, size: -10 %, fall: 40m, recovery: 24h", "stolen"),
    ];

    public static TheoryData<int> IncidentNumbers { get; } = [.. Enumerable.Range(0, Incidents.Length)];

    [Theory]
    [MemberData(nameof(IncidentNumbers))]
    public void The_expected_loss_includes_a_simulated_incident_once(int number)
    {
        var incident = Incidents[number];
        var means = Run(incident.Victim, incident.Others, incident.Stress, paths: 16);
        var simulated = means($"victim.{incident.Loss}");
        Assert.True(simulated > 1e5, $"{incident} lost only {simulated} USD");
        Assert.InRange(means("victim.expectedLoss") / simulated, 0.99, 1.05);
    }

    [Fact]
    public void Every_kind_with_an_expected_loss_is_tested_with_an_incident()
    {
        var kinds = BuiltInComponents.Catalog.Components.Values
            .Where(kind => kind.FindPort("expectedLoss") is not null);
        var tested = Incidents.Select(incident => incident.Victim.Split(',')[0]);
        Assert.Empty(kinds.Select(kind => kind.Name).Except(tested));
    }

    /// <summary>
    /// The expected loss already includes these thefts through their annual rate. Adding the simulated thefts would
    /// count them twice.
    /// </summary>
    [Theory]
    [Trait("Length", "Long")]
    [InlineData("multisig-bridge, chain: chain, commonCause: 100 /yr, launchRate: 100000 /yr, pauseTime: 0s, "
        + "limit: none", "")]
    [InlineData("multisig-bridge, chain: chain, host: host, limit: none",
        "host: {kind: shared-host, takeoverRate: 100 /yr, detectionTime: 4h, outageRate: 0 /yr}")]
    [InlineData("optimistic-bridge, chain: chain, watchers: 0, fraudRate: 100 /yr, limit: none", "")]
    [InlineData("multisig-bridge, bugRate: 100 /yr", "")]
    [InlineData("multisig-bridge, council: council", "council: {kind: security-council, commonCause: 100 /yr}")]
    [InlineData("optimistic-rollup, tvl: 2B USD, chain: chain, bugRate: 100 /yr", "")]
    public void A_random_theft_is_counted_only_at_its_rate(string victim, string others)
    {
        var means = Run(
            victim, others, "shock: price-jump, market: eth, size: -1 %, fall: 40m, recovery: 24h", paths: 1024);
        Assert.InRange(means("victim.expectedLoss") / means("victim.stolen"), 0.8, 1.25);
    }

    private static Func<string, double> Run(string victim, string others, string stress, int paths) =>
        CampaignRun.Means($$"""
        version: 1
        campaign: expected-loss
        seed: 9
        paths: {{paths}}
        scenario:
          horizon: 3d
          tick: 30m
          instances: {eth: {kind: gbm-market, spot: 2500 USD}, chain: {kind: proof-of-stake-chain, market: eth},
                      victim: {kind: {{victim}}}, {{others}}}
          stress:
            - {at: 2h, {{stress}}}
        """);
}
