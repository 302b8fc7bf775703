using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Records;

/// <summary>A command that writes a run's reports again keeps the edited ones, and only those.</summary>
[Collection(SmallRun.Collection)]
public sealed class EditedRecordTests(SmallRun small) : IDisposable
{
    private const string Introduction = "Dear delegates,\n\n";

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("report RUN --format md", RunLayout.Post, "summary-edited.md")]
    [InlineData("report RUN", RunLayout.Page, "report-edited.html")]
    [InlineData("resume RUN", RunLayout.Post, "summary-edited.md")]
    [InlineData("resume RUN", RunLayout.Cells, "cells-edited.csv")]
    public async Task An_edited_report_is_kept_and_named(string line, string file, string copy)
    {
        var run = new RunCopy(small, _folder.Path);
        var edited = Edit(run[file]);

        var ended = (await run.RunAsync(line)).Expect(ExitCode.Ok);

        Assert.Equal([run[copy]], ListCopies(run.Folder));
        Assert.Equal(edited, File.ReadAllText(run[copy]));
        Assert.Contains(run[copy], ended.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("scenariogrid resume", ended.Error, StringComparison.Ordinal);
        Assert.Equal(File.ReadAllText(Path.Combine(small.Run, file)), File.ReadAllText(run[file]));
    }

    [Fact]
    public async Task A_second_edit_does_not_replace_the_first()
    {
        var run = new RunCopy(small, _folder.Path);
        foreach (var text in (string[])["first", "second"])
        {
            File.WriteAllText(run[RunLayout.Post], text);
            (await run.RunAsync("report RUN --format md")).Expect(ExitCode.Ok);
        }

        Assert.Equal("first", File.ReadAllText(run["summary-edited.md"]));
        Assert.Equal("second", File.ReadAllText(run["summary-edited-2.md"]));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_report_of_an_unfinished_run_is_kept_only_if_it_was_edited(bool isEdited)
    {
        var run = new RunCopy(small, _folder.Path);
        using (var interrupted = await RunFolder.OpenAsync(run.Folder, BuiltInComponents.Catalog))
        {
            interrupted.Resume(DateTime.UnixEpoch);
            interrupted.End("interrupted", seconds: 1);
        }

        Directory.Delete(run["cells"], recursive: true);
        (await run.RunAsync("report RUN --format md")).Expect(ExitCode.Ok);
        Assert.NotEqual(File.ReadAllText(Path.Combine(small.Run, RunLayout.Post)), File.ReadAllText(run["summary.md"]));
        string[] expected = isEdited ? [Edit(run[RunLayout.Post])] : [];

        (await run.RunAsync("resume RUN")).Expect(ExitCode.Ok);

        Assert.Equal(expected, ListCopies(run.Folder).Select(File.ReadAllText));
        (await run.RunAsync("rm RUN --yes")).Expect(isEdited ? ExitCode.Usage : ExitCode.Ok);
    }

    [Fact]
    public async Task A_completed_run_keeps_a_file_of_its_user_among_the_journals()
    {
        var run = new RunCopy(small, _folder.Path);
        Directory.CreateDirectory(run["journal"]);
        File.WriteAllText(run["journal/notes.md"], "mine");

        (await run.RunAsync("resume RUN")).Expect(ExitCode.Ok);

        Assert.Equal("mine", File.ReadAllText(run["journal/notes.md"]));
        Assert.Empty(ListCopies(run.Folder));
    }

    [Fact]
    public async Task Show_keeps_the_edited_post_of_a_downloaded_run()
    {
        var campaign = await SmallCampaign.ReadAsync(small);
        await using var cluster = await FakeCluster.StartAsync();
        cluster.Service.Campaigns["far"] =
            FakeCampaign.Completed(campaign.Submission with { Id = "far" }, campaign.Results);
        string[] show = ["show", "far", "--runs", _folder.Path, "--cluster", cluster.Address];
        (await ConsoleRun.RunAsync(show)).Expect(ExitCode.Ok);
        var edited = Edit(_folder["far/summary.md"]);

        var shown = (await ConsoleRun.RunAsync(show)).Expect(ExitCode.Ok);

        var copy = Assert.Single(ListCopies(_folder["far"]));
        Assert.Equal(edited, File.ReadAllText(copy));
        Assert.Contains(copy, shown.Error, StringComparison.Ordinal);
    }

    private static string[] ListCopies(string folder) =>
        Directory.GetFiles(folder, "*-edited*", SearchOption.AllDirectories);

    private static string Edit(string path)
    {
        var text = Introduction + File.ReadAllText(path);
        File.WriteAllText(path, text);
        return text;
    }
}
