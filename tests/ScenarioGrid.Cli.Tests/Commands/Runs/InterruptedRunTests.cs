using ScenarioGrid.Cli.Output;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

/// <summary>Runs that are stopped by a signal after their first results.</summary>
/// <remarks>A named pipe in place of a file that the report reads keeps the run from completing. The signal therefore
/// always arrives in time, and the campaign can be small.</remarks>
[Collection(SmallRun.Collection)]
public sealed class InterruptedRunTests(SmallRun reference) : IDisposable
{
    private const string Id = "done";

    private readonly TempFolder _folder = new();

    private string Pipe => Path.Combine(_folder[Id], "feedback", "part-0.parquet");

    private string State => RunManifest.Read(Path.Combine(_folder[Id], "manifest.json")).State;

    public void Dispose() => _folder.Dispose();

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task A_killed_run_resumes_to_the_same_files_as_an_uninterrupted_one()
    {
        Assert.Equal(137, (await RunUntilSignalAsync("KILL")).Exit);

        Assert.Equal("running", State);
        var listed = (await ConsoleRun.RunAsync("list", "--runs", _folder.Path)).Expect(ExitCode.Ok);
        Assert.Contains("killed", listed.Out, StringComparison.Ordinal);
        var resumed = (await ConsoleRun.RunAsync("resume", Id, "--runs", _folder.Path)).Expect(ExitCode.Ok);
        Assert.Matches(
            @"done: 12 configurations x 64 paths x 240 ticks, \d+ workers, \d+ already done", resumed.ErrorLines[0]);
        Assert.Equal(ResumeCommandTests.HashFiles(reference.Run), ResumeCommandTests.HashFiles(_folder[Id]));
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task Ctrl_C_keeps_the_results_and_prints_how_to_resume()
    {
        var ended = (await RunUntilSignalAsync("INT")).Expect(ExitCode.Interrupted);

        Assert.Matches(
            @"^interrupted with [1-9]\d* of 12 configurations; continue with: scenariogrid resume .+done'?$",
            ended.ErrorLines[^1]);
        Assert.Equal("interrupted", State);
        var shown = (await ConsoleRun.RunAsync("show", Id, "--runs", _folder.Path)).Expect(ExitCode.Ok);

        // The signal arrives before or after the last cell. Both notes end with the command that resumes.
        Assert.Matches("with: scenariogrid resume .+done", shown.Error);
    }

    private async Task<CliResult> RunUntilSignalAsync(string signal)
    {
        using (var model = await RunFolder.OpenAsync(reference.Run, BuiltInComponents.Catalog))
        {
            RunFolder.Create(_folder.Path, Id, model.Campaign, model.Manifest.BlockPaths, DateTime.UtcNow).Dispose();
        }

        NamedPipe.Create(Pipe);
        using var child = CliProcess.Start("resume", Id, "--runs", _folder.Path, "--workers", "1");

        // A fast machine ends the sweep before it prints a forecast.
        await await Task.WhenAny(
            child.WaitForMessageAsync(" sweep ends in "), child.WaitForMessageAsync("configurations 12/12"));
        child.Signal(signal);
        var ended = await child.WaitForExitAsync();
        File.Delete(Pipe);
        return ended;
    }
}
