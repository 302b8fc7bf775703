using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Assessment;

/// <summary>Tests of the suggestion for a coarse sweep.</summary>
/// <remarks>A thief takes the bucket and one hour of its refill, so a bucket below 14.5M USD meets the limit.</remarks>
public class SweepGapTests
{
    private const string Bridge = """
        version: 1
        campaign: coarse
        paths: 8
        scenario:
          horizon: 1h
          tick: 10m
          instances:
            bridge: {kind: multisig-bridge, tvl: 60M USD, immutable: true, limit: token-bucket, bucketRate: 24M USD/d,
              detectionTime: 0s, responseTime: 1h}
        costs: {lost-income: 1M USD - 3 % * bridge.bucketCapacity - 10k USD * bridge.threshold}
        limits: [bridge.quorumLoss < 15.5M USD, bridge.threshold < 14.5, bridge.annualLoss < 10B USD]

        """;

    [Fact]
    public async Task A_coarse_sweep_suggests_the_best_round_values_within_the_limits()
    {
        var finding = await SuggestAsync(
            "sweep: {bridge.bucketCapacity: [30M USD, 5M USD], bridge.threshold: [12, 17]}");

        // The cost falls from 730k to 440k USD.
        Assert.Equal(14e6, finding!.Figures["bridge.bucketCapacity"]);
        Assert.Equal(14, finding.Figures["bridge.threshold"]);
        Assert.Equal(290.0 / 730, finding.Figures["gain"], tolerance: 1e-9);
    }

    [Fact]
    public async Task Many_parameters_are_sampled()
    {
        var finding = await SuggestAsync("""
            sweep: {bridge.bucketCapacity: [5M USD, 30M USD], bridge.threshold: [12, 17],
              bridge.tvl: [60M USD, 200M USD], bridge.inflow: [1M USD/d, 9M USD/d]}
            """);

        Assert.Equal(14e6, finding!.Figures["bridge.bucketCapacity"]);
    }

    [Theory]
    [InlineData("sweep: {bridge.bucketCapacity: [13M USD, 30M USD]}")]
    [InlineData("sweep: {bridge.bucketCapacity: [5M USD, 30M USD]}\npresets: {a: {bridge.bucketCapacity: 14M USD}}")]
    public async Task A_gain_below_a_tenth_is_not_suggested(string sweep) => Assert.Null(await SuggestAsync(sweep));

    private static async Task<Finding?> SuggestAsync(string sweep)
    {
        var campaign = TestCampaigns.Parse(Bridge + sweep);
        var assessment = (await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1 })).Assessment;
        Assert.Equal(RunStatus.Pass, assessment.Status);
        return assessment.Findings.SingleOrDefault(finding => finding.Code == FindingCode.CoarseSweep);
    }
}
