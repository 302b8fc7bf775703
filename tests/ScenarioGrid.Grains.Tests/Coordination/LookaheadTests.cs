using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Tests.Division;
using ScenarioGrid.Grains.Tests.Execution;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Tests.Coordination;

/// <summary>Tests of real decisions whose later steps run early.</summary>
[Trait("Length", "Long")]
public sealed class LookaheadTests
{
    [Theory]
    [InlineData("checks and a map", 2, false)]
    [InlineData("checks and a map", 16, true)]
    [InlineData("tactics", 16, true)]
    public async Task A_cluster_guesses_if_it_is_large_and_has_the_evidence_of_one_thread(
        string subject, int workers, bool guesses)
    {
        var text = subject == "tactics" ? DecisionServiceTests.Campaign : ClusterDivisionTests.Lender;
        var campaign = ReferenceCampaign.Read(text);
        var results = CellRunner.Run(new ScenarioPlan(campaign));
        var decision = SweepDecision.Create(campaign, results);
        var local = new LocalCaseRunner(campaign, new ParallelOptions { MaxDegreeOfParallelism = 1 });
        var evidence = decision.GatherEvidence(local, forReport: true, CancellationToken.None);
        var map = StressMapper.IsDefaultFor(campaign) ? StressMapper.Compute(decision.GetState(evidence), local) : null;
        var hash = CellResult.Hash(results);
        await using var cluster = await TestCluster.Start(2, workers: workers);

        var (status, _) = await cluster.Run(new CampaignSubmission(text, 64) { WantsMap = true });

        var storedEvidence = await cluster.Service.GetDecisionAsync(status.Campaign, Caller.Local);
        var storedMap = await cluster.Service.GetMapAsync(status.Campaign, Caller.Local);
        Assert.Equal(guesses, status.Counts.GetValueOrDefault(CounterNames.Guesses) > 0);
        Assert.Equal(DecisionFormat.Write(evidence, hash), storedEvidence);
        Assert.Equal(map is null ? [] : StoredMap.Write(map, hash), storedMap);
    }
}
