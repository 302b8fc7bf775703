using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Cli.Tests.Commands;

/// <summary>What verbs on campaigns of a cluster say when something is not as hoped.</summary>
[Collection(SmallRun.Collection)]
public class RemoteTroubleTests(SmallRun run)
{
    [Fact]
    public async Task A_campaign_that_nobody_computes_is_told_of_once_with_what_to_do()
    {
        var small = await SmallCampaign.Of(run);
        await using var cluster = await FakeCluster.Start();
        var campaign = FakeCampaign.Running(small.Submission);
        campaign.Status = campaign.Status with { Reason = "no silo of engine 0 is up: cancel it" };
        cluster.Front.Campaigns["small-01"] = campaign;
        const string Told = "small-01: no silo of engine 0 is up: cancel it";
        Assert.Single((await Ask(cluster, "list")).Expect(ExitCode.Ok).ErrorLines, Told);
        using var folder = new TempFolder();
        Assert.Single((await Ask(cluster, "show", "small-01", "--runs", folder.Path)).ErrorLines, Told);
        var looks = 0;
        cluster.Front.Before = call =>
        {
            if (call == "Status" && ++looks == 4)
            {
                campaign.Status = campaign.Status with { State = CampaignState.Cancelled, Reason = "" };
            }

            return Task.CompletedTask;
        };
        Assert.Single((await Ask(cluster, "wait", "small-01")).Expect(ExitCode.Failed).ErrorLines, Told);
    }

    [Fact]
    public async Task A_fetched_run_that_goes_on_here_says_so()
    {
        var small = await SmallCampaign.Of(run);
        await using var cluster = await FakeCluster.Start();
        var campaign = FakeCampaign.Running(small.Submission);
        campaign.Bring(small.Results.Take(6));
        cluster.Front.Campaigns["small-01"] = campaign;
        using var folder = new TempFolder();
        (await Ask(cluster, "show", "small-01", "--runs", folder.Path)).Expect(ExitCode.Ok);
        var resumed = (await ConsoleRun.Of("resume", "small-01", "--runs", folder.Path)).Expect(ExitCode.Ok);
        Assert.StartsWith(
            $"small-01 was fetched from {cluster.Address}; the missing cells are computed on this machine; ",
            resumed.ErrorLines[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Results_that_come_damaged_are_said_and_never_shown()
    {
        var small = await SmallCampaign.Of(run);
        await using var cluster = await FakeCluster.Start();
        var campaign = FakeCampaign.Completed(small.Submission, small.Results);
        cluster.Front.Campaigns["small-01"] = campaign;
        var sound = campaign.Entries;
        campaign.Entries = shard => [.. sound(shard).Select(e => e.Select((b, i) => i == 99 ? (byte)(b ^ 1) : b)
            .ToArray())];
        using var folder = new TempFolder();
        string[] show = ["show", "small-01", "--runs", folder.Path];
        var ended = (await Ask(cluster, show)).Expect(ExitCode.Failed);
        Assert.Equal("", ended.Out);
        Assert.EndsWith($"recompute them with: scenariogrid retry small-01 --cluster {cluster.Address}",
            Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
        campaign.Entries = sound;
        (await Ask(cluster, show)).Expect(ExitCode.Ok);
    }

    [Fact]
    public async Task A_campaign_in_doubt_is_never_reported_as_clean()
    {
        var small = await SmallCampaign.Of(run);
        await using var cluster = await FakeCluster.Start();
        var campaign = FakeCampaign.Completed(small.Submission, small.Results);
        campaign.Status = campaign.Status with { Counts = new() { [CounterNames.Disputed] = 2 } };
        cluster.Front.Campaigns["small-01"] = campaign;
        const string Told = "small-01: DISPUTED: silos disagree on 2 cells; list them with: scenariogrid logs small-01; "
            + "recompute them on a third silo with: scenariogrid retry small-01";
        foreach (var verb in new[] { "wait", "watch" })
        {
            var ended = (await Ask(cluster, verb, "small-01")).Expect(ExitCode.Failed);
            Assert.Contains(", 2 disputed", Assert.Single(ended.OutLines), StringComparison.Ordinal);
            Assert.Equal(Told, Assert.Single(ended.ErrorLines));
        }

        using var folder = new TempFolder();
        string[] show = ["show", "small-01", "--runs", folder.Path];
        Assert.Contains(Told, (await Ask(cluster, show)).Expect(ExitCode.Ok).ErrorLines);
        Assert.Contains(Told, (await ConsoleRun.Of(show)).Expect(ExitCode.Ok).ErrorLines);
        string Report() => File.ReadAllText(Path.Combine(folder.Path, "small-01", "report.html"));
        Assert.Contains("Set nothing by this run", Report(), StringComparison.Ordinal);
        campaign.Status = campaign.Status with { Counts = [] };
        Assert.DoesNotContain(Told, (await Ask(cluster, show)).Expect(ExitCode.Ok).ErrorLines);
        Assert.DoesNotContain("Set nothing by this run", Report(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Results_that_were_replaced_after_they_were_read_are_read_again()
    {
        var small = await SmallCampaign.Of(run);
        await using var cluster = await FakeCluster.Start();
        var campaign = FakeCampaign.Running(small.Submission);
        var wrong = small.Results.Select(r => r with { Estimates = [.. r.Estimates.Reverse()] }).ToList();
        campaign.Bring(wrong);
        cluster.Front.Campaigns["small-01"] = campaign;
        using var folder = new TempFolder();
        string[] show = ["show", "small-01", "--runs", folder.Path];
        (await Ask(cluster, show)).Expect(ExitCode.Ok);
        campaign.Bring(small.Results);
        campaign.Complete(small.Results);
        Assert.Equal(run.Ended.OutLines[1..], (await Ask(cluster, show)).Expect(ExitCode.Ok).OutLines[1..]);
    }

    [Fact]
    public async Task A_fetched_result_that_is_damaged_here_is_fetched_again()
    {
        var small = await SmallCampaign.Of(run);
        await using var cluster = await FakeCluster.Start();
        cluster.Front.Campaigns["small-01"] = FakeCampaign.Completed(small.Submission, small.Results);
        using var folder = new TempFolder();
        string[] show = ["show", "small-01", "--runs", folder.Path];
        var before = (await Ask(cluster, show)).Expect(ExitCode.Ok).Out;
        var part = Path.Combine(folder["small-01"], "cells", "part-0.parquet");
        var bytes = await File.ReadAllBytesAsync(part);
        bytes[bytes.Length / 2] ^= 1;
        await File.WriteAllBytesAsync(part, bytes);
        Assert.EndsWith($"fetch it again with: scenariogrid show small-01 --cluster {cluster.Address}",
            Assert.Single((await ConsoleRun.Of(show)).Expect(ExitCode.NotFound).ErrorLines), StringComparison.Ordinal);
        Assert.Equal(before, (await Ask(cluster, show)).Expect(ExitCode.Ok).Out);
    }

    private static Task<Ended> Ask(FakeCluster cluster, params string[] args) =>
        ConsoleRun.Of([.. args, "--cluster", cluster.Address]);
}
