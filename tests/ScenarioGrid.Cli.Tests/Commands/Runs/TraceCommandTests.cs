using System.Globalization;
using ScenarioGrid.Analysis.Tracing;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Tracing;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

[Collection(SmallRun.Collection)]
public class TraceCommandTests(SmallRun run)
{
    [Fact]
    public async Task A_trace_prints_the_timeline_of_the_worst_path_by_default()
    {
        var plan = Plan();
        var values = PathTrace.ComputeValues(plan, 8)[plan.Campaign.Objectives[0].Measure];
        var ended = (await ConsoleRun.RunAsync("trace", "done", "--runs", run.Root, "--cell", "8")).Expect(ExitCode.Ok);
        var worst = Array.IndexOf(values, values.Max());
        Assert.Equal(
            [
                $"configuration 8 (twap.window = 30m, pool.fee = 5 bps), path {worst}: the worst of 64 by oracle lag",
                .. new PathTimeline(PathRecording.Record(plan, 8, worst)).Lines,
            ],
            ended.OutLines);
        Assert.Empty(ended.ErrorLines);
    }

    [Theory]
    [InlineData("--ticks", "0..9")]
    [InlineData("--instance", "eth")]
    [InlineData("--state")]
    [InlineData("-o", "table")]
    public async Task Any_tick_option_prints_a_table_of_ticks(params string[] options)
    {
        var ended = (await ConsoleRun.RunAsync(["trace", SmallRun.File, "--cell", "0", "--path", "0", .. options]))
            .Expect(ExitCode.Ok);
        Assert.StartsWith("TICK  SECONDS  LENGTH  eth.", ended.Out, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task A_trace_has_one_row_per_tick_and_ends_with_the_measures_of_the_run()
    {
        var plan = Plan();
        var values = PathTrace.ComputeValues(plan, 5);
        var ended = (await ConsoleRun.RunAsync(
            "trace", "done", "--runs", run.Root, "--cell", "5", "--path", "61", "-o", "csv")).Expect(ExitCode.Ok);

        Assert.Equal(1 + plan.Campaign.Ticks, ended.OutLines.Length);
        Assert.StartsWith("tick,seconds,length,eth.", ended.Out, StringComparison.Ordinal);
        for (var m = 0; m < values.Length; m++)
        {
            var fields = ended.ErrorLines[m + 1].Split(' ', StringSplitOptions.RemoveEmptyEntries);
            Assert.Equal(plan.Campaign.Measures[m].Name, fields[0]);
            Assert.Equal(values[m][61], double.Parse(fields[1], CultureInfo.InvariantCulture));
        }
    }

    [Fact]
    public async Task Traced_paths_reproduce_the_results_of_the_run()
    {
        var plan = Plan();
        using var folder = await RunFolder.OpenAsync(run.Run, BuiltInComponents.Catalog);
        double[][] paths = [.. Enumerable.Range(0, plan.Campaign.Paths)
            .Select(p => PathTrace.Replay(plan, 7, p, (_, _, _) => { }))];
        double[][] values = [.. plan.Campaign.Measures.Select((_, m) => paths.Select(p => p[m]).ToArray())];

        var estimator = new CaseEstimator(plan, plan.Cells.Settings(7), values);
        var again = new CellResult(Cell: 7, estimator.EvaluateAll(plan.Campaign.Paths), Error: null);
        var kept = folder.Digest.Decision.Results.Single(r => r.Cell == 7) with { Residuals = [] };
        Assert.Equal(kept.ToBytes(), again.ToBytes());
        Assert.Equal(values, PathTrace.ComputeValues(plan, 7));
    }

    [Fact]
    public async Task The_worst_path_has_the_worst_value_of_the_first_objective()
    {
        var plan = Plan();
        var values = PathTrace.ComputeValues(plan, 8)[plan.Campaign.Objectives[0].Measure];
        var ended = (await ConsoleRun.RunAsync("trace", SmallRun.File, "--cell", "8", "--ticks", "0..1")).Expect(
            ExitCode.Ok);
        var worst = Array.IndexOf(values, values.Max());
        Assert.Equal(
            string.Create(CultureInfo.InvariantCulture,
                $"worst of 64 paths by twap.lag: path {worst} with {values[worst]:R}"),
            ended.ErrorLines[0]);
    }

    [Fact]
    public async Task The_median_path_splits_the_paths_into_equal_halves()
    {
        var values = PathTrace.ComputeValues(Plan(), 8)[Plan().Campaign.Objectives[0].Measure];
        var ended = (await ConsoleRun.RunAsync("trace", "done", "--runs", run.Root, "--cell", "8", "--path", "median"))
            .Expect(ExitCode.Ok);
        var heading = ended.OutLines[0].Split("path ")[1].Split(':');
        var median = values[int.Parse(heading[0], CultureInfo.InvariantCulture)];

        Assert.Equal(" the median of 64 by oracle lag", heading[1]);
        Assert.Equal((31, 32), (values.Count(v => v > median), values.Count(v => v < median)));
    }

    [Fact]
    public async Task One_instance_and_some_ticks_can_be_chosen()
    {
        string[] args = ["trace", SmallRun.File, "--cell", "0", "--path", "0", "--instance", "twap", "--ticks",
            "10..12", "-o", "jsonl"];
        var rows = (await ConsoleRun.RunAsync(args)).Expect(ExitCode.Ok).OutLines;
        Assert.Equal(3, rows.Length);
        Assert.StartsWith("{\"tick\":10,\"seconds\":660,\"length\":60,\"twap.", rows[0], StringComparison.Ordinal);
        Assert.DoesNotContain("eth.", rows[0], StringComparison.Ordinal);

        var inner = (await ConsoleRun.RunAsync([.. args, "--state"])).Expect(ExitCode.Ok).OutLines;
        Assert.True(inner[0].Length > rows[0].Length, "inner state adds columns");
    }

    [Theory]
    [InlineData("10m..13m", "10", "11", "12")]
    [InlineData("630s..0.21h", "10", "11", "12")]
    [InlineData("600s", "10")]
    [InlineData("4h", "239")]
    public async Task A_range_of_times_selects_the_ticks_that_overlap_it(string range, params string[] ticks)
    {
        var ended = await ConsoleRun.RunAsync(
            "trace", SmallRun.File, "--cell", "0", "--path", "0", "--ticks", range, "-o", "csv");
        Assert.Equal(ticks, ended.Expect(ExitCode.Ok).OutLines.Skip(1).Select(row => row.Split(',')[0]));
    }

    [Theory]
    [InlineData("2m..1m")]
    [InlineData("1m..5")]
    [InlineData("1h..5h")]
    [InlineData("NaNs")]
    public async Task A_range_that_is_reversed_mixed_or_beyond_the_horizon_is_refused(string range) =>
        (await ConsoleRun.RunAsync("trace", SmallRun.File, "--cell", "0", "--ticks", range)).Expect(ExitCode.Usage);

    [Theory]
    [InlineData("there is no configuration 12; choose 0 to 11", ExitCode.NotFound, "--cell", "12")]
    [InlineData("there is no path '64'; paths are 0 to 63, worst or median", ExitCode.NotFound, "--cell", "0", "--path",
        "64")]
    [InlineData("--ticks is '5..999'; write times within 4 h, as in 0s..90s, or ticks within 0..239", ExitCode.Usage,
        "--cell", "0", "--ticks", "5..999")]
    [InlineData("there is no instance 'twp' (did you mean 'twap'?)", ExitCode.NotFound, "--cell", "0", "--instance",
        "twp")]
    public async Task An_unknown_cell_path_tick_or_instance_is_named_in_the_error(
        string line, int exit, params string[] args) => Assert.Equal(line,
        Assert.Single((await ConsoleRun.RunAsync(["trace", SmallRun.File, .. args])).Expect(exit).ErrorLines));

    private static ScenarioPlan Plan() => new(CampaignFile.Read(
        File.ReadAllText(SmallRun.File), BuiltInComponents.Catalog, new DiagnosticBag())!);
}
