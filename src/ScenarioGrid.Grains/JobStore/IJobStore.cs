using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>
/// The job store: versioned records with compare-and-set. A write can carry preconditions and further small writes,
/// called effects (<see cref="StoreEffect"/>), which are applied atomically with it. The store holds all state that
/// must survive a crash, and no other state.
/// </summary>
/// <remarks>
/// An operation that returns has been applied durably. An operation that throws <see cref="StoreException"/> may or may
/// not have been applied, so the caller must read again to find out.
/// </remarks>
public interface IJobStore
{
    /// <summary>Reads one record for each key, in order. A missing record has version 0.</summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    Task<StoreRecord[]> ReadAsync(params string[] keys);

    /// <summary>
    /// Applies a change atomically, provided that its record has the expected version and all its preconditions hold.
    /// </summary>
    /// <returns>True if the change was applied.</returns>
    /// <exception cref="StoreException">The store is unavailable. The change may have been applied.</exception>
    Task<bool> ApplyAsync(StoreChange change);

    /// <summary>Returns the counters stored under a key.</summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    Task<Dictionary<string, long>> GetCountersAsync(string key);

    /// <summary>Returns the members of a set in no particular order.</summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    Task<string[]> GetMembersAsync(string key);

    /// <summary>
    /// Returns entries of a list. Positions start at 0 and do not change when old entries are trimmed.
    /// </summary>
    /// <param name="key">The list's key.</param>
    /// <param name="from">The first position to read.</param>
    /// <param name="maxCount">Maximum number of entries to read.</param>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    Task<StoreEntries> GetEntriesAsync(string key, long from, int maxCount);

    /// <summary>
    /// Returns the store's epoch, which is the first value that was proposed. The epoch changes when the store loses
    /// its data.
    /// </summary>
    /// <param name="proposed">The value to set if the store has no epoch, or null to read without setting.</param>
    /// <returns>The epoch, or null if the store has none.</returns>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    Task<string?> GetOrSetEpochAsync(string? proposed);

    /// <summary>
    /// Returns the store's clock, in milliseconds since 1970.
    /// </summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    Task<long> GetTimeAsync();

    /// <summary>
    /// Returns the store's memory usage. Near its limit, the store accepts only changes that delete a key or remove a
    /// set member.
    /// </summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    Task<StoreMemory> GetMemoryUsageAsync() => Task.FromResult(default(StoreMemory));
}

/// <summary>The memory usage of a store.</summary>
/// <param name="Used">Bytes in use.</param>
/// <param name="Limit">The limit in bytes, or 0 if there is no limit.</param>
public readonly record struct StoreMemory(long Used, long Limit)
{
    /// <summary>Fraction of the limit that is in use, or 0 if there is no limit.</summary>
    public double UsedFraction => Limit > 0 ? (double)Used / Limit : 0;
}

/// <summary>A page of entries from a list.</summary>
/// <param name="Values">The entries.</param>
/// <param name="Next">The position at which the next page starts.</param>
public readonly record struct StoreEntries(byte[][] Values, long Next);

/// <summary>A record read from the store.</summary>
/// <param name="Value">The content, or null if the record does not exist.</param>
/// <param name="Version">
/// The version, which increases by one with every change. It is 0 if the record does not exist.
/// </param>
public readonly record struct StoreRecord(byte[]? Value, long Version);

/// <summary>A conditional write of one record, with effects that are applied in the same transaction.</summary>
/// <param name="Key">The record's key.</param>
/// <param name="ExpectedVersion">The version that the record must have, or 0 if it must not exist.</param>
/// <param name="Value">The new content, or null to delete the record.</param>
/// <param name="Effects">The preconditions and additional writes.</param>
public sealed record StoreChange(string Key, long ExpectedVersion, byte[]? Value, params StoreEffect[] Effects);

/// <summary>A precondition or an additional write that is applied atomically with a change.</summary>
public abstract record StoreEffect(string Key)
{
    /// <summary>Rejects the change unless a record contains exactly these bytes.</summary>
    public sealed record Require(string Key, byte[] Value) : StoreEffect(Key);

    /// <summary>Writes a record regardless of its version.</summary>
    public sealed record Put(string Key, byte[] Value) : StoreEffect(Key);

    /// <summary>Deletes a key of any type.</summary>
    public sealed record Delete(string Key) : StoreEffect(Key);

    /// <summary>Adds to a counter.</summary>
    public sealed record Add(string Key, string Counter, long By) : StoreEffect(Key);

    /// <summary>Adds a member to a set.</summary>
    public sealed record Include(string Key, string Member) : StoreEffect(Key);

    /// <summary>Removes a member from a set.</summary>
    public sealed record Exclude(string Key, string Member) : StoreEffect(Key);

    /// <summary>
    /// Appends an entry to a list and trims the oldest entries beyond a maximum length. A maximum of 0 means no limit.
    /// </summary>
    public sealed record Append(string Key, byte[] Entry, int MaxLength = 0) : StoreEffect(Key);
}
