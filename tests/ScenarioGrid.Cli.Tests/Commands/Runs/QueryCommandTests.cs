using System.Text.Json;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

[Collection(SmallRun.Collection)]
public class QueryCommandTests(SmallRun run)
{
    [Fact]
    public async Task Cells_and_series_are_tables()
    {
        var cells = (await Of(
            ExitCode.Ok, "select twap_window, count(*) as n, max(twap_lag_p95) as lag from cells group by 1 order by 1",
            "-o", "csv")).OutLines;
        Assert.Equal("twap_window,n,lag", cells[0]);
        Assert.Equal(["60,4", "300,4", "1800,4"], cells.Skip(1).Select(r => r[..r.LastIndexOf(',')]));

        var series = (await Of(
            ExitCode.Ok, "select measure, count(distinct cell) as cells from series group by 1 order by 1", "-o",
            "jsonl"))
            .OutLines;
        Assert.Contains("{\"measure\":\"twap.lag\",\"cells\":2}", series);
    }

    [Fact]
    public async Task The_mean_of_a_cell_equals_the_mean_of_its_paths() =>
        Assert.Equal("12,64,True", (await Of(ExitCode.Ok,
        "select count(*), min(n), max(abs(volume / pool_volume_mean - 1)) < 1e-12 from cells join (select cell, "
        + "count(*) as n, avg(pool_volume) as volume from paths group by 1) using (cell)", "-o", "csv")).OutLines[1],
        ignoreCase: true);

    [Fact]
    public async Task Slots_and_categorical_parameters_are_queried_by_name()
    {
        using var folder = new TempFolder();
        var file = Path.Combine(folder.Path, "named.yaml");
        await File.WriteAllTextAsync(file, """
            version: 1
            campaign: named
            paths: 8
            scenario:
              horizon: 1h
              tick: 10m
              instances:
                eth: {kind: gbm-market}
                deep: {kind: constant-product-venue, market: eth}
                thin: {kind: constant-product-venue, market: eth, liquidity: 1M USD}
                twap: {kind: twap-oracle, venue: deep}
            sweep: {twap.venue: [deep, thin], twap.mean: [geometric, arithmetic]}
            objectives: {speed: minimise twap.lag.mean}
            """);
        (await ConsoleRun.RunAsync("run", file, "--runs", folder.Path)).Expect(ExitCode.Ok);
        var result = await ConsoleRun.RunAsync("query", "named-01", "--runs", folder.Path, "-o", "csv",
            "select twap_mean from cells where twap_venue = 'thin' order by cell");
        Assert.Equal(["twap_mean", "geometric", "arithmetic"], result.Expect(ExitCode.Ok).OutLines);
    }

