using System.Runtime.InteropServices;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Reuse;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Grains.Tests.Division;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Tests.Reuse;

/// <summary>Tests of the values that silos keep for one another. Every result is compared with a local one.</summary>
[Trait("Length", "Long")]
public sealed class ClusterReuseTests : IAsyncLifetime
{
    private const string Lender = """
        version: 1
        campaign: lender
        paths: 64
        scenario:
          horizon: 2h
          tick: 10m
          stressTick: 10m
          instances:
            eth: {kind: gbm-market, spot: 2000 USD}
            chain: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, chain: chain, market: eth, liquidity: 200M USD}
            feed: {kind: push-feed, chain: chain, market: eth}
            vaults: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 20M USD, cohorts: 4}
          stress:
            - {at: 10m, shock: price-jump, market: eth, size: -20 %, fall: 20m}
        sweep: {vaults.liquidationBonus: [5 %, 8 %]}
        uncertainties: {}
        limits: [vaults.badDebt.mean < 15M USD]
        """;

    private const int Cells = 6;
    private const int SweepPathTicks = Cells * 64 * 100;

    private static readonly Caller Ann = new("ann", Role.Submitter);
    private static readonly ReuseOptions Patient = new() { MaxWait = TimeSpan.FromMinutes(1) };
    private static readonly string Walks = CreateWalks(paths: 64);

    private TestCluster _cluster = null!;
    private volatile Func<IIncomingGrainCallContext, Task> _intercept = call => call.Invoke();
    private int _submissions;
    private int _unstored;

    [Fact]
    public async Task An_edited_limit_is_served_for_the_sweep_and_the_checks_but_not_to_another_owner()
    {
        await StartAsync();
        var edited = Lender.Replace("15M", "14M", StringComparison.Ordinal);

        var first = await DecideAsync(Lender, Ann);
        var again = await DecideAsync(edited, Ann);
        var other = await DecideAsync(edited, new Caller("bob", Role.Operator));

        Assert.True(first.GetPhases().Count(phase => phase.PathTicks > 0) > 1);
        Assert.Equal((0, 2, 0), (first.StoredCells, again.StoredCells, other.StoredCells));
        Assert.Equal(0, again.PathTicks);
        Assert.Equal(CountSweptTicks(first), CountSweptTicks(other));
        Assert.InRange(other.PathTicks, first.PathTicks / 2, long.MaxValue);
    }

    [Fact]
    public async Task Only_new_configurations_and_paths_are_simulated_even_after_the_first_campaign_is_removed()
    {
        await StartAsync();
        await _cluster.Service.RemoveAsync((await SweepAsync(Walks)).Campaign, Ann);

        var wider = await SweepAsync(Walks.Replace("5, 6]", "5, 6, 7]", StringComparison.Ordinal));
        var longer = await SweepAsync(CreateWalks(paths: 128));
        var reseeded = await SweepAsync(Walks.Replace("seed: 5", "seed: 6", StringComparison.Ordinal));

        Assert.Equal((Cells, SweepPathTicks / Cells), (wider.StoredCells, wider.PathTicks));
        Assert.Equal((Cells, SweepPathTicks), (longer.StoredCells, longer.PathTicks));
        Assert.Equal((0, SweepPathTicks), (reseeded.StoredCells, reseeded.PathTicks));
    }

    [Fact]
    [Trait("Run", "Nightly")]
    public async Task Values_that_exceed_a_record_are_stored_and_read_in_parts()
    {
        await StartAsync();
        var text = RandomWalk.CreateCampaign(paths: 300_000, ticks: 2);

        Assert.Equal(600_000, (await SweepAsync(text)).PathTicks);
        Assert.Equal(0, (await SweepAsync(text)).PathTicks);
    }

    [Theory]
    [Trait("Run", "Nightly")]
    [InlineData(true, 500)]
    [InlineData(false, 1 << 20)]
    public async Task A_store_that_is_full_or_turned_off_costs_only_time(bool spansCampaigns, int maxBytes)
    {
        await StartAsync(Patient with { SpansCampaigns = spansCampaigns, MaxBytes = maxBytes });
        await SweepAsync(Walks);

        var again = await SweepAsync(Walks);

        Assert.Equal((0, SweepPathTicks), (again.StoredCells, again.PathTicks));
        Assert.All(GetServices<SiloValues>(), memory => Assert.InRange(memory.Bytes, 0, maxBytes));
    }

