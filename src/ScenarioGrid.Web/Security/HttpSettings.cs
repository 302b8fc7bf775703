using System.Net;
using ScenarioGrid.Client.Local;

namespace ScenarioGrid.Web.Security;

/// <summary>The settings of a silo's HTTP server.</summary>
/// <param name="Address">The address to listen on, which may be the wildcard address.</param>
/// <param name="Port">The port, or 0 to choose a free one.</param>
/// <param name="TokensFile">The tokens file. If null, every user of this machine is an operator.</param>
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

    /// <summary>The address by which commands select the cluster if <c>cluster up</c> started it, or null.</summary>
    internal string? LocalName
    {
        get
        {
            var isDefault = TokensFile == ClusterFolder.Default.AcceptedTokensFile;
            var folder = isDefault ? ClusterFolder.Default : new(Path.GetDirectoryName(TokensFile) ?? "");
            return TokensFile == folder.AcceptedTokensFile ? LocalCluster.GetName(folder) : null;
        }
    }
}
