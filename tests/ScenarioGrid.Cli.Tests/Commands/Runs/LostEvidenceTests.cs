using System.Text.Json;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Pages;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

[Collection(SmallRun.Collection)]
public sealed class LostEvidenceTests(SmallRun small) : IDisposable
{
    private const string Evidence = "decision.bin";
    private const string Remedy = "scenariogrid resume";

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(ExitCode.Ok, "show")]
    [InlineData(ExitCode.Ok, "report", "--format", "md")]
    [InlineData(ExitCode.Ok, "export", "--format", "csv", "--out", "-")]
    [InlineData(ExitCode.Ok, "verify", "--cells", "1")]
    [InlineData(ExitCode.Failed, "verify", "--cells", "all")]
    [InlineData(ExitCode.Usage, "trace", "--cell", "recommended")]
    [InlineData(ExitCode.Failed, "compare", "done:1")]
    public async Task A_command_that_reads_the_run_names_resume(int exit, string command, params string[] options)
    {
        var run = CopyRun(_folder.Path, isDamaged: false);

        var ended = await ConsoleRun.RunAsync([command, "done", .. options, "--runs", _folder.Path]);

        Assert.Contains(Remedy, ended.Expect(exit).Error, StringComparison.Ordinal);
        Assert.False(File.Exists(Path.Combine(run, Evidence)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_run_is_incomplete_until_resume_restores_the_same_files(bool isDamaged)
    {
        var run = CopyRun(_folder.Path, isDamaged);
        using (var stored = await RunFolder.OpenAsync(run, BuiltInComponents.Catalog))
        {
            Assert.Equal(RunStatus.Incomplete, StoredRun.Analyse(stored).Assessment.Status);
        }

        using var shown = JsonDocument.Parse((await ConsoleRun.RunAsync("show", run, "-o", "json")).Out);
        var listed = await ConsoleRun.RunAsync("list", "--runs", _folder.Path, "-o", "json");
        Assert.Equal("incomplete", shown.RootElement.GetProperty("status").GetString());
        Assert.Contains("\"incomplete\"", listed.Out, StringComparison.Ordinal);

        (await ConsoleRun.RunAsync("resume", run)).Expect(ExitCode.Ok);

        Assert.All([Evidence, "report.json"], file =>
            Assert.Equal(File.ReadAllBytes(Path.Combine(small.Run, file)), File.ReadAllBytes(Path.Combine(run, file))));
        Assert.Equal(0, RunManifest.Read(Path.Combine(run, "manifest.json")).Attempts[^1].CellsComputed);
        Assert.Empty((await ConsoleRun.RunAsync("show", run)).Error);
    }

    [Theory]
    [InlineData("")]
    [InlineData("runs/done")]
    [InlineData("runs/done/report")]
    public async Task A_page_shows_the_run_as_incomplete_and_names_resume(string url)
    {
        await using var site = await PageSite.StartAsync();
        CopyRun(site.Root, isDamaged: true);

        var page = await site.Client.GetStringAsync(new Uri(url, UriKind.Relative));

        Assert.Contains("Incomplete", page, StringComparison.Ordinal);
        Assert.Contains(Remedy, page, StringComparison.Ordinal);
    }

    /// <summary>Copies the small run. Its evidence has one wrong bit, or is missing.</summary>
    private string CopyRun(string root, bool isDamaged)
    {
        var run = Path.Combine(root, "done");
        var files = Directory.GetFiles(small.Run, "*", SearchOption.AllDirectories);
        foreach (var file in files.Where(file => Path.GetFileName(file) != Evidence))
        {
            var copy = Path.Combine(run, Path.GetRelativePath(small.Run, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }

        if (isDamaged)
        {
            var bytes = File.ReadAllBytes(Path.Combine(small.Run, Evidence));
            bytes[^1] ^= 1;
            File.WriteAllBytes(Path.Combine(run, Evidence), bytes);
        }

        return run;
    }
}
