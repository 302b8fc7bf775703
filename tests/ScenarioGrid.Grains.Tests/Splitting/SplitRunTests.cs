using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Orleans.TestingHost;
using ScenarioGrid.Bench;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Tests.Splitting;

/// <summary>Tests of one large cell on silos. The owner is held back until the other silos take part.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class SplitRunTests : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(120);
    private static readonly string ExpectedHash = CellResult.Hash(RunUnsplit(CreateCampaign()));
    private static int Campaigns;

    /// <summary>The number of ranges that each silo has simulated for another.</summary>
    private readonly ConcurrentDictionary<string, int> _ranges = new();

    /// <summary>The campaign. The gated paths differ every time, so that the blocks are not replayed.</summary>
    private static string Text => CreateCampaign($", gatedPaths: {8000 + Interlocked.Increment(ref Campaigns)}");

    public void Dispose() => RandomWalk.Gate.Set();

    [Fact]
    public async Task The_workers_of_one_silo_divide_a_cell()
    {
        await using var cluster = await TestCluster.Start(silos: 1, workers: 3);

        var (status, _) = await cluster.Run(Submit(Text, blockPaths: 32));

        Assert.Equal(ExpectedHash, status.ResultHash);
        Assert.True(GetService<SpareWorkers>(cluster.Cluster.Silos[0]).Blocks > 0);
    }

    [Fact]
    public async Task Three_silos_divide_a_cell_and_report_the_same_result_and_the_same_fault()
    {
        await using var cluster = await StartAsync(silos: 3, (_, _) =>
        {
            OpenGateAt(silos: 2);
            return Task.CompletedTask;
        });
        var failing = CreateCampaign(", failsFrom: 12000, gatedPaths: 8000");
        var expectedError = RunUnsplit(failing)[0].Error;

        RandomWalk.Gate.Reset();
        var (status, _) = await cluster.Run(Submit(Text, blockPaths: 128));
        Assert.Equal(ExpectedHash, status.ResultHash);
        Assert.Equal(2, _ranges.Count);

        _ranges.Clear();
        RandomWalk.Gate.Reset();
        var (_, results) = await cluster.Run(Submit(failing));
        Assert.Contains("at path 12000,", expectedError, StringComparison.Ordinal);
        Assert.Equal(expectedError, results[0].Error);
    }

    [Fact]
    public async Task A_large_case_after_the_sweep_is_divided_between_silos()
    {
        await using var cluster = await StartAsync(silos: 2, (_, _) =>
        {
            OpenGateAt(silos: 1);
            return Task.CompletedTask;
        });
        var text = Text.Replace("paths: 16400", "paths: 8", StringComparison.Ordinal);
        var request = new CaseRequest([], Paths: 16_400) { Overrides = [new InputOverride("walk", "scale", 2)] };
        var expected = CaseSimulator.Run(ReferenceCampaign.Read(text), request).ToBytes();
        var (status, _) = await cluster.Run(Submit(text));
        var record = await GetService<CampaignRepository>(cluster.Cluster.Silos[0]).FindAsync(status.Campaign);
        var json = request.ToJson();
        var grain = GetService<IClusterRuntime>(cluster.Cluster.Silos[0]).GetScenario("case");
        await grain.Begin(new PlanReference(status.Campaign, record!.ContentHash, json), new Assignment(1, -1, [0]));
        RandomWalk.Gate.Reset();

        byte[]? result = null;
        while (result is null)
        {
            result = (await grain.Advance(CancellationToken.None)).Results.SingleOrDefault();
        }

        Assert.Equal(expected, result);
        Assert.Single(_ranges);
    }

    [Theory]
    [InlineData(false), InlineData(true)]
    public async Task A_split_cell_has_the_same_hash_after_a_silo_is_killed(bool killsOwner)
    {
        var busy = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        var lost = new TaskCompletionSource();
        await using var cluster = await StartAsync(
            silos: 3, (silo, _) => busy.TrySetResult(silo) ? lost.Task : Task.CompletedTask);
        RandomWalk.Gate.Reset();
        var campaign = (await CreateClient(cluster.Cluster.Silos[0]).SubmitAsync(Submit(Text))).Campaign;
        var spare = await busy.Task.WaitAsync(Timeout);

        var victim = cluster.Cluster.Silos.Single(silo => killsOwner
            ? GetService<LocalSilo>(silo).BusyWorkers > 0
            : silo.SiloAddress.ToParsableString() == spare);
        var client = CreateClient(cluster.Cluster.Silos.First(silo => silo != victim));
        await cluster.Cluster.KillSiloAsync(victim);
        RandomWalk.Gate.Set();
        using var stop = new CancellationTokenSource(Timeout);
        using var sink = new StreamingSink([], _ => { });
        var status = await client.FollowAsync(campaign, sink, null, stop.Token);
        lost.SetResult();

        Assert.Equal((CampaignState.Completed, ExpectedHash), (status.State, status.ResultHash));
    }

    [Fact]
    public async Task A_silo_that_returns_wrong_ranges_is_outvoted_and_the_cell_is_computed_again()
    {
        string? faulty = null;
        await using var cluster = await StartAsync(silos: 3, (silo, response) =>
        {
            if ((Interlocked.CompareExchange(ref faulty, silo, null) ?? silo) == silo)
            {
                Corrupt(response);
            }

            return Task.CompletedTask;
        });
        RandomWalk.Gate.Reset();

        var (status, _) = await cluster.Run(Submit(Text));

        Assert.Equal(ExpectedHash, status.ResultHash);
        Assert.Equal([faulty!], await cluster.Store.GetMembersAsync(StoreKeys.FaultySilos));
    }

    [Fact]
    public async Task A_cell_ends_with_an_error_if_two_silos_disagree_and_there_is_no_third()
    {
        await using var cluster = await StartAsync(silos: 2, (_, response) =>
        {
            Corrupt(response);
            return Task.CompletedTask;
        });
        RandomWalk.Gate.Reset();

        var (status, results) = await cluster.Run(Submit(Text));

        Assert.Equal(RunStatus.Incomplete, status.Status);
        Assert.Contains("NONDETERMINISM", results[0].Error, StringComparison.Ordinal);
        Assert.Empty(await cluster.Store.GetMembersAsync(StoreKeys.FaultySilos));
    }

    [Fact]
    public async Task A_block_that_exceeds_one_message_arrives_in_pages()
    {
        const int Paths = 65_536;
        var sums = Enumerable.Range(2, 4)
            .Select(n => $"m{n}: {string.Join(" + ", Enumerable.Repeat("walk.value", n))}");
        var text = RandomWalk.CreateCampaign(Paths, ticks: 2, lines: $"measures: {{{string.Join(", ", sums)}}}");
        await using var cluster = await TestCluster.Start(silos: 1);
        var silo = cluster.Cluster.Silos[0];
        var plan = new ScenarioPlan(ReferenceCampaign.Read(text), Paths);
        var range = new BlockRange([], Paths, First: 0, End: 1);
        var (status, _) = await cluster.Run(Submit(text, Paths));
        var record = await GetService<CampaignRepository>(silo).FindAsync(status.Campaign);
        var reference = new PlanReference(status.Campaign, record!.ContentHash);
        var client = new RangeClient(GetService<IGrainFactory>(silo), silo.SiloAddress, reference, plan)
        {
            IsUrgent = true,
        };

        var (_, values) = await client.SimulateAsync(range, mayReplay: false, CancellationToken.None);

        var runner = new RangeRunner(plan, range, recordings: null);
        var expected = await GetService<SpareWorkers>(silo).SimulateAsync(runner, isUrgent: true, default);
        Assert.True(expected!.Length * Paths > RangeGrain.PageLength);
        Assert.True(new BlockVote("", expected).AgreesWith(values!));
    }

    private static string CreateCampaign(string parameters = "") =>
        RandomWalk.CreateCampaign(16400, ticks: 1030, parameters);

    private static IReadOnlyList<CellResult> RunUnsplit(string text) =>
        CellRunner.Run(new ScenarioPlan(ReferenceCampaign.Read(text)));

    private static CampaignSubmission Submit(string text, int blockPaths = 64) =>
        new(text, blockPaths) { FollowUp = "none" };

    private static T GetService<T>(InProcessSiloHandle silo)
        where T : notnull => silo.ServiceProvider.GetRequiredService<T>();

    private static CampaignClient CreateClient(InProcessSiloHandle silo) =>
        new(GetService<ICampaignService>(silo), Caller.Local);

    private static void Corrupt(RangeResponse response)
    {
        response.FirstPage![0] += 1;
        RandomWalk.Gate.Set();
    }

    private void OpenGateAt(int silos)
    {
        if (_ranges.Count == silos)
        {
            RandomWalk.Gate.Set();
        }
    }

    /// <summary>Starts silos that pass their name and each simulated range to a function before they respond.</summary>
    private Task<TestCluster> StartAsync(int silos, Func<string, RangeResponse, Task> beforeResponse)
    {
        async Task InterceptAsync(IIncomingGrainCallContext call)
        {
            await call.Invoke();
            if (call.Result is RangeResponse { IsAccepted: true } response)
            {
                var silo = call.TargetContext.Address.SiloAddress!.ToParsableString();
                _ranges.AddOrUpdate(silo, 1, (_, count) => count + 1);
                await beforeResponse(silo, response);
            }
        }

        // The small share leaves the cell out of the sample of cells, and verifies the first block of each silo.
        var limits = new AdmissionLimits(int.MaxValue, long.MaxValue, VerifiedShare: 1e-9);
        return TestCluster.Start(silos, limits: limits, configure: s => s.AddIncomingGrainCallFilter(InterceptAsync));
    }
}
