using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Tests that skipping the work for an unread output changes nothing that is read.</summary>
public sealed class UnreadOutputTests
{
    private const int Paths = 8;

    /// <summary>The feed follows a dip late, so the exchange liquidates accounts that have recovered.</summary>
    private static readonly Campaign Exchange = TestCampaigns.Parse("""
        version: 1
        campaign: unread
        paths: 8
        scenario:
          horizon: 2h
          tick: 2m
          stressTick: 2m
          instances:
            eth: {kind: heston-market, spot: 3000 USD}
            chain: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, chain: chain, market: eth, liquidity: 20B USD}
            feed: {kind: push-feed, chain: chain, market: eth, heartbeat: 30m, deviation: 90 %}
            surface: {kind: volatility-surface, market: eth}
            exchange: {kind: portfolio-margin, chain: chain, oracle: feed, surface: surface, router: pool}
          stress:
            - {at: 10m, shock: price-jump, market: eth, size: -40 %, fall: 10m, recovery: 20m}
        objectives:
          loss: minimise exchange.liquidationLoss.mean
        limits:
          - exchange.liquidated.p50 < 1M USD
        """);

    private static readonly CaseRequest Full = new([], Paths) { KeepsPathValues = true };

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_output_is_read_if_a_needed_measure_or_another_instance_reads_it(bool measuresOnlyCriteria)
    {
        var plan = new ScenarioPlan(Exchange) { MeasuresOnlyCriteria = measuresOnlyCriteria };
        var instances = ScenarioFactory.CreateInstances(plan);
        double[][] buffer = [.. Exchange.Measures.Select(_ => new double[Exchange.Paths])];
        var cell = new StressCaseSequence(plan, cell: 0, buffer);
        var values = new CaseValues(plan, cell, buffer, SimulationStore.None);
        new CaseTurns(plan, cell, instances, blockIndex: 0, values).Start(blockIndex: 0);
        bool IsRead(string name, string port) => instances.Single(i => i.Name == name).Port(port)[0].IsRead;

        Assert.Equal(!measuresOnlyCriteria, IsRead("exchange", "falseLiquidations"));
        Assert.True(IsRead("exchange", "liquidated"));
        Assert.True(IsRead("eth", "price"));
    }

    [Fact]
    public void Skipping_false_liquidations_leaves_the_criteria_unchanged()
    {
        var full = CaseSimulator.Run(Exchange, Full);
        var reduced = CaseSimulator.Run(Exchange, Full with { MeasuresOnlyCriteria = true });

        Assert.Contains(full.PathValues[0], liquidated => liquidated > 0);
        Assert.Equal(full.PathValues, reduced.PathValues);
        Assert.Equal(full.Residuals, reduced.Residuals);
    }
}
