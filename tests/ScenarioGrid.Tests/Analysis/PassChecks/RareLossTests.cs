using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.PassChecks;

/// <summary>Tests that a large loss on few paths needs a limit, and that the offered limit settles it.</summary>
/// <remarks>
/// With 90 jumps a year, the price falls by 63 % on 1 - exp(-90 * 3 / 8760) = 3 % of the paths. About 7M of the debt of
/// 20M USD is then lost, so VaR 95 is zero and ES 95 is about 4M USD.
/// </remarks>
[Trait("Length", "Long")]
public sealed class RareLossTests
{
    private const string Liquidations = "l.liquidated.p95 < 25M USD";
    private const string Tight = "l.badDebt.p95 < 500k USD";
    private const string Varied = "uncertainties: {fall.size: [-5 %, -10 %]}\nassumptions: {l.debt: [30M USD]}";

    [Theory]
    [Trait("Run", "Nightly")]
    [InlineData(Liquidations, 512, 90, "", "l.badDebt.p99")]
    [InlineData(Tight, 512, 90, "", "l.badDebt.p99")]
    [InlineData(Tight, 256, 40, "", "l.badDebt.mean")]
    [InlineData(Liquidations, 1024, 10, "", "l.badDebt.mean")]
    [InlineData("l.shortfallShare.p95 < 2 %", 512, 90, "", "l.badDebt.p99")]
    [InlineData("l.badDebt.p50 < 500k USD", 256, 800, "", "l.badDebt.mean")]
    [InlineData("l.liquidated.p50 < 50M USD", 512, 90, Varied, "l.badDebt.p99")]
    public async Task A_rare_loss_is_open_until_the_offered_limit_is_pasted(
        string limit, int paths, int jumps, string further, string expected)
    {
        var open = await AssessAsync(CreateLender(limit, paths, jumps, further));
        var missing = Assert.Single(ListMissing(open));

        var settled = await AssessAsync(CreateLender($"{limit}, {missing}", paths, jumps, further));

        Assert.Equal((StatusReason.LimitMissing, expected), (open.Reason, missing.Figure));
        Assert.Equal(StatusReason.Checked, settled.Reason);
    }

    [Fact]
    public async Task The_finding_gives_the_loss_on_the_worst_paths()
    {
        var assessment = await AssessAsync(CreateLender(Tight, paths: 512, jumps: 90));

        var finding = Assert.Single(assessment.Findings, found => found.Code == FindingCode.LossNotLimited);
        Assert.InRange(finding.Figures["value"], 6e6, 10e6);
    }

    [Theory]
    [InlineData(Liquidations, 0)]
    [InlineData(Tight, 0)]
    [InlineData("l.badDebt.p95 < 3M USD", 90)]
    [InlineData(Tight + ", l.badDebt.mean < 1M USD", 90)]
    public async Task A_campaign_whose_limits_reach_its_tail_needs_no_further_line(string limits, int jumps) =>
        Assert.Equal(StatusReason.Checked, (await AssessAsync(CreateLender(limits, paths: 1024, jumps))).Reason);

    [Theory]
    [InlineData("", StatusReason.Checked)]
    [InlineData("{at: 1d, wait: 1500d, shock: key-compromise, target: bridge}", StatusReason.LimitMissing)]
    public async Task An_annual_loss_accepts_random_thefts_but_not_a_rare_staged_one(
        string stress, StatusReason expected)
    {
        var rate = stress.Length > 0 ? "0" : "0.3";
        var text = $$"""
            version: 1
            campaign: bridge
            paths: 512
            scenario:
              horizon: 30d
              tick: 6h
              stressTick: 6h
              instances:
                bridge: {kind: multisig-bridge, tvl: 60M USD, immutable: true, limit: none, bugRate: {{rate}} /yr}
              stress: [{{stress}}]
            limits: [bridge.stolen.p95 < 1M USD, bridge.annualLoss < 1B USD]
            """;

        var result = await CampaignRunner.RunAsync(TestCampaigns.Parse(text), new CampaignRunOptions { Workers = 1 });

        Assert.InRange(result.GetEstimate(0, "bridge.stolen.es99").Value, 30e6, 70e6);
        Assert.Equal(expected, result.Assessment.Reason);
    }

    private static List<MissingLimit> ListMissing(RunAssessment assessment) =>
        [.. assessment.Findings.Select(finding => finding.Missing).OfType<MissingLimit>()];

    private static async Task<RunAssessment> AssessAsync(string text) =>
        (await CampaignRunner.RunAsync(TestCampaigns.Parse(text), new CampaignRunOptions { Workers = 1 })).Assessment;

    private static string CreateLender(string limits, int paths, int jumps, string further = "") => $$"""
        version: 1
        campaign: rare
        paths: {{paths}}
        scenario:
          horizon: 3h
          tick: 5m
          stressTick: 5m
          instances:
            eth: {kind: merton-jump-market, spot: 2000 USD, jumpIntensity: {{jumps}} /yr, jumpMean: -1,
                  jumpVolatility: 0.01}
            feed: {kind: push-feed, market: eth}
            pool: {kind: constant-product-venue, market: eth, liquidity: 200M USD}
            l: {kind: cdp-lending, oracle: feed, router: pool, debt: 20M USD, initialUtilisation: 20 %, cohorts: 4}
          stress: [{name: fall, at: 1h, shock: price-jump, market: eth, size: -5 %}]
        {{further}}
        limits: [{{limits}}]
        """;
}
