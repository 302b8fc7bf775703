using System.Globalization;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>The verdicts of starter campaigns on real books, with what was known beforehand.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class StarterHistoryTests : IDisposable
{
    private const string CompoundCollaterals = "AAVE BAT COMP DAI LINK SUSHI UNI WBTC-old YFI ZRX";

    private static readonly string[] WithoutSweep = ["sweep={}", "current=", "change={}"];

    private readonly TempFolder _folder = new();

    public static TheoryData<string> MakerBooks { get; } = new(
        "01-10", "01-21", "02-20", "02-25", "04-16", "05-12", "05-19", "05-27", "06-04", "06-18", "09-06", "09-17",
        "12-01", "12-09");

    private static string Data
    {
        get
        {
            var data = Environment.GetEnvironmentVariable("SCENARIOGRID_DATA");
            Skip.If(string.IsNullOrEmpty(data), "SCENARIOGRID_DATA does not name a folder with real books");
            return data;
        }
    }

    public void Dispose() => _folder.Dispose();

    [SkippableFact]
    public async Task The_unedited_starter_passes_the_Maker_vaults_of_May_2021()
    {
        await InitAsync("maker", "episodes/maker-ethb-2021-05");

        (await RunAsync()).Expect(ExitCode.Ok);
    }

    [SkippableTheory]
    [MemberData(nameof(MakerBooks))]
    public async Task The_Maker_vaults_meet_the_default_limits_before_each_fall_of_2021(string day)
    {
        await InitAsync("maker", $"maker-ethb/2021-{day}");

        (await RunAsync([.. WithoutSweep, "paths=128", "assumptions={}"])).Expect(ExitCode.Ok);
    }

    /// <summary>An LTV of 0 does not repay the founder's loan, which a flash crash of 40 % can still reach.</summary>
    [SkippableTheory]
    [InlineData("aave-crv-short-2022-11/before", "380k USD", "CRV.borrowCap=9M USD", "USDC=100M", ExitCode.Ok)]
    [InlineData("aave-crv-founder-2023-08", "370k USD", "CRV.ltv=0%", "CRV=100M", ExitCode.Open)]
    public async Task A_large_CRV_borrower_fails_the_limit_unless_the_terms_stop_further_loans(
        string episode, string depth, string remedy, string accepted, int afterRemedy)
    {
        await InitAsync("aave-v3", $"episodes/{episode}", "--depth", $"CRV={depth}", "--accept", accepted);

        (await RunAsync(WithoutSweep)).Expect(ExitCode.LimitViolated);
        (await RunAsync([.. WithoutSweep, $"lending.assets.{remedy}"])).Expect(afterRemedy);
    }

    [SkippableTheory]
    [InlineData("aave-v3", "aave-v3-wsteth-2023-06", "STETH", "wstETH", "wstETH")]
    [InlineData("compound", "compound-v2-2023-05-09", "BTC", "WBTC", CompoundCollaterals)]
    public async Task A_sound_book_passes_with_real_quotes(
        string template, string book, string factor, string token, string accepted)
    {
        var quotes = Path.Combine(Data, "depth-2023-11-20.csv");
        string[] depths = ["--depth", $"ETH={quotes}:WETH/USDC", "--depth", $"{factor}={quotes}:{token}/USDC"];
        var amounts = accepted.Split(' ').SelectMany(asset => new[] { "--accept", $"{asset}=1B" });
        var capped = await AddSupplyCapsAsync(book, accepted.Split(' '), dollars: 1e9);
        await InitAsync(template, capped, [.. depths, "--oracle", $"{factor}=market", .. amounts]);

        (await RunAsync(WithoutSweep)).Expect(ExitCode.Ok);
    }

    [SkippableFact]
    public async Task The_sdeUSD_market_fails_unless_its_collateral_is_accepted()
    {
        await InitAsync("morpho", "episodes/morpho-sdeusd-2025-11", "--oracle", "SDEUSD=fixed");

        var run = await RunAsync([.. WithoutSweep, "assumptions={}"]);

        Assert.Contains("sdeUSD fails", run.Expect(ExitCode.LimitViolated).Out, StringComparison.Ordinal);
    }

    [SkippableTheory]
    [InlineData(450_000, ExitCode.Ok)]
    [InlineData(3_000_000, ExitCode.LimitViolated)]
    public async Task The_wstETH_cap_of_June_2023_can_rise_by_half_but_not_tenfold(int cap, int exitCode)
    {
        const string Key = "lending.assets.wstETH.supplyCap";
        var book = Path.Combine(Data, "aave-v3-wsteth-2023-06");
        var assets = await File.ReadAllLinesAsync(Path.Combine(book, "assets.csv"));
        var withTotals = assets.Zip([",supplied,supplyCap", ",300000,300000", ",,", ",,"], (row, added) => row + added);
        await File.WriteAllLinesAsync(_folder["assets.csv"], withTotals);
        File.Copy(Path.Combine(book, "positions.csv"), _folder["positions.csv"]);
        var scenario = await File.ReadAllTextAsync(Repository.Path("tests", "cases", "proposals", "wsteth-cap.yaml"));
        await File.WriteAllTextAsync(
            _folder["campaign.yaml"], $"{scenario}current:\n  {Key}: 300000\npresets:\n  proposal: {{{Key}: {cap}}}\n");

        (await RunAsync()).Expect(exitCode);
    }

    /// <summary>Returns the folder of a copy of a book in which some assets have a supply cap.</summary>
    /// <remarks>The exports state neither cash nor caps, so nothing would bound the loss if an asset fails.</remarks>
    private async Task<string> AddSupplyCapsAsync(string book, string[] capped, double dollars)
    {
        string AddCap(string row) => row.Split(',') is [var asset, var price, ..] && capped.Contains(asset)
            ? FormattableString.Invariant($"{row},{dollars / double.Parse(price, CultureInfo.InvariantCulture):F0}")
            : row + ",";

        var copy = Directory.CreateDirectory(_folder["capped"]).FullName;
        var rows = await File.ReadAllLinesAsync(Path.Combine(Data, book, "assets.csv"));
        await File.WriteAllLinesAsync(
            Path.Combine(copy, "assets.csv"), rows.Skip(1).Select(AddCap).Prepend(rows[0] + ",supplyCap"));
        File.Copy(Path.Combine(Data, book, "positions.csv"), Path.Combine(copy, "positions.csv"));
        return copy;
    }

    private async Task InitAsync(string template, string book, params string[] options)
    {
        string[] files =
        [
            "--positions", Path.Combine(Data, book, "positions.csv"),
            "--assets", Path.Combine(Data, book, "assets.csv"), "--dir", _folder.Path,
        ];
        (await ConsoleRun.RunAsync(["init", template, .. files, .. options])).Expect(ExitCode.Ok);
    }

    private Task<CliResult> RunAsync(params string[] settings)
    {
        var options = settings.Append("draft=false").SelectMany(setting => new[] { "--set", setting });
        return ConsoleRun.RunAsync(["run", _folder["campaign.yaml"], "--runs", _folder["runs"], .. options]);
    }
}
