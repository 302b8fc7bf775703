using System.Runtime.InteropServices;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>An in-memory job store for the embedded grid and for tests.</summary>
/// <remarks>Byte arrays are stored and returned without copying, so callers must not modify them.</remarks>
/// <param name="time">The store's clock.</param>
public sealed class MemoryStore(TimeProvider time) : IJobStore
{
    private static readonly Task<bool> Applied = Task.FromResult(true);
    private static readonly Task<bool> Rejected = Task.FromResult(false);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, object> _values = new(StringComparer.Ordinal);
    private string? _epoch;

    /// <summary>The memory that campaigns may reserve at their admission, in bytes, or 0 for no limit.</summary>
    public long MemoryLimit { get; init; }

    /// <inheritdoc/>
    public Task<StoreMemory> GetMemoryUsageAsync() => Task.FromResult(new StoreMemory(Used: 0, MemoryLimit));

    /// <inheritdoc/>
    public Task<StoreRecord[]> ReadAsync(params string[] keys)
    {
        var records = new StoreRecord[keys.Length];
        lock (_lock)
        {
            for (var i = 0; i < keys.Length; i++)
            {
                records[i] = Find<Record>(keys[i])?.Current ?? default;
            }
        }

        return Task.FromResult(records);
    }

    /// <inheritdoc/>
    public Task<bool> ApplyAsync(StoreChange change)
    {
        lock (_lock)
        {
            var record = Find<Record>(change.Key);
            if ((record?.Current.Version ?? 0) != change.ExpectedVersion
                || !change.Effects.OfType<StoreEffect.Require>().All(IsSatisfied))
            {
                return Rejected;
            }

            if (change.Value is not null)
            {
                Put(change.Key, change.Value);
            }
            else
            {
                _values.Remove(change.Key);
            }

            foreach (var effect in change.Effects)
            {
                ApplyEffect(effect);
            }
        }

        return Applied;
    }

    /// <inheritdoc/>
    public Task<Dictionary<string, long>> GetCountersAsync(string key)
    {
        lock (_lock)
        {
            var counters = Find<Dictionary<string, long>>(key);
            return Task.FromResult(counters is null ? [] : new Dictionary<string, long>(counters));
        }
    }

    /// <inheritdoc/>
    public Task<string[]> GetMembersAsync(string key)
    {
        lock (_lock)
        {
            return Task.FromResult(Find<HashSet<string>>(key)?.ToArray() ?? []);
        }
    }

    /// <inheritdoc/>
    public Task<StoreEntries> GetEntriesAsync(string key, long from, int maxCount)
    {
        lock (_lock)
        {
            return Task.FromResult(Find<MemoryList>(key)?.GetEntries(from, maxCount) ?? new([], from));
        }
    }

    /// <inheritdoc/>
    public Task<string?> GetOrSetEpochAsync(string? proposed)
    {
        lock (_lock)
        {
            return Task.FromResult(_epoch ??= proposed);
        }
    }

    /// <inheritdoc/>
    public Task<long> GetTimeAsync() => Task.FromResult(ReadClock());

    private long ReadClock() => time.GetUtcNow().ToUnixTimeMilliseconds();

    private void ApplyEffect(StoreEffect effect)
    {
        switch (effect)
        {
            case StoreEffect.Require:
                break;
            case StoreEffect.Put put:
                Put(put.Key, put.Value);
                break;
            case StoreEffect.Delete:
                _values.Remove(effect.Key);
                break;
            case StoreEffect.Add add:
                var counters = GetOrCreate<Dictionary<string, long>>(add.Key);
                CollectionsMarshal.GetValueRefOrAddDefault(counters, add.Counter, out _) += add.By;
                break;
            case StoreEffect.Include include:
                GetOrCreate<HashSet<string>>(include.Key).Add(include.Member);
                break;
            case StoreEffect.Exclude exclude:
                Find<HashSet<string>>(exclude.Key)?.Remove(exclude.Member);
                break;
            case StoreEffect.Append append:
                GetOrCreate<MemoryList>(append.Key).Append(append.Entry, append.MaxLength);
                break;
            default:
                throw new ArgumentException($"Unknown store effect {effect.GetType().Name}.", nameof(effect));
        }
    }

    private bool IsSatisfied(StoreEffect.Require require) =>
        Find<Record>(require.Key)?.Current.Value is { } value && value.AsSpan().SequenceEqual(require.Value);

    private void Put(string key, byte[] value)
    {
        var record = GetOrCreate<Record>(key);
        record.Current = new(value, record.Current.Version + 1);
    }

    /// <exception cref="StoreException">The key holds a value of another type.</exception>
    private T? Find<T>(string key)
        where T : class => _values.TryGetValue(key, out var value) ? Cast<T>(key, value) : null;

    private T GetOrCreate<T>(string key)
        where T : class, new()
    {
        ref var value = ref CollectionsMarshal.GetValueRefOrAddDefault(_values, key, out _);
        return Cast<T>(key, value ??= new T());
    }

    private static T Cast<T>(string key, object value)
        where T : class => value as T
        ?? throw new StoreException($"{key} holds a {value.GetType().Name}, not a {typeof(T).Name}.");

    private sealed class Record
    {
        public StoreRecord Current { get; set; }
    }
}
