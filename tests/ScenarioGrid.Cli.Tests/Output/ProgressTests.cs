using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Output;

[Collection(SmallRun.Collection)]
public class ProgressTests(SmallRun run)
{
    [Fact]
    public async Task A_run_writes_only_JSON_to_standard_error()
    {
        using var folder = new TempFolder();

        var ended = await ConsoleRun.RunAsync(
            "run", SmallRun.File, "--runs", folder.Path, "--cells", "twap.window=5m", "--progress", "json");

        var lines = Parse(ended.Expect(ExitCode.Ok));
        var last = lines.Last(line => (string?)line["phase"] == "simulate").AsObject();
        Assert.Equal(
            ["type", "seconds", "phase", "done", "total", "fraction", "stepsLeft", "secondsLeft", "text"],
            last.Select(pair => pair.Key));
        Assert.Equal(4, (int?)last["done"]);
        Assert.Equal(1, (double?)last["fraction"]);
        Assert.Null(last["stepsLeft"]);
        var check = lines.First(line => (string?)line["phase"] == "decide");
        Assert.Equal("report", (string?)check["stepsLeft"]!.AsArray()[^1]);
        Assert.Equal(ExitCode.Ok, (int?)lines[^1]["exitCode"]);
    }

    [Theory]
    [InlineData(ExitCode.NotFound, "show", "nothing")]
    [InlineData(ExitCode.Usage, "show")]
    public async Task An_error_is_a_JSON_message_followed_by_the_exit_code(int exitCode, params string[] args)
    {
        var lines = Parse((await ConsoleRun.RunAsync([.. args, "--progress", "json"])).Expect(exitCode));

        Assert.Equal("message", (string?)lines[0]["type"]);
        Assert.Equal(exitCode, (int?)lines[^1]["exitCode"]);
    }

    [Theory]
    [InlineData("plain", 1)]
    [InlineData("none", 0)]
    public async Task The_mode_decides_whether_lines_are_written(string mode, int lines)
    {
        var ended = await ConsoleRun.RunAsync("verify", run.Run, "--cells", "1", "--progress", mode);

        Assert.Equal(lines, ended.Expect(ExitCode.Ok).ErrorLines.Length);
    }

    [Fact]
    public void Fast_progress_gives_one_line_per_tenth()
    {
        var lines = new List<string>();
        var writer = new ProgressWriter(ProgressMode.Json, new StoppedClock(), lines.Add);

        for (var done = 0; done <= 1000; done++)
        {
            writer.WriteProgress(new ProgressUpdate(ProgressPhase.Simulate, "cells", done, 1000));
        }

        Assert.Equal(11, lines.Count);
    }

    private static JsonNode[] Parse(CliResult ended) => [.. ended.ErrorLines.Select(line => JsonNode.Parse(line)!)];

    private sealed class StoppedClock : TimeProvider
    {
        public override long GetTimestamp() => 0;
    }
}
