using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Grains.Tests.ModelChecking;

/// <summary>Tests that compare model checks on three silos with single-threaded checks.</summary>
public sealed class CheckGrainTests(CheckGrainTests.ThreeSilos silos) : IClassFixture<CheckGrainTests.ThreeSilos>
{
    /// <summary>
    /// The expected counts are the same as in the model tests, and match those of TLC, the model checker of TLA+.
    /// </summary>
    [Fact]
    public async Task State_counts_match_those_of_TLC()
    {
        var progress = (await RunCheck(silos.Cluster, Request("two-phase", "n=5"))).Progress;

        Assert.Equal((8832, 58_146, 17), (progress.Distinct, progress.Generated, progress.Depth));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("lending", 7)]
    [InlineData("governance", 7)]
    [InlineData("die-hard", 7)]
    [InlineData("vault", 4)]
    [InlineData("bridge", 0)]
    [InlineData("overflow", 11)]
    [InlineData("rounding-18-decimals", 2)]
    [InlineData("index-write", 0)]
    [InlineData("vacuous", 0)]
    public async Task Verdicts_and_traces_match_a_single_threaded_check(string name, int traceLength)
    {
        var request = Request(name);
        var model = request.ParseModel();
        var singleThreaded = ExploreOnOneThread(model, request.MaxStates);
        var outcome = await RunCheck(silos.Cluster, request);

        Assert.Equal(traceLength, outcome.Rules[0].Trace.Count);
        Assert.Equal(Text(singleThreaded), Text(outcome));
    }

