using ScenarioGrid.Client.Contracts;
using StackExchange.Redis;

namespace ScenarioGrid.Client.Redis;

/// <summary>Says what went wrong with Redis, and what to do about it.</summary>
public static class RedisFault
{
    private const int TextMost = 160;

    private const string Unreachable =
        "Check that it runs and that this machine reaches it; work goes on by itself when it answers.";

    private const string Forbidden =
        "Its user may not do this: compare the access list of Redis with deploy/redis/users.acl.";

    private const string Password =
        "Write the one that it has now into that file: it is read again at every try, and work goes on by itself.";

    /// <summary>What is wrong when Redis does not let somebody in.</summary>
    public static readonly string Refused = "refuses the user or password "
        + $"({RedisOptions.UserVariable}, {RedisOptions.PasswordFileVariable})";

    private static readonly string[] Refusals = ["WRONGPASS", "NOAUTH", "AuthenticationFailure"];

    /// <summary>Beginnings of what Redis answers, and what to do then.</summary>
    private static readonly (string Begins, string Do)[] Advice =
    [
        ("NOPERM", Forbidden),
        ("ERR The user executing the script", Forbidden),
        ("MISCONF", "It cannot write its file: free its disk, then it goes on by itself."),
        ("OOM", "Its memory is full: raise maxmemory, or remove ended campaigns."),
        ("READONLY", "This one only repeats another: name the primary."),
        ("LOADING", "It reads its file after a start: work goes on by itself when it has."),
        ("BUSY", "Another script holds it: look who else uses this Redis."),
        ("WRONGTYPE", "Something else writes under this prefix: give the cluster a prefix of its own."),
    ];

    /// <summary>Whether an exception comes from Redis or the way to it.</summary>
    /// <remarks>Questions that wait while their connection ends fail with InvalidOperationException ("Reading is not
    /// allowed after reader was completed").</remarks>
    public static bool Is(Exception e) =>
        e is RedisException or RedisCommandException or TimeoutException or InvalidOperationException
            or OperationCanceledException or IOException;

    /// <summary>Whether Redis runs but does not take the user or password, however deep the client hides it.</summary>
    public static bool IsRefusal(Exception? e) => e is not null
        && (e is RedisConnectionException { FailureType: ConnectionFailureType.AuthenticationFailure }
            || Refusals.Any(r => e.Message.Contains(r, StringComparison.Ordinal)) || IsRefusal(e.InnerException));

    /// <summary>The exception that the ledger knows.</summary>
    /// <param name="e">What happened.</param>
    /// <param name="address">Hosts and ports.</param>
    /// <param name="isRefusal">True when Redis does not take the user or password.</param>
    public static StoreException Named(Exception e, string address, bool isRefusal)
    {
        var (problem, todo) = e switch
        {
            _ when isRefusal => (Refused, Password),
            RedisServerException => ($"says: {First(e.Message)}", ForAnswer(e.Message)),
            ObjectDisposedException => ("is closed to this silo", "The silo is stopping; ask another."),
            TimeoutException => ($"did not answer in {RedisOptions.OperationMs} ms", Unreachable),
            _ => ($"is not connected ({First(e.Message.Split(" (")[0])})", Unreachable),
        };
        return new($"Redis at {address} {problem}. {todo}", e);
    }

    private static string ForAnswer(string answer)
    {
        foreach (var (begins, todo) in Advice)
        {
            if (answer.StartsWith(begins, StringComparison.Ordinal))
            {
                return todo;
            }
        }

        return "Look into its log.";
    }

    /// <summary>The client's messages run on for a screen of counters; their beginning says what matters.</summary>
    private static string First(string message)
    {
        var end = message.AsSpan().IndexOfAny('\r', '\n');
        var line = (end < 0 ? message : message[..end]).TrimEnd('.', ' ');
        return line.Length <= TextMost ? line : line[..TextMost];
    }
}
