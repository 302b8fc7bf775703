using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Grains.Hosting;

namespace ScenarioGrid.Cli.Tests.Connection;

/// <summary>The error for a cluster that cannot be reached.</summary>
public class UnreachableClusterTests
{
    [Fact]
    [Trait("Length", "Long")]
    public async Task The_error_names_the_address_the_timeout_and_the_remedy()
    {
        var port = FreePort.Reserve();
        var error = await Assert.ThrowsAsync<ClusterConnectionException>(() => ClusterConnection.OpenAsync(
            new RedisAddress("127.0.0.1", port, "c", IsTls: false), new Terminal(noColor: true),
            CancellationToken.None, TimeSpan.FromSeconds(1)));
        Assert.Equal((ExitCode.Unreachable, $"no response from redis://127.0.0.1:{port}/c for 1 s: "
            + $"Redis at 127.0.0.1:{port} does not respond; check the address, and that Redis is running and "
            + "reachable from this machine"), (ExitCode.FromFailure(error.Failure), error.Message));
    }
}
