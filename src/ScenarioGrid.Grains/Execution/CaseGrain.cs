using ScenarioGrid.Engine.Sharing;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Execution;

/// <inheritdoc cref="ICaseGrain"/>
/// <remarks>An activation that replaces a lost one starts the case again, which gives the same result.</remarks>
[GrainType("case")]
internal sealed class CaseGrain(PlanCache plans, SplitServices services) : Grain, ICaseGrain, IDisposable
{
    private SplitRun? _run;
    private CellRunner? _runner;

    public async Task<byte[]?> Advance(string campaign, string contentHash, string request)
    {
        if (_runner is null)
        {
            var reference = new PlanReference(campaign, contentHash, request);
            var plan = await plans.GetAsync(reference);
            Dispose();
            _run = new SplitRun(services, reference, plan);
            _runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), [0])
            {
                Recordings = RecordingStore.Shared,
                Splitter = _run.Splitter,
            };
        }

        var runner = _runner;
        await _run!.RunTimeSliceAsync(runner);
        if (!runner.IsDone)
        {
            return null;
        }

        _runner = null;
        DeactivateOnIdle();
        return runner.TakeResults()[0].ToBytes();
    }

    public void Dispose()
    {
        _run?.Dispose();
        _run = null;
    }
}
