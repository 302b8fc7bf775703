using ScenarioGrid.Client.Redis;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Silo.Hosting;
using ScenarioGrid.Silo.Store;
using ScenarioGrid.Silo.Tests.Logging;
using StackExchange.Redis;

namespace ScenarioGrid.Silo.Tests.Store;

/// <summary>A silo knows a Redis that loses what it answered.</summary>
public sealed class RedisSafetyTests
{
    [SkippableTheory]
    [InlineData("--maxmemory-policy allkeys-lru", "maxmemory-policy is allkeys-lru", "set it to noeviction")]
    [InlineData("--appendonly no", "appendonly is no", "set it to yes")]
    [InlineData("--appendfsync everysec", "appendfsync is everysec", "set it to always")]
    public async Task A_Redis_that_may_lose_what_it_answered_is_named_with_its_setting_and_the_mend(
        string option, string names, string mend)
    {
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        var problem = await Problem(new RedisServer(redis: true, option.Split(' ')));
        Assert.Contains(names, problem, StringComparison.Ordinal);
        Assert.Contains(mend, problem, StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task A_safe_Redis_and_the_small_store_are_taken()
    {
        Assert.Null(await Problem(new RedisServer(redis: false)));
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        Assert.Null(await Problem(new RedisServer()));
    }

    [SkippableFact]
    public async Task A_Redis_that_failed_to_replay_its_log_is_rejected()
    {
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        var server = new RedisServer(
            redis: true, "--user", "default", "off", "--user", "grid", "on", ">secret", "~*", "&*", "+@all");
        var options = RedisOptions.Parse($"{server.Address},user=grid,password=secret");
        await server.InitializeAsync();
        try
        {
            await using (var store = await RedisStore.OpenAsync(options, "sg:test:"))
            {
                await store.ApplyAsync(new("record", 0, [1], new StoreEffect.Put("other", [1])));
            }

            server.Kill();
            await server.Start();
            await using var redis = await ConnectionMultiplexer.ConnectAsync(options);
            await Eventually.Holds(async () =>
                (await redis.GetServers()[0].InfoRawAsync())!.Contains("\nloading:0") ? redis : null);

            Assert.Contains("users.acl", await RedisSafety.ProblemAsync(redis), StringComparison.Ordinal);
        }
        finally
        {
            await server.DisposeAsync();
        }
    }

    [SkippableFact]
    public async Task What_a_service_hides_is_believed()
    {
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        Assert.Null(await Problem(new RedisServer(
            redis: true, "--appendfsync", "everysec", "--rename-command", "CONFIG", "")));
    }

    [SkippableFact]
    public async Task A_change_while_the_silo_runs_is_said_once_and_so_is_its_end()
    {
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        var server = new RedisServer();
        await server.InitializeAsync();
        await using var redis = await ConnectionMultiplexer.ConnectAsync(RedisOptions.Parse(server.Address));
        var log = new Lines<RedisSafetyMonitor>();
        var watch = new RedisSafetyMonitor(redis, TimeProvider.System, log);
        await watch.LookAsync();
        Assert.Empty(log.All);
        await redis.GetServers()[0].ConfigSetAsync("maxmemory-policy", "volatile-lru");
        await watch.LookAsync();
        await watch.LookAsync();
        Assert.StartsWith("Critical UNSAFE_STORE: ", Assert.Single(log.All), StringComparison.Ordinal);
        await redis.GetServers()[0].ConfigSetAsync("maxmemory-policy", "noeviction");
        await watch.LookAsync();
        Assert.Equal(2, log.All.Count);
        await server.DisposeAsync();
    }

    private static async Task<string?> Problem(RedisServer server)
    {
        await server.InitializeAsync();
        try
        {
            await using var redis = await ConnectionMultiplexer.ConnectAsync(RedisOptions.Parse(server.Address));
            return await RedisSafety.ProblemAsync(redis);
        }
        finally
        {
            await server.DisposeAsync();
        }
    }
}
