using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Tests.Coordination;

/// <summary>A cluster without grains, whose membership the test controls.</summary>
internal sealed class FakeRuntime : IClusterRuntime
{
    public List<string> Members { get; } = [];

    public HashSet<string> Dead { get; } = [];

    public Func<string, Task<SiloReport>> Report { get; init; } = _ => throw new TimeoutException();

    public IReadOnlyList<string> ActiveSilos => [.. Members.Except(Dead)];

    public bool IsDead(string silo) => Dead.Contains(silo);

    public Task<SiloReport> GetReportAsync(string silo) => Report(silo);

    public TResult CallCoordinator<TResult>(string key, Func<ICampaignGrain, TResult> call)
        where TResult : Task => throw new NotSupportedException();

    public IScenarioGrain GetScenario(string key) => throw new NotSupportedException();

    public Task<T> RunOutsideGrainAsync<T>(Func<Task<T>> work) => work();
}
