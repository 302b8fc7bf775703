using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Runs;
using ScenarioGrid.Tests.Analysis.Tactics;

namespace ScenarioGrid.Tests.Runs;

public sealed class InterruptedDecisionTests : IDisposable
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
        var all = new RemoteRunner(_campaign, whole);
        var expected = Decide(whole, all);
        using var folder = Sweep("interrupted");
        var first = new RemoteRunner(_campaign, folder, all.LastSimulatedCase - 1);

        Assert.Throws<OperationCanceledException>(() => Decide(folder, first));
        File.AppendAllText(Directory.GetFiles(folder.FullPath, "*.values")[0], "an incomplete record");
        var rest = new RemoteRunner(_campaign, folder);

        Assert.Equal(expected, Decide(folder, rest));
        Assert.Equal(all.PathTicks - first.PathTicks, rest.PathTicks);
        Assert.InRange(rest.PathTicks, 1, first.PathTicks);
        Assert.Empty(Directory.GetFiles(folder.FullPath, "*.values"));
        Assert.Equal(["time step", "report"], all.Steps[^2..]);
        Assert.Contains("tactics", all.Steps);

        var outcome = StoredRun.Analyse(folder);
        Assert.NotEmpty(outcome.Series);
        Assert.Same(outcome.Evidence.Reruns!.Series, outcome.Series);
        Assert.Equal(expected, DecisionFormat.Write(outcome.Evidence, ""));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_simulation_writes_to_its_run_only_while_the_run_is_locked(bool isLocked)
    {
        using var folder = RunFolder.Create(_root, "late", _campaign, blockPaths: 64, DateTime.UnixEpoch);
        var store = folder.KeepValues(SimulationStore.None);
        if (!isLocked)
        {
            folder.Dispose();
        }

        store.Add(new SimulationKey(1, 2), [3.0]);

        Assert.Equal(isLocked ? 1 : 0, Directory.GetFiles(folder.FullPath, "*.values").Length);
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
        var decision = SweepDecision.Create(folder.Campaign, folder.Read());
        var cases = new FolderCaseRunner(folder, runner);
        var evidence = decision.GatherEvidence(cases, forReport: true, CancellationToken.None);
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
    private sealed class RemoteRunner(Campaign campaign, RunFolder folder, int maxCases = int.MaxValue) : ICaseRunner
    {
        private readonly SimulationStore _store = folder.KeepValues(SimulationStore.None);

        public int Cases { get; private set; }

        /// <summary>The number of the last case that the store could not serve.</summary>
        public int LastSimulatedCase { get; private set; }

        public long PathTicks { get; private set; }

        public List<string> Steps { get; } = [];

        public void BeginStep(string name) => Steps.Add(name);

        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests) => [.. requests.Select(Run)];

        private CellResult Run(CaseRequest request)
        {
            if (++Cases > maxCases)
            {
                throw new OperationCanceledException();
            }

            var runner = new LocalCaseRunner(campaign, new ParallelOptions { MaxDegreeOfParallelism = 1 })
            {
                Store = _store, CountPathTicks = count => PathTicks += count,
            };
            var before = PathTicks;
            var result = runner.Run([CaseRequest.FromJson(request.ToJson())])[0];
            LastSimulatedCase = PathTicks > before ? Cases : LastSimulatedCase;
            return result;
        }
    }
}
