using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>
/// The repository of campaigns in the job store. It accepts each campaign exactly once, and cancels, retries and
/// removes campaigns.
/// </summary>
/// <param name="store">The job store.</param>
/// <param name="limits">The limits on the grid's workload.</param>
public sealed partial class CampaignRepository(IJobStore store, AdmissionLimits limits)
{
    /// <summary>Maximum number of lines kept in a campaign's log.</summary>
    public const int MaxLogLines = 1000;

    private const int MaxTries = 100;

    private static readonly TimeSpan DataLossReportPeriod = TimeSpan.FromDays(30);

    private readonly AdmissionControl _admission = new(store, limits);

    /// <summary>The ids in the latest list of active campaigns. They are only a guess at the next list.</summary>
    private volatile string[] _lastActiveIds = [];

    /// <summary>The tables that campaigns refer to.</summary>
    public TableRepository Tables { get; } = new(store, limits);

    /// <summary>Accepts a campaign, or returns the existing one if it was already accepted.</summary>
    /// <param name="submission">The submission, which the caller has already validated.</param>
    /// <param name="name">The campaign's name.</param>
    /// <param name="cells">Number of cells in the campaign.</param>
    /// <param name="owner">The user who submits the campaign.</param>
    /// <param name="engine">Version of the engine.</param>
    /// <param name="size">Size of one cell.</param>
    /// <param name="content">The result of <see cref="ComputeContentHash"/>, or null to compute it here.</param>
    /// <param name="layout">Hash of the layout of the campaign's results.</param>
    /// <param name="firstCells">The cells to compute before all others.</param>
    /// <param name="isOfMonitor">True if a monitor submits the campaign.</param>
    /// <param name="columns">The output of <see cref="RecordStore.Begin"/>, or null to store no record.</param>
    /// <param name="storedCells">See <see cref="CounterNames.StoredCells"/>.</param>
    /// <exception cref="GridException">CONFLICT, BUSY.</exception>
    public async Task<SubmitResponse> AcceptAsync(
        CampaignSubmission submission, string name, long cells, string owner, string engine, CellSize size = default,
        string? content = null, string? layout = null, long[]? firstCells = null, bool isOfMonitor = false,
        byte[]? columns = null, int storedCells = 0)
    {
        content ??= ComputeContentHash(submission, owner, engine);
        for (var tries = 0; tries < MaxTries; tries++)
        {
            var lookup = await LookUpAsync(content, submission.Id);
            var known = lookup.Campaign;
            if (new SubmissionIdentity(submission.Id, content, known).Existing is { } response)
            {
                return response;
            }

            if (known is not null && submission.Id is not null)
            {
                throw new GridException(GridErrorCode.Conflict, DescribeConflict(known, content));
            }

            // The content hash is mapped to the id first, so that concurrent identical submissions get the same id.
            // The campaign is then created, unless another campaign has taken the id.
            var lastAdmission = await _admission.AdmitAsync(this, owner, cells, engine, size);
            var id = lookup.Id is null || known is not null ? await AllocateIdAsync(name) : lookup.Id;
            var isClaimed = id == lookup.Id && lookup.Mapping.Value is not null;
            var claim = new StoreChange(
                StoreKeys.Accepted(content), lookup.Mapping.Version, Encoding.UTF8.GetBytes(id));
            if (!isClaimed && !await store.ApplyAsync(claim))
            {
                continue;
            }

            var now = await store.GetTimeAsync();
            var record = new CampaignRecord(id, owner, engine, cells, submission.Priority, content, now)
            {
                Size = size,
                Layout = layout,
                FirstCells = firstCells,
                IsOfMonitor = isOfMonitor,
                VerifiedShare = limits.VerifiedShare,
            };
            if (await TryCreateAsync(submission, record, lastAdmission, columns, storedCells))
            {
                return new SubmitResponse(id, true, cells);
            }
        }

        throw new StoreException($"campaign '{name}' was not accepted because of constant concurrent changes");
    }

