using System.Net.Sockets;
using System.Security.Authentication;
using ScenarioGrid.Client.Contracts;
using StackExchange.Redis;

namespace ScenarioGrid.Client.Redis;

/// <summary>Classifies Redis errors and describes them together with their remedy.</summary>
public static class RedisErrors
{
    private const int MaxMessageLength = 160;

    private const string UnreachableRemedy =
        "Check that it is running and reachable from this machine. Work resumes automatically when it responds.";

    private const string PermissionRemedy =
        "The Redis user lacks a permission. Compare the ACL of Redis with deploy/redis/users.acl.";

    private const string PasswordRemedy =
        "Write the current password to that file. It is read at every attempt, and work resumes automatically.";

    /// <summary>The description of a failed authentication.</summary>
    public static readonly string AuthenticationFailed = "rejects the user name or password "
        + $"({RedisOptions.UserVariable}, {RedisOptions.PasswordFileVariable})";

    private static readonly string[] AuthenticationMarkers = ["WRONGPASS", "NOAUTH", "AuthenticationFailure"];

    /// <summary>The prefixes of Redis error replies, each with its remedy.</summary>
    private static readonly (string Prefix, string Remedy)[] Advice =
    [
        ("NOPERM", PermissionRemedy),
        ("ERR The user executing the script", PermissionRemedy),
        ("MISCONF", "It cannot write its data file. Free disk space, and work resumes automatically."),
        ("OOM", "Its memory is full. Raise maxmemory, or remove campaigns that have ended."),
        ("READONLY", "This server is a replica. Connect to the primary."),
        ("LOADING", "It is loading its data after a restart. Work resumes automatically afterwards."),
        ("BUSY", "Another script is blocking it. Check which other programs use this Redis server."),
        ("WRONGTYPE", "Another program writes keys with this prefix. Give the cluster a prefix of its own."),
    ];

    /// <summary>Returns true if an exception comes from Redis or from the connection to it.</summary>
    /// <remarks>
    /// Commands that are pending when their connection closes fail with InvalidOperationException ("Reading is not
    /// allowed after reader was completed").
    /// </remarks>
    public static bool IsRedisError(Exception e) =>
        e is RedisException or RedisCommandException or TimeoutException or InvalidOperationException
            or OperationCanceledException or IOException;

    /// <summary>Returns true if an exception, or any inner exception, reports a failed authentication.</summary>
    /// <remarks>The client gives a failed TLS handshake the same type of failure.</remarks>
    public static bool IsAuthenticationFailure(Exception? e) => e is not null && DescribeNetworkFault(e) is null
        && (e is RedisConnectionException { FailureType: ConnectionFailureType.AuthenticationFailure }
            || AuthenticationMarkers.Any(marker => e.Message.Contains(marker, StringComparison.Ordinal))
            || IsAuthenticationFailure(e.InnerException));

    /// <summary>Returns a phrase for a rejected certificate or an unknown host, or null for any other cause.</summary>
    public static string? DescribeNetworkFault(Exception? e) => e switch
    {
        null => null,
        AuthenticationException => $"has a certificate that this machine does not accept ({Shorten(e.Message)})",
        SocketException { SocketErrorCode: SocketError.HostNotFound or SocketError.NoData or SocketError.TryAgain } =>
            "has a host name that does not resolve",
        AggregateException all => all.InnerExceptions.Select(DescribeNetworkFault).OfType<string>().FirstOrDefault(),
        _ => DescribeNetworkFault(e.InnerException),
    };

    /// <summary>Converts a Redis error to the exception that callers of the job store handle.</summary>
    /// <param name="e">The error.</param>
    /// <param name="address">The hosts and ports of Redis.</param>
    /// <param name="isAuthenticationFailure">True if Redis rejects the user name or password.</param>
    public static StoreException ToStoreException(Exception e, string address, bool isAuthenticationFailure)
    {
        var (problem, remedy) = e switch
        {
            _ when isAuthenticationFailure => (AuthenticationFailed, PasswordRemedy),
            _ when DescribeNetworkFault(e) is { } fault => (fault, UnreachableRemedy),
            RedisServerException => ($"returned an error: {Shorten(e.Message)}", FindRemedy(e.Message)),
            ObjectDisposedException => ("is closed to this silo", "The silo is stopping. Use another silo."),
            TimeoutException => ($"did not respond within {RedisOptions.OperationTimeoutMs} ms", UnreachableRemedy),
            _ => ($"is not connected ({Shorten(e.Message.Split(" (")[0])})", UnreachableRemedy),
        };
        return new($"Redis at {address} {problem}. {remedy}", e);
    }

    private static string FindRemedy(string reply)
    {
        foreach (var (prefix, remedy) in Advice)
        {
            if (reply.StartsWith(prefix, StringComparison.Ordinal))
            {
                return remedy;
            }
        }

        return "See the Redis log for details.";
    }

    /// <summary>Returns the start of a message. The Redis client appends many diagnostic counters to it.</summary>
    private static string Shorten(string message)
    {
        var end = message.AsSpan().IndexOfAny('\r', '\n');
        var line = (end < 0 ? message : message[..end]).TrimEnd('.', ' ');
        return line.Length <= MaxMessageLength ? line : line[..MaxMessageLength];
    }
}
