using System.Globalization;
using System.Text;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>
/// The verification state of a shard: which silo computed each cell, and which cells a second silo must compute again.
/// </summary>
/// <remarks>
/// If two results differ, a further silo breaks the tie. A result on which two silos agree is accepted, and any silo
/// that returned a different result is marked as faulty. A silo that restarts at the same address counts as the same
/// machine, so it cannot confirm its own earlier result.
/// <para>
/// A result with a joint author (<see cref="ResultAuthor"/>) can start a dispute but cannot settle one, because the
/// same faulty silo may have contributed to two such results. If it is wrong, it is replaced and no silo is blamed.
/// </para>
/// </remarks>
internal sealed class ReplicaVerification
{
    /// <summary>Placeholders for two silos that agreed on a result and whose names are no longer stored.</summary>
    private static readonly string[] AgreeingSilos = ["one", "other"];

    private readonly List<string> _silos = [];

    /// <summary>
    /// For each cell, the position of its author in <see cref="_silos"/> plus 1, or 0 for none. The author is the silo
    /// that computed the cell's first result.
    /// </summary>
    private readonly byte[] _authors;

    /// <summary>For each cell under verification, the result that each silo has reported.</summary>
    private readonly SortedDictionary<int, List<Vote>> _votes = [];

    /// <param name="count">Number of cells in the shard.</param>
    /// <param name="pending">Indices of the cells that a second silo must verify.</param>
    public ReplicaVerification(int count, IEnumerable<int> pending)
    {
        _authors = new byte[count];
        Pending = new CellSet(pending);
    }

    /// <summary>The cells that await verification by another silo.</summary>
    public CellSet Pending { get; private set; }

    /// <summary>Number of cells on which silos disagree and which no further silo has settled.</summary>
    public int Disputed => _votes.Values.Count(IsDisputed);

    /// <summary>The silos that comparisons have shown to be faulty since this record was read.</summary>
    public IReadOnlyCollection<string> FaultySilos { get; private set; } = [];

    /// <summary>Returns true if a cell belongs to the sample that is verified.</summary>
    /// <param name="contentHash">Hash of the campaign's submission.</param>
    /// <param name="cell">The cell's number.</param>
    /// <param name="share">The share of the cells to verify, from 0 to 1.</param>
    public static bool IsSampled(string contentHash, long cell, double share)
    {
        if (share <= 0)
        {
            return false;
        }

        var key = string.Create(CultureInfo.InvariantCulture, $"{contentHash} {cell}");
        return PackedResults.ComputeHash(Encoding.UTF8.GetBytes(key)) < share * ulong.MaxValue;
    }

    /// <summary>
    /// Returns the silo that computed a cell's unconfirmed result, or null if no such silo is recorded.
    /// </summary>
    public string? GetAuthor(int index) => _authors[index] > 0 ? _silos[_authors[index] - 1] : null;

    /// <summary>
    /// Returns true if a cell awaits verification and this silo has neither computed it nor voted on it.
    /// </summary>
    public bool CanVerify(string silo, int index) => Pending.Contains(index)
        && !(GetAuthor(index) is { } author && IsSameHost(author, silo))
        && !(_votes.TryGetValue(index, out var votes) && votes.Exists(v => IsSameHost(v.Silo, silo)));

    /// <summary>Returns true if one of these silos computed a cell's result or voted on it.</summary>
    public bool DependsOn(IReadOnlySet<string> silos, int index) =>
        (GetAuthor(index) is { } author && ResultAuthor.IncludesAny(author, silos))
        || (_votes.TryGetValue(index, out var votes) && votes.Exists(v => ResultAuthor.IncludesAny(v.Silo, silos)));

    /// <summary>Returns true if silos disagree on a cell.</summary>
    public bool IsDisputed(int index) => _votes.TryGetValue(index, out var votes) && IsDisputed(votes);

    /// <summary>Records the silo that computed a cell's first result.</summary>
    public void RecordAuthor(int index, string silo)
    {
        var number = silo.Length == 0 ? 0 : _silos.IndexOf(silo) + 1;
        if (number == 0 && silo.Length > 0)
        {
            if (_silos.Count < byte.MaxValue)
            {
                _silos.Add(silo);
            }
            else
            {
                // The last author stands for all further ones, so that each result can still be traced to its silos.
                _silos[^1] = ResultAuthor.Create(_silos[^1], [silo]);
            }

            number = _silos.Count;
        }

        _authors[index] = (byte)number;
    }

