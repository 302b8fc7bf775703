using System.Globalization;
using System.Text.Json;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>An exchange tests a change of its margin on its own accounts.</summary>
public sealed class MarginChangeTests : IDisposable
{
    private const string Header = "account,market,size,markPrice,accountValue";

    private static readonly string Accounts = GetCase("options/exchange/accounts.csv");
    private static readonly string Quotes = GetCase("options/exchange/quotes.csv");
    private static readonly string NarrowRange = GetCase("options/exchange/narrow-range.yaml");

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    /// <summary>Each account keeps its ratio of equity to initial margin. The figures are from NumPy.</summary>
    [Fact]
    public async Task A_narrow_range_frees_margin_and_fails_in_a_gap()
    {
        var run = await RunAsync(NarrowRange);

        run.Expect(ExitCode.LimitViolated);
        Assert.Equal(0, Read(run, "exchange.badDebt.mean", row: 0), 1.0);
        Assert.InRange(Read(run, "exchange.badDebt.mean", row: 1), 534_679, 545_484);
        Assert.InRange(Read(run, "exchange.requiredMargin.mean", row: 1), 4_167_382, 4_168_218);
    }

    [Fact]
    public async Task A_lower_margin_that_no_trader_uses_is_not_tested() =>
        (await RunAsync(NarrowRange, "--set", "exchange.tradersAdapt=false")).Expect(ExitCode.Open);

    [Theory]
    [InlineData("exchange.priceRange=6 %")]
    [InlineData("exchange.perpetualAddOn=0 %")]
    [InlineData("exchange.marginModel=grid-16")]
    public async Task An_override_does_not_move_the_terms_under_which_the_accounts_were_opened(string setting)
    {
        var scenario = File.ReadAllText(NarrowRange).Split("\ncurrent:")[0];
        var text = scenario.Replace(",\n               perpetualAddOn: 1.5 %", "");
        var campaign = WriteCampaign($"{text}\nobjectives:\n  capital: minimise exchange.capitalPerNotional.mean\n");

        var today = Read(await RunAsync(campaign), "exchange.capitalPerNotional.mean");
        var changed = Read(await RunAsync(campaign, "--set", setting), "exchange.capitalPerNotional.mean");

        Assert.True(changed < 0.995 * today, $"{changed} against {today}");
    }