    [Fact]
    public async Task Added_cells_and_further_paths_have_the_figures_of_the_report()
    {
        using var folder = new TempFolder();
        var file = Path.Combine(folder.Path, "revised.yaml");
        await File.WriteAllTextAsync(file, """
            version: 1
            campaign: revised
            paths: 32
            scenario:
              horizon: 2h
              tick: 10m
              instances:
                eth: {kind: gbm-market}
                pool: {kind: constant-product-venue, market: eth}
                twap: {kind: twap-oracle, venue: pool}
            sweep: {twap.window: [10m, 2h]}
            current: {twap.window: 2h}
            change: {twap.window: {step: 30m}}
            uncertainties: {}
            objectives: {speed: minimise twap.lag.mean}
            limits: [twap.lag.mean < 0.3 %, eth.drawdown.p95 < 50 %]
            """);
        Task<CliResult> Run(params string[] arguments) => ConsoleRun.RunAsync([.. arguments, "--runs", folder.Path]);
        using var report = JsonDocument.Parse((await Run("run", file, "-o", "json")).Out);
        var estimates = report.RootElement.GetProperty("cells").EnumerateArray()
            .Select(cell => cell.GetProperty("objectives")[0])
            .Select(estimate => (estimate.GetProperty("paths").GetInt32(), estimate.GetProperty("value").GetDouble()))
            .ToList();

        var export = await Run("export", "revised-01", "--format", "json");
        var query = await Run("query", "revised-01", "-o", "json", "select paths, twap_lag_mean from cells");
        var paths = await Run("query", "revised-01", "select count(*) from paths");
        var trace = await Run("trace", "revised-01", "--cell", "recommended");

        Assert.Equal(3, estimates.Count);
        Assert.True(estimates[0].Item1 > 32);
        foreach (var output in (string[])[export.Out, query.Out])
        {
            using var rows = JsonDocument.Parse(output);
            Assert.Equal(estimates, rows.RootElement.EnumerateArray()
                .Select(row => (row.GetProperty("paths").GetInt32(), row.GetProperty("twap_lag_mean").GetDouble())));
        }

        Assert.Empty(query.Error);
        Assert.Contains("only the paths of the sweep", paths.Error, StringComparison.Ordinal);
        Assert.StartsWith("cell 0 (twap.window = 10m)", trace.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("csv", "Infinity,-Infinity,")]
    [InlineData("jsonl", """{"a":"Infinity","b":"-Infinity","c":null}""")]
    public async Task Infinite_values_differ_from_missing_ones(string format, string expected)
    {
        var ended = await Of(ExitCode.Ok, "select 'inf'::double as a, '-inf'::float as b, null::double as c", "-o",
            format);
        Assert.Equal(expected, ended.OutLines[^1]);
    }

    [Fact]
    public async Task Query_and_export_print_the_same_numbers()
    {
        var export = (await ConsoleRun.RunAsync("export", "done", "--runs", run.Root)).Expect(ExitCode.Ok).OutLines;
        var column = Array.IndexOf(export[0].Split(','), "pool.volume.mean [USD]");
        using var json = JsonDocument.Parse(
            (await Of(ExitCode.Ok, "select pool_volume_mean from cells order by cell", "-o", "json")).Out);
        Assert.Equal(export.Skip(1).Select(r => r.Split(',')[column]),
            json.RootElement.EnumerateArray().Select(r => r.GetProperty("pool_volume_mean").GetRawText()));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("select * from read_csv('/etc/passwd')")]
    [InlineData("select * from '/etc/passwd'")]
    [InlineData("select content from read_text('/etc/hostname')")]
    [InlineData("copy cells to 'stolen.csv'")]
    [InlineData("attach '/tmp/x.db' as x")]
    [InlineData("install httpfs")]
    [InlineData("set enable_external_access=true")]
    [InlineData("drop view cells")]
    [InlineData("select 1; select 2")]
    [InlineData("select nothing from cells")]
    [InlineData("selct 1")]
    [InlineData("")]
    public async Task Anything_but_one_select_over_the_run_is_rejected(string sql)
    {
        var ended = await Of(ExitCode.Usage, sql);
        Assert.StartsWith("QUERY: ", Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
        Assert.Empty(ended.Out);
    }

    [Fact]
    public async Task A_query_cannot_overwrite_the_files_of_the_run()
    {
        var part = Path.Combine(run.Run, "cells", "part-0.parquet");
        var before = await File.ReadAllBytesAsync(part);
        await Of(ExitCode.Usage, $"copy (select 1) to '{part}' (format parquet)");
        Assert.Equal(before, await File.ReadAllBytesAsync(part));
    }

    /// <summary>The shorter timeout expires before the query starts.</summary>
    [Theory]
    [InlineData("0.2s"), InlineData("0.001s")]
    public async Task An_endless_query_times_out(string time)
    {
        var ended = await Of(ExitCode.TimedOut,
            "select sum(a.range * b.range * c.range) from range(1000000) a, range(1000000) b, range(1000000) c",
            "--timeout", time);
        Assert.StartsWith(
            $"QUERY: timed out after {time}; ", Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
    }

    private async Task<CliResult> Of(int exit, params string[] args) =>
        (await ConsoleRun.RunAsync(["query", "done", .. args, "--runs", run.Root])).Expect(exit);
}