    /// <summary>
    /// Checks the owner's quota and the store's memory. These checks need no plan, so a flood of submissions is
    /// rejected at little cost.
    /// </summary>
    /// <param name="pending">The submission, which is still being identified. A known one skips the checks.</param>
    /// <param name="owner">The user who submits the campaign.</param>
    /// <param name="engine">Version of the engine.</param>
    /// <exception cref="GridException">BUSY.</exception>
    internal async Task<SubmissionIdentity> PrecheckAsync(Task<SubmissionIdentity> pending, string owner, string engine)
    {
        // The reads run concurrently, because each round trip can be delayed while the store syncs to disk.
        var workload = AdmissionControl.ReadWorkloadAsync(this, engine);
        await Task.WhenAll(pending, workload);
        var identity = await pending;
        if (identity.Existing is null)
        {
            _admission.CheckQuota(owner, await workload);
            await _admission.CheckStoreAsync();
        }

        return identity;
    }

    /// <summary>Returns the campaign that a content hash is mapped to, or null.</summary>
    internal async Task<CampaignRecord?> FindByContentAsync(string content) =>
        (await LookUpAsync(content, requestedId: null)).Campaign;

    /// <summary>Returns a campaign, or null if it does not exist.</summary>
    public async Task<CampaignRecord?> FindAsync(string id) => (await FindAsync([id]))[0];

    /// <summary>
    /// Returns the time at which the store lost its data, or null if it has not done so in the last 30 days.
    /// </summary>
    public async Task<DateTimeOffset?> GetDataLossTimeAsync()
    {
        if ((await store.ReadAsync(StoreKeys.DataLoss))[0].Value is not { } bytes)
        {
            return null;
        }

        var lostMs = BitConverter.ToInt64(bytes);
        var isRecent = await store.GetTimeAsync() - lostMs < DataLossReportPeriod.TotalMilliseconds;
        return isRecent ? DateTimeOffset.FromUnixTimeMilliseconds(lostMs) : null;
    }

    /// <summary>Reads several campaigns atomically. The result contains null for each id that does not exist.</summary>
    public async Task<CampaignRecord?[]> FindAsync(string[] ids) => Array.ConvertAll(
        await store.ReadAsync(Array.ConvertAll(ids, StoreKeys.Campaign)),
        r => r.Value is { } bytes ? CampaignRecord.Read(bytes) : null);

    /// <summary>Returns a campaign together with its submission, or null if it does not exist.</summary>
    /// <exception cref="GridException">CAMPAIGN_DAMAGED: the stored submission does not match its hash.</exception>
    public async Task<(CampaignRecord Record, CampaignSubmission Submission)?> FindWithSubmissionAsync(
        string id, string engine)
    {
        var stored = await store.ReadAsync(StoreKeys.Campaign(id), StoreKeys.Submission(id));
        if (stored is not [{ Value: { } bytes }, { Value: { } text }])
        {
            return null;
        }

        var record = CampaignRecord.Read(bytes);
        var submission = JsonSerializer.Deserialize<CampaignSubmission>(text)!;

        // Another engine version may compute the hash differently, so its campaigns are not verified.
        return record.Engine != engine
            || ComputeContentHash(submission, record.Owner, record.Engine) == record.ContentHash
            ? (record, submission)
            : throw new GridException(GridErrorCode.CampaignDamaged,
                $"the stored text of campaign '{id}' differs from the accepted text: remove it, and submit it again");
    }

    /// <summary>Returns the text of a campaign that a search has derived from its own.</summary>
    /// <exception cref="GridException">CAMPAIGN_DAMAGED: the text is missing or does not match its hash.</exception>
    internal async Task<byte[]> ReadVariantAsync(string id, string hash) =>
        (await store.ReadAsync(StoreKeys.Variant(id, hash)))[0].Value is { } text
        && RunFolder.ComputeInputHash(text) == hash
            ? text
            : throw new GridException(GridErrorCode.CampaignDamaged, $"the store has lost a round of '{id}'");

