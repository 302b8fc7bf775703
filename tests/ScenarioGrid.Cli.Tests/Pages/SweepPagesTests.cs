using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using ScenarioGrid.Cli.Commands.Runs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The live answer of a sweep with many configurations, its report and its replay.</summary>
[Trait("Length", "Long")]
public sealed class SweepPagesTests
{
    private const string Sweep = "sweep={bridge.bucketCapacity: {from: 4M USD, to: 20M USD, steps: 9}, "
        + "bridge.bucketRate: {from: 20M USD/d, to: 40M USD/d, steps: 3}, bridge.keyRotation: [0.5 /yr, 1 /yr]}";

    [Fact]
    public async Task The_page_of_a_running_sweep_has_the_counts_of_show()
    {
        await using var site = await PageSite.StartAsync();
        SyntheticRun.Write(site.Root, "done", levels: 10, limit: 80);
        using var done = await RunFolder.OpenAsync(Path.Combine(site.Root, "done"), BuiltInComponents.Catalog);
        using var running =
            RunFolder.Create(site.Root, "running", done.Campaign, done.Manifest.BlockPaths, DateTime.UtcNow);
        running.Add([.. done.Read().Take(70)]);

        var page = await site.Client.GetStringAsync("/runs/running");
        var show = await ConsoleRun.RunAsync("show", "running", "--runs", site.Root);

        var counts = Regex.Match(Regex.Replace(show.Out, @"\s+", " "), @"\d+ of the 70 of 100 so far").Value;
        Assert.NotEmpty(counts);
        Assert.Contains(counts, page, StringComparison.Ordinal);
        Assert.DoesNotContain("so far", await site.Client.GetStringAsync("/runs/done"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(RunCache.Interim, 3, 70, true)]
    [InlineData(RunCache.Interim, 1, 70, false)]
    [InlineData("report", 3, 70, false)]
    [InlineData("report", 3, 128, true)]
    public async Task A_slow_value_is_renewed_if_it_is_watched_or_the_results_have_doubled(
        string name, int seconds, long done, bool isRenewed)
    {
        using var folder = new TempFolder();
        SyntheticRun.Write(folder.Path, "run", levels: 2, limit: 80);
        await using var source = UiCommand.OpenFolder(folder.Path, BuiltInComponents.Catalog);
        var clock = new SteppedClock();
        using var cache = new RunCache(source, clock);
        Task<string> ReadAsync(long count) => cache.GetOrReadAsync(
            new RunSnapshot(new RunListItem("run", "run", "running", 1024, count, null, "", ""), $"{count}"), name,
            new Caller("reader", Role.Viewer), _ => Task.FromResult($"{count} after {++clock.Seconds}"), default);

        var first = await ReadAsync(64);
        clock.Seconds += seconds;

        Assert.Equal(isRenewed, await ReadAsync(done) != first);
    }

    [Theory]
    [Trait("Run", "Nightly")]
    [InlineData(32, "1024: ")]
    [InlineData(45, "max=\"2025\"")]
    public async Task Replay_reaches_every_configuration_by_its_number(int levels, string last)
    {
        await using var site = await PageSite.StartAsync();
        SyntheticRun.Write(site.Root, "run", levels, limit: 80);

        Assert.Contains(last, await site.Client.GetStringAsync("/runs/run/replay?cell=0"), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Run", "Nightly")]
    public async Task The_report_explains_its_choice_and_its_command_checks_another()
    {
        using var folder = new TempFolder();
        var run = (await BridgeCampaign.RunAsync(folder.Path, "all", Sweep)).Expect(ExitCode.Ok);
        var page = WebUtility.HtmlDecode(await File.ReadAllTextAsync(folder["all/report.html"]));
        var post = await File.ReadAllTextAsync(folder["all/summary.md"]);
        var report = JsonElement.Parse(await File.ReadAllBytesAsync(folder["all/report.json"]));
        JsonElement Find(string code) => report.GetProperty("findings").EnumerateArray()
            .Single(finding => finding.GetProperty("code").GetString() == code);

        var firstScreen = page.Split("<section id=\"configurations\"")[0];
        var reason = Find("chosen").GetProperty("text").GetString()!;
        Assert.All([Regex.Replace(run.Out, @"\s+", " "), post, firstScreen], text => Assert.Contains(reason, text));
        Assert.Contains("Decided by", firstScreen, StringComparison.Ordinal);
        Assert.Contains("All have key rotation", firstScreen, StringComparison.Ordinal);
        var region = report.GetProperty("grid").GetProperty("region").GetProperty("cells").GetInt32();
        Assert.Equal(region, Regex.Count(post, @"\| yes \|"));

        var command = Find("holds-so-far").GetProperty("command").GetString()!;
        var words = Regex.Matches(command, "'[^']*'|\"[^\"]*\"|\\S+").Select(word => word.Value.Trim('\'', '"'));
        var one = await ConsoleRun.RunAsync(
            ["run", folder["all/campaign.yaml"], "--runs", folder.Path, .. words.Skip(3)]);
        Assert.StartsWith("✓ PASSES  1 configuration", one.Expect(ExitCode.Ok).Out, StringComparison.Ordinal);
        Assert.Matches(@"Bucket rate \$\d+M/d", one.Out);
        Assert.Contains("Within limits", run.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("Within limits", one.Out, StringComparison.Ordinal);
    }

    /// <summary>A clock that moves only when a test moves it.</summary>
    private sealed class SteppedClock : TimeProvider
    {
        public int Seconds { get; set; }

        public override long TimestampFrequency => 1;

        public override long GetTimestamp() => Seconds;

        public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch.AddSeconds(Seconds);
    }
}
