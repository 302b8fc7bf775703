using System.Text.Json;
using Parquet;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

/// <summary>A run of 336 instances, whose table of cells has tens of thousands of columns.</summary>
[Trait("Run", "Nightly")]
public sealed class WideRunTests : IDisposable
{
    private const int Markets = 112;

    private readonly TempFolder _folder = new();
    private readonly Campaign _campaign = CreateCampaign();
    private readonly CellResult[] _results;

    public WideRunTests()
    {
        var estimates = Enumerable.Range(0, _campaign.Measures.Count * _campaign.Statistics.Count)
            .Select(index => new Estimate(index, index - 0.5, index + 0.25, 0.125, 8));
        _results = [new CellResult(0, [.. estimates], null), new CellResult(1, [], "NOT_FINITE: made up")];
        using var run = RunFolder.Create(_folder.Path, "wide", _campaign, 8, DateTime.UtcNow);
        run.Add(_results);
        run.End("completed", 0);
    }

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait("Length", "Long")]
    public async Task Results_are_stored_in_few_columns_and_read_back_bit_for_bit()
    {
        using var run = await RunFolder.OpenAsync(_folder["wide"], BuiltInComponents.Catalog);
        await using var part = await ParquetReader.CreateAsync(Path.Combine(run.FullPath, "cells", "part-0.parquet"));

        Assert.True(new ResultTable(RunColumns.From(run.Campaign)).IsWide);
        Assert.Equal(["cell", "twap0_window", "paths", "error", "result"], part.Schema.Fields.Select(f => f.Name));
        Assert.Equal(CellResult.Hash(_results), run.ResultHash);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_export_has_a_column_for_each_statistic()
    {
        var measure = _campaign.Measures.Index().Single(m => m.Item.Name == "twap111.lag").Index;
        var expected = measure * _campaign.Statistics.Count + _campaign.Statistics.Count - 1;
        var column = ResultTable.GetColumnName("twap111.lag", _campaign.Statistics[^1]);

        var ended = await ConsoleRun.RunAsync("export", "wide", "--runs", _folder.Path, "--format", "jsonl");

        using var row = JsonDocument.Parse(ended.Expect(ExitCode.Ok).OutLines[0]);
        Assert.Equal(600, row.RootElement.GetProperty("twap0_window").GetDouble());
        Assert.Equal(expected, row.RootElement.GetProperty(column).GetDouble());
        Assert.Equal(expected - 0.5, row.RootElement.GetProperty($"{column}_ciLo").GetDouble());
    }

    private static Campaign CreateCampaign()
    {
        var instances = Enumerable.Range(0, Markets).Select(i => $$"""
                market{{i}}: {kind: gbm-market}
                pool{{i}}: {kind: constant-product-venue, market: market{{i}}}
                twap{{i}}: {kind: twap-oracle, venue: pool{{i}}}
            """);
        var text = $$"""
            version: 1
            campaign: wide
            paths: 8
            scenario:
              horizon: 1h
              tick: 10m
              instances:
            {{string.Join('\n', instances)}}
            sweep: {twap0.window: [10m, 30m]}
            objectives: {speed: minimise twap0.lag.p95}
            """;
        var problems = new DiagnosticBag();
        return CampaignFile.Read("wide", System.Text.Encoding.UTF8.GetBytes(text), BuiltInComponents.Catalog, problems)
            ?? throw new InvalidOperationException(problems.ToString());
    }
}
