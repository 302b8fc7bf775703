using System.Globalization;
using ScenarioGrid.Client.Redis;
using StackExchange.Redis;

namespace ScenarioGrid.Hosting.Redis;

/// <summary>
/// The checks that a Redis server can hold a cluster's state. It must be standalone and have free memory, it must not
/// evict keys, and it must fsync its append-only file before it acknowledges a write.
/// </summary>
internal static class RedisSafety
{
    /// <summary>Returns a one-line description of an unsafe setting and its fix, or null if there is none.</summary>
    /// <remarks>A setting that a managed service hides is assumed to be safe.</remarks>
    /// <exception cref="RedisException">Redis does not respond.</exception>
    public static async Task<string?> CheckAsync(IConnectionMultiplexer redis)
    {
        var server = redis.GetServers()[0];
        var info = await ReadInfoAsync(server);
        var sync = await ReadFsyncPolicyAsync(server);
        var problem = FindProblem(info, sync);
        return problem is null ? null : $"Redis at {RedisOptions.FormatAddress(redis)}: {problem}";
    }

    /// <summary>Returns a description and its fix if the server is not a standalone one, or else null.</summary>
    /// <remarks>A Sentinel fails the usual handshake, so this opens a connection with only its commands.</remarks>
    public static async Task<string?> FindUnsupportedModeAsync(ConfigurationOptions options)
    {
        var probe = options.Clone();
        probe.CommandMap = CommandMap.Sentinel;
        probe.AbortOnConnectFail = true;
        probe.ConnectRetry = 1;
        try
        {
            await using var redis = await ConnectionMultiplexer.ConnectAsync(probe);
            var info = await ReadInfoAsync(redis.GetServers()[0]);
            var subject = $"Redis at {RedisOptions.FormatAddress(redis)}";
            return (FindField(info, "redis_mode") ?? FindField(info, "server_mode")) switch
            {
                "cluster" => $"{subject} runs in cluster mode, which cannot change several keys in one transaction; "
                    + "use a server with cluster-enabled no",
                "sentinel" => $"{subject} is a Sentinel; give an address that always leads to the primary",
                _ => null,
            };
        }
        catch (Exception e) when (RedisErrors.IsRedisError(e))
        {
            // The wait for Redis reports a server that does not respond.
            return null;
        }
    }

    /// <summary>Returns a description and its fix if Redis rejects writes for lack of memory, or else null.</summary>
    /// <exception cref="RedisException">Redis does not respond.</exception>
    public static async Task<string?> CheckMemoryAsync(IConnectionMultiplexer redis)
    {
        var info = await ReadInfoAsync(redis.GetServers()[0]);
        long ReadBytes(string name) => long.Parse(FindField(info, name) ?? "0", CultureInfo.InvariantCulture);

        var used = ReadBytes("used_memory") - ReadBytes("mem_not_counted_for_evict");
        var limit = ReadBytes("maxmemory");
        if (limit == 0 || used < limit)
        {
            return null;
        }

        var usage = FormattableString.Invariant($"{used / 1e6:N0} of {limit / 1e6:N0} MB");
        return $"Redis at {RedisOptions.FormatAddress(redis)} is full ({usage}), so no silo can join the cluster; "
            + "raise maxmemory, start the silos, and then remove campaigns that have ended";
    }

    private static async Task<string[]> ReadInfoAsync(IServer server) =>
        (await server.InfoRawAsync() ?? "").Split('\n', StringSplitOptions.TrimEntries);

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
