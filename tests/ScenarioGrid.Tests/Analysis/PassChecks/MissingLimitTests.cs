using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Analysis.PassChecks;

/// <summary>Tests that every loss needs a limit, and that one edit settles an open result.</summary>
public sealed class MissingLimitTests
{
    private const string Keys = "{name: keys, at: 1h, shock: key-compromise, target: bridge}";
    private const string Wait = "bridge.keyCost.p50 < 1M USD";
    private const string Accepted = ", bridge.annualLoss < 10B USD";

    [Fact]
    public async Task Pasting_the_missing_limits_settles_a_theft_and_its_routes()
    {
        var open = await AssessAsync(CreateBridge(Keys, Wait));
        var missing = ListMissing(open);

        var settled = await AssessAsync(CreateBridge(Keys, string.Join(", ", [Wait, .. missing])));

        Assert.Equal(StatusReason.LimitMissing, open.Reason);
        Assert.Equal(["bridge.stolen.p95", "bridge.annualLoss"], missing.Select(limit => limit.Figure));
        Assert.Equal(RunStatus.Pass, settled.Status);
    }

    [Theory]
    [InlineData("{at: 1h, shock: key-compromise, target: owner}", true)]
    [InlineData("{at: 1h, shock: key-compromise, target: owner, organisations: 1}", false)]
    public async Task A_staged_theft_after_the_horizon_needs_a_limit(string stress, bool succeeds)
    {
        // The upgrade takes effect 13 hours into a scenario of 8 hours, and takes the whole 300M USD.
        var assessment = await AssessAsync(CreateBridge(stress, Wait + Accepted, "upgradeDelay: 12h"));

        var theft = assessment.Findings.SingleOrDefault(finding => finding.Code == FindingCode.LossNotLimited);

        Assert.Equal(succeeds ? StatusReason.LimitMissing : StatusReason.Checked, assessment.Reason);
        Assert.Equal(succeeds ? 300 : 0, (theft?.GetFigure("value") ?? 0) / 1e6, tolerance: 15);
    }

    [Fact]
    public async Task Random_thefts_in_a_long_wait_need_no_limit()
    {
        // A fifth of the paths lose their keys in the years for which an unnoticed theft could go on.
        const string Stress = "{at: 1h, shock: key-compromise, target: bridge, organisations: 1}";

        var text = CreateBridge(Stress, Wait + Accepted).Replace("detectionTime: 30m", "detectionTime: 300d");

        Assert.Empty(ListMissing(await AssessAsync(text)));
    }

    [Theory]
    [InlineData("bridge.stolen.p25 < 400M USD", StatusReason.LimitMissing)]
    [InlineData("bridge.stolen.sd < 400M USD", StatusReason.LimitMissing)]
    [InlineData("bridge.stolen.p50 < 400M USD", StatusReason.Checked)]
    public async Task A_limit_that_ignores_most_paths_covers_no_loss(string limit, StatusReason expected) =>
        Assert.Equal(expected, (await AssessAsync(CreateBridge(Keys, limit + Accepted))).Reason);

    [Theory]
    [InlineData(2, StatusReason.Checked)]
    [InlineData(9, StatusReason.LimitMissing)]
    public async Task A_theft_under_a_listed_assumption_needs_a_limit(int organisations, StatusReason expected)
    {
        var text = $$"""
            version: 1
            campaign: keys
            paths: 80
            scenario:
              horizon: 8h
              tick: 20m
              stressTick: 20m
              instances: {bridge: {kind: multisig-bridge, tvl: 300M USD, signers: 9, threshold: 6} }
              stress: [{name: keys, at: 1h, shock: key-compromise, target: bridge, organisations: 1}]
            assumptions: {keys.organisations: [{{organisations}}]}
            limits: [bridge.runningCost.p90 < 1M USD{{Accepted}}]
            """;

        Assert.Equal(expected, (await AssessAsync(text)).Reason);
    }

