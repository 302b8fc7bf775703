using System.Text.RegularExpressions;
using ScenarioGrid.Cli.Tests.Pages;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

/// <summary>The figures that a run shows before its checks.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class PreliminaryTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public PreliminaryTests() => File.WriteAllText(Campaign, File.ReadAllText(SmallRun.File) + """
        current: {twap.window: 30m, pool.fee: 60 bps}
        presets:
          proposal: {twap.window: 10m, pool.fee: 60 bps}
        uncertainties: {pool.liquidity: [20M USD]}
        limits: [twap.lag.mean < 50 %]
        """);

    private string Campaign => _folder["campaign.yaml"];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("64")]
    [InlineData("256")]
    public async Task A_run_prints_both_configurations_before_its_checks_and_without_a_verdict(string paths)
    {
        var ended = await ConsoleRun.RunAsync("run", Campaign, "--runs", _folder.Path, "--paths", paths);

        var early = ended.ErrorLines.TakeWhile(line => !line.StartsWith("checking", StringComparison.Ordinal));
        Assert.Equal(2, early.Count(line => line.EndsWith("limit 50%", StringComparison.Ordinal)));
        Assert.DoesNotMatch("(?i)pass|adopt", ended.Error);
    }

    [Fact]
    public async Task The_pages_of_a_run_in_progress_show_its_first_figures_and_no_pass()
    {
        await using var site = await PageSite.StartAsync();
        var campaign = CampaignLoader.Load(Campaign, BuiltInComponents.Catalog);
        using var run = RunFolder.Create(site.Root, "early", campaign, ScenarioPlan.DefaultBlockPaths, DateTime.UtcNow);
        run.Add(CellRunner.Run(new ScenarioPlan(campaign), campaign.FirstCells));
        run.Work.Begin("tactics");

        Assert.Matches("(?s)Preliminary.*current.*50%.*proposal", await site.Client.GetStringAsync("/runs/early"));
        const string Pass = "(?im)(\u2713|,|>| ) ?(pass|passes)(:|<|  |$)";
        Assert.Contains("phase: tactics", await site.Client.GetStringAsync("/runs/early"), StringComparison.Ordinal);
        var html = await site.Client.GetStringAsync("/runs/early/report");
        Assert.Contains("not yet checked", html, StringComparison.Ordinal);
        Assert.Empty(Regex.Matches(html, ".{40}(>|, |\\? )undecided.{20}").Select(match => match.Value));
        Assert.Empty(Regex.Matches(html, $".{{20}}{Pass}").Select(match => match.Value));

        Assert.DoesNotMatch(Pass, (await ConsoleRun.RunAsync("show", run.FullPath)).Out);
        var json = (await ConsoleRun.RunAsync("show", run.FullPath, "-o", "json")).Out;
        Assert.DoesNotMatch("\"pass\"", json);
    }

    [Fact]
    public async Task An_unfinished_run_without_limits_recommends_nothing()
    {
        await using var site = await PageSite.StartAsync();
        var campaign = CampaignLoader.Load(SmallRun.File, BuiltInComponents.Catalog);
        using var run = RunFolder.Create(site.Root, "open", campaign, ScenarioPlan.DefaultBlockPaths, DateTime.UtcNow);
        run.Add(CellRunner.Run(new ScenarioPlan(campaign), [0, 1]));

        var html = await site.Client.GetStringAsync("/runs/open/report");

        Assert.Contains("not yet checked", html, StringComparison.Ordinal);
        Assert.Empty(Regex.Matches(html, "(?i).{20}[> ]recommended.{20}").Select(match => match.Value));
    }
}
