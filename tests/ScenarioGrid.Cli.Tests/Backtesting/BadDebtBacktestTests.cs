using System.Text.Json;
using ScenarioGrid.Cli.Output;
using static ScenarioGrid.Cli.Tests.Backtesting.EventCommands;

namespace ScenarioGrid.Cli.Tests.Backtesting;

/// <summary>Backtests of bad debt on generated events.</summary>
[Collection(SmallRun.Collection)]
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class BadDebtBacktestTests : IDisposable
{
    private const string FixedOracle = """
        "template": "morpho", "oracle": {"ETH": {"kind": "fixed-price-oracle"}}, "depth": {"ETH": {"at2": 40000}}
        """;

    /// <summary>1,000 ETH secure 1M USD. The shortfall is 400k USD at the lowest close, and 0 at the end.</summary>
    private static readonly GeneratedEvent Dip = new(0, [2000, 800, 600, 2000, 2000], [(1e6, 1300)]);

    private readonly TempFolder _temp = new();

    public void Dispose() => _temp.Dispose();

    [Fact]
    public async Task A_recovery_erases_the_final_bad_debt_but_not_the_peak_or_the_baseline()
    {
        Write(0, FixedOracle, """ "outcome": {"badDebt": 300000} """);
        Write(1, FixedOracle, """ "outcome": {"badDebt": 200000}, "hours": 1 """);
        Write(2, FixedOracle, """ "outcome": {"badDebt": 9000000, "isUpperBound": true} """);
        Write(3, FixedOracle, """ "outcome": {"badDebt": 0} """);
        Write(4, FixedOracle, """ "outcome": {"badDebt": 0}, "kind": "near-miss" """);

        var json = (await RunAsync(_temp["events"], "--report", _temp["page.html"])).GetProperty("badDebt");

        Assert.Equal([4e5, 2e5, 4e5, 4e5, 4e5], json.Column("shortfall.value").Select(value => Math.Round(value)));
        Assert.Equal([0, 2e5, 0, 0, 0], json.Column("final.value"), (a, b) => Math.Abs(a - b) < 500);
        Assert.Equal(25, json.Column("depthMultiple.value")[0], 1e-9);
        Assert.Equal((2, 2), (json.Number("peak.losses"), json.Number("peak.cleanEvents")));
        Assert.Equal((1, 0), (json.Number("final.lossHits"), json.Number("final.falseAlarms")));
        Assert.Equal((2, 1), (json.Number("peak.lossHits"), json.Number("peak.falseAlarms")));
        Assert.Equal((2, 2), (json.Number("depthMultiple.lossHits"), json.Number("depthMultiple.falseAlarms")));
        Assert.Contains("*400,000", await File.ReadAllTextAsync(_temp["page.html"]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_given_campaign_scores_each_recorded_outcome_and_lists_the_facts_that_it_does_not_apply()
    {
        Write(0, FixedOracle, """ "outcome": {"badDebt": 0}, "hours": 9, "start": "2020-01-01", "lendr": {} """);
        (Dip with { Day = 1 }).Write(_temp["events"]);

        var json = await RunAsync(Example, _temp["events"]);

        Assert.Equal(1, json.Number("eventCount"));
        Assert.Equal(["template", "depth.ETH", "oracle.ETH", "lendr", "hours", "start"], GetNotApplied(json));
    }

    [Fact]
    public async Task An_event_without_a_template_runs_its_own_campaign()
    {
        var folder = Write(0, """ "outcome": {"badDebt": 0}, "debt": 1e6, "lender": {"penalty": "1 %"} """);
        File.Copy(Example, Path.Combine(folder, "campaign.yaml"));

        Assert.Equal(["lender.penalty"], GetNotApplied(await RunAsync(folder)));
    }

    [Fact]
    public async Task Each_factor_of_a_starter_replays_its_own_file_with_its_own_oracle()
    {
        var folder = Write(0, """
            "template": "aave-v3", "outcome": {"badDebt": 50000},
            "oracle": {"LUNA": {"minAnswer": "0.9 USD"}, "ETH": {"kind": "fixed-price-oracle"}, "BTC": {}}
            """);
        await File.AppendAllLinesAsync(Path.Combine(folder, "assets.csv"), ["LUNA,1,0.8,0.05,LUNA"]);
        await File.AppendAllLinesAsync(Path.Combine(folder, "positions.csv"), ["2,LUNA,100000,0", "2,DAI,0,60000"]);
        var luna = new GeneratedEvent(0, [1, 1, 0.5, 0.1, 0.1], []).Write(_temp.Path);
        File.Copy(Path.Combine(luna, "prices.csv"), Path.Combine(folder, "prices-LUNA.csv"));

        var json = await RunAsync(folder);

        Assert.Equal(50_000, json.GetProperty("badDebt").Column("final.value")[0], 100.0);
        Assert.Equal(410_000, json.GetProperty("badDebt").Column("shortfall.value")[0], 1.0);
        Assert.Equal(["oracle.BTC"], GetNotApplied(json));
    }

    [Theory]
    [InlineData("EVENT_FACTS", """ "outcome": {} """)]
    [InlineData("EVENT_FACTS", """ "outcome": null """)]
    [InlineData("EVENT_FACTS", """ "outcome": {"badDebt": "1M"} """)]
    [InlineData("EVENT_FACTS", """ "outcome": {"badDebt": 1, "upper": true} """)]
    [InlineData("EVENT_FACTS", """ "outcome": {"badDebt": 1, "isUpperBound": true}, "kind": "loss" """)]
    [InlineData("EVENT_FACTS", """ "outcome": {"badDebt": 1}, "kind": "los" """)]
    [InlineData("EVENT_FACTS", """ "outcome": {"badDebt": 1}, "measure": "lending.loss" """)]
    [InlineData("UNKNOWN_KEY", """ "outcome": {"badDebt": 1}, "lender": {"rule": "aave-3.0"} """)]
    public async Task An_invalid_fact_is_rejected_before_anything_runs(string code, string facts)
    {
        var result = await ConsoleRun.RunAsync("backtest", Write(0, FixedOracle, facts), "--runs", _temp["runs"]);

        Assert.Contains(code, result.Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_temp["runs"]));
    }

    private static string[] GetNotApplied(JsonElement json) =>
        json.GetProperty("badDebt").GetProperty("events")[0].GetProperty("notApplied").Deserialize<string[]>()!;

    private string Write(int day, params string[] facts)
    {
        var folder = (Dip with { Day = day }).Write(_temp["events"]);
        File.Delete(Path.Combine(folder, "liquidations.csv"));
        File.WriteAllText(Path.Combine(folder, "event.json"), $"{{{string.Join(',', facts)}}}");
        return folder;
    }

    private Task<JsonElement> RunAsync(params string[] arguments) =>
        RunJsonAsync(["backtest", .. arguments, "--paths", "8", "--runs", _temp["runs"]]);
}
