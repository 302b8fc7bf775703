using Microsoft.Extensions.Hosting;

namespace ScenarioGrid.Hosting.Tests;

/// <summary>An application lifetime that only records whether a stop was requested.</summary>
internal sealed class FakeLifetime : IHostApplicationLifetime
{
    public bool IsStopping { get; private set; }

    public CancellationToken ApplicationStarted => CancellationToken.None;

    public CancellationToken ApplicationStopping => CancellationToken.None;

    public CancellationToken ApplicationStopped => CancellationToken.None;

    public void StopApplication() => IsStopping = true;
}
