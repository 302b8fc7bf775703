using System.Globalization;
using System.Text;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>
/// Who computed the cells of a shard, and which cells a second silo computes too. Where two differ, the next silo
/// decides: what two silos agree on is right, and whoever said otherwise computes wrong.
/// </summary>
/// <remarks>A silo that was started anew at its old address is the same machine, and confirms nothing that it said
/// before.</remarks>
public sealed class ShardChecks
{
    /// <summary>In place of two silos that agreed, whose names nobody needs any more.</summary>
    private static readonly string[] s_agreed = ["one", "other"];

    private readonly List<string> _silos = [];
    private readonly byte[] _authors;
    private readonly SortedDictionary<int, List<Vote>> _votes = [];

    /// <param name="count">Cells of the shard.</param>
    /// <param name="open">Cells that two silos shall compute.</param>
    public ShardChecks(int count, IEnumerable<int> open) => (_authors, Open) = (new byte[count], new CellSet(open));

    /// <summary>Cells that wait for the result of another silo.</summary>
    public CellSet Open { get; private set; }

    /// <summary>Cells of which silos have different results, and none has decided.</summary>
    public int Disputed => _votes.Values.Count(IsDisputed);

    /// <summary>True when nothing is known and nothing is awaited.</summary>
    public bool IsEmpty => _silos.Count == 0 && _votes.Count == 0 && Open.Count == 0;

    /// <summary>Silos found to compute wrong by what was compared here since the record was read.</summary>
    public IReadOnlyCollection<string> Wrong { get; private set; } = [];

    /// <summary>The cells of a shard that two silos shall compute: the same whoever asks.</summary>
    public static IEnumerable<int> SampleOf(CampaignRecord campaign, int shard) => campaign.CheckedShare <= 0 ? []
        : Enumerable.Range(0, Shard.CellsOf(shard, campaign.Cells)).Where(place =>
            PackedResults.HashOf(Encoding.UTF8.GetBytes(string.Create(
                CultureInfo.InvariantCulture, $"{campaign.Content} {Shard.First(shard) + place}")))
            < campaign.CheckedShare * ulong.MaxValue);

    /// <summary>The silo whose word alone stands for a cell's result, or null.</summary>
    public string? AuthorOf(int place) => _authors[place] > 0 ? _silos[_authors[place] - 1] : null;

    /// <summary>True when a result of this silo would tell something about a cell that has one.</summary>
    public bool MayCheck(string silo, int place) => Open.Contains(place)
        && !(AuthorOf(place) is { } author && IsSame(author, silo))
        && !(_votes.TryGetValue(place, out var votes) && votes.Exists(v => IsSame(v.Silo, silo)));

    /// <summary>True when what is known of a cell rests on one of these silos.</summary>
    public bool RestsOn(IReadOnlySet<string> silos, int place) =>
        (AuthorOf(place) is { } author && silos.Contains(author))
        || (_votes.TryGetValue(place, out var votes) && votes.Exists(v => silos.Contains(v.Silo)));

    /// <summary>A cell has its first result.</summary>
    public void Keep(int place, string silo)
    {
        var number = silo.Length == 0 ? 0 : _silos.IndexOf(silo) + 1;
        if (number == 0 && silo.Length > 0 && _silos.Count < byte.MaxValue)
        {
            _silos.Add(silo);
            number = _silos.Count;
        }

        _authors[place] = (byte)number;
    }

