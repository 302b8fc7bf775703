using ScenarioGrid.Cli.Output;
using static ScenarioGrid.Cli.Tests.Backtesting.EventCommands;

namespace ScenarioGrid.Cli.Tests.Backtesting;

/// <summary>The example campaign against 14 falls of ETH in Maker's ETH-B vaults. See docs/validation.md.</summary>
[Collection(SmallRun.Collection)]
[Trait("Run", "Nightly")]
public sealed class MakerBacktestTests
{
    /// <summary>The debt that passive borrowers lose in each event, from an independent computation.</summary>
    private static readonly double[] PassiveTotals =
    [
        9_476_926, 9_298_696, 4_642_083, 12_241_038, 7_370_292, 15_718_765, 27_626_216, 1_373_838, 401_199,
        11_464_217, 16_488_315, 41_683_483, 29_159_358, 18_521_362,
    ];

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task The_calibrated_campaign_meets_its_targets()
    {
        var events = FindEvents("maker-ethb");
        using var runs = new TempFolder();

        var json = await RunJsonAsync("backtest", Example, events, "--paths", "1024", "--runs", runs.Path);

        AssertPassiveTotals(json.Column("passive"));
        foreach (var scores in new[] { json, json.GetProperty("leaveOneOut") })
        {
            Assert.InRange(scores.Number("coverage"), 12, 14);
            Assert.InRange(scores.Number("ratio"), 0.5, 2);
        }

        Assert.InRange(json.Number("crps"), 0, 1.1e6);
        Assert.InRange(json.Number("leaveOneOut.crps"), json.Number("crps"), json.Number("baselineCrps"));
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task The_example_has_the_behaviour_that_calibrate_writes()
    {
        string[] command = ["calibrate", FindEvents("maker-ethb"), "--oracle-delay", "1h"];

        var yaml = (await ConsoleRun.RunAsync([.. command, "--out", "-"])).Expect(ExitCode.Ok);

        AssertPassiveTotals((await RunJsonAsync(command)).Column("debtAtRisk"));
        var settings = yaml.OutLines.Skip(Array.IndexOf(yaml.OutLines, "      policy: sell"));
        Assert.Equal(5, settings.Intersect(await File.ReadAllLinesAsync(Example)).Count());
    }

    private static void AssertPassiveTotals(double[] actual) =>
        Assert.Equal(PassiveTotals, actual, (expected, found) => Math.Abs(found - expected) <= 1);
}
