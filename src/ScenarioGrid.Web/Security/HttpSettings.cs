using System.Net;

namespace ScenarioGrid.Web.Security;

/// <summary>Where HTTP listens and whom it serves.</summary>
/// <param name="Address">One address of this machine, or all of them.</param>
/// <param name="Port">Port; 0 for a free one.</param>
/// <param name="TokensFile">File of token lines; null when everybody on this machine is the operator.</param>
public sealed record HttpSettings(IPAddress Address, int Port, string? TokensFile)
{
    /// <summary>The path of the Orleans dashboard.</summary>
    public const string DashboardPath = "/orleans";

    /// <summary>Names that requests may carry as host, beside localhost and addresses.</summary>
    public IReadOnlyList<string> Hosts { get; init; } = [];

    /// <summary>The networks of the reverse proxies whose forwarded headers are trusted.</summary>
    public IReadOnlyList<IPNetwork> TrustedProxies { get; init; } = [];

    /// <summary>True to show operators the dashboard of Orleans.</summary>
    public bool HasDashboard { get; init; }

    /// <summary>The limits of a caller and a connection.</summary>
    public HttpLimits Limits { get; init; } = new();
}

/// <summary>The limits of a caller and of a connection.</summary>
public sealed record HttpLimits
{
    /// <summary>Requests a second that one token may send on average; twice as many may come at once.</summary>
    public int RequestsPerSecond { get; init; } = 20;

    /// <summary>Submissions that one token may send in a minute.</summary>
    public int SubmitsPerMinute { get; init; } = 10;

    /// <summary>Refused tokens of one address in a minute, before it is only told to wait.</summary>
    public int FailuresPerMinute { get; init; } = 10;

    /// <summary>Event streams that one token may hold open.</summary>
    public int StreamsMax { get; init; } = 4;

    /// <summary>Bytes of a request's body.</summary>
    public int BodyBytesMax { get; init; } = 256 * 1024;

    /// <summary>Time for a request, event streams excepted.</summary>
    public TimeSpan RequestTime { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Time in which a client must have sent its headers.</summary>
    public TimeSpan HeaderTime { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Time for which a body may be slower than 240 bytes a second.</summary>
    public TimeSpan SlowBodyTime { get; init; } = TimeSpan.FromSeconds(5);
}
