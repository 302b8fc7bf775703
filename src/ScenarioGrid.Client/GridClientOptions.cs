namespace ScenarioGrid.Client;

/// <summary>The options of a <see cref="GridClient"/>. The defaults are those of the command line.</summary>
public sealed class GridClientOptions
{
    /// <summary>The default of <see cref="RetryTimeout"/>, which is 30 s.</summary>
    public static TimeSpan DefaultRetryTimeout { get; } = TimeSpan.FromSeconds(30);

    /// <summary>The bearer token for an HTTP address, or null for the one in the environment.</summary>
    public string? Token { get; init; }

    /// <summary>The file with the Redis password for a Redis address, or null for the one in the environment.</summary>
    public string? RedisPasswordFile { get; init; }

    /// <summary>The file with the silos' certificate for a Redis address, or null for the one in the environment.
    /// </summary>
    public string? CertificateFile { get; init; }

    /// <summary>The time for which a call is repeated while the cluster does not respond.</summary>
    public TimeSpan RetryTimeout { get; init; } = DefaultRetryTimeout;

    /// <summary>Receives a line when a call has to wait, or when a token is sent unencrypted.</summary>
    public Action<string> Warn { get; init; } = _ => { };
}
