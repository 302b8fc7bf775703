using ScenarioGrid.Analysis;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests;

/// <summary>Tests of real decisions on the safeguards of bridges and rollups, in <c>tests/cases/decisions</c>.
/// </summary>
[Trait("Length", "Long")]
public class SafeguardDecisionTests
{
    [Theory]
    [InlineData("10M USD/d", "2h", RunStatus.Pass)]
    [InlineData("10M USD/d", "20h", RunStatus.Pass)]
    [InlineData("30M USD/d", "20h", RunStatus.Fail)]
    public async Task Flow_cancelling_passes_unless_a_thief_gains_too_much_inflow(
        string flow, string responseTime, RunStatus expected)
    {
        // In 20 hours, a thief takes the daily limit of 5M USD and 8M or 25M of inflow. The limit is 15M.
        string[] overrides =
        [
            $"bridge.inflow={flow}", $"bridge.outflow={flow}", $"bridge.responseTime={responseTime}",
            "bridge.detectionTime=10m",
        ];

        Assert.Equal(expected, await AssessAsync("flow-cancelling", overrides));
    }

    [Theory]
    [Trait("Run", "Nightly")]
    [InlineData("provers", "100M USD", RunStatus.Pass)]
    [InlineData("provers", "10k USD", RunStatus.Pass)]
    [InlineData("none", "10k USD", RunStatus.Fail)]
    public async Task One_day_withdrawals_need_the_prover_if_a_day_of_censorship_is_cheap(
        string prover, string defenderBudget, RunStatus expected)
    {
        // To outbid 10k USD in the 7,200 blocks of a day costs 72M, and the attacker has 500M.
        string[] overrides = [$"rollup.prover={prover}", $"false-claim.defenderBudget={defenderBudget}"];

        Assert.Equal(expected, await AssessAsync("one-day-withdrawals", overrides));
    }

    private static async Task<RunStatus> AssessAsync(string name, string[] overrides)
    {
        var file = Path.Combine(Corpus.Root, "tests", "cases", "decisions", name + ".yaml");
        var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog, overrides);
        var result = await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1 });
        return result.Assessment.Status;
    }
}
