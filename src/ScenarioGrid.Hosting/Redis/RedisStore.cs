using System.Buffers.Text;
using System.Diagnostics;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Telemetry;
using StackExchange.Redis;
using StackExchange.Redis.KeyspaceIsolation;

namespace ScenarioGrid.Hosting.Redis;

/// <summary>The job store of a cluster, implemented on Redis.</summary>
/// <remarks>
/// <para>
/// Writes are durable if Redis runs with <c>appendonly yes</c> and <c>appendfsync always</c>. Every operation is one
/// command or one script, so it is atomic and takes one round trip. Redis does not roll back a script that fails. Each
/// key must therefore always hold the same data type, and the Redis user must be permitted to run every command in the
/// scripts.
/// </para>
/// <para>Reading a trimmed list starts at its oldest remaining entry.</para>
/// </remarks>
internal sealed class RedisStore : IJobStore, IAsyncDisposable
{
    private const string EpochKey = "epoch";

    private readonly IConnectionMultiplexer _redis;
    private readonly IDatabase _database;
    private readonly string _address;
    private readonly RedisAuthProbe _authProbe;

    /// <summary>Creates a store that takes ownership of a connection.</summary>
    /// <param name="redis">The connection, opened with <see cref="RedisOptions"/>.</param>
    /// <param name="prefix">The prefix of every key, such as <c>sg:cluster:</c>.</param>
    /// <param name="authProbe">Distinguishes a rejected password from an outage.</param>
    public RedisStore(IConnectionMultiplexer redis, string prefix, RedisAuthProbe authProbe)
    {
        ArgumentException.ThrowIfNullOrEmpty(prefix);
        _redis = redis;
        _authProbe = authProbe;
        _database = redis.GetDatabase().WithKeyPrefix(prefix);
        _address = RedisOptions.FormatAddress(redis);
    }

    /// <summary>
    /// Opens a store. This succeeds even if Redis is unavailable, in which case operations fail instead.
    /// </summary>
    /// <param name="options">The options from <see cref="RedisOptions.Parse"/>.</param>
    /// <param name="prefix">The prefix of every key, such as <c>sg:cluster:</c>.</param>
    public static async Task<RedisStore> OpenAsync(ConfigurationOptions options, string prefix) =>
        new(await ConnectionMultiplexer.ConnectAsync(options), prefix, new RedisAuthProbe(options));

    /// <inheritdoc/>
    public async Task<StoreRecord[]> ReadAsync(params string[] keys)
    {
        if (keys.Length == 0)
        {
            return [];
        }

        var names = Array.ConvertAll(keys, k => (RedisKey)k);
        return Array.ConvertAll(await ExecuteAsync(db => db.StringGetAsync(names)), ParseRecord);
    }

    /// <inheritdoc/>
    public async Task<bool> ApplyAsync(StoreChange change)
    {
        var names = new RedisKey[1 + change.Effects.Length];
        var values = new RedisValue[3 * names.Length];
        names[0] = change.Key;
        SetArguments(
            values, 0, change.ExpectedVersion, change.Value is null ? 0 : 1, change.Value ?? RedisValue.EmptyString);
        for (var i = 1; i < names.Length; i++)
        {
            var effect = change.Effects[i - 1];
            names[i] = effect.Key;
            WriteEffect(effect, values, 3 * i);
        }

        return (bool)await RunAsync(RedisScripts.Apply, names, values);
    }

    /// <inheritdoc/>
    public async Task<Dictionary<string, long>> GetCountersAsync(string key) =>
        (await ExecuteAsync(db => db.HashGetAllAsync(key))).ToDictionary(e => (string)e.Name!, e => (long)e.Value);

    /// <inheritdoc/>
    public async Task<string[]> GetMembersAsync(string key) =>
        Array.ConvertAll(await ExecuteAsync(db => db.SetMembersAsync(key)), m => (string)m!);

    /// <inheritdoc/>
    public async Task<StoreEntries> GetEntriesAsync(string key, long from, int maxCount)
    {
        var reply = await RunAsync(RedisScripts.Entries, [key], [Math.Max(0, from), maxCount]);
        return new((byte[][])reply[1]!, (long)reply[0]);
    }

