using System.Net;
using System.Net.Sockets;
using System.Text;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Grains.Snapshots;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Grains.Tests.Instances;

public sealed class SnapshotImporterTests
{
    [Fact]
    [Trait("Length", "Long")]
    public async Task The_error_of_a_node_that_repeats_its_key_does_not_contain_the_endpoint()
    {
        using var node = new TcpListener(IPAddress.Loopback, 0);
        node.Start();
        var endpoint = RpcEndpoint.Parse($"http://{node.LocalEndpoint}/{RegistryFixture.Secret}", "the test");
        var options = new MonitoringOptions { Endpoints = new Dictionary<string, RpcEndpoint> { ["node"] = endpoint } };
        using var importer = new SnapshotImporter(options, MonitoringCluster.Catalog);
        var import = importer.ImportAsync(CreateSchedule("node"), "alice", EarlierSnapshot.None, default);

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

    [Fact]
    public async Task The_imports_of_one_owner_leave_slots_for_others()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        using var other = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        other.Start();
        var endpoints = new Dictionary<string, RpcEndpoint>
        {
            ["silent"] = RpcEndpoint.Parse($"http://{silent.LocalEndpoint}/", "the test"),
            ["other"] = RpcEndpoint.Parse($"http://{other.LocalEndpoint}/", "the test"),
        };
        using var importer = new SnapshotImporter(new() { Endpoints = endpoints }, MonitoringCluster.Catalog);
        using var stop = new CancellationTokenSource();
        var imports = Enumerable.Range(0, 8)
            .Select(_ => importer.ImportAsync(CreateSchedule("silent"), "alice", EarlierSnapshot.None, stop.Token))
            .ToList();
        imports.Add(importer.ImportAsync(CreateSchedule("other"), "bob", EarlierSnapshot.None, stop.Token));

        using var connection = await other.AcceptSocketAsync().WaitAsync(TimeSpan.FromMinutes(1));
        Assert.DoesNotContain(imports, import => import.IsCompleted);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Task.WhenAll(imports));
    }

    [Theory]
    [InlineData("mainnet", true)]
    [InlineData("http://node/key", false)]
    [InlineData(RegistryFixture.Secret, false)]
    public void An_unknown_endpoint_is_repeated_only_if_it_is_a_short_name(string name, bool isRepeated)
    {
        var error = Assert.Throws<GridException>(() => ImportRequest.CheckEndpoint(name, RegistryFixture.Options));

        Assert.Equal(isRepeated, error.Message.Contains(name));
        Assert.EndsWith("or of 'scenariogrid ui', or choose one of node", error.Message);
    }

    private static RefreshSchedule CreateSchedule(string endpoint) =>
        new(endpoint, "safe", "0x" + new string('1', 40), 60);
}