    [Fact]
    public async Task A_damaged_record_is_simulated_again_and_replaced()
    {
        await StartAsync();
        AlterNewRecords(entry => entry.Bytes[^16] ^= 1);
        await SweepAsync(Walks);
        _intercept = call => call.Invoke();

        Assert.Equal(SweepPathTicks, (await SweepAsync(Walks)).PathTicks);
        Assert.Equal(0, (await SweepAsync(Walks)).PathTicks);
    }

    [Theory]
    [Trait("Run", "Nightly")]
    [InlineData(false), InlineData(true)]
    public async Task A_store_that_fails_or_hangs_costs_only_time(bool hangs)
    {
        await StartAsync(new ReuseOptions { MaxWait = TimeSpan.FromMilliseconds(100) });
        await SweepAsync(Walks);
        var released = new TaskCompletionSource();
        _intercept = async call =>
        {
            await (call.Grain is ValueGrain && hangs ? released.Task : Task.CompletedTask);
            await (call.Grain is ValueGrain ? throw new IOException("The silo is lost.") : call.Invoke());
        };

        var again = await SweepAsync(Walks);

        released.SetResult();
        Assert.Equal((0, SweepPathTicks), (again.StoredCells, again.PathTicks));
    }

    [Fact]
    public async Task A_verification_simulates_and_wrong_values_are_never_served_again()
    {
        await StartAsync(verifiedShare: 1);
        AlterNewRecords(Falsify);
        await SweepAsync(Walks);
        _intercept = call => call.Invoke();

        var corrected = await SweepAsync(Walks);
        var later = await SweepAsync(Walks);

        Assert.InRange(corrected.Counts[CounterNames.Conflicts], 1, long.MaxValue);
        Assert.False(later.Counts.ContainsKey(CounterNames.Conflicts));
        Assert.Equal((0, SweepPathTicks), (later.StoredCells, later.PathTicks));
        var faulty = await _cluster.Store.GetMembersAsync(StoreKeys.FaultySilos);
        Assert.Empty(faulty.Intersect(GetServices<LocalSilo>().Select(silo => silo.Name)));
    }

    [Fact]
    public async Task The_results_from_the_values_of_a_silo_are_computed_again_when_it_proves_faulty()
    {
        const string Departed = "127.0.0.1:1@1";
        await StartAsync();
        AlterNewRecords(entry =>
        {
            Falsify(entry);
            entry.Sources[0] = ResultAuthor.NameValues(Departed);
        });
        var right = await SweepAsync(Walks);
        _intercept = call => call.Invoke();
        var wrong = await RunAsync(Walks, Ann, followUp: "none");
        Assert.NotEqual(right.ResultHash, wrong.ResultHash);

        var mark = new StoreEffect.Include(StoreKeys.FaultySilos, Departed);
        await _cluster.Store.ApplyAsync(new StoreChange(StoreKeys.NoRecord, 0, null, mark));
        await _cluster.Service.RetryAsync(wrong.Campaign, Ann);

        Assert.Equal(right.ResultHash, (await AwaitEndAsync(wrong.Campaign, Ann)).ResultHash);
        Assert.Equal(0, (await SweepAsync(Walks)).PathTicks);
    }

    Task IAsyncLifetime.InitializeAsync() => Task.CompletedTask;

    async Task IAsyncLifetime.DisposeAsync() => await _cluster.DisposeAsync();

    private static string CreateWalks(int paths) =>
        RandomWalk.CreateCampaign(paths, ticks: 100, lines: "sweep: {walk.scale: [1, 2, 3, 4, 5, 6]}");

    private static long CountSweptTicks(CampaignStatus status) =>
        status.Counts[CounterNames.PathTicksPrefix + TaskProgress.Sweep];

