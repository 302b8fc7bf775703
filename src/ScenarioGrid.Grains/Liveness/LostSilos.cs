using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>The evictions that the membership table records.</summary>
internal sealed class LostSilos(IMembershipTable table, TimeProvider time)
{
    /// <summary>Returns the recent ones, newest first.</summary>
    public async Task<LostSilo[]> ListAsync() =>
        Find((await table.ReadAllAsync(CancellationToken.None)).Members.Select(row => row.Item1), time.GetUtcNow());

    /// <summary>Returns the dead silos that did not leave. Orleans records a vote of its own for one that does.
    /// </summary>
    internal static LostSilo[] Find(IEnumerable<MembershipEntry> members, DateTimeOffset now)
    {
        var evicted =
            from member in members
            where member is { Status: SiloStatus.Dead, SuspectTimes.Count: > 0 }
            where !member.SuspectTimes!.Exists(vote => vote.Item1.Equals(member.SiloAddress))
            select Describe(member);
        return [.. evicted.Where(silo => now - silo.Time < LostSilo.Retention).OrderByDescending(silo => silo.Time)];
    }

    private static LostSilo Describe(MembershipEntry member) => new(
        member.SiloAddress.ToParsableString(), member.HostName,
        DateTime.SpecifyKind(member.SuspectTimes!.Max(vote => vote.Item2), DateTimeKind.Utc));
}
