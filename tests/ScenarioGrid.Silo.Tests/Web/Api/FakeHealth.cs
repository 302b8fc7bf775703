using ScenarioGrid.Grains.Hosting;

namespace ScenarioGrid.Silo.Tests.Web.Api;

/// <summary>A silo health whose values the test sets.</summary>
public sealed class FakeHealth : ISiloHealth
{
    public bool IsWarm { get; set; } = true;

    public TimeSpan SinceHeartbeatAttempt { get; set; }

    public TimeSpan SinceProgress { get; set; }

    public bool IsDraining { get; set; }
}