    /// <summary>Counts the cells that have no result yet, and the bytes that their results will need.</summary>
    public async Task<(long Cells, long ResultBytes)> GetBacklogAsync(IReadOnlyList<CampaignRecord> active)
    {
        var backlogs = await Task.WhenAll(active.Select(async record =>
        {
            var counters = await GetCountersAsync(record.Id);
            var retried = record.IsRetrying ? counters.GetValueOrDefault(CounterNames.Failed) : 0;
            var cells = record.Cells - counters.GetValueOrDefault(CounterNames.Done) + retried;
            return (Cells: cells, Bytes: record.Size.WithStoredResults(counters).GetStoreBytes(cells));
        }));
        return (backlogs.Sum(backlog => backlog.Cells), backlogs.Sum(backlog => backlog.Bytes));
    }

    /// <inheritdoc cref="AdmissionControl.NeedsMeasuredSizeAsync"/>
    internal Task<bool> NeedsMeasuredSizeAsync(CellSize size, long cells) =>
        _admission.NeedsMeasuredSizeAsync(size, cells);

    /// <summary>Returns the ready and running tasks of active campaigns, as their coordinators stored them.</summary>
    public async Task<TaskProgress[]> GetProgressAsync(IReadOnlyList<CampaignRecord> active)
    {
        var heads = await store.ReadAsync([.. active.Select(record => StoreKeys.Head(record.Id))]);
        return [.. active.Zip(heads, (record, head) => head.Value is { } bytes
            ? CampaignHead.Read(bytes).Tasks
            : new TaskProgress(record.Cells, Running: 0, TaskProgress.Sweep, Coordinator: null))];
    }

    /// <summary>Returns the counters of a campaign.</summary>
    public Task<Dictionary<string, long>> GetCountersAsync(string id) => store.GetCountersAsync(StoreKeys.Counters(id));

    /// <summary>Lists all campaigns, or only the active ones, newest first.</summary>
    public async Task<IReadOnlyList<CampaignRecord>> ListAsync(bool isActive)
    {
        var records = isActive
            ? await ReadActiveAsync()
            : await FindAsync(await store.GetMembersAsync(StoreKeys.Campaigns));
        return [.. records.OfType<CampaignRecord>()
            .OrderByDescending(r => r.SubmittedMs).ThenBy(r => r.Id, StringComparer.Ordinal)];
    }

    /// <summary>Cancels a running campaign. Does nothing if the campaign has ended.</summary>
    public Task<CampaignRecord?> CancelAsync(string id, string reason) => UpdateAsync(id, (record, now) =>
    {
        if (record.State is CampaignState.Completed or CampaignState.Cancelled)
        {
            return (record, []);
        }

        var cancelled = record with
        {
            State = CampaignState.Cancelled, Reason = reason, EndedMs = now, IsRetrying = false,
        };
        var log = CreateLogEffect(id, now, $"cancelled: {reason}");
        return (cancelled, [new StoreEffect.Exclude(StoreKeys.Active, id), log]);
    });

