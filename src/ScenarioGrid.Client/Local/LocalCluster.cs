using ScenarioGrid.Client.Remote;
using ScenarioGrid.Client.Security;

namespace ScenarioGrid.Client.Local;

/// <summary>Finds the address and the secrets of a cluster that <c>cluster up</c> started.</summary>
public static class LocalCluster
{
    /// <summary>Returns the address of the running silos of a folder, or null if none is running.</summary>
    /// <exception cref="ClusterConnectionException">The state of the cluster is damaged.</exception>
    public static HttpAddress? FindAddress(ClusterFolder folder)
    {
        var secrets = File.Exists(folder.TokenFile) ? folder.Path : null;
        return ClusterState.Read(folder.Path)?.Urls is [_, ..] urls
            ? new HttpAddress(urls, GetName(folder)) { SecretsFolder = secrets }
            : null;
    }

    /// <summary>Returns the address by which <c>--cluster</c> selects the cluster of a folder.</summary>
    public static string GetName(ClusterFolder folder) =>
        folder == ClusterFolder.Default ? ClusterAddress.Local : $"{ClusterAddress.Local}:{folder.Path}";

    /// <summary>Parses any cluster address, including <c>local</c> and <c>local:FOLDER</c>.</summary>
    /// <remarks>An address that <c>cluster up</c> has printed is recognised in the directory where it ran.</remarks>
    /// <exception cref="ClusterConnectionException">The text is invalid, or no silo of the folder runs.</exception>
    public static ClusterAddress Resolve(string text) => text.Split(':', 2) switch
    {
        [ClusterAddress.Local] => GetAddress(ClusterFolder.Default),
        [ClusterAddress.Local, [_, ..] path] => GetAddress(new ClusterFolder(path)),
        _ => Recognise(ClusterAddress.Parse(text)),
    };

    /// <summary>Returns the folder with the secrets for an address, or null if it is of another cluster.</summary>
    public static ClusterFolder? FindSecrets(ClusterAddress address) =>
        address.SecretsFolder is { } path ? new ClusterFolder(path) : null;

    /// <summary>Returns the token of a local cluster, or null if the address is of another cluster.</summary>
    public static string? ReadToken(ClusterAddress address) =>
        FindSecrets(address) is { } folder ? SecretFile.Read(folder.TokenFile) : null;

    /// <summary>Adds the secrets to an address of the cluster in the working directory.</summary>
    /// <remarks>The secrets go only to processes that are running, and only to the address on which they listen.
    /// Another user may have the port of one that has exited, or the same port of another loopback address.</remarks>
    internal static ClusterAddress Recognise(ClusterAddress address)
    {
        var folder = ClusterFolder.Default;
        var isLoopback = address is RedisAddress { Host: "127.0.0.1" }
            || (address as HttpAddress)?.Urls.All(url => url.IsLoopback) == true;
        if (address.SecretsFolder is not null || !isLoopback || !File.Exists(folder.TokenFile)
            || ClusterState.Read(folder.Path) is not { } state)
        {
            return address;
        }

        var ports = (address as HttpAddress)?.Urls.Select(url => url.Port) ?? [];
        Uri[] silos = [.. state.Urls.IntersectBy(ports, silo => silo.Port)];
        return address switch
        {
            HttpAddress when silos.Length > 0 => new HttpAddress(silos, address.Text) { SecretsFolder = folder.Path },
            RedisAddress redis when redis.Port == state.Store.Port && state.Store.Process.IsAlive =>
                redis with { SecretsFolder = folder.Path },
            _ => address,
        };
    }

    private static HttpAddress GetAddress(ClusterFolder folder) =>
        FindAddress(folder) ?? throw new ClusterConnectionException(ConnectionFailure.NotRunning,
            $"no local cluster is running in {folder.Path}; start one with: scenariogrid cluster up");
}
