using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests;

/// <summary>Small campaigns that once got a wrong answer, each with the right one.</summary>
public class CasesTests
{
    [Fact]
    public void A_window_that_is_robbed_in_a_thinner_pool_is_not_recommended()
    {
        var outcome = Run("cliff", paths: 64);
        Assert.Equal(15 * 60, outcome.Frontier.Recommendation!.Cell.Settings[0]);
    }

    [Fact]
    public void Of_settings_that_miss_alike_the_one_that_loses_less_is_named()
    {
        var choice = Run("nothing-passes", paths: 256).Frontier.Recommendation!;
        Assert.False(choice.Passes);
        Assert.Equal(1, choice.Cell.Index);
    }

    [Theory]
    [InlineData("small.utilisation.mean", 0.5)]
    [InlineData("ten.utilisation.mean", 0.8)]
    public void Servers_are_as_busy_as_the_load_asks_at_any_tick(string objective, double expected)
    {
        var outcome = Run("utilisation", paths: 64);
        var place = outcome.Frontier.Objectives.ToList().FindIndex(o => o.Measure == objective);
        Assert.Equal(expected, outcome.Frontier.Cells[0].Objectives[place].Value, 0.03);
    }

    [Theory]
    [InlineData("severity", "nobody decides price-path.severity: put it under across")]
    [InlineData("never-struck", "HORIZON: it begins 14 d after")]
    public void What_cannot_be_decided_or_never_happens_is_an_error(string name, string message)
    {
        var problems = new Problems();
        Assert.Null(CampaignFile.Read(Written.Case(name), BuiltInComponents.Catalog, problems));
        Assert.Contains(message, problems.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Liquidations_wait_for_the_sequencer_of_the_rollup_that_they_live_on()
    {
        var cells = Run("life-on-a-rollup", paths: 64).Frontier.Cells;
        var (steady, halting) = (cells[0].Objectives[1].Value, cells[1].Objectives[1].Value);
        Assert.True(halting < 0.5 * steady, $"{steady} and {halting} USD liquidated");
    }

    private static RunOutcome Run(string name, int paths) =>
        Band.Outcome(Written.Campaign(Written.Case(name)) with { Paths = paths });
}
