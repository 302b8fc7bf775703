using ScenarioGrid.Analysis.Search;

namespace ScenarioGrid.Tests.Analysis.Search;

public class StressDirectionTests
{
    private const string Text = """
        version: 1
        campaign: hard
        paths: 8
        scenario:
          horizon: 1d
          tick: 1h
          instances:
            eth: {kind: gbm-market}
            ethereum: {kind: proof-of-stake-chain, market: eth}
            bridge: {kind: multisig-bridge, chain: ethereum, keyCompromise: 0.1 /yr, limit: both,
              dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
          stress:
            - {name: fall, at: 1h, shock: price-jump, market: eth, size: -25 %, fall: 40m, recovery: 24h}
        limits:
          - bridge.stolen.mean < 1M USD
        """;

    [Fact]
    public void Each_side_of_an_uncertainty_gives_a_direction_scaled_to_its_most_extreme_level()
    {
        var directions = StressDirection.FromCampaign(TestCampaigns.Parse(Text + """

            uncertainties:
              fall.size: [-30 %, -35 %, 25 %]
              bridge.keyCompromise: [0.4 /yr]
            """));

        Assert.Equal([-0.1, 0.5, 0.3], directions.Select(d => Math.Round(d.Inputs.Single().Step, 12)));
        Assert.Equal(directions[0].Inputs[0].Axis, directions[1].Inputs[0].Axis);

        // A price cannot fall by more than 100 %, which is the base case of 25 % plus 7.5 steps of 10 %.
        Assert.Equal(7.5, directions[0].MaxSeverity, 0.01);
    }

    [Theory]
    [InlineData("")]
    [InlineData("uncertainties: {cases: [{fall.severity: 3, judgedBy: median}]}")]
    public void Without_ordinary_stress_cases_the_uncertain_inputs_define_the_directions(string line)
    {
        var directions = StressDirection.FromCampaign(TestCampaigns.Parse($"{Text}\n{line}"));

        Assert.Equal(directions.Select(d => d.Name).Distinct(), directions.Select(d => d.Name));
        Assert.Contains("harsher shocks", directions.Select(d => d.Name));
        Assert.Contains("weaker keys", directions.Select(d => d.Name));
        Assert.DoesNotContain(directions, d => d.Name.StartsWith("all of it", StringComparison.Ordinal));
    }
}
