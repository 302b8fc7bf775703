using ScenarioGrid.Client.Redis;
using StackExchange.Redis;

namespace ScenarioGrid.Silo.Store;

/// <summary>
/// The check that Redis is configured for durability. It must not evict keys, and it must fsync its append-only file
/// before it acknowledges a write.
/// </summary>
internal static class RedisSafety
{
    /// <summary>Returns a one-line description of an unsafe setting and its fix, or null if there is none.</summary>
    /// <remarks>A setting that a managed service hides is assumed to be safe.</remarks>
    /// <exception cref="RedisException">Redis does not respond.</exception>
    public static async Task<string?> CheckAsync(IConnectionMultiplexer redis)
    {
        var server = redis.GetServers()[0];
        var info = (await server.InfoRawAsync() ?? "").Split('\n', StringSplitOptions.TrimEntries);
        var sync = await ReadFsyncPolicyAsync(server);
        var problem = FindProblem(info, sync);
        return problem is null ? null : $"Redis at {RedisOptions.FormatAddress(redis)}: {problem}";
    }

    private static string? FindProblem(string[] info, string? sync)
    {
        if (FindField(info, "maxmemory_policy") is { } policy and not "noeviction")
        {
            return $"maxmemory-policy is {policy}, so it deletes results when its memory is full; set it to noeviction";
        }

        if (FindField(info, "aof_enabled") == "0")
        {
            return "appendonly is no, so a restart loses acknowledged writes; "
                + "set it to yes, and appendfsync to always";
        }

        if (FindField(info, "unexpected_error_replies") is { } errors and not "0")
        {
            return $"{errors} commands failed while it replayed its append-only file, so data is missing; "
                + "give its user default the permissions of deploy/redis/users.acl and restart it";
        }

        return sync is null or "always"
            ? null
            : $"appendfsync is {sync}, so a power cut loses the latest acknowledged writes; set it to always";
    }

    private static string? FindField(string[] lines, string name) =>
        lines.FirstOrDefault(l => l.StartsWith(name + ":", StringComparison.Ordinal))?[(name.Length + 1)..];

    private static async Task<string?> ReadFsyncPolicyAsync(IServer server)
    {
        try
        {
            return (await server.ConfigGetAsync("appendfsync")).Select(s => s.Value).FirstOrDefault();
        }
        catch (RedisServerException)
        {
            // Many managed services disable the CONFIG command.
            return null;
        }
    }
}
