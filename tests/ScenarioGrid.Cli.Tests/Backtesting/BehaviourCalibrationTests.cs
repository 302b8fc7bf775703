using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Models;
using static ScenarioGrid.Cli.Tests.Backtesting.EventCommands;

namespace ScenarioGrid.Cli.Tests.Backtesting;

/// <summary>The fit of borrower behaviour to generated events, and the checks of event folders.</summary>
[Collection(SmallRun.Collection)]
[Trait("Run", "Nightly")]
public sealed class BehaviourCalibrationTests : IDisposable
{
    private static readonly double[] Prices = [1300, 1200, 1000, 900, 800];

    /// <summary>Only the first vault is rescued. The second borrows more, and the third is not at risk.</summary>
    private static readonly GeneratedEvent First = new(0, Prices, [(3e6, 1100), (1e6, 1250), (5e6, 950)])
    {
        Liquidations = [(2, 1e6)],
        Actions = ["1,-500,-600000", "1,0,-100000", "1,100,0", "2,10,5000", "3,-100,-90000"],
    };

    private static readonly GeneratedEvent Second = new(10, Prices, [(6e6, 1100)]) { Actions = ["1,-100,-200000"] };

    private readonly TempFolder _temp = new();

    public void Dispose() => _temp.Dispose();

    [Fact]
    public async Task The_shares_and_their_standard_errors_follow_the_ratio_estimator()
    {
        var json = await RunJsonAsync(
            "calibrate", First.Write(_temp.Path), Second.Write(_temp.Path), "--oracle-delay", "1h");

        // The residuals of the two events are 0.6M and -0.6M USD of 10M, and 0.04M and -0.04M USD of 1M.
        Assert.Equal([4e6, 6e6], json.Column("debtAtRisk"));
        Assert.Equal(0.9, json.Number("responsiveShare.value"), 1e-9);
        Assert.Equal(0.12, json.Number("responsiveShare.standardError"), 1e-9);
        Assert.Equal(0.8, json.Number("saleShare.value"), 1e-9);
        Assert.Equal(0.08, json.Number("saleShare.standardError"), 1e-9);
    }

    [Fact]
    public async Task Without_an_oracle_delay_a_later_price_puts_more_debt_at_risk()
    {
        var json = await RunJsonAsync("calibrate", First.Write(_temp.Path));

        Assert.Equal([9e6], json.Column("debtAtRisk"));
    }

