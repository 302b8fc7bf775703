using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Runtime;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Grains.Tests.ModelChecking;

/// <summary>Reachable states on three silos, against one thread.</summary>
public sealed class CheckGrainTests(CheckGrainTests.ThreeSilos silos) : IClassFixture<CheckGrainTests.ThreeSilos>
{
    /// <summary>Counts as in the tests of the models: TLC has the same.</summary>
    [Fact]
    public async Task Counts_are_those_of_other_checkers()
    {
        var now = (await Ended(silos.Cluster, Question("two-phase", "n=5"))).Progress;

        Assert.Equal((8832, 58_146, 17), (now.Distinct, now.Generated, now.Depth));
    }

    [Theory]
    [InlineData("lending", 7)]
    [InlineData("governance", 7)]
    [InlineData("die-hard", 7)]
    [InlineData("vault", 4)]
    [InlineData("bridge", 0)]
    [InlineData("overflow", 11)]
    [InlineData("rounding-18-decimals", 2)]
    [InlineData("index-write", 0)]
    [InlineData("vacuous", 0)]
    public async Task Verdicts_and_traces_are_those_of_one_thread(string name, int trace)
    {
        var question = Question(name);
        var model = question.Read();
        var alone = Exploration.Run(model, 1, question.StatesMost, 1 << 24, _ => { }, default);
        var outcome = await Ended(silos.Cluster, question);

        Assert.Equal(trace, outcome.Rules[0].Trace.Count);
        Assert.Equal(Text(alone), Text(outcome));
    }