    /// <summary>Gives a record wrong values and a checksum that matches them, as a faulty processor would.</summary>
    private static void Falsify(ValueEntry entry)
    {
        var words = MemoryMarshal.Cast<byte, ulong>(entry.Bytes).ToArray();
        var header = RecordHeader.Read(words);
        var columns = ValueRecord.FindColumns(words, header)!;
        var wrong = columns.Values.Select(range => new ReadOnlyMemory<double>(
            [.. words[range].Select(word => BitConverter.UInt64BitsToDouble(word) + 1)]));
        var record = ValueRecord.Write(header.Case, header.FirstPath, [.. columns.Keys], [.. wrong]);
        MemoryMarshal.AsBytes(record.AsSpan()).CopyTo(entry.Bytes);
    }

    private void AlterNewRecords(Action<ValueEntry> alter) => _intercept = call =>
    {
        if (call is { Grain: ValueGrain, MethodName: nameof(IValueGrain.Add) })
        {
            Array.ForEach((ValueEntry[])call.Request.GetArgument(0)!, alter);
        }

        return call.Invoke();
    };

    private IEnumerable<T> GetServices<T>()
        where T : notnull => _cluster.Cluster.Silos.Select(silo => silo.ServiceProvider.GetRequiredService<T>());

    private async Task StartAsync(ReuseOptions? options = null, double verifiedShare = 0)
    {
        var limits = new AdmissionLimits(int.MaxValue, long.MaxValue, VerifiedShare: verifiedShare);
        _cluster = await TestCluster.Start(silos: 2, limits: limits, configure: silo => silo
            .AddValueReuse(options ?? Patient)
            .AddIncomingGrainCallFilter(call => _intercept(call)).AddOutgoingGrainCallFilter(CountUnstoredAsync));
    }

    private async Task CountUnstoredAsync(IOutgoingGrainCallContext call)
    {
        var count = call.InterfaceMethod.DeclaringType == typeof(IValueGrain) && call.MethodName == "Add" ? 1 : 0;
        Interlocked.Add(ref _unstored, count);
        try
        {
            await call.Invoke();
        }
        finally
        {
            Interlocked.Add(ref _unstored, -count);
        }
    }

    private async Task<CampaignStatus> SweepAsync(string text)
    {
        var status = await RunAsync(text, Ann, followUp: "none");
        var expected = CellResult.Hash(CellRunner.Run(new ScenarioPlan(ReferenceCampaign.Read(text))));
        Assert.Equal((expected, 0), (status.ResultHash, status.DisputedCells));
        return status;
    }

    private async Task<CampaignStatus> DecideAsync(string text, Caller owner)
    {
        var status = await RunAsync(text, owner, followUp: null);
        var campaign = ReferenceCampaign.Read(text);
        var results = CellRunner.Run(new ScenarioPlan(campaign));
        var local = new LocalCaseRunner(campaign, new ParallelOptions { MaxDegreeOfParallelism = 1 });
        var decision = SweepDecision.Create(campaign, results);
        var evidence = decision.GatherEvidence(local, forReport: true, CancellationToken.None);
        var stored = await _cluster.Service.GetDecisionAsync(status.Campaign, owner);
        Assert.Equal(DecisionFormat.Write(evidence, CellResult.Hash(results)), stored);
        return status;
    }

    private async Task<CampaignStatus> RunAsync(string text, Caller owner, string? followUp)
    {
        // Workers do not wait until their values have arrived.
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(10));
        while (Volatile.Read(ref _unstored) > 0)
        {
            await timer.WaitForNextTickAsync(timeout.Token);
        }

        var submission = new CampaignSubmission(text, 64, Id: $"run-{++_submissions}") { FollowUp = followUp };
        return await AwaitEndAsync((await _cluster.Service.SubmitAsync(submission, owner)).Campaign, owner);
    }

    private async Task<CampaignStatus> AwaitEndAsync(string id, Caller owner)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        while (true)
        {
            if (await _cluster.Service.GetStatusAsync(id, owner) is { HasEnded: true } status)
            {
                return status;
            }

            await timer.WaitForNextTickAsync(timeout.Token);
        }
    }
}
