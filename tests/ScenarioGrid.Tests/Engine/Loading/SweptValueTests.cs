using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>A sweep uses the values that its file names.</summary>
public class SweptValueTests
{
    [Theory]
    [InlineData("bridge.availability", "from: 70 %, to: 100 %, steps: 4", "70 %, 80 %, 90 %, 100 %")]
    [InlineData("bridge.availability", "from: 57 %, to: 60 %, steps: 4", "57 %, 58 %, 59 %, 60 %")]
    [InlineData("bridge.outflow", "from: 1M USD/d, to: 4M USD/d, steps: 4", "1M USD/d, 2M USD/d, 3M USD/d, 4M USD/d")]
    [InlineData("bridge.tvl", "from: 1M USD, to: 1B USD, steps: 4, scale: log", "1M USD, 10M USD, 100M USD, 1B USD")]
    [InlineData("eth.drift", "from: -0.3 /yr, to: 0.1 /yr, steps: 5", "-0.3 /yr, -0.2 /yr, -0.1 /yr, 0 /yr, 0.1 /yr")]
    public void A_range_has_the_same_levels_as_their_list(string key, string range, string list) =>
        Assert.Equal(ListValues($"{key}: [{list}]"), ListValues($"{key}: {{{range}}}"));

    [Fact]
    public void A_sample_takes_the_values_of_a_list_and_spreads_over_a_range()
    {
        const string Sample = "bridge.threshold: [5, 6, 7], sample: {design: sobol, points: 16}";

        Assert.Equal([9.0, 19], ListValues($"bridge.signers: [9, 19], {Sample}").Distinct().Order());
        Assert.Contains(ListValues($"bridge.signers: {{from: 9, to: 19, steps: 2}}, {Sample}"), n => n is > 9 and < 19);
    }

    private static List<double> ListValues(string sweep)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: values
            paths: 4
            scenario:
              horizon: 2h
              tick: 1h
              instances: {eth: {kind: gbm-market}, bridge: {kind: multisig-bridge, market: eth} }
            sweep: { {{sweep}} }
            """);
        var cells = new CellGrid(campaign.Sweep, campaign.Seed);
        return [.. Enumerable.Range(0, (int)cells.Count).Select(cell => cells.Settings(cell)[0])];
    }
}
