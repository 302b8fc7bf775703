using System.Globalization;
using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>The exposure, the starter and the verdicts of books of perpetuals in <c>tests/cases/perpetuals</c>.
/// </summary>
/// <remarks>The expected figures come from an independent calculation, account by account.</remarks>
[Trait("Run", "Nightly")]
public sealed class ExchangeBookTests : IDisposable
{
    private const string Crash =
        "--shock BTC=-13% --shock ETH=-14% --shock SOL=-31% --shock HYPE=-50% --shock ALT=-50%";
    private const string SnapshotShock = "--shock BTC=-12.2% --shock ETH=-10%";
    private const string HigherMargin = "--change HYPE.initialMargin=20% --change HYPE.maintenanceMargin=10%";
    private const string HigherBitcoinMargin = "--change BTC.initialMargin=40% --change BTC.maintenanceMargin=20%";
    private const string ThinCap = "--shock FARTCOIN=-50% --change FARTCOIN.openInterestCap=40000000";

    private const string LowerTier =
        "--change BTC.tier2.start=1M --change BTC.tier2.initialMargin=20% --change BTC.tier2.maintenanceMargin=10%";

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("snapshot", SnapshotShock, "liquidatableValue", 221_280_000)]
    [InlineData("snapshot", SnapshotShock, "negativeEquity", 19_999.99)]
    [InlineData("snapshot", SnapshotShock, "liquidatableAccounts", 2)]
    [InlineData("snapshot", SnapshotShock, "reconciliation.compared", 2)]
    [InlineData("small", "--shock BTC=-20%", "negativeEquity", 100_000)]
    [InlineData("small", "--shock MEME=-30% --change MEME.openInterestCap=20M", "proposed.MEME.openRisk", 1_920_000)]
    [InlineData("small", HigherBitcoinMargin, "liquidatableAtOnce.value", 3e6)]
    public async Task The_exposure_of_an_invented_book_is_exact(
        string book, string options, string key, double expected)
    {
        var document = await ComputeExposureAsync(GetCase(book), "positions.csv", options);

        Assert.Equal(expected, Find(document, key), 0.5);
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData("04", "positions", Crash, "liquidatableValue=191460998 negativeEquity=5786586 liquidatableAccounts=12")]
    [InlineData("04", "positions", Crash, "markets.ETH.liquidatableValue=106280080")]
    [InlineData("21", "positions", "--shock HYPE=40%", "liquidatableValue=59672694 negativeEquity=1755145")]
    [InlineData("21", "positions", HigherMargin, "liquidatableAtOnce.value=0 liquidatableAtOnce.accounts=0")]
    [InlineData("21", "positions", LowerTier, "liquidatableAtOnce.value=136354305 liquidatableAtOnce.accounts=11")]
    [InlineData("21", "positions", ThinCap, "proposed.FARTCOIN.openRisk=15351563")]
    [InlineData("21", "as-reported", "", "liquidatableAccounts=0 reconciliation.agreeing=3049")]
    public async Task The_exposure_of_a_real_book_is_exact(string day, string file, string options, string expected)
    {
        var document = await ComputeExposureAsync(GetRealBook(day), $"{file}.csv", options);

        foreach (var pair in expected.Split(' ').Select(entry => entry.Split('=')))
        {
            Assert.Equal(double.Parse(pair[1], CultureInfo.InvariantCulture), Find(document, pair[0]), 0.9);
        }
    }

    [Theory]
    [InlineData("--change BTX.initialMargin=5%", "Did you mean 'BTC'")]
    [InlineData("--change BTC.leverage=5", "the terms are")]
    [InlineData("--change BTC.initialMargin=5", "give a margin")]
    [InlineData("--change BTC.initialMargin=2.5%", "give a new value")]
    [InlineData("--change BTC.maintenanceMargin=3%", "above the initial margin")]
    [InlineData("--change BTC.tier3.initialMargin=9%", "also set its tier3.start")]
    [InlineData("--change BTC.tier3.start=1M", "must start above")]
    [InlineData("--change MEME.openInterestCap=2M --change MEME.openInterestCap=3M", "twice")]
    [InlineData("--units tokens", "only to a lender")]
    public async Task A_bad_option_gets_one_message(string options, string message)
    {
        var result = await RunExposureAsync(GetCase("small"), "positions.csv", options);

        Assert.Contains(message, result.Expect(ExitCode.Usage).Error, StringComparison.OrdinalIgnoreCase);
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task After_a_squeeze_with_deep_venues_the_bad_debt_is_the_exact_negative_equity_plus_costs()
    {
        foreach (var file in Directory.GetFiles(GetRealBook("21")))
        {
            File.Copy(file, _folder[Path.GetFileName(file)]);
        }

        File.Copy(GetCase("whole-accounts.yaml"), _folder["campaign.yaml"]);

        var lines = (await RunAsync(_folder.Path, "-o", "csv")).Expect(ExitCode.Ok).OutLines;

        var column = lines[0].Split(',').ToList().FindIndex(name => name.Split(' ')[0] == "perps.badDebt.mean");
        Assert.InRange(double.Parse(lines[1].Split(',')[column], CultureInfo.InvariantCulture), 1_702_490, 1_930_659);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_pool_fails_when_its_positions_fill_a_tenfold_cap() =>
        (await RunAsync(GetCase("pool-cap"))).Expect(ExitCode.LimitViolated);

    /// <summary>Bad debt is about 160k USD. It would be 1.8M if those positions stayed open.</summary>
    [Fact]
    [Trait("Length", "Long")]
    public async Task Bankrupt_positions_that_a_full_vault_cannot_take_are_closed()
    {
        string[] files = ["--positions", GetCase("small/positions.csv"), "--assets", GetCase("small/markets.csv")];
        string[] change = ["--change", "MEME.openInterestCap=20M", "--depth", "MEME=100k"];
        (await ConsoleRun.RunAsync(["init", "perps", .. files, .. change, "--dir", _folder.Path])).Expect(ExitCode.Ok);

        var run = await RunAsync(
            _folder.Path, "--set", "draft=false", "--paths", "80", "--set", "limits=[perps.badDebt.p95 < 600k USD]");

        Assert.Contains(run.Exit, (int[])[ExitCode.Ok, ExitCode.Open]);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("--change MEME.openInterestCap=900k", ExitCode.Ok)]
    [InlineData("--change MEME.openInterestCap=1.02M --depth MEME=100k", ExitCode.Ok)]
    [InlineData("--change MEME.openInterestCap=1.02M", ExitCode.Open)]
    [InlineData("--change MEME.openInterestCap=100M", ExitCode.LimitViolated)]
    [InlineData(
        "--change MEME.initialMargin=2% --change MEME.maintenanceMargin=1% --depth MEME=10k", ExitCode.LimitViolated)]
    [InlineData($"{HigherBitcoinMargin} --depth BTC=1B", ExitCode.LimitViolated)]
    public async Task The_starter_adopts_only_a_sound_change_whose_inputs_are_known(string options, int exitCode)
    {
        string[] files = ["--positions", GetCase("small/positions.csv"), "--assets", GetCase("small/markets.csv")];
        var init = await ConsoleRun.RunAsync(["init", "perps", .. files, "--dir", _folder.Path, .. options.Split(' ')]);
        init.Expect(ExitCode.Ok);

        // A clear breach needs fewer paths than the starter has.
        string[] paths = exitCode == ExitCode.LimitViolated ? ["--paths", "96"] : [];
        var run = await RunAsync(_folder.Path, ["--set", "draft=false", .. paths]);

        run.Expect(exitCode);
        var namesMissingInput = string.Join(' ', run.OutLines).Contains("the depth of MEME", StringComparison.Ordinal);
        Assert.True(exitCode != ExitCode.Open || namesMissingInput, run.Out);
    }

    [Theory]
    [InlineData("MEME,0,0.2,0.1,ALT,50000000", "perps.assets.MEME.fillOpenInterestCap", true)]
    [InlineData("MEME,0,0.2,0.1,ALT,", "the open interest cap of MEME", false)]
    public async Task A_lower_margin_in_a_thin_market_fills_its_cap_or_needs_one(string row, string text, bool isFilled)
    {
        var markets = (await File.ReadAllLinesAsync(GetCase("small/markets.csv")))[..^1].Append(row);
        await File.WriteAllLinesAsync(_folder["markets.csv"], markets);
        string[] files = ["--positions", GetCase("small/positions.csv"), "--assets", _folder["markets.csv"]];
        string[] change = ["--change", "MEME.initialMargin=10%", "--depth", "MEME=100k", "--dir", _folder.Path];

        (await ConsoleRun.RunAsync(["init", "perps", .. files, .. change])).Expect(ExitCode.Ok);

        var campaign = CampaignLoader.Load(_folder["campaign.yaml"], BuiltInComponents.Catalog);
        var exchange = campaign.Instances.Single(instance => instance.Name == "perps");
        var evidence = isFilled ? exchange.FilledCaps.Select(key => $"perps.{key}") : campaign.MissingInputs;
        Assert.Equal(text, Assert.Single(evidence));
    }

    [Fact]
    public async Task A_book_with_several_price_factors_can_be_registered()
    {
        const string Definition = "{kind: perpetual-margin, positions: {file: positions.csv, assets: markets.csv}}";
        File.Copy(GetCase("small/positions.csv"), _folder["positions.csv"]);
        File.Copy(GetCase("small/markets.csv"), _folder["markets.csv"]);
        await File.WriteAllTextAsync(_folder["exchange.yaml"], Definition);
        string[] registry = ["--time", "2026-01-01T00:00:00Z", "--cluster", "none", "--state", _folder["state"]];

        var pushed = await ConsoleRun.RunAsync(["instance", "push", "exchange", _folder["exchange.yaml"], .. registry]);

        pushed.Expect(ExitCode.Ok);
    }

    private static string GetCase(string name) => Repository.Path("tests", "cases", "perpetuals", name);

    private static string GetRealBook(string day)
    {
        var data = Environment.GetEnvironmentVariable("SCENARIOGRID_DATA");
        Skip.If(string.IsNullOrEmpty(data), "SCENARIOGRID_DATA does not name a folder with real books");
        return Path.Combine(data, "derivatives", $"hyperliquid-2026-02-{day}");
    }

    private static double Find(JsonNode document, string key) =>
        key.Split('.').Aggregate(document, (node, name) => node[name]!).GetValue<double>();

    private static Task<CliResult> RunExposureAsync(string folder, string file, string options)
    {
        string[] files = [Path.Combine(folder, file), "--assets", Path.Combine(folder, "markets.csv")];
        return ConsoleRun.RunAsync(
            ["exposure", .. files, .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);
    }

    private static async Task<JsonNode> ComputeExposureAsync(string folder, string file, string options) =>
        JsonNode.Parse((await RunExposureAsync(folder, file, $"--json {options}")).Expect(ExitCode.Ok).Out)!;

    private Task<CliResult> RunAsync(string folder, params string[] options) =>
        ConsoleRun.RunAsync(["run", Path.Combine(folder, "campaign.yaml"), "--runs", _folder["runs"], .. options]);
}
