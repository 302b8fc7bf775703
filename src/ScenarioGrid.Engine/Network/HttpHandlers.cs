using System.Net;

namespace ScenarioGrid.Engine.Network;

/// <summary>The factory of all outgoing HTTP handlers.</summary>
/// <remarks>Requests carry tokens and keys, which must reach only the host that the user named.</remarks>
public static class HttpHandlers
{
    /// <summary>The time after which a connection is replaced, so that a change in DNS takes effect.</summary>
    private static readonly TimeSpan ConnectionLifetime = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Creates a handler that follows no redirects, and uses the system's proxy for every address except loopback.
    /// </summary>
    /// <param name="configure">Changes further settings, or null.</param>
    public static SocketsHttpHandler Create(Action<SocketsHttpHandler>? configure = null)
    {
        var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            PooledConnectionLifetime = ConnectionLifetime,
            Proxy = new RemoteOnlyProxy(HttpClient.DefaultProxy),
        };
        configure?.Invoke(handler);
        return handler;
    }

    /// <summary>Returns true for a loopback or unspecified address, and for the localhost names of RFC 6761.</summary>
    public static bool IsLoopback(Uri url)
    {
        var host = url.IdnHost.TrimEnd('.');
        return url.IsLoopback || host is "localhost" or "0.0.0.0" or "::"
            || host.EndsWith(".localhost", StringComparison.Ordinal);
    }

    /// <summary>A proxy that is bypassed for loopback. .NET applies <c>HTTP_PROXY</c> to loopback too.</summary>
    private sealed class RemoteOnlyProxy(IWebProxy system) : IWebProxy
    {
        public ICredentials? Credentials
        {
            get => system.Credentials;
            set => system.Credentials = value;
        }

        public Uri? GetProxy(Uri destination) => IsLoopback(destination) ? null : system.GetProxy(destination);

        public bool IsBypassed(Uri host) => IsLoopback(host) || system.IsBypassed(host);
    }
}
