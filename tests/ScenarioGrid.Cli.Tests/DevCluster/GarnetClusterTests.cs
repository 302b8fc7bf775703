using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using ScenarioGrid.Cli.DevCluster;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Local;

namespace ScenarioGrid.Cli.Tests.DevCluster;

/// <summary>A development cluster on a machine without Redis, with real processes.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class GarnetClusterTests : IDisposable
{
    private static readonly string[] Work = [SmallRun.File, "--paths", "256"];

    private readonly TempFolder _folder = new();

    private ClusterState State => ClusterState.Read(_folder["state"])!;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_killed_silo_and_a_killed_store_lose_no_campaign()
    {
        await RunAsync(["run", .. Work, "--id", "alone"]);
        try
        {
            await UpAsync(silos: 2);
            Assert.Equal("garnet", State.Store.Program);
            Assert.StartsWith("-NOAUTH", await SendWithoutPasswordAsync(State.Store.Port), StringComparison.Ordinal);

            await RunOnClusterAsync(["submit", .. Work, "--id", "finished", "--no-wait"]);
            await RunOnClusterAsync("wait", "finished");
            await RunOnClusterAsync(["submit", .. Work, "--id", "running", "--no-wait"]);
            await KillAsync(State.Silos[0].Process, State.Store.Process);
            await UpAsync(silos: 2);
            await RunOnClusterAsync("wait", "running");

            // The results are fetched only after a complete restart.
            await RunAsync("cluster", "down", "--dir", _folder["state"]);
            await UpAsync(silos: 1);
            foreach (var id in (string[])["finished", "running"])
            {
                await RunOnClusterAsync("show", id);
                Assert.Equal(ReadResultHash("alone"), ReadResultHash(id));
            }
        }
        finally
        {
            await ConsoleRun.RunAsync("cluster", "down", "--dir", _folder["state"]);
        }
    }

    private static Task<IReadOnlyList<ProcessStamp>> KillAsync(params ProcessStamp[] processes)
    {
        Array.ForEach(processes, process => process.Kill());
        return Daemon.StopAsync(processes, CliProcess.HangLimit);
    }

    private static async Task<string?> SendWithoutPasswordAsync(int port)
    {
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, port);
        await client.GetStream().WriteAsync("*2\r\n$3\r\nGET\r\n$1\r\nk\r\n"u8.ToArray());
        using var reader = new StreamReader(client.GetStream());
        return await reader.ReadLineAsync();
    }

    private string ReadResultHash(string id) =>
        JsonNode.Parse(File.ReadAllText(_folder[$"runs/{id}/manifest.json"]))!["resultHash"]!.GetValue<string>();

    private Task UpAsync(int silos) => RunAsync("cluster", "up", "--silos", $"{silos}", "--dir", _folder["state"]);

    private Task RunOnClusterAsync(params string[] args) =>
        RunAsync([.. args, "--cluster", $"local:{_folder["state"]}"]);

    /// <summary>Runs a command with a PATH that has only .NET, and expects it to succeed.</summary>
    private async Task RunAsync(params string[] args)
    {
        var variables = new Dictionary<string, string>
        {
            ["PATH"] = Path.GetDirectoryName(Programs.DotnetHost)!,
            ["SCENARIOGRID_RUNS"] = _folder["runs"],
        };
        using var child = CliProcess.StartWith(variables, args);
        (await child.WaitForExitAsync()).Expect(ExitCode.Ok);
    }
}
