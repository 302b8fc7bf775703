using System.Text.Json;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Runs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Search;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Cluster;

/// <summary>Searches on a faulty cluster. The fake cluster computes real results.</summary>
/// <remarks>
/// A search (<c>balance</c>, or <c>reverse-stress</c> with its alias <c>break</c>) works in rounds. Each round is
/// submitted to the cluster as a campaign of its own.
/// </remarks>
[Collection(SmallRun.Collection)]
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class ClusterSearchTests : IAsyncLifetime, IDisposable
{
    private const string OtherEngine = "9.0.0+upgraded";

    private readonly TempFolder _runs = new();
    private FakeCluster _cluster = null!;
    private int _rounds;

    /// <summary>Runs after a round was computed, and receives its number, counted from 1.</summary>
    private Action<FakeCampaign, int> _afterRound = (_, _) => { };

    private FakeCampaignService Front => _cluster.Service;

    private string RoundsPath => _runs[SearchRounds.FolderName];

    public async Task InitializeAsync()
    {
        _cluster = await FakeCluster.StartAsync();
        Front.OnSubmit = submission =>
        {
            var campaign = FakeCampaign.Completed(submission, Compute(submission));
            _rounds++;
            _afterRound(campaign, _rounds);
            return campaign;
        };
        Front.OnRetry = campaign => Replace(campaign, Compute(campaign.Submission));
    }

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    public void Dispose() => _runs.Dispose();

    [Fact]
    public async Task Balance_records_the_engine_of_the_cluster_and_leaves_no_rounds()
    {
        _afterRound = (campaign, _) => campaign.Status = campaign.Status with { Engine = OtherEngine };

        (await BalanceAsync()).Expect(ExitCode.Ok);

        var manifest = RunManifest.Read(Path.Combine(_runs["found"], "manifest.json"));
        Assert.Equal((OtherEngine, $"cluster {_cluster.Address}"), (manifest.Engine, manifest.Machine));
        Assert.Null(manifest.Cluster);
        Assert.Equal([_runs["found"]], Directory.GetDirectories(_runs.Path));
        Assert.Empty(Front.Campaigns);
    }

    [Fact]
    public async Task A_search_does_not_simulate_the_evidence_that_the_cluster_lacks()
    {
        Front.OnGetDecision = _ => [];

        foreach (var ended in new[] { await BreakAsync(), await BalanceAsync() })
        {
            Assert.StartsWith("the evidence of round", ended.Expect(ExitCode.Failed).ErrorLines[^1]);
        }
    }

    [Fact]
    public async Task A_disputed_round_stops_the_search_and_is_kept_until_the_dispute_is_resolved()
    {
        _afterRound = (campaign, _) => campaign.Status.Counts[CounterNames.Disputed] = 2;

        var disputed = (await BalanceAsync()).Expect(ExitCode.Failed);

        Assert.StartsWith("DISPUTED", disputed.ErrorLines[^1], StringComparison.Ordinal);
        Assert.Empty(disputed.Out);
        Assert.False(Directory.Exists(_runs["found"]));
        var (id, evidence) = Assert.Single(Front.Campaigns);
        Assert.Equal(2, RunManifest.Read(Path.Combine(RoundsPath, id, "manifest.json")).DisputedCells);
        (await BalanceAsync()).Expect(ExitCode.Failed);

        evidence.Status.Counts[CounterNames.Disputed] = 0;
        (await BalanceAsync()).Expect(ExitCode.Ok);
        Assert.Empty(Front.Campaigns);
    }

    [Fact]
    public async Task Results_that_do_not_match_the_audited_hash_stop_the_search()
    {
        _afterRound = (campaign, _) => campaign.Complete(Corrupt(Compute(campaign.Submission)));

        var ended = (await BalanceAsync()).Expect(ExitCode.Failed);

        Assert.StartsWith(GridErrorCode.ResultsDiffer.ToText(), ended.ErrorLines[^1], StringComparison.Ordinal);
        Assert.False(Directory.Exists(_runs["found"]));
    }

    [Fact]
    public async Task A_search_is_repeated_when_the_final_audit_corrects_an_earlier_round()
    {
        var expected = (await BreakAsync()).Expect(ExitCode.Ok);
        _rounds = 0;
        _afterRound = (campaign, round) =>
        {
            if (round == 1)
            {
                Replace(campaign, Corrupt(Compute(campaign.Submission)));
            }
        };

        var corrected = (await BreakAsync()).Expect(ExitCode.Ok);

        Assert.Equal(expected.Out, corrected.Out);
        Assert.Empty(Front.Campaigns);
    }

    [Fact]
    public async Task A_search_stops_and_removes_its_round_if_the_results_have_another_layout()
    {
        _afterRound = (campaign, _) => campaign.Status = campaign.Status with { Layout = "0123456789abcdef" };

        foreach (var ended in new[] { await BreakAsync(), await BalanceAsync() })
        {
            Assert.StartsWith("LAYOUT_CHANGED", ended.Expect(ExitCode.NotFound).ErrorLines[^1]);
        }

        Assert.DoesNotContain(nameof(Front.GetResultsAsync), Front.Calls);
        Assert.Empty(Front.Campaigns);
    }

    [Fact]
    public async Task An_upgrade_between_rounds_stops_the_search_and_the_next_attempt_uses_only_the_new_engine()
    {
        _afterRound = (campaign, round) =>
            campaign.Status = campaign.Status with { Engine = round == 1
                ? RunVersion.Compute(BuiltInComponents.Catalog) : OtherEngine };

        var stopped = (await BreakAsync()).Expect(ExitCode.Failed);

        Assert.StartsWith("ENGINE_CHANGED", stopped.ErrorLines[^1], StringComparison.Ordinal);
        Assert.Empty(Front.Campaigns);
        Assert.Empty(Directory.GetDirectories(_runs.Path));
        using var json = JsonDocument.Parse((await BreakAsync()).Expect(ExitCode.Ok).Out);
        Assert.Equal(OtherEngine, json.RootElement.GetProperty("engine").GetString());
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 1)]
    public async Task An_aborted_search_removes_its_rounds_and_reuses_them_unless_a_silo_turns_out_faulty(
        int conflicts, int repeatedRounds)
    {
        var expected = (await BreakAsync()).Expect(ExitCode.Ok);
        var allRounds = _rounds;
        _rounds = 0;
        Front.BeforeCall = call => call == nameof(Front.SubmitAsync) && _rounds == 1
            ? throw new GridException(GridErrorCode.Busy, "the quota is used up")
            : Task.CompletedTask;

        (await BreakAsync()).Expect(ExitCode.Busy);
        Assert.Empty(Front.Campaigns);

        Front.BeforeCall = _ => Task.CompletedTask;
        _afterRound = (campaign, _) => campaign.Status.Counts[CounterNames.Conflicts] = conflicts;
        Assert.Equal(expected.Out, (await BreakAsync()).Expect(ExitCode.Ok).Out);
        Assert.Equal(allRounds + repeatedRounds, _rounds);
    }

    [Fact]
    public async Task An_interrupted_search_cancels_and_removes_its_running_round()
    {
        using var stop = new CancellationTokenSource();
        Front.OnSubmit = FakeCampaign.Running;
        Front.BeforeCall = call => call == nameof(Front.GetResultsAsync) ? stop.CancelAsync() : Task.CompletedTask;
        string[] arguments = [SmallRun.File, "--cluster", _cluster.Address, "--runs", _runs.Path];
        var configuration = new CommandContext(new(BuiltInComponents.Catalog)) { ProcessTerminationTimeout = null };

        var ended = await ConsoleRun.RunAsync(
            () => BalanceCommand.Create().Parse(arguments).InvokeAsync(configuration, stop.Token));

        ended.Expect(ExitCode.Interrupted);
        Assert.Contains(nameof(Front.CancelAsync), Front.Calls);
        Assert.Empty(Front.Campaigns);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Break_does_not_succeed_when_stress_cases_could_not_be_computed(int failingRound)
    {
        IReadOnlyList<CellResult> Fail(FakeCampaign campaign) =>
            [.. Compute(campaign.Submission).Select(result => new CellResult(result.Cell, [], "NOT_FINITE"))];
        FakeCampaign? failing = null;
        _afterRound = (campaign, round) =>
        {
            if (round == failingRound)
            {
                failing = campaign;
                Replace(campaign, Fail(campaign));
            }
        };
        Front.OnRetry = campaign =>
            Replace(campaign, campaign == failing ? Fail(campaign) : Compute(campaign.Submission));

        var ended = (await BreakAsync()).Expect(ExitCode.Failed);

        Assert.Contains("NOT_FINITE", ended.Out + ended.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0.001, 0.002, "pass", ExitCode.Ok)]
    [InlineData(0.001, 0.02, "open", ExitCode.Open)]
    [InlineData(0.02, 0.03, "fail", ExitCode.LimitViolated)]
    public async Task Break_has_the_verdict_of_its_base_case(double low, double high, string status, int exit)
    {
        void SetEstimates(FakeCampaign campaign) => Replace(
            campaign, WithInterval(Compute(campaign.Submission), low, high));
        _afterRound = (campaign, _) => SetEstimates(campaign);
        Front.OnRetry = SetEstimates;

        using var json = JsonDocument.Parse((await BreakAsync()).Expect(exit).Out);

        Assert.Equal(status, json.RootElement.GetProperty("status").GetString());
    }

    private static IReadOnlyList<CellResult> Compute(CampaignSubmission submission)
    {
        var campaign = CampaignLoader.Parse(submission.Text, BuiltInComponents.Catalog);
        return CellRunner.Run(new ScenarioPlan(campaign, submission.BlockPaths));
    }

    /// <summary>Returns the results of a faulty silo, which reports every estimate as 1.</summary>
    private static IReadOnlyList<CellResult> Corrupt(IReadOnlyList<CellResult> results) => WithInterval(results, 1, 1);

    /// <summary>Replaces every estimate by an interval, with the value at its lower end.</summary>
    private static IReadOnlyList<CellResult> WithInterval(IReadOnlyList<CellResult> results, double low, double high) =>
        [.. results.Select(result => result with
        {
            Estimates = [.. result.Estimates.Select(estimate => estimate with { Value = low, Low = low, High = high })],
        })];

    private static void Replace(FakeCampaign campaign, IReadOnlyList<CellResult> results)
    {
        campaign.Status = campaign.Status with { Done = 0, Failed = 0 };
        campaign.AddResults(results);
        campaign.Complete(results);
    }

    private Task<CliResult> BalanceAsync() =>
        ConsoleRun.RunAsync("balance", SmallRun.File, "--cluster", _cluster.Address, "--runs", _runs.Path, "--id",
            "found");

    private Task<CliResult> BreakAsync() => ConsoleRun.RunAsync(
        "reverse-stress", SmallRun.File, "--cell", "11", "--cluster", _cluster.Address, "--runs", _runs.Path, "-o",
        "json",
        "--set", "uncertainties={eth.volatility: [150 %/yr]}", "--set", "limits=[twap.lag.mean < 1 %]");
}
