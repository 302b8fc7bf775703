using ScenarioGrid.Analysis.Changes;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.PassChecks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Tests.Analysis.Refinement;

namespace ScenarioGrid.Tests.Analysis.PassChecks;

/// <summary>Tests of the rules that keep a staged theft from vouching for the other routes.</summary>
public sealed class AttackRouteGateTests
{
    private const string SoundOwner = "signers: 7, threshold: 4";
    private const string WeakOwner = "signers: 12, threshold: 2, keysPerOrganisation: 1, largestOrganisation: 1";
    private const string Signers = "{at: 1h, shock: key-compromise, target: bridge}";
    private const string Owner = "{name: coup, at: 1h, shock: key-compromise, target: owner";
    private const string Stolen = "bridge.stolen.p50 < 400M USD";
    private const string Annual = "bridge.annualLoss < 1B USD";
    private const string Contained = "bridge.stolen.p50 < 100M USD";
    private const string Indirect = "owner.keyCost.p50 < 1M USD";
    private const string Backed = "bridge.backing.p50 > 50 %";

    [Theory]
    [InlineData(SoundOwner, Signers, Contained, RunStatus.Pass)]
    [InlineData(WeakOwner, "", Contained, RunStatus.Conditional)]
    [InlineData(WeakOwner, "", "bridge.quorumLoss < 100M USD", RunStatus.Conditional)]
    [InlineData(WeakOwner, Signers, Contained, RunStatus.Conditional)]
    [InlineData(WeakOwner, Signers, Stolen, RunStatus.Pass)]
    [InlineData(WeakOwner, Signers, Contained + ", " + Annual, RunStatus.Pass)]
    [InlineData(WeakOwner, Signers, Contained + ", bridge.annualLoss > 1 USD", RunStatus.Conditional)]
    [InlineData(WeakOwner, Signers, Contained + ", other.annualLoss < 1B USD", RunStatus.Conditional)]
    [InlineData(SoundOwner, "", Backed, RunStatus.Pass)]
    [InlineData(WeakOwner, "", Backed, RunStatus.Conditional)]
    [InlineData(SoundOwner, Signers, Indirect, RunStatus.Pass)]
    [InlineData(WeakOwner, Signers, Indirect, RunStatus.Conditional)]
    [InlineData(WeakOwner, Signers + ", " + Owner + ", severity: 0}", Contained, RunStatus.Conditional)]
    [InlineData(WeakOwner, Signers + ", " + Owner + ", organisations: 1}", Contained, RunStatus.Conditional)]
    [InlineData(WeakOwner, Owner + ", organisations: 2}", Indirect, RunStatus.Pass)]
    public void A_frequent_and_large_route_must_be_staged_or_limited(
        string owner, string stress, string limits, RunStatus expected)
    {
        var state = new StepRig(Create(owner, stress, limits)).Apply(PassCheckStep.HiddenLosses);

        var assessment = AssumedChecks.Assess(state);

        Assert.Equal(expected, assessment.Status);
        var reason = assessment.Findings.SingleOrDefault(finding => finding.Code == FindingCode.RouteNotStaged);
        Assert.Equal(expected == RunStatus.Pass ? null : "bridge.upgrade", reason?.Subject);
    }

    [Theory]
    [InlineData("owner.threshold: 1", Stolen, UntestedReason.AnnualLoss)]
    [InlineData("bridge.threshold: 2", Stolen, UntestedReason.AnnualLoss)]
    [InlineData("owner.signers: 30", "owner.keyCost.p50 < 1M USD", UntestedReason.AnnualLoss)]
    [InlineData("owner.threshold: 1", Annual, null)]
    [InlineData("owner.threshold: 5", Stolen, null)]
    [InlineData("bridge.bucketCapacity: 40M USD", Stolen, null)]
    [InlineData("other.tvl: 200M USD", Annual, UntestedReason.AnnualLoss)]
    [InlineData("other.tvl: 200M USD", "other.quorumLoss < 1B USD", null)]
    public void A_change_that_raises_the_annual_loss_must_use_headroom(
        string change, string limits, UntestedReason? expected)
    {
        var campaign = Create(SoundOwner, Signers, limits, "presets: {proposal: {" + change + "}}");

        var check = Assert.Single(new StepRig(campaign).Apply(new ChangeEffectStep()).Evidence.ChangeChecks);

        Assert.Equal(expected, check.Untested.SingleOrDefault()?.Reason);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("{at: 1h, shock: bridge-run, bridge: bridge}", false)]
    [InlineData("{at: 1h, shock: key-compromise, target: other}", false)]
    [InlineData("{at: 1h, shock: bug-exploit, target: bridge}", true)]
    [InlineData(Owner + "}", true)]
    public void The_mean_expected_loss_is_bounded_like_a_theft_if_a_shock_can_add_to_it(string stress, bool isBounded)
    {
        var campaign = Create(SoundOwner, stress, "bridge.expectedLoss.mean < 1M USD, bridge.stolen.mean < 1M USD");

        var paths = campaign.Limits.Select(limit => PathCountChecks.GetFewestPaths(campaign, limit)).ToList();

        Assert.Equal(isBounded, paths[0] == paths[1]);
    }

    [Theory]
    [InlineData("base", true)]
    [InlineData("spare", false)]
    public void A_continuation_waits_for_a_victim_that_a_shock_reaches_through_another(string target, bool waits)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: indirect
            paths: 8
            scenario:
              horizon: 4h
              tick: 20m
              instances:
                base: {kind: proof-of-stake-chain}
                spare: {kind: proof-of-stake-chain}
                rollup: {kind: optimistic-rollup, chain: base, window: 1h}
                bridge: {kind: multisig-bridge, chain: rollup, detectionTime: 60d}
              stress: [{at: 1h, shock: chain-reorganisation, chain: {{target}} }]
            limits: [bridge.stolen.p50 < 1M USD]
            """);

        var continuation = Continuation.Create(campaign, new CaseRequest([], campaign.Paths));

        Assert.Equal(waits, continuation.Horizon > 60 * TimeSpan.SecondsPerDay);
    }

    private static Campaign Create(string owner, string stress, string limits, string rest = "") =>
        TestCampaigns.Parse($$"""
            version: 1
            campaign: routes
            paths: 16
            scenario:
              horizon: 4h
              tick: 20m
              stressTick: 20m
              instances:
                owner: {kind: security-council, {{owner}} }
                bridge: {kind: multisig-bridge, council: owner, tvl: 300M USD, detectionTime: 30m,
                         limit: token-bucket, bucketCapacity: 20M USD, bucketRate: 500 USD/s}
                other: {kind: multisig-bridge, tvl: 100M USD, detectionTime: 30m}
              stress: [{{stress}}]
            limits: [{{limits}}]
            {{rest}}
            """);
}
