using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Silo.Store;
using ScenarioGrid.Silo.Tests.Store;
using StackExchange.Redis;

namespace ScenarioGrid.Silo.Tests.Client.Redis;

/// <summary>What the store says and does while Redis is not as it should be.</summary>
public sealed class RedisFaultTests : IAsyncLifetime
{
    private const int Tries = 2_400;

    private readonly RedisServer server = new();

    public Task InitializeAsync() => server.InitializeAsync();

    public Task DisposeAsync() => server.DisposeAsync();

    [Fact]
    public async Task After_a_crash_of_Redis_the_same_store_goes_on_with_all_it_answered()
    {
        await using var store = await Open();
        for (var i = 0; i < 100; i++)
        {
            Assert.True(await store.ApplyAsync(new("r", i, BitConverter.GetBytes(i), new StoreEffect.Append("l", [1]),
                new StoreEffect.Add("c", "n", 1), new StoreEffect.Include("s", $"{i}"))));
        }

        server.Kill();
        var fault = await Assert.ThrowsAsync<StoreException>(() => store.ReadAsync("r"));
        Assert.Contains($"Redis at {server.Address}", fault.Message, StringComparison.Ordinal);
        Assert.Contains("Check that it runs", fault.Message, StringComparison.Ordinal);
        await server.Start();
        var read = await Eventually(() => store.ReadAsync("r"));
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
        server.Kill();
        await using var store = await Open();
        await Assert.ThrowsAsync<StoreException>(() => store.GetTimeAsync());
        await server.Start();
        Assert.True(await Eventually(() => store.GetTimeAsync()) > 0);
    }

    [Fact]
    public async Task An_operation_that_gets_no_answer_times_out_and_the_next_works()
    {
        await using var store = await Open();
        await store.ApplyAsync(new("r", 0, [1]));
        server.Pause();
        var fault = await Assert.ThrowsAsync<StoreException>(() => store.ReadAsync("r"));
        Assert.Contains($"Redis at {server.Address} did not answer", fault.Message, StringComparison.Ordinal);
        server.Continue();
        Assert.Equal(1, (await Eventually(() => store.ReadAsync("r")))[0].Version);
    }

    [Fact]
    public async Task A_closed_store_says_so()
    {
        var store = await Open();
        await store.DisposeAsync();
        var fault = await Assert.ThrowsAsync<StoreException>(() => store.GetTimeAsync());
        Assert.Contains("is closed", fault.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Foreign_bytes_under_the_prefix_are_named()
    {
        await using var store = await Open();
        await using var other = await ConnectionMultiplexer.ConnectAsync(server.Address);
        await other.GetDatabase().StringSetAsync("sg:test:r", "not a record");
        var fault = await Assert.ThrowsAsync<StoreException>(() => store.ReadAsync("r"));
        Assert.Contains("a prefix of its own", fault.Message, StringComparison.Ordinal);
    }

    private Task<RedisStore> Open() => RedisStore.OpenAsync(RedisOptions.Parse(server.Address), "sg:test:");

    /// <summary>Asks until the connection is back; every try waits for the client's own answer.</summary>
    private static async Task<T> Eventually<T>(Func<Task<T>> ask)
    {
        using var ticks = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        for (var left = Tries; ; left--)
        {
            try
            {
                return await ask();
            }
            catch (StoreException) when (left > 0)
            {
                await ticks.WaitForNextTickAsync();
            }
        }
    }
}
