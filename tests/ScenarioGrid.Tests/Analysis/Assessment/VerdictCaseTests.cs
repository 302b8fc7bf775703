using ScenarioGrid.Analysis;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Assessment;

/// <summary>Campaigns that invite a false pass, and sound controls. Each file explains its expected result.</summary>
[Trait("Length", "Long")]
public class VerdictCaseTests
{
    [Theory]
    [InlineData("base-case-only", RunStatus.Fail)]
    [InlineData("control-clear-failure", RunStatus.Fail)]
    [InlineData("control-safe-lender", RunStatus.Pass)]
    [InlineData("control-safe-mean", RunStatus.Pass)]
    [InlineData("draft", RunStatus.Conditional)]
    [InlineData("harmless-uncertainty", RunStatus.Fail)]
    [InlineData("horizon-ends-during-crash", RunStatus.NotTested)]
    [InlineData("listed-assumption-fails", RunStatus.Conditional)]
    [InlineData("maximum-of-eight-paths", RunStatus.Undecided)]
    [InlineData("mean-of-unseen-theft", RunStatus.Undecided)]
    [InlineData("shortfall-of-few-losses", RunStatus.Undecided)]
    [InlineData("two-assumptions-together", RunStatus.Conditional)]
    public async Task A_campaign_passes_only_if_it_is_safe(string name, RunStatus expected)
    {
        var result = await CampaignRunner.RunAsync(TestCampaigns.Parse(TestCampaigns.ReadCase($"verdict/{name}")));

        Assert.Equal(expected, result.Assessment.Status);
    }

    [Theory]
    [InlineData("horizon: 4h", "horizon: 1h")]
    [InlineData("seed: 1", "sweep: {crash.size: [-5 %, -35 %]}")]
    [InlineData("seed: 1", "uncertainties: {crash.size: [-5 %], eth.volatility: [40 %/yr]}")]
    [InlineData("seed: 1", "uncertainties: {pool.refillTime: [61s]}")]
    public async Task A_short_horizon_or_a_milder_case_does_not_clear_a_condition(string line, string replacement)
    {
        var text = TestCampaigns.ReadCase("verdict/listed-assumption-fails");
        var campaign = TestCampaigns.Parse(text.Replace(line, replacement, StringComparison.Ordinal));

        Assert.Equal(RunStatus.Conditional, (await CampaignRunner.RunAsync(campaign)).Assessment.Status);
    }
}