    /// <summary>Compares another result of a cell with the stored one.</summary>
    /// <returns>True when the stored one is wrong, and this one right.</returns>
    public bool Compare(int place, string silo, ulong stored, ulong hash)
    {
        if (!Open.Contains(place) && _votes.TryGetValue(place, out var known) && IsDisputed(known))
        {
            // Nobody waits for it any more: the campaign may have been reported as it stands, in doubt.
            return false;
        }

        var votes = VotesOf(place, stored);
        if (votes.Exists(v => IsSame(v.Silo, silo) && v.Hash == hash))
        {
            return false;
        }

        votes.Add(new Vote(silo, hash));
        if (votes.Where(v => v.Hash != 0).GroupBy(v => v.Hash).FirstOrDefault(g => g.Count() > 1) is not { } agreed)
        {
            _votes[place] = votes;
            Open.Add(place);
            return false;
        }

        Wrong = [.. Wrong.Union(
            votes.Where(v => v.Hash != 0 && v.Hash != agreed.Key && v.Silo.Length > 0).Select(v => v.Silo))];
        Forget(place);
        return agreed.Key != stored;
    }

    /// <summary>A silo could not compute a cell that has its result: others may.</summary>
    public void Refuse(int place, string silo)
    {
        if (place >= 0 && MayCheck(silo, place))
        {
            _votes.TryAdd(place, []);
            _votes[place].Add(new Vote(silo, 0));
        }
    }

    /// <summary>Nothing of a cell is known any more, and nobody waits for it.</summary>
    public void Forget(int place)
    {
        _authors[place] = 0;
        _votes.Remove(place);
        Open.Remove(place);
    }

    /// <summary>Ends the waiting for results that no silo can give. What silos dispute stays disputed.</summary>
    public void Waive(IEnumerable<int> places) => Open = Open.Without(new CellSet(places));

    /// <summary>Ends all waiting, but not where silos dispute.</summary>
    public void WaiveUndisputed() =>
        Waive(Open.Places.Where(p => !_votes.TryGetValue(p, out var votes) || !IsDisputed(votes)));

    /// <summary>Has disputed cells wait for another silo again.</summary>
    public void Ask()
    {
        foreach (var (place, votes) in _votes.Where(v => IsDisputed(v.Value)))
        {
            votes.RemoveAll(v => v.Hash == 0);
            Open.Add(place);
        }
    }

    public void Write(BinaryWriter to)
    {
        Open.Write(to);
        to.Write(string.Join(' ', _silos));
        to.Write(_authors);
        to.Write(_votes.Count);
        foreach (var (place, votes) in _votes)
        {
            to.Write(place);
            to.Write(votes.Count);
            foreach (var vote in votes)
            {
                to.Write(vote.Silo);
                to.Write(vote.Hash);
            }
        }
    }

    public static ShardChecks Read(BinaryReader from, int count)
    {
        var checks = new ShardChecks(count, []) { Open = CellSet.Read(from) };
        checks._silos.AddRange(from.ReadString().Split(' ', StringSplitOptions.RemoveEmptyEntries));
        from.ReadBytes(count).CopyTo(checks._authors, 0);
        for (var left = from.ReadInt32(); left > 0; left--)
        {
            var votes = checks._votes[from.ReadInt32()] = [];
            for (var more = from.ReadInt32(); more > 0; more--)
            {
                votes.Add(new Vote(from.ReadString(), from.ReadUInt64()));
            }
        }

        return checks;
    }

    private static bool IsDisputed(List<Vote> votes) =>
        votes.Where(v => v.Hash != 0).Select(v => v.Hash).Distinct().Count() > 1;

    /// <summary>What silos said of a cell. A result without an author is one on which two have agreed.</summary>
    private List<Vote> VotesOf(int place, ulong stored)
    {
        var votes = _votes.GetValueOrDefault(place, []);
        if (!votes.Exists(v => v.Hash != 0))
        {
            string[] authors = AuthorOf(place) is { } author ? [author] : s_agreed;
            votes.AddRange(authors.Select(a => new Vote(a, stored)));
        }

        return votes;
    }

    private static bool IsSame(string silo, string other) => silo.Split('@')[0] == other.Split('@')[0];

    /// <summary>What a silo says of a cell.</summary>
    /// <param name="Silo">The silo.</param>
    /// <param name="Hash">Hash of its result; 0 when it has none.</param>
    private readonly record struct Vote(string Silo, ulong Hash);
}
