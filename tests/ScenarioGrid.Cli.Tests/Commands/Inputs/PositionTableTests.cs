using System.Text.Json;
using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Inputs;

/// <summary>Campaigns that read a book of positions.</summary>
[Trait("Run", "Nightly")]
public sealed class PositionTableTests : IDisposable
{
    private readonly TempFolder _folder = new();
    private readonly string _campaign;

    public PositionTableTests() => _campaign = BookCampaign.Write(_folder);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Validate_prints_the_figures_of_the_full_book()
    {
        var figures = (await ValidateAsync())["inputData"]![0]!["figures"]!.Deserialize<Dictionary<string, double>>()!;
        var text = (await ConsoleRun.RunAsync("validate", _campaign)).Expect(ExitCode.Ok).Out;

        Assert.Equal(201, figures["accounts"]);
        Assert.Equal(200, figures["borrowers"]);
        Assert.Equal(200e6, figures["debt"]);
        Assert.Equal(300e6 + 2000 * (200 * 622 + 5 * 199 * 100), figures["supplied"]);
        Assert.Equal(1e6, figures["liquidatableDebt"]);
        Assert.Equal(0.05, figures["topTenShare"]);
        Assert.Equal(128, figures["rows"]);
        Assert.Matches("aave.positions: book of positions from positions.csv, assets.csv", text);
        Assert.Matches("debt already liquidatable +1M USD", text);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("all", 200, false)]
    [InlineData("1000000", 200, false)]
    [InlineData("150", 150, false)]
    [InlineData("8", 8, true)]
    public async Task The_number_of_rows_can_be_set_and_too_few_cause_a_warning(string value, int rows, bool warns)
    {
        var result = await ValidateAsync("--set", $"aave.positions.rows={value}");

        Assert.Equal(rows, (int)result["inputData"]![0]!["figures"]!["rows"]!);
        Assert.Equal(warns, GetCodes(result, "warnings").Contains("INPUT_DATA"));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("aave.positions.rows=7", "INT_RANGE")]
    [InlineData("aave.positions.rows=many", "INT_RANGE")]
    [InlineData("aave.positions.row=64", "UNKNOWN_KEY")]
    [InlineData("aave.positions.columns={acount: user}", "UNKNOWN_KEY")]
    [InlineData("aave.positions.units=wei", "CHOICE")]
    [InlineData("aave.positions.acceptUnderwater=yes", "BOOL_FORMAT")]
    [InlineData("aave.positions.file=other.csv", "UNREADABLE_FILE")]
    [InlineData("aave.positions.assets=../assets.csv", "INPUT_FOLDER")]
    [InlineData("aave.positions={file: positions.csv}", "MISSING_KEY")]
    [InlineData("aave.positions=positions.csv", "SHAPE")]
    public async Task An_invalid_option_causes_one_error(string setting, string code) =>
        Assert.Equal([code], GetCodes(await ValidateAsync("--set", setting), "problems"));

    [Fact]
    public async Task A_file_in_an_allowed_folder_is_read_with_its_column_names()
    {
        using var other = new TempFolder();
        var renamed = BookCampaign.Positions.Replace("account", "owner", StringComparison.Ordinal);
        await File.WriteAllTextAsync(other["export.csv"], renamed);

        var result = await ValidateAsync("--data", other.Path, "--set", $"aave.positions.file={other["export.csv"]}",
            "--set", "aave.positions.columns.account=owner");

        var original = await ValidateAsync();
        Assert.Equal((string?)original["inputData"]![0]!["hash"], (string?)result["inputData"]![0]!["hash"]);
    }

    [Fact]
    public async Task A_warning_about_a_file_is_kept_when_the_campaign_is_bound_twice()
    {
        await File.AppendAllTextAsync(_folder["positions.csv"], "idle,WETH,0,0\n");

        var result = await ValidateAsync("--cells", "aave.liquidationBonus=5%");

        Assert.Contains("EMPTY_POSITION", GetCodes(result, "warnings"));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_run_needs_no_original_files_and_has_the_same_results_and_tables_on_a_cluster()
    {
        await using var grid = await EmbeddedGrid.StartAsync(BuiltInComponents.Catalog, workers: 1);
        await using var cluster = await FakeCluster.StartForAsync(grid.Service);
        string[] local = ["book", "--runs", _folder["local"]];
        string[] remote = ["book", "--runs", _folder["remote"]];

        (await ConsoleRun.RunAsync(["run", _campaign, "--id", .. local])).Expect(ExitCode.Ok);
        (await ConsoleRun.RunAsync(["submit", _campaign, "--cluster", cluster.Address, "--id", .. remote]))
            .Expect(ExitCode.Ok);
        File.Delete(_folder["positions.csv"]);
        File.Delete(_folder["assets.csv"]);

        var resultHash = RunManifest.Read(_folder["local/book/manifest.json"]).ResultHash;
        Assert.NotNull(resultHash);
        Assert.Equal(resultHash, RunManifest.Read(_folder["remote/book/manifest.json"]).ResultHash);
        (await ConsoleRun.RunAsync(["verify", .. remote])).Expect(ExitCode.Ok);
        (await ConsoleRun.RunAsync(["report", .. remote])).Expect(ExitCode.Ok);
        (await ConsoleRun.RunAsync(["resume", .. local, "--paths", "32"])).Expect(ExitCode.Ok);
        var stored = _folder["local/book/campaign.yaml"];
        (await ConsoleRun.RunAsync("run", stored, "--seed", "2", "--runs", _folder["local"])).Expect(ExitCode.Ok);
        var runs = Directory.GetFiles(_folder.Path, "manifest.json", SearchOption.AllDirectories);
        Assert.Equal(4, runs.Length);
        Assert.All(runs, AssertTableIsRecorded);
    }

    private static void AssertTableIsRecorded(string manifest)
    {
        var run = Path.GetDirectoryName(manifest)!;
        var table = Assert.Single(RunManifest.Read(manifest).Tables!);
        Assert.Equal(table.Hash, new Table(File.ReadAllBytes(Path.Combine(run, "tables", table.Hash))).Hash);
        Assert.Equal("book of positions", table.Content);
        Assert.Equal(["aave.positions"], table.UsedBy);
        Assert.Equal(["positions.csv", "assets.csv"], table.Files);

        var report = JsonNode.Parse(File.ReadAllText(Path.Combine(run, "report.json")))!;
        Assert.Equal(200e6, (double)report["inputData"]![0]!["figures"]!["debt"]!);
        Assert.Contains(table.Hash, File.ReadAllText(Path.Combine(run, "report.html")).Split("id=\"block-data-0\"")[1],
            StringComparison.Ordinal);
    }

    private static IEnumerable<string> GetCodes(JsonNode result, string list) =>
        result[list]!.AsArray().Select(problem => (string)problem!["code"]!);

    private async Task<JsonNode> ValidateAsync(params string[] options) =>
        JsonNode.Parse((await ConsoleRun.RunAsync(["validate", _campaign, "--output", "json", .. options])).Out)!;
}
