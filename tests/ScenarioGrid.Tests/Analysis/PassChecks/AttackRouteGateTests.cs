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

    [Theory]
    [InlineData(SoundOwner, Signers, Contained, true)]
    [InlineData(SoundOwner, Signers, Contained + ", " + Annual, false)]
    [InlineData(SoundOwner, "", Indirect, true)]
    [InlineData(SoundOwner, "", Indirect + ", " + Annual, false)]
    [InlineData(WeakOwner, "", "bridge.quorumLoss < 100M USD", true)]
    [InlineData(WeakOwner, Signers, Stolen, true)]
    [InlineData(WeakOwner, Signers, Contained + ", " + Annual, false)]
    [InlineData(WeakOwner, Signers, Contained + ", bridge.annualLoss > 1 USD", true)]
    [InlineData(WeakOwner, Signers, Contained + ", bridge.pricedLoss < 1B USD", true)]
    [InlineData(WeakOwner, Signers + ", " + Owner + "}", Stolen, true)]
    public void Only_a_ceiling_on_its_own_annual_loss_accepts_a_route_of_keys(
        string owner, string stress, string limits, bool isOpen)
    {
        var campaign = Create(owner, stress, limits + ", other.annualLoss < 1B USD");

        var assessment = AssumedChecks.Assess(new StepRig(campaign).Apply(PassCheckStep.HiddenLosses));

        Assert.Equal(isOpen ? StatusReason.LimitMissing : StatusReason.Checked, assessment.Reason);
        var reason = assessment.Findings.SingleOrDefault(finding => finding.Code == FindingCode.RouteNotLimited);
        Assert.Equal(isOpen ? "bridge.annualLoss" : null, reason?.Missing?.Figure);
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

        var paths = campaign.Limits
            .Select(limit => PathCountChecks.GetFewestPaths(campaign with { Limits = [limit] })).ToList();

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
