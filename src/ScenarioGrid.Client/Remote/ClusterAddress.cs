namespace ScenarioGrid.Client.Remote;

/// <summary>The address of a cluster.</summary>
public abstract record ClusterAddress
{
    /// <summary>The keyword for the development cluster that <c>cluster up</c> started on this machine.</summary>
    public const string Local = "local";

    /// <summary>The keyword for using no cluster, even if the environment names one.</summary>
    public const string None = "none";

    /// <summary>The address as shown in messages. It contains no secret.</summary>
    public abstract string Text { get; }

    /// <summary>The folder with the secrets for this address if it is that of a local cluster, or null.</summary>
    public string? SecretsFolder { get; init; }

    /// <summary>Parses a Redis URL or a comma-separated list of HTTP URLs.</summary>
    /// <exception cref="ClusterConnectionException">The text is not a valid cluster address.</exception>
    public static ClusterAddress Parse(string text)
    {
        var uris = new List<Uri>();
        foreach (var part in text.Split(',', StringSplitOptions.TrimEntries))
        {
            if (!Uri.TryCreate(part, UriKind.Absolute, out var uri) || uri.Host.Length == 0 || uri.Query.Length > 0)
            {
                throw CreateInvalidAddressError(text);
            }

            if (uri.UserInfo.Length > 0)
            {
                throw new ClusterConnectionException(
                    ConnectionFailure.InvalidAddress,
                    "a cluster address must not contain a user name or password; "
                    + "use SCENARIOGRID_TOKEN_FILE or SCENARIOGRID_REDIS_PASSWORD_FILE");
            }

            uris.Add(uri);
        }

        return uris[0].Scheme switch
        {
            "http" or "https" when uris.All(u => u.Scheme is "http" or "https" && u.AbsolutePath == "/") =>
                new HttpAddress(uris),
            "redis" or "rediss" when uris.Count == 1 => ParseRedis(uris[0], text),
            _ => throw CreateInvalidAddressError(text),
        };
    }

    /// <inheritdoc cref="Text"/>
    public sealed override string ToString() => Text;

    private static RedisAddress ParseRedis(Uri uri, string text)
    {
        const int defaultPort = 6379;
        var id = uri.AbsolutePath.Trim('/');
        if (id.Contains('/', StringComparison.Ordinal))
        {
            throw CreateInvalidAddressError(text);
        }

        var port = uri.Port < 0 ? defaultPort : uri.Port;
        return new RedisAddress(uri.Host, port, id.Length > 0 ? id : "scenariogrid", uri.Scheme == "rediss");
    }

    private static ClusterConnectionException CreateInvalidAddressError(string text) => new(
        ConnectionFailure.InvalidAddress,
        $"'{text}' is not a cluster address; write http(s)://host:port, redis://host:port[/clusterId], "
        + $"or {Local} for the cluster that 'cluster up' started on this machine");
}
