using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Tests.Division;

/// <summary>Tests of silos that take every cell and case for expensive.</summary>
[Trait("Length", "Long")]
public sealed class ClusterDivisionTests
{
    internal const string Lender = """
        version: 1
        campaign: lender
        paths: 128
        scenario:
          horizon: 2h
          tick: 5m
          stressTick: 5m
          instances:
            eth: {kind: gbm-market, spot: 2000 USD}
            chain: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, chain: chain, market: eth, liquidity: 200M USD}
            feed: {kind: push-feed, chain: chain, market: eth}
            vaults: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 20M USD, cohorts: 4}
          stress:
            - {at: 10m, shock: price-jump, market: eth, size: -20 %, fall: 20m}
        uncertainties: {}
        limits: [vaults.badDebt.p95 < 1M USD]
        """;

    /// <summary>A cell of more than three time slices.</summary>
    private static readonly string Large = RandomWalk.CreateCampaign(16400, ticks: 1030);

    [Theory]
    [InlineData("")]
    [InlineData(", failsFrom: 12000")]
    public async Task Three_silos_divide_a_cell_and_report_the_same_result_or_the_same_fault(string parameters)
    {
        var text = RandomWalk.CreateCampaign(16400, ticks: 1030, parameters);
        var expected = CellRunner.Run(new ScenarioPlan(ReferenceCampaign.Read(text)))[0];
        await using var cluster = await StartAsync(silos: 3);

        var (status, results) = await cluster.Run(new CampaignSubmission(text, 64) { FollowUp = "none" });

        Assert.Equal(expected.ToBytes(), Assert.Single(results).ToBytes());
        Assert.Equal(1, status.Counts[CounterNames.DividedCells]);
        Assert.InRange(status.Counts[CounterNames.Cases], 3, int.MaxValue);
        Assert.Empty((await cluster.Store.GetEntriesAsync(StoreKeys.Division(status.Campaign), 0, 1)).Values);
    }

    [Fact]
    public async Task A_cluster_divides_the_cases_and_has_the_same_evidence_and_map_as_one_thread()
    {
        var campaign = ReferenceCampaign.Read(Lender);
        var results = CellRunner.Run(new ScenarioPlan(campaign));
        var decision = SweepDecision.Create(campaign, results);
        var local = new LocalCaseRunner(campaign, new ParallelOptions { MaxDegreeOfParallelism = 1 });
        var evidence = decision.GatherEvidence(local, forReport: true, CancellationToken.None);
        var map = StressMapper.Compute(decision.GetState(evidence), local);
        var hash = CellResult.Hash(results);
        await using var cluster = await StartAsync(silos: 3, workers: 2);

        var (status, _) = await cluster.Run(new CampaignSubmission(Lender, 64) { WantsMap = true });
        var (plain, _) = await cluster.Run(new CampaignSubmission(Lender, 64, Id: "plain"));

        Assert.NotNull(map);
        Assert.Equal(hash, status.ResultHash);
        var stored = await cluster.Service.GetDecisionAsync(status.Campaign, Caller.Local);
        Assert.Equal(DecisionFormat.Write(evidence, hash), stored);
        Assert.Equal(StoredMap.Write(map, hash), await cluster.Service.GetMapAsync(status.Campaign, Caller.Local));
        Assert.Contains(status.GetPhases(), phase => phase is { Name: WorkMeter.Map, PathTicks: > 0 });
        Assert.Empty(await cluster.Service.GetMapAsync(plain.Campaign, Caller.Local));
    }

    [Theory]
    [InlineData(1), InlineData(2)]
    public async Task The_current_configuration_is_divided_wherever_it_is_in_the_sweep(int scale)
    {
        var lines = $"sweep: {{walk.scale: [1, 2]}}\ncurrent: {{walk.scale: {scale}}}";
        var text = RandomWalk.CreateCampaign(16400, ticks: 1030, lines: lines);
        var expected = CellRunner.Run(new ScenarioPlan(ReferenceCampaign.Read(text)));
        await using var cluster = await StartAsync(silos: 3, workers: 2);

        var (status, _) = await cluster.Run(new CampaignSubmission(text, 64));

        Assert.Equal(CellResult.Hash(expected), status.ResultHash);
        Assert.Equal(2, status.Counts[CounterNames.DividedCells]);
    }

