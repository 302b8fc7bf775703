using System.Text.Json;
using static ScenarioGrid.Cli.Tests.Backtesting.EventCommands;

namespace ScenarioGrid.Cli.Tests.Backtesting;

/// <summary>Replays of real events whose bad debt is recorded. See docs/validation.md.</summary>
[Collection(SmallRun.Collection)]
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class EpisodeTests
{
    private const string LendingCascade = "aave-crv-short-2022-11";

    [SkippableFact]
    public async Task Every_loss_is_within_a_factor_of_three_with_at_most_one_false_alarm()
    {
        var json = await ReplayAsync(FindEvents("episodes"));

        var events = json.GetProperty("events").EnumerateArray().ToDictionary(item => $"{item.GetProperty("event")}");
        AssertHit(events[LendingCascade], "peak");
        AssertHit(events["hyperliquid-eth-2025-03"], "final");
        AssertHit(events["blizz-luna-2022-05"], "final");
        AssertHit(events["morpho-sdeusd-2025-11"], "final");
        Assert.Equal((4, 4), (json.Number("peak.lossHits"), json.Number("peak.cleanEvents")));
        Assert.True(json.Number("peak.falseAlarms") <= 1, json.ToString());
        Assert.All(events.Values, item => Assert.Equal(
            ["history", "exAnte", "sources"], item.GetProperty("notApplied").Deserialize<string[]>()!));
    }

    [SkippableTheory]
    [InlineData(LendingCascade, "peak", "crv-venue.depthScale=0.3333")]
    [InlineData(LendingCascade, "peak", "crv-venue.depthScale=3")]
    [InlineData("hyperliquid-eth-2025-03", "final", "eth-venue.depthScale=0.3333")]
    [InlineData("hyperliquid-eth-2025-03", "final", "eth-venue.depthScale=3")]
    public async Task A_cascade_is_within_a_factor_of_three_at_other_depths(string name, string forecast, string depth)
    {
        var json = await ReplayAsync(Path.Combine(FindEvents("episodes"), name), "--set", depth);

        AssertHit(json.GetProperty("events")[0], forecast);
    }

    private static void AssertHit(JsonElement item, string forecast) => Assert.True(
        item.Number($"{forecast}.value") / item.Number("actual") is >= 1.0 / 3 and <= 3, item.ToString());

    private static async Task<JsonElement> ReplayAsync(params string[] arguments)
    {
        using var runs = new TempFolder();
        var json = await RunJsonAsync(["backtest", .. arguments, "--paths", "32", "--runs", runs.Path]);
        return json.GetProperty("badDebt");
    }
}
