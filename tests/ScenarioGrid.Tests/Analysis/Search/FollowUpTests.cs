using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Runs;
using static ScenarioGrid.Tests.Analysis.Tactics.TacticCampaigns;

namespace ScenarioGrid.Tests.Analysis.Search;

public sealed class FollowUpTests
{
    private readonly Campaign _campaign = Read(
        "sweep={pool.liquidity: {from: 2M USD, to: 2B USD, steps: 6, scale: log}}", "paths=8",
        "scenario.horizon=6m", "pump.at=1m", "presets={proposal: {pool.liquidity: 2B USD}}",
        "objectives={cost: minimise pool.depth.mean}", "pump.fixed=[at, holdTime, maxWait, repeat, bundled]");

    [Fact]
    [Trait("Length", "Long")]
    public async Task Successive_challenges_have_the_same_evidence_when_they_are_submitted()
    {
        var results = CellRunner.Run(new ScenarioPlan(_campaign));
        var local = RobustSearch.ChooseChallenge(_campaign, new ParallelOptions(), cluster: null)!;
        var submitted = RobustSearch.ChooseChallenge(_campaign, new ParallelOptions(), SubmitAsync)!;
        int[][] challenges = [[1, 5], [1, 3, 4, 5]];

        foreach (var known in challenges.Select(cells => Array.ConvertAll(cells, cell => results[cell])))
        {
            var expected = (await local(known)).Evidence;

            Assert.NotEmpty(expected.TacticSearches);
            Assert.Equal(Write(expected), Write((await submitted(known)).Evidence));
        }
    }

    [Fact]
    public async Task An_assessment_has_the_same_evidence_when_it_is_submitted()
    {
        var result = CellRunner.Run(new ScenarioPlan(_campaign), [5])[0];
        var expected = ReverseStressTest.GatherEvidence(_campaign, result, CreateRunner(_campaign), default);

        Assert.Equal(Write(expected), Write(await SubmitAsync(_campaign, [5], FollowUp.Assessment)));
    }

    [Theory]
    [InlineData("")]
    [InlineData("assessment")]
    [InlineData("challenge-2")]
    [InlineData("challenge-1x0")]
    [InlineData("challenge-2000000000x0")]
    public void Work_that_does_not_suit_the_cells_is_rejected(string followUp) =>
        Assert.Throws<FormatException>(() => FollowUp.Begin(_campaign.WithOnlyCells([1, 2]), followUp));

    private static byte[] Write(DecisionEvidence evidence) => DecisionFormat.Write(evidence, "");

    private static Task<DecisionEvidence> SubmitAsync(Campaign campaign, IReadOnlyList<long> cells, string followUp)
    {
        var round = campaign.WithOnlyCells(cells);
        var work = FollowUp.Begin(round, followUp)!;
        CellRunner.Run(new ScenarioPlan(round)).ToList().ForEach(work.Add);
        var evidence = work.GatherEvidence(CreateRunner(round), forReport: true, CancellationToken.None);
        Assert.Equal(cells.Count, work.GetState(evidence).Results.Count);
        return Task.FromResult(DecisionFormat.Read(Write(evidence), "")!);
    }
}
