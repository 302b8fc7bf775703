using System.Text.Json;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Cluster;

[Collection(SmallRun.Collection)]
[Trait("Length", "Long")]
public class SubmitCommandTests(SmallRun run)
{
    [Fact]
    public async Task Submit_without_waiting_prints_only_the_id()
    {
        await using var cluster = await FakeCluster.StartAsync();
        var ended = (await Submit(cluster, "--no-wait", "--priority", "high", "--block", "128")).Expect(ExitCode.Ok);
        Assert.Equal(["small-01"], ended.OutLines);
        Assert.StartsWith("small-01: 12 configurations x 64 paths x 240 ticks", ended.Error, StringComparison.Ordinal);
        Assert.Matches(@"http://\S+/runs/small-01", ended.Error);
        var submission = cluster.Service["small-01"].Submission;
        Assert.Equal(
            (128, Priority.High, false), (submission.BlockPaths, submission.Priority, submission.IsPartitioned));
        Assert.Equal(await File.ReadAllTextAsync(SmallRun.File), submission.Text);
    }

    [Fact]
    public async Task Submit_and_watch_say_how_much_was_simulated_before()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        var campaign = FakeCampaign.Completed(small.Submission, small.Results);
        campaign.Status.Counts[CounterNames.StoredCells] = 9;
        cluster.Service.OnSubmit = _ => campaign;
        using var folder = new TempFolder();

        var submitted = (await Submit(cluster, "--runs", folder.Path)).Expect(ExitCode.Ok);
        var watched = await ConsoleRun.RunAsync("watch", "small-01", "--cluster", cluster.Address);

        Assert.Contains("9 simulated before", submitted.Error, StringComparison.Ordinal);
        Assert.Contains("9 simulated before", watched.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_JSON_response_is_one_document()
    {
        await using var cluster = await FakeCluster.StartAsync();
        await Submit(cluster, "--no-wait", "--id", "mine");
        var ended = (await Submit(cluster, "--no-wait", "--id", "mine", "-o", "json")).Expect(ExitCode.Ok);
        using var json = JsonDocument.Parse(ended.Out);
        Assert.Equal("mine", json.RootElement.GetProperty("campaign").GetString());
        Assert.False(json.RootElement.GetProperty("isNew").GetBoolean());
        Assert.Equal(12, json.RootElement.GetProperty("cells").GetInt64());
    }

    [Fact]
    public async Task A_submitted_campaign_leaves_the_cells_and_the_output_of_a_local_run()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        cluster.Service.OnSubmit = s => FakeCampaign.Completed(s, small.Results);
        using var folder = new TempFolder();
        var ended = (await Submit(cluster, "--runs", folder.Path)).Expect(ExitCode.Ok);

        Assert.Equal("small-01", ended.OutLines[0]);
        Assert.NotEmpty(ended.SummaryLines);
        Assert.Equal(run.Result.SummaryLines, ended.SummaryLines);
        Assert.Contains("small-01 completed in 60 s: 12/12 configurations, 0 failed", ended.Error,
            StringComparison.Ordinal);
        AssertSameCells(run.Run, folder["small-01"]);
        Assert.Equal(
            Directory.GetFiles(run.Run).Select(f => Path.GetFileName(f)).Order(StringComparer.Ordinal),
            Directory.GetFiles(folder["small-01"]).Select(f => Path.GetFileName(f)).Order(StringComparer.Ordinal));
        var manifest = RunManifest.Read(Path.Combine(folder["small-01"], "manifest.json"));
        Assert.Equal(("completed", cluster.Address), (manifest.State, manifest.Cluster));
        Assert.Equal(RunManifest.Read(Path.Combine(run.Run, "manifest.json")).ResultHash, manifest.ResultHash);
    }

    [Fact]
    public async Task Failed_cells_exit_with_1()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        cluster.Service.OnSubmit = s => FakeCampaign.Completed(s, small.WithFailed(3));
        using var folder = new TempFolder();
        var ended = (await Submit(cluster, "--runs", folder.Path)).Expect(ExitCode.Failed);
        Assert.Contains("be computed: NOT_FINITE", ended.Out, StringComparison.Ordinal);
        var details = await ConsoleRun.RunAsync("show", folder["small-01"], "--details");
        Assert.Contains($"scenariogrid trace {folder["small-01"]} --cell 3", details.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_violated_limit_exits_with_99()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        cluster.Service.OnSubmit = s => FakeCampaign.Completed(s, small.Results);
        using var folder = new TempFolder();
        (await Submit(cluster, "--runs", folder.Path, "--set", "limits=[pool.volume.mean > 1B USD]"))
            .Expect(ExitCode.LimitViolated);
    }

