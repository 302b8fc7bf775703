using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Runs;
using ScenarioGrid.Tests.Analysis.Tactics;

namespace ScenarioGrid.Tests.Runs;

public sealed class StoredCaseRunnerTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("scenariogrid-test-").FullName;
    private readonly Campaign _campaign =
        TacticCampaigns.ReadText(TacticCampaigns.Market + "\nsweep: {twap.window: [2m, 4m]}");

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    [Trait("Length", "Long")]
    public void A_decision_that_is_interrupted_within_a_batch_resumes_with_the_same_evidence()
    {
        using var whole = Sweep("whole");
        var all = new RemoteRunner(_campaign);
        var expected = Decide(whole, all);
        using var folder = Sweep("interrupted");
        var journal = Path.Combine(folder.FullPath, "cases.journal");

        Assert.Throws<OperationCanceledException>(() => Decide(folder, new RemoteRunner(_campaign, all.Cases - 1)));
        File.AppendAllText(journal, "an incomplete record");
        var rest = new RemoteRunner(_campaign);

        Assert.Equal(expected, Decide(folder, rest));
        Assert.Equal(1, rest.Cases);
        Assert.False(File.Exists(journal));
        Assert.Equal(["time step", "report"], all.Steps[^2..]);
        Assert.Contains("tactics", all.Steps);

        var outcome = StoredRun.Analyse(folder);
        Assert.NotEmpty(outcome.Series);
        Assert.Same(outcome.Evidence.Reruns!.Series, outcome.Series);
        Assert.Equal(expected, DecisionFormat.Write(outcome.Evidence, ""));
    }

    [Fact]
    public void Only_the_cases_that_a_local_runner_has_not_finished_are_simulated()
    {
        using var folder = Sweep("run");
        CaseRequest[] requests = [new([120], 8), new([120], 8) { SeedOffset = 1 }, new([240], 8)];
        using (var first = new StoredCaseRunner(folder, TacticCampaigns.CreateRunner(_campaign)))
        {
            first.Run([requests[2], requests[0]]);
        }

        var inner = new RemoteRunner(_campaign);
        using var second = new StoredCaseRunner(folder, inner);

        var expected = CellResult.Hash(requests.Select(request => CaseSimulator.Run(_campaign, request)));
        Assert.Equal(expected, CellResult.Hash(second.Run(requests)));
        Assert.Equal(1, inner.Cases);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task Only_other_evidence_for_the_same_results_supersedes_a_decision()
    {
        using var folder = Sweep("run");
        using var source = Sweep("source");
        Decide(folder, TacticCampaigns.CreateRunner(_campaign));
        var evidence = StoredDecision.ReadOrPending(folder);
        folder.End("completed", seconds: 0);
        var corrected = evidence with { Reruns = null };
        Task<bool> IsSupersededByAsync(byte[] latest)
        {
            StoredDecision.Save(source, latest);
            return folder.ToRecord().IsSupersededByAsync(source.ToRecord());
        }

        Assert.True(await IsSupersededByAsync(DecisionFormat.Write(corrected, folder.ResultHash)));
        Assert.False(await IsSupersededByAsync(DecisionFormat.Write(evidence, folder.ResultHash)));
        Assert.False(await IsSupersededByAsync(DecisionFormat.Write(corrected, "other results")));
        Assert.False(await IsSupersededByAsync([]));
    }

    private static byte[] Decide(RunFolder folder, ICaseRunner runner)
    {
        DecisionEvidence evidence;
        using (var cases = new StoredCaseRunner(folder, runner))
        {
            var decision = SweepDecision.Create(folder.Campaign, folder.Read());
            evidence = decision.GatherEvidence(cases, forReport: true, CancellationToken.None);
        }

        StoredDecision.Save(folder, DecisionFormat.Write(evidence, folder.ResultHash));
        return DecisionFormat.Write(evidence, "");
    }

    private RunFolder Sweep(string id)
    {
        var folder = RunFolder.Create(_root, id, _campaign, blockPaths: 64, DateTime.UnixEpoch);
        folder.Add(CellRunner.Run(new ScenarioPlan(_campaign)));
        return folder;
    }

    /// <summary>Passes every request through JSON, and is interrupted after a number of cases.</summary>
    private sealed class RemoteRunner(Campaign campaign, int maxCases = int.MaxValue) : ICaseRunner
    {
        public int Cases { get; private set; }

        public List<string> Steps { get; } = [];

        public void BeginStep(string name) => Steps.Add(name);

        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests) => Run(requests, (_, _) => { });

        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests, Action<int, CellResult> report)
        {
            var results = new CellResult[requests.Count];
            foreach (var (index, request) in requests.Index())
            {
                if (++Cases > maxCases)
                {
                    throw new OperationCanceledException();
                }

                results[index] = CaseSimulator.Run(campaign, CaseRequest.FromJson(request.ToJson()));
                report(index, results[index]);
            }

            return results;
        }
    }
}
