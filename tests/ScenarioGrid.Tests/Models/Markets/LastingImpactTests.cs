using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Models.Markets;

public class LastingImpactTests
{
    private const string LongTail = "gbm-market, volatility: 0 %/yr, assetClass: long-tail";
    private const string Pool = "constant-product-venue, liquidity: 40M USD";

    [Theory]
    [InlineData("long-tail", RunStatus.Fail, 5e6, 20e6)]
    [InlineData("major", RunStatus.Pass, 0, 2e5)]
    public void A_small_pool_absorbs_a_large_book_only_if_the_token_has_an_outside_market(
        string assetClass, RunStatus status, double low, double high)
    {
        var campaign = TestCampaigns.Parse(TestCampaigns.ReadCase("illiquid-token").Replace("long-tail", assetClass));

        var data = new ReportData(CampaignRuns.RunAllCells(campaign with { StressCases = StressCaseSet.None }));

        Assert.Equal(status, data.Assessment.Status);
        Assert.InRange(data.GetValue(0, "lending.badDebt", "p99")!.Value, low, high);
    }

    [Theory]
    [InlineData("171M", 0.91, 0.945)]
    [InlineData("423M", 0.965, 0.98)]
    public void Liquidations_move_a_peg(string depth, double low, double high)
    {
        var campaign = TestCampaigns.Parse(TestCampaigns.ReadCase("pegged-token").Replace("171M", depth));

        Assert.InRange(CampaignRuns.RunMeans(campaign)("token.pegRatio"), low, high);
    }

    [Theory]
    [InlineData(Pool, "depth")]
    [InlineData("weighted-venue", "depth100")]
    [InlineData("concentrated-liquidity-venue", "depth100")]
    [InlineData("order-book-venue", "depth100")]
    [InlineData("hybrid-venue", "depth100")]
    [InlineData("aggregator-venue, depthPower: 1", "depth100")]
    public void The_lasting_impact_on_a_long_tail_token_is_a_share_of_that_on_its_venue(string venue, string depthPort)
    {
        var campaign = TestCampaigns.Parse(Write(LongTail, venue));

        var series = CampaignRuns.RecordSeries(campaign, ["token.price", "venue.proceeds", $"venue.{depthPort}"]);

        // The market sees the sales one tick later.
        var sales = series[1].SkipLast(1).Sum(tick => tick[0]);
        var expected = -0.45 * 0.01 * sales / series[2][0][0];
        Assert.InRange(Math.Log(series[0][^1][0] / (2000 * 0.7)) / expected, 0.9, 1.1);
    }

    [Fact]
    public void Noise_trades_have_no_lasting_impact()
    {
        static Func<string, double> Run(string assetClass) => CampaignRuns.RunMeans(TestCampaigns.Parse(
            Write($"gbm-market, assetClass: {assetClass}", Pool + ", arbitrage: false").Replace("-30 %", "+30 %")));

        var longTail = Run("long-tail");

        Assert.True(longTail("venue.volume") > 0);
        Assert.Equal(Run("major")("token.price"), longTail("token.price"));
    }

    [Fact]
    public void The_class_adds_no_impact_to_recorded_prices()
    {
        static Func<string, double> Run(string market) =>
            CampaignRuns.RunMeans(TestCampaigns.Parse(Write(market, Pool)));

        var longTail = Run("replay-market, assetClass: long-tail");

        Assert.True(longTail("lending.liquidated") > 0);
        Assert.Equal(Run("replay-market")("token.price"), longTail("token.price"));
    }

    [Theory]
    [InlineData(Pool, "refillTime", 540, InputOrigin.SourcedDefault)]
    [InlineData(Pool + ", refillTime: 0s", "refillTime", 0, InputOrigin.File)]
    [InlineData("aggregator-venue", "refillHalfLife", 360, InputOrigin.SourcedDefault)]
    public void A_venue_takes_its_default_refill_from_the_class(
        string venue, string parameter, double seconds, InputOrigin origin)
    {
        var input = new CampaignInputs(TestCampaigns.Parse(Write(LongTail, venue))).Find("venue", parameter)!;

        Assert.Equal((seconds, origin), (input.Value, input.Origin));
    }

    [Theory]
    [InlineData("gbm-market, lastingShare: 50 %", "", "NO_EFFECT")]
    [InlineData(LongTail + ", lastingShare: 50 %, impactDepth: 1M USD", "", "NO_EFFECT")]
    [InlineData("replay-market, assetClass: long-tail, lastingShare: 50 %", "", "NO_EFFECT")]
    [InlineData("gbm-market, impactDepth: 1M USD, feedback: 1, dailyVolume: 1M USD", "", "RANGE")]
    [InlineData(LongTail, "sweep: {token.assetClass: [major, long-tail]}", "RANGE")]
    [InlineData("gbm-market", "assumptions: {token.assetClass: [long-tail]}", "RANGE")]
    public void A_setting_that_would_be_ignored_is_rejected(string market, string section, string code)
    {
        var problems = new DiagnosticBag();

        CampaignFile.Read(Write(market, Pool) + "\n" + section, BuiltInComponents.Catalog, problems);

        Assert.Equal(code, Assert.Single(problems.Sorted()).Code);
    }

    private static string Write(string market, string venue) => $$"""
        version: 1
        campaign: impact
        paths: 8
        scenario:
          horizon: 2h
          tick: 1m
          instances:
            token: {kind: {{market}} }
            venue: {kind: {{venue}}, market: token}
            feed: {kind: push-feed, market: token}
            lending: {kind: cdp-lending, oracle: feed, router: venue, policy: passive, debt: 1M USD}
          stress: [{at: 10m, shock: price-jump, market: token, size: -30 %, fall: 10m, recovery: 0s}]
        objectives: {loss: minimise lending.badDebt.mean}
        uncertainties: {}
        """;
}
