using ScenarioGrid.Cli.Output;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

[Collection(SmallRun.Collection)]
public class RunCommandTests(SmallRun run)
{
    [Fact]
    public void A_run_leaves_results_checks_and_every_report() => Assert.Equal(
        [
            "campaign.yaml", "cells.csv", "checks.json", "columns.json", "decision.bin", "details.json",
            "manifest.json", "report.html", "report.json", "screen.json", "settings.json", "summary.md",
            "verdicts.json",
        ],
        Directory.GetFiles(run.Run).Select(f => Path.GetFileName(f)).Order(StringComparer.Ordinal));

    [Fact]
    public async Task A_folder_that_exists_is_not_overwritten()
    {
        var ended = (await ConsoleRun.RunAsync("run", SmallRun.File, "--runs", run.Root, "--id", "done"))
            .Expect(ExitCode.Usage);
        Assert.Contains("exists; choose another name with --id", Assert.Single(ended.ErrorLines),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("../up")]
    [InlineData("/etc/x")]
    [InlineData("-x y")]
    [InlineData(".")]
    public async Task An_unsafe_run_id_is_rejected(string id) => Assert.StartsWith("OUTPUT_NAME",
        (await ConsoleRun.RunAsync("run", SmallRun.File, "--runs", run.Root, $"--id={id}")).Expect(ExitCode.Usage)
            .Error,
            StringComparison.Ordinal);

    [Fact]
    public async Task A_filter_runs_only_matching_cells_and_is_recorded_in_the_campaign_file()
    {
        using var folder = new TempFolder();
        string[] filters = ["--cells", "twap.window=1m,30m", "--cells", "pool.fee=60 bps"];
        (await ConsoleRun.RunAsync(["run", SmallRun.File, "--runs", folder.Path, "--id", "few", .. filters])).Expect(
            ExitCode.Ok);
        Assert.Equal(2, RunManifest.Read(Path.Combine(folder["few"], "manifest.json")).Cells);
        Assert.Contains("twap.window: [1m, 30m]",
            await File.ReadAllTextAsync(Path.Combine(folder["few"], "campaign.yaml")), StringComparison.Ordinal);

        var few = (await ConsoleRun.RunAsync("export", "few", "--runs", folder.Path)).Expect(ExitCode.Ok).OutLines;
        var all = (await ConsoleRun.RunAsync("export", "done", "--runs", run.Root)).Expect(ExitCode.Ok).OutLines;
        Assert.Equal(WithoutCell(all[4]), WithoutCell(few[1]));
        Assert.Equal(WithoutCell(all[12]), WithoutCell(few[2]));
    }

    [Theory]
    [InlineData("twap.window=7m", "twap.window has no level '7m' (levels: 1m, 5m, 30m)")]
    [InlineData("twap.windw=5m", "'twap.windw' is not swept (did you mean 'twap.window'?)")]
    [InlineData("twap.window", "'twap.window' is invalid; write setting=level")]
    public async Task A_filter_that_matches_no_cell_is_rejected(string filter, string message) =>
        Assert.Contains(message,
        (await ConsoleRun.RunAsync("run", SmallRun.File, "--runs", run.Root, "--cells", filter)).Expect(ExitCode.Usage)
            .Error,
            StringComparison.Ordinal);

    [Fact]
    public async Task A_limit_on_a_measure_without_data_is_undecided()
    {
        using var folder = new TempFolder();
        var file = Repository.Path("tests", "cases", "no-data.yaml");
        var ended = (await ConsoleRun.RunAsync("run", file, "--runs", folder.Path)).Expect(ExitCode.Open);
        Assert.Equal(3, ended.OutLines.Count(l => l.Contains(" not observed ?", StringComparison.Ordinal)));
        var details = await ConsoleRun.RunAsync("show", "nodata-01", "--runs", folder.Path, "--details");
        Assert.Contains(details.OutLines, l => l.StartsWith("book.volume ", StringComparison.Ordinal)
            && l.Contains(" $0 ", StringComparison.Ordinal));
        var listed = (await ConsoleRun.RunAsync("list", "--runs", folder.Path)).Expect(ExitCode.Ok);
        Assert.Contains("? Open (too close to call)", listed.Out, StringComparison.Ordinal);
        var report = await File.ReadAllTextAsync(Path.Combine(folder.Path, "nodata-01", "report.html"));
        Assert.Contains("No path shows", report, StringComparison.Ordinal);
        (await ConsoleRun.RunAsync("verify", Path.Combine(folder.Path, "nodata-01"))).Expect(ExitCode.Ok);
    }

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [InlineData("sweep={}", true)]
    [InlineData("presets={proposal: {vaults.liquidationThreshold: 70 %}}", true)]
    [InlineData("seed=11", false)]
    public async Task A_reader_gets_a_stress_map_for_one_judged_configuration_and_otherwise_on_request(
        string setting, bool isMapped)
    {
        using var folder = new TempFolder();
        var environment = new Dictionary<string, string> { [RunPipeline.MapVariable] = "1" };
        var file = Path.Combine(AppContext.BaseDirectory, "Campaigns", "crash.yaml");
        string[] scenario = ["--set", setting, "--set", "limits=[vaults.badDebt.p50 < 5M USD]"];
        string[] run = ["mapped", "--runs", folder.Path];
        var report = Path.Combine(folder["mapped"], "report.html");
        bool HasMap() => File.ReadAllText(report).Contains("id=\"stress-map\"", StringComparison.Ordinal);

        using var first = CliProcess.StartWith(environment, ["run", file, .. scenario, "-o", "json", "--id", .. run]);
        var forProgram = await first.WaitForExitAsync();
        Assert.False(HasMap());
        using var second = CliProcess.StartWith(environment, ["resume", .. run]);
        (await second.WaitForExitAsync()).Expect(forProgram.Exit);
        Assert.Equal(isMapped, HasMap());
        (await ConsoleRun.RunAsync(["report", .. run, "--map"])).Expect(ExitCode.Ok);
        (await ConsoleRun.RunAsync(["report", .. run])).Expect(ExitCode.Ok);
        Assert.True(HasMap());
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task Plan_warns_about_too_few_paths()
    {
        var ended = (await ConsoleRun.RunAsync("plan", SmallRun.File, "--paths", "64",
            "--set", "limits=[eth.drawdown.prob < 1 %]")).Expect(ExitCode.Ok);
        Assert.Contains("set paths to 368 or more", ended.Error, StringComparison.Ordinal);
        Assert.Matches(@"scenariogrid run .*small\.yaml.? --set .limits=.* --paths 368\n", ended.Error);
    }

    [Fact]
    public async Task A_limit_that_no_cell_meets_exits_with_99()
    {
        using var folder = new TempFolder();
        (await ConsoleRun.RunAsync("run", SmallRun.File, "--runs", folder.Path, "--cells", "twap.window=5m",
            "--set", "limits=[pool.volume.mean > 1B USD]")).Expect(ExitCode.LimitViolated);
    }

    [Fact]
    public async Task A_violated_limit_is_shown_and_exits_with_99_without_objectives()
    {
        using var folder = new TempFolder();
        var ended = (await ConsoleRun.RunAsync("run", SmallRun.File, "--runs", folder.Path, "--cells", "twap.window=5m",
            "--set", "objectives={}", "--set", "limits=[pool.volume.mean > 1B USD]")).Expect(ExitCode.LimitViolated);
        var line = ended.OutLines.Single(l => l.StartsWith("Volume, mean ", StringComparison.Ordinal));
        Assert.Matches("✗ +> .1B .* beyond$", line);
    }

    [Theory]
    [InlineData("1m", ExitCode.Ok)]
    [InlineData("30m", ExitCode.LimitViolated)]
    public async Task The_current_configuration_determines_the_exit_code(string window, int exit)
    {
        using var folder = new TempFolder();
        (await ConsoleRun.RunAsync("run", SmallRun.File, "--runs", folder.Path,
            "--set", "limits=[twap.lag.mean < 20 bps]", "--set", "uncertainties={}",
            "--set", $"current={{twap.window: {window}, pool.fee: 5 bps}}")).Expect(exit);
    }

    private static string WithoutCell(string row) => row[(row.IndexOf(',', StringComparison.Ordinal) + 1)..];
}
