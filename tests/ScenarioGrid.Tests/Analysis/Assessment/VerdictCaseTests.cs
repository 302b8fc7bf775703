using ScenarioGrid.Analysis;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Assessment;

/// <summary>Campaigns that invite a false pass, and sound controls. Each file explains its expected result.</summary>
[Trait("Length", "Long")]
public class VerdictCaseTests
{
    [Theory]
    [InlineData("base-case-only", StatusReason.Breach)]
    [InlineData("control-clear-failure", StatusReason.Breach)]
    [InlineData("control-safe-lender", StatusReason.Checked)]
    [InlineData("control-safe-mean", StatusReason.Checked)]
    [InlineData("draft", StatusReason.Draft)]
    [InlineData("harmless-uncertainty", StatusReason.Breach)]
    [InlineData("horizon-ends-during-crash", StatusReason.HiddenLoss)]
    [InlineData("listed-assumption-fails", StatusReason.Condition)]
    [InlineData("maximum-of-eight-paths", StatusReason.Inconclusive)]
    [InlineData("mean-of-unseen-theft", StatusReason.Inconclusive)]
    [InlineData("shortfall-of-few-losses", StatusReason.Inconclusive)]
    [InlineData("two-assumptions-together", StatusReason.Condition)]
    public async Task A_campaign_passes_only_if_it_is_safe(string name, StatusReason expected)
    {
        var result = await CampaignRunner.RunAsync(TestCampaigns.Parse(TestCampaigns.ReadCase($"verdict/{name}")));

        Assert.Equal(expected, result.Assessment.Reason);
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

        Assert.Equal(StatusReason.Condition, (await CampaignRunner.RunAsync(campaign)).Assessment.Reason);
    }
}
