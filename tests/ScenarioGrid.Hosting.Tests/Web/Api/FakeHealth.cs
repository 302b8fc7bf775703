using ScenarioGrid.Grains.Hosting;

namespace ScenarioGrid.Hosting.Tests.Web.Api;

/// <summary>A silo health whose values the test sets.</summary>
public sealed class FakeHealth : ISiloHealth
{
    public bool IsWarm { get; set; } = true;

    public TimeSpan SinceStoreCheck { get; set; }

    public TimeSpan SinceStoreResponse { get; set; }

    public TimeSpan SinceProgress { get; set; }

    public bool IsDraining { get; set; }

    public Task<bool> IsCutOffFromStoreAsync() => Task.FromResult(false);
}