    [Fact]
    public async Task A_divided_cell_that_the_store_lost_is_joined_again()
    {
        await using var cluster = await StartAsync(silos: 3);
        var submission = new CampaignSubmission(Large, 64) { FollowUp = "none" };
        var (first, _) = await cluster.Run(submission);
        var key = StoreKeys.Shard(first.Campaign, shard: 0);
        Assert.True(await cluster.Store.ApplyAsync(new StoreChange("other", 0, [1], new StoreEffect.Delete(key))));

        await cluster.Service.RetryAsync(first.Campaign, Caller.Local);
        var (second, _) = await cluster.Run(submission);

        Assert.Equal((first.Campaign, first.ResultHash), (second.Campaign, second.ResultHash));
        Assert.Equal(2, second.Counts[CounterNames.DividedCells]);
    }

    [Theory]
    [InlineData(1), InlineData(3)]
    public async Task A_cluster_appends_further_paths_to_those_of_the_sweep(int silos)
    {
        // No path breaches the limit, but 64 are too few to show that for a 99th percentile.
        var text = RandomWalk.CreateCampaign(64, ticks: 100, lines: "limits: [walk.value.p99 < 3]");
        var local = await CampaignRunner.RunAsync(ReferenceCampaign.Read(text), new CampaignRunOptions { Workers = 1 });
        var store = SimulationStore.CreateInMemory();
        await using var cluster = await TestCluster.Start(
            silos, workers: 1, configure: silo => DivideAll(silo.ConfigureServices(all => all.AddSingleton(store))));

        var (status, _) = await cluster.Run(new CampaignSubmission(text, 64));

        var appended = local.Evidence.ExtraPaths!.Used;
        Assert.True(appended > 0);
        Assert.Equal(100 * appended, status.GetPhases().Single(phase => phase.Name == "more paths").PathTicks);
    }

    [Fact]
    public async Task A_silo_that_returns_wrong_ranges_is_outvoted_and_the_cell_is_joined_again()
    {
        string? faulty = null;
        void Corrupt(string silo, WorkReport report)
        {
            if ((Interlocked.CompareExchange(ref faulty, silo, null) ?? silo) == silo)
            {
                var result = CellResult.Read(report.Results[0]);
                result.PathValues[0][0] += 1;
                report.Results[0] = result.ToBytes();
            }
        }

        async Task InterceptAsync(IIncomingGrainCallContext call)
        {
            await call.Invoke();
            if (call.Result is WorkReport { Results: [var bytes] } report
                && CellResult.Read(bytes).PathValues.Count > 0)
            {
                Corrupt(call.TargetContext.Address.SiloAddress!.ToParsableString(), report);
            }
        }

        var limits = new AdmissionLimits(int.MaxValue, long.MaxValue, VerifiedShare: 1);
        await using var cluster = await TestCluster.Start(
            silos: 3, limits: limits, configure: silo => DivideAll(silo.AddIncomingGrainCallFilter(InterceptAsync)));

        // A stream of results would deliver the first join, so only the status is followed.
        var submission = new CampaignSubmission(Large, 64) { FollowUp = "none" };
        var id = (await cluster.Service.SubmitAsync(submission, Caller.Local)).Campaign;
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(120));
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        var status = await cluster.Service.GetStatusAsync(id, Caller.Local);
        while (!status.HasEnded && await timer.WaitForNextTickAsync(timeout.Token))
        {
            status = await cluster.Service.GetStatusAsync(id, Caller.Local);
        }

        var expected = CellRunner.Run(new ScenarioPlan(ReferenceCampaign.Read(Large)));
        Assert.Equal(CellResult.Hash(expected), status.ResultHash);
        Assert.Equal([faulty!], await cluster.Store.GetMembersAsync(StoreKeys.FaultySilos));
    }

    private static void DivideAll(ISiloBuilder silo) => silo.Services.AddSingleton(new DivisionPolicy(MinSeconds: 0));

    private static Task<TestCluster> StartAsync(int silos, int workers = 1) =>
        TestCluster.Start(silos, workers: workers, configure: DivideAll);
}
