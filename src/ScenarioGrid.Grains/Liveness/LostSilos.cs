using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>The ends of silos that the membership table records.</summary>
internal sealed class LostSilos(IMembershipTable table, TimeProvider time)
{
    /// <summary>The start of the random name that Orleans gives to a silo without one.</summary>
    private const string DefaultNamePrefix = "Silo_";

    /// <summary>Returns the recent evictions, newest first.</summary>
    public Task<LostSilo[]> ListAsync() => ReadAsync(haveLeft: false);

    /// <summary>Returns the silos that have recently left in good order, newest first.</summary>
    public Task<LostSilo[]> ListLeftAsync() => ReadAsync(haveLeft: true);

    /// <summary>Returns the dead silos that did or did not leave. Orleans records a vote of its own for one that does.
    /// </summary>
    internal static LostSilo[] Find(IEnumerable<MembershipEntry> members, DateTimeOffset now, bool haveLeft = false)
    {
        var ended =
            from member in members
            where member is { Status: SiloStatus.Dead, SuspectTimes.Count: > 0 }
            where member.SuspectTimes!.Exists(vote => vote.Item1.Equals(member.SiloAddress)) == haveLeft
            select Describe(member);
        return [.. ended.Where(silo => now - silo.Time < LostSilo.Retention).OrderByDescending(silo => silo.Time)];
    }

    private static LostSilo Describe(MembershipEntry member) => new(
        member.SiloAddress.ToParsableString(), member.HostName,
        DateTime.SpecifyKind(member.SuspectTimes!.Max(vote => vote.Item2), DateTimeKind.Utc))
    {
        Label = member.SiloName?.StartsWith(DefaultNamePrefix, StringComparison.Ordinal) == false
            ? member.SiloName
            : null,
    };

    private async Task<LostSilo[]> ReadAsync(bool haveLeft)
    {
        var rows = await table.ReadAllAsync(CancellationToken.None);
        return Find(rows.Members.Select(row => row.Item1), time.GetUtcNow(), haveLeft);
    }
}
