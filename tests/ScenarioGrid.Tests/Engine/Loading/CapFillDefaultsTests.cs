using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Loading;

public class CapFillDefaultsTests
{
    private const string Synthetic = "kind: cdp-lending, oracle: feed, router: pool, debt: 10M USD";
    private const string Book = "kind: cdp-lending, oracles: {ETH: feed, STETH: feed}, "
        + "routers: {ETH: pool, STETH: pool}, "
        + "positions: {file: sample-positions.csv, assets: sample-assets.csv, modes: sample-modes.csv, rows: 32}";

    private const string AssetCap = "lending.assets.wstETH.supplyCap=100000";

    [Theory]
    [InlineData(30e6, "lending.borrowCap=30M USD")]
    [InlineData(30e6, "current={lending.borrowCap: 30M USD}")]
    [InlineData(30e6, "sweep={lending.borrowCap: [30M USD]}")]
    [InlineData(30e6, "presets={high: {lending.borrowCap: 30M USD}}")]
    [InlineData(10e6, "lending.borrowCap=30M USD", "lending.fillBorrowCap=false")]
    [InlineData(10e6)]
    public void A_cap_gives_the_same_debt_wherever_it_is_written(double debt, params string[] overrides)
    {
        var campaign = SampleBook.Bind(Write(Synthetic), overrides);
        var lastCell = new ScenarioPlan(campaign).Cells.Count - 1;

        Assert.Equal(debt, CampaignRun.Means(campaign, lastCell)("lending.debt"), 1e-3 * debt);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true, AssetCap)]
    [InlineData(true, "uncertainties={lending.assets.wstETH.supplyCap: [100000]}")]
    [InlineData(true, "assumptions={lending.assets.wstETH.supplyCap: [100000]}")]
    [InlineData(true, "lending.fillSupplyCap=true")]
    [InlineData(false, "lending.fillBorrowCap=true")]
    [InlineData(false, "lending.supplyCap=9B USD")]
    [InlineData(false, "lending.fillSupplyCap=true", "lending.assets.wstETH.fillSupplyCap=false")]
    [InlineData(false, AssetCap, "lending.fillSupplyCap=false")]
    [InlineData(true, "lending.fillSupplyCap=false", "lending.assets.wstETH.fillSupplyCap=true")]
    public void An_asset_follows_its_own_switch_then_the_lenders_and_then_the_default(
        bool isFilled, params string[] overrides)
    {
        var campaign = SampleBook.Bind(Write(Book), overrides);

        Assert.Equal(isFilled, GetLender(campaign).Fills("assets.wstETH.supplyCap"));
        Assert.Empty(GetLender(campaign.WithTodaysLoans()).FilledCaps);
    }

    [Fact]
    public void The_switch_of_a_lender_with_several_assets_cannot_vary()
    {
        var problems = new DiagnosticBag();

        Assert.Null(SampleBook.Open(Write(Book)).Bind(["sweep={lending.fillSupplyCap: [false, true]}"], problems));
        Assert.Equal(1, problems.Count);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true, "lending.borrowCap=40M USD")]
    [InlineData(true, "presets={proposal: {lending.borrowCap: 40M USD}}")]
    [InlineData(true, "lending.fillBorrowCap=true")]
    public async Task A_registered_cap_is_filled_only_if_the_campaign_asks(bool isFilled, params string[] overrides)
    {
        var source = SampleBook.Open(Write("from: registered, oracle: feed, router: pool"));
        await source.ResolveAsync(overrides, new Registry());

        var stored = SampleBook.Bind(source.Bind(overrides, new DiagnosticBag())!.Text);

        Assert.Equal(isFilled, GetLender(stored).Fills("borrowCap"));
    }

    private static InstanceSpec GetLender(Campaign campaign) => campaign.Instances.Single(i => i.Name == "lending");

    private static string Write(string lender) => $$"""
        version: 1
        campaign: caps
        paths: 8
        scenario:
          horizon: 10m
          tick: 1m
          instances:
            eth: {kind: gbm-market, volatility: 1 %/yr}
            feed: {kind: push-feed, market: eth}
            pool: {kind: constant-product-venue, market: eth}
            lending: {policy: passive, {{lender}}}
        limits: [lending.badDebt.p50 < 1M USD]
        """;

    private sealed class Registry : IInstanceSource
    {
        public Task<ResolvedInstance> ResolveAsync(InstanceReference reference) => Task.FromResult(new ResolvedInstance(
            "{kind: cdp-lending, debt: 10M USD, borrowCap: 30M USD}", TableSet.Empty, "a snapshot", null, []));
    }
}
