using System.Globalization;
using System.Text.Json;
using Parquet;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

/// <summary>Commands that read a finished run: show, list, report, export and verify.</summary>
[Collection(SmallRun.Collection)]
public class ReadingCommandTests(SmallRun run)
{
    [Fact]
    public async Task Show_prints_what_the_run_printed() =>
        Assert.Equal(run.Result.Out, (await Of("show", "done")).Out);

    [Fact]
    public async Task A_unique_prefix_selects_a_run() => Assert.Equal(run.Result.Out, (await Of("show", "do")).Out);

    [Fact]
    public async Task A_folder_path_selects_a_run() =>
        Assert.Equal(run.Result.Out, (await ConsoleRun.RunAsync("show", run.Run)).Expect(ExitCode.Ok).Out);

    [SkippableFact]
    public async Task List_shows_runs_and_broken_folders_with_their_reason()
    {
        Skip.If(OperatingSystem.IsWindows(), "needs Unix symbolic links");
        using var folder = new TempFolder();
        Directory.CreateDirectory(folder["broken"]);
        Directory.CreateSymbolicLink(folder["done"], run.Run);
        var rows = (await ConsoleRun.RunAsync("list", "--runs", folder.Path, "-o", "jsonl")).Expect(ExitCode.Ok)
            .OutLines
            .Select(l => JsonDocument.Parse(l).RootElement).ToArray();

        Assert.Equal(["broken", "completed"], rows.Select(r => r.GetProperty("state").GetString()));
        Assert.Contains("it has no manifest.json", rows[0].GetProperty("verdict").GetString(),
            StringComparison.Ordinal);
        Assert.Equal(12, rows[1].GetProperty("done").GetInt64());
        Assert.Equal("no-limits", rows[1].GetProperty("status").GetString());
        Assert.StartsWith("○ No limits; recommended: twap.window", rows[1].GetProperty("verdict").GetString(),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_empty_list_explains_how_to_start_a_run()
    {
        var ended = (await ConsoleRun.RunAsync("list", "--runs", "no-such-folder", "-o", "json")).Expect(ExitCode.Ok);
        Assert.Equal("[]", ended.Out.Trim());
        Assert.Contains("start one with", ended.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("html", "report.html")]
    [InlineData("md", "summary.md")]
    [InlineData("json", "report.json")]
    [InlineData("csv", "cells.csv")]
    public async Task A_regenerated_report_is_identical(string format, string file)
    {
        using var folder = new TempFolder();
        var to = folder[file];
        Assert.Equal(to, (await Of("report", "done", "--format", format, "--out", to)).Out.Trim());
        Assert.Equal(await File.ReadAllBytesAsync(Path.Combine(run.Run, file)), await File.ReadAllBytesAsync(to));
    }

    [Fact]
    public async Task A_report_can_go_to_standard_output() => Assert.Equal(
        await File.ReadAllTextAsync(Path.Combine(run.Run, "summary.md")),
            (await Of("report", "done", "--format", "md", "--out", "-")).Out);

    [Fact]
    public async Task All_export_formats_contain_the_same_numbers()
    {
        using var folder = new TempFolder();
        var csv = (await Of("export", "done")).OutLines;
        var lines = (await Of("export", "done", "--format", "jsonl"))
            .OutLines.Select(l => JsonDocument.Parse(l).RootElement).ToArray();
        using var json = JsonDocument.Parse((await Of("export", "done", "--format", "json")).Out);
        await Of("export", "done", "--format", "parquet", "--out", folder["cells.parquet"]);

        var columns = csv[0].Split(',');
        var column = Array.FindIndex(columns, name => name.Split(' ')[0] == "twap.lag.p95");
        var expected = csv.Skip(1).Select(r => r.Split(',')[column]).ToArray();
        Assert.Equal(12, expected.Length);
        Assert.Equal(expected, lines.Select(l => l.GetProperty("twap_lag_p95").GetRawText()));
        Assert.Equal(expected, json.RootElement.EnumerateArray()
            .Select(l => l.GetProperty("twap_lag_p95").GetRawText()));
        await using var reader = await ParquetReader.CreateAsync(folder["cells.parquet"]);
        var sqlNames = columns.Select(name => name.Split(' ')[0].Replace('.', '_').Replace('-', '_'))
            .Select(name => name.Replace("_ciLow", "_ciLo").Replace("_ciHigh", "_ciHi"));
        Assert.Equal([.. sqlNames, "packed"], reader.Schema.GetDataFields().Select(f => f.Name));
        using var group = reader.OpenRowGroupReader(0);
        var lags = new double?[group.RowCount];
        await group.ReadAsync<double>(reader.Schema.FindDataField("twap_lag_p95"), lags);
        Assert.Equal(expected.Select(text => double.Parse(text, CultureInfo.InvariantCulture)), lags.Cast<double>());
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_long_export_has_a_stress_case_with_the_figures_of_a_scenario_with_its_values()
    {
        using var folder = new TempFolder();
        async Task<JsonElement> ExportAsync(string id, string setting, string inCase)
        {
            var file = Path.Combine(AppContext.BaseDirectory, "Campaigns", "crash.yaml");
            await ConsoleRun.RunAsync("run", file, "--runs", folder.Path, "--id", id, "--set", setting);
            var export = await ConsoleRun.RunAsync("export", id, "--runs", folder.Path, "--long", "--format", "jsonl");
            var rows = export.Expect(ExitCode.Ok).OutLines.Select(line => JsonDocument.Parse(line).RootElement);
            return rows.First(row => row.GetProperty("case").GetString() == inCase);
        }

        var stressed = await ExportAsync("case", "uncertainties={pool.liquidity: [4M USD]}", "pool.liquidity 4M USD");
        var stated = await ExportAsync("stated", "pool.liquidity=4M USD", "base");

        Assert.Equal(4e6, stressed.GetProperty("pool.liquidity").GetDouble());
        Assert.Equal("vaults.badDebt.mean", stressed.GetProperty("measure").GetString());
        string[] columns = ["cell", "vaults.liquidationThreshold", "value", "paths"];
        Assert.All(columns, name => Assert.Equal($"{stated.GetProperty(name)}", $"{stressed.GetProperty(name)}"));
    }

    [Fact]
    public async Task The_CSV_report_without_its_assessment_equals_the_export()
    {
        var lines = await File.ReadAllLinesAsync(Path.Combine(run.Run, "cells.csv"));
        var rows = lines.Select(line => line.Split(',')).ToList();
        var firstSetting = Array.IndexOf(rows[0], "runReason") + 1;

        Assert.Equal(
            (await Of("export", "done")).OutLines,
            rows.Select(row => string.Join(',', row[firstSetting..].Prepend(row[0]))));
    }

    [Fact]
    public async Task An_export_to_a_missing_folder_exits_with_74() => Assert.Single(
        (await ConsoleRun.RunAsync("export", "done", "--runs", run.Root, "--out", "/no/such/folder/x.csv"))
            .Expect(ExitCode.CannotWrite).ErrorLines);

    [Theory]
    [InlineData("3 of 12 configurations checked, 3 equal, 0 different")]
    [InlineData(
        "12 of 12 configurations checked, 12 equal, 0 different\nthe simulations after the sweep are equal",
        "--cells", "all")]
    [InlineData("5 of 12 configurations checked, 5 equal, 0 different", "--cells", "5")]
    [InlineData("1 of 12 configurations checked, 1 equal, 0 different", "--cell", "7")]
    public async Task Verify_reproduces_the_results_of_a_run(string found, params string[] args) =>
        Assert.Equal($"done: {found}\n", (await Of(["verify", "done", .. args])).Out);

    [Fact]
    public async Task Verify_reports_a_missing_cell() => Assert.Equal("done has no result of configuration 12",
        Assert.Single((await ConsoleRun.RunAsync("verify", "done", "--runs", run.Root, "--cell", "12"))
            .Expect(ExitCode.NotFound).ErrorLines));

    [Fact]
    public async Task Verify_finds_a_result_with_one_bit_changed()
    {
        using var copy = new TempFolder();
        using (var source = await RunFolder.OpenAsync(run.Run, BuiltInComponents.Catalog))
        using (var forged = RunFolder.Create(copy.Path, "forged", source.Campaign, 128, DateTime.UnixEpoch))
        {
            forged.Add([.. source.Digest.Decision.Results.Select(r => r.Cell != 4 ? r : r with
            {
                Estimates = [r.Estimates[0] with { Value = Math.BitIncrement(r.Estimates[0].Value) },
                    .. r.Estimates[1..]],
            })]);
            forged.End("completed", 0);
        }

        var ended = (await ConsoleRun.RunAsync("verify", "forged", "--runs", copy.Path, "--cells", "all", "-o", "json"))
            .Expect(ExitCode.Failed);
        using var json = JsonDocument.Parse(ended.Out);
        Assert.Equal([4], json.RootElement.GetProperty("different").EnumerateArray().Select(c => c.GetInt32()));
        Assert.Equal(11, json.RootElement.GetProperty("equal").GetInt32());
    }

    private async Task<CliResult> Of(params string[] args) =>
        (await ConsoleRun.RunAsync([.. args, "--runs", run.Root])).Expect(ExitCode.Ok);
}
