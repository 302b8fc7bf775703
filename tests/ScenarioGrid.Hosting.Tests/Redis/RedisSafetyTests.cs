using ScenarioGrid.Client.Redis;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Hosting.Redis;
using ScenarioGrid.Hosting.Tests.Logging;
using StackExchange.Redis;

namespace ScenarioGrid.Hosting.Tests.Redis;

/// <summary>Tests the detection of Redis configurations that can lose acknowledged writes.</summary>
[Trait("Length", "Long")]
public sealed class RedisSafetyTests
{
    [SkippableTheory]
    [InlineData("--maxmemory-policy allkeys-lru", "maxmemory-policy is allkeys-lru", "set it to noeviction")]
    [InlineData("--appendonly no", "appendonly is no", "set it to yes")]
    [InlineData("--appendfsync everysec", "appendfsync is everysec", "set it to always")]
    public async Task An_unsafe_setting_is_reported_with_its_fix(
        string option, string description, string fix)
    {
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        var problem = await CheckServerAsync(new RedisServer(redis: true, option.Split(' ')));
        Assert.Contains(description, problem, StringComparison.Ordinal);
        Assert.Contains(fix, problem, StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task A_durable_Redis_and_the_bundled_store_are_accepted()
    {
        Assert.Null(await CheckServerAsync(new RedisServer(redis: false)));
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        Assert.Null(await CheckServerAsync(new RedisServer()));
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
            await server.StartAsync();
            await using var redis = await ConnectionMultiplexer.ConnectAsync(options);
            await Eventually.GetAsync(async () =>
                (await redis.GetServers()[0].InfoRawAsync())!.Contains("\nloading:0") ? redis : null);

            Assert.Contains("users.acl", await RedisSafety.CheckAsync(redis), StringComparison.Ordinal);
        }
        finally
        {
            await server.DisposeAsync();
        }
    }

    [SkippableFact]
    public async Task A_hidden_setting_is_assumed_to_be_safe()
    {
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        Assert.Null(await CheckServerAsync(new RedisServer(
            redis: true, "--appendfsync", "everysec", "--rename-command", "CONFIG", "")));
    }

    [SkippableFact]
    public async Task An_unsafe_change_at_run_time_is_logged_once_and_so_is_its_correction()
    {
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        var server = new RedisServer();
        await server.InitializeAsync();
        await using var redis = await ConnectionMultiplexer.ConnectAsync(RedisOptions.Parse(server.Address));
        var log = new RecordingLogger<RedisSafetyMonitor>();
        var monitor = new RedisSafetyMonitor(redis, TimeProvider.System, log);
        await monitor.CheckAsync();
        Assert.Empty(log.Messages);
        await redis.GetServers()[0].ConfigSetAsync("maxmemory-policy", "volatile-lru");
        await monitor.CheckAsync();
        await monitor.CheckAsync();
        Assert.StartsWith("Critical UNSAFE_STORE: ", Assert.Single(log.Messages), StringComparison.Ordinal);
        await redis.GetServers()[0].ConfigSetAsync("maxmemory-policy", "noeviction");
        await monitor.CheckAsync();
        Assert.Equal(2, log.Messages.Count);
        await server.DisposeAsync();
    }

    private static async Task<string?> CheckServerAsync(RedisServer server)
    {
        await server.InitializeAsync();
        try
        {
            await using var redis = await ConnectionMultiplexer.ConnectAsync(RedisOptions.Parse(server.Address));
            return await RedisSafety.CheckAsync(redis);
        }
        finally
        {
            await server.DisposeAsync();
        }
    }
}
