using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Analysis.PassChecks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Tests.Analysis.Refinement;

namespace ScenarioGrid.Tests.Analysis.PassChecks;

/// <summary>
/// Tests that a limit on a slot is checked like a limit on the instance that the sweep puts in the slot, whichever
/// instance the scenario declares there.
/// </summary>
public sealed class SlotLimitTests
{
    [Theory]
    [InlineData("thin", "thin", RunStatus.NotTested), InlineData("rich", "thin", RunStatus.NotTested)]
    [InlineData("rich", "rich", RunStatus.Pass), InlineData("thin", "rich", RunStatus.Pass)]
    public void The_fund_of_the_chosen_lender_must_not_run_out(string declared, string chosen, RunStatus expected) =>
        Assert.Equal(expected, GetStatus(CreateLenders(declared, chosen, "")));

    [Theory]
    [InlineData("thin", RunStatus.Pass), InlineData("rich", RunStatus.NotTested)]
    public void A_limit_on_the_remainder_covers_only_the_chosen_lender(string chosen, RunStatus expected)
    {
        const string Limits = "thin.insuranceDraw.p50 < 10B USD, pricer.exchange.badDebt.max < 10B USD";

        Assert.Equal(expected, GetStatus(CreateLenders(declared: "thin", chosen, Limits)));
    }

    [Fact]
    public void A_client_that_is_not_chosen_remains_in_the_system() =>
        Assert.Empty(UnusedAlternatives.Find(new ScenarioPlan(CreateLenders("thin", "thin, rich", "")), cell: 0));

    [Theory]
    [InlineData("attacked", "attacked", RunStatus.Pass), InlineData("spare", "attacked", RunStatus.Pass)]
    [InlineData("spare", "spare", RunStatus.Conditional), InlineData("attacked", "spare", RunStatus.Conditional)]
    public void Only_the_chosen_bridge_is_shown_to_bear_a_theft(string declared, string chosen, RunStatus expected)
    {
        // The shock takes too few keys for a theft, so only a limit can show that one would be tolerated.
        const string Shock = "shock: key-compromise, organisations: 1";

        Assert.Equal(expected, GetStatus(CreateBridges(declared, chosen, Shock, "stolen.p50 < 1B USD")));
    }

    [Theory]
    [InlineData("attacked", "attacked", true), InlineData("spare", "attacked", true)]
    [InlineData("spare", "spare", false), InlineData("attacked", "spare", false)]
    public void A_continuation_waits_for_the_pause_of_the_chosen_bridge(string declared, string chosen, bool waits)
    {
        var campaign = CreateBridges(declared, chosen, "shock: key-compromise", "delayMax.p50 < 100d");
        var settings = new ScenarioPlan(campaign).Cells.Settings(0);

        var continuation = Continuation.Create(campaign, new CaseRequest(settings, campaign.Paths));

        Assert.Equal(waits, continuation.Horizon > 60 * TimeSpan.SecondsPerDay);
    }

    private static RunStatus GetStatus(Campaign campaign) =>
        AssumedChecks.Assess(new StepRig(campaign).Apply(PassCheckStep.HiddenLosses)).Status;

    private static Campaign CreateLenders(string declared, string chosen, string limits) => TestCampaigns.Parse($$"""
        version: 1
        campaign: lenders
        paths: 16
        scenario:
          horizon: 4h
          tick: 10m
          stressTick: 10m
          instances:
            eth: {kind: gbm-market}
            pool: {kind: constant-product-venue, market: eth, liquidity: 5B USD}
            feed: {kind: push-feed, market: eth}
            thin: {kind: cdp-lending, oracle: feed, router: pool, debt: 50M USD, initialInsuranceFund: 10k USD}
            rich: {kind: cdp-lending, oracle: feed, router: pool, debt: 50M USD, initialInsuranceFund: 100M USD}
            pricer: {kind: on-chain-pricer, exchange: {{declared}} }
          stress: [{at: 30m, shock: price-jump, market: eth, size: -70 %}]
        uncertainties: {}
        sweep: {pricer.exchange: [{{chosen}}]}
        limits: [{{(limits == "" ? "pricer.exchange.insuranceDraw.p50 < 10B USD" : limits)}}]
        """);

    private static Campaign CreateBridges(string declared, string chosen, string shock, string limit) =>
        TestCampaigns.Parse($$"""
            version: 1
            campaign: bridges
            paths: 16
            scenario:
              horizon: 4h
              tick: 20m
              stressTick: 20m
              instances:
                attacked: {kind: multisig-bridge, tvl: 300M USD, detectionTime: 30m, pauseTime: 60d, bugRate: 1 /yr}
                spare: {kind: multisig-bridge, tvl: 300M USD, detectionTime: 30m}
                token: {kind: peg-market, bridge: {{declared}} }
              stress: [{at: 1h, target: attacked, {{shock}} }]
            uncertainties: {}
            sweep: {token.bridge: [{{chosen}}]}
            limits: [token.bridge.{{limit}}]
            """);
}
