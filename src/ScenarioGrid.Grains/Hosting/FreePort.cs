using System.Net;
using System.Net.Sockets;

namespace ScenarioGrid.Grains.Hosting;

/// <summary>The source of TCP ports for servers that must know their port before they open it.</summary>
/// <remarks>
/// Linux assigns ports at random, so it may assign a port again as soon as it is closed. A port is therefore left with
/// a connection in the state TIME_WAIT. For a minute, Linux assigns it to no other socket, but a server can open it by
/// number with SO_REUSEADDR, which .NET and Redis set. Windows and macOS assign ports in sequence by default.
/// </remarks>
public static class FreePort
{
    /// <summary>The wait for a local connection, which only a firewall can delay.</summary>
    private const int ConnectTimeoutMilliseconds = 1000;

    /// <summary>Returns a port without a listener. The caller should open it within a minute.</summary>
    /// <param name="address">An address of this machine, or null for the loopback address.</param>
    /// <exception cref="SocketException">No port can be opened on the address.</exception>
    public static int Reserve(IPAddress? address = null)
    {
        using var listener = new TcpListener(address ?? IPAddress.Loopback, 0);
        listener.Start();
        if (OperatingSystem.IsLinux())
        {
            LeaveInTimeWait(listener);
        }

        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }

    /// <summary>Returns a port of the loopback address if it can still be opened, and otherwise another.</summary>
    public static int Prefer(int port)
    {
        try
        {
            using var listener = new TcpListener(IPAddress.Loopback, port);
            listener.Start();
            return port;
        }
        catch (SocketException)
        {
            return Reserve();
        }
    }

    private static void LeaveInTimeWait(TcpListener listener)
    {
        using var client = new Socket(listener.LocalEndpoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        client.SendTimeout = ConnectTimeoutMilliseconds;
        try
        {
            client.Connect(listener.LocalEndpoint);

            // The side that closes first enters TIME_WAIT.
            using var accepted = listener.AcceptSocket();
            accepted.Shutdown(SocketShutdown.Send);
        }
        catch (SocketException)
        {
            // The port is still free, although it is not reserved.
        }
    }
}
