using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>The campaigns in the store: accepted once each, cancelled, retried, forgotten.</summary>
/// <param name="store">The store.</param>
/// <param name="limits">How much work the grid takes on.</param>
public sealed partial class CampaignLedger(ILedgerStore store, AdmissionLimits limits)
{
    /// <summary>Lines of a campaign's log that are kept.</summary>
    public const int LogLines = 1000;

    private const int TriesMost = 100;

    private static readonly TimeSpan LossTold = TimeSpan.FromDays(30);

    /// <summary>The admission control that campaigns and model checks share.</summary>
    internal Admission Admission { get; } = new(store, limits);

    /// <summary>The tables that campaigns refer to.</summary>
    public TableLedger Tables { get; } = new(store, limits);

    /// <summary>Accepts a campaign, or finds it accepted.</summary>
    /// <param name="submission">What is handed in; was found valid.</param>
    /// <param name="name">Name of the campaign.</param>
    /// <param name="cells">Its cells.</param>
    /// <param name="owner">Who hands it in.</param>
    /// <param name="engine">Version of the engine.</param>
    /// <param name="size">Work of one cell.</param>
    /// <param name="content">Its content, where it is known already: see <see cref="ContentOf"/>.</param>
    /// <exception cref="GridException">CONFLICT, BUSY.</exception>
    public async Task<SubmitAnswer> Accept(
        CampaignSubmission submission, string name, long cells, string owner, string engine, CellSize size = default,
        string? content = null)
    {
        content ??= ContentOf(submission, owner, engine);
        for (var tries = 0; tries < TriesMost; tries++)
        {
            var (accepted, meant, known) = await Meant(content, submission.Id);
            if (AnswerOf(known, content) is { } answer)
            {
                return answer;
            }

            if (known is not null && submission.Id is not null)
            {
                throw new GridException("CONFLICT", known.IsRemoving
                    ? "the campaign of this id is being removed; submit under another id, or again when it is gone"
                    : known.Content == content
                    ? "the campaign of this id was cancelled; remove it, or submit under another id"
                    : "the campaign of this id was submitted with another text");
            }

            // The id is claimed by its content first, so that whoever hands in the same meanwhile meets the same id;
            // then the campaign is made, if no other has taken the id.
            var last = await Admission.Admit(this, owner, cells, engine, size);
            var id = meant is null || known is not null ? await NewId(name) : meant;
            var isClaimed = id == meant && accepted.Value is not null;
            if ((isClaimed || await store.Apply(new StoreChange(
                    LedgerKeys.Accepted(content), accepted.Version, Encoding.UTF8.GetBytes(id))))
                && await Make(submission, new CampaignRecord(
                    id, owner, engine, cells, submission.Priority, content, await store.Now())
                {
                    // The parts of a spread cell are computed by many silos: none could be blamed.
                    Size = size, CheckedShare = submission.Spread ? 0 : limits.CheckedShare,
                }, last))
            {
                return new SubmitAnswer(id, true, cells);
            }
        }

        throw new StoreException($"campaign '{name}' was not accepted: others change the same record all the time");
    }

    /// <summary>
    /// What can be said of a submission before a plan is made of it, so that a flood is refused at little cost: that it
    /// is accepted already, or that its owner has as much work as it may.
    /// </summary>
    /// <param name="content">What is handed in: see <see cref="ContentOf"/>.</param>
    /// <param name="owner">Who hands it in.</param>
    /// <param name="engine">Version of the engine.</param>
    /// <returns>The answer, or null when its plan must be made.</returns>
    /// <exception cref="GridException">BUSY.</exception>
    public async Task<SubmitAnswer?> Known(string content, string owner, string engine)
    {
        var answer = AnswerOf((await Meant(content, null)).Known, content);
        if (answer is null)
        {
            await Admission.CheckOwner(this, owner, engine);
            await Admission.CheckStore();
        }

        return answer;
    }

    /// <summary>A campaign, or null.</summary>
    public async Task<CampaignRecord?> Find(string id) => (await Find([id]))[0];

    /// <summary>When the store lost its data and with it every campaign, if that was in the last 30 days; else
    /// null.</summary>
    public async Task<DateTimeOffset?> Loss() =>
        (await store.Read(LedgerKeys.Loss))[0].Value is { } bytes && BitConverter.ToInt64(bytes) is var lostMs
        && await store.Now() - lostMs < LossTold.TotalMilliseconds
            ? DateTimeOffset.FromUnixTimeMilliseconds(lostMs)
            : null;