    [Theory]
    [InlineData("unpaidLoss.p95 < 100k USD", true)]
    [InlineData("badDebt.p95 < 400M USD", false)]
    public async Task A_limit_on_one_part_of_a_loss_leaves_the_other_parts_open(string limit, bool isOpen)
    {
        // Deleveraging passes all the bad debt on to traders, so none stays unpaid.
        var text = $$"""
            version: 1
            campaign: crash
            paths: 80
            scenario:
              horizon: 1h
              tick: 1m
              stressTick: 1m
              instances:
                token: {kind: gbm-market, spot: 1 USD}
                pool: {kind: constant-product-venue, market: token, liquidity: 20M USD}
                feed: {kind: push-feed, market: token}
                perps: {kind: perpetual-margin, oracle: feed, router: pool, openInterest: 500M USD, cohorts: 4}
              stress: [{at: 10m, shock: price-jump, market: token, size: -80 %}]
            limits: [perps.{{limit}}]
            """;

        var missing = ListMissing(await AssessAsync(text)).Select(line => line.Figure);

        Assert.Equal(isOpen, missing.Contains("perps.adlLoss.p95"));
    }

    [Theory]
    [InlineData("90 %", true)]
    [InlineData("0 %", false)]
    public async Task A_shortfall_needs_a_limit_before_it_is_detected(string share, bool isOpen)
    {
        var text = $$"""
            version: 1
            campaign: custody
            paths: 80
            scenario:
              horizon: 30d
              tick: 1d
              instances:
                eth: {kind: gbm-market}
                bank: {kind: custodian, market: eth, proofInterval: 300d, misappropriatedShare: {{share}},
                       leakRate: 0 /yr}
            limits: [bank.runningCost.p95 < 10M USD]
            """;

        var missing = ListMissing(await AssessAsync(text)).Select(line => line.Figure);

        Assert.Equal(isOpen, missing.Contains("bank.reserveShortfall.p95"));
    }

    [Theory]
    [InlineData(Wait, StatusReason.LimitMissing)]
    [InlineData("bridge.stolen.p50 < 1M USD", StatusReason.LowersRisk)]
    public async Task A_proposal_lowers_the_risk_only_if_its_losses_have_limits(string limit, StatusReason expected)
    {
        var text = CreateBridge(Keys, $"bridge.quorumLoss < 1M USD, {limit}")
            + "\npresets: {proposal: {bridge.bucketCapacity: 15M USD}}";

        Assert.Equal(expected, (await AssessAsync(text)).Reason);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_row_compares_both_configurations_under_the_varied_assumptions()
    {
        var result = await RunAsync(TestCampaigns.ReadCase("penalty-screen"));

        var outcome = new RunOutcome(
            result.Campaign, result.Grid, result.Results, result.Frontier, result.Assessment, new("", "", "", "", ""));
        var row = new SummaryScreen(new ReportData(outcome with { Evidence = result.Evidence }).Summarise()).Rows
            .Single(candidate => candidate.Reported.Source == ReadingSource.Assumptions);

        // A larger penalty gives buyers a larger discount, so today's terms lose more when the venue refills slowly.
        Assert.All(row.Readings, reading => Assert.Equal(ReadingSource.Assumptions, reading.Source));
        Assert.True(row.Today!.Value > row.Reported.Value, $"{row.Today.Value} against {row.Reported.Value}");
    }

    private static List<MissingLimit> ListMissing(RunAssessment assessment) =>
        [.. assessment.Findings.Select(finding => finding.Missing).OfType<MissingLimit>()];

    private static async Task<RunAssessment> AssessAsync(string text) => (await RunAsync(text)).Assessment;

    private static Task<CampaignResult> RunAsync(string text) =>
        CampaignRunner.RunAsync(TestCampaigns.Parse(text), new CampaignRunOptions { Workers = 1 });

    private static string CreateBridge(string stress, string limits, string owner = "upgradeDelay: 0s") => $$"""
        version: 1
        campaign: missing
        paths: 96
        scenario:
          horizon: 8h
          tick: 20m
          stressTick: 20m
          instances:
            owner: {kind: security-council, signers: 7, threshold: 4, {{owner}} }
            bridge: {kind: multisig-bridge, council: owner, tvl: 300M USD, detectionTime: 30m, pauseTime: none,
                     limit: token-bucket, bucketCapacity: 20M USD, bucketRate: 500 USD/s}
          stress: [{{stress}}]
        limits: [{{limits}}]
        """;
}
