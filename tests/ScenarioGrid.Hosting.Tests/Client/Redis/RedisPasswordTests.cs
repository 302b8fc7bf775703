using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Hosting.Redis;
using ScenarioGrid.Hosting.Tests.Redis;
using StackExchange.Redis;

namespace ScenarioGrid.Hosting.Tests.Client.Redis;

/// <summary>Tests the rotation of the Redis password while a silo is running.</summary>
[Trait("Length", "Long")]
public sealed class RedisPasswordTests : IAsyncLifetime
{
    private readonly RedisServer _server = new(redis: true, "--requirepass", "canary-old");
    private readonly string _file = Path.GetTempFileName();

    public async Task InitializeAsync()
    {
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        await _server.InitializeAsync();
    }

    public Task DisposeAsync()
    {
        File.Delete(_file);
        return RedisServer.IsRedis ? _server.DisposeAsync() : Task.CompletedTask;
    }

    [SkippableFact]
    public async Task A_rejected_password_is_reported_and_the_new_one_is_read_from_the_file()
    {
        await File.WriteAllTextAsync(_file, "canary-old\n");
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(_server.Address, _file), "sg:test:");
        Assert.True(await store.GetTimeAsync() > 0);
        var admin = await ConnectionMultiplexer.ConnectAsync($"{_server.Address},password=canary-old,allowAdmin=true");
        await admin.GetServers()[0].ConfigSetAsync("requirepass", "canary-new");
        await admin.GetDatabase().ExecuteAsync("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes");
        await admin.CloseAsync(allowCommandsToComplete: false);

        var error = await Eventually.GetAsync(async () =>
    await GetErrorAsync(store) is { } error && error.Contains(" rejects ") ? error : null);
Assert.Contains($"Redis at {_server.Address} rejects the user name", error, StringComparison.Ordinal);
        Assert.Contains("SCENARIOGRID_REDIS_PASSWORD_FILE", error, StringComparison.Ordinal);
        Assert.DoesNotContain("canary", error, StringComparison.Ordinal);
        await File.WriteAllTextAsync(_file, "canary-new\n");
        await Eventually.GetAsync(async () => await GetErrorAsync(store) is null ? "" : null);
    }

    private static async Task<string?> GetErrorAsync(IJobStore store)
    {
        try
        {
            await store.GetTimeAsync();
            return null;
        }
        catch (StoreException e)
        {
            return e.ToString();
        }
    }
}
