namespace ScenarioGrid.Client.Remote;

/// <summary>The reason why a client cannot use a cluster.</summary>
public enum ConnectionFailure
{
    /// <summary>The cluster's address is malformed.</summary>
    InvalidAddress,

    /// <summary>A file or variable with a secret cannot be used.</summary>
    InvalidSecret,

    /// <summary>The cluster lacks a plug-in that the campaign uses, or has another build of it.</summary>
    PluginMismatch,

    /// <summary>The cluster did not respond before the client stopped retrying.</summary>
    Unreachable,

    /// <summary>The cluster kept rejecting requests because of a rate limit or a full queue.</summary>
    Busy,

    /// <summary>The address names a local cluster, and none of its silos is running.</summary>
    NotRunning,
}

/// <summary>A failure to use a cluster that the client does not retry any further.</summary>
/// <param name="failure">The reason.</param>
/// <param name="message">One line for the user.</param>
public sealed class ClusterConnectionException(ConnectionFailure failure, string message) : Exception(message)
{
    /// <summary>The reason.</summary>
    public ConnectionFailure Failure { get; } = failure;
}
