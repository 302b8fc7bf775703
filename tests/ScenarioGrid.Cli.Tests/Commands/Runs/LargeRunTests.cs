using System.Text.Json;
using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Inputs.Decoding;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

/// <summary>Tests the commands on a sweep that is slightly larger than any shortlist.</summary>
[Trait("Length", "Long")]
public sealed class LargeRunTests(LargeRunTests.LargeRun large) : IClassFixture<LargeRunTests.LargeRun>
{
    private const int Cells = 8_400;

    [Fact]
    public void The_run_recommends_a_configuration_and_writes_its_reports_but_no_large_file()
    {
        Assert.Contains("best of 8,400 tested", large.Screen, StringComparison.Ordinal);
        Assert.Matches(@"Shown +The [\d,]+ most relevant of 8,400 configurations", large.Screen);
        Assert.All(["report.html", "report.json", "summary.md"], file => Assert.True(File.Exists(large[file])));
        Assert.False(File.Exists(large["cells.csv"]));
        Assert.False(Directory.Exists(large["paths"]));
    }

    [Fact]
    public async Task The_json_report_matches_its_schema_and_counts_every_configuration()
    {
        var shown = (await ConsoleRun.RunAsync("show", large.Run, "-o", "json")).Expect(ExitCode.Ok).Out;

        using var report = JsonDocument.Parse(shown);
        var schema = File.ReadAllText(Repository.Path("docs", "reference", "report.schema.json"));
        var counts = report.RootElement.GetProperty("counts");
        var listed = report.RootElement.GetProperty("cells").GetArrayLength();
        Assert.Empty(MiniSchema.Validate(JsonNode.Parse(schema)!.AsObject(), JsonNode.Parse(shown)));
        Assert.Equal(Cells, counts.GetProperty("total").GetInt32());
        Assert.Equal(Cells, listed + counts.GetProperty("omitted").GetInt32());
        Assert.Contains("\"complete\": true", File.ReadAllText(large["checks.json"]), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Cells + 1, "show", "-o", "csv")]
    [InlineData(Cells, "show", "-o", "jsonl")]
    [InlineData(Cells + 1, "export")]
    public async Task A_table_for_programs_has_every_configuration(int lines, string command, params string[] options)
    {
        var ended = await ConsoleRun.RunAsync([command, large.Run, .. options]);

        Assert.Equal(lines, ended.Expect(ExitCode.Ok).Out.Count(character => character == '\n'));
    }

    [Fact]
    public async Task Export_writes_one_Parquet_file()
    {
        using var folder = new TempFolder();

        var ended = await ConsoleRun.RunAsync("export", large.Run, "--out", folder["a.parquet"]);

        ended.Expect(ExitCode.Ok);
        using var file = new ParquetFile(File.OpenRead(folder["a.parquet"]), 1e9);
        Assert.Equal(Cells, file.RowCounts.Sum());
    }

    [Fact]
    public async Task Export_notices_results_that_are_not_those_of_the_run()
    {
        using var folder = new TempFolder();
        foreach (var file in Directory.EnumerateFiles(large.Run, "*", SearchOption.AllDirectories))
        {
            var copy = folder[Path.GetRelativePath(large.Run, file)];
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }

        var manifest = JsonNode.Parse(File.ReadAllText(folder["manifest.json"]))!;
        manifest["resultHash"] = new string('0', 64);
        File.WriteAllText(folder["manifest.json"], manifest.ToJsonString());

        var ended = await ConsoleRun.RunAsync("export", folder["."], "--out", folder["a.csv"]);

        Assert.Contains("damaged", ended.Error, StringComparison.Ordinal);
        Assert.False(File.Exists(folder["a.csv"]));
    }

    [Fact]
    public async Task Any_configuration_can_be_compared_with_the_recommendation()
    {
        var ended = await ConsoleRun.RunAsync("compare", $"{large.Run}:recommended", $"{large.Run}:{Cells - 1}");

        Assert.Contains("pool.liquidity", ended.Expect(ExitCode.Ok).Out, StringComparison.Ordinal);
    }

    public sealed class LargeRun : IAsyncLifetime, IDisposable
    {
        private const string Text = """
            version: 1
            campaign: large
            paths: 8
            scenario:
              horizon: 5m
              tick: 5m
              instances:
                eth: {kind: merton-jump-market, spot: 2000 USD}
                pool: {kind: constant-product-venue, market: eth}
            sweep:
              pool.fee: {from: 1 bps, to: 100 bps, steps: 12}
              pool.liquidity: {from: 1M USD, to: 100M USD, steps: 700}
            store: []
            objectives:
              loss: minimise pool.lossVersusRebalancing.mean
            limits:
              - eth.price.p50 > 1000 USD
            """;

        private readonly TempFolder _folder = new();

        public string Run => _folder["large"];

        public string Screen { get; private set; } = "";

        public string this[string file] => Path.Combine(Run, file);

        public async Task InitializeAsync()
        {
            await File.WriteAllTextAsync(_folder["a.yaml"], Text);
            var ended = await ConsoleRun.RunAsync("run", _folder["a.yaml"], "--id", "large", "--runs", _folder.Path);
            Screen = ended.Expect(ExitCode.Ok).Out;
        }

        public Task DisposeAsync() => Task.CompletedTask;

        public void Dispose() => _folder.Dispose();
    }
}
