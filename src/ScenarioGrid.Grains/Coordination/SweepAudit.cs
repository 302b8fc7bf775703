using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The evaluation of the first shards of a sweep, each checked against the hashes in its record.</summary>
/// <remarks>
/// Several shards are read and unpacked at a time. They are evaluated in order, on which the hash of the results and
/// the table of verdicts depend. One call must end before the next begins.
/// </remarks>
/// <param name="store">The job store, which is only read.</param>
/// <param name="campaign">The campaign.</param>
/// <param name="assessor">An assessor without results.</param>
/// <param name="decision">A decision without results, or null to judge the sweep alone.</param>
internal sealed class SweepAudit(
    IJobStore store, CampaignRecord campaign, RunAssessor assessor, SweepDecision? decision) : IDisposable
{
    private const int MaxShardsAhead = 4;

    /// <summary>The packed size of the shards that are read ahead. Unpacked, they are a few times larger.</summary>
    private const long MaxBytesAhead = 4 << 20;

    private readonly ShardReader _reader = new(store, campaign);
    private readonly ResultHash _hash = new();
    private readonly List<ulong> _fingerprints = [];
    private readonly Dictionary<long, CellSet> _invalid = [];
    private long _done;
    private long _failed;

    /// <summary>The decision, which has the valid results of the evaluated shards, or null.</summary>
    public SweepDecision? Decision => decision;

    /// <summary>The memory that the results of the whole sweep will occupy, in bytes.</summary>
    public long KeptBytes => decision?.ShortlistBytes ?? 0;

    /// <summary>The number of shards that are evaluated.</summary>
    public int Shards => _fingerprints.Count;

    /// <summary>Evaluates the shards that follow, up to a total number.</summary>
    /// <exception cref="StoreException">The store is unavailable. The call can be repeated.</exception>
    public async Task AdvanceAsync(int shards, IReadOnlySet<string> faultySilos, CancellationToken stop)
    {
        ValidResults Check(ShardRecord record, StoredShard stored)
        {
            var valid = stored.Unpack(record.Count)
                .Select((result, index) => record.IsValid(index, result, faultySilos) ? result : null);
            return new ValidResults(record, stored.ComputeFingerprint(record), [.. valid]);
        }

        await foreach (var shard in ReadInOrderAsync(Shards, shards, Check))
        {
            stop.ThrowIfCancellationRequested();
            Add(shard);
        }
    }

    /// <summary>Returns true if the evaluated shards were valid, are stored unchanged and are still trusted.</summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task<bool> IsCurrentAsync(IReadOnlySet<string> faultySilos, CancellationToken stop)
    {
        ulong? GetTrustedFingerprint(ShardRecord record, StoredShard stored) =>
            Enumerable.Range(0, record.Count).Any(index => record.Verification.DependsOn(faultySilos, index))
                ? null
                : stored.ComputeFingerprint(record);

        var stored = ReadInOrderAsync(first: 0, Shards, GetTrustedFingerprint);
        var evaluated = _fingerprints.Cast<ulong?>().ToAsyncEnumerable();
        return _invalid.Count == 0 && await stored.SequenceEqualAsync(evaluated, cancellationToken: stop);
    }

    /// <summary>Returns the outcome once every shard is evaluated. A decision must replace its assessment.</summary>
    public AuditOutcome GetOutcome()
    {
        // Disputes can arise after the audit, so CampaignStatus applies them whenever the status is read.
        var assessment = assessor.Assess(isFinished: true, disputedCells: 0);
        return new AuditOutcome(_invalid, _done, _failed, _hash.ToString(), assessment, assessor.HasLimits);
    }

    public void Dispose() => _hash.Dispose();

    private void Add(ValidResults shard)
    {
        _done += shard.Record.Done.Count;
        _failed += shard.Record.Failed.Count;
        Action<CellResult> evaluate = decision is null ? assessor.Add : decision.Add;
        foreach (var (index, result) in shard.Results.Index())
        {
            if (result is null)
            {
                _invalid.TryAdd(Shards, new CellSet());
                _invalid[Shards].Add(index);
            }
            else
            {
                _hash.Add(result);
                evaluate(result);
            }
        }

        _fingerprints.Add(shard.Fingerprint);
    }

    /// <summary>Reads shards, and converts each on the thread that receives it.</summary>
    private async IAsyncEnumerable<T> ReadInOrderAsync<T>(int first, int end, Func<ShardRecord, StoredShard, T> convert)
    {
        async Task<T> ReadAsync(int shard) => convert(
            (await _reader.ReadRecordsAsync(shard))[0], await StoredShard.ReadAsync(store, campaign.Id, shard));

        var shardBytes = Math.Max(1, Shard.Capacity * campaign.Size.ResultBytes);
        var window = Math.Clamp(MaxBytesAhead / shardBytes, 1, MaxShardsAhead);
        var reading = new Queue<Task<T>>();
        for (var next = first; next < end || reading.Count > 0;)
        {
            for (; next < end && reading.Count < window; next++)
            {
                var read = ReadAsync(next);
                read.Ignore();
                reading.Enqueue(read);
            }

            yield return await reading.Dequeue();
        }
    }

    /// <summary>A shard in which each result that is missing, damaged or untrusted is null.</summary>
    private sealed record ValidResults(ShardRecord Record, ulong Fingerprint, CellResult?[] Results);
}
