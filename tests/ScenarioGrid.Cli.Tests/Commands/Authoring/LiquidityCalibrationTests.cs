using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Calibration;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

[Trait("Run", "Nightly")]
public sealed class LiquidityCalibrationTests : IDisposable
{
    private const int Start = 1_700_000_000;
    private const string Recovery = "--min-move 2%";
    private const string Flight = "--flight-start 1700000000";

    private readonly TempFolder _folder = new();

    private string Data => _folder["pool.csv"];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(0, 60)]
    [InlineData(0.45, 360)]
    [InlineData(0.7, 120)]
    public void The_fit_recovers_the_parameters_of_a_simulated_pool(double lasting, double halfLife)
    {
        var prices = SimulatePrices(300, lasting, halfLife, volatility: 0.8);

        var fit = RecoveryFit.Compute([.. RecoveryEvents.Find(prices, 0.02)]);

        Assert.Equal(300, fit.Events);
        Assert.Equal(lasting, fit.LastingShare.Value, 0.08);
        Assert.Equal(halfLife, fit.HalfLife!.Value, 0.2 * halfLife);
        Assert.InRange(fit.LastingShare.Value, fit.LastingShare.Low, fit.LastingShare.High);
        Assert.InRange(fit.HalfLife.Value, fit.HalfLife.Low, fit.HalfLife.High);
    }

    [Theory]
    [InlineData(1, new[] { 0, 300, 3900 }, new[] { 100, 90, 90 })]
    [InlineData(0, new[] { 0, 299, 3900 }, new[] { 100, 90, 90 })]
    [InlineData(0, new[] { 0, 300, 3899 }, new[] { 100, 90, 90 })]
    [InlineData(1, new[] { 0, 300, 599, 9000 }, new[] { 100, 90, 50, 50 })]
    [InlineData(2, new[] { 0, 300, 600, 9000 }, new[] { 100, 90, 50, 50 })]
    [InlineData(0, new[] { 0, 701, 1000, 9000 }, new[] { 104, 100, 94, 94 })]
    [InlineData(1, new[] { 0, 700, 1000, 9000 }, new[] { 104, 100, 94, 94 })]
    public void An_event_needs_five_quiet_minutes_before_it_and_an_hour_after_it(int events, int[] times, int[] prices)
    {
        var rows = times.Zip(prices, (time, price) => new PoolObservation(time, price)).ToList();

        Assert.Equal(events, RecoveryEvents.Find(rows, 0.05).Count());
    }

    [Theory]
    [InlineData(0.95, 60)]
    [InlineData(0.3, 1)]
    [InlineData(0, 10_000)]
    public async Task A_recovery_that_is_too_small_or_out_of_range_has_no_half_life(double lasting, double halfLife)
    {
        WritePrices(SimulatePrices(20, lasting, halfLife, volatility: 0));

        var json = await EstimateAsync(Data, Recovery);

        Assert.Null(json["halfLife"]);
        Assert.Equal("NO_HALF_LIFE", (string?)json["warnings"]![0]!["code"]);
        await AssertRefusedAsync(Data, Recovery + " --venue pool --out -", "NO_HALF_LIFE");
    }

    [Fact]
    public async Task Interleaved_series_give_the_same_estimates_and_intervals_as_consecutive_ones()
    {
        var prices = SimulatePrices(10, 0.5, 120, volatility: 0.8);
        var rows = prices.SelectMany(row => new[] { $"a,{row.Time},{row.Value}", $"b,{row.Time},{9 * row.Value}" });
        await File.WriteAllLinesAsync(Data, rows.Prepend("series,time,price"));
        var interleaved = await CalibrateAsync(Data, Recovery);
        await File.WriteAllLinesAsync(Data, rows.OrderBy(row => row[0]).Prepend("series,time,price"));

        var consecutive = await CalibrateAsync(Data, Recovery);

        Assert.Equal(consecutive.Out, interleaved.Expect(ExitCode.Ok).Out);
    }

    [Fact]
    public async Task Fewer_than_twenty_events_give_no_estimate()
    {
        WritePrices(SimulatePrices(19, 0.5, 120, volatility: 0));

        await AssertRefusedAsync(Data, Recovery, "TOO_FEW_EVENTS");
    }

    [Theory]
    [InlineData("time,price 2021-01-03,1 2021-01-02,1 2021-01-01,1", Recovery, ":3:1: UNSORTED_TIMES")]
    [InlineData("time,close 2021-01-01,1 2021-01-02,2", Recovery, "MISSING_COLUMN")]
    [InlineData("time,price,fee 2021-01-01,0,1 2021-01-02,0,1", Recovery, ":2:2: OUT_OF_RANGE")]
    [InlineData("time,price 2021-01-01,NaN", Recovery, "NOT_A_NUMBER")]
    [InlineData("time,price 18000000,1 18000001,1", Recovery, "TIME_FORMAT")]
    [InlineData("time,depth 2021-01-01,1", Recovery, "MISSING_COLUMN")]
    [InlineData("time,depth", Flight, "EMPTY_FILE")]
    [InlineData("time,depth 2021-01-01,-1", Flight, "NEGATIVE_VALUE")]
    [InlineData("time,depth 2021-01-01,1", Flight, "TOO_LITTLE_DATA")]
    public async Task Unusable_data_give_one_message_and_no_estimate(string lines, string options, string code)
    {
        await File.WriteAllLinesAsync(Data, lines.Split(' '));

        await AssertRefusedAsync(Data, options, code);
    }

    [Theory]
    [InlineData("--min-move 0", "--min-move")]
    [InlineData("--min-move large", "--min-move")]
    [InlineData("--flight-start yesterday", "--flight-start")]
    [InlineData("--venue pool", "--venue")]
    [InlineData(Recovery, "UNREADABLE_FILE")]
    [InlineData(Recovery + " " + Flight, "--flight-start")]
    [InlineData(Recovery + " --model gbm", "--model")]
    [InlineData(Recovery + " --name a --name b", "--name")]
    [InlineData(Recovery + " --out -", "--venue")]
    [InlineData(Flight + " --out -", "--out")]
    public Task Invalid_arguments_give_one_message(string options, string subject) =>
        AssertRefusedAsync(Data, options, subject);

    [Fact]
    public async Task An_aggregator_gets_the_half_life_and_its_interval()
    {
        WritePrices(SimulatePrices(30, 0.7, 900, volatility: 0.3));

        var fit = await CalibrateAsync(Data, $"{Recovery} --venue venue --aggregator --out -");

        Assert.Matches(@"venue\.refillHalfLife: \[\d+s, \d+s\]", fit.Expect(ExitCode.Ok).OutLines[^1]);
    }

    [Fact]
    public async Task Flight_compares_hourly_medians_within_its_two_windows()
    {
        WriteDepths(-200, 200, hour => hour switch { < -72 or >= 48 => 1, < 0 => 1000, 47 => 200, _ => 600 });

        var json = await EstimateAsync(Data, Flight);

        Assert.Equal(0.2, (double)json["minimum"]!, 1e-12);
        Assert.Equal(0.6, (double)json["median"]!, 1e-12);
        Assert.Empty(json["warnings"]!.AsArray());
    }

    [Theory]
    [InlineData(-35, 48, 1, "TOO_LITTLE_DATA")]
    [InlineData(-72, 23, 1, "TOO_LITTLE_DATA")]
    [InlineData(-72, 48, 0, "NO_DEPTH")]
    public async Task Flight_needs_depth_on_both_sides_of_the_start(int firstHour, int endHour, int depth, string code)
    {
        WriteDepths(firstHour, endHour, _ => depth);

        await AssertRefusedAsync(Data, Flight, code);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("--name token", "token.lastingShare")]
    [InlineData("--venue pool", "pool.refillTime")]
    public async Task An_included_recovery_raises_bad_debt_and_declares_its_interval(string names, string parameter)
    {
        WritePrices(SimulatePrices(30, 0.7, 900, volatility: 0.3));
        var fit = await CalibrateAsync(Data, $"{Recovery} {names}", "--out", _folder["recovery.yaml"]);
        fit.Expect(ExitCode.Ok);

        var report = await RunCampaignAsync("include: [recovery.yaml]");
        var campaign = CampaignLoader.Load(_folder["campaign.yaml"], BuiltInComponents.Catalog);

        Assert.InRange(GetLoss(report), 1.01 * GetLoss(await RunCampaignAsync("")) + 1, double.MaxValue);
        Assert.Contains(campaign.Assumptions, assumption => assumption.Name == parameter);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_printed_flight_raises_bad_debt()
    {
        WriteDepths(-72, 48, hour => hour < 0 ? 1000 : 100);
        var shock = (await CalibrateAsync(Data, Flight)).Expect(ExitCode.Ok).OutLines[^1];

        // A pool that refills in one block absorbs these sales at either depth.
        var calm = await RunCampaignAsync("", "--set", "pool.refillTime=20m");
        var report = await RunCampaignAsync($"    {shock}", "--set", "pool.refillTime=20m");

        Assert.InRange(GetLoss(report), 1.01 * GetLoss(calm) + 1, double.MaxValue);
    }

    // The expected values on real data are from an independent implementation in Python.
    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData("pool-wbtc-2021-2023", 0.01, 25, 0.44, 41.0)]
    [InlineData("pool-small-tokens-2021-01", 0.02, 221, 0.56, 664.0)]
    [InlineData("pool-small-tokens-2021-01", 0.04, 90, 0.42, 362.0)]
    [InlineData("pool-nfd-2021", 0.05, 146, 0.91, null)]
    [InlineData("pool-seth2-2021", 0.001, 30, 1, null)]
    public async Task Real_pools_have_the_reference_recovery(
        string name, double minMove, int events, double lasting, double? halfLife)
    {
        var json = await EstimateAsync(FindRealData(name), $"--min-move {minMove}");

        Assert.Equal(events, (double)json["events"]!, 0.02 * events);
        Assert.Equal(lasting, (double)json["lastingShare"]!["value"]!, 0.03);
        Assert.Equal(halfLife ?? 0, (double?)json["halfLife"]?["value"] ?? 0, 0.2 * (halfLife ?? 0));
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task One_day_of_a_deep_pool_has_too_few_events() =>
        await AssertRefusedAsync(FindRealData("pool-eth-2023-11-10"), "--min-move 0.001", "has 5;");

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData("depth-weth-wbtc-2021", "2021-05-19", 0.36, 0.69, 0)]
    [InlineData("depth-eth-polygon-2023-08", "2023-08-17", 0.21, 0.41, 1)]
    public async Task Real_pools_have_the_reference_flight(
        string name, string start, double minimum, double median, int warnings)
    {
        var json = await EstimateAsync(FindRealData(name), $"--flight-start {start}");

        Assert.Equal(minimum, (double)json["minimum"]!, 0.02);
        Assert.Equal(median, (double)json["median"]!, 0.02);
        Assert.Equal(warnings, json["warnings"]!.AsArray().Count);
    }

    private static string FindRealData(string name)
    {
        var folder = Environment.GetEnvironmentVariable("SCENARIOGRID_DATA");
        Skip.If(string.IsNullOrEmpty(folder), "SCENARIOGRID_DATA does not name a folder with liquidity");
        return Path.Combine(folder, "liquidity", name + ".csv");
    }

    /// <summary>Returns a random walk with a move of 3 % every two hours, of which a part decays.</summary>
    private static List<PoolObservation> SimulatePrices(int moves, double lasting, double halfLife, double volatility)
    {
        const int BlockSeconds = 12;
        const int BlocksPerMove = 600;
        var random = new Random(1);
        var stdDev = volatility * Math.Sqrt(BlockSeconds / (365.0 * TimeSpan.SecondsPerDay));
        var permanent = 0.0;
        var temporary = 0.0;
        List<PoolObservation> prices = [];
        for (var block = 0; block < moves * BlocksPerMove; block++)
        {
            var move = block % BlocksPerMove == 100 ? 0.03 * (2 * random.Next(2) - 1) : 0;
            permanent += lasting * move + stdDev * Gaussian.Inverse(random.NextDouble());
            temporary = temporary * Math.Pow(2, -BlockSeconds / halfLife) + (1 - lasting) * move;
            prices.Add(new PoolObservation(Start + block * BlockSeconds, Math.Exp(permanent + temporary)));
        }

        return prices;
    }

    private static Task<CliResult> CalibrateAsync(string file, string options, params string[] more) =>
        ConsoleRun.RunAsync(["calibrate", file, .. options.Split(' '), .. more]);

    private static async Task<JsonNode> EstimateAsync(string file, string options) =>
        JsonNode.Parse((await CalibrateAsync(file, options, "--json")).Expect(ExitCode.Ok).Out)!;

    private static async Task AssertRefusedAsync(string file, string options, string expected)
    {
        var result = (await CalibrateAsync(file, options)).Expect(ExitCode.Usage);
        Assert.Contains(expected, Assert.Single(result.ErrorMessages), StringComparison.Ordinal);
        Assert.Empty(result.Out);
    }

    private static double GetLoss(JsonNode report) => (double)report["cells"]![0]!["objectives"]![0]!["value"]!;

    private void WritePrices(List<PoolObservation> prices) =>
        File.WriteAllLines(Data, prices.Select(row => $"{row.Time},{row.Value}").Prepend("time,price"));

    /// <summary>Writes three rows per hour, of which one is an outlier.</summary>
    private void WriteDepths(int firstHour, int endHour, Func<int, int> getDepth)
    {
        List<string> lines = ["time,depth"];
        for (var hour = firstHour; hour < endHour; hour++)
        {
            var time = Start + 3600 * hour;
            lines.AddRange([$"{time},{getDepth(hour)}", $"{time + 60},0", $"{time + 3599},{getDepth(hour)}"]);
        }

        File.WriteAllLines(Data, lines);
    }

    private async Task<JsonNode> RunCampaignAsync(string lastLine, params string[] options)
    {
        var campaign = _folder["campaign.yaml"];
        await File.WriteAllTextAsync(campaign, $$"""
            version: 1
            campaign: liquidity
            paths: 16
            objectives: {loss: minimise lending.badDebt.mean}
            limits: [lending.badDebt.mean < 100M USD]
            scenario:
              horizon: 4h
              tick: 3m
              stressTick: 3m
              instances:
                token: {kind: gbm-market, spot: 1 USD}
                pool: {kind: constant-product-venue, market: token, liquidity: 20M USD}
                feed: {kind: push-feed, market: token}
                lending: {kind: cdp-lending, oracle: feed, router: pool, debt: 20M USD}
              stress:
                - {at: 1h, shock: price-jump, market: token, size: -40 %, fall: 2h, recovery: 0s}
            {{lastLine}}
            """);
        var run = await ConsoleRun.RunAsync(["run", campaign, "--runs", _folder["runs"], "-o", "json", .. options]);
        return JsonNode.Parse(run.Expect(ExitCode.Ok).Out)!;
    }
}
