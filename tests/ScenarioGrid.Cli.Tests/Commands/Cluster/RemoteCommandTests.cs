using System.Text.Json;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Cli.Tests.Commands.Cluster;

/// <summary>The output and exit codes of commands that act on campaigns of a cluster.</summary>
[Collection(SmallRun.Collection)]
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public class RemoteCommandTests(SmallRun run)
{
    [Fact]
    public async Task Watch_prints_the_summary_of_a_finished_campaign()
    {
        await using var cluster = await StartFinishedAsync();
        var ended = (await RunOnAsync(cluster, "watch", "small-01")).Expect(ExitCode.Ok);
        Assert.StartsWith("small-01 completed in 60 s: 12/12 configurations, 0 failed, sha256 ",
            Assert.Single(ended.OutLines),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task Watch_starts_at_the_current_progress_and_continues_to_the_end()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        var campaign = FakeCampaign.Running(small.Submission);
        campaign.AddResults(small.Results.Take(6));
        campaign.Status = campaign.Status with { Tasks = new(Ready: 5, Running: 1, TaskProgress.Sweep, "s1") };
        cluster.Service.Campaigns["small-01"] = campaign;
        var polls = 0;
        cluster.Service.BeforeCall = call =>
        {
            if (call == nameof(ICampaignService.GetStatusAsync) && ++polls == 3)
            {
                campaign.AddResults(small.Results.Skip(6));
                campaign.Complete(small.Results);
            }

            return Task.CompletedTask;
        };
        var ended = (await RunOnAsync(cluster, "watch", "small-01")).Expect(ExitCode.Ok);
        Assert.Equal("configurations 6/12: 50 %  1 silo", ended.ErrorLines[0]);
        Assert.Matches(@"silo .*: \d+/\d+ workers busy", ended.ErrorLines[1]);
        Assert.Single(ended.OutLines);
    }

    [Theory]
    [InlineData("plain", "checking: tactics  about 3 min left  then: 2 x assumptions, report  1 tasks running")]
    [InlineData("json", """stepsLeft":["tactics","assumptions","assumptions","report"],"secondsLeft":180,""")]
    public async Task Watch_shows_the_checks_that_remain_and_their_time(string mode, string expected)
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        var campaign = FakeCampaign.Running(small.Submission);
        campaign.AddResults(small.Results);
        var tasks = new TaskProgress(Ready: 5, Running: 1, "tactics", "s1")
        {
            StepsLeft = ["tactics", "assumptions", "assumptions", "report"], SecondsLeft = 180,
        };
        campaign.Status = campaign.Status with { State = CampaignState.Auditing, Tasks = tasks };
        cluster.Service.Campaigns["small-01"] = campaign;
        var polls = 0;
        cluster.Service.BeforeCall = call =>
        {
            if (call == nameof(ICampaignService.GetStatusAsync) && ++polls == 3)
            {
                campaign.Complete(small.Results);
            }

            return Task.CompletedTask;
        };

        var ended = (await RunOnAsync(cluster, "watch", "small-01", "--progress", mode)).Expect(ExitCode.Ok);

        Assert.Contains(expected, ended.ErrorLines[0], StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task Ctrl_C_stops_watch_and_prints_how_to_continue()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        cluster.Service.Campaigns["small-01"] = FakeCampaign.Running(small.Submission);
        using var child = CliProcess.Start("watch", "small-01", "--cluster", cluster.Address);
        await child.WaitForMessageAsync("configurations 0/12");
        child.Signal("INT");
        Assert.Contains("small-01 is still running; follow it with: scenariogrid watch small-01",
            (await child.WaitForExitAsync()).Expect(ExitCode.Interrupted).Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("wait")]
    [InlineData("watch")]
    public async Task Wait_and_watch_print_one_line_per_campaign_and_exit_with_the_worst_code(string command)
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await StartFinishedAsync();
        cluster.Service.Campaigns["other"] = FakeCampaign.Completed(
            small.Submission with { Id = "other" }, small.WithFailed(2));
        (await RunOnAsync(cluster, command, "small-01")).Expect(ExitCode.Ok);
        var ended = (await RunOnAsync(cluster, command, "small-01", "oth", "--timeout", "1m")).Expect(ExitCode.Failed);
        Assert.Equal(2, ended.OutLines.Length);
        Assert.Contains("other completed in 60 s: 12/12 configurations, 1 failed", ended.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, 0, StatusReason.Breach, ExitCode.LimitViolated)]
    [InlineData(0, 2, StatusReason.Inconclusive, ExitCode.Open)]
    [InlineData(3, 2, StatusReason.Checked, ExitCode.Ok)]
    public async Task Wait_and_watch_report_the_status_and_fetch_no_result(
        long passing, long open, StatusReason reason, int exit)
    {
        await using var cluster = await StartFinishedAsync();
        var small = cluster.Service["small-01"];
        small.Status = small.Status with { Passing = passing, Open = open, AuditedReason = reason };
        foreach (var command in new[] { "wait", "watch" })
        {
            var ended = (await RunOnAsync(cluster, command, "small-01")).Expect(exit);
            Assert.Contains(
                $"0 failed, {passing} checked and passing, ", ended.Out, StringComparison.Ordinal);
        }

        Assert.DoesNotContain(nameof(ICampaignService.GetResultsAsync), cluster.Service.Calls);
    }

    [Fact]
    public async Task Wait_exits_with_124_on_timeout()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        cluster.Service.Campaigns["small-01"] = FakeCampaign.Running(small.Submission);
        var ended = (await RunOnAsync(cluster, "wait", "small-01", "--timeout", "0.2s")).Expect(ExitCode.TimedOut);
        Assert.Equal("timed out after 0.2s; the campaigns keep running", ended.ErrorLines[^1]);
        (await RunOnAsync(cluster, "wait", "small-01", "--timeout", "soon")).Expect(ExitCode.Usage);
    }

    [Fact]
    public async Task Wait_continues_when_one_API_endpoint_stops()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        await using var other = await FakeCluster.StartAsync(cluster.Service);
        var campaign = FakeCampaign.Running(small.Submission);
        cluster.Service.Campaigns["small-01"] = campaign;
        var seen = new TaskCompletionSource();
        cluster.Service.BeforeCall = _ =>
        {
            seen.TrySetResult();
            return Task.CompletedTask;
        };
        var waiting = ConsoleRun.RunAsync("wait", "small-01", "--cluster", $"{cluster.Address},{other.Address}");
        await Task.WhenAny(seen.Task, waiting);
        await cluster.StopAsync();
        campaign.AddResults(small.Results);
        campaign.Complete(small.Results);
        Assert.Single((await waiting).Expect(ExitCode.Ok).OutLines);
    }

    [Fact]
    public async Task Logs_prints_each_event_with_its_time()
    {
        await using var cluster = await StartFinishedAsync();
        string[] lines = ["1970-01-01T00:00:01.000Z  accepted", "1970-01-01T00:01:01.500Z  completed"];
        Assert.Equal(lines, (await RunOnAsync(cluster, "logs", "small-01")).Expect(ExitCode.Ok).OutLines);
        Assert.Equal(lines, (await RunOnAsync(cluster, "logs", "small-01", "--follow")).Expect(ExitCode.Ok).OutLines);
    }

    [Fact]
    public async Task Cancel_records_its_reason()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        cluster.Service.Campaigns["small-01"] = FakeCampaign.Running(small.Submission);
        var ended = (await RunOnAsync(cluster, "cancel", "small-01", "--reason", "wrong seed & more")).Expect(
            ExitCode.Ok);
        Assert.Equal("small-01 cancelled: 0/12 configurations, 0 failed: wrong seed & more; status: incomplete",
            Assert.Single(ended.OutLines));
    }

    [Fact]
    public async Task Retried_cells_replace_their_failures_in_the_run_folder()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        var campaign = FakeCampaign.Completed(small.Submission, small.WithFailed(3, 8));
        cluster.Service.Campaigns["small-01"] = campaign;
        using var folder = new TempFolder();
        string[] show = ["show", "small-01", "--runs", folder.Path];
        var details = (await RunOnAsync(cluster, [.. show, "--details"])).Expect(ExitCode.Ok);
        Assert.Contains("configuration 8 failed", details.Out, StringComparison.Ordinal);

        Assert.Equal("small-01: 2 configurations will be recomputed",
            Assert.Single((await RunOnAsync(cluster, "retry", "small-01")).Expect(ExitCode.Ok).OutLines));
        campaign.AddResults(small.Results.Where(r => r.Cell is 3 or 8));
        campaign.Complete(small.Results);
        Assert.Equal(run.Result.SummaryLines, (await RunOnAsync(cluster, show)).Expect(ExitCode.Ok).SummaryLines);
        var part = Path.Combine("cells", "part-0.parquet");
        Assert.Equal(
            await File.ReadAllBytesAsync(Path.Combine(run.Run, part)),
            await File.ReadAllBytesAsync(Path.Combine(folder["small-01"], part)));
    }

    [Fact]
    public async Task Downloaded_results_are_not_fetched_again()
    {
        await using var cluster = await StartFinishedAsync();
        using var folder = new TempFolder();
        (await RunOnAsync(cluster, "show", "small-01", "--runs", folder.Path)).Expect(ExitCode.Ok);
        cluster.Service.Calls.Clear();
        (await RunOnAsync(cluster, "export", "small-01", "--runs", folder.Path)).Expect(ExitCode.Ok);
        Assert.DoesNotContain(nameof(ICampaignService.GetResultsAsync), cluster.Service.Calls);
    }

    [Theory]
    [InlineData("export")]
    [InlineData("verify", "--cells", "3")]
    [InlineData("report", "--format", "md", "--out", "-")]
    [InlineData("trace", "--cell", "2", "--path", "1", "--ticks", "0..1")]
    public async Task Commands_print_the_same_for_a_remote_campaign_as_for_a_local_run(
        string command, params string[] rest)
    {
        await using var cluster = await StartFinishedAsync("done");
        using var folder = new TempFolder();
        var local = (await ConsoleRun.RunAsync([command, "done", .. rest, "--runs", run.Root])).Expect(ExitCode.Ok);
        var remote = (await RunOnAsync(cluster, [command, "done", .. rest, "--runs", folder.Path])).Expect(ExitCode.Ok);
        Assert.Equal(local.Out, remote.Out);
    }

    [Fact]
    public async Task List_shows_the_campaigns_of_a_cluster()
    {
        await using var cluster = await StartFinishedAsync();
        var ended = (await RunOnAsync(cluster, "list", "-o", "csv")).Expect(ExitCode.Ok);
        Assert.Equal(["id,owner,state,cells,done,failed,priority,submitted,status",
            "small-01,ada,completed,12,12,0,normal,1970-01-01T00:00:01Z,no-limits"], ended.OutLines);
    }

    [SkippableFact]
    public async Task Rm_on_a_cluster_requires_yes_when_the_input_is_not_a_terminal()
    {
        await using var cluster = await StartFinishedAsync();
        using (var child = CliProcess.StartShell($"$SG rm small-01 --cluster {cluster.Address} < /dev/null"))
        {
            Assert.Contains(
                "add --yes", (await child.WaitForExitAsync()).Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
        }

        (await RunOnAsync(cluster, "rm", "small-01", "--yes")).Expect(ExitCode.Ok);
        Assert.Empty(cluster.Service.Campaigns);
    }

    [Fact]
    public async Task Rm_deletes_a_run_folder_but_no_other_folder()
    {
        using var folder = new TempFolder();
        Directory.CreateDirectory(folder["thesis"]);
        await File.WriteAllTextAsync(Path.Combine(folder["thesis"], "chapter1.txt"), "years of work");
        (await ConsoleRun.RunAsync("rm", "thesis", "--runs", folder.Path, "--yes")).Expect(ExitCode.Usage);
        Assert.True(Directory.Exists(folder["thesis"]));

        (await ConsoleRun.RunAsync(
            "run", SmallRun.File, "--runs", folder.Path, "--id", "few", "--cells", "twap.window=5m"))
            .Expect(ExitCode.Ok);
        (await ConsoleRun.RunAsync("rm", "few", "--runs", folder.Path, "--yes")).Expect(ExitCode.Ok);
        Assert.False(Directory.Exists(folder["few"]));
    }

    [Fact]
    public async Task Cluster_status_shows_silos_and_tasks()
    {
        await using var cluster = await StartFinishedAsync();
        var table = (await RunOnAsync(cluster, "cluster", "status")).Expect(ExitCode.Ok);
        Assert.Equal(
            "working silos: 1 of 2; campaigns: 1; tasks: 42 ready, 2 running; load imbalance (max/mean): 1.00",
            table.OutLines[0]);
        Assert.Contains("2.0M", table.OutLines[2], StringComparison.Ordinal);
        var document = (await RunOnAsync(cluster, "cluster", "status", "-o", "json")).Expect(ExitCode.Ok);
        using var json = JsonDocument.Parse(document.Out);
        Assert.Equal(42, json.RootElement.GetProperty("tasksReady").GetInt64());
        Assert.Equal(2, json.RootElement.GetProperty("tasksRunning").GetInt32());
        var silo = json.RootElement.GetProperty("silos")[1];
        Assert.Equal(
            ("b", "unresponsive"), (silo.GetProperty("silo").GetString(), silo.GetProperty("state").GetString()));
        Assert.Equal((1, 2), (silo.GetProperty("busy").GetInt32(), silo.GetProperty("slots").GetInt32()));
    }

    [Fact]
    public async Task Cluster_drain_stops_the_named_silo_and_waits_until_it_has_left()
    {
        await using var cluster = await StartFinishedAsync();
        (await RunOnAsync(cluster, "cluster", "drain", "c")).Expect(ExitCode.NotFound);
        Assert.Equal("'host' is ambiguous; use a or b",
            Assert.Single(
                (await RunOnAsync(cluster, "cluster", "drain", "host")).Expect(ExitCode.NotFound).ErrorLines));
        Assert.DoesNotContain(nameof(ICampaignService.DrainAsync), cluster.Service.Calls);
        Assert.Equal("b has left; working silos: 1",
            Assert.Single((await RunOnAsync(cluster, "cluster", "drain", "host/b")).Expect(ExitCode.Ok).OutLines));
    }

    [Fact]
    public async Task An_unknown_campaign_exits_with_4_and_a_suggestion()
    {
        await using var cluster = await StartFinishedAsync();
        var ended = (await RunOnAsync(cluster, "watch", "smal-01")).Expect(ExitCode.NotFound);
        Assert.Equal($"there is no campaign 'smal-01' at {cluster.Address} (did you mean 'small-01'?)",
            Assert.Single(ended.ErrorLines));
    }

    [Theory]
    [InlineData("INVALID", ExitCode.Usage)]
    [InlineData("CONFLICT", ExitCode.Usage)]
    [InlineData("NOT_ENDED", ExitCode.Usage)]
    [InlineData("FORBIDDEN", ExitCode.NotAllowed)]
    [InlineData("BUSY", ExitCode.Busy)]
    [InlineData("STORE_LOST", ExitCode.Failed)]
    public async Task A_rejected_request_prints_its_error_and_sets_the_exit_code(string code, int exit)
    {
        await using var cluster = await StartFinishedAsync();
        cluster.Service.BeforeCall = call => call == nameof(ICampaignService.SubmitAsync)
            ? throw GridException.FromResponse(code, "injected by the test")
            : Task.CompletedTask;
        var ended = (await RunOnAsync(cluster, "submit", SmallRun.File, "--no-wait")).Expect(exit);
        Assert.Equal($"{code}: injected by the test", ended.ErrorLines[^1]);
        Assert.Empty(ended.Out);
    }

    [Fact]
    public async Task A_short_outage_of_the_store_is_retried()
    {
        await using var cluster = await StartFinishedAsync();
        var rejections = 3;
        cluster.Service.BeforeCall = _ => rejections-- > 0
            ? throw new GridException(GridErrorCode.StoreDown, "the store does not answer")
            : Task.CompletedTask;
        (await RunOnAsync(cluster, "wait", "small-01")).Expect(ExitCode.Ok);
        Assert.True(rejections < 0);
    }

    [Fact]
    public async Task A_fetched_run_without_evidence_has_only_its_status_until_it_is_resumed()
    {
        using var runs = new TempFolder();
        await using var cluster = await StartFinishedAsync();
        cluster.Service.OnGetDecision = _ => [];

        var before = await RunOnAsync(cluster, "show", "small-01", "--runs", runs.Path);
        (await ConsoleRun.RunAsync("resume", runs["small-01"])).Expect(ExitCode.Ok);
        var after = await RunOnAsync(cluster, "show", "small-01", "--runs", runs.Path);

        Assert.Contains("No report", before.Out, StringComparison.Ordinal);
        Assert.Contains("scenariogrid resume", before.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("No report", after.Expect(ExitCode.Ok).Out, StringComparison.Ordinal);
    }

    private async Task<FakeCluster> StartFinishedAsync(string id = "small-01")
    {
        var small = await SmallCampaign.ReadAsync(run);
        var cluster = await FakeCluster.StartAsync();
        cluster.Service.Campaigns[id] = FakeCampaign.Completed(small.Submission with { Id = id }, small.Results);
        return cluster;
    }

    private static Task<CliResult> RunOnAsync(FakeCluster cluster, params string[] args) =>
        ConsoleRun.RunAsync([.. args, "--cluster", cluster.Address]);
}
