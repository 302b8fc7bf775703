using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>The stored state of one shard: which tasks have a result, its hash, and who has verified it.</summary>
/// <remarks>
/// Every task is open, done, or done with an error. A case after the sweep is a shard with one task, whose number is
/// the negative key of its request. Cells and cases are therefore stored and verified by the same code.
/// </remarks>
/// <param name="count">The number of tasks in the shard.</param>
/// <param name="tasksToVerify">The indices of the tasks that a second silo must verify, or null for none.</param>
internal sealed class ShardRecord(int count, IEnumerable<int>? tasksToVerify = null)
{
    private const byte Format = 2;

    private readonly ulong[] _hashes = new ulong[count];

    /// <summary>The number of tasks in the shard.</summary>
    public int Count => _hashes.Length;

    /// <summary>The tasks with a result, including errors.</summary>
    public CellSet Done { get; private init; } = new();

    /// <summary>The tasks whose result is an error.</summary>
    public CellSet Failed { get; private init; } = new();

    /// <summary>The failed tasks for which no worker returned a result.</summary>
    public CellSet Quarantined { get; private init; } = new();

    /// <summary>The author of each result and the state of its verification.</summary>
    public ReplicaVerification Verification { get; private set; } = new(count, tasksToVerify ?? []);

    /// <summary>The tasks without a result.</summary>
    public CellSet Open => CellSet.CreateRange(Count).Except(Done);

    /// <summary>The tasks whose result awaits verification.</summary>
    public CellSet Unverified => Verification.Pending.Except(Open);

    /// <summary>True if every task has a result and no verification is pending.</summary>
    public bool IsComplete => Done.Count == Count && Verification.Pending.Count == 0;

    /// <summary>Returns the index of a cell in its shard.</summary>
    public static int GetIndex(long cell) => (int)(cell % Shard.Capacity);

    /// <summary>Computes the hash by which results are compared.</summary>
    public static ulong ComputeHash(CellResult result) => PackedResults.ComputeHash(result.ToCanonicalBytes());

    /// <summary>Returns the hash of a task's result, or 0 if it has none.</summary>
    public ulong GetHash(int index) => _hashes[index];

    /// <summary>Records a result. The first one counts, and any later one is a vote on it.</summary>
    /// <param name="index">The task's index in the shard.</param>
    /// <param name="hash">The hash of the result.</param>
    /// <param name="isFailed">True if the result is an error.</param>
    /// <param name="author">The <see cref="ResultAuthor"/>, or "" for a result restored from an earlier run.</param>
    public CommitOutcome Commit(int index, ulong hash, bool isFailed, string author = "")
    {
        if (!Done.Contains(index))
        {
            Verification.RecordAuthor(index, author);
            Close(index, hash, isFailed);
            return CommitOutcome.Stored;
        }

        if (Quarantined.Contains(index))
        {
            return CommitOutcome.Stale;
        }

        var stored = _hashes[index];
        var isVerification = !ResultAuthor.IsJoint(author) && Verification.CanVerify(author, index);
        if (Verification.Compare(index, author, stored, hash))
        {
            Failed.Remove(index);
            Close(index, hash, isFailed);
            return CommitOutcome.Corrected;
        }

        if (stored != hash)
        {
            return CommitOutcome.Conflict;
        }

        return isVerification ? CommitOutcome.Confirmed : CommitOutcome.Repeated;
    }

    /// <summary>Quarantines a task, which completes it with an error instead of a worker's result.</summary>
    public void Quarantine(int index, ulong hash)
    {
        Quarantined.Add(index);
        Verification.Clear(index);
        Close(index, hash, isFailed: true);
    }

    /// <summary>Reopens tasks whose results are lost or untrusted, or failed tasks that are to be retried.</summary>
    /// <param name="indices">The indices of the tasks.</param>
    /// <param name="mustVerify">True if a second silo must verify each new result.</param>
    public void Reopen(IEnumerable<int> indices, bool mustVerify)
    {
        foreach (var index in indices)
        {
            Done.Remove(index);
            Failed.Remove(index);
            Quarantined.Remove(index);
            _hashes[index] = 0;
            Verification.Clear(index);
            if (mustVerify)
            {
                Verification.Pending.Add(index);
            }
        }
    }

    /// <summary>Returns true if a result matches its recorded hash and depends on no faulty silo.</summary>
    public bool IsValid(int index, CellResult? result, IReadOnlySet<string> faultySilos) =>
        result is not null && ComputeHash(result) == _hashes[index] && !Verification.DependsOn(faultySilos, index);

    /// <summary>Serialises the record.</summary>
    public byte[] ToBytes()
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        writer.Write(Format);
        writer.Write(Count);
        Done.Write(writer);
        Failed.Write(writer);
        Quarantined.Write(writer);
        foreach (var index in Done.Indices)
        {
            writer.Write(_hashes[index]);
        }

        Verification.Write(writer);
        return bytes.ToArray();
    }

    /// <summary>Deserialises a record.</summary>
    /// <exception cref="InvalidDataException">The bytes have an unsupported format.</exception>
    public static ShardRecord Read(byte[] bytes)
    {
        using var reader = new BinaryReader(new MemoryStream(bytes));
        var format = reader.ReadByte();
        if (format != Format)
        {
            throw new InvalidDataException($"the shard record has format {format}; this engine reads format {Format}");
        }

        var record = new ShardRecord(reader.ReadInt32())
        {
            Done = CellSet.Read(reader),
            Failed = CellSet.Read(reader),
            Quarantined = CellSet.Read(reader),
        };
        foreach (var index in record.Done.Indices)
        {
            record._hashes[index] = reader.ReadUInt64();
        }

        record.Verification = ReplicaVerification.Read(reader, record.Count);
        return record;
    }

    private void Close(int index, ulong hash, bool isFailed)
    {
        Done.Add(index);
        _hashes[index] = hash;
        if (isFailed)
        {
            Failed.Add(index);
        }
    }
}
