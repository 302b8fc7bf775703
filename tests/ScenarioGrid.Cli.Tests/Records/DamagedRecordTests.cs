using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Pages;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Records;

/// <summary>A damaged or missing file is named, and whatever is intact still opens.</summary>
[Collection(SmallRun.Collection)]
public sealed class DamagedRecordTests(SmallRun small) : IDisposable
{
    private const string Evidence = "decision.bin";

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(RunLayout.Screen, "show RUN", false)]
    [InlineData(RunLayout.Details, "show RUN --details", true)]
    [InlineData(RunLayout.Verdicts, "show RUN -o jsonl", false)]
    [InlineData(RunLayout.Columns, "export RUN", false)]
    [InlineData(RunLayout.Settings, "compare RUN:0 RUN:1", true)]
    [InlineData(RunLayout.Report, "compare RUN:0 RUN:recommended", false)]
    public async Task The_same_version_names_the_file_and_shows_the_same(string file, string line, bool isMissing)
    {
        var run = new RunCopy(small, _folder.Path);
        var intact = (await run.RunAsync(line)).Expect(ExitCode.Ok);

        var damaged = (await run.Damage(file, isMissing).RunAsync(line)).Expect(ExitCode.Ok);

        Assert.DoesNotContain(file, intact.Error, StringComparison.Ordinal);
        Assert.Single(damaged.ErrorLines, message => message.Contains(run[file], StringComparison.Ordinal));
        Assert.Equal(intact.Out, damaged.Out);
    }

    [Theory]
    [InlineData(RunLayout.Screen)]
    [InlineData(RunLayout.Screen, RunLayout.Post)]
    [InlineData(RunLayout.Manifest)]
    public async Task Another_version_names_the_files_and_still_shows_the_verdict(params string[] files)
    {
        var run = new RunCopy(small, _folder.Path).OfOtherVersion();
        Array.ForEach(files, file => run.Damage(file, isMissing: true));

        var shown = (await run.RunAsync("show RUN")).Expect(ExitCode.Ok);

        Assert.All(files, file => Assert.Contains(run[file], shown.Error, StringComparison.Ordinal));
        Assert.Contains("○ No limits", shown.OutLines[0], StringComparison.OrdinalIgnoreCase);
        Assert.Equal(13, (await run.RunAsync("export RUN")).Expect(ExitCode.Ok).OutLines.Length);
    }

    [Theory]
    [InlineData("html", RunLayout.Page)]
    [InlineData("csv", RunLayout.Cells)]
    public async Task Report_restores_a_damaged_file(string format, string file)
    {
        var run = new RunCopy(small, _folder.Path).Damage(file);

        (await run.RunAsync($"report RUN --format {format}")).Expect(ExitCode.Ok);

        Assert.Equal(File.ReadAllBytes(Path.Combine(small.Run, file)), File.ReadAllBytes(run[file]));
        Assert.Empty((await run.RunAsync($"report RUN --format {format}")).Error);
    }

    [Fact]
    public async Task Another_version_does_not_replace_a_damaged_report_with_less()
    {
        var run = new RunCopy(small, _folder.Path).OfOtherVersion().Damage(RunLayout.Page);
        var damaged = File.ReadAllBytes(run[RunLayout.Page]);

        (await run.RunAsync("report RUN")).Expect(ExitCode.Usage);

        Assert.Equal(damaged, File.ReadAllBytes(run[RunLayout.Page]));
    }

    [Theory]
    [InlineData("json", RunLayout.Report)]
    [InlineData("html", RunLayout.Page)]
    public async Task A_report_without_a_checksum_is_neither_served_in_part_nor_replaced(string format, string file)
    {
        var run = new RunCopy(small, _folder.Path).OfOtherVersion().With("files", null!);
        var line = $"report RUN --format {format}";
        var intact = (await run.RunAsync($"{line} --out -")).Expect(ExitCode.Ok);

        File.WriteAllText(run[file], intact.Out[..(intact.Out.Length / 2)]);
        var cut = (await run.RunAsync($"{line} --out -")).Expect(ExitCode.Ok);
        File.Delete(run[file]);
        (await run.RunAsync(line)).Expect(ExitCode.Usage);

        Assert.DoesNotContain("damaged", intact.Error, StringComparison.Ordinal);
        Assert.Contains($"{run[file]} is damaged", cut.Error, StringComparison.Ordinal);
        Assert.False(File.Exists(run[file]));
    }

    [Fact]
    public async Task Resume_restores_the_names_of_the_results()
    {
        var run = new RunCopy(small, _folder.Path).Damage(RunLayout.Columns, isMissing: true);

        (await run.RunAsync("resume RUN")).Expect(ExitCode.Ok);

        Assert.Empty((await run.RunAsync("export RUN")).Expect(ExitCode.Ok).Error);
    }

    [Fact]
    public async Task Compare_does_not_need_the_campaign_file()
    {
        var run = new RunCopy(small, _folder.Path);
        var intact = (await run.RunAsync("compare RUN:0 RUN:1")).Expect(ExitCode.Ok);

        var edited = (await run.Damage(RunLayout.Campaign).RunAsync("compare RUN:0 RUN:1")).Expect(ExitCode.Ok);

        Assert.Equal(intact.Out, edited.Out);
        Assert.Contains(RunLayout.Campaign, edited.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Advice_names_the_copy_and_not_its_original()
    {
        var run = new RunCopy(small, _folder.Path).With("run", "original").Damage(RunLayout.Screen);

        var shown = (await run.RunAsync("show RUN")).Expect(ExitCode.Ok);

        Assert.EndsWith("done", Assert.Single(shown.ErrorLines), StringComparison.Ordinal);
        Assert.DoesNotContain("original", shown.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("show RUN")]
    [InlineData("export RUN")]
    [InlineData("compare RUN:0 RUN:recommended")]
    [InlineData("verify RUN --cells 1")]
    public async Task Reading_does_not_need_the_evidence(string line)
    {
        var run = new RunCopy(small, _folder.Path);
        var intact = (await run.RunAsync(line)).Expect(ExitCode.Ok);

        var lost = await run.Damage(Evidence, isMissing: true).RunAsync(line);

        Assert.Equal(intact, lost);
    }

    [Theory]
    [InlineData(ExitCode.Failed, "verify RUN --cells all")]
    [InlineData(ExitCode.NotFound, "report RUN --map")]
    public async Task Computing_without_the_evidence_names_resume_which_restores_it(int exit, string line)
    {
        var run = new RunCopy(small, _folder.Path).Damage(Evidence);

        Assert.Contains("scenariogrid resume", (await run.RunAsync(line)).Expect(exit).Error, StringComparison.Ordinal);

        (await run.RunAsync("resume RUN")).Expect(ExitCode.Ok);
        Assert.All([Evidence, RunLayout.Report], file =>
            Assert.Equal(File.ReadAllBytes(Path.Combine(small.Run, file)), File.ReadAllBytes(run[file])));
        Assert.Equal(0, RunManifest.Read(run[RunLayout.Manifest]).Attempts[^1].CellsComputed);
    }

    [Fact]
    public async Task The_page_names_a_damaged_report_and_shows_the_stored_status()
    {
        await using var site = await PageSite.StartAsync();
        new RunCopy(small, site.Root).OfOtherVersion().Damage(RunLayout.Page);

        Assert.Contains(
            "report.html is damaged", await site.Client.GetStringAsync("runs/done"), StringComparison.Ordinal);
        Assert.Contains("No limits", await site.Client.GetStringAsync("runs/done/report"), StringComparison.Ordinal);
    }
}
