using System.Net;
using System.Net.Sockets;
using System.Text;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Monitoring.Settings;
using ScenarioGrid.Monitoring.Snapshots;

namespace ScenarioGrid.Monitoring.Tests.Registry;

public sealed class SnapshotImporterTests
{
    [Fact]
    public async Task The_error_of_a_node_that_repeats_its_key_does_not_contain_the_endpoint()
    {
        using var node = new TcpListener(IPAddress.Loopback, 0);
        node.Start();
        var endpoint = RpcEndpoint.Parse($"http://{node.LocalEndpoint}/{RegistryFixture.Secret}", "the test");
        var options = new MonitoringOptions { Endpoints = new Dictionary<string, RpcEndpoint> { ["node"] = endpoint } };
        using var importer = new SnapshotImporter(options, MonitoringCluster.Catalog);
        var import = importer.ImportAsync(new RefreshSchedule("node", "safe", "0x" + new string('1', 40), 60), default);

        // The import repeats a request that is denied.
        var response = Encoding.ASCII.GetBytes("HTTP/1.1 401 Unauthorized\r\nConnection: close\r\n"
            + $"Content-Length: {RegistryFixture.Secret.Length}\r\n\r\n{RegistryFixture.Secret}");
        while (await Task.WhenAny(import, node.AcceptSocketAsync()) is Task<Socket> accepted)
        {
            using var connection = await accepted;
            await connection.ReceiveAsync(new byte[4096]);
            await connection.SendAsync(response);
        }

        var error = await Assert.ThrowsAsync<GridException>(() => import);

        Assert.DoesNotContain(RegistryFixture.Secret, error.Message);
        Assert.DoesNotContain($"{node.LocalEndpoint}", error.Message);
    }
}
