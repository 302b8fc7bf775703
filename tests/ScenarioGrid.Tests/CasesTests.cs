using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests;

/// <summary>Regression tests of small campaigns that once gave wrong results.</summary>
public class CasesTests
{
    [Fact]
    [Trait("Length", "Long")]
    public void An_oracle_window_that_can_be_exploited_in_a_thinner_pool_is_not_recommended()
    {
        var outcome = Run("cliff", paths: 64);
        Assert.Equal(15 * 60, outcome.Frontier.Recommendation!.Cell.Settings[0]);
    }

    [Fact]
    public void The_smaller_loss_breaks_a_tie_between_equally_failing_configurations()
    {
        var choice = Run("nothing-passes", paths: 256).Frontier.Recommendation!;
        Assert.False(choice.Cell.MeetsLimits);
        Assert.Equal(1, choice.Cell.Index);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("small.utilisation.mean", 0.5)]
    [InlineData("ten.utilisation.mean", 0.8)]
    public void Server_utilisation_matches_the_offered_load_at_any_tick_length(string objective, double expected)
    {
        var outcome = Run("utilisation", paths: 64);
        var index = outcome.Frontier.Objectives.ToList().FindIndex(o => o.Measure == objective);
        Assert.Equal(expected, outcome.Frontier.Cells[0].Objectives[index].Value, 0.03);
    }

    [Theory]
    [InlineData("severity", "price-path.severity is an uncertainty, not a decision; move it under uncertainties")]
    [InlineData("never-struck", "HORIZON: this stress starts after 14 d")]
    public void Sweeping_an_uncertainty_or_scheduling_a_stress_after_the_horizon_is_an_error(
        string name, string message)
    {
        var problems = new DiagnosticBag();
        Assert.Null(CampaignFile.Read(TestCampaigns.ReadCase(name), BuiltInComponents.Catalog, problems));
        Assert.Contains(message, problems.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Liquidations_on_a_rollup_are_delayed_while_its_sequencer_is_down()
    {
        var cells = Run("life-on-a-rollup", paths: 64).Frontier.Cells;
        var withoutHalt = cells[0].Objectives[1].Value;
        var withHalt = cells[1].Objectives[1].Value;
        Assert.True(withHalt < 0.6 * withoutHalt, $"{withoutHalt} and {withHalt} USD liquidated");
    }

    private static RunOutcome Run(string name, int paths) =>
        CampaignRuns.RunAllCells(TestCampaigns.Parse(TestCampaigns.ReadCase(name)) with { Paths = paths });
}
