using System.Net;
using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Pages;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Records;

/// <summary>A run of another version is read as it was stored, and nothing is computed for it.</summary>
[Collection(SmallRun.Collection)]
public sealed class OtherVersionTests(SmallRun small) : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("show RUN")]
    [InlineData("show RUN --details")]
    [InlineData("show RUN -o jsonl")]
    [InlineData("report RUN --format json --out RUN.json")]
    [InlineData("compare RUN:0 RUN:recommended")]
    public async Task A_reader_shows_the_same_and_names_the_version(string line)
    {
        var run = new RunCopy(small, _folder.Path);
        var before = (await run.RunAsync(line)).Expect(ExitCode.Ok);

        var after = (await run.OfOtherVersion().RunAsync(line)).Expect(ExitCode.Ok);

        Assert.DoesNotContain("by version", before.Out + before.Error, StringComparison.Ordinal);
        Assert.Contains($"by version {RunCopy.OtherVersion}", after.Out + after.Error, StringComparison.Ordinal);
        Assert.Equal(before.OutLines, after.OutLines.Where(text => !text.Contains(RunCopy.OtherVersion)));
    }

    [Theory]
    [InlineData("show RUN -o jsonl")]
    [InlineData("export RUN")]
    [InlineData("export RUN --long")]
    public async Task Results_are_read_without_the_campaign(string line)
    {
        var run = new RunCopy(small, _folder.Path);
        var before = (await run.RunAsync(line)).Expect(ExitCode.Ok);

        var after = await run.OfOtherVersion().Damage(RunLayout.Campaign, isMissing: true).RunAsync(line);

        Assert.Equal(before.Out, after.Expect(ExitCode.Ok).Out);
    }

    [Theory]
    [InlineData("resume RUN")]
    [InlineData("resume RUN --paths 4096")]
    [InlineData("trace RUN --cell 0")]
    [InlineData("verify RUN")]
    [InlineData("report RUN --map")]
    public async Task A_computing_command_refuses_with_the_command_that_runs_the_campaign_again(string line)
    {
        var run = new RunCopy(small, _folder.Path).OfOtherVersion();
        var manifest = File.ReadAllBytes(run[RunLayout.Manifest]);

        var message = Assert.Single((await run.RunAsync(line)).Expect(ExitCode.Usage).ErrorLines);

        Assert.Contains(RunCopy.OtherVersion, message, StringComparison.Ordinal);
        Assert.EndsWith(
            $"scenariogrid run {run.Folder.Replace('\\', '/')}/campaign.yaml", message, StringComparison.Ordinal);
        Assert.Equal(manifest, File.ReadAllBytes(run[RunLayout.Manifest]));
    }

    [Fact]
    public async Task Report_leaves_an_intact_file_alone()
    {
        var run = new RunCopy(small, _folder.Path);
        File.SetLastWriteTimeUtc(run[RunLayout.Page], DateTime.UnixEpoch);

        var written = (await run.RunAsync("report RUN")).Expect(ExitCode.Ok);

        Assert.Equal([run[RunLayout.Page]], written.OutLines);
        Assert.Equal(DateTime.UnixEpoch, File.GetLastWriteTimeUtc(run[RunLayout.Page]));
    }

    [Fact]
    public async Task An_unfinished_run_shows_its_figures_without_a_verdict()
    {
        var run = new RunCopy(small, _folder.Path).OfOtherVersion().With("state", "interrupted");

        var screen = (await run.RunAsync("show RUN")).Expect(ExitCode.Ok);
        await run.RunAsync("report RUN --format json --out RUN.json");

        Assert.Contains("? Incomplete", screen.OutLines[0], StringComparison.Ordinal);
        Assert.Contains("12 of 12 configurations", screen.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("No limits", screen.Out, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("scenariogrid run ", screen.Error, StringComparison.Ordinal);
        Assert.Equal("incomplete", (string?)JsonNode.Parse(File.ReadAllText($"{run.Folder}.json"))!["status"]);
    }

    [Fact]
    public async Task A_newer_format_names_the_release_that_it_needs()
    {
        var run = new RunCopy(small, _folder.Path).With("schema", RunManifest.CurrentSchema + 1);

        var refused = await run.With("engine", "7.2.0+0badc0de.0badc0de").RunAsync("show RUN");

        Assert.Contains(
            "scenariogrid 7.2.0 or later", refused.Expect(ExitCode.NotFound).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_pages_show_the_stored_report_and_refuse_only_the_replay()
    {
        await using var site = await PageSite.StartAsync();
        var run = new RunCopy(small, site.Root).OfOtherVersion();

        var report = await site.Client.GetByteArrayAsync("runs/done/report");
        var replay = await site.Client.GetAsync("runs/done/replay");

        Assert.Equal(File.ReadAllBytes(run[RunLayout.Page]), report);
        foreach (var url in (string[])["", "runs/done", "compare?a=done&b=done"])
        {
            var page = WebUtility.HtmlDecode(await site.Client.GetStringAsync(url));
            Assert.Contains(RunCopy.OtherVersion, page, StringComparison.Ordinal);
        }

        Assert.Equal(HttpStatusCode.OK, (await site.Client.GetAsync("what-if?source=run/done")).StatusCode);
        Assert.Equal(HttpStatusCode.Conflict, replay.StatusCode);
        Assert.Contains("scenariogrid run ", await replay.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }
}
