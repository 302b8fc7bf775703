using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Cli.Tests.Commands.Cluster;

/// <summary>The output of commands for stalled, damaged and disputed campaigns on a cluster.</summary>
[Collection(SmallRun.Collection)]
[Trait("Length", "Long")]
public class RemoteFailureTests(SmallRun run)
{
    [Fact]
    public async Task A_stalled_campaign_is_reported_once_with_the_remedy()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        var campaign = FakeCampaign.Running(small.Submission);
        campaign.Status = campaign.Status with { Reason = "no silo of engine 0 is up: cancel it" };
        cluster.Service.Campaigns["small-01"] = campaign;
        const string Warning = "small-01: no silo of engine 0 is up: cancel it";
        Assert.Single((await RunOnAsync(cluster, "list")).Expect(ExitCode.Ok).ErrorLines, Warning);
        using var folder = new TempFolder();
        Assert.Single((await RunOnAsync(cluster, "show", "small-01", "--runs", folder.Path)).ErrorLines, Warning);
        var polls = 0;
        cluster.Service.BeforeCall = call =>
        {
            if (call == nameof(ICampaignService.GetStatusAsync) && ++polls == 4)
            {
                campaign.Status = campaign.Status with { State = CampaignState.Cancelled, Reason = "" };
            }

            return Task.CompletedTask;
        };
        Assert.Single((await RunOnAsync(cluster, "wait", "small-01")).Expect(ExitCode.Failed).ErrorLines, Warning);
    }

    [Fact]
    public async Task Resuming_a_fetched_run_warns_that_it_computes_locally()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        var campaign = FakeCampaign.Running(small.Submission);
        campaign.AddResults(small.Results.Take(6));
        cluster.Service.Campaigns["small-01"] = campaign;
        using var folder = new TempFolder();
        (await RunOnAsync(cluster, "show", "small-01", "--runs", folder.Path)).Expect(ExitCode.Ok);
        var resumed = (await ConsoleRun.RunAsync("resume", "small-01", "--runs", folder.Path)).Expect(ExitCode.Ok);
        Assert.StartsWith(
            $"small-01 was fetched from {cluster.Address}; the missing configurations are computed on this machine; ",
            resumed.ErrorLines[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Results_that_arrive_damaged_are_reported_and_not_shown()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        var campaign = FakeCampaign.Completed(small.Submission, small.Results);
        cluster.Service.Campaigns["small-01"] = campaign;
        var intact = campaign.Entries;
        campaign.Entries = shard => [.. intact(shard).Select(e => e.Select((b, i) => i == 99 ? (byte)(b ^ 1) : b)
            .ToArray())];
        using var folder = new TempFolder();
        string[] show = ["show", "small-01", "--runs", folder.Path];
        var ended = (await RunOnAsync(cluster, show)).Expect(ExitCode.Failed);
        Assert.Equal("", ended.Out);
        Assert.EndsWith($"recompute them with: scenariogrid retry small-01 --cluster {cluster.Address}",
            Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
        campaign.Entries = intact;
        (await RunOnAsync(cluster, show)).Expect(ExitCode.Ok);
    }

    [Fact]
    public async Task A_disputed_campaign_is_always_reported_as_disputed()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        var campaign = FakeCampaign.Completed(small.Submission, small.Results);
        campaign.Status = campaign.Status with { Counts = new() { [CounterNames.Disputed] = 2 } };
        cluster.Service.Campaigns["small-01"] = campaign;
        const string Warning =
            "small-01: DISPUTED: silos disagree on 2 configurations; list them with: scenariogrid logs small-01; "
            + "recompute them on a third silo with: scenariogrid retry small-01";
        foreach (var command in new[] { "wait", "watch" })
        {
            var ended = (await RunOnAsync(cluster, command, "small-01")).Expect(ExitCode.Failed);
            Assert.Contains(", 2 disputed", Assert.Single(ended.OutLines), StringComparison.Ordinal);
            Assert.Equal(Warning, Assert.Single(ended.ErrorLines));
        }

        using var folder = new TempFolder();
        string[] show = ["show", "small-01", "--runs", folder.Path];
        Assert.Contains(Warning, (await RunOnAsync(cluster, show)).Expect(ExitCode.Ok).ErrorLines);
        Assert.Contains(Warning, (await ConsoleRun.RunAsync(show)).Expect(ExitCode.Ok).ErrorLines);
        string Report() => File.ReadAllText(Path.Combine(folder.Path, "small-01", "report.html"));
        Assert.Contains("Do not act on this run", Report(), StringComparison.Ordinal);
        campaign.Status = campaign.Status with { Counts = [] };
        Assert.DoesNotContain(Warning, (await RunOnAsync(cluster, show)).Expect(ExitCode.Ok).ErrorLines);
        Assert.DoesNotContain("Do not act on this run", Report(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_dispute_is_remembered_if_the_download_fails_after_the_results()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        var campaign = FakeCampaign.Completed(small.Submission, small.Results);
        campaign.Status = campaign.Status with { Counts = new() { [CounterNames.Disputed] = 2 } };
        cluster.Service.Campaigns["small-01"] = campaign;
        cluster.Service.OnGetDecision = _ => throw new GridException(GridErrorCode.Forbidden, "the token has expired");
        using var folder = new TempFolder();
        Assert.NotEqual(ExitCode.Ok, (await RunOnAsync(cluster, "show", "small-01", "--runs", folder.Path)).Exit);

        // The cluster settles the dispute, but that download fails too.
        campaign.Status = campaign.Status with { Counts = [] };
        Assert.NotEqual(ExitCode.Ok, (await RunOnAsync(cluster, "show", "small-01", "--runs", folder.Path)).Exit);
        var resumed = await ConsoleRun.RunAsync("resume", "small-01", "--runs", folder.Path, "-o", "json");

        Assert.Equal("disputed", (string?)JsonNode.Parse(resumed.Expect(ExitCode.Failed).Out)!["status"]);
    }

    [Fact]
    public async Task Results_that_were_replaced_after_they_were_read_are_read_again()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        var campaign = FakeCampaign.Running(small.Submission);
        var wrong = small.Results.Select(r => r with { Estimates = [.. r.Estimates.Reverse()] }).ToList();
        campaign.AddResults(wrong);
        cluster.Service.Campaigns["small-01"] = campaign;
        using var folder = new TempFolder();
        string[] show = ["show", "small-01", "--runs", folder.Path];
        (await RunOnAsync(cluster, show)).Expect(ExitCode.Ok);
        campaign.AddResults(small.Results);
        campaign.Complete(small.Results);
        Assert.Equal(run.Result.SummaryLines, (await RunOnAsync(cluster, show)).Expect(ExitCode.Ok).SummaryLines);
    }

    [Fact]
    public async Task A_damaged_local_copy_is_fetched_again()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        cluster.Service.Campaigns["small-01"] = FakeCampaign.Completed(small.Submission, small.Results);
        using var folder = new TempFolder();
        string[] show = ["show", "small-01", "--runs", folder.Path];
        string[] export = ["export", "small-01", "--runs", folder.Path];
        var before = (await RunOnAsync(cluster, show)).Expect(ExitCode.Ok).Out;
        var part = Path.Combine(folder["small-01"], "cells", "part-0.parquet");
        var bytes = await File.ReadAllBytesAsync(part);
        bytes[bytes.Length / 2] ^= 1;
        await File.WriteAllBytesAsync(part, bytes);
        Assert.Contains($"fetch it again with: scenariogrid show small-01 --cluster {cluster.Address}; or compute",
            Assert.Single(
                (await ConsoleRun.RunAsync(export)).Expect(ExitCode.NotFound).ErrorLines), StringComparison.Ordinal);
        Assert.Equal(before, (await RunOnAsync(cluster, show)).Expect(ExitCode.Ok).Out);
        (await ConsoleRun.RunAsync(export)).Expect(ExitCode.Ok);
    }

    private static Task<CliResult> RunOnAsync(FakeCluster cluster, params string[] args) =>
        ConsoleRun.RunAsync([.. args, "--cluster", cluster.Address]);
}
