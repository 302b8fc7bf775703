using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Attacks.Parts;

/// <summary>
/// Ports through which an attacker reaches a push feed that reads venues. For any other oracle, the inputs keep their
/// fallbacks and have no effect.
/// </summary>
/// <remarks>
/// The attacker holds the price until the nodes have seen it, and collects when their report is published. A move
/// within the deviation threshold is reported only if the heartbeat falls in the hold. An Oracle Security Module
/// publishes the report only if it reads the feed while that report is current.
/// </remarks>
public sealed class TargetFeed : Part
{
    private const double TimeTolerance = 1e-6;

    /// <summary>Bound on the relative depth of the pushed venues, which keeps amounts finite.</summary>
    private const double MaxDepthRatio = 1e6;

    /// <summary>Number of venues that the feed reads, or 0 if the target is not a feed.</summary>
    public Lane<Count> FeedVenueCount { get; } = Lane.Input<Count>("target.venueCount?", fallback: 0);

    /// <summary>Share of a move of the n thinnest venues that the feed follows, in row n - 1.</summary>
    public Lane<Fraction> FeedPushWeight { get; } = Lane.Input<Fraction>("target.pushWeight?", 0, FeedVenues.MaxCount);

    /// <summary>Depth of the n thinnest venues relative to the first venue, in row n - 1.</summary>
    public Lane<Number> FeedPushDepth { get; } = Lane.Input<Number>("target.pushDepth?", 0, FeedVenues.MaxCount);

    /// <summary>Time until half of the feed's nodes have seen a new price.</summary>
    public Lane<Second> FeedDetectionTime { get; } = Lane.Input<Second>("target.detectionTime?", fallback: 0);

    /// <summary>Time from a report to its inclusion on the chain.</summary>
    public Lane<Second> FeedInclusionDelay { get; } = Lane.Input<Second>("target.inclusionDelay?", fallback: 0);

    /// <summary>Delay of the feed's Oracle Security Module, or 0 without one.</summary>
    public Lane<Second> FeedModuleDelay { get; } = Lane.Input<Second>("target.moduleDelay?", fallback: 0);

    /// <summary>Relative move from the last report that triggers a new one.</summary>
    public Lane<Fraction> FeedThreshold { get; } = Lane.Input<Fraction>("target.reportThreshold?", fallback: 0);

    /// <summary>Last report that the feed sent.</summary>
    public Lane<UsdPerToken> FeedLastReport { get; } = Lane.Input<UsdPerToken>("target.sent?", fallback: 0);

    /// <summary>Time at which the feed's heartbeat is due.</summary>
    public Lane<Second> FeedHeartbeatTime { get; } = Lane.Input<Second>("target.heartbeatTime?", fallback: 0);

    /// <summary>Number of the feed's thinnest venues that the attacker is pushing.</summary>
    public Lane<Count> PushedVenues { get; } = Lane.Push<Count>("target.pushedVenues?");

    /// <summary>Returns the paths on which the target is a feed.</summary>
    public Mask IsFeed(int i) => FeedVenueCount[i] > 0;

    /// <summary>Returns the depth of a number of venues relative to the first, or 1 for another oracle.</summary>
    public Vec GetRelativeDepth(int i, Vec venues)
    {
        Vec depth = 1;
        for (var row = 0; row < FeedVenues.MaxCount && (venues > row).Any; row++)
        {
            depth = Vec.Select(venues > row, Vec.Clamp(FeedPushDepth[row, i], 1 / MaxDepthRatio, MaxDepthRatio), depth);
        }

        return depth;
    }

    /// <summary>Returns the paths on which the heartbeat falls in a hold, after the nodes have seen it.</summary>
    public Mask IsHeartbeatDue(in Tick tick, int i, Vec hold, Vec window) => IsFeed(i)
        & (FeedHeartbeatTime[i] - tick.End <= Vec.Max(hold, tick.NextSeconds) + TimeTolerance)
        & (FeedHeartbeatTime[i] - tick.End > Vec.Min(hold, window) - tick.NextSeconds + TimeTolerance);

    /// <summary>Returns the paths on which the feed reports a price that is held for the given time.</summary>
    public Mask Reports(int i, Vec price, Vec hold, Mask isHeartbeatDue)
    {
        var exceedsThreshold = Vec.Abs(price - FeedLastReport[i]) > FeedThreshold[i] * FeedLastReport[i];
        return (hold >= FeedDetectionTime[i]) & (exceedsThreshold | isHeartbeatDue);
    }

    /// <summary>
    /// Returns the time by which the simulated hold is extended. In long ticks a short report could begin and end
    /// unobserved, so the price is held until the report is certain to be current at the end of a tick.
    /// </summary>
    public Vec GetHoldExtension(in Tick tick, int i) => HasLongTicks(tick)
        ? Vec.Where(IsFeed(i), GetRoundedDelay(tick, i) + tick.NextSeconds * (1 + HasModule(i).ToIndicator()))
        : 0;

    /// <summary>Returns the time from the end of the simulated hold until the feed publishes the price.</summary>
    public Vec GetPublicationDelay(in Tick tick, int i) =>
        Vec.Where(IsFeed(i), FeedModuleDelay[i] + (HasLongTicks(tick) ? 0 : GetRoundedDelay(tick, i)));

    /// <summary>Returns the paths on which no security module misses the report of a hold that starts now.</summary>
    public Mask IsReadInTime(in Tick tick, int i, Vec simulatedHold)
    {
        var interval = Vec.Max(FeedModuleDelay[i], TimeTolerance);
        var published = tick.End + simulatedHold + GetPublicationDelay(tick, i) + TimeTolerance;
        return !HasModule(i) | (Vec.Floor(published / interval) > Vec.Floor((published - tick.NextSeconds) / interval));
    }

    private static bool HasLongTicks(in Tick tick) => tick.NextSeconds > Substeps.BaseSeconds + TimeTolerance;

    private Mask HasModule(int i) => IsFeed(i) & (FeedModuleDelay[i] > 0);

    private Vec GetRoundedDelay(in Tick tick, int i) =>
        Vec.Max(-Vec.Floor((TimeTolerance - FeedInclusionDelay[i]) / tick.NextSeconds), 0) * tick.NextSeconds;
}
