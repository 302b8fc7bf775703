using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>A lender sells the collateral of a crash through one router with many pools.</summary>
public sealed class LargeScenarioTests
{
    [Fact]
    public void A_block_that_is_large_enough_for_prefetching_has_the_results_of_small_ones()
    {
        var campaign = Create(pools: 160, paths: 64, "quoteInterval: 10m");

        var hashes = new[] { 8, 64 }.Select(size => CellResult.Hash([.. CellRunner.Run(new(campaign, size))]));

        Assert.Single(hashes.Select(hash => $"{hash}").Distinct());
    }

    [Theory]
    [InlineData("policy: optimal")]
    [InlineData("policy: congestion-aware, quoteInterval: 10m")]
    public void A_sale_reaches_the_first_and_the_last_of_1024_venues(string router)
    {
        var mean = CampaignRun.Means(Create(pools: 1024, paths: 8, router + ", legGas: 0 gas"));

        Assert.True(mean("vaults.liquidated") > 1e6);
        Assert.True(mean("router.cost.pool-1") > 0);
        Assert.Equal(1, mean("router.cost.pool-1024") / mean("router.cost.pool-1"), 1e-6);
    }

    [Fact]
    public void An_instance_has_no_rows_for_an_input_that_reads_another()
    {
        var plan = new ScenarioPlan(Create(pools: 2, paths: 8, "policy: optimal"));
        var instances = ScenarioFactory.CreateInstances(plan);
        ScenarioFactory.StartBlock(plan, plan.Cells.Settings(0), instances, blockIndex: 0, last: null);
        var pool = instances.Single(instance => instance.Name == "pool-1");
        var lanes = pool.Lanes.SelectMany(port => port).ToLookup(lane => lane.IsBorrowed);

        Assert.Contains(pool.Port("marketPrice")[0], lanes[true]);
        Assert.Equal(lanes[false].Sum(lane => lane.AllRows.Length) * sizeof(double), pool.Bytes);
    }

    [Fact]
    public void A_value_that_is_written_to_an_inbox_without_senders_reaches_no_other_instance()
    {
        var plan = new ScenarioPlan(Create(pools: 2, paths: 8, "policy: optimal"));
        var instances = ScenarioFactory.CreateInstances(plan);
        ScenarioFactory.StartBlock(plan, plan.Cells.Settings(0), instances, blockIndex: 0, last: null);
        Span<double> GetInbox(string pool) => instances.Single(i => i.Name == pool).Port("closingMove")[0].Span;

        GetInbox("pool-1").Fill(7);

        Assert.Equal(0, GetInbox("pool-2")[0]);
    }

    private static Campaign Create(int pools, int paths, string router) => TestCampaigns.Parse($$"""
        version: 1
        campaign: large
        paths: {{paths}}
        scenario:
          horizon: 30m
          tick: 5m
          stressTick: 5m
          instances:
            eth: {kind: gbm-market}
            chain: {kind: proof-of-stake-chain, market: eth}
            feed: {kind: push-feed, market: eth}
            router: {kind: optimal-router, chain: chain, venues: [pool-*], {{router}}}
            vaults: {kind: cdp-lending, oracle: feed, router: router, debt: 100M USD, cohorts: 8, policy: top-up}
            pool-*: {kind: constant-product-venue, market: eth, liquidity: 1M USD, turnover: 0 /yr}
        {{string.Concat(Enumerable.Range(1, pools).Select(pool => $"    pool-{pool}: {{}}\n"))}}
          stress:
            - {at: 5m, shock: price-jump, market: eth, size: -35 %}
        limits:
          - vaults.badDebt.mean < 100M USD
        """);
}
