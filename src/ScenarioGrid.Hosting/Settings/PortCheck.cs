using System.Net;
using System.Net.Sockets;

namespace ScenarioGrid.Hosting.Settings;

/// <summary>The start-up check that the silo's ports are free.</summary>
/// <remarks>
/// Orleans opens its ports in a way that lets two processes share them. A second silo on the same address would treat
/// the first as its own earlier incarnation and have it declared dead.
/// </remarks>
internal static class PortCheck
{
    /// <summary>Checks that the silo, gateway and HTTP ports can be opened.</summary>
    /// <exception cref="SettingException">A port is in use.</exception>
    public static void EnsureFree(SiloSettings settings)
    {
        EnsureFree(Setting.SiloPort, settings.Address, settings.SiloPort);
        EnsureFree(Setting.GatewayPort, settings.Address, settings.GatewayPort);
        if (settings.Http is { Port: > 0 } http)
        {
            EnsureFree(Setting.Http, http.Address, http.Port);
        }
    }

    private static void EnsureFree(Setting setting, IPAddress address, int port)
    {
        try
        {
            using var listener = new TcpListener(address, port);
            listener.Start();
        }
        catch (SocketException e)
        {
            var problem = e.SocketErrorCode == SocketError.AddressAlreadyInUse
                ? "is in use, perhaps by another silo; choose another port, or 0 for a free one"
                : $"cannot be opened: {e.Message}";
            throw new SettingException($"{setting.Key}: {new IPEndPoint(address, port)} {problem}");
        }
    }
}
