using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using ScenarioGrid.Analysis.Tracing;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Tracing;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The replay of a campaign with several cases shows only the figures of the chosen one.</summary>
[Trait("Length", "Long")]
public sealed class ReplayCaseTests
{
    [Fact]
    public async Task Each_case_has_its_own_losses_charts_and_command()
    {
        await using var site = await PageSite.StartAsync();
        await BridgeCampaign.RunAsync(
            site.Root, "run", "sweep={bridge.bucketCapacity: [12M USD]}", "uncertainties={bridge.detectionTime: [3h]}");
        var pages = new List<string>();
        var outcomes = new List<string>();
        foreach (var number in new[] { 0, 1, 2 })
        {
            var page = WebUtility.HtmlDecode(await site.Client.GetStringAsync($"runs/run/replay?cell=0&case={number}"));
            var arguments = Regex.Match(page, "<pre>scenariogrid (.*)</pre>").Groups[1].Value.Split(' ');
            var trace = (await ConsoleRun.RunAsync([.. arguments.Select(word => word.Trim('\''))])).Expect(ExitCode.Ok);
            var outcome = Regex.Match(page, "(?s)<h3>Outcome</h3>.*?<li>(.*?)</li>").Groups[1].Value;

            Assert.Contains(outcome, Regex.Replace(trace.Out, @"\s+", " "), StringComparison.Ordinal);
            pages.Add(page);
            outcomes.Add(outcome);
        }

        Assert.Distinct(outcomes);
        Assert.Contains("Mean over all paths: value stolen", pages[0], StringComparison.Ordinal);
        Assert.DoesNotContain("value stolen", pages[2], StringComparison.Ordinal);
        Assert.DoesNotContain("found a tactic", pages[2], StringComparison.Ordinal);
        Assert.Contains("data-chart=\"measure-bridge-delay", pages[2], StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Run", "Nightly")]
    [InlineData("8M USD/d", true)]
    [InlineData("24M USD/d", false)]
    public async Task The_worst_path_is_the_worst_of_all_even_if_the_run_stopped_early(string rate, bool isStopped)
    {
        await using var site = await PageSite.StartAsync();
        await BridgeCampaign.RunAsync(site.Root, "run", $"bridge.bucketRate={rate}");
        using var run = await RunFolder.OpenAsync(Path.Combine(site.Root, "run"), BuiltInComponents.Catalog);
        var cell = isStopped ? run.Read().First(result => result.Paths < 128).Cell : 1;
        var worst = RankedPath.Find(new ScenarioPlan(run.Campaign).InCase(0), cell, PathRank.Worst, null, 128);

        var page = await site.Client.GetStringAsync($"runs/run/replay?cell={cell}&path=worst");
        var trace = await ConsoleRun.RunAsync("trace", "run", "--runs", site.Root, "--cell", $"{cell}");

        foreach (var text in new[] { page, Regex.Replace(trace.Out, @"\s+", " ") })
        {
            Assert.Contains($"path {worst.Path}: the worst of 128", text, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("1 USD", 0)]
    [InlineData("500M USD", 1)]
    public void The_map_blames_only_an_attack_that_was_attempted(string budget, int started)
    {
        var text = $$"""
            version: 1
            campaign: claim
            paths: 32
            scenario:
              horizon: 1d
              tick: 30m
              instances:
                eth: {kind: gbm-market, spot: 3000 USD}
                ethereum: {kind: proof-of-stake-chain, market: eth}
                rollup: {kind: optimistic-rollup, chain: ethereum, tvl: 950M USD, window: 1h}
              stress:
                - {name: claim, at: 1h, attack: challenge-censorship, target: rollup, claim: 950M USD,
                   defenderBudget: 1k USD, budget: {{budget}} }
            """;
        var plan = new ScenarioPlan(CampaignLoader.Parse(text, BuiltInComponents.Catalog));

        var series = new PathSeries(PathRecording.Record(plan, cell: 0, path: 0), new PathChoice(0));

        Assert.Equal(started, series.StartedAttacks.Count);
    }

    [Fact]
    public void The_timeline_dates_bad_debt_as_its_chart_does()
    {
        var text = Encoding.UTF8.GetString(ExampleCampaigns.Read("balance"));
        var plan = new ScenarioPlan(CampaignLoader.Parse(text, BuiltInComponents.Catalog));

        var series = new PathSeries(PathRecording.Record(plan, cell: 9, path: 3), new PathChoice(3));

        var badDebt = series.Losses.Single(loss => loss.Port.Name == WellKnownNames.Ports.BadDebt);
        var entry = series.Timeline.Single(entry => entry.Text.Contains("bad debt $", StringComparison.Ordinal));
        var earlier = badDebt.Values.Where((_, sample) => series.Seconds[sample] <= entry.Seconds);
        Assert.InRange(earlier.Max() / badDebt.Last, 0, 0.1);
    }
}
