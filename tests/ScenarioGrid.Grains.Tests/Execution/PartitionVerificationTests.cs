using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Bench;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.Execution;

/// <summary>Tests of replica verification for partitioned scenarios.</summary>
/// <remarks>
/// The faulty silo makes the same error in every partition that it hosts. Two partitioned computations of a cell would
/// therefore agree on the wrong result.
/// </remarks>
[Trait("Run", "Nightly")]
public sealed class PartitionVerificationTests
{
    private const int Cells = 4;

    private static readonly string Text = ReferenceCampaign.Text(paths: 16, skipIdle: false)
        .Replace("horizon: 600000s", "horizon: 3000s", StringComparison.Ordinal)
        + $"\nsweep:\n  vaults.copy: {{from: 1, to: {Cells}, steps: {Cells}}}\n";

    private static readonly CampaignSubmission Submission = new(Text, 64, IsPartitioned: true) { FollowUp = "none" };

    private static readonly string ExpectedHash =
        CellResult.Hash(CellRunner.Run(new ScenarioPlan(ReferenceCampaign.Read(Text))));

    private volatile string? _faultySilo;

    [Fact]
    [Trait("Length", "Long")]
    public async Task Healthy_silos_agree_on_every_cell()
    {
        await using var cluster = await StartAsync(silos: 3, share: 1, _ => { });

        var (status, _) = await RunAsync(cluster);

        Assert.Equal((ExpectedHash, 0), (status.ResultHash, status.Failed));
        Assert.Empty(await cluster.Store.GetMembersAsync(StoreKeys.FaultySilos));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Named_cases_and_rules_have_the_same_bits_on_three_silos(bool isPartitioned)
    {
        const string Cases = """
            version: 1
            campaign: cases
            paths: 16
            scenario:
              horizon: 3h
              tick: 10m
              stressTick: 10m
              instances:
                eth: {kind: gbm-market}
                bridge: {kind: multisig-bridge, market: eth, limit: token-bucket, bucketCapacity: 1M USD,
                  bucketRate: 9 USD/s}
                watcher: {kind: rule, every: 4m, start: {seen: 0}, measures: {seen: mean},
                  step: {seen: seen or (bridge.stolen > 0 and event(1 /h))}, drives: {bridge.halted: seen}}
              stress:
                - {name: keys, at: 1h, shock: key-compromise, target: bridge}
                - {name: rush, at: 1h, shock: bridge-run, bridge: bridge, multiple: 120, for: 1h}
              cases: {theft: [keys], busy-day: [rush]}
            costs: {both: bridge.stolen in theft + bridge.queue in busy-day}
            """;
        await using var cluster = await StartAsync(silos: 3, share: 0, _ => { });
        var client = new CampaignClient(cluster.Service, Caller.Local);

        var submitted = await client.SubmitAsync(new(Cases, 8, IsPartitioned: isPartitioned) { FollowUp = "none" });
        var status = await client.FollowAsync(submitted.Campaign, new ReplacingSink(), null, default);

        var expected = CellResult.Hash(CellRunner.Run(new ScenarioPlan(ReferenceCampaign.Read(Cases))));
        Assert.Equal((expected, 0), (status.ResultHash, status.Failed));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(false), InlineData(true)]
    public async Task A_silo_that_computes_its_partitions_wrongly_is_outvoted(bool reportsFault)
    {
        await using var cluster = await StartAsync(silos: 3, share: 1, reportsFault ? ReportFault : Corrupt);

        var (status, _) = await RunAsync(cluster);

        Assert.Equal((ExpectedHash, 0), (status.ResultHash, status.Failed));
        Assert.Equal([_faultySilo!], await cluster.Store.GetMembersAsync(StoreKeys.FaultySilos));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task Unverified_cells_are_computed_again_if_a_host_of_their_partitions_is_faulty()
    {
        await using var cluster = await StartAsync(silos: 3, share: 0, Corrupt);
        var (wrong, _) = await RunAsync(cluster);
        Assert.NotEqual(ExpectedHash, wrong.ResultHash);

        var mark = new StoreEffect.Include(StoreKeys.FaultySilos, _faultySilo!);
        await cluster.Store.ApplyAsync(new StoreChange(StoreKeys.NoRecord, 0, null, mark));
        await cluster.Service.RetryAsync(wrong.Campaign, Caller.Local);
        var (corrected, _) = await RunAsync(cluster);

        Assert.Equal((wrong.Campaign, ExpectedHash), (corrected.Campaign, corrected.ResultHash));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task Two_silos_that_disagree_on_a_partition_store_no_wrong_value_and_blame_neither()
    {
        await using var cluster = await StartAsync(silos: 2, share: 1, Corrupt);
        var expected = CellRunner.Run(new ScenarioPlan(ReferenceCampaign.Read(Text)));

        var (_, results) = await RunAsync(cluster);

        // The error of a cell is replaced if both silos verify the cell in time, each without partitions.
        Assert.Equal(Cells, results.Count);
        Assert.All(
            results.Where(result => result.Error is null),
            result => Assert.Equal(expected[(int)result.Cell].ToBytes(), result.ToBytes()));
        Assert.Empty(await cluster.Store.GetMembersAsync(StoreKeys.FaultySilos));
    }

    private static async Task<(CampaignStatus Status, List<CellResult> Results)> RunAsync(TestCluster cluster)
    {
        var client = new CampaignClient(cluster.Service, Caller.Local);
        var sink = new ReplacingSink();
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(120));
        var campaign = (await client.SubmitAsync(Submission)).Campaign;
        var status = await client.FollowAsync(campaign, sink, null, stop.Token);
        return (status, [.. sink.Results.Values]);
    }

    private static void Corrupt(IIncomingGrainCallContext call)
    {
        var lanes = (LaneBlock[])call.Result!;
        call.Result = lanes.Select(lane => new LaneBlock(lane.Address, [.. lane.Values.Select(v => v + 1)])).ToArray();
    }

    private static void ReportFault(IIncomingGrainCallContext call) =>
        throw new GridException(GridErrorCode.ScenarioFault, "numeric-fault: value NaN");

    /// <summary>Starts a cluster in which one silo passes each response with measures to a function.</summary>
    /// <remarks>
    /// That silo is the first to return a measure. A silo chosen in advance might host only a partition without
    /// measures, because placement depends on the order in which the silos started.
    /// </remarks>
    private async Task<TestCluster> StartAsync(int silos, double share, Action<IIncomingGrainCallContext> alter)
    {
        async Task InterceptAsync(IIncomingGrainCallContext call)
        {
            await call.Invoke();
            if (call.MethodName != nameof(IPartitionGrain.GetMeasures)
                || call.Result is not LaneBlock[] { Length: > 0 })
            {
                return;
            }

            var silo = call.TargetContext.Address.SiloAddress!.ToParsableString();
            Interlocked.CompareExchange(ref _faultySilo, silo, null);
            if (silo == _faultySilo)
            {
                alter(call);
            }
        }

        var limits = new AdmissionLimits(int.MaxValue, long.MaxValue, VerifiedShare: share);
        var cluster = await TestCluster.Start(
            silos, limits: limits, configure: silo => silo.AddIncomingGrainCallFilter(InterceptAsync));
        foreach (var silo in cluster.Cluster.Silos)
        {
            // Partitions are placed only on silos that this silo knows to be members.
            var placement = silo.ServiceProvider.GetRequiredService<PartitionPlacement>();
            using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(120));
            while ((await placement.GetEligibleSilosAsync()).Count < silos)
            {
                timeout.Token.ThrowIfCancellationRequested();
                await Task.Yield();
            }
        }

        return cluster;
    }

    /// <summary>A sink that keeps the latest result of each cell.</summary>
    private sealed class ReplacingSink : IResultSink
    {
        public SortedDictionary<long, CellResult> Results { get; } = [];

        public long Count => Results.Count;

        public bool IsSettled(int shard) => false;

        public void Add(IReadOnlyList<CellResult> results)
        {
            foreach (var result in results)
            {
                Results[result.Cell] = result;
            }
        }

        public string ComputeHash() => CellResult.Hash([.. Results.Values]);
    }
}
