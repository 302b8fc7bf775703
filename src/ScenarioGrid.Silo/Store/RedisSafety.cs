using ScenarioGrid.Client.Redis;
using StackExchange.Redis;

namespace ScenarioGrid.Silo.Store;

/// <summary>Whether Redis keeps what it answered: it must delete nothing when it is full, and sync a log before it
/// answers.</summary>
public static class RedisSafety
{
    /// <summary>What is wrong with the settings of Redis and how to mend it, in one line; null for nothing.</summary>
    /// <remarks>A service that hides a setting is believed.</remarks>
    /// <exception cref="RedisException">Redis does not answer.</exception>
    public static async Task<string?> ProblemAsync(IConnectionMultiplexer redis)
    {
        var server = redis.GetServers()[0];
        var says = (await server.InfoRawAsync() ?? "").Split('\n', StringSplitOptions.TrimEntries);
        var sync = await SyncAsync(server);
        var problem = FindProblem(says, sync);
        return problem is null ? null : $"Redis at {RedisOptions.Address(redis)}: {problem}";
    }

    private static string? FindProblem(string[] info, string? sync)
    {
        if (Of(info, "maxmemory_policy") is { } policy and not "noeviction")
        {
            return $"maxmemory-policy is {policy}, so it deletes results when its memory is full; set it to noeviction";
        }

        if (Of(info, "aof_enabled") == "0")
        {
            return "appendonly is no, so its next restart loses what it answered; "
                + "set it to yes, and appendfsync to always";
        }

        if (Of(info, "unexpected_error_replies") is { } errors and not "0")
        {
            return $"{errors} commands failed while it replayed its append-only file, so data is missing; "
                + "give its user default the permissions of deploy/redis/users.acl and restart it";
        }

        return sync is null or "always"
            ? null
            : $"appendfsync is {sync}, so a power cut loses the last that it answered; set it to always";
    }

    private static string? Of(string[] lines, string name) =>
        lines.FirstOrDefault(l => l.StartsWith(name + ":", StringComparison.Ordinal))?[(name.Length + 1)..];

    private static async Task<string?> SyncAsync(IServer server)
    {
        try
        {
            return (await server.ConfigGetAsync("appendfsync")).Select(s => s.Value).FirstOrDefault();
        }
        catch (RedisServerException)
        {
            // Many services allow nobody to read settings.
            return null;
        }
    }
}
