using System.Net;
using System.Net.Sockets;
using ScenarioGrid.Grains.Hosting;

namespace ScenarioGrid.Grains.Tests.Hosting;

public sealed class FreePortTests
{
    /// <summary>Without the reservation, Linux repeats about ten of these ports.</summary>
    [SkippableFact]
    public void A_reserved_port_is_not_assigned_again()
    {
        Skip.IfNot(OperatingSystem.IsLinux(), "only Linux needs a reservation");
        Assert.Distinct(Enumerable.Range(0, 400).Select(_ => FreePort.Reserve()).ToList());
    }

    [Fact]
    public void A_server_can_open_a_reserved_port()
    {
        var port = FreePort.Reserve();
        using var server = new TcpListener(IPAddress.Loopback, port);
        using var client = new TcpClient();

        server.Start();
        client.Connect(IPAddress.Loopback, port);

        Assert.True(client.Connected);
    }
}
