using System.Net;
using System.Net.Sockets;
using StackExchange.Redis;

namespace ScenarioGrid.Client.Redis;

/// <summary>The options for connections to Redis, both for the job store and for Orleans membership.</summary>
public static class RedisOptions
{
    /// <summary>
    /// The timeout of an operation, in milliseconds. The Redis client checks for timeouts only every
    /// <see cref="HeartbeatMs"/> milliseconds, so an operation fails a little later, but within 5 s.
    /// </summary>
    public const int OperationTimeoutMs = 3500;

    /// <summary>The environment variable that names the Redis user, for silos and clients.</summary>
    public const string UserVariable = "SCENARIOGRID_REDIS_USER";

    /// <summary>The environment variable that names the file with the Redis password.</summary>
    public const string PasswordFileVariable = "SCENARIOGRID_REDIS_PASSWORD_FILE";

    /// <summary>The environment variable that sets the Orleans service id, for silos and clients.</summary>
    public const string ServiceIdVariable = "SCENARIOGRID_SERVICE_ID";

    /// <summary>The Orleans service id if none is set.</summary>
    public const string DefaultServiceId = "scenariogrid";

    private const int HeartbeatMs = 500;
    private const int ConnectMs = 3000;
    private const int TcpUserTimeoutMs = 8000;
    private const int KeepAliveSeconds = 2;

    /// <summary>Parses a connection string into options that reconnect automatically and time out promptly.</summary>
    /// <param name="connection">
    /// A StackExchange.Redis connection string, such as <c>host:port,user=name,password=secret,ssl=true</c>.
    /// </param>
    /// <param name="passwordFile">
    /// A file that is read for every new connection, or null to use the password in the connection string.
    /// </param>
    /// <exception cref="ArgumentException">The connection string is not valid.</exception>
    public static ConfigurationOptions Parse(string connection, string? passwordFile = null)
    {
        var options = ConfigurationOptions.Parse(connection);
        if (options.EndPoints.Count == 0)
        {
            throw new ArgumentException("The Redis connection names no host; write host:port.", nameof(connection));
        }

        if (passwordFile is not null)
        {
            options.Defaults = new RedisPassword(passwordFile);
        }

        options.ClientName ??= "scenariogrid";
        options.AbortOnConnectFail = false;

        // The client treats INFO and CONFIG GET as admin commands. The Redis ACL decides what is really permitted.
        options.AllowAdmin = true;
        options.ConnectTimeout = ConnectMs;
        options.AsyncTimeout = OperationTimeoutMs;
        options.SyncTimeout = OperationTimeoutMs;
        options.HeartbeatInterval = TimeSpan.FromMilliseconds(HeartbeatMs);
        options.KeepAlive = KeepAliveSeconds;
        options.ReconnectRetryPolicy = new ExponentialRetry(HeartbeatMs, 2000);

        // Disable the features for replicas and for reporting the client library (Redis 7.2 and later). They are not
        // needed, and the ACL does not permit their commands.
        options.SetClientLibrary = false;
        options.ConfigurationChannel = "";
        options.TieBreaker = "";
        options.BeforeSocketConnect = (_, _, socket) => SetTcpUserTimeout(socket);
        return options;
    }

    /// <summary>Returns the hosts and ports of a connection, without any secret.</summary>
    public static string FormatAddress(IConnectionMultiplexer redis) =>
        string.Join(", ", redis.GetEndPoints().Select(FormatEndpoint));

    /// <summary>Formats an endpoint as <c>host:port</c>.</summary>
    public static string FormatEndpoint(EndPoint endpoint) => endpoint switch
    {
        DnsEndPoint name when name.Host.Contains(':') => $"[{name.Host}]:{name.Port}",
        DnsEndPoint name => $"{name.Host}:{name.Port}",
        _ => $"{endpoint}",
    };

    /// <summary>
    /// Sets TCP_USER_TIMEOUT. Without it, Linux retransmits dropped packets for 15 minutes before it reports an error.
    /// </summary>
    private static void SetTcpUserTimeout(Socket? socket)
    {
        const int tcp = 6;
        const int userTimeout = 18;
        if (OperatingSystem.IsLinux() && socket is { ProtocolType: ProtocolType.Tcp })
        {
            socket.SetRawSocketOption(tcp, userTimeout, BitConverter.GetBytes(TcpUserTimeoutMs));
        }
    }
}