    [Theory]
    [InlineData("limits=[exchange.makersLoss.p95 < 10 %]", "does not mark market makers")]
    [InlineData("exchange.buffer=50 %", "buffer has no effect")]
    [InlineData("exchange.collateralHaircut=10 %", "collateralHaircut has no effect")]
    [InlineData("exchange.withdrawalMargin=20 %", "set withdrawingAccounts")]
    [InlineData("eth.spot=2100 USD", "set 'spot: 2000 USD'")]
    public async Task A_setting_that_does_not_fit_the_accounts_is_rejected(string setting, string remedy)
    {
        var run = await RunAsync(NarrowRange, "--set", setting);

        Assert.NotEqual(ExitCode.Ok, run.Exit);
        Assert.Contains(remedy, run.Error.ReplaceLineEndings(" "), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ETH-31JAN26-1700-P", "ETH-PERPETUAL")]
    [InlineData("ETH-20260131-1700-P", "ETH-PERP")]
    public async Task The_margin_mode_selects_the_rules_under_the_names_of_Deribit_and_Derive(string put, string future)
    {
        var file = Write("modes.csv", $"""
            {Header},marginMode
            standard,{future},10,2000,5000,standard
            portfolio,{future},10,2000,5000,portfolio
            buyer,{put},1000,,40000,standard
            """);

        var accounts = (await ComputeExposureAsync(file, "--margin", "derive")).GetProperty("accounts");

        // 6.5 % of 20,000 USD, against 80 % of a fall of 18 % plus the add-on of 3 %.
        Assert.Equal(1300, accounts.GetProperty("standard").GetProperty("maintenanceMargin").GetDouble(), 1e-6);
        Assert.Equal(3480, accounts.GetProperty("portfolio").GetProperty("maintenanceMargin").GetDouble(), 1e-6);
    }

    [Fact]
    public async Task A_buyer_of_cheap_options_may_have_little_equity()
    {
        var file = Write("cheap.csv", $"""
            {Header}
            buyer,ETH-31JAN26-6000-C,100,,5
            seller,ETH-31JAN26-6000-C,-100,,500000
            """);

        var result = await ComputeExposureAsync(file, "--margin", "derive");

        Assert.Equal(5, result.GetProperty("accounts").GetProperty("buyer").GetProperty("equity").GetDouble());
    }

    [Fact]
    public async Task Exposure_gives_the_margins_of_the_simulation()
    {
        var result = await ComputeExposureAsync(
            Accounts, "--margin", "perpetualAddOn=1.5%", "--change", "priceRange=40%");

        Assert.InRange(result.GetProperty("requiredMarginToday").GetDouble(), 5_702_016, 5_703_159);
        Assert.Equal(2, result.GetProperty("liquidatableAccounts").GetInt32());
        Assert.Equal(51.6e6, result.GetProperty("liquidatableValue").GetDouble(), 1.0);
    }

    [Theory]
    [InlineData("derive", 1300, false)]
    [InlineData("derive", 2600, true)]
    [InlineData("grid-35", 2600, false)]
    public async Task Terms_that_contradict_the_stated_margin_are_an_error_unless_the_grid_is_generic(
        string model, int stated, bool isRejected)
    {
        var file = Write("stated.csv", $"""
            {Header},maintenanceMargin
            trader,ETH-PERP,10,2000,5000,{stated}
            buyer,ETH-20260131-1700-P,10,,40000,
            """);

        var init = await InitAsync(file, "--margin", model);
        var validate = await ConsoleRun.RunAsync("validate", _folder.Path + "/campaign/campaign.yaml");

        Assert.Equal(isRejected, init.Exit != ExitCode.Ok || validate.Exit != ExitCode.Ok);
        var messages = init.Error + validate.Error;
        Assert.Equal(stated != 1300, messages.Contains("maintenanceMargin", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_change_of_the_model_brings_its_own_add_on()
    {
        var changed = await ComputeExposureAsync(Accounts, "--change", "marginModel=grid-35");
        var stated = await ComputeExposureAsync(Accounts, "--margin", "grid-35");

        Assert.Equal(stated.GetProperty("accounts").GetRawText(), changed.GetProperty("accounts").GetRawText());
    }

    /// <summary>A hedge of 20M USD with 1.5M of equity meets a gap of 20 % a day later.</summary>
    [Theory]
    [InlineData("ETH-2JAN26", 2e6, 3e6)]
    [InlineData("ETH-31JAN26", 0, 1)]
    public async Task A_dated_future_hedges_only_until_it_expires(string future, double low, double high)
    {
        var file = Write("hedge.csv", $"""
            {Header}
            hedged,ETH-PERP,10000,2000,1500000
            hedged,{future},-10000,2000,1500000
            buyer,ETH-20260131-1700-P,10,,15000
            """);
        (await InitAsync(file, "--margin", "derive", "--depth", "ETH=10B")).Expect(ExitCode.Ok);
        string[] settings =
        [
            "draft=false", "scenario.horizon=25h", "gap.at=24.1h", "exchange.withdrawingAccounts=0",
            "underlying.volatility=1 %/yr", "exchange.riskInterval=1d", "paths=8",
        ];

        var campaign = _folder.Path + "/campaign/campaign.yaml";
        var run = await RunAsync(campaign, [.. settings.SelectMany(setting => new[] { "--set", setting })]);

        Assert.InRange(Read(run, "exchange.badDebt.p95"), low, high);
    }

    [Theory]
    [InlineData("priceRange=18%", "already has that value")]
    [InlineData("priceRange=0.15", "write a value from 1% to 45%")]
    [InlineData("range=15%", "is no margin term")]
    [InlineData("standardInitialMargin=5%", "change both")]
    [InlineData("collateralHaircut=10%", "has no effect")]
    public async Task An_invalid_change_is_rejected_with_a_remedy(string change, string remedy)
    {
        var init = await InitAsync(Accounts, "--change", change);

        init.Expect(ExitCode.Usage);
        Assert.Contains(remedy, init.Error.ReplaceLineEndings(" "), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("priceRange=20%", ExitCode.Ok)]
    [InlineData("priceRange=3%", ExitCode.LimitViolated)]
    [InlineData("priceRange=45%", ExitCode.LimitViolated)]
    public async Task The_starter_decides_a_change(string change, int exitCode)
    {
        (await InitAsync(Accounts, "--change", change, "--depth", "ETH=1B")).Expect(ExitCode.Ok);

        var run = await RunAsync(_folder.Path + "/campaign/campaign.yaml", "--set", "draft=false");

        run.Expect(exitCode);
    }

    /// <summary>A whale with 300M USD withdraws to its margin of 4 %. A fall of 3 % hands it to the vault.</summary>
    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [InlineData("0 %", 1e6, 20e6)]
    [InlineData("20 %", 0, 1)]
    public async Task A_withdrawal_margin_protects_the_vault_from_a_whale(string margin, double low, double high)
    {
        var campaign = GetCase("perpetuals/whale/campaign.yaml");

        var run = await RunAsync(campaign, "--set", $"perps.withdrawalMargin={margin}");

        Assert.Equal(low > 0, run.Exit == ExitCode.LimitViolated);
        Assert.InRange(Read(run, "lost.p95"), low, high);
    }

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [InlineData("0.5 %", ExitCode.LimitViolated, 0.05, 0.3)]
    [InlineData("4 %", ExitCode.Ok, 0.6, 0.72)]
    public async Task Generated_traders_use_a_lower_margin(string margin, int exitCode, double low, double high)
    {
        var text = File.ReadAllText(GetCase("perpetuals/leverage-200.yaml")).Replace("0.5 %", margin);

        var run = await RunAsync(Write("leverage.yaml", text));

        run.Expect(exitCode);
        Assert.InRange(Read(run, "perps.capitalPerNotional.mean", row: 0), 0.77, 0.81);
        Assert.InRange(Read(run, "perps.capitalPerNotional.mean", row: 1), low, high);
    }

    private static string GetCase(string path) => Repository.Path(["tests", "cases", .. path.Split('/')]);

    private static double Read(CliResult run, string measure, int row = 0)
    {
        var column = Array.FindIndex(run.OutLines[0].Split(','), header => header.Split(" [")[0] == measure);
        Assert.True(column >= 0, run.Out + run.Error);
        return double.Parse(run.OutLines[row + 1].Split(',')[column], CultureInfo.InvariantCulture);
    }

    private static async Task<JsonElement> ComputeExposureAsync(string file, params string[] options)
    {
        var run = await ConsoleRun.RunAsync(["exposure", file, "--quotes", Quotes, "--json", .. options]);
        run.Expect(ExitCode.Ok);
        return JsonElement.Parse(run.Out);
    }

    private Task<CliResult> InitAsync(string file, params string[] options) => ConsoleRun.RunAsync(
        ["init", "options", "--positions", file, "--quotes", Quotes, "--dir", _folder.Path + "/campaign", .. options]);

    private Task<CliResult> RunAsync(string campaign, params string[] options) =>
        ConsoleRun.RunAsync(["run", campaign, "--runs", _folder.Path + "/runs", "-o", "csv", .. options]);

    private string WriteCampaign(string text)
    {
        Write("accounts.csv", File.ReadAllText(Accounts));
        Write("quotes.csv", File.ReadAllText(Quotes));
        return Write("campaign.yaml", text);
    }

    private string Write(string name, string text)
    {
        var path = Path.Combine(_folder.Path, name);
        File.WriteAllText(path, text + "\n");
        return path;
    }
}