    /// <summary>Campaigns as they are at one moment, null where there is none.</summary>
    public async Task<CampaignRecord?[]> Find(string[] ids) => Array.ConvertAll(
        await store.Read(Array.ConvertAll(ids, LedgerKeys.Campaign)),
        r => r.Value is { } bytes ? CampaignRecord.Read(bytes) : null);

    /// <summary>Code of a campaign that is not what was accepted.</summary>
    public const string Damaged = "CAMPAIGN_DAMAGED";

    /// <summary>A campaign with what was submitted, or null.</summary>
    /// <exception cref="GridException">CAMPAIGN_DAMAGED: it is not what was accepted.</exception>
    public async Task<(CampaignRecord Record, CampaignSubmission Submission)?> Submitted(string id, string engine)
    {
        if (await store.Read(LedgerKeys.Campaign(id), LedgerKeys.Submission(id)) is not
            [{ Value: { } bytes }, { Value: { } text }])
        {
            return null;
        }

        var (record, submission) = (CampaignRecord.Read(bytes), JsonSerializer.Deserialize<CampaignSubmission>(text)!);

        // Another engine may have made its hash in another way.
        return record.Engine != engine
            || ContentOf(submission, record.Owner, record.Engine) == record.Content
            ? (record, submission)
            : throw new GridException(Damaged,
                $"the store has another text of campaign '{id}' than was accepted: remove it, and submit it again");
    }

    /// <summary>Cells of campaigns that have no result yet, and the bytes that their results will take.</summary>
    public async Task<(long Cells, long ResultBytes)> Waiting(IReadOnlyList<CampaignRecord> active)
    {
        var counts = await Task.WhenAll(active.Select(r => Counters(r.Id)));
        var cells = active.Zip(counts, (r, c) => r.Cells - c.GetValueOrDefault(Counter.Done)
            + (r.IsRetrying ? c.GetValueOrDefault(Counter.Failed) : 0)).ToList();
        return (cells.Sum(), active.Zip(cells, (r, waiting) => waiting * r.Size.ResultBytes).Sum());
    }

    /// <summary>Counters of a campaign.</summary>
    public Task<Dictionary<string, long>> Counters(string id) => store.Counters(LedgerKeys.Counters(id));

    /// <summary>All campaigns, or those with work.</summary>
    public async Task<IReadOnlyList<CampaignRecord>> List(bool isActive)
    {
        var ids = await store.Members(isActive ? LedgerKeys.Active : LedgerKeys.Campaigns);
        var records = await store.Read([.. ids.Select(LedgerKeys.Campaign)]);
        return [.. records.Where(r => r.Value is not null).Select(r => CampaignRecord.Read(r.Value!))
            .OrderByDescending(r => r.SubmittedMs).ThenBy(r => r.Id, StringComparer.Ordinal)];
    }

    /// <summary>Ends a running campaign; does nothing to an ended one.</summary>
    public Task<CampaignRecord?> Cancel(string id, string reason) => Change(id, (record, now) =>
        record.State is CampaignState.Completed or CampaignState.Cancelled
            ? (record, [])
            : (record with
            {
                State = CampaignState.Cancelled, Reason = reason, EndedMs = now, Auditor = null, IsRetrying = false,
            },
                [new StoreEffect.Exclude(LedgerKeys.Active, id), LogEffect(id, now, $"cancelled: {reason}")]));

    /// <summary>Has the quarantined cells of a completed campaign computed again, if there is room for them as for a
    /// new one, and all its results checked again: what the store damaged meanwhile is computed too. Kept as a wish in
    /// its record, so that it is granted whoever dies: the next silo that looks at the campaign opens the cells
    /// (<see cref="Audit"/>).</summary>
    /// <exception cref="GridException">NOT_ENDED, BUSY.</exception>
    public Task<CampaignRecord?> Retry(string id) => Change(id, async (record, now) =>
    {
        if (!record.IsRetrying && record is not { State: CampaignState.Completed, IsRemoving: false })
        {
            throw new GridException("NOT_ENDED", $"campaign '{id}' has not completed; only completed ones are retried");
        }

        if (record.IsRetrying)
        {
            return (record, []);
        }

        var failed = (await Counters(id)).GetValueOrDefault(Counter.Failed);
        await Admission.CheckStore();
        var last = await Admission.Admit(this, record.Owner, failed, record.Engine, record.Size);
        return (record with
            {
                State = CampaignState.Running, IsRetrying = true, ResultHash = null, Passing = null, Undecided = null,
                EndedMs = 0,
            },
            [last, new StoreEffect.Put(LedgerKeys.Admission, [.. record.Life(), .. BitConverter.GetBytes(now)]),
                new StoreEffect.Include(LedgerKeys.Active, id), LogEffect(id, now, $"retry of {failed} failed cells")]);
    });