    /// <summary>
    /// Requests that a completed campaign's quarantined cells are recomputed and all its results are verified again.
    /// Results that were damaged in the store are also recomputed.
    /// </summary>
    /// <remarks>
    /// A retry passes the same admission control as a new campaign. The request is stored in the campaign record, so it
    /// survives the loss of any silo. The coordinator reopens the cells when it starts.
    /// </remarks>
    /// <exception cref="GridException">NOT_ENDED, BUSY.</exception>
    public Task<CampaignRecord?> RetryAsync(string id) => UpdateAsync(id, async (record, now) =>
    {
        var hasAllCells = record.State == CampaignState.Completed || record.HasFailedDecision;
        if (!record.IsRetrying && (!hasAllCells || record.IsRemoving))
        {
            throw new GridException(
                GridErrorCode.NotEnded, $"campaign '{id}' has not completed, so it cannot be retried");
        }

        if (record.IsRetrying)
        {
            return (record, []);
        }

        var failed = (await GetCountersAsync(id)).GetValueOrDefault(CounterNames.Failed);
        await _admission.CheckStoreAsync();
        var lastAdmission = await _admission.AdmitAsync(this, record.Owner, failed, record.Engine, record.Size);
        var retrying = record with
        {
            State = CampaignState.Running, IsRetrying = true,
            HasFailedDecision = false,
            Reason = null, ResultHash = null, Passing = null, Open = null,
            EndedMs = 0,
        };
        var admission = new StoreEffect.Put(
            StoreKeys.Admission, [.. record.GetIncarnation(), .. BitConverter.GetBytes(now)]);
        var log = CreateLogEffect(id, now, $"retry of {failed} failed configurations");
        return (retrying, [lastAdmission, admission, new StoreEffect.Include(StoreKeys.Active, id), log]);
    });

    /// <summary>
    /// Updates a campaign record with optimistic concurrency. After a conflict, the record is read again and the update
    /// is repeated.
    /// </summary>
    /// <param name="id">The campaign's id.</param>
    /// <param name="change">
    /// Computes the new record and its effects from the current record and the store's clock. Nothing is written if it
    /// returns an equal record and no effects.
    /// </param>
    /// <returns>The current record, or null if the campaign does not exist.</returns>
    public Task<CampaignRecord?> UpdateAsync(
        string id, Func<CampaignRecord, long, (CampaignRecord Record, StoreEffect[] Effects)> change) =>
        UpdateAsync(id, (record, now) => Task.FromResult(change(record, now)));

    private async Task<CampaignRecord?> UpdateAsync(
        string id, Func<CampaignRecord, long, Task<(CampaignRecord Record, StoreEffect[] Effects)>> change)
    {
        for (var tries = 0; tries < MaxTries; tries++)
        {
            var (bytes, version) = (await store.ReadAsync(StoreKeys.Campaign(id)))[0];
            if (bytes is null)
            {
                return null;
            }

            var before = CampaignRecord.Read(bytes);
            var (after, effects) = await change(before, await store.GetTimeAsync());
            if (after == before && effects.Length == 0)
            {
                return before;
            }

            if (await store.ApplyAsync(
                new StoreChange(StoreKeys.Campaign(id), version, after.ToBytes(), effects)))
            {
                return after;
            }
        }

        throw new StoreException($"campaign '{id}' was not updated because of constant concurrent changes");
    }

    /// <summary>Creates the effect that appends a line to a campaign's log.</summary>
    public static StoreEffect CreateLogEffect(string id, long nowMs, string text) => new StoreEffect.Append(
        StoreKeys.Log(id), JsonSerializer.SerializeToUtf8Bytes(new LogLine(nowMs, text)), MaxLogLines);

    /// <summary>Reads a campaign's log, starting at a position.</summary>
    public async Task<LogPage> ReadLogAsync(string id, long from)
    {
        var entries = await store.GetEntriesAsync(StoreKeys.Log(id), from, MaxLogLines);
        return new LogPage(
            [.. entries.Values.Select(e => JsonSerializer.Deserialize<LogLine>(e)!)], entries.Next);
    }

