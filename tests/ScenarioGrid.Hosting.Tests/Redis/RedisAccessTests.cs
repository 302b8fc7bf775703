using System.Net;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;
using Orleans.Storage;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Hosting.Redis;
using StackExchange.Redis;

namespace ScenarioGrid.Hosting.Tests.Redis;

/// <summary>Tests that the deployed Redis ACL permits what a silo needs and nothing else.</summary>
[Trait("Length", "Long")]
public sealed class RedisAccessTests : IAsyncLifetime
{
    private const string Password = "canary-7d1f";

    private readonly string _aclFile = Path.GetTempFileName();
    private RedisServer? _server;

    public async Task InitializeAsync()
    {
        // Garnet does not support ACL rules for keys.
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        var deployed = await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "users.acl"));
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Password)));
        await File.WriteAllTextAsync(_aclFile, deployed.Replace(">PASSWORD ", $"#{hash} ", StringComparison.Ordinal)
            + "user auditor on >auditor ~* &* +@all\n");
        _server = new(redis: true, "--aclfile", _aclFile);
        await _server.InitializeAsync();
    }

    public async Task DisposeAsync()
    {
        File.Delete(_aclFile);
        await (_server?.DisposeAsync() ?? Task.CompletedTask);
    }

    [SkippableFact]
    public async Task The_ACL_permits_every_job_store_operation()
    {
        await using var store = await OpenStoreAsync(Password);
        StoreEffect[] everyEffect =
        [
            new StoreEffect.Put("p", [1]), new StoreEffect.Add("c", "x", 1), new StoreEffect.Include("s", "m"),
            new StoreEffect.Exclude("s", "n"), new StoreEffect.Append("l", [1], 1), new StoreEffect.Append("l", [2], 1),
            new StoreEffect.Delete("p"),
        ];
        Assert.True(await store.ApplyAsync(new("r", 0, [1], everyEffect)));
        Assert.True(await store.ApplyAsync(new("r", 1, null)));
        Assert.Equal(["m"], await store.GetMembersAsync("s"));
        Assert.Equal(1, (await store.GetCountersAsync("c"))["x"]);
        Assert.Equal([[2]], (await store.GetEntriesAsync("l", 0, 5)).Values);
        Assert.Equal("one", await store.GetOrSetEpochAsync("one"));
        Assert.True(await store.GetTimeAsync() > 0);
        Assert.Null((await store.ReadAsync("r"))[0].Value);
        Assert.Empty(await GetAclDenialsAsync());
    }

    [SkippableFact]
    public async Task The_ACL_permits_Orleans_membership_reminders_and_storage_before_and_after_a_restart()
    {
        var builder = Host.CreateApplicationBuilder();
        builder.UseOrleans(silo => silo
            .UseRedisClustering(redis => redis.ConfigurationOptions = Options(Password))
            .AddRedisGrainStorageAsDefault(redis =>
            {
                redis.ConfigurationOptions = Options(Password);
                redis.DeleteStateOnClear = true;
            })
            .UseRedisReminderService(redis => redis.ConfigurationOptions = Options(Password))
            .Configure<ClusterOptions>(o =>
            {
                o.ServiceId = "scenariogrid";
                o.ClusterId = "test";
            })
            .ConfigureEndpoints(IPAddress.Loopback, FreePort.Reserve(), FreePort.Reserve()));
        using var host = builder.Build();
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        await host.StartAsync(limit.Token);
        var hosts = await host.Services.GetRequiredService<IGrainFactory>().GetGrain<IManagementGrain>(0).GetHosts();
        Assert.Equal(Orleans.Runtime.SiloStatus.Active, Assert.Single(hosts).Value);
        var reminders = host.Services.GetRequiredService<IReminderTable>();
        var storage = host.Services.GetRequiredService<IGrainStorage>();
        await UseRemindersAsync(reminders);
        await UseStorageAsync(storage);
        Assert.Empty(await GetAclDenialsAsync());
        await RestartRedisAsync(reminders, storage);
        await UseRemindersAsync(reminders);
        await UseStorageAsync(storage);
        await host.StopAsync(limit.Token);
        Assert.Empty(await GetAclDenialsAsync());
    }

    [SkippableTheory]
    [InlineData("FLUSHALL")]
    [InlineData("FLUSHDB")]
    [InlineData("SHUTDOWN", "NOSAVE")]
    [InlineData("CONFIG", "SET", "appendonly", "no")]
    [InlineData("KEYS", "*")]
    [InlineData("GET", "foreign")]
    [InlineData("DEL", "scenariogrid/members/cluster")]
    [InlineData("SET", "scenariogrid/members/cluster", "x")]
    [InlineData("ACL", "LIST")]
    public async Task The_ACL_denies_commands_that_a_silo_does_not_need(string command, params string[] rest)
    {
        await using var redis = await ConnectionMultiplexer.ConnectAsync(Options(Password));
        var error = await Assert.ThrowsAnyAsync<RedisException>(() =>
            redis.GetDatabase().ExecuteAsync(command, [.. rest]));
        Assert.Contains("NOPERM", error.Message, StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task The_error_for_a_wrong_password_does_not_contain_the_password()
    {
        const string wrong = "canary-wrong";
        await using var store = await OpenStoreAsync(wrong);
        var error = await Assert.ThrowsAsync<StoreException>(() => store.GetTimeAsync());
        Assert.Contains($"Redis at {_server!.Address}", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain(wrong, error.ToString(), StringComparison.Ordinal);
    }

    private static async Task UseRemindersAsync(IReminderTable table)
    {
        var entry = new ReminderEntry
        {
            GrainId = GrainId.Create("campaign", "c"), ReminderName = "wake", StartAt = DateTime.UtcNow,
            Period = TimeSpan.FromHours(1),
        };
        await table.UpsertRow(entry);
        var kept = await table.ReadRow(entry.GrainId, entry.ReminderName);
        Assert.Single((await table.ReadRows(entry.GrainId)).Reminders);
        Assert.True(await table.RemoveRow(entry.GrainId, entry.ReminderName, kept!.ETag!));
    }

    private static async Task UseStorageAsync(IGrainStorage storage)
    {
        var grain = GrainId.Create("campaign", "c");
        var state = new GrainState<List<string>>(["first"]);
        await storage.WriteStateAsync("state", grain, state);
        state.State!.Add("second");
        await storage.WriteStateAsync("state", grain, state);
        await storage.ReadStateAsync("state", grain, state);
        Assert.Equal(["first", "second"], state.State);
        await storage.ClearStateAsync("state", grain, state);
    }

    /// <summary>Kills and restarts Redis, and checks that a reminder and a grain's state survive.</summary>
    private async Task RestartRedisAsync(IReminderTable reminders, IGrainStorage storage)
    {
        var grain = GrainId.Create("monitor", "m");
        var state = new GrainState<List<string>>(["kept"]);
        await storage.WriteStateAsync("state", grain, state);
        await reminders.UpsertRow(new ReminderEntry
        {
            GrainId = grain, ReminderName = "tick", StartAt = DateTime.UtcNow.AddDays(1), Period = TimeSpan.FromDays(1),
        });

        _server!.Kill();
        await _server.StartAsync();

        var read = new GrainState<List<string>>([]);
        await RetryWhileDisconnectedAsync(() => storage.ReadStateAsync("state", grain, read));
        await RetryWhileDisconnectedAsync(() => reminders.ReadRows(grain));
        Assert.Equal(["kept"], read.State);
        Assert.Equal(state.ETag, read.ETag);
        Assert.Equal(grain, Assert.Single((await reminders.ReadRows(0, 0)).Reminders).GrainId);
    }

    /// <summary>Repeats a call. The Redis client holds each attempt until it reconnects or times out.</summary>
    private static async Task RetryWhileDisconnectedAsync(Func<Task> call)
    {
        const int maxAttempts = 20;
        for (var attempt = 1; attempt < maxAttempts; attempt++)
        {
            if (await Record.ExceptionAsync(call) is null)
            {
                return;
            }
        }

        await call();
    }

    private ConfigurationOptions Options(string password) =>
        RedisOptions.Parse($"{_server!.Address},user=scenariogrid,password={password}");

    private Task<RedisStore> OpenStoreAsync(string password) => RedisStore.OpenAsync(Options(password), "sg:test:");

    /// <summary>Returns the entries of the Redis ACL log, which records denied commands.</summary>
    private async Task<string[]> GetAclDenialsAsync()
    {
        await using var auditor = await ConnectionMultiplexer.ConnectAsync(
            $"{_server!.Address},user=auditor,password=auditor");
        var log = (RedisResult[])(await auditor.GetDatabase().ExecuteAsync("ACL", "LOG"))!;
        return [.. log.Select(l => string.Join(' ', ((RedisResult[])l!).Select(f => f.ToString())))];
    }
}