    [Fact]
    public async Task Debt_that_a_partial_liquidation_leaves_does_not_count_as_rescued()
    {
        // The health factor falls to 0.98. It is 1.09 after half of the debt is closed.
        var passive = new GeneratedEvent(0, [1100, 980, 980, 980], [(2e6, 1000)]) { Liquidations = [(1, 1e6)] };
        var folder = passive.Write(_temp.Path);

        var withFactor = await RunJsonAsync("calibrate", folder, "--close-factor", "50%");
        var without = await ConsoleRun.RunAsync("calibrate", folder);

        Assert.Equal(0, withFactor.Number("responsiveShare.value"), 1e-9);
        Assert.Contains("PARTIAL_LIQUIDATIONS", without.Expect(ExitCode.Ok).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Partial_liquidations_end_when_the_collateral_is_gone()
    {
        var crash = new GeneratedEvent(0, [1100, 500, 500, 500], [(2e6, 1000)]);

        var json = await RunJsonAsync("calibrate", crash.Write(_temp.Path), "--close-factor", "0.5");

        Assert.Equal(1.3e6 / 1.13, json.Column("debtAtRisk")[0], 0.01);
    }

    [Theory]
    [InlineData(2, 2e7, "EVENT_TOTAL")]
    [InlineData(77, 1e6, "EVENT_ACCOUNTS")]
    public async Task Liquidations_that_do_not_match_the_book_cause_a_warning(int account, double debt, string code)
    {
        var folder = (First with { Liquidations = [(account, debt)] }).Write(_temp.Path);

        var result = await ConsoleRun.RunAsync("calibrate", folder);

        Assert.Contains(code, result.Expect(ExitCode.Ok).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_in_two_formats_is_rejected()
    {
        var folder = First.Write(_temp.Path);
        await File.WriteAllTextAsync(Path.Combine(folder, "liquidations.parquet"), "");

        var result = await ConsoleRun.RunAsync("calibrate", folder);

        Assert.Contains("EVENT_FOLDER", result.Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_output_does_not_replace_a_campaign()
    {
        File.Copy(Example, _temp["campaign.yaml"]);

        var result = await ConsoleRun.RunAsync("calibrate", First.Write(_temp.Path), "--out", _temp["campaign.yaml"]);

        result.Expect(ExitCode.Usage);
        Assert.Equal(await File.ReadAllTextAsync(Example), await File.ReadAllTextAsync(_temp["campaign.yaml"]));
    }

    [Fact]
    public async Task A_campaign_can_include_the_fitted_behaviour()
    {
        First.Write(_temp["events"]);
        Second.Write(_temp["events"]);
        await RunJsonAsync("calibrate", _temp["events"], "--oracle-delay", "1h", "--out", _temp["behaviour.yaml"]);
        var example = await File.ReadAllTextAsync(Example);
        var withoutBehaviour = example[..example.IndexOf("      policy:", StringComparison.Ordinal)];
        await File.WriteAllTextAsync(_temp["campaign.yaml"], $"{withoutBehaviour}include: [behaviour.yaml]\n");

        var campaign = await CampaignArguments.ReadAsync(_temp["campaign.yaml"], BuiltInComponents.Catalog);

        var lender = campaign.Instances.Single(instance => instance.Name == "vaults");
        Assert.Equal(0.9, lender.Values[lender.Kind.IndexOf("responsiveShare")], 1e-12);
        Assert.Equal(0.8, lender.Values[lender.Kind.IndexOf("saleShare")], 1e-12);
    }

    [Theory]
    [InlineData("liquidations.csv", "01T02", "02T02", "liquidations.csv:2:1", "OUTSIDE_EVENT")]
    [InlineData("liquidations.csv", "2022-01-01T02:00:00Z", "noon", "liquidations.csv:2:1", "TIME_FORMAT")]
    [InlineData("liquidations.csv", ",1000000", ",-1000000", "liquidations.csv:2:4", "NEGATIVE_VALUE")]
    [InlineData("liquidations.csv", ",1000000", ",1e24", "liquidations.csv:2:4", "BASE_UNITS")]
    [InlineData("liquidations.csv", ",debt", ",amount", "liquidations.csv:1:1", "MISSING_COLUMN")]
    [InlineData("actions.csv", "-100000", "much", "actions.csv:3:4", "NOT_A_NUMBER")]
    [InlineData("actions.csv", "1,100,0", "1,1e20,0", "actions.csv:4:3", "BASE_UNITS")]
    [InlineData("positions.csv", "3,DAI", "3,DIA", "positions.csv:7:2", "UNKNOWN_ASSET")]
    [InlineData("prices.csv", ",1200\n", ",-1\n", "prices.csv", "SERIES")]
    public async Task A_bad_cell_gives_one_error_with_its_place(
        string file, string valid, string invalid, string place, string code)
    {
        var folder = First.Write(_temp.Path);
        var path = Path.Combine(folder, file);
        var text = (await File.ReadAllTextAsync(path)).ReplaceLineEndings("\n");
        await File.WriteAllTextAsync(path, text.Replace(valid, invalid, StringComparison.Ordinal));

        var result = (await ConsoleRun.RunAsync("calibrate", folder)).Expect(ExitCode.Usage);

        var error = Assert.Single(result.ErrorLines, line => line.Contains(folder, StringComparison.Ordinal));
        Assert.Contains(place, error, StringComparison.Ordinal);
        Assert.Contains(code, error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_missing_file_of_liquidations_does_not_mean_that_there_were_none()
    {
        var folder = First.Write(_temp.Path);
        File.Delete(Path.Combine(folder, "liquidations.csv"));

        var result = await ConsoleRun.RunAsync("calibrate", folder);

        Assert.Contains("MISSING_FILE", result.Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_event_cannot_count_twice()
    {
        var result = await ConsoleRun.RunAsync("calibrate", First.Write(_temp.Path), _temp.Path);

        Assert.Contains("DUPLICATE_EVENT", result.Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
    }
}
