using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>The verdicts of starter campaigns on real books, with what was known beforehand.</summary>
[Trait("Length", "Long")]
public sealed class StarterHistoryTests : IDisposable
{
    private static readonly string[] WithoutSweep = ["sweep={}", "current=", "change={}"];

    private readonly TempFolder _folder = new();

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
    [InlineData("aave-crv-short-2022-11/before", "380k USD", "CRV.borrowCap=9M USD")]
    [InlineData("aave-crv-founder-2023-08", "370k USD", "CRV.ltv=0%")]
    public async Task A_large_CRV_borrower_fails_the_limit_unless_the_terms_stop_further_loans(
        string episode, string depth, string remedy)
    {
        await InitAsync("aave-v3", $"episodes/{episode}", "--depth", $"CRV={depth}");

        (await RunAsync(WithoutSweep)).Expect(ExitCode.LimitViolated);
        (await RunAsync([.. WithoutSweep, $"lending.assets.{remedy}"])).Expect(ExitCode.Ok);
    }

    [SkippableTheory]
    [InlineData("aave-v3", "aave-v3-wsteth-2023-06", "STETH", "wstETH")]
    [InlineData("compound", "compound-v2-2023-05-09", "BTC", "WBTC")]
    public async Task A_sound_book_passes_with_real_quotes(string template, string book, string factor, string token)
    {
        var quotes = Path.Combine(Data, "depth-2023-11-20.csv");
        await InitAsync(
            template, book, "--depth", $"ETH={quotes}:WETH/USDC", "--depth", $"{factor}={quotes}:{token}/USDC");

        (await RunAsync(WithoutSweep)).Expect(ExitCode.Ok);
    }

    [SkippableFact]
    public async Task The_sdeUSD_market_with_its_fixed_oracle_is_conditional()
    {
        await InitAsync("morpho", "episodes/morpho-sdeusd-2025-11", "--oracle", "SDEUSD=fixed");

        var run = await RunAsync([.. WithoutSweep, "assumptions={}"]);

        Assert.Contains("Conditional", run.Expect(ExitCode.Undecided).Out, StringComparison.Ordinal);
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