    /// <summary>
    /// Computes a SHA-256 hash of the owner and of everything that determines a campaign's results. Comments in the
    /// campaign file do not affect it.
    /// </summary>
    public static string ComputeContentHash(CampaignSubmission submission, string owner, string engine) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\0', owner, engine,
            submission.BlockPaths, submission.IsPartitioned, submission.FollowUp, submission.Id,
            CanonicalText.From(submission.Text)))));

    private static string DescribeConflict(CampaignRecord existing, string content)
    {
        if (existing.IsRemoving)
        {
            return "the campaign with this id is being removed; wait until it is removed, or submit under another id";
        }

        return existing.SubmittedHash == content
            ? "the campaign with this id was cancelled; remove it, or submit under another id"
            : "the campaign with this id was submitted with a different text";
    }

    /// <summary>
    /// Finds the campaign that a content hash is mapped to or, if there is no mapping, the campaign with the requested
    /// id.
    /// </summary>
    private async Task<SubmissionLookup> LookUpAsync(string content, string? requestedId)
    {
        var accepted = (await store.ReadAsync(StoreKeys.Accepted(content)))[0];
        var id = accepted.Value is { } value ? Encoding.UTF8.GetString(value) : requestedId;
        return new SubmissionLookup(accepted, id, id is null ? null : await FindAsync(id));
    }

    /// <summary>Reads the active campaigns, in one round trip unless one has started since the last call.</summary>
    private async Task<CampaignRecord?[]> ReadActiveAsync()
    {
        var members = store.GetMembersAsync(StoreKeys.Active);
        var guessed = FindAsync(_lastActiveIds);
        await Task.WhenAll(members, guessed);
        var ids = await members;
        _lastActiveIds = ids;

        // The two reads are not atomic, so a guess counts only if both show the campaign as active.
        var stillActive = (await guessed).OfType<CampaignRecord>().Where(record => record.IsActive);
        var confirmed = stillActive.IntersectBy(ids, record => record.Id).ToArray();
        var missing = ids.Except(confirmed.Select(record => record.Id)).ToArray();
        var others = missing.Length == 0 ? [] : await FindAsync(missing);
        return [.. confirmed, .. others];
    }

    private async Task<string> AllocateIdAsync(string name)
    {
        while (true)
        {
            // The record's version serves as an atomic counter, so no number is issued twice.
            var key = StoreKeys.Number(name);
            var version = (await store.ReadAsync(key))[0].Version;
            if (await store.ApplyAsync(new StoreChange(key, version, [])))
            {
                return SafeName.AppendNumber(name, version + 1);
            }
        }
    }

    /// <summary>
    /// Creates a campaign. Returns false if its id is taken or other work was admitted in the meantime.
    /// </summary>
    private async Task<bool> TryCreateAsync(
        CampaignSubmission submission, CampaignRecord record, StoreEffect.Require lastAdmission, byte[]? columns,
        int storedCells)
    {
        var id = record.Id;
        var work = record.IsSearch ? "a search" : $"{record.Cells} configurations";
        var references = await Tables.ReferenceAsync(record.Owner, id, TableReferences.Find(submission.Text));
        StoreEffect[] names = columns is null ? [] : [new StoreEffect.Put(StoreKeys.Record(id), columns)];
        StoreEffect[] counters = storedCells == 0
            ? []
            : [new StoreEffect.Add(StoreKeys.Counters(id), CounterNames.StoredCells, storedCells)];
        return await store.ApplyAsync(new StoreChange(StoreKeys.Campaign(id), 0, record.ToBytes(), [
            .. references, .. names, .. counters,
            lastAdmission, new StoreEffect.Put(StoreKeys.Admission, record.GetIncarnation()),
            new StoreEffect.Put(StoreKeys.Submission(id), JsonSerializer.SerializeToUtf8Bytes(submission)),
            new StoreEffect.Include(StoreKeys.Campaigns, id), new StoreEffect.Include(StoreKeys.Active, id),
            CreateLogEffect(id, record.SubmittedMs, $"accepted: {work} from {record.Owner}, engine {record.Engine}"),
        ]));
    }

    /// <summary>The result of looking up a submission in the store.</summary>
    /// <param name="Mapping">The store record that maps the content hash to an id.</param>
    /// <param name="Id">The mapped id or, if there is no mapping, the requested id. May be null.</param>
    /// <param name="Campaign">The campaign with that id, or null if it does not exist.</param>
    private sealed record SubmissionLookup(StoreRecord Mapping, string? Id, CampaignRecord? Campaign);
}
