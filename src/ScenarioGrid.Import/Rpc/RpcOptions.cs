namespace ScenarioGrid.Import.Rpc;

/// <summary>The settings of the connection to a node.</summary>
/// <param name="Endpoint">The node's URL.</param>
public sealed record RpcOptions(RpcEndpoint Endpoint)
{
    /// <summary>The time allowed for one request.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>The wait before the first retry. It doubles with each further retry.</summary>
    public TimeSpan RetryDelay { get; init; } = TimeSpan.FromMilliseconds(250);

    /// <summary>The longest wait before a retry, even if the provider asks for a longer one.</summary>
    public TimeSpan MaxRetryDelay { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>The handler that sends the requests, or null for the default. The caller disposes it.</summary>
    public HttpMessageHandler? Handler { get; init; }
}
