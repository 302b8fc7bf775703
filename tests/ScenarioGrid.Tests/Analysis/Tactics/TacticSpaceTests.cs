using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Kernel.Components;
using static ScenarioGrid.Tests.Analysis.Tactics.TacticCampaigns;

namespace ScenarioGrid.Tests.Analysis.Tactics;

public sealed class TacticSpaceTests
{
    [Theory]
    [InlineData(0, 0.1)]
    [InlineData(0.25, 0.97)]
    [InlineData(0.5, 1.01)]
    [InlineData(0.75, 1.1)]
    [InlineData(1, 2)]
    public void Each_range_takes_an_equal_share_of_the_positions(double position, double value)
    {
        const TacticScale Scale = TacticScale.LogDistanceFromOne;
        TacticRange[] ranges = [new("multiple", 1.01, 2, Scale), new("multiple", 0.1, 0.999, Scale)];

        var dimension = new TacticDimension(ranges, written: 1.5, isChoice: false, isInteger: false);

        Assert.Equal(value, dimension.GetValue(position));
        Assert.Equal(position, dimension.GetPosition(value), tolerance: 1e-9);
    }

    [Theory]
    [InlineData(120)]
    [InlineData(600)]
    public void The_longest_hold_is_the_window_and_the_latest_onset_leaves_time_for_it(double window)
    {
        var space = CreateSpace(Read("sweep={twap.window: [2m, 10m]}"), [window]);

        var values = GetValues(space, space.Import([new("holdTime", 1), new("maxWait", 0), new("at", 1)]));

        Assert.Equal(window, values["holdTime"]);
        Assert.InRange(1800 - window - values["at"], 12, 240);
    }

    [Fact]
    public void The_design_contains_both_ends_of_every_range()
    {
        var space = CreateSpace(Read(), []);

        var design = TacticDesign.Create(space, count: 4, seed: 1).ToArray();

        for (var dimension = 0; dimension < space.Dimensions.Count; dimension++)
        {
            Assert.Contains(design, tactic => tactic.Positions[dimension] == 0);
            Assert.Contains(design, tactic => tactic.Positions[dimension] == 1);
        }
    }

    [Theory]
    [InlineData("pump", "at", 300, "pump.at=5m")]
    [InlineData("pump", "holdTime", 900, "pump.holdTime=15m")]
    [InlineData("twap", "window", 600, "twap.window=10m")]
    [InlineData("token", "volatility", 0.3, "token.volatility=30 %/yr")]
    public void A_case_has_the_time_grid_that_the_changed_file_would_have(
        string owner, string name, double value, string text)
    {
        string[] longHorizon = ["scenario.horizon=10h", "scenario.tick=10m"];
        var campaign = Read(longHorizon);
        var request = new CaseRequest([], Paths: 8);

        var changed = CaseSimulator.CreateCampaign(campaign, request with { Overrides = [new(owner, name, value)] });

        Assert.Same(campaign.Grid, CaseSimulator.CreateCampaign(campaign, request).Grid);
        Assert.Equal(GetTickStarts(Read([.. longHorizon, text])), GetTickStarts(changed));
        Assert.Equal(name == "volatility", GetTickStarts(campaign).SequenceEqual(GetTickStarts(changed)));
    }

    private static double[] GetTickStarts(Campaign campaign) =>
        [.. Enumerable.Range(0, campaign.Ticks).Select(campaign.Grid.GetStart)];

    private static TacticSpace CreateSpace(Campaign campaign, double[] settings) =>
        new(campaign, settings, campaign.Instances.ToList().FindIndex(instance => instance.Kind.IsAttack));

    private static Dictionary<string, double> GetValues(TacticSpace space, Tactic tactic) =>
        space.GetOverrides(tactic)!.ToDictionary(input => input.Name, input => input.Value);
}
