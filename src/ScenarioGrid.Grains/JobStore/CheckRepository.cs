using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>
/// The repository of model checks in the job store. Model checks pass the same admission control as campaigns and share
/// their quota.
/// </summary>
/// <param name="store">The store.</param>
/// <param name="campaigns">The campaigns in the same store.</param>
internal sealed class CheckRepository(IJobStore store, CampaignRepository campaigns)
{
    /// <summary>Time after its last change for which a check stays readable.</summary>
    public static readonly TimeSpan Retention = TimeSpan.FromMinutes(15);

    private const int MaxTries = 100;

    /// <summary>Polls are recorded at most this often, because each record costs a durable write.</summary>
    private const long TouchIntervalMs = 30_000;

    /// <summary>Lists the stored checks, newest first.</summary>
    /// <param name="store">The store.</param>
    public static async Task<IReadOnlyList<CheckRecord>> ListAsync(IJobStore store)
    {
        var ids = await store.GetMembersAsync(StoreKeys.Checks);
        if (ids.Length == 0)
        {
            return [];
        }

        var stored = await store.ReadAsync(Array.ConvertAll(ids, StoreKeys.Check));
        var now = await store.GetTimeAsync();
        return [.. stored.Where(entry => entry.Value is not null)
            .Select(entry => CheckRecord.Parse(entry.Value!, now))
            .OrderByDescending(record => record.Job.SubmittedMs)
            .ThenBy(record => record.Job.Id, StringComparer.Ordinal)];
    }

    /// <summary>Admits a check, or returns the owner's running check for the same request.</summary>
    /// <remarks>A check that has ended is replaced by a new attempt.</remarks>
    /// <param name="request">The model and its constants.</param>
    /// <param name="owner">The user who submits it.</param>
    /// <param name="engine">Version of the admitting silo's engine.</param>
    /// <exception cref="GridException">BUSY: the owner's quota is used up, or the store is full.</exception>
    public async Task<CheckRecord> AcceptAsync(CheckRequest request, string owner, string engine)
    {
        await RemoveOldAsync();
        var identity = Encoding.UTF8.GetBytes(string.Join('\0', owner, engine, request.Key));
        var id = CheckJob.IdPrefix + Convert.ToHexStringLower(SHA256.HashData(identity))[..16];
        for (var tries = 0; tries < MaxTries; tries++)
        {
            var (known, version, now) = await ReadAsync(id);
            if (known is { IsRunning: true })
            {
                return known;
            }

            await campaigns.Admission.CheckStoreAsync();
            var lastAdmission = await campaigns.Admission.AdmitAsync(campaigns, owner, cells: 0, engine, size: default);
            var record = new CheckRecord(new CheckJob(id, owner, CheckState.Running, now, engine), Guid.NewGuid(), now);
            var change = new StoreChange(StoreKeys.Check(id), version, record.ToBytes(),
                lastAdmission,
                new StoreEffect.Put(StoreKeys.Admission, record.Attempt.ToByteArray()),
                new StoreEffect.Put(StoreKeys.CheckRequest(id), JsonSerializer.SerializeToUtf8Bytes(request)),
                new StoreEffect.Include(StoreKeys.Checks, id));
            if (await store.ApplyAsync(change))
            {
                return record;
            }
        }

        throw new StoreException($"{id} was not admitted because of constant concurrent changes");
    }

    /// <summary>Returns a check, or null if the store does not have it.</summary>
    public async Task<CheckRecord?> FindAsync(string id) => (await ReadAsync(id)).Record;

    /// <summary>Returns the request of a running check, or null if the check has ended.</summary>
    public Task<CheckRequest?> ReadRequestAsync(string id) =>
        ReadJsonAsync<CheckRequest>(StoreKeys.CheckRequest(id));

    /// <summary>Returns the result of a completed check, or null if there is none.</summary>
    public Task<CheckStatus?> ReadResultAsync(string id) => ReadJsonAsync<CheckStatus>(StoreKeys.CheckResult(id));

    /// <summary>Records that a client has polled a running check, which keeps the check alive.</summary>
    public async Task TouchAsync(string id)
    {
        var (record, version, now) = await ReadAsync(id);
        if (record is { IsRunning: true } && now - record.TouchedMs >= TouchIntervalMs)
        {
            // A rejected change means that another poll or the end of the check came first.
            var touched = record with { TouchedMs = now };
            await store.ApplyAsync(new StoreChange(StoreKeys.Check(id), version, touched.ToBytes()));
        }
    }

    /// <summary>Ends an attempt and frees its quota. Does nothing if the attempt has already ended.</summary>
    /// <param name="attempt">The record of the attempt.</param>
    /// <param name="ended">The check in its final state, with its result if it completed.</param>
    public async Task EndAsync(CheckRecord attempt, CheckJob ended)
    {
        var id = attempt.Job.Id;
        List<StoreEffect> effects = [new StoreEffect.Delete(StoreKeys.CheckRequest(id))];
        if (ended.Status is { } result)
        {
            effects.Add(new StoreEffect.Put(StoreKeys.CheckResult(id), JsonSerializer.SerializeToUtf8Bytes(result)));
        }

        for (var tries = 0; tries < MaxTries; tries++)
        {
            var (record, version, now) = await ReadAsync(id);
            if (record is not { IsRunning: true } || record.Attempt != attempt.Attempt)
            {
                return;
            }

            var changed = record with { Job = ended with { Status = null }, TouchedMs = now };
            if (await store.ApplyAsync(new StoreChange(StoreKeys.Check(id), version, changed.ToBytes(), [.. effects])))
            {
                return;
            }
        }

        throw new StoreException($"{id} was not ended because of constant concurrent changes");
    }

    private async Task RemoveOldAsync()
    {
        var now = await store.GetTimeAsync();
        bool IsOld(CheckRecord record) => now - record.TouchedMs > Retention.TotalMilliseconds;
        foreach (var id in (await ListAsync(store)).Where(IsOld).Select(record => record.Job.Id))
        {
            // The record is read again for its version, so that a check that was just restarted is not removed.
            var (record, version, _) = await ReadAsync(id);
            if (record is not null && IsOld(record))
            {
                await store.ApplyAsync(new StoreChange(StoreKeys.Check(id), version, null,
                    new StoreEffect.Delete(StoreKeys.CheckRequest(id)),
                    new StoreEffect.Delete(StoreKeys.CheckResult(id)),
                    new StoreEffect.Exclude(StoreKeys.Checks, id)));
            }
        }
    }

    private async Task<CheckSnapshot> ReadAsync(string id)
    {
        var stored = (await store.ReadAsync(StoreKeys.Check(id)))[0];
        var now = await store.GetTimeAsync();
        var record = stored.Value is null ? null : CheckRecord.Parse(stored.Value, now);
        return new CheckSnapshot(record, stored.Version, now);
    }

    private async Task<T?> ReadJsonAsync<T>(string key)
        where T : class
    {
        var bytes = (await store.ReadAsync(key))[0].Value;
        return bytes is null ? null : JsonSerializer.Deserialize<T>(bytes);
    }

    /// <summary>A check as read from the store, with its version and the store's clock.</summary>
    private readonly record struct CheckSnapshot(CheckRecord? Record, long Version, long NowMs);
}
