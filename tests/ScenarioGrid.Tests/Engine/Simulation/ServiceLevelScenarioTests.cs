using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

public class ServiceLevelScenarioTests
{
    private const string Market = """
        version: 1
        campaign: service
        seed: 3
        paths: 64
        scenario:
          horizon: 4d
          tick: 1h
          instances:
            eth: {kind: gbm-market, volatility: 40 %/yr}
            sidechain: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, chain: sidechain, market: eth}
            feed: {kind: push-feed, chain: sidechain, market: eth}
            vaults: {kind: cdp-lending, chain: sidechain, oracle: feed, router: pool, policy: top-up}
            all: {kind: service-level, parts: [sidechain, pool, feed, vaults]}
        """;

    [Fact]
    public void No_service_is_lost_without_a_shock()
    {
        var mean = CampaignRun.Means(Market);
        Assert.Equal(
            (1, 0, 0, 0), (mean("all.level"), mean("all.lost"), mean("all.recoveryTime"), mean("all.isDegraded")));
        Assert.Equal(double.NaN, mean("all.spread"));
    }

    [Fact]
    public void On_every_path_a_larger_shock_costs_more_service_for_longer()
    {
        var campaign = TestCampaigns.Parse(Market + """

              stress:
                - {at: 1d, shock: liquidity-flight, venue: pool, fraction: 60 %, halfLife: 6h, recovery: 124d}
                - {name: crash, at: 26h, shock: price-jump, market: eth, size: -10 %, fall: 4h, recovery: 1d}
            sweep:
              liquidity-flight.fraction: [60 %, 70 %, 80 %, 90 %]
            """);
        var plan = new ScenarioPlan(campaign);
        var cells = Enumerable.Range(0, 4).Select(cell => PathTrace.ComputeValues(plan, cell)).ToArray();
        string[] names = ["all.lost", "all.degradedTime", "all.recoveryTime"];
        foreach (var measure in names.Select(campaign.IndexOfMeasure))
        {
            Assert.All(cells.Zip(cells.Skip(1)), pair =>
                Assert.All(pair.First[measure].Zip(pair.Second[measure]), p => Assert.True(p.First <= p.Second)));
            Assert.True(cells[0][measure].Average() < cells[3][measure].Average());
        }
    }

    [Fact]
    public void An_outage_that_lasts_to_the_horizon_has_an_infinite_recovery_time()
    {
        var mean = CampaignRun.Means(Market + """

              stress:
                - {at: 3d, shock: chain-halt, chain: sidechain, for: 2d}
            """);
        Assert.Equal((0, 86_400, 1), (mean("all.level"), mean("all.lost"), mean("all.isDegraded")));
        Assert.Equal(double.PositiveInfinity, mean("all.recoveryTime"));
        // The halt closes the pool, the feed and the lender, which all name the chain.
        Assert.Equal(1, mean("all.spread"), 1e-9);
    }

    [Fact]
    public void An_instance_without_service_outputs_cannot_be_monitored()
    {
        var problems = new DiagnosticBag();
        CampaignFile.Read(Market.Replace("[sidechain,", "[eth, sidechain,", StringComparison.Ordinal),
            BuiltInComponents.Catalog, problems);
        var problem = Assert.Single(problems.Sorted());
        Assert.StartsWith(
            "all.parts: 'eth' is a gbm-market, which has no output ", problem.Message, StringComparison.Ordinal);
        string[] kinds =
        [
            "cdp-lending", "custodian", "multisig-bridge", "optimistic-rollup", "order-book-venue", "perpetual-margin",
            "proof-of-stake-chain", "twap-oracle",
        ];
        Assert.All(kinds, kind => Assert.Contains($" {kind}", problem.Message, StringComparison.Ordinal));
    }
}