    [Fact]
    public async Task A_cancelled_campaign_exits_with_1_and_shows_its_partial_results()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        cluster.Service.OnSubmit = s =>
        {
            var campaign = FakeCampaign.Running(s);
            campaign.AddResults(small.Results.Take(5));
            campaign.Status = campaign.Status with { State = CampaignState.Cancelled, Reason = "enough" };
            return campaign;
        };
        using var folder = new TempFolder();
        var ended = (await Submit(cluster, "--runs", folder.Path)).Expect(ExitCode.Failed);
        Assert.Contains("5 of 12 configurations have a result", ended.Out, StringComparison.Ordinal);
        Assert.Contains("small-01 cancelled: 5/12 configurations, 0 failed: enough", ended.Error,
            StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task Ctrl_C_does_not_cancel_the_campaign()
    {
        await using var cluster = await FakeCluster.StartAsync();
        using var folder = new TempFolder();
        using var child = CliProcess.Start(
            "submit", SmallRun.File, "--cluster", cluster.Address, "--runs", folder.Path);
        await child.WaitForMessageAsync("configurations 0/12");
        child.Signal("INT");
        var ended = (await child.WaitForExitAsync()).Expect(ExitCode.Interrupted);
        Assert.Equal(["small-01"], ended.OutLines);
        Assert.Contains("small-01 is still running; follow it with: scenariogrid watch small-01",
            ended.Error, StringComparison.Ordinal);
        Assert.DoesNotContain(nameof(ICampaignService.CancelAsync), cluster.Service.Calls);
    }

    [SkippableFact]
    public async Task Show_completes_the_folder_of_a_killed_submit_with_identical_results()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        using var folder = new TempFolder();
        using (var child = CliProcess.Start(
            "submit", SmallRun.File, "--cluster", cluster.Address, "--runs", folder.Path))
        {
            await child.WaitForMessageAsync("configurations 0/12");
            cluster.Service["small-01"].AddResults(small.Results.Take(7).Reverse());
            await child.WaitForMessageAsync("configurations 7/12");
            child.Signal("KILL");
            Assert.Equal(137, (await child.WaitForExitAsync()).Exit);
        }

        cluster.Service["small-01"].AddResults(small.Results.Skip(7));
        cluster.Service["small-01"].Complete(small.Results);
        var shown = (await ConsoleRun.RunAsync("show", "small-01", "-c", cluster.Address, "--runs", folder.Path))
            .Expect(ExitCode.Ok);
        Assert.Equal(run.Result.SummaryLines, shown.SummaryLines);
        AssertSameCells(run.Run, folder["small-01"]);
        Assert.False(Directory.Exists(Path.Combine(folder["small-01"], "journal")));
    }

    [SkippableFact]
    public async Task A_full_disk_exits_with_74_and_show_completes_the_download_later()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        cluster.Service.OnSubmit = s => FakeCampaign.Completed(s, small.Results);
        using var folder = new TempFolder();
        using (var child = CliProcess.StartShell(
            "trap '' XFSZ; ulimit -f 100; export DOTNET_EnableWriteXorExecute=0; "
            + $"$SG submit {SmallRun.File} --cluster {cluster.Address} --runs {folder.Path}"))
        {
            var ended = (await child.WaitForExitAsync()).Expect(ExitCode.CannotWrite);
            Assert.Contains("free some disk space, then: scenariogrid show small-01",
                ended.Error,
                StringComparison.Ordinal);
        }

        (await ConsoleRun.RunAsync("show", "small-01", "-c", cluster.Address, "--runs", folder.Path)).Expect(
            ExitCode.Ok);
        AssertSameCells(run.Run, folder["small-01"]);
    }

    [Fact]
    public async Task A_run_folder_of_another_campaign_is_rejected()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        cluster.Service.OnSubmit = s => FakeCampaign.Completed(s, small.Results);
        using var folder = new TempFolder();
        (await Submit(cluster, "--runs", folder.Path)).Expect(ExitCode.Ok);
        cluster.Service.Campaigns.Clear();
        var ended = (await Submit(cluster, "--runs", folder.Path, "--seed", "8")).Expect(ExitCode.Usage);
        Assert.Contains("is a run of another campaign file than small-01", ended.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_run_folder_of_another_engine_is_rejected()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        cluster.Service.OnSubmit = s => FakeCampaign.Completed(s, small.Results);
        using var folder = new TempFolder();
        (await Submit(cluster, "--runs", folder.Path)).Expect(ExitCode.Ok);
        cluster.Service["small-01"].Status = cluster.Service["small-01"].Status with { Engine = "9.0.0+upgraded" };

        var ended = (await Submit(cluster, "--runs", folder.Path)).Expect(ExitCode.Usage);

        Assert.Contains("9.0.0+upgraded", ended.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Results_that_do_not_match_the_audited_hash_get_no_report()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        cluster.Service.OnSubmit = submission =>
        {
            var campaign = FakeCampaign.Completed(submission, small.Results);
            campaign.Complete(small.WithFailed(3));
            return campaign;
        };
        using var folder = new TempFolder();

        var ended = (await Submit(cluster, "--runs", folder.Path)).Expect(ExitCode.Failed);

        Assert.Contains(GridErrorCode.ResultsDiffer.ToText(), ended.Error, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(folder["small-01"], "report.*"));
    }

    private static Task<CliResult> Submit(FakeCluster cluster, params string[] options) =>
        ConsoleRun.RunAsync(["submit", SmallRun.File, "--cluster", cluster.Address, .. options]);

    private static void AssertSameCells(string expected, string actual)
    {
        string[] files = [Path.Combine("cells", "part-0.parquet"), "campaign.yaml", "cells.csv", "checks.json"];
        Assert.All(files, f => Assert.Equal(
            File.ReadAllBytes(Path.Combine(expected, f)), File.ReadAllBytes(Path.Combine(actual, f))));
    }
}