    /// <summary>Compares another result of a cell with the stored one, and counts it as that silo's vote.</summary>
    /// <param name="index">The cell's index in the shard.</param>
    /// <param name="silo">The silo that computed the new result.</param>
    /// <param name="stored">Hash of the stored result.</param>
    /// <param name="hash">Hash of the new result.</param>
    /// <returns>True if the new result is confirmed and must replace the stored one.</returns>
    public bool Compare(int index, string silo, ulong stored, ulong hash)
    {
        if (!Pending.Contains(index) && IsDisputed(index))
        {
            // Verification was waived, and the campaign may already have been reported with this cell as disputed.
            return false;
        }

        var votes = GetVotes(index, stored);
        if (votes.Exists(v => v.Hash == hash && IsRedundant(index, v.Silo, silo)))
        {
            return false;
        }

        votes.Add(new Vote(silo, hash));
        var counted = votes.Where(v => v.Hash != 0 && !ResultAuthor.IsJoint(v.Silo)).ToList();
        if (counted.GroupBy(v => v.Hash).FirstOrDefault(g => g.Count() > 1) is not { } agreed)
        {
            _votes[index] = votes;
            Pending.Add(index);
            return false;
        }

        var outvoted = counted.Where(v => v.Hash != agreed.Key && v.Silo.Length > 0);
        FaultySilos = [.. FaultySilos.Union(outvoted.Select(v => v.Silo))];
        Clear(index);
        return agreed.Key != stored;
    }

    /// <summary>Records that a silo failed to verify a cell, which leaves the cell to other silos.</summary>
    public void RecordFailure(int index, string silo)
    {
        if (index >= 0 && CanVerify(silo, index))
        {
            _votes.TryAdd(index, []);
            _votes[index].Add(new Vote(silo, 0));
        }
    }

    /// <summary>Clears a cell's author, votes and pending verification.</summary>
    public void Clear(int index)
    {
        _authors[index] = 0;
        _votes.Remove(index);
        Pending.Remove(index);
    }

    /// <summary>Waives the verification of cells that no silo can verify. Disputed cells remain disputed.</summary>
    public void Waive(IEnumerable<int> indices) => Pending = Pending.Except(new CellSet(indices));

    /// <summary>Requests verification of the disputed cells again.</summary>
    public void ReopenDisputes()
    {
        foreach (var (index, votes) in _votes.Where(v => IsDisputed(v.Value)))
        {
            votes.RemoveAll(v => v.Hash == 0);
            Pending.Add(index);
        }
    }

    public void Write(BinaryWriter writer)
    {
        Pending.Write(writer);
        writer.Write(string.Join(' ', _silos));
        writer.Write(_authors);
        writer.Write(_votes.Count);
        foreach (var (index, votes) in _votes)
        {
            writer.Write(index);
            writer.Write(votes.Count);
            foreach (var vote in votes)
            {
                writer.Write(vote.Silo);
                writer.Write(vote.Hash);
            }
        }
    }

    public static ReplicaVerification Read(BinaryReader reader, int count)
    {
        var verification = new ReplicaVerification(count, []) { Pending = CellSet.Read(reader) };
        verification._silos.AddRange(reader.ReadString().Split(' ', StringSplitOptions.RemoveEmptyEntries));
        reader.ReadBytes(count).CopyTo(verification._authors, 0);
        for (var cellCount = reader.ReadInt32(); cellCount > 0; cellCount--)
        {
            var votes = verification._votes[reader.ReadInt32()] = [];
            for (var voteCount = reader.ReadInt32(); voteCount > 0; voteCount--)
            {
                votes.Add(new Vote(reader.ReadString(), reader.ReadUInt64()));
            }
        }

        return verification;
    }

    private static bool IsDisputed(List<Vote> votes) =>
        votes.Where(v => v.Hash != 0).Select(v => v.Hash).Distinct().Count() > 1;

    /// <summary>Returns the votes on a cell. A stored result without an author counts as two matching votes.</summary>
    private List<Vote> GetVotes(int index, ulong stored)
    {
        var votes = _votes.GetValueOrDefault(index, []);
        if (!votes.Exists(v => v.Hash != 0))
        {
            string[] authors = GetAuthor(index) is { } author ? [author] : AgreeingSilos;
            votes.AddRange(authors.Select(a => new Vote(a, stored)));
        }

        return votes;
    }

    /// <summary>Returns true if an author's result adds no evidence to the equal result of an earlier author.</summary>
    private bool IsRedundant(int index, string earlier, string author) => IsSameHost(earlier, author)
        || ResultAuthor.IsJoint(author)
        || (ResultAuthor.IsJoint(earlier) && !Pending.Contains(index));

    /// <summary>Returns true if both authors are single silos at the same address.</summary>
    private static bool IsSameHost(string silo, string other) =>
        !ResultAuthor.IsJoint(silo) && !ResultAuthor.IsJoint(other) && silo.Split('@')[0] == other.Split('@')[0];

    /// <summary>The result that one silo reported for a cell.</summary>
    /// <param name="Silo">The silo's name.</param>
    /// <param name="Hash">Hash of the result, or 0 if the silo failed to compute it.</param>
    private readonly record struct Vote(string Silo, ulong Hash);
}
