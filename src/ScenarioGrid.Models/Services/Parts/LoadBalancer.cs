using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Queueing;

namespace ScenarioGrid.Models.Services.Parts;

/// <summary>A load-balancing policy, which selects the server for each request.</summary>
public enum LoadBalancingPolicy
{
    /// <summary>Selects the servers in rotation.</summary>
    RoundRobin,

    /// <summary>Selects the servers in rotation, in proportion to their speeds.</summary>
    Weighted,

    /// <summary>Selects a server uniformly at random.</summary>
    Random,

    /// <summary>Selects the server with the fewest outstanding requests in the latest load report.</summary>
    LeastOutstanding,

    /// <summary>
    /// Samples a few servers at random, and selects the one with the fewest requests in the latest load report.
    /// </summary>
    PowerOfD,

    /// <summary>Selects the server with the shortest expected delay, using current queue lengths.</summary>
    JoinShortestQueue,

    /// <summary>Selects an idle server if there is one, and a random server otherwise.</summary>
    JoinIdleQueue,

    /// <summary>
    /// Selects the server that owns the request's key, or the next server on the hash ring that is below its load
    /// bound.
    /// </summary>
    ConsistentHash,

    /// <summary>Selects a random server in the nearest region that has one available.</summary>
    GeoNearest,

    /// <summary>Uses one queue for all servers, which is the ideal benchmark.</summary>
    CentralQueue,
}

/// <summary>Parameters of load balancing and of the network distance to the servers.</summary>
public sealed record LoadBalancerParameters : PartParameters
{
    /// <summary>Load-balancing policy, which selects the server for each request.</summary>
    public LoadBalancingPolicy Policy { get; init; } = LoadBalancingPolicy.PowerOfD;

    /// <summary>Number of servers that the power-of-d policy samples.</summary>
    [Bounds(1, 8, IsInteger = true)] public Quantity<Count> Choices { get; init; } = new(2);

    /// <summary>
    /// Interval between the servers' load reports. With 0, the load balancer always has current values.
    /// </summary>
    [DelaysNoLosses]
    [Bounds(0, 60)] public Quantity<Second> ReportDelay { get; init; } = new(0.05);

    /// <summary>Maximum load of a server under consistent hashing, as a multiple of the mean load.</summary>
    [Bounds(1.01, 10)] public Quantity<Number> BoundFactor { get; init; } = new(1.25);

    /// <summary>
    /// Skew of the key distribution under consistent hashing (assumed, not calibrated). The first server owns 1 + skew
    /// times the mean share of keys, and the last owns 1 - skew times.
    /// </summary>
    [Bounds(0, 1)] public Quantity<Fraction> KeySkew { get; init; } = new(0.5);

    /// <summary>
    /// Number of regions. The regions lie along a line, and each holds a contiguous block of servers.
    /// </summary>
    [Bounds(1, 8, IsInteger = true)] public Quantity<Count> Regions { get; init; } = new(3);

    /// <summary>
    /// Share of requests that originate in the first region. The other regions share the rest equally.
    /// </summary>
    [Bounds(0, 1)] public Quantity<Fraction> RegionSkew { get; init; } = new(0.5);

    /// <summary>Network round-trip time within a region (assumed, not calibrated).</summary>
    [DelaysNoLosses]
    [Bounds(0, 10)] public Quantity<Second> LocalRoundTrip { get; init; } = new(0.002);

    /// <summary>
    /// Additional round-trip time for each region of distance between client and server (assumed, not calibrated).
    /// </summary>
    [DelaysNoLosses]
    [Bounds(0, 10)] public Quantity<Second> InterRegionRoundTrip { get; init; } = new(0.08);

    /// <summary>True if the policy can keep sending a slow server more requests than it completes.</summary>
    internal bool CanOverloadSlowServers => Policy switch
    {
        LoadBalancingPolicy.RoundRobin or LoadBalancingPolicy.Random => true,
        LoadBalancingPolicy.GeoNearest or LoadBalancingPolicy.JoinIdleQueue => true,
        LoadBalancingPolicy.ConsistentHash => true,
        LoadBalancingPolicy.PowerOfD => Choices < 2,
        _ => false,
    };

    /// <summary>Returns the number of servers whose reported loads the policy compares, or 1 if it uses none.</summary>
    internal double CountCompared(double servers) => Policy switch
    {
        LoadBalancingPolicy.PowerOfD => Math.Min(Choices, servers),
        LoadBalancingPolicy.LeastOutstanding => servers,
        _ => 1,
    };

