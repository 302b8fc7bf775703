using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Commands;

namespace ScenarioGrid.Cli.Tests.Output;

/// <summary>Commands replace their own earlier output, and nothing else.</summary>
[Collection(SmallRun.Collection)]
public sealed class OutputFileTests(SmallRun run) : IDisposable
{
    private const string OldExport = "cell,paths,error|0,16,";

    private static readonly string Model = Repository.Path("examples", "model-checking", "lending.yaml");

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("export RUN --out", "campaign.yaml")]
    [InlineData("export RUN --format json --out", "notes.csv")]
    [InlineData("export RUN --out", "positions.csv")]
    [InlineData("export RUN --long --out", "positions.csv")]
    [InlineData("export RUN --out", "positions.parquet")]
    [InlineData("export RUN --out", "cluster.json")]
    [InlineData("export RUN --out", "events.jsonl")]
    [InlineData("report RUN --format md --out", "README.md")]
    [InlineData("report RUN --format json --out", "package.json")]
    [InlineData("report RUN --out", "index.html")]
    [InlineData("exposure CAMPAIGN --html", "index.html")]
    [InlineData("report RUN --out", "campaign.yaml")]
    [InlineData("report RUN --format md --out", "notes.txt")]
    [InlineData("model-check MODEL --replay", "campaign.yaml")]
    [InlineData("exposure CAMPAIGN --html", "campaign.yaml")]
    [InlineData("backtest CAMPAIGN events --report", "campaign.yaml")]
    [InlineData("calibrate prices.csv --out", "campaign.yaml")]
    [InlineData("calibrate prices.csv --out", "included.yaml")]
    public async Task A_file_of_another_kind_is_refused_before_the_work(string command, string name)
    {
        var file = _folder.WriteRows(name, "version: 1|scenario: {}");

        var ended = (await RunAsync(command, file)).Expect(ExitCode.Usage);

        Assert.Contains("is not overwritten", Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
        Assert.Equal("version: 1\nscenario: {}", await File.ReadAllTextAsync(file));
    }

    [Theory]
    [InlineData("export RUN --out", "cells.csv")]
    [InlineData("export RUN --out", "cells.txt")]
    [InlineData("export RUN --format json --out", "cells")]
    [InlineData("export RUN --format jsonl --out", "cells")]
    [InlineData("export RUN --out", "cells.parquet")]
    [InlineData("export RUN --long --out", "long.csv")]
    [InlineData("export RUN --long --out", "long.json")]
    [InlineData("export RUN --long --out", "long.jsonl")]
    [InlineData("report RUN --out", "report.html")]
    [InlineData("report RUN --format md --out", "post.md")]
    [InlineData("report RUN --format json --out", "report.json")]
    [InlineData("report RUN --format csv --out", "cells.csv")]
    [InlineData("exposure CAMPAIGN --html", "exposure.html")]
    [InlineData("model-check MODEL --replay", "replay.yaml")]
    public async Task A_command_can_be_repeated(string command, string name)
    {
        var first = await RunAsync(command, _folder[name]);
        var content = await File.ReadAllBytesAsync(_folder[name]);

        (await RunAsync(command, _folder[name])).Expect(first.Exit);

        // No checksum is recorded for another path, so only the content identifies the file.
        var moved = _folder[$"moved-{name}"];
        File.Move(_folder[name], moved);
        (await RunAsync(command, moved)).Expect(first.Exit);

        Assert.Equal(content, await File.ReadAllBytesAsync(moved));
        Assert.Single(Directory.GetFiles(_folder.Path));
    }

    [Fact]
    public async Task The_output_of_another_run_replaces_an_unedited_file_without_a_copy()
    {
        var other = _folder["runs/other"];
        await ConsoleRun.RunAsync(
            "run", SmallRun.File, "--runs", _folder["runs"], "--id", "other", "--cells", "twap.window=5m");
        string[] commands =
        [
            "export RUN --out", "export RUN --long --out", "export RUN --format parquet --out",
            "export RUN --format json --out", "report RUN --format md --out", "report RUN --out",
        ];
        foreach (var (index, command) in commands.Index())
        {
            var file = _folder[$"output{index}"];
            (await RunAsync(command, file)).Expect(ExitCode.Ok);
            var first = await File.ReadAllBytesAsync(file);

            (await RunAsync(command, file, other)).Expect(ExitCode.Ok);

            Assert.NotEqual(first, await File.ReadAllBytesAsync(file));
        }

        Assert.Equal(commands.Length, Directory.GetFiles(_folder.Path).Length);
    }

    [Theory]
    [InlineData("report RUN --format md --out", "post.md", "post-edited.md")]
    [InlineData("report RUN --out", "page.html", "page-edited.html")]
    [InlineData("export RUN --out", "cells.csv", "cells-edited.csv")]
    [InlineData("model-check MODEL --replay", "replay.yaml", "replay-edited.yaml")]
    public async Task An_edited_output_is_kept_and_named(string command, string name, string copy)
    {
        var first = await RunAsync(command, _folder[name]);
        var written = await File.ReadAllTextAsync(_folder[name]);
        await File.AppendAllTextAsync(_folder[name], "# my remark");

        var second = (await RunAsync(command, _folder[name])).Expect(first.Exit);

        Assert.Equal(written + "# my remark", await File.ReadAllTextAsync(_folder[copy]));
        Assert.Equal(written, await File.ReadAllTextAsync(_folder[name]));
        Assert.Contains(_folder[copy], second.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_replay_never_replaces_its_model_and_is_a_valid_campaign()
    {
        File.Copy(Model, _folder["model.yaml"]);
        var copy = _folder["model.yaml"];

        (await ConsoleRun.RunAsync("model-check", copy, "--replay", copy)).Expect(ExitCode.Usage);
        (await RunAsync("model-check MODEL --replay", _folder["replay.yaml"])).Expect(ExitCode.LimitViolated);

        Assert.Equal(await File.ReadAllBytesAsync(Model), await File.ReadAllBytesAsync(_folder["model.yaml"]));
        (await RunAsync("validate", _folder["replay.yaml"])).Expect(ExitCode.Ok);
    }

    [Theory]
    [InlineData("json", "manifest.json")]
    [InlineData("json", "report.json")]
    [InlineData("csv", "cells.csv")]
    [InlineData("parquet", "cells/part-0.parquet")]
    public async Task An_export_never_replaces_a_file_of_a_run(string format, string name) =>
        (await RunAsync($"export RUN --format {format} --out", Path.Combine(run.Run, name))).Expect(ExitCode.Usage);

    [Fact]
    public async Task An_export_never_replaces_an_input_of_its_run()
    {
        await ConsoleRun.RunAsync("run", BookCampaign.Write(_folder), "--runs", _folder["runs"], "--id", "book");

        foreach (var input in (string[])["positions.csv", "assets.csv"])
        {
            (await ConsoleRun.RunAsync("export", _folder["runs/book"], "--out", _folder[input])).Expect(ExitCode.Usage);
        }

        Assert.Equal(BookCampaign.Positions, await File.ReadAllTextAsync(_folder["positions.csv"]));
    }

    [Fact]
    public async Task Reference_pages_never_replace_a_page_of_the_user()
    {
        var readme = _folder.WriteRows("README.md", "# Mine");

        (await RunAsync("explain --pages", _folder.Path)).Expect(ExitCode.Usage);

        Assert.Equal([readme], Directory.GetFiles(_folder.Path));
    }

    [SkippableFact]
    public async Task A_link_is_judged_by_its_target_and_stays_a_link()
    {
        Skip.If(OperatingSystem.IsWindows(), "needs symbolic links");
        File.CreateSymbolicLink(_folder["bad.csv"], _folder.WriteRows("campaign.yaml", "campaign: mine"));
        File.CreateSymbolicLink(_folder["good.csv"], _folder.WriteRows("target.csv", OldExport));

        (await RunAsync("export RUN --out", _folder["bad.csv"])).Expect(ExitCode.Usage);
        (await RunAsync("export RUN --out", _folder["good.csv"])).Expect(ExitCode.Ok);

        Assert.StartsWith("cell,", await File.ReadAllTextAsync(_folder["target.csv"]), StringComparison.Ordinal);
        Assert.NotNull(new FileInfo(_folder["good.csv"]).LinkTarget);
    }

    [SkippableTheory]
    [InlineData(OldExport)]
    [InlineData("")]
    public async Task A_replaced_file_keeps_its_mode_and_its_neighbours(string content)
    {
        if (OperatingSystem.IsWindows())
        {
            throw new SkipException("needs Unix permissions");
        }

        var file = _folder.WriteRows("cells.csv", content);
        var neighbour = _folder.WriteRows("cells.csv.partial", "mine");
        File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite);

        (await RunAsync("export RUN --out", file)).Expect(ExitCode.Ok);

        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
        Assert.True(File.Exists(neighbour));
    }

    [Fact]
    public async Task An_export_into_a_missing_folder_names_the_folder()
    {
        var ended = await RunAsync("export RUN --out", Path.Combine(_folder["absent"], "cells.csv"));

        Assert.Contains($"{_folder["absent"]} does not exist", ended.Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_folder["absent"]));
    }

    [SkippableFact]
    public async Task An_export_is_written_into_a_pipe()
    {
        NamedPipe.Create(_folder["pipe"]);
        var received = Task.Run(() =>
        {
            using var pipe = new FileStream(_folder["pipe"], FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            return new StreamReader(pipe).ReadToEnd();
        });

        (await RunAsync("export RUN --out", _folder["pipe"])).Expect(ExitCode.Ok);

        Assert.StartsWith("cell,", await received.WaitAsync(CliProcess.HangLimit), StringComparison.Ordinal);
        Assert.Equal(0, new FileInfo(_folder["pipe"]).Length);
    }

    private Task<CliResult> RunAsync(string command, string file, string? folder = null) => ConsoleRun.RunAsync(
    [
        .. command.Split(' ').Select(word => word switch
        {
            "RUN" => folder ?? run.Run,
            "MODEL" => Model,
            "CAMPAIGN" => SmallRun.File,
            _ => word,
        }),
        file,
    ]);
}
