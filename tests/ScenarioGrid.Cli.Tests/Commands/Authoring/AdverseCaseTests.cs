using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>The verdicts of starters on invented books that only lose in one arrangement of their shocks.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class AdverseCaseTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    /// <summary>Without liquidations, loans of 42M face collateral of 55.2M * 0.7 * 0.93 = 35.9M.</summary>
    [Fact]
    public async Task A_discount_that_the_oracle_ignores_stops_liquidations_from_the_start_of_the_crash()
    {
        const string Options = "aave-v3 --change wstETH.supplyCap=24000 --accept wstETH=50M --max-bad-debt 4M";

        (await RunAsync(Options, GetBook("depeg-comes-late"))).Expect(ExitCode.LimitViolated);
    }

    [Theory]
    [InlineData("200k", false)]
    [InlineData("5M", true)]
    public async Task A_discount_that_the_oracle_reports_comes_during_the_crash(string limit, bool passes)
    {
        const string Options = "aave-v3 --oracle STETH=market --change wstETH.supplyCap=65000 --accept wstETH=140M";
        static string[] GetSample(string name) =>
            [$"--{name}", Repository.Path("examples", "lending", "data", $"sample-{name}.csv")];
        string[] files = [.. GetSample("positions"), .. GetSample("assets"), .. GetSample("modes")];

        var ended = await RunAsync($"{Options} --max-bad-debt {limit}", files);

        ended.Expect(passes ? ExitCode.Ok : ExitCode.LimitViolated);
    }

    [Fact]
    public async Task A_lower_cap_is_adopted_although_a_whale_defaults_under_either_cap()
    {
        const string Options = "aave-v3 --depth GOV=500k --change GOV.supplyCap=305000000";

        (await RunAsync(Options, GetBook("whale-cap-cut"))).Expect(ExitCode.Ok);
    }

    /// <summary>
    /// A fall of 40 % leaves collateral for 78 % of a loan at an LTV of 77 %, and for 96 % of one at 62.5 %. A depth of
    /// 300k USD absorbs only a few of the loans of 4.1M USD in 15 minutes. The limit is 41k USD.
    /// </summary>
    [Theory]
    [InlineData("long-tail-high-lltv", true)]
    [InlineData("long-tail-low-lltv", false)]
    public async Task A_flash_crash_of_a_long_tail_token_outruns_liquidations_at_a_high_LTV(string book, bool fails)
    {
        const string Options = "morpho --accept CRV=5M --depth CRV=300k --oracle CRV=market";

        var ended = await RunAsync(Options, GetBook(book), "--set", "current={}", "--set", "change={}");

        int[] expected = fails ? [ExitCode.LimitViolated] : [ExitCode.Ok, ExitCode.Open];
        Assert.Contains(ended.Exit, expected);
        Assert.True(!fails || ended.Out.Contains("CRV flash crash", StringComparison.Ordinal), ended.Out);
    }

    [Theory]
    [InlineData("40M", ExitCode.LimitViolated)]
    [InlineData("20.05M", ExitCode.Ok)]
    public async Task Cautious_traders_do_not_make_new_room_in_a_thin_market_safe(string cap, int exitCode)
    {
        var options = $"perps --change MEME.openInterestCap={cap} --depth MEME=50k";

        (await RunAsync(options, GetBook("new-traders-like-old"))).Expect(exitCode);
    }

    /// <summary>A move of 20 % in one market costs the account 6M. It has 3M, or 10M if it is funded.</summary>
    [Theory]
    [InlineData("markets-apart", ExitCode.LimitViolated)]
    [InlineData("markets-apart-funded", ExitCode.Ok)]
    public async Task A_long_position_in_one_market_does_not_hedge_a_short_one_in_another(string book, int exitCode) =>
        (await RunAsync("perps --depth BTC=50k --depth ETH=50k", GetBook(book))).Expect(exitCode);

    /// <summary>Straddles of 319k expire within the horizon. The unhedged desk holds 360k of ETH on 1.5M.</summary>
    [Theory]
    [InlineData("loses-in-calm", "20 %", ExitCode.LimitViolated)]
    [InlineData("survives-calm", "20 %", ExitCode.Ok)]
    [InlineData("unhedged", "3 %", ExitCode.LimitViolated)]
    [InlineData("hedged", "3 %", ExitCode.Ok)]
    public async Task A_desk_bears_its_time_decay_and_its_present_delta(string desk, string limit, int exitCode)
    {
        string[] files = ["--positions", GetFile("desks", desk), "--quotes", GetFile("desks", "quotes")];

        (await RunAsync("options", files, "--set", $"limits=[desk.lost.p95 < {limit}]")).Expect(exitCode);
    }

    /// <summary>
    /// A calm market lowers the volatility of 56 days by a tenth, which costs the straddles 170k. The equity is 600k or
    /// 6M. The calendar spread holds the same straddles on 600k, and gains from time decay because it sells short ones.
    /// </summary>
    [Theory]
    [InlineData("long-vega", ExitCode.LimitViolated)]
    [InlineData("calendar-spread", ExitCode.LimitViolated)]
    [InlineData("long-vega-funded", ExitCode.Ok)]
    public async Task A_desk_that_cannot_bear_a_fall_of_implied_volatility_does_not_pass(string desk, int exitCode)
    {
        string[] files = ["--positions", GetFile("desks", desk), "--quotes", GetFile("desks", "quotes")];

        (await RunAsync("options", files)).Expect(exitCode);
    }

    private static string GetFile(string folder, string name) =>
        Repository.Path("tests", "cases", "starters", folder, $"{name}.csv");

    private static string[] GetBook(string folder) =>
        ["--positions", GetFile(folder, "positions"), "--assets", GetFile(folder, "assets")];

    private async Task<CliResult> RunAsync(string options, string[] files, params string[] settings)
    {
        (await ConsoleRun.RunAsync(["init", .. options.Split(' '), .. files, "--dir", _folder.Path]))
            .Expect(ExitCode.Ok);
        string[] common = ["--set", "draft=false", "--set", "sweep={}", "--paths", "80", "--runs", _folder["runs"]];
        return await ConsoleRun.RunAsync(["run", _folder["campaign.yaml"], .. common, .. settings]);
    }
}
