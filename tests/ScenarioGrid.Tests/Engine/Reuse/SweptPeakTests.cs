using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Reuse;

/// <summary>Tests of the sweep of a proposal, which also simulates the peaks that include free credit.</summary>
public sealed class SweptPeakTests
{
    public static TheoryData<string> Examples { get; } = [.. ExampleFiles.Paths.Keys.Order(StringComparer.Ordinal)];

    [Theory]
    [InlineData("heartbeat: 10m, deviation: 0.5 %", "-0.1 %", false)]
    [InlineData("heartbeat: 24h, deviation: 90 %", "-70 %", true)]
    public void The_sweep_serves_the_peaks_of_a_proposal(string feed, string fall, bool hasFreeCredit)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: peaks
            paths: 72
            scenario:
              horizon: 2h
              tick: 10m
              stressTick: 10m
              instances:
                eth: {kind: gbm-market, volatility: 10 %/yr}
                feed: {kind: push-feed, market: eth, {{feed}}}
                pool: {kind: constant-product-venue, market: eth, liquidity: 400M USD}
                perps: {kind: perpetual-margin, oracle: feed, router: pool, openInterest: 20M USD}
              stress:
                - {at: 30m, shock: price-jump, market: eth, size: {{fall}}}
            current: {pool.fee: 30 bps}
            presets: {proposal: {pool.fee: 10 bps} }
            limits: [perps.badDebt.p50 < 1B USD]
            """);
        var cell = campaign.Proposal!.Value;
        var peaks = CreatePeakRequest(campaign, cell);
        var store = SimulationStore.CreateInMemory();
        var plain = StoreRig.Sweep(campaign, SimulationStore.None, [cell]);
        var expected = StoreRig.Run(campaign, SimulationStore.None, peaks);
        var withoutCredit = StoreRig.Run(campaign, SimulationStore.None, peaks with { OmitsFreeCredit = true });
        Assert.Equal(hasFreeCredit, expected != withoutCredit);

        var swept = StoreRig.Sweep(campaign, store, [cell]);

        Assert.Equal(plain with { PathTicks = (hasFreeCredit ? 2 : 1) * plain.PathTicks }, swept);
        Assert.Equal(expected with { PathTicks = 0 }, StoreRig.Run(campaign, store, peaks));
        Assert.Equal(plain with { PathTicks = 0 }, StoreRig.Sweep(campaign, store, [cell]));
    }

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [MemberData(nameof(Examples))]
    public void Trying_free_credit_changes_no_result_of_an_example(string example)
    {
        var campaign = CampaignLoader.Load(ExampleFiles.Paths[example], BuiltInComponents.Catalog) with { Paths = 8 };
        var peaks = CreatePeakRequest(campaign, cell: 0);
        CaseRequest[] requests = [new(peaks.Settings, peaks.Paths) { PrecedesPeaks = true }, peaks];

        var work = StoreRig.Run(campaign, SimulationStore.CreateInMemory(), requests);

        Assert.Equal(StoreRig.Run(campaign, SimulationStore.None, requests).Hash, work.Hash);
    }

    private static CaseRequest CreatePeakRequest(Campaign campaign, long cell) =>
        new(new ScenarioPlan(campaign).Cells.Settings(cell), campaign.Paths)
        {
            MeasuresOnlyCriteria = true, MeasuresPeaks = true, KeepsPathValues = true,
        };
}
