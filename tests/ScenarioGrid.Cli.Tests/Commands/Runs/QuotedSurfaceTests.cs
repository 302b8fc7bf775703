using System.Globalization;
using ScenarioGrid.Cli.Output;
using static ScenarioGrid.Cli.Tests.Backtesting.EventCommands;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

/// <summary>Tests that a surface which is fitted to quotes responds only to falls and shocks.</summary>
[Collection(SmallRun.Collection)]
public sealed class QuotedSurfaceTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public QuotedSurfaceTests() => Copy(Repository.Path("tests", "cases", "options", "surface"));

    public void Dispose() => _folder.Dispose();

    /// <summary>
    /// The quotes start at 48.5 %. In 2021 to 2025, the highest value of Deribit's index DVOL within 41 hours was 2 %
    /// above its start in the median, and 13 % above it on one day in twenty.
    /// </summary>
    [Theory]
    [InlineData("calibrated-market.yaml")]
    [InlineData("constant-market.yaml")]
    public async Task Ordinary_days_hardly_move_the_volatility_of_a_month(string campaign)
    {
        var figures = await RunAsync(campaign, ExitCode.Ok);

        Assert.InRange(figures("surface.monthVolatility.p50"), 0.46, 0.52);
        Assert.InRange(figures("surface.monthVolatility.p95"), 0.47, 0.6);
    }

    /// <summary>
    /// The straddles are worth 1.11M USD, and the equity is 1M USD. Two days of time decay cost 4 % of it. Half the
    /// volatility for an expected 15 days lowers that of 28 days by 19 %, and the loss is then about 0.19M USD.
    /// </summary>
    [Theory]
    [InlineData("long-options-calm.yaml", 0.17, 0.23, ExitCode.LimitViolated)]
    [InlineData("long-options-unchanged.yaml", 0, 0.05, ExitCode.Ok)]
    public async Task Long_options_lose_more_than_their_time_decay_only_if_volatility_falls(
        string campaign, double min, double max, int exitCode)
    {
        var figures = await RunAsync(campaign, exitCode);

        Assert.InRange(figures("desk.lost.p50"), min, max);
    }

    /// <summary>ETH fell by 6.5 % in the first two days, and by 0.2 % in the others.</summary>
    [SkippableTheory]
    [InlineData("eth-2026-03-06", "2083.81 USD", 0.748)]
    [InlineData("eth-2026-03-10", "2026.8 USD", 0.724)]
    public async Task A_replay_of_hourly_bars_peaks_within_five_points_of_the_real_volatility(
        string days, string spot, double realPeak)
    {
        Copy(Path.Combine(FindEvents("history"), days));

        var figures = await RunAsync("real-bars.yaml", ExitCode.Ok, "--set", $"token.spot={spot}");

        Assert.Equal(realPeak, figures("surface.monthVolatility.mean"), 0.05);
    }

    private async Task<Func<string, double>> RunAsync(string campaign, int exitCode, params string[] settings)
    {
        string[] options = ["--workers", "1", "--runs", _folder["runs"], "-o", "csv", .. settings];
        var lines = (await ConsoleRun.RunAsync(["run", _folder[campaign], .. options])).Expect(exitCode).OutLines;
        var statistics = lines[0].Split(',').Select(heading => heading.Split(" [")[0]).ToList();
        var values = lines[1].Split(',');
        return statistic => double.Parse(values[statistics.IndexOf(statistic)], CultureInfo.InvariantCulture);
    }

    private void Copy(string folder)
    {
        foreach (var file in Directory.GetFiles(folder))
        {
            File.WriteAllBytes(_folder[Path.GetFileName(file)], File.ReadAllBytes(file));
        }
    }
}
