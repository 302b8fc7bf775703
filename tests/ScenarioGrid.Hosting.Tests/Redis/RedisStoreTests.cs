using System.Collections.Concurrent;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Tests.JobStore;
using ScenarioGrid.Hosting.Redis;
using StackExchange.Redis;

namespace ScenarioGrid.Hosting.Tests.Redis;

[Trait("Length", "Long")]
public sealed class RedisStoreTests(RedisServer server)
    : JobStoreContract, IClassFixture<RedisServer>, IAsyncLifetime
{
    /// <summary>
    /// A key prefix for each test, so that tests can share a server and still start with an empty store.
    /// </summary>
    private readonly string _prefix = $"sg:{Guid.NewGuid():n}:";
    private readonly ConcurrentBag<RedisStore> _opened = [];
    private IJobStore? _store;

    protected override IJobStore Store => _store!;

    public async Task InitializeAsync() => _store = await ConnectAgain();

    public async Task DisposeAsync() => await Task.WhenAll(_opened.Select(s => s.DisposeAsync().AsTask()));

    protected override async Task<IJobStore> ConnectAgain()
    {
        var another = await RedisStore.OpenAsync(RedisOptions.Parse(server.Address), _prefix);
        _opened.Add(another);
        return another;
    }

    [Fact]
    public async Task Every_key_begins_with_the_prefix()
    {
        await Store.ApplyAsync(new("r", 0, [1], new StoreEffect.Put("p", [1]), new StoreEffect.Add("c", "x", 1),
            new StoreEffect.Include("s", "m"), new StoreEffect.Append("l", [1], 1)));
        await Store.GetOrSetEpochAsync("one");
        await using var other = await ConnectionMultiplexer.ConnectAsync(server.Address);
        var keys = other.GetServer(server.Address).Keys(pattern: _prefix + "*")
            .Select(k => ((string)k!)[_prefix.Length..]);
        Assert.Equal("c epoch l p r s".Split(' '), keys.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Stores_with_different_prefixes_are_independent()
    {
        await using var other = await RedisStore.OpenAsync(RedisOptions.Parse(server.Address), _prefix + "other:");
        await Store.ApplyAsync(new("r", 0, [1]));
        Assert.Equal([default], await other.ReadAsync("r"));
        Assert.True(await other.ApplyAsync(new("r", 0, [2])));
    }

    [Fact]
    public async Task Scripts_are_loaded_again_after_the_script_cache_is_flushed()
    {
        Assert.True(await Store.ApplyAsync(new("r", 0, [1])));
        await using var other = await ConnectionMultiplexer.ConnectAsync(server.Address);
        await other.GetDatabase().ExecuteAsync("SCRIPT", "FLUSH");
        Assert.True(await Store.ApplyAsync(new("r", 1, [2])));
        Assert.Equal("one", await Store.GetOrSetEpochAsync("one"));
    }

    [Fact]
    public async Task Concurrent_operations_on_one_connection_get_their_own_replies()
    {
        var values = await Task.WhenAll(Enumerable.Range(0, 500).Select(async i =>
        {
            Assert.True(await Store.ApplyAsync(new($"r{i}", 0, BitConverter.GetBytes(i))));
            return BitConverter.ToInt32((await Store.ReadAsync($"r{i}"))[0].Value!);
        }));
        Assert.Equal(Enumerable.Range(0, 500), values);
    }
}
