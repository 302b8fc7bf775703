using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Cases;

/// <summary>A runner that takes every case for expensive. Its tasks end in reverse order, on one thread.</summary>
internal sealed class EagerRunner : DividingRunner
{
    public EagerRunner(Campaign campaign, int workers)
        : base(campaign)
    {
        Workers = workers;
        Policy = new DivisionPolicy(MinSeconds: 0);
        Rate.Add(seconds: 1, pathTicks: 1);
    }

    public override int Workers { get; }

    public List<IReadOnlyList<CaseRequest>> Batches { get; } = [];

    protected override void Simulate(IReadOnlyList<CaseRequest> tasks, Action<int, CellResult> report)
    {
        Batches.AddRange(tasks.Count > 0 ? [tasks] : []);
        foreach (var (index, task) in tasks.Index().Reverse())
        {
            // A cluster sends requests as JSON, and results as bytes.
            report(index, CellResult.Read(CaseSimulator.Run(Campaign, CaseRequest.FromJson(task.ToJson())).ToBytes()));
        }
    }
}
