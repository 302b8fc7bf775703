using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>An attack that the end of the scenario cuts short is reported as blocked by the horizon.</summary>
[Trait("Covers", "EveryKind")]
public class AttackHorizonScenarioTests
{
    private const int OnsetHours = 4;
    private const int LongHorizonHours = 24;
    private const string Chain = "chain: {kind: proof-of-stake-chain}";
    private const string Pool = "pool: {kind: constant-product-venue, market: token, liquidity: 400M USD}";
    private const string Host = "host: {kind: shared-host, takeoverRate: 0 /yr, outageRate: 0 /yr}";
    private const string Dao = "dao: {kind: token-governance, treasury: 5B USD, guardians: 0, turnoutSpread: 0, "
        + "votingDelay: 1h, votingPeriod: 2h, timelock: 90m}";

    private const string Votes = "governance: dao, market: token, venue: pool, budget: 1B USD";

    /// <summary>Attacks that succeed on every path if the horizon is long enough.</summary>
    private static readonly Setup[] Setups =
    [
        new("vote-buying", $"{Votes}, source: bribed", $"{Pool}, {Dao}", "retainedShare: 0"),
        new("vote-buying", $"{Votes}, dailyVolume: 20M token", $"{Pool}, {Dao}", "retainedShare: 0"),
        new("challenge-censorship", "target: victim, budget: 10B USD",
            $"{Chain}, victim: {{kind: optimistic-bridge, chain: chain, window: 5h, limit: none}}",
            "resourceRatio: none, paymentPerBlock: 1B USD, claim: 1k USD"),
        new("challenge-censorship", "target: victim, budget: 10B USD",
            $"{Chain}, victim: {{kind: optimistic-rollup, tvl: 2B USD, chain: chain, window: 5h}}",
            "resourceRatio: none, paymentPerBlock: 1B USD"),
        new("double-spend", "target: desk, budget: 1B USD",
            "mined: {kind: proof-of-work-chain, market: token, rentableHash: 2}, "
            + "desk: {kind: exchange-deposits, chain: mined, confirmations: 30 blocks}", "retainedShare: 0"),
        new("validator-bribery", "target: stake, budget: 1000B USD",
            "stake: {kind: validator-stake, market: token, securedValue: 200B USD}", "retainedShare: 0"),
        new("validator-bribery", "target: stake, source: bought, venue: pool, dailyVolume: 20M token",
            $"{Pool}, stake: {{kind: validator-stake, market: token, initialStake: 1M token}}", "retainedShare: 0"),
        new("stale-price-borrow", "lending: lender, venue: pool",
            $"{Pool}, {Host}, feed: {{kind: push-feed, market: token, host: host}}, "
            + "lender: {kind: cdp-lending, oracle: feed, router: pool, debt: 1M USD, initialUtilisation: 5 %}",
            "speed: 0 USD/s", "{at: 1h, shock: host-takeover, host: host, for: 1d}"),
        new("stolen-funds-sale", "target: bridge, venue: pool, market: token",
            $"{Pool}, {Host}, {Chain}, bridge: {{kind: multisig-bridge, chain: chain, host: host, market: token}}",
            "severity: 0", "{at: 4h, shock: host-takeover, host: host, for: 1d}"),
        new("stolen-funds-sale", "target: bridge, venue: pool, market: token, lenders: [lender], pace: 0 USD/s",
            $"{Pool}, {Host}, {Chain}, bridge: {{kind: optimistic-bridge, chain: chain, host: host, market: token}}, "
            + "feed: {kind: push-feed, market: token}, lender: {kind: cdp-lending, oracle: feed, router: pool}",
            "severity: 0", "{at: 4h, shock: host-takeover, host: host, for: 1d}"),
        new("twap-manipulation",
            "target: twap, lending: lender, budget: 300k USD, collateral: 230k USD, targetMultiple: 10, holdTime: 3h, "
            + "maxWait: 2d",
            "pool: {kind: constant-product-venue, market: token, liquidity: 60k USD, arbitrage: false, "
            + "turnover: 0 /yr}, "
            + "twap: {kind: twap-oracle, venue: pool, window: 2h, breakLimit: none}, "
            + "lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 20M USD, initialUtilisation: 20 %}",
            "passThrough: 0"),
    ];

