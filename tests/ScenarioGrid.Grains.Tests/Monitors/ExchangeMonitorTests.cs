using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Monitors;
using ScenarioGrid.Grains.Tests.Instances;

namespace ScenarioGrid.Grains.Tests.Monitors;

/// <summary>Tests that the campaign of a monitor follows the markets of a registered exchange.</summary>
[Collection(nameof(RegistryFixture))]
public sealed class ExchangeMonitorTests(RegistryFixture fixture)
{
    private const string LossRate = "  - perps.lossRate.MEME.p50 < 5 %\n";
    private const string Sweep = "current: {}\nsweep: {perps.assets.MEME.openInterestCap: [1M USD, 2M USD]}\n";
    private const string Proposal = "presets: {proposal: {perps.assets.MEME.openInterestCap: 2M USD}}\n";

    private const string Text = """
        version: 1
        campaign: live
        paths: 8
        scenario:
          horizon: 10m
          tick: 1m
          instances:
            btc: {kind: gbm-market, spot: 1 USD}
            btc-feed: {kind: push-feed, market: btc}
            btc-book: {kind: constant-product-venue, market: btc}
            meme: {kind: gbm-market, spot: 1 USD}
            meme-feed: {kind: push-feed, market: meme}
            meme-book: {kind: constant-product-venue, market: meme}
            perps:
              from: exchange
              oracles: {BTC: btc-feed, MEME: meme-feed}
              routers: {BTC: btc-book, MEME: meme-book}
        measures: {passedOn: perps.adlLoss + perps.socialisedLoss}
        costs: {defaults: perps.badDebt}
        limits:
          - passedOn.p50 < 100k USD

        """;

    private static readonly Market Bitcoin = new("BTC", "BTC", Value: 1e6);
    private static readonly Market Meme = new("MEME", "ALT", Value: 1e5);

    [Theory]
    [InlineData("BTC", 1e5, false, false)]
    [InlineData("SOL", 10, true, false)]
    [InlineData("SOL", 1e3, true, true)]
    [InlineData("ALT", 1e3, true, true)]
    public async Task A_new_market_without_an_oracle_is_simulated_but_prevents_a_pass(
        string factor, double value, bool isAdjusted, bool isDraft)
    {
        var campaign = await BindAsync(Text + LossRate + Proposal, Bitcoin, Meme, new("SOL", factor, value));

        AssertSimulates(campaign, isDraft);
        Assert.Equal(isAdjusted, campaign.Adjustments.Count > 0);
        Assert.Equal(2, campaign.Limits.Count);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData(Sweep, false)]
    [InlineData(Proposal, true)]
    [InlineData(LossRate, true)]
    [InlineData("  - perps.openRisk.MEME < 1M USD\n" + Sweep, true)]
    public async Task A_campaign_may_name_a_market_that_has_left(string section, bool isDraft)
    {
        var campaign = await BindAsync(Text + section, Bitcoin);

        AssertSimulates(campaign, isDraft);
        Assert.Single(campaign.Limits);
    }

    [Fact]
    public async Task A_later_tier_of_a_listed_market_is_not_left_out()
    {
        const string Tier = "presets: {proposal: {perps.assets.BTC.tier2.start: 5M USD}}";

        Assert.Empty((await BindAsync(Text + Tier, Bitcoin, Meme)).Adjustments);
    }

    [Fact]
    public async Task A_campaign_cannot_hide_that_a_market_has_no_cap()
    {
        const string Current = "current: {perps.assets.MEME.openInterestCap: 1M USD}\n";

        var error = await Assert.ThrowsAsync<GridException>(() => BindAsync(Text + Current + Proposal, Bitcoin, Meme));

        Assert.Contains("would miss a change", error.Message);
    }

    [Fact]
    public async Task A_rejected_exchange_causes_no_errors_in_its_measures()
    {
        var text = Text.Replace(", MEME: meme-book", "", StringComparison.Ordinal) + LossRate;

        var error = await Assert.ThrowsAsync<GridException>(() => BindAsync(text, Bitcoin, Meme));

        Assert.Contains("MISSING_KEY", Assert.Single(error.Message.Trim().Split('\n')));
    }

    private static void AssertSimulates(Campaign campaign, bool isDraft)
    {
        var current = MonitorCampaigns.RestrictToCurrent(campaign);
        Assert.Null(Assert.Single(CellRunner.Run(new ScenarioPlan(current, current.Paths))).Error);
        Assert.Equal(isDraft, campaign.HasMaterialAdjustment);
        Assert.Equal(campaign.Adjustments, current.Adjustments);
    }

    /// <summary>Registers an exchange as <c>instance push</c> does, and returns the campaign of its monitor.</summary>
    private async Task<Campaign> BindAsync(string text, params Market[] markets)
    {
        using var folder = new TempFolder();
        var terms = markets.Select(market => $"{market.Name},0.1,0.05,{market.Factor}");
        File.WriteAllLines(folder["markets.csv"], ["market,initialMargin,maintenanceMargin,follows", .. terms]);
        File.WriteAllLines(folder["positions.csv"],
            ["account,market,size,entryPrice,markPrice,accountValue", .. markets.SelectMany(FormatPositions)]);
        File.WriteAllText(folder["exchange.yaml"],
            "{kind: perpetual-margin, positions: {file: positions.csv, assets: markets.csv}}");

        var owner = TestSnapshots.CreateUser();
        var now = fixture.Cluster.Clock.GetUtcNow();
        var snapshot = SnapshotFiles.Read(folder["exchange.yaml"], MonitoringCluster.Catalog, new() { DataTime = now });
        await SnapshotTransfer.PushAsync(fixture.Cluster.Registry, "exchange", snapshot, owner);
        var campaigns = new MonitorCampaigns(fixture.Cluster.Registry, MonitoringCluster.Catalog);
        return (await campaigns.BindAsync(text, TableSet.Empty, [], owner)).Campaign;
    }

    private static string[] FormatPositions(Market market) =>
    [
        FormattableString.Invariant($"long-{market.Name},{market.Name},{market.Value},1,1,{market.Value / 2}"),
        FormattableString.Invariant($"short-{market.Name},{market.Name},{-market.Value},1,1,{market.Value / 2}"),
    ];

    /// <summary>A market at a price of 1 USD, with one long and one short position of the same value.</summary>
    private sealed record Market(string Name, string Factor, double Value);
}
