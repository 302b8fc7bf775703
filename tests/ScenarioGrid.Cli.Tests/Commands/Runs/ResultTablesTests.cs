using System.Text.Json;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

/// <summary>The tables that other programs read: the Parquet files of a run, and its export.</summary>
[Collection(SmallRun.Collection)]
public class ResultTablesTests(SmallRun run)
{
    [Fact]
    public async Task The_mean_of_a_cell_equals_the_mean_of_its_paths()
    {
        var means = await ReadColumnAsync<double>("cells", "pool_volume_mean");
        var cells = await ReadColumnAsync<long>("paths", "cell");
        var volumes = await ReadColumnAsync<double>("paths", "pool_volume");
        var volumesByCell = cells.Zip(volumes).ToLookup(row => row.First, row => row.Second);

        Assert.Equal(12, means.Count);
        foreach (var (cell, mean) in means.Index())
        {
            Assert.Equal(64, volumesByCell[cell].Count());
            Assert.Equal(1, volumesByCell[cell].Average() / mean, 1e-12);
        }
    }

    [Fact]
    public async Task The_series_cover_the_reported_cells() =>
        Assert.Equal(2, (await ReadColumnAsync<long>("series", "cell")).Distinct().Count());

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
        var trace = await Run("trace", "revised-01", "--cell", "recommended");

        Assert.Equal(3, estimates.Count);
        Assert.True(estimates[0].Item1 > 32);
        using var rows = JsonDocument.Parse(export.Out);
        Assert.Equal(estimates, rows.RootElement.EnumerateArray()
            .Select(row => (row.GetProperty("paths").GetInt32(), row.GetProperty("twap_lag_mean").GetDouble())));
        Assert.StartsWith("configuration 0 (twap.window = 10m)", trace.Out, StringComparison.Ordinal);
    }

    private async Task<List<T>> ReadColumnAsync<T>(string table, string column)
        where T : struct
    {
        var values = new List<T>();
        foreach (var file in Directory.GetFiles(Path.Combine(run.Run, table)).Order(StringComparer.Ordinal))
        {
            using var part = ChecksummedParquet.Open(file);
            var index = part.Fields.Index().Single(field => field.Item.Name == column).Index;
            values.AddRange(await part.ReadAsync<T>(index));
        }

        return values;
    }
}
