using ScenarioGrid.Models.Attacks;

namespace ScenarioGrid.Models.Oracles;

/// <summary>A protocol that sees the false price if an oracle's venue is pushed.</summary>
/// <param name="Victim">The protocol.</param>
/// <param name="Oracle">The oracle that it reads.</param>
/// <param name="Source">The oracle on the venue that <paramref name="Oracle"/> is or follows.</param>
/// <param name="PassThrough">The share of the push that the protocol sees.</param>
internal sealed record PushedReader(
    IWiredInstance Victim, IWiredInstance Oracle, IWiredInstance Source, double PassThrough);

/// <summary>The search for all protocols to which one push shows a false price.</summary>
internal static class PushedReaders
{
    /// <summary>Returns the readers of an oracle, followed by those of the oracles that move with it.</summary>
    /// <remarks>
    /// The list is empty if the oracle has no reader of its own, or if an identical oracle before it has one.
    /// </remarks>
    public static List<PushedReader> Find(IWiredInstance self)
    {
        var own = ListThrough(self);
        var twins = self.ListSystem().Where(oracle => own.Count > 0 && MovesWith(oracle, self)).ToList();
        var identical = twins.TakeWhile(twin => twin != self).Where(twin => twin.Parameters.Equals(self.Parameters));
        if (identical.Any(twin => ListThrough(twin).Count > 0))
        {
            return [];
        }

        var all = own.Concat(twins.Where(twin => twin != self).SelectMany(ListThrough));
        return [.. all.DistinctBy(reader => (reader.Victim, reader.Oracle))];
    }

    /// <summary>Returns true for a pushed oracle, and for one that averages its venues for at most as long.</summary>
    public static bool MovesWith(IWiredInstance oracle, IWiredInstance pushed)
    {
        var areFeeds = oracle.Parameters is PushFeed.Parameters && pushed.Parameters is PushFeed.Parameters;
        var venues = areFeeds ? "venues" : "venue";
        return oracle == pushed
            || ((areFeeds || FindAveragingTime(oracle) <= FindAveragingTime(pushed))
                && oracle.GetTargets(venues) is [_, ..] read && read.ToHashSet().SetEquals(pushed.GetTargets(venues)));
    }

    /// <summary>Returns the protocols that read an oracle, directly or through other oracles.</summary>
    public static List<PushedReader> ListThrough(IWiredInstance source)
    {
        List<(IWiredInstance Oracle, double Share)> oracles = [(source, 1)];
        List<PushedReader> found = [];
        for (var next = 0; next < oracles.Count; next++)
        {
            var (oracle, share) = oracles[next];
            var readers = EconomicRoutes.FindReaders(oracle)
                .Where(reader => !reader.Kind.IsAttack && reader.Kind.Stage < Stage.Defence);
            foreach (var reader in readers.Where(reader => !oracles.Exists(known => known.Oracle == reader)))
            {
                if (reader.Kind.Family != Family.Oracles || reader.Kind.FindPort(WellKnownNames.Ports.Price) is null)
                {
                    found.Add(new PushedReader(reader, oracle, source, share));
                }
                else if (GetPassThrough(oracle, reader) is > 0 and var passed)
                {
                    oracles.Add((reader, share * passed));
                }
            }
        }

        return found;
    }

    /// <summary>Returns the sources of a composite oracle that no shock stops for long enough to freeze them.</summary>
    public static List<IWiredInstance> ListLiveSources(IWiredInstance oracle, CompositeOracle.Parameters composite)
    {
        bool Freezes(IWiredInstance source)
        {
            // A feed's price can already be as old as its heartbeat when it stops.
            var chains = source.GetTargets(WellKnownNames.Slots.Chain);
            var downtime = source.Downtime + chains.Sum(chain => chain.Downtime);
            return downtime > 0 && downtime + (source.FindValue("heartbeat") ?? 0) > composite.FreezeAge;
        }

        return [.. oracle.GetTargets("sources").Where(source => !Freezes(source))];
    }

    /// <summary>Returns the share of a push that an oracle follows. Any but a composite passes on all of it.</summary>
    private static double GetPassThrough(IWiredInstance pushed, IWiredInstance follower)
    {
        if (follower.Parameters is not CompositeOracle.Parameters composite)
        {
            return 1;
        }

        var sources = ListLiveSources(follower, composite);
        if (!sources.Contains(pushed))
        {
            return 0;
        }

        if (composite.Rule != CompositeOracle.Rule.Median)
        {
            // A feed that is slower than the composite allows leaves the price to the next source every day.
            bool IsOftenStale(IWiredInstance source) =>
                source.Parameters is PushFeed.Parameters feed && feed.Heartbeat > composite.FreezeAge;
            return sources.TakeWhile(source => source != pushed).All(IsOftenStale) ? 1 : 0;
        }

        if (sources.Count < Math.Min(composite.MinSources, follower.GetTargets("sources").Count))
        {
            return 0;
        }

        // The median of an even number of sources is the mean of the middle two.
        var moved = sources.Count(source => MovesWith(source, pushed) || IsCheaperElsewhere(source, pushed));
        return (2 * moved - sources.Count) switch
        {
            > 0 => 1,
            0 => 0.5,
            _ => 0,
        };
    }

    /// <summary>Returns true if an average of another venue is not known to be harder to push.</summary>
    /// <remarks>The route then costs as much as its most expensive push, which understates the total.</remarks>
    private static bool IsCheaperElsewhere(IWiredInstance source, IWiredInstance pushed)
    {
        static double? GetEffort(IWiredInstance oracle) =>
            FindAveragingTime(oracle) * oracle.GetTargets("venue").Sum(venue => venue.FindValue("liquidity"));

        return !source.GetTargets("venue").SequenceEqual(pushed.GetTargets("venue"))
            && GetEffort(source) <= GetEffort(pushed);
    }

    private static double? FindAveragingTime(IWiredInstance oracle) => oracle.Parameters switch
    {
        TwapOracle.Parameters => oracle.FindValue("window"),
        EmaOracle.Parameters => oracle.FindValue("halfLife"),
        _ => null,
    };
}