    /// <summary>Returns the region of a server. Each region holds a contiguous block of servers.</summary>
    internal double GetRegion(int server, int fleetSize) => Math.Floor(server * Regions / fleetSize);

    /// <summary>Returns the share of the requests that originate in a region.</summary>
    internal double GetOriginShare(int region) => region switch
    {
        0 when Regions.Value == 1 => 1,
        0 => RegionSkew,
        _ => (1 - RegionSkew) / (Regions - 1),
    };

    /// <summary>Returns true if the servers of one region get noticeably more than the mean load.</summary>
    /// <param name="servers">The number of servers in use, which are the first of the fleet.</param>
    /// <param name="fleetSize">The largest number of servers.</param>
    internal bool CanOverloadRegions(int servers, int fleetSize)
    {
        const double MaxRelativeLoad = 1.02;
        if (Policy != LoadBalancingPolicy.GeoNearest || fleetSize == 1)
        {
            return false;
        }

        var serverRegions = Enumerable.Range(0, servers).Select(server => GetRegion(server, fleetSize)).ToList();
        double GetServerShare(int region) => serverRegions.Count(other => other == region) / (double)servers;
        var regions = Enumerable.Range(0, (int)Regions);
        return regions.Any(region => GetOriginShare(region) > MaxRelativeLoad * GetServerShare(region));
    }
}

/// <summary>
/// A load balancer that selects the server for each request. It chooses among the servers that are "in rotation", which
/// are those in use that health checks have not marked as down.
/// </summary>
/// <remarks>
/// Source of the load bounds: Mirrokni, Thorup and Zadimoghaddam, "Consistent hashing with bounded loads" (2016), and
/// the hash-balance-factor setting of HAProxy.
/// </remarks>
public sealed class LoadBalancer(LoadBalancerParameters p, ServerFleet fleet) : Part
{
    /// <summary>Region of each server.</summary>
    private readonly double[] _regions = [.. fleet.Speeds.Select((_, row) => p.GetRegion(row, fleet.Speeds.Length))];

    private readonly double[] _slowness = [.. fleet.Speeds.Select(speed => 1 / speed)];

    private readonly double[] _weights =
        [.. fleet.Speeds.Select(speed => p.Policy == LoadBalancingPolicy.Weighted ? speed : 1)];

    private double _seconds;
    private bool _usesCurrentLoad;

    /// <summary>
    /// Number of requests at each server, including the one in service. At a failed server, these are the requests that
    /// hang.
    /// </summary>
    public Lane<Count> Jobs { get; } = Lane.State<Count>(0, fleet.Speeds.Length);

    /// <summary>Number of requests at each server in the latest load report.</summary>
    public Lane<Count> Reported { get; } = Lane.State<Count>(0, fleet.Speeds.Length);

    /// <summary>Age of the latest load report.</summary>
    public Lane<Second> ReportAge { get; } = Lane.State<Second>();

    /// <summary>Current weight of each server in smooth weighted round robin.</summary>
    public Lane<Number> Credit { get; } = Lane.State<Number>(0, fleet.Speeds.Length);

    /// <summary>Sets the length of a step.</summary>
    public void Begin(double seconds)
    {
        _seconds = seconds;
        _usesCurrentLoad = p.ReportDelay < 0.5 * seconds;
    }

    /// <summary>Refreshes the load report if the reporting interval has passed.</summary>
    public void RefreshLoadReport(int i)
    {
        ReportAge[i] += _seconds;
        var isOld = ReportAge[i] >= p.ReportDelay * (1 - 1e-9);
        ReportAge[i] = Vec.Select(isOld, Vec.Clamp(ReportAge[i] - p.ReportDelay, 0, p.ReportDelay), ReportAge[i]);
        for (var row = 0; row < fleet.Speeds.Length; row++)
        {
            Reported[row, i] = Vec.Select(isOld, Jobs[row, i], Reported[row, i]);
        }
    }

    /// <summary>Samples the region in which a request originates, from a uniform variate.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec SampleOrigin(Vec u)
    {
        double regions = p.Regions;
        double first = p.RegionSkew;
        var rest = (u - first) * ((regions - 1) / Math.Max(1 - first, 1e-9));
        return Vec.Select(u < first, 0, Vec.Min(1 + Vec.Floor(Vec.Max(rest, 0)), regions - 1));
    }