    /// <inheritdoc/>
    public async Task<string?> GetOrSetEpochAsync(string? proposed) => proposed is null
        ? await ExecuteAsync(db => db.StringGetAsync(EpochKey))
        : (string?)await RunAsync(RedisScripts.Epoch, [EpochKey], [proposed]);

    /// <inheritdoc/>
    public async Task<long> GetTimeAsync()
    {
        // A script is used because, after a plain TIME command, the client sends SELECT before its next command.
        var time = (RedisValue[])(await RunAsync(RedisScripts.Now, [], []))!;
        return (long)time[0] * 1000 + (long)time[1] / 1000;
    }

    /// <inheritdoc/>
    public async Task<StoreMemory> GetMemoryUsageAsync()
    {
        var memory = (long[])(await RunAsync(RedisScripts.Memory, [], []))!;
        return new(memory[0], memory[1]);
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _redis.DisposeAsync();

    /// <summary>
    /// Runs a script by its hash. The client loads the script if Redis has not cached it, as after a restart.
    /// </summary>
    private Task<RedisResult> RunAsync(string script, RedisKey[] names, RedisValue[] values) =>
        ExecuteAsync(db => db.ScriptEvaluateAsync(script, names, values));

    private async Task<T> ExecuteAsync<T>(Func<IDatabase, Task<T>> command)
    {
        var start = Stopwatch.GetTimestamp();
        try
        {
            var reply = await command(_database).ConfigureAwait(false);
            GridMeter.StoreMilliseconds.Record(Stopwatch.GetElapsedTime(start).TotalMilliseconds);
            return reply;
        }
        catch (Exception e) when (RedisErrors.IsRedisError(e))
        {
            throw RedisErrors.ToStoreException(
                e, _address, await _authProbe.IsAuthenticationFailureAsync(e).ConfigureAwait(false));
        }
    }

    private static StoreRecord ParseRecord(RedisValue stored)
    {
        if (stored.IsNull)
        {
            return default;
        }

        var (version, value) = Split(stored, RedisScripts.VersionDigits);
        return new(value, version);
    }

    private static (long Number, byte[] Bytes) Split(RedisValue stored, int digits)
    {
        ReadOnlyMemory<byte> bytes = stored;
        return bytes.Length >= digits && Utf8Parser.TryParse(bytes.Span[..digits], out long number, out var used)
            && used == digits
            ? (number, bytes.Span[digits..].ToArray())
            : throw new StoreException($"A record in Redis does not start with {digits} digits, so another program "
                + "writes keys with this prefix. Give the cluster a prefix of its own.");
    }

    private static void WriteEffect(StoreEffect effect, RedisValue[] values, int at)
    {
        switch (effect)
        {
            case StoreEffect.Require require:
                SetArguments(values, at, "require", require.Value, RedisValue.EmptyString);
                break;
            case StoreEffect.Put put:
                SetArguments(values, at, "put", put.Value, RedisValue.EmptyString);
                break;
            case StoreEffect.Delete:
                SetArguments(values, at, "delete", RedisValue.EmptyString, RedisValue.EmptyString);
                break;
            case StoreEffect.Add add:
                SetArguments(values, at, "add", add.Counter, add.By);
                break;
            case StoreEffect.Include include:
                SetArguments(values, at, "include", include.Member, RedisValue.EmptyString);
                break;
            case StoreEffect.Exclude exclude:
                SetArguments(values, at, "exclude", exclude.Member, RedisValue.EmptyString);
                break;
            case StoreEffect.Append append:
                SetArguments(values, at, "append", append.Entry, append.MaxLength);
                break;
            default:
                throw new ArgumentException($"The effect {effect.GetType().Name} is not supported.", nameof(effect));
        }
    }

    private static void SetArguments(RedisValue[] values, int at, RedisValue first, RedisValue second, RedisValue third)
    {
        values[at] = first;
        values[at + 1] = second;
        values[at + 2] = third;
    }
}
