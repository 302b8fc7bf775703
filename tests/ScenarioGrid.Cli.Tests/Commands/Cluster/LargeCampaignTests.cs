using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Cluster;

/// <summary>
/// A campaign with more cells than the CLI keeps in memory. By default it is just above that limit.
/// SCENARIOGRID_TEST_CELLS sets another size; 1000000 takes a few minutes.
/// </summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public class LargeCampaignTests
{
    private const int MaxMemoryMegabytes = 300;

    /// <summary>The limit of the CLI's heap, which the estimates of all cells together would exceed.</summary>
    private const long HeapBytes = 96 << 20;
    private static readonly TimeSpan SampleInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>The number of values of each of the two swept parameters. Its square is the number of cells.</summary>
    private static int Levels => Environment.GetEnvironmentVariable("SCENARIOGRID_TEST_CELLS") is { Length: > 0 } cells
        ? (int)Math.Sqrt(int.Parse(cells, CultureInfo.InvariantCulture))
        : 448;

    [Fact]
    public async Task A_large_campaign_is_collected_and_counted_in_little_memory()
    {
        var text = Text(Levels);
        using var folder = new TempFolder();
        await File.WriteAllTextAsync(folder["big.yaml"], text);
        var campaign = CampaignFile.Read(
            "big", Encoding.UTF8.GetBytes(text), BuiltInComponents.Catalog, new DiagnosticBag())!;
        var grid = new CellGrid(campaign.Sweep, campaign.Seed);
        var estimates = campaign.Measures.Count * campaign.Statistics.Count;
        await using var cluster = await FakeCluster.StartAsync();
        using var hash = new ResultHash();
        for (var cell = 0L; cell < grid.Count; cell++)
        {
            hash.Add(CreateResult(cell, estimates));
        }

        cluster.Service.OnGetDecision = _ => [];
        cluster.Service.OnSubmit = s =>
        {
            var made = FakeCampaign.Running(s);
            made.Entries = shard => [PackedResults.Pack([.. Enumerable.Range(0, Shard.CountCells(shard, grid.Count))
                .Select(i => CreateResult(Shard.FirstCell(shard) + i, estimates).ToBytes())])];
            made.Status = made.Status with
            {
                State = CampaignState.Completed, Done = grid.Count, EndedMs = 61_000, ResultHash = hash.ToString(),
                AuditedReason = StatusReason.NoLimits,
            };
            return made;
        };
        Assert.True(grid.Count * estimates * Unsafe.SizeOf<Estimate>() > HeapBytes);
        var limit = new Dictionary<string, string> { ["DOTNET_GCHeapHardLimit"] = $"{HeapBytes:x}" };
        using var child = CliProcess.StartWith(
            limit, "submit", folder["big.yaml"], "--cluster", cluster.Address, "--runs", folder["runs"], "--id", "big");
        var peak = MeasurePeakMemoryAsync(child);
        var ended = (await child.WaitForExitAsync(TimeSpan.FromMinutes(30))).Expect(ExitCode.Ok);

        var count = grid.Count.ToString("N0", CultureInfo.InvariantCulture);
        Assert.Contains($"best of {count} tested", ended.Out, StringComparison.Ordinal);
        Assert.True(File.Exists(Path.Combine(folder["runs"], "big", "report.html")));
        var report = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(folder["runs"], "big", "report.json")))!;
        Assert.Equal(grid.Count, (long)report["counts"]!["done"]!);

        // The objective equals the cell's number, and the decision treats nearly equal objectives as a tie.
        Assert.InRange((long)report["recommendation"]!["cell"]!, 0.99 * grid.Count, grid.Count);
        var manifest = RunManifest.Read(Path.Combine(folder["runs"], "big", "manifest.json"));
        Assert.Equal(hash.ToString(), manifest.ResultHash);
        using var stored = await RunFolder.OpenAsync(Path.Combine(folder["runs"], "big"), BuiltInComponents.Catalog);
        Assert.Equal(grid.Count, stored.Read().LongCount(result => result.Estimates[0].Value == result.Cell));
        Assert.InRange(await peak, 1, MaxMemoryMegabytes);
    }

    private static CellResult CreateResult(long cell, int estimates)
    {
        var made = new Estimate[estimates];
        Array.Fill(made, new Estimate(cell, cell - 1, cell + 1, 0.5, 8));
        return new CellResult(cell, made, null);
    }

    /// <summary>Polls a process until it exits, and returns its peak memory in megabytes.</summary>
    private static async Task<long> MeasurePeakMemoryAsync(CliProcess child)
    {
        var peak = 0L;
        using var timer = new PeriodicTimer(SampleInterval);
        while (await timer.WaitForNextTickAsync())
        {
            try
            {
                var line = File.ReadLines($"/proc/{child.Id}/status")
                    .FirstOrDefault(l => l.StartsWith("VmHWM:", StringComparison.Ordinal));
                if (line is null)
                {
                    return peak;
                }

                peak = long.Parse(line.Split((char[])[' ', '\t'], StringSplitOptions.RemoveEmptyEntries)[1],
                    CultureInfo.InvariantCulture) / 1024;
            }
            catch (IOException)
            {
                return peak;
            }
        }

        return peak;
    }

    private static string Text(int levels) => string.Create(CultureInfo.InvariantCulture, $$"""
        version: 1
        campaign: big
        seed: 7
        paths: 8
        scenario:
          horizon: 1m
          tick: 1m
          instances:
            eth: {kind: merton-jump-market, spot: 2000 USD}
            host: {kind: shared-host}
        sweep:
          host.fee: {from: 100 USD/d, to: 1000 USD/d, steps: {{levels}}}
          host.detectionTime: {from: 1h, to: 10h, steps: {{levels}}}
        objectives:
          price: maximise eth.price.mean

        """);
}