    /// <summary>
    /// Returns the round-trip time from a region to a server. The central queue is local to every region.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec RoundTripTime(Vec row, Vec origin, Mask inCentralQueue)
    {
        var distance = Vec.Abs(origin - Vec.Floor(row * p.Regions / fleet.Speeds.Length));
        return p.LocalRoundTrip + p.InterRegionRoundTrip * Vec.Where(!inCentralQueue, distance);
    }

    /// <summary>
    /// Returns the row of the server that the policy selects, or -1 if there is none. In <paramref name="ranks"/>, the
    /// <paramref name="count"/> available servers are numbered from 0 and all others are -1. <paramref name="u"/> is a
    /// uniform variate, and <paramref name="origin"/> the request's region.
    /// </summary>
    public Vec SelectServer(
        in Tick tick, int i, int draw, ReadOnlySpan<Vec> ranks, Vec count, Mask hasRequest, Vec u, Vec origin)
    {
        var load = _usesCurrentLoad ? Jobs : Reported;
        return p.Policy switch
        {
            LoadBalancingPolicy.RoundRobin or LoadBalancingPolicy.Weighted => SelectRoundRobin(i, ranks, hasRequest),
            LoadBalancingPolicy.Random => RowWithRank(ranks, Vec.Floor(u * count)),
            LoadBalancingPolicy.PowerOfD => SelectPowerOfD(tick, i, draw, ranks, count, u, load),
            LoadBalancingPolicy.JoinIdleQueue or LoadBalancingPolicy.CentralQueue => SelectIdle(i, ranks, count, u),
            LoadBalancingPolicy.ConsistentHash => SelectOnHashRing(i, ranks, u),
            _ => SelectMinimum(i, ranks, u, origin, load),
        };
    }

    /// <summary>Returns the row of the available server with the zero-based rank n.</summary>
    private static Vec RowWithRank(ReadOnlySpan<Vec> ranks, Vec n)
    {
        Vec chosen = -1.0;
        Vec row = 0;
        foreach (var rank in ranks)
        {
            chosen = Vec.Select(Vec.Equal(rank, n), row, chosen);
            row += 1;
        }

        return chosen;
    }

    /// <summary>
    /// Selects the server with the lowest distance, expected delay or request count, depending on the policy. Ties are
    /// broken at random.
    /// </summary>
    private Vec SelectMinimum(int i, ReadOnlySpan<Vec> ranks, Vec u, Vec origin, Lane<Count> load)
    {
        Span<Vec> keys = stackalloc Vec[ranks.Length];
        var policy = p.Policy;
        var jobs = Jobs;
        Vec minKey = 1e300;
        for (var row = 0; row < keys.Length; row++)
        {
            var key = policy switch
            {
                LoadBalancingPolicy.GeoNearest => Vec.Abs(origin - _regions[row]),
                LoadBalancingPolicy.JoinShortestQueue => (jobs[row, i] + 1) * _slowness[row],
                _ => load[row, i],
            };
            keys[row] = Vec.Select(ranks[row] >= 0, key, double.MaxValue);
            minKey = Vec.Min(minKey, keys[row]);
        }

        // Each key is replaced by the number of ties up to its row.
        Vec ties = 0;
        foreach (ref var key in keys)
        {
            ties += (key <= minKey).ToIndicator();
            key = ties;
        }

        var skippedTies = Vec.Floor(u * ties);
        Vec chosen = 0;
        foreach (var tiesSoFar in keys)
        {
            chosen += (tiesSoFar <= skippedTies).ToIndicator();
        }

        return Vec.Select(ties > 0, chosen, -1.0);
    }

    /// <summary>
    /// Selects the least loaded of d sampled servers. The first is sampled from all available servers, and the others
    /// from all but the first.
    /// </summary>
    private Vec SelectPowerOfD(
        in Tick tick, int i, int draw, ReadOnlySpan<Vec> ranks, Vec count, Vec u, Lane<Count> load)
    {
        var first = Vec.Floor(u * count);
        Vec chosen = -1.0;
        Vec minKey = 1e300;
        for (var choice = 0; choice < p.Choices; choice++)
        {
            var rank = first;
            if (choice > 0)
            {
                rank += 1 + Vec.Floor(tick.Words(draw + choice, i).Coarse0 * (count - 1));
                rank -= Vec.Where(rank >= count, count);
            }

            var row = RowWithRank(ranks, rank);
            var key = Vec.Select(row >= 0, load.Gather(load.Choose(row, i)), 1e299);
            chosen = Vec.Select(key < minKey, row, chosen);
            minKey = Vec.Min(key, minKey);
        }

        return chosen;
    }