    [Theory]
    [InlineData("expansion", "too large")]
    [InlineData("false-symmetry", "cannot be verified")]
    [InlineData("index-read", "debt[3] does not exist")]
    public async Task An_unsound_or_oversized_model_is_rejected(string name, string reason)
    {
        var rejection = await Assert.ThrowsAsync<GridException>(() => RunCheck(silos.Cluster, Request(name)));

        Assert.Equal(GridErrorCode.Invalid, rejection.Code);
        Assert.Contains(reason, rejection.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_silo_decides_leads_to_only_within_its_memory_budget()
    {
        var model = Request("bridge").ParseModel();
        var decided = ExploreOnOneThread(model, long.MaxValue);
        var rules = decided.Rules.Select(rule => rule.Kind == RuleKind.LeadsTo ? rule with { Holds = null } : rule);
        var pending = decided with { Rules = [.. rules] };
        foreach (var (bytes, expected) in new[] { (1 << 10, pending), (1 << 20, decided) })
        {
            var budget = new CheckMemoryBudget(bytes);

            var outcome = await SiloLiveness.DecideAsync(model, pending, budget, "ann", default);

            Assert.Equal(Text(expected), Text(outcome));
            Assert.Equal(0, budget.UsedBytes);
        }
    }

    [Fact]
    public async Task A_search_that_reaches_the_state_limit_stops_at_the_same_level_as_a_single_thread()
    {
        var request = Request("two-phase", "n=5") with { MaxStates = 1000 };
        var singleThreaded = ExploreOnOneThread(request.ParseModel(), request.MaxStates);

        Assert.False(singleThreaded.IsExhaustive);
        Assert.Equal(Text(singleThreaded), Text(await RunCheck(silos.Cluster, request)));
    }

    [Theory]
    [InlineData("version: 1\nmodel: x\nvariables: {a: 0..b}\nactions: {go: true -> a = 1}\n", "EXPRESSION")]
    [InlineData("constants: {n: 1}\nsweep: {n: [1, 2]}\nvariables: {a: 0..n}\nactions: {}\n", "sweeps n")]
    [InlineData("variables: {a: 0..9}\nactions: {go: 'all(i in 1..99999999: a = i) -> a = 1'}\n", "too large")]
    [InlineData("variables: {'a[99999999]': 0..0}\nactions: {go: 'true -> a[1] = 0'}\nsymmetry: [[a]]\n", "at most 64")]
    public async Task An_invalid_model_is_rejected_without_crashing_a_silo(string text, string reason)
    {
        var rejection = await Assert.ThrowsAsync<GridException>(
            () => RunCheck(silos.Cluster, new CheckRequest(text, [], long.MaxValue)));

        Assert.Equal(GridErrorCode.Invalid, rejection.Code);
        Assert.Contains(reason, rejection.Message, StringComparison.Ordinal);
    }

    /// <summary>Compiling these formulas would overflow the stack and crash the silo.</summary>
    [Theory]
    [Trait("Length", "Long")]
    [InlineData("(")]
    [InlineData("not ")]
    [InlineData("a = 1 and ")]
    public async Task Deeply_nested_formulas_are_rejected_without_crashing_a_silo(string fragment)
    {
        var formula = string.Concat(Enumerable.Repeat(fragment, 20_000)) + "a = 1 -> a = 1";
        var text = $"variables: {{a: 0..9}}\nactions: {{go: '{formula}'}}\n";

        Assert.Equal(GridErrorCode.Invalid, (await Assert.ThrowsAsync<GridException>(
            () => RunCheck(silos.Cluster, new CheckRequest(text, [], long.MaxValue)))).Code);
    }

    [Fact]
    public async Task A_viewer_cannot_submit_a_check()
    {
        var viewer = new Caller("eve", Role.Viewer);
        var rejection = await Assert.ThrowsAsync<GridException>(
            () => silos.Cluster.Service.SubmitCheckAsync(Request("lending"), viewer));

        Assert.Equal(GridErrorCode.Forbidden, rejection.Code);
    }

    [Fact]
    public async Task A_check_is_rejected_until_the_memory_budget_has_capacity()
    {
        var budget = silos.Cluster.Cluster.GetSiloServiceProvider(silos.Cluster.Cluster.Silos[0].SiloAddress)
            .GetRequiredService<CheckMemoryBudget>();
        var request = Request("swap");
        Assert.Throws<GridException>(() => budget.Charge("other", 1L << 60));
        var rejection = await Assert.ThrowsAsync<GridException>(() => RunCheck(silos.Cluster, request));
        budget.Charge("other", -(1L << 60));

        Assert.Equal(GridErrorCode.Busy, rejection.Code);
        Assert.Equal(41, (await RunCheck(silos.Cluster, request)).Progress.Distinct);
    }

    /// <summary>The expected counts come from a single-threaded check.</summary>
    [Fact]
    [Trait("Length", "Long")]
    public async Task A_check_restarts_when_a_silo_dies()
    {
        await using var cluster = await TestCluster.Start(silos: 3);
        using var stop = new CancellationTokenSource(TimeSpan.FromMinutes(5));
        var backoff = new PollingBackoff(TimeSpan.FromSeconds(1));
        var job = await cluster.Service.SubmitCheckAsync(Request("two-phase", "n=8"), Caller.Local);
        while (job.Status!.Distinct <= 1000)
        {
            await backoff.WaitAsync(madeProgress: true, stop.Token);
            job = await cluster.Service.PollCheckAsync(job.Id, Caller.Local);
        }

        await cluster.Cluster.KillSiloAsync(cluster.Cluster.Silos[^1]);
        while (job.State == CheckState.Running)
        {
            await backoff.WaitAsync(madeProgress: true, stop.Token);
            try
            {
                job = await cluster.Service.PollCheckAsync(job.Id, Caller.Local);
            }
            catch (Exception e) when (e is OrleansException or TimeoutException
                or GridException { Code: GridErrorCode.StoreDown })
            {
                // The lost silo was the gateway or the coordinator. The command line also polls again in this case.
            }
        }

        Assert.Equal(CheckState.Completed, job.State);
        var outcome = job.Status!.ToOutcome()!;
        Assert.Equal(2, cluster.Cluster.Silos.Count);
        Assert.Equal((1_745_408, 18_507_778, true),
            (outcome.Progress.Distinct, outcome.Progress.Generated, outcome.IsExhaustive));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_check_that_is_not_polled_ends_and_frees_its_memory()
    {
        await using var cluster = await TestCluster.Start(silos: 2);
        CheckMemoryBudget[] budgets = [.. cluster.Cluster.Silos.Select(s =>
            cluster.Cluster.GetSiloServiceProvider(s.SiloAddress).GetRequiredService<CheckMemoryBudget>())];
        var request = Request("two-phase", "n=10");
        var backoff = new PollingBackoff(TimeSpan.FromSeconds(1));
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(120));
        var id = (await cluster.Service.SubmitCheckAsync(request, Caller.Local)).Id;
        while ((await cluster.Service.PollCheckAsync(id, Caller.Local)).Status!.Distinct < 1000)
        {
            await backoff.WaitAsync(madeProgress: true, stop.Token);
        }

        Assert.All(budgets, budget => Assert.True(budget.UsedBytes > 0));
        var management = cluster.Cluster.GetSiloServiceProvider(cluster.Cluster.Silos[0].SiloAddress)
            .GetRequiredService<IGrainFactory>().GetGrain<IManagementGrain>(0);
        while (budgets.Any(budget => budget.UsedBytes > 0))
        {
            await management.ForceActivationCollection(TimeSpan.Zero);
            await backoff.WaitAsync(madeProgress: true, stop.Token);
        }
    }

    /// <summary>The model has one state per level, so the check must notice the cancellation between levels.</summary>
    [Fact]
    [Trait("Length", "Long")]
    public async Task Only_its_owner_or_an_operator_can_see_and_cancel_a_check_and_cancelling_frees_its_memory()
    {
        var cluster = silos.Cluster.Cluster;
        var service = silos.Cluster.Service;
        var owner = new Caller("ann", Role.Submitter);
        var stranger = new Caller("bob", Role.Submitter);
        var counter = new CheckRequest(
            "variables: {a: 0..1000000000}\nactions: {count: a < 1000000000 -> a = a + 1}\n", [], long.MaxValue);
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(120));
        var backoff = new PollingBackoff(TimeSpan.FromSeconds(1));
        var id = (await service.SubmitCheckAsync(counter, owner)).Id;
        while ((await service.PollCheckAsync(id, owner)).Status!.Distinct < 2)
        {
            await backoff.WaitAsync(madeProgress: true, stop.Token);
        }

        var poll = await Assert.ThrowsAsync<GridException>(() => service.PollCheckAsync(id, stranger));
        var cancel = await Assert.ThrowsAsync<GridException>(() => service.CancelCheckAsync(id, "", stranger));
        Assert.Equal((GridErrorCode.UnknownCheck, GridErrorCode.UnknownCheck), (poll.Code, cancel.Code));
        Assert.Empty(await service.ListChecksAsync(stranger));
        Assert.Contains(await service.ListChecksAsync(Caller.Local), job => job.Id == id && job.Owner == "ann");

        await service.CancelCheckAsync(id, "too large", Caller.Local);

        var ended = await Assert.ThrowsAsync<GridException>(
            () => new CampaignClient(service, owner).FollowCheckAsync(id, _ => { }, stop.Token));
        Assert.Equal(GridErrorCode.Cancelled, ended.Code);
        var budgets = cluster.Silos.Select(
            silo => cluster.GetSiloServiceProvider(silo.SiloAddress).GetRequiredService<CheckMemoryBudget>());
        while (budgets.Any(budget => budget.UsedBytes > 0))
        {
            await backoff.WaitAsync(madeProgress: true, stop.Token);
        }
    }

    private static CheckRequest Request(string model, params string[] constants) => new(
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "models", $"{model}.yaml")), constants, 10_000_000);

    private static CheckOutcome ExploreOnOneThread(CheckModel model, long maxStates)
    {
        const int Threads = 1;
        const long MemoryBytes = 1 << 24;
        return Exploration.Run(model, Threads, maxStates, MemoryBytes, _ => { }, default);
    }

    private static string Text(CheckOutcome outcome) => JsonSerializer.Serialize(outcome with { Bytes = 0 });

    private static async Task<CheckOutcome> RunCheck(TestCluster cluster, CheckRequest request)
    {
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(120));
        var client = new CampaignClient(cluster.Service, Caller.Local);
        var submitted = await client.SubmitCheckAsync(request);
        var completed = await client.FollowCheckAsync(submitted.Id, _ => { }, stop.Token);
        return completed.Status!.ToOutcome()!;
    }

    public sealed class ThreeSilos : IAsyncLifetime
    {
        public TestCluster Cluster { get; private set; } = null!;

        public async Task InitializeAsync() => Cluster = await TestCluster.Start(silos: 3);

        public async Task DisposeAsync() => await Cluster.DisposeAsync();
    }
}
