using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.DevCluster;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;

namespace ScenarioGrid.Cli.Tests.Connection;

/// <summary>What a console says of a cluster that it does not reach.</summary>
public class UnreachableClusterTests
{
    [Fact]
    public async Task It_says_what_was_tried_where_for_how_long_and_what_to_do()
    {
        var port = Programs.FreePorts(1)[0];
        var fault = await Assert.ThrowsAsync<CommandException>(() => ClusterLink.OpenAsync(
            new RedisAddress("127.0.0.1", port, "c", IsTls: false), new Terminal(noColor: true),
            CancellationToken.None, TimeSpan.FromSeconds(1)));
        Assert.Equal((ExitCode.Unreachable, $"no answer from redis://127.0.0.1:{port}/c for 1 s: "
            + $"Redis at 127.0.0.1:{port} does not answer; check the address, and that it runs and can be reached from "
            + "here"), (fault.Code, fault.Message));
    }
}
