using System.Globalization;
using System.Text.Json;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

/// <summary>Nothing is sold on a calm path, so the slippage of the pool is undefined there.</summary>
public sealed class UndefinedMeasureTests : IDisposable
{
    private const int Paths = 64;
    private const string Slippage = "pool_slippage";

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task An_undefined_value_is_stored_as_null_and_read_back_as_undefined()
    {
        var cell = await RunAsync();

        using var file = ChecksummedParquet.Open(_folder["u/paths/part-0.parquet"]);
        var column = file.Fields.Index().Single(field => field.Item.Name == Slippage).Index;
        var defined = Array.FindAll(await file.ReadNumbersAsync(column), double.IsFinite);

        Assert.InRange(defined.Length, 1, Paths - 1);
        Assert.Equal(cell.GetProperty($"{Slippage}_paths").GetInt32(), defined.Length);
        Assert.Equal(cell.GetProperty($"{Slippage}_mean").GetDouble(), defined.Average(), 1e-12);
        Assert.DoesNotContain(double.NaN, await file.ReadAsync<double>(column));
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public async Task DuckDB_leaves_out_the_same_paths_as_the_report()
    {
        var cell = await RunAsync();

        var query = $"select count({Slippage}), avg({Slippage}), max({Slippage}) from 'u/paths/*.parquet'";
        var row = await DuckDb.RunAsync(_folder.Path, "-csv", "-noheader", "-c", query);

        var figures = Array.ConvertAll(row.Split(','), text => double.Parse(text, CultureInfo.InvariantCulture));
        Assert.Equal(cell.GetProperty($"{Slippage}_paths").GetInt32(), figures[0]);
        Assert.Equal(cell.GetProperty($"{Slippage}_mean").GetDouble(), figures[1], 1e-12);
        Assert.InRange(figures[2], figures[1], 1);
    }

    private async Task<JsonElement> RunAsync()
    {
        await File.WriteAllTextAsync(_folder["campaign.yaml"], $$"""
            version: 1
            campaign: undefined-measure
            seed: 1
            paths: {{Paths}}
            scenario:
              horizon: 24h
              tick: 1h
              instances:
                eth: {kind: gbm-market, spot: 2000 USD, volatility: 150 %/yr}
                ethereum: {kind: proof-of-stake-chain, market: eth}
                pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 800M USD}
                feed: {kind: push-feed, chain: ethereum, market: eth, heartbeat: 1h, deviation: 0.5 %}
                lending: {kind: cdp-lending, chain: ethereum, oracle: feed, router: pool, debt: 6M USD, cohorts: 4}
            """);
        await ConsoleRun.RunAsync("run", _folder["campaign.yaml"], "--id", "u", "--runs", _folder.Path);
        var export = await ConsoleRun.RunAsync("export", "u", "--format", "json", "--runs", _folder.Path);
        return JsonElement.Parse(export.Expect(ExitCode.Ok).Out)[0];
    }
}
