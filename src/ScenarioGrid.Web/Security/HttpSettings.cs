using System.Net;
using ScenarioGrid.Client.Local;

namespace ScenarioGrid.Web.Security;

/// <summary>The settings of a silo's HTTP server.</summary>
/// <param name="Address">The address to listen on, which may be the wildcard address.</param>
/// <param name="Port">The port, or 0 to choose a free one.</param>
/// <param name="TokensFile">The tokens file, or null.</param>
public sealed record HttpSettings(IPAddress Address, int Port, string? TokensFile)
{
    /// <summary>The path of the Orleans dashboard.</summary>
    public const string DashboardPath = "/orleans";

    /// <summary>The host names that are accepted in addition to localhost and IP addresses.</summary>
    public IReadOnlyList<string> Hosts { get; init; } = [];

    /// <summary>The networks of the reverse proxies whose forwarded headers are trusted.</summary>
    public IReadOnlyList<IPNetwork> TrustedProxies { get; init; } = [];

    /// <summary>True if operators can open the Orleans dashboard.</summary>
    public bool HasDashboard { get; init; }

    /// <summary>The limits for each token and connection.</summary>
    public HttpLimits Limits { get; init; } = new();

    /// <summary>The folder of the cluster if <c>cluster up</c> started it, or null.</summary>
    public ClusterFolder? LocalFolder { get; init; }

    /// <summary>All files whose tokens are accepted. Without any, the API serves nobody.</summary>
    public IReadOnlyList<string> TokensFiles =>
        [.. new[] { LocalFolder?.AcceptedTokensFile, TokensFile }.OfType<string>()];

    /// <summary>The address by which commands select the cluster if <c>cluster up</c> started it, or null.</summary>
    internal string? LocalName => LocalFolder switch
    {
        null => null,
        var folder when folder.TokenFile == ClusterFolder.Default.TokenFile =>
            LocalCluster.GetName(ClusterFolder.Default),
        var folder => LocalCluster.GetName(folder),
    };
}
