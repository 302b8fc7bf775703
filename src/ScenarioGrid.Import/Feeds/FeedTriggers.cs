using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Import.Results;

namespace ScenarioGrid.Import.Feeds;

/// <summary>The heartbeat and the deviation threshold of a feed, estimated from its rounds.</summary>
/// <remarks>
/// The nodes keep both settings off the chain. Updates by heartbeat form a cluster at the longest regular interval, and
/// outages are isolated intervals above it. Any clearly earlier update moved the price by at least the threshold. A low
/// quantile of those moves is used instead of their minimum, because operators can also request an update.
/// </remarks>
internal sealed class FeedTriggers
{
    /// <summary>The relative width of the cluster of heartbeats.</summary>
    private const double ClusterWidth = 0.05;

    private const int MinClusterCount = 3;
    private const double MinClusterShare = 0.01;

    /// <summary>The share of the heartbeat before which an update counts as caused by a deviation.</summary>
    private const double EarlyShare = 0.9;

    private const int MinEarlyCount = 10;
    private const double DeviationQuantile = 0.1;

    /// <summary>The threshold of a feed whose history does not show one (assumed).</summary>
    private const double DefaultDeviation = 0.02;

    private const double MinDeviation = 1e-6;

    /// <summary>The longest heartbeat that a push feed accepts, in seconds.</summary>
    private const long MaxHeartbeat = 7 * TimeSpan.SecondsPerDay;

    private readonly int _heartbeatCount;
    private readonly int _earlyCount;

    /// <summary>Estimates both settings from at least two rounds with positive answers, in the order of time.</summary>
    public FeedTriggers(FeedRound[] rounds)
    {
        var updates = rounds.Zip(rounds.Skip(1), (earlier, later) =>
            new Update(later.Time - earlier.Time, Math.Abs(later.Price / earlier.Price - 1), later.Follows(earlier)))
            .ToArray();
        var regular = Array.FindAll(updates, update => update.IsConsecutive);
        var cluster = FindCluster([.. regular.Select(update => update.Interval).Order()]);
        _heartbeatCount = cluster.Length;
        var heartbeat = cluster.Length > 0 ? cluster[cluster.Length / 2] : updates.Max(update => update.Interval);
        Heartbeat = Math.Clamp(heartbeat, 1, MaxHeartbeat);

        var moves = regular.Where(update => update.Interval < EarlyShare * Heartbeat)
            .Select(update => update.Move).Order().ToArray();
        _earlyCount = moves.Length;
        var deviation = moves.Length >= MinEarlyCount
            ? moves[(int)(DeviationQuantile * moves.Length)]
            : Math.Max(updates.Max(update => update.Move), DefaultDeviation);
        Deviation = QuantityFormat.Rounded(Math.Clamp(deviation, MinDeviation, 1), 2);
    }

    /// <summary>The heartbeat in seconds, including the usual time that an update takes.</summary>
    public long Heartbeat { get; }

    /// <summary>The deviation threshold as a fraction.</summary>
    public double Deviation { get; }

    /// <summary>Adds both settings to the parameters of a push feed.</summary>
    public void AddTo(ValueList feed)
    {
        var heartbeat = ValueText.Duration(Heartbeat);
        feed.Add(_heartbeatCount > 0
            ? new("heartbeat", heartbeat, Origin.Estimated, $"the median of {_heartbeatCount} long, regular intervals")
            : new("heartbeat", heartbeat, Origin.Assumed, "the longest interval, because none recurs"));
        var deviation = ValueText.Percent(Deviation);
        feed.Add(_earlyCount >= MinEarlyCount
            ? new("deviation", deviation, Origin.Estimated, $"the 10th percentile of {_earlyCount} early moves")
            : new("deviation", deviation, Origin.Assumed, "2 % or the largest move, because few updates were early"));
    }

    /// <summary>Returns the highest group of similar intervals that is large enough, or none.</summary>
    private static long[] FindCluster(long[] ascending)
    {
        var minCount = Math.Max(MinClusterCount, (int)(MinClusterShare * ascending.Length));
        for (var top = ascending.Length - 1; top >= minCount - 1; top--)
        {
            var lowest = ascending[top] * (1 - ClusterWidth);
            if (ascending[top - minCount + 1] >= lowest)
            {
                return Array.FindAll(ascending[..(top + 1)], interval => interval >= lowest);
            }
        }

        return [];
    }

    private sealed record Update(long Interval, double Move, bool IsConsecutive);
}