    [Theory]
    [InlineData("expansion", "too large")]
    [InlineData("false-symmetry", "cannot be verified")]
    [InlineData("index-read", "debt[3] does not exist")]
    public async Task An_unsound_or_oversized_model_is_rejected(string name, string reason)
    {
        var rejection = await Assert.ThrowsAsync<GridException>(() => Ended(silos.Cluster, Question(name)));

        Assert.Equal("INVALID", rejection.Code);
        Assert.Contains(reason, rejection.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_silo_decides_leads_to_only_within_its_memory_budget()
    {
        var model = Question("bridge").Read();
        var decided = Exploration.Run(model, 1, long.MaxValue, 1 << 24, _ => { }, default);
        var rules = decided.Rules.Select(rule => rule.Kind == RuleKind.LeadsTo ? rule with { Holds = null } : rule);
        var pending = decided with { Rules = [.. rules] };
        foreach (var (bytes, expected) in new[] { (1 << 10, pending), (1 << 20, decided) })
        {
            var room = new CheckRoom(bytes);

            var outcome = await SiloLiveness.DecideAsync(model, pending, room, "ann", default);

            Assert.Equal(Text(expected), Text(outcome));
            Assert.Equal(0, room.Taken);
        }
    }

    [Fact]
    public async Task A_search_that_gives_up_does_so_at_the_same_level()
    {
        var question = Question("two-phase", "n=5") with { StatesMost = 1000 };
        var alone = Exploration.Run(question.Read(), 1, question.StatesMost, 1 << 24, _ => { }, default);

        Assert.False(alone.IsExhaustive);
        Assert.Equal(Text(alone), Text(await Ended(silos.Cluster, question)));
    }

    [Theory]
    [InlineData("version: 1\nmodel: x\nvariables: {a: 0..b}\nactions: {go: true -> a = 1}\n", "EXPRESSION")]
    [InlineData("constants: {n: 1}\nsweep: {n: [1, 2]}\nvariables: {a: 0..n}\nactions: {}\n", "sweeps n")]
    [InlineData("variables: {a: 0..9}\nactions: {go: 'all(i in 1..99999999: a = i) -> a = 1'}\n", "too large")]
    [InlineData("variables: {'a[99999999]': 0..0}\nactions: {go: 'true -> a[1] = 0'}\nsymmetry: [[a]]\n", "at most 64")]
    public async Task What_is_no_model_is_refused_and_harms_no_silo(string text, string why)
    {
        var refusal = await Assert.ThrowsAsync<GridException>(
            () => Ended(silos.Cluster, new CheckQuestion(text, [], long.MaxValue)));

        Assert.Equal("INVALID", refusal.Code);
        Assert.Contains(why, refusal.Message, StringComparison.Ordinal);
    }

    /// <summary>Compiled, such formulas would take the stack of a thread, and with it the silo.</summary>
    [Theory]
    [InlineData("(")]
    [InlineData("not ")]
    [InlineData("a = 1 and ")]
    public async Task Formulas_without_end_are_refused_and_harm_no_silo(string again)
    {
        var formula = string.Concat(Enumerable.Repeat(again, 20_000)) + "a = 1 -> a = 1";
        var text = $"variables: {{a: 0..9}}\nactions: {{go: '{formula}'}}\n";

        Assert.Equal("INVALID", (await Assert.ThrowsAsync<GridException>(
            () => Ended(silos.Cluster, new CheckQuestion(text, [], long.MaxValue)))).Code);
    }

    [Fact]
    public async Task Viewers_may_not_ask() => Assert.Equal("FORBIDDEN", (await Assert.ThrowsAsync<GridException>(
        () => silos.Cluster.Front.SubmitCheck(Question("lending"), new Caller("eve", Role.Viewer)))).Code);

    [Fact]
    public async Task States_that_have_no_room_are_refused_until_there_is_some()
    {
        var room = silos.Cluster.Cluster.GetSiloServiceProvider(silos.Cluster.Cluster.Silos[0].SiloAddress)
            .GetRequiredService<CheckRoom>();
        var question = Question("swap");
        Assert.Throws<GridException>(() => room.Take("other", 1L << 60));
        var refusal = await Assert.ThrowsAsync<GridException>(() => Ended(silos.Cluster, question));
        room.Take("other", -(1L << 60));

        Assert.Equal("BUSY", refusal.Code);
        Assert.Equal(41, (await Ended(silos.Cluster, question)).Progress.Distinct);
    }

    /// <summary>The counts are those of one thread.</summary>
    [Fact]
    public async Task A_check_begins_anew_when_a_silo_dies()
    {
        await using var cluster = await TestCluster.Start(3);
        using var stop = new CancellationTokenSource(TimeSpan.FromMinutes(5));
        var pace = new PollPace();
        var job = await cluster.Front.SubmitCheck(Question("two-phase", "n=8"), Caller.Local);
        while (job.Status!.Distinct <= 1000)
        {
            await pace.Wait(true, stop.Token);
            job = await cluster.Front.PollCheck(job.Id, Caller.Local);
        }

        await cluster.Cluster.KillSiloAsync(cluster.Cluster.Silos[^1]);
        while (job.State == CheckState.Running)
        {
            await pace.Wait(true, stop.Token);
            try
            {
                job = await cluster.Front.PollCheck(job.Id, Caller.Local);
            }
            catch (Exception e) when (e is OrleansException or TimeoutException or GridException { Code: "STORE_DOWN" })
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
    public async Task A_check_that_nobody_asks_about_ends_and_frees_its_memory()
    {
        await using var cluster = await TestCluster.Start(2);
        CheckRoom[] rooms = [.. cluster.Cluster.Silos.Select(s =>
            cluster.Cluster.GetSiloServiceProvider(s.SiloAddress).GetRequiredService<CheckRoom>())];
        var (question, pace) = (Question("two-phase", "n=10"), new PollPace());
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(120));
        var id = (await cluster.Front.SubmitCheck(question, Caller.Local)).Id;
        while ((await cluster.Front.PollCheck(id, Caller.Local)).Status!.Distinct < 1000)
        {
            await pace.Wait(true, stop.Token);
        }

        Assert.All(rooms, r => Assert.True(r.Taken > 0));
        var management = cluster.Cluster.GetSiloServiceProvider(cluster.Cluster.Silos[0].SiloAddress)
            .GetRequiredService<IGrainFactory>().GetGrain<IManagementGrain>(0);
        while (rooms.Any(r => r.Taken > 0))
        {
            await management.ForceActivationCollection(TimeSpan.Zero);
            await pace.Wait(true, stop.Token);
        }
    }

    /// <summary>The model has one state per level, so the check must notice the cancellation between levels.</summary>
    [Fact]
    public async Task Only_its_owner_or_an_operator_can_see_and_cancel_a_check_and_cancelling_frees_its_memory()
    {
        var cluster = silos.Cluster.Cluster;
        var front = silos.Cluster.Front;
        var owner = new Caller("ann", Role.Submitter);
        var stranger = new Caller("bob", Role.Submitter);
        var counter = new CheckQuestion(
            "variables: {a: 0..1000000000}\nactions: {count: a < 1000000000 -> a = a + 1}\n", [], long.MaxValue);
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(120));
        var pace = new PollPace();
        var id = (await front.SubmitCheck(counter, owner)).Id;
        while ((await front.PollCheck(id, owner)).Status!.Distinct < 2)
        {
            await pace.Wait(true, stop.Token);
        }

        var poll = await Assert.ThrowsAsync<GridException>(() => front.PollCheck(id, stranger));
        var cancel = await Assert.ThrowsAsync<GridException>(() => front.CancelCheck(id, "", stranger));
        Assert.Equal(("UNKNOWN_CHECK", "UNKNOWN_CHECK"), (poll.Code, cancel.Code));
        Assert.Empty(await front.ListChecks(stranger));
        Assert.Contains(await front.ListChecks(Caller.Local), job => job.Id == id && job.Owner == "ann");

        await front.CancelCheck(id, "too large", Caller.Local);

        var ended = await Assert.ThrowsAsync<GridException>(
            () => new CampaignClient(front, owner).FollowCheckAsync(id, _ => { }, stop.Token));
        Assert.Equal("CANCELLED", ended.Code);
        while (cluster.Silos.Any(
            silo => cluster.GetSiloServiceProvider(silo.SiloAddress).GetRequiredService<CheckRoom>().Taken > 0))
        {
            await pace.Wait(true, stop.Token);
        }
    }

    private static CheckQuestion Question(string model, params string[] constants) => new(
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "models", $"{model}.yaml")), constants, 10_000_000);

    private static string Text(CheckOutcome outcome) => JsonSerializer.Serialize(outcome with { Bytes = 0 });

    private static async Task<CheckOutcome> Ended(TestCluster cluster, CheckQuestion question)
    {
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(120));
        var client = new CampaignClient(cluster.Front, Caller.Local);
        var submitted = await client.SubmitCheckAsync(question);
        var completed = await client.FollowCheckAsync(submitted.Id, _ => { }, stop.Token);
        return completed.Status!.ToOutcome()!;
    }

    public sealed class ThreeSilos : IAsyncLifetime
    {
        public TestCluster Cluster { get; private set; } = null!;

        public async Task InitializeAsync() => Cluster = await TestCluster.Start(3);

        public async Task DisposeAsync() => await Cluster.DisposeAsync();
    }
}
