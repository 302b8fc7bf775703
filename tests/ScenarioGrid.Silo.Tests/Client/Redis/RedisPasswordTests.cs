using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Silo.Store;
using ScenarioGrid.Silo.Tests.Store;
using StackExchange.Redis;

namespace ScenarioGrid.Silo.Tests.Client.Redis;

/// <summary>The password of Redis may change while silos run.</summary>
public sealed class RedisPasswordTests : IAsyncLifetime
{
    private readonly RedisServer server = new(redis: true, "--requirepass", "canary-old");
    private readonly string file = Path.GetTempFileName();

    public async Task InitializeAsync()
    {
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        await server.InitializeAsync();
    }

    public Task DisposeAsync()
    {
        File.Delete(file);
        return RedisServer.IsRedis ? server.DisposeAsync() : Task.CompletedTask;
    }

    [SkippableFact]
    public async Task A_changed_password_is_said_as_such_and_used_as_soon_as_its_file_has_it()
    {
        await File.WriteAllTextAsync(file, "canary-old\n");
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(server.Address, file), "sg:test:");
        Assert.True(await store.GetTimeAsync() > 0);
        var admin = await ConnectionMultiplexer.ConnectAsync($"{server.Address},password=canary-old,allowAdmin=true");
        await admin.GetServers()[0].ConfigSetAsync("requirepass", "canary-new");
        await admin.GetDatabase().ExecuteAsync("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes");
        await admin.CloseAsync(allowCommandsToComplete: false);

        var fault = await Eventually.Holds(async () =>
            await Fault(store) is { } said && said.Contains(" refuses ") ? said : null);
        Assert.Contains($"Redis at {server.Address} refuses the user or password", fault, StringComparison.Ordinal);
        Assert.Contains("SCENARIOGRID_REDIS_PASSWORD_FILE", fault, StringComparison.Ordinal);
        Assert.DoesNotContain("canary", fault, StringComparison.Ordinal);
        await File.WriteAllTextAsync(file, "canary-new\n");
        await Eventually.Holds(async () => await Fault(store) is null ? "" : null);
    }

    private static async Task<string?> Fault(IJobStore store)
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