    /// <summary>
    /// Selects by smooth weighted round robin. Each request adds every server's weight to its credit. The server with
    /// the most credit is selected, and the total weight is subtracted from its credit.
    /// </summary>
    private Vec SelectRoundRobin(int i, ReadOnlySpan<Vec> ranks, Mask hasRequest)
    {
        Vec chosen = -1.0;
        Vec maxCredit = -1e300;
        Vec totalWeight = 0;
        Vec chosenCredit = 0;
        Vec number = 0;
        var credits = Credit;
        var weights = _weights;
        for (var row = 0; row < ranks.Length; row++, number += 1)
        {
            var isUsable = ranks[row] >= 0;
            var weight = Vec.Where(isUsable, weights[row]);
            ref var credit = ref credits[row, i];
            var bid = Vec.Select(isUsable, credit + weight, -1e300);
            var better = bid > maxCredit;
            chosen = Vec.Select(better, number, chosen);
            chosenCredit = Vec.Select(better, credit, chosenCredit);
            maxCredit = Vec.Max(bid, maxCredit);
            totalWeight += weight;
            credit += Vec.Where(hasRequest, weight);
        }

        var server = credits.Choose(chosen, i);
        var charged = chosenCredit + (server.LookUp(weights) - totalWeight);
        credits.Scatter(server, Vec.Select(hasRequest & (chosen >= 0), charged, credits.Gather(server)));
        return chosen;
    }

    /// <summary>
    /// Selects a random idle server. If none is idle, it selects a random server, or no server under the central-queue
    /// policy.
    /// </summary>
    private Vec SelectIdle(int i, ReadOnlySpan<Vec> ranks, Vec count, Vec u)
    {
        Span<Vec> idleRanks = stackalloc Vec[ranks.Length];
        Vec idleCount = 0;
        for (var row = 0; row < ranks.Length; row++)
        {
            var isIdle = (Jobs[row, i] + fleet.Status[row, i] <= 0) & (ranks[row] >= 0);
            idleRanks[row] = Vec.Select(isIdle, idleCount, -1.0);
            idleCount += isIdle.ToIndicator();
        }

        var chosen = RowWithRank(idleRanks, Vec.Floor(u * idleCount));
        return p.Policy == LoadBalancingPolicy.CentralQueue
            ? chosen
            : Vec.Select(idleCount > 0, chosen, RowWithRank(ranks, Vec.Floor(u * count)));
    }

    /// <summary>
    /// Selects the first server below its load bound, going clockwise on the hash ring from the owner of the key.
    /// Faster servers have higher bounds.
    /// </summary>
    private Vec SelectOnHashRing(int i, ReadOnlySpan<Vec> ranks, Vec u)
    {
        Vec inFlight = 1;
        Vec weights = 0;
        for (var row = 0; row < ranks.Length; row++)
        {
            var isUsable = ranks[row] >= 0;
            inFlight += Vec.Where(isUsable, Jobs[row, i]);
            weights += Vec.Where(isUsable, fleet.Speeds[row]);
        }

        // The key shares of the servers decrease linearly. The owner is where their cumulative sum reaches u.
        double skew = p.KeySkew;
        var ringPosition = 2 * u / (1 + skew + Vec.Sqrt((1 + skew) * (1 + skew) - 4 * skew * u));
        var owner = Vec.Floor(ringPosition * fleet.Speeds.Length);
        weights = Vec.Max(weights, 0.1);
        Vec chosen = -1.0;
        Vec minKey = 1e300;
        for (var row = 0; row < ranks.Length; row++)
        {
            var steps = row - owner;
            var isFull = Jobs[row, i] >= BoundedLoad.Capacity(inFlight, fleet.Speeds[row], weights, p.BoundFactor);
            steps += Vec.Where(steps < 0, fleet.Speeds.Length) + Vec.Where(isFull, 2.0 * ranks.Length);
            var better = (ranks[row] >= 0) & (steps < minKey);
            chosen = Vec.Select(better, row, chosen);
            minKey = Vec.Select(better, steps, minKey);
        }

        return chosen;
    }
}