    /// <summary>Changes a campaign's record; when another was faster, looks again and decides anew.</summary>
    /// <param name="id">The campaign.</param>
    /// <param name="change">From the record and the store's clock to the new record and what happens with it; null
    /// changes nothing.</param>
    /// <returns>The record as it is now, or null when there is none.</returns>
    public Task<CampaignRecord?> Change(
        string id, Func<CampaignRecord, long, (CampaignRecord Record, StoreEffect[] Effects)> change) =>
        Change(id, (record, now) => Task.FromResult(change(record, now)));

    private async Task<CampaignRecord?> Change(
        string id, Func<CampaignRecord, long, Task<(CampaignRecord Record, StoreEffect[] Effects)>> change)
    {
        for (var tries = 0; tries < TriesMost; tries++)
        {
            var (bytes, version) = (await store.Read(LedgerKeys.Campaign(id)))[0];
            if (bytes is null)
            {
                return null;
            }

            var before = CampaignRecord.Read(bytes);
            var (after, effects) = await change(before, await store.Now());
            if (after == before && effects.Length == 0)
            {
                return before;
            }

            if (await store.Apply(
                new StoreChange(LedgerKeys.Campaign(id), version, after.ToBytes(), effects)))
            {
                return after;
            }
        }

        throw new StoreException($"campaign '{id}' is changed by others all the time");
    }

    /// <summary>A line of a campaign's log.</summary>
    public static StoreEffect LogEffect(string id, long nowMs, string text) => new StoreEffect.Append(
        LedgerKeys.Log(id), JsonSerializer.SerializeToUtf8Bytes(new LogLine(nowMs, text)), LogLines);

    /// <summary>Lines of a campaign's log from a position on.</summary>
    public async Task<LogPage> Log(string id, long from)
    {
        var entries = await store.Entries(LedgerKeys.Log(id), from, LogLines);
        return new LogPage(
            [.. entries.Values.Select(e => JsonSerializer.Deserialize<LogLine>(e)!)], entries.Next);
    }

    /// <summary>SHA-256 over all that decides a campaign's results, and its owner: comments do not.</summary>
    public static string ContentOf(CampaignSubmission submission, string owner, string engine) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\0', owner, engine,
            submission.BlockPaths, submission.Spread, submission.Id, CanonicalText.Of(submission.Text)))));

    /// <summary>What a content was accepted as, and the campaign of that id, or of the id that is asked for.</summary>
    private async Task<(StoreRecord Accepted, string? Id, CampaignRecord? Known)> Meant(string content, string? asked)
    {
        var accepted = (await store.Read(LedgerKeys.Accepted(content)))[0];
        var id = accepted.Value is { } value ? Encoding.UTF8.GetString(value) : asked;
        return (accepted, id, id is null ? null : await Find(id));
    }

    private static SubmitAnswer? AnswerOf(CampaignRecord? known, string content) =>
        known is { State: not CampaignState.Cancelled, IsRemoving: false } && known.Content == content
            ? new SubmitAnswer(known.Id, false, known.Cells)
            : null;

    private async Task<string> NewId(string name)
    {
        while (true)
        {
            // The version of a record is a number that nobody gets twice.
            var key = LedgerKeys.Number(name);
            var version = (await store.Read(key))[0].Version;
            if (await store.Apply(new StoreChange(key, version, [])))
            {
                return PlainName.Numbered(name, version + 1);
            }
        }
    }

    /// <summary>Makes a campaign; false when another has its id, or was admitted meanwhile.</summary>
    private async Task<bool> Make(
        CampaignSubmission submission, CampaignRecord record, StoreEffect.Require lastAdmission)
    {
        var id = record.Id;
        var references = await Tables.ReferenceAsync(record.Owner, id, TableReferences.Find(submission.Text));
        return await store.Apply(new StoreChange(LedgerKeys.Campaign(id), 0, record.ToBytes(), [
            .. references,
            lastAdmission, new StoreEffect.Put(LedgerKeys.Admission, record.Life()),
            new StoreEffect.Put(LedgerKeys.Submission(id), JsonSerializer.SerializeToUtf8Bytes(submission)),
            new StoreEffect.Put(LedgerKeys.Life(id), record.Life()),
            new StoreEffect.Include(LedgerKeys.Campaigns, id), new StoreEffect.Include(LedgerKeys.Active, id),
            LogEffect(id, record.SubmittedMs,
                $"accepted: {record.Cells} cells from {record.Owner}, engine {record.Engine}"),
        ]));
    }
}