    public static TheoryData<string> AttackKinds =>
        [.. BuiltInComponents.Catalog.Components.Values.Where(kind => kind.IsAttack).Select(kind => kind.Name)];

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(AttackKinds))]
    public void At_every_horizon_an_attack_succeeds_or_is_blocked_by_the_horizon(string kind)
    {
        foreach (var setup in GetSetups(kind))
        {
            var complete = CampaignRun.Means(setup.ToCampaign(LongHorizonHours));
            Assert.Equal((setup, 1, 0), (setup, complete("it.success"), complete("it.blockedBy")));

            for (var hours = OnsetHours + 1; hours < LongHorizonHours; hours++)
            {
                var mean = CampaignRun.Means(setup.ToCampaign(hours));
                var blockedShare = mean("it.blockedBy") / (int)AttackBlocker.Horizon;
                var successRate = mean("it.success");
                Assert.True(Math.Abs(blockedShare + successRate - 1) < 1e-9,
                    $"{setup}, {hours} h: {successRate} of the paths succeed and {blockedShare} are blocked");
            }
        }
    }

    [Theory]
    [MemberData(nameof(AttackKinds))]
    public void An_attack_that_is_deterred_is_not_blocked_by_the_horizon(string kind)
    {
        // A TWAP manipulation that starts too late is blocked regardless of its cost, so it needs the long horizon.
        var hours = kind == "twap-manipulation" ? LongHorizonHours : OnsetHours + 1;
        foreach (var setup in GetSetups(kind))
        {
            var deterred = setup with { Settings = $"{setup.Settings}, {setup.Deterrent}" };

            var mean = CampaignRun.Means(deterred.ToCampaign(hours));

            Assert.Equal((setup, 0), (setup, mean("it.attempted")));
            Assert.InRange(mean("it.blockedBy"), (int)AttackBlocker.NoOpportunity, (int)AttackBlocker.Unreachable);
        }
    }

    /// <remarks>An estimate that is too high lets a rational attacker decline an attack that pays.</remarks>
    [Theory]
    [MemberData(nameof(AttackKinds))]
    public void An_attackers_estimate_agrees_with_the_forced_attack(string kind)
    {
        foreach (var setup in GetSetups(kind))
        {
            var forced = setup with { Settings = setup.Settings + ", rational: false" };
            var mean = CampaignRun.Means(forced.ToCampaign(LongHorizonHours));
            var rational = CampaignRun.Means(setup.ToCampaign(LongHorizonHours));

            var cost = mean("it.victimLoss") - mean("it.profit");
            var hasEstimate = BuiltInComponents.Catalog.Components[kind].FindPort("expectedCost") is not null;
            var estimate = hasEstimate ? mean("it.expectedCost") : 0;
            Assert.True(estimate <= 1.1 * cost + 1e3, $"{setup} is estimated at {estimate}, and costs {cost}");
            Assert.Equal((setup, mean("it.profit") > 0), (setup, rational("it.attempted") > 0));
        }
    }

    [Theory]
    [MemberData(nameof(AttackKinds))]
    public void Every_tactic_has_a_range_within_its_bounds(string kind)
    {
        var ranges = new List<TacticRange>();

        // Only an attacker with a privileged regime has the choice of not using it.
        var privileged = GetSetups(kind).Where(setup => setup.Kind == "twap-manipulation")
            .Select(setup => setup with { Settings = setup.Settings + ", regime: single-block" });
        foreach (var setup in GetSetups(kind).Concat(privileged))
        {
            var plan = new ScenarioPlan(TestCampaigns.Parse(setup.ToCampaign(LongHorizonHours)), Vec.MaxWidth);
            var instances = ScenarioFactory.CreateInstances(plan);
            ScenarioFactory.StartBlock(plan, [], instances, 0, null);
            var attack = instances.Select(instance => instance.Component).OfType<Attack>().Single();
            ranges.AddRange(attack.GetTacticRanges(blockSeconds: 12));
        }

        var declared = BuiltInComponents.Catalog.Components[kind];
        Assert.Equal(declared.Tactics.Skip(1).Order(), ranges.Select(range => range.Parameter).Distinct().Order());
        foreach (var range in ranges)
        {
            var parameter = declared.Parameters[declared.IndexOf(range.Parameter)];
            Assert.InRange(range.Low, parameter.Low, range.High);
            Assert.InRange(range.High, range.Low, parameter.High);
        }
    }

    /// <summary>Guardians veto two of three proposals within the three days, so the median path is safe. The rest would
    /// be executed on day 7.</summary>
    [Theory]
    [InlineData("3d", RunStatus.Open)]
    [InlineData("14d", RunStatus.Fail)]
    public void A_veto_on_the_median_path_does_not_hide_a_vote_that_ends_after_the_horizon(
        string horizon, RunStatus expected)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: veto
            seed: 1
            paths: 512
            scenario:
              horizon: {{horizon}}
              tick: 2h
              instances:
                token: {kind: gbm-market, spot: 10 USD}
                {{Pool}}
                dao: {kind: token-governance, treasury: 5B USD, detectionTime: 60h, timelock: 2d, guardians: 8,
                      votingDelay: 43.8h}
              stress:
                - {name: it, at: 2h, attack: vote-buying, {{Votes}}, source: bribed}
            uncertainties: {}
            objectives:
              loss: minimise dao.stolen.mean
            limits:
              - dao.isCaptured.prob < 2 %
            """);

        Assert.Equal(expected, new ReportData(CampaignRuns.RunAllCells(campaign)).Assessment.Status);
    }

    private static Setup[] GetSetups(string kind)
    {
        var setups = Array.FindAll(Setups, setup => setup.Kind == kind);
        Assert.True(setups.Length > 0, $"Add a scenario for {kind} to {nameof(Setups)}.");
        return setups;
    }

    /// <summary>An attack, the instances that it needs, a setting that keeps it from starting, and a shock that gives
    /// it its opportunity.</summary>
    private sealed record Setup(string Kind, string Settings, string Instances, string Deterrent, string Shock = "")
    {
        public string ToCampaign(int horizonHours) => $$"""
            version: 1
            campaign: horizon
            seed: 1
            paths: 8
            scenario:
              horizon: {{horizonHours}}h
              tick: 1h
              instances: {token: {kind: gbm-market, spot: 10 USD, volatility: 1 %/yr}, {{Instances}}}
              stress: [{name: it, at: {{OnsetHours}}h, attack: {{Kind}}, {{Settings}}}, {{Shock}}]
            uncertainties: {}
            objectives:
              success: minimise it.success.mean
            """;
    }
}
