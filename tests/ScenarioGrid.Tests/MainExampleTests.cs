using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests;

/// <summary>Tests of the README's example, which balances a theft against the waits of honest users.</summary>
public class MainExampleTests
{
    private const int BadDebtLimit = 1;
    private const int WaitLimit = 3;

    private static readonly string Text =
        File.ReadAllText(Path.Combine(Corpus.Root, "examples", "whole-systems", "balance.yaml"));

    [Fact]
    public void The_example_runs_on_the_embedded_silo() =>
        Assert.False(SingleThreadCellSource.IsSuitable(TestCampaigns.Parse(Text), 20));

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    public async Task Every_seed_gives_the_same_advice_for_the_same_reasons(int seed)
    {
        var result = await CampaignRunner.RunAsync(TestCampaigns.Parse($"{Text}seed: {seed}"));
        EvaluatedCell Find(double outflowLimit, double cap) =>
            result.Frontier.Cells.Single(cell => cell.Settings.SequenceEqual([outflowLimit, cap]));

        var chosen = result.Frontier.Recommendation!.Cell;
        Assert.Equal(RunStatus.Pass, result.Assessment.Status);
        Assert.Equal([12e6, 10e6], chosen.Settings);
        Assert.Equal(Verdict.Fail, Find(8e6, 10e6).Limits[WaitLimit].Verdict);
        Assert.Equal(Verdict.Fail, Find(18e6, 10e6).Limits[BadDebtLimit].Verdict);
        Assert.True(Find(12e6, 5e6).Objectives[0].Value > chosen.Objectives[0].Value);
    }

    [Fact]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public async Task The_rounds_of_a_reverse_stress_test_fit_a_campaign_of_almost_the_largest_size()
    {
        var small = TestCampaigns.ReadCase("gate/controls/theft-and-busy-day")
            + "uncertainties: {rush.multiple: [130], bridge.responseTime: [1h]}\n";
        var padding = new string('#', SpecText.MaxBytes - 1150) + "\n";
        var rounds = 0;
        RoundRunner run = (campaign, cells, _) =>
        {
            rounds++;
            return Task.FromResult(CellRunner.Run(new ScenarioPlan(campaign), cells));
        };

        var whole = await ReverseStressTest.RunAsync(TestCampaigns.Parse(small), cell: 0, run);
        var wholeRounds = rounds;
        var split = await ReverseStressTest.RunAsync(TestCampaigns.Parse(small + padding), cell: 0, run);

        Assert.True(rounds > 2 * wholeRounds, $"{wholeRounds} of {rounds} rounds");
        Assert.Equal(whole!.Nearest!.Evaluation.Distance, split!.Nearest!.Evaluation.Distance);
    }
}
