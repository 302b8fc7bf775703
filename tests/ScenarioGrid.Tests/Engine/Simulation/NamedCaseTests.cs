using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Tests of a bridge that faces a rush in one named case, and a theft in another.</summary>
public class NamedCaseTests
{
    private const string Cases = "  cases:\n    busy-day: [rush]\n    theft: [keys]\n";
    private const string Wait = "bridge.delayMax.p75 in busy-day < 8h";

    private static readonly string Text =
        TestCampaigns.ReadCase("gate/controls/theft-and-busy-day").ReplaceLineEndings("\n");

    private static readonly string WithoutCases = Text[..Text.IndexOf(Cases, StringComparison.Ordinal)];

    [Theory]
    [InlineData(0, "keys")]
    [InlineData(1, "rush")]
    public void A_case_has_the_bits_of_a_campaign_without_the_other_stresses(int namedCase, string other)
    {
        var campaign = TestCampaigns.Parse(Text);
        var alone = TestCampaigns.Parse(WithoutCases.Replace($"name: {other},", $"name: {other}, enabled: false,"));

        var values = PathTrace.ComputeValues(new ScenarioPlan(campaign), cell: 0);
        var expected = PathTrace.ComputeValues(new ScenarioPlan(alone), cell: 0);

        Assert.Equal(expected, alone.Measures.Select(m => values[campaign.IndexInCase(m.Name, namedCase)]));
    }

    [Theory]
    [InlineData("bridge.delayMax", "bridge-copy.delayMax")]
    [InlineData("bridge.stolen@theft", "bridge.stolen")]
    public void Cases_give_the_estimates_of_a_copy_within_sampling_error(string inCase, string withCopy)
    {
        var copied = WithoutCases.Replace("bridge: {", "bridge: {}\n    bridge-copy: {}\n    bridge*: {")
            .Replace("bridge: bridge,", "bridge: bridge-copy,");

        var actual = GetEstimate(Text, inCase, "p50");
        var expected = GetEstimate(copied, withCopy, "p50");

        Assert.True(actual.Value > 0 && actual.Low <= expected.High && expected.Low <= actual.High, $"{actual}");
    }

    [Fact]
    public void The_last_request_of_a_rush_waits_for_what_the_bucket_and_its_refill_do_not_cover()
    {
        // Users request 20M USD in four hours. The bucket pays 12M and the refill 4M, and 4M take another four hours.
        // The confirmations add up to half an hour.
        Assert.InRange(GetEstimate(Text, "bridge.delayMax", "p50").Value / 3600, 3.9, 4.5);
    }

    [Fact]
    public void A_cost_adds_terms_of_different_cases()
    {
        var text = Text + "costs: {both: 5 % * bridge.stolen in theft + 1 % * bridge.queue in busy-day}";

        var expected = 0.05 * GetEstimate(text, "bridge.stolen@theft").Value
            + 0.01 * GetEstimate(text, "bridge.queue").Value;

        Assert.Equal(expected, GetEstimate(text, "totalCost").Value, tolerance: 1e-3);
    }

    [Fact]
    public void A_limit_on_a_sum_without_a_case_stands_for_one_limit_per_case()
    {
        var campaign = TestCampaigns.Parse(
            Text + "  - both.p50 < 1M USD\nmeasures: {both: bridge.stolen + bridge.queue}");

        var limits = campaign.Limits.TakeLast(2).ToList();

        Assert.Equal(["both.p50 in busy-day < 1M USD", "both.p50 in theft < 1M USD"], limits.Select(l => l.Text));
        Assert.Equal([0, 1], limits.SelectMany(limit => campaign.GetCases(limit.Measure)));
    }

    [Fact]
    public void Results_do_not_depend_on_the_block_size()
    {
        var campaign = TestCampaigns.Parse(Text + "uncertainties: {rush.multiple: [130], keys.at: [2h]}");
        var small = new ScenarioPlan(campaign, blockPaths: 24);

        Assert.Equal(
            CellResult.Hash(CellRunner.Run(new ScenarioPlan(campaign))), CellResult.Hash(CellRunner.Run(small)));
    }

    [Fact]
    public void A_case_may_list_an_entry_that_is_disabled() => Assert.Equal(
        0, GetEstimate(Text.Replace("name: keys,", "name: keys, enabled: false,"), "bridge.stolen@theft", "p50").Value);

    [Theory]
    [InlineData("[keys]", "[key]", "UNKNOWN_REF")]
    [InlineData("theft: [keys]", "theft: [keys]\n    Theft: []", "DUPLICATE_NAME")]
    [InlineData(Wait, "bridge.delayMax.p75 < 8h in busy-day", "EXPRESSION")]
    [InlineData(Wait, "bridge.quorumLoss in theft < 20M USD", "NO_EFFECT")]
    [InlineData("limits:", "costs: {loss: 5 % * bridge.stolen}\nlimits:", "SEVERAL")]
    [InlineData("limits:", "objectives: {loss: minimise bridge.stolen.mean}\nlimits:", "SEVERAL")]
    [InlineData("limits:", "measures: {loss: bridge.stolen in theft}\nlimits:", "EXPRESSION")]
    public void A_mistake_gets_one_error(string right, string wrong, string code)
    {
        var error = Assert.Throws<CampaignException>(
            () => CampaignLoader.Parse(Text.Replace(right, wrong), BuiltInComponents.Catalog));

        Assert.Equal(code, Assert.Single(error.Diagnostics).Code);
    }

    private static Estimate GetEstimate(string text, string measure, string statistic = "mean")
    {
        var campaign = TestCampaigns.Parse(text);
        var statistics = campaign.Statistics.ToList();
        var result = CellRunner.Run(new ScenarioPlan(campaign))[0];
        return result.At(campaign.IndexOfMeasure(measure), statistics.IndexOf(statistic), statistics.Count);
    }
}
