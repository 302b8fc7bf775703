using System.Globalization;
using ScenarioGrid.Analysis;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Analysis.Deciding;

/// <summary>A sweep finds a pass if one of its configurations has one.</summary>
public sealed class MissedPassTests
{
    public static TheoryData<int> Seeds { get; } = [.. Enumerable.Range(1, 20)];

    [Theory]
    [InlineData("[5M USD, 10M USD, 20M USD, 40M USD]", true)]
    [InlineData("[20M USD]", true)]
    [InlineData("[5M USD, 10M USD, 40M USD]", false)]
    public async Task An_undecided_configuration_replaces_a_conditional_choice(string capacities, bool passes)
    {
        var run = await RunAsync($"sweep={{bridge.bucketCapacity: {capacities}}}");

        Assert.Equal(passes, run.Assessment.Status == RunStatus.Pass);
        Assert.Equal(passes ? 20e6 : 10e6, run.Frontier.Recommendation!.Cell.Settings[0]);
    }

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [MemberData(nameof(Seeds))]
    public async Task A_generated_sweep_passes_if_a_configuration_clearly_passes_alone(int seed)
    {
        var random = new Random(seed);
        string Draw(int from, int to) => random.Next(from, to).ToString(CultureInfo.InvariantCulture);
        string[] capacities = [.. new[] { 4, 8, 12, 16, 20, 30 }.Select(from => $"{Draw(from, from + 4)}M USD")];
        string[] responses = [$"{Draw(5, 12)}m", $"{Draw(20, 60)}m"];
        string[] common =
        [
            $"seed={seed}", $"assumptions={{bridge.bucketRate: [{Draw(10, 25)}00 USD/s]}}",
            $"limits=[bridge.stolen.p95 in theft < {Draw(28, 38)}M USD, "
            + $"bridge.delayMax.p95 in busy-day < {Draw(30, 60)}m, bridge.annualLoss < 5M USD]",
        ];
        Task<CampaignResult> SweepAsync(string capacity, string response) =>
            RunAsync([.. common, $"sweep={{bridge.bucketCapacity: [{capacity}], bridge.responseTime: [{response}]}}"]);

        var swept = await SweepAsync(string.Join(", ", capacities), string.Join(", ", responses));

        var others = swept.Assessment.Status == RunStatus.Pass ? [] : capacities;
        foreach (var capacity in others)
        {
            foreach (var response in responses)
            {
                var alone = await SweepAsync(capacity, response);
                var isClear = alone.Assessment.Status == RunStatus.Pass && alone.Frontier.Cells[0].Margin > 0.05;
                Assert.False(isClear, $"The sweep misses {capacity} and {response}.");
            }
        }

        Assert.Equal(12, swept.Assessment.Grid!.Done);
    }

    private static Task<CampaignResult> RunAsync(params string[] overrides)
    {
        var file = Path.Combine(Corpus.Root, "tests", "cases", "pass-among-the-undecided.yaml");
        return CampaignRunner.RunAsync(
            CampaignLoader.Load(file, BuiltInComponents.Catalog, overrides), new CampaignRunOptions { Workers = 1 });
    }
}
