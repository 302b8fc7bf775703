using System.Text.Json;
using ScenarioGrid.Cli.Output;
using static ScenarioGrid.Cli.Tests.Backtesting.EventCommands;

namespace ScenarioGrid.Cli.Tests.Backtesting;

/// <summary>Backtests of the example campaign on generated events.</summary>
[Collection(SmallRun.Collection)]
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class BacktestCommandTests : IDisposable
{
    private const string PooledCampaign = """
        version: 1
        campaign: pooled
        paths: 8
        scenario:
          horizon: 1d
          tick: 1h
          instances:
            eth: {kind: replay-market, spot: 1000 USD}
            bitcoin: {kind: replay-market, spot: 20000 USD}
            eth-feed: {kind: push-feed, market: eth, latency: 0s}
            btc-feed: {kind: push-feed, market: bitcoin, latency: 0s}
            eth-pool: {kind: constant-product-venue, market: eth, liquidity: 2000M USD}
            btc-pool: {kind: constant-product-venue, market: bitcoin, liquidity: 2000M USD}
            lending:
              kind: cdp-lending
              positions: {file: positions.csv, assets: assets.csv}
              oracles: {ETH: eth-feed, BTC: btc-feed}
              routers: {ETH: eth-pool, BTC: btc-pool}
              policy: passive
        """;

    /// <summary>Its last two prices would make the third vault unsafe, but the oracle does not apply them.</summary>
    private static readonly GeneratedEvent LateFall =
        new(0, [2000, 1900, 1700, 1600, 1500, 1400], [(4e6, 1800), (1e6, 1650), (9e6, 1550), (2e5, 900)])
        {
            Liquidations = [(2, 1e6), (77, 5e4)],
        };

    /// <summary>Its first vault is unsafe at the start, and it has more than the default 128 rows.</summary>
    private static readonly GeneratedEvent LargeBook = new(
        10, [1000, 950, 900, 850, 800, 900, 950, 990, 980],
        [(3e5, 1010), (2e6, 820), .. Enumerable.Range(1, 200).Select(i => (1e4 + i, 500.5 + 1.52 * i))])
    {
        Liquidations = [(1, 3e5)],
    };

    private static readonly GeneratedEvent Calm = new(20, [3000, 2900, 2950, 3100], [(5e6, 2000), (1e6, 2920)]);

    private static readonly GeneratedEvent[] All = [LateFall, LargeBook, Calm];

    private readonly TempFolder _temp = new();

    public void Dispose() => _temp.Dispose();

    [Fact]
    public async Task The_scores_agree_with_an_enumeration_of_all_outcomes()
    {
        var json = await RunAsync(All, "--set", "vaults.responsiveShare=80 %", "--paths", "8192");

        var events = json.GetProperty("events").EnumerateArray().ToList();
        foreach (var (expected, actual) in All.Zip(events))
        {
            var outcomes = Enumerate(expected.DebtsAtRisk, probability: 0.2);
            Assert.Equal(expected.Actual, actual.Number("actual"));
            Assert.Equal(expected.DebtsAtRisk.Sum(), actual.Number("passive"), 0.01);
            Assert.Equal(1, actual.Number("predicted") / (0.2 * expected.DebtsAtRisk.Sum()), 0.06);
            Assert.Equal(1, actual.Number("crps") / ComputeCrps(outcomes, expected.Actual), 0.12);
            var baseline = All.Except([expected]).Select(other => other.Actual / other.Debt * expected.Debt).ToList();
            var fair = baseline.Average(x => Math.Abs(x - expected.Actual)) - Math.Abs(baseline[0] - baseline[1]) / 2;
            Assert.Equal(fair, actual.Number("baselineCrps"), 0.01);
        }

        Assert.Equal((3, 1), (json.Number("coverage"), json.Number("tiesAtZero")));
        Assert.Equal(0, json.Number("passive.coverage"));
        Assert.Equal(json.Column("predicted").Sum() / 1.35e6, json.Number("ratio"), 1e-12);
        Assert.Equal(json.Column("crps").Average(), json.Number("crps"), 1e-6);
        Assert.Equal(1 - json.Number("crps") / json.Number("baselineCrps"), json.Number("skill"), 1e-12);
    }

    [Fact]
    public async Task Leave_one_out_fits_the_responsive_share_without_the_event()
    {
        var json = await RunAsync(All, "--paths", "2048");

        foreach (var (index, left) in All.Index())
        {
            var others = All.Except([left]).ToList();
            var unrescued = others.Sum(other => other.Actual) / others.Sum(other => other.DebtsAtRisk.Sum());
            Assert.Equal(1 - unrescued, json.Column("leaveOneOut.responsiveShare")[index], 1e-9);
            Assert.Equal(unrescued, json.Column("leaveOneOut.predicted")[index] / left.DebtsAtRisk.Sum(), 0.025);
        }
    }

    [Fact]
    public async Task A_copy_of_an_event_is_left_out_with_the_event()
    {
        Directory.Move(LateFall.Write(_temp.Path), _temp["copy"]);

        var json = await RunAsync([LateFall, Calm], _temp["copy"], "--paths", "8");

        Assert.Equal([1, 1, 0.79], json.Column("leaveOneOut.responsiveShare").Select(share => Math.Round(share, 9)));
        Assert.Equal(JsonValueKind.Null, json.GetProperty("skill").ValueKind);
    }

    [Theory]
    [InlineData("BACKTEST_TICK", "scenario.tick=2h")]
    [InlineData("BACKTEST_RULES", "vaults.liquidationRatio=1.4")]
    public async Task A_setting_that_departs_from_the_record_causes_a_warning(string code, string setting)
    {
        var result = await ConsoleRun.RunAsync([.. CreateArguments([LateFall]), "--set", setting, "--paths", "8"]);

        Assert.Contains(code, result.Expect(ExitCode.Ok).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_conclusion_gives_the_totals_without_an_event_that_has_most_liquidations()
    {
        string[] options = ["--set", "vaults.policy=passive", "--paths", "8"];
        var result = await ConsoleRun.RunAsync([.. CreateArguments(All), .. options]);

        var text = result.Expect(ExitCode.Ok).Out.ReplaceLineEndings(" ");
        Assert.Matches(@"In the other events, \$[0-9,]+ were predicted and \$300,000 were liquidated", text);
        Assert.Contains("does not validate bad debt", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_event_without_liquidations_has_no_ratio_skill_or_refit()
    {
        var json = await RunAsync([Calm], "--paths", "64");

        Assert.Equal(1, json.Number("coverage"));
        Assert.All(new[] { "ratio", "skill", "baselineCrps", "leaveOneOut" },
            name => Assert.Equal(JsonValueKind.Null, json.GetProperty(name).ValueKind));
    }

    [Fact]
    public async Task Each_event_is_a_run_that_can_be_verified_without_its_files()
    {
        var json = await RunAsync([LateFall], "--paths", "64", "--report", _temp["chart.html"]);
        Directory.Delete(_temp["events"], recursive: true);

        var run = json.GetProperty("events")[0].GetProperty("run").GetString()!;
        (await ConsoleRun.RunAsync("verify", run, "--runs", _temp["runs"])).Expect(ExitCode.Ok);
        (await ConsoleRun.RunAsync("resume", run, "--runs", _temp["runs"])).Expect(ExitCode.Ok);
        var html = await File.ReadAllTextAsync(_temp["chart.html"]);
        Assert.Contains("data-chart=\"backtest\"", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Settings_that_would_resize_the_book_are_replaced_with_a_warning()
    {
        string[] settings =
            ["--set", "vaults.debt=1M USD", "--set", "vaults.cohorts=8", "--set", "vaults.policy=passive"];
        var result = await ConsoleRun.RunAsync([.. CreateArguments([LateFall]), .. settings, "--paths", "8", "--json"]);

        Assert.Contains("BACKTEST_IGNORED", result.Expect(ExitCode.Ok).Error, StringComparison.Ordinal);
        Assert.Equal(5e6, JsonSerializer.Deserialize<JsonElement>(result.Out).Number("predicted"), 0.01);
    }

    [Fact]
    public async Task Each_price_factor_of_a_pooled_lender_replays_its_own_column()
    {
        // Both accounts have a health factor of 1.067. ETH is constant, and BTC falls by 10 %.
        var folder = Directory.CreateDirectory(_temp["event"]).FullName;
        void Write(string name, params string[] lines) => File.WriteAllLines(Path.Combine(folder, name), lines);
        Write("assets.csv", "asset,price,threshold,bonus,follows",
            "WETH,1000,0.8,0.05,ETH", "WBTC,20000,0.8,0.05,BTC", "USDC,1,0.8,0.05,USD");
        Write("positions.csv", "account,asset,supplied,borrowed",
            "a,WETH,4000,0", "a,USDC,0,3000000", "b,WBTC,20,0", "b,USDC,0,300000", "c,USDC,9000000,0");
        Write("prices.csv", "time,BTC,ETH",
            "2022-06-01T00:00Z,20000,1000", "2022-06-01T01:00Z,18000,1000", "2022-06-01T02:00Z,18000,1000");
        Write("liquidations.csv", "time,account,debt", "2022-06-01T01:05Z,b,150000");
        Write("campaign.yaml", PooledCampaign);

        var json = await RunJsonAsync(
            "backtest", _temp["event/campaign.yaml"], folder, "--market", "BTC=bitcoin", "--runs", _temp["runs"]);

        // One liquidation repays half of the debt of the second account, which is then healthy.
        Assert.Equal(1, json.Number("ratio"), 1e-3);
    }

    [Theory]
    [InlineData("BACKTEST_SWEEP", "--set", "sweep={vaults.penalty: [5 %, 13 %]}")]
    [InlineData("BACKTEST_SWEEP", "--set", "current={vaults.penalty: 5 %}")]
    [InlineData("BACKTEST_SWEEP", "--set", "uncertainties={venues.liquidity: [20M USD]}")]
    [InlineData("BACKTEST_LENDER", "--lender", "osm")]
    [InlineData("BACKTEST_LENDER", "--set",
        "scenario.instances.other={kind: cdp-lending, oracle: osm, router: venues}")]
    [InlineData("BACKTEST_MARKET", "--set", "eth={kind: gbm-market}")]
    [InlineData("BACKTEST_MARKET", "--market", "ETH=btc")]
    public async Task A_campaign_that_cannot_replay_an_event_is_rejected(string code, string option, string value)
    {
        var result = await ConsoleRun.RunAsync([.. CreateArguments([Calm]), option, value]);

        Assert.Contains(code, result.Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_temp["runs"]));
    }

    /// <summary>Returns every sum of a subset of debts, each of which is in it with the same probability.</summary>
    private static List<(double Value, double Weight)> Enumerate(double[] debts, double probability)
    {
        List<(double Value, double Weight)> outcomes = [(0, 1)];
        foreach (var debt in debts)
        {
            outcomes =
            [
                .. outcomes.Select(outcome => (outcome.Value, outcome.Weight * (1 - probability))),
                .. outcomes.Select(outcome => (outcome.Value + debt, outcome.Weight * probability)),
            ];
        }

        return outcomes;
    }

    private static double ComputeCrps(List<(double Value, double Weight)> outcomes, double actual) => outcomes.Sum(
        x => x.Weight * (Math.Abs(x.Value - actual) - outcomes.Sum(y => y.Weight * Math.Abs(x.Value - y.Value)) / 2));

    private string[] CreateArguments(GeneratedEvent[] events) =>
        ["backtest", Example, .. events.Select(generated => generated.Write(_temp["events"])), "--runs", _temp["runs"]];

    private Task<JsonElement> RunAsync(GeneratedEvent[] events, params string[] options) =>
        RunJsonAsync([.. CreateArguments(events), .. options]);
}
