using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Hosting.Redis;
using ScenarioGrid.Hosting.Tests.Redis;
using StackExchange.Redis;

namespace ScenarioGrid.Hosting.Tests.Client.Redis;

/// <summary>Tests the behaviour and messages of the job store when Redis fails.</summary>
[Trait("Length", "Long")]
public sealed class RedisErrorsTests : IAsyncLifetime
{
    private const int Tries = 2_400;

    private readonly RedisServer _server = new();

    public Task InitializeAsync() => _server.InitializeAsync();

    public Task DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task The_store_reconnects_after_a_Redis_crash_and_keeps_all_acknowledged_writes()
    {
        await using var store = await OpenAsync();
        for (var i = 0; i < 100; i++)
        {
            Assert.True(await store.ApplyAsync(new("r", i, BitConverter.GetBytes(i), new StoreEffect.Append("l", [1]),
                new StoreEffect.Add("c", "n", 1), new StoreEffect.Include("s", $"{i}"))));
        }

        _server.Kill();
        var error = await Assert.ThrowsAsync<StoreException>(() => store.ReadAsync("r"));
        Assert.Contains($"Redis at {_server.Address}", error.Message, StringComparison.Ordinal);
        Assert.Contains("Check that it is running", error.Message, StringComparison.Ordinal);
        await _server.StartAsync();
        var read = await RetryAsync(() => store.ReadAsync("r"));
        Assert.Equal(100, read[0].Version);
        Assert.Equal(99, BitConverter.ToInt32(read[0].Value!));
        Assert.Equal(100, (await store.GetCountersAsync("c"))["n"]);
        Assert.Equal(100, (await store.GetMembersAsync("s")).Length);
        Assert.Equal(100, ((await store.GetEntriesAsync("l", 0, 1000)).Values).Length);
        Assert.True(await store.ApplyAsync(new("r", 100, [1])));
    }

    [Fact]
    public async Task A_store_may_be_opened_before_Redis_runs()
    {
        _server.Kill();
        await using var store = await OpenAsync();
        await Assert.ThrowsAsync<StoreException>(() => store.GetTimeAsync());
        await _server.StartAsync();
        Assert.True(await RetryAsync(() => store.GetTimeAsync()) > 0);
    }

    [Fact]
    public async Task An_operation_without_a_reply_times_out_and_the_next_one_succeeds()
    {
        await using var store = await OpenAsync();
        await store.ApplyAsync(new("r", 0, [1]));
        _server.Pause();
        var error = await Assert.ThrowsAsync<StoreException>(() => store.ReadAsync("r"));
        Assert.Contains($"Redis at {_server.Address} did not respond", error.Message, StringComparison.Ordinal);
        _server.Continue();
        Assert.Equal(1, (await RetryAsync(() => store.ReadAsync("r")))[0].Version);
    }

    [Fact]
    public async Task A_disposed_store_reports_that_it_is_closed()
    {
        var store = await OpenAsync();
        await store.DisposeAsync();
        var error = await Assert.ThrowsAsync<StoreException>(() => store.GetTimeAsync());
        Assert.Contains("is closed", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_key_written_by_another_program_is_reported()
    {
        await using var store = await OpenAsync();
        await using var other = await ConnectionMultiplexer.ConnectAsync(_server.Address);
        await other.GetDatabase().StringSetAsync("sg:test:r", "not a record");
        var error = await Assert.ThrowsAsync<StoreException>(() => store.ReadAsync("r"));
        Assert.Contains("a prefix of its own", error.Message, StringComparison.Ordinal);
    }

    private Task<RedisStore> OpenAsync() => RedisStore.OpenAsync(RedisOptions.Parse(_server.Address), "sg:test:");

    /// <summary>Retries an operation until the connection is restored.</summary>
    private static async Task<T> RetryAsync<T>(Func<Task<T>> operation)
    {
        using var ticks = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        for (var left = Tries; ; left--)
        {
            try
            {
                return await operation();
            }
            catch (StoreException) when (left > 0)
            {
                await ticks.WaitForNextTickAsync();
            }
        }
    }
}
