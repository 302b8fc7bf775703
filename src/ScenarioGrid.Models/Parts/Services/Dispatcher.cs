using ScenarioGrid.Models.Formulas.Queueing;

namespace ScenarioGrid.Models.Parts.Services;

/// <summary>Who gets the next request.</summary>
public enum Dispatch
{
    /// <summary>The servers in turn.</summary>
    RoundRobin,

    /// <summary>In turn, in proportion to their speeds.</summary>
    Weighted,

    /// <summary>One at random.</summary>
    Random,

    /// <summary>The fewest requests by the last report.</summary>
    LeastOutstanding,

    /// <summary>The fewest requests by the last report among a few at random.</summary>
    PowerOfD,

    /// <summary>The least expected delay, known at once.</summary>
    JoinShortestQueue,

    /// <summary>An idle server if there is one, else one at random.</summary>
    JoinIdleQueue,

    /// <summary>The home of its key, or the next on the ring below its bound.</summary>
    ConsistentHash,

    /// <summary>One at random in the nearest region that has any.</summary>
    GeoNearest,

    /// <summary>One line for all servers: the best there can be.</summary>
    CentralQueue,
}

/// <summary>How requests are spread over servers, and how far those are.</summary>
public sealed record DispatcherParameters : PartParameters
{
    /// <summary>Who gets the next request.</summary>
    public Dispatch Policy { get; init; } = Dispatch.PowerOfD;

    /// <summary>Servers that power-of-d looks at.</summary>
    [Bounds(1, 8, Whole = true)] public Quantity<Count> Choices { get; init; } = new(2);

    /// <summary>Age at which reports of outstanding requests are renewed; 0 is at once.</summary>
    [Bounds(0, 60)] public Quantity<Second> ReportDelay { get; init; } = new(0.05);

    /// <summary>Most of the mean load that a server takes from consistent hashing.</summary>
    [Bounds(1.01, 10)] public Quantity<Number> BoundFactor { get; init; } = new(1.25);

    /// <summary>How uneven the keys are: the first home gets 1 + skew, the last 1 - skew times its
    /// share (own assumption).</summary>
    [Bounds(0, 1)] public Quantity<Fraction> KeySkew { get; init; } = new(0.5);

    /// <summary>Regions, in a row; servers are dealt over them in blocks.</summary>
    [Bounds(1, 8, Whole = true)] public Quantity<Count> Regions { get; init; } = new(3);

    /// <summary>Share of the requests that comes from the first region; the others share the rest.</summary>
    [Bounds(0, 1)] public Quantity<Fraction> RegionSkew { get; init; } = new(0.5);

    /// <summary>Round trip inside a region (own assumption).</summary>
    [Bounds(0, 10)] public Quantity<Second> LocalTrip { get; init; } = new(0.002);

    /// <summary>Round trip added per region in between (own assumption).</summary>
    [Bounds(0, 10)] public Quantity<Second> RegionTrip { get; init; } = new(0.08);
}

/// <summary>Picks the server of each request among those that a balancer lists.</summary>
/// <remarks>Source of the bounds: Mirrokni, Thorup and Zadimoghaddam, "Consistent hashing with bounded loads" (2016);
/// HAProxy, hash-balance-factor.</remarks>
public sealed class Dispatcher(DispatcherParameters p, ServerFleet fleet) : Part
{
    private readonly double[] _regions =
        [.. fleet.Speeds.Select((_, row) => Math.Floor(row * p.Regions / fleet.Speeds.Length))];

    private readonly double[] _slowness = [.. fleet.Speeds.Select(speed => 1 / speed)];

    private readonly double[] _weights = [.. fleet.Speeds.Select(speed => p.Policy == Dispatch.Weighted ? speed : 1)];

    private double _seconds;
    private bool _isLive;

    /// <summary>Requests at each server, the one in service included; at a dead one those that hang.</summary>
    public Lane<Count> Jobs { get; } = Lane.State<Count>(0, fleet.Speeds.Length);

    /// <summary>Requests at each server by the last report.</summary>
    public Lane<Count> Reported { get; } = Lane.State<Count>(0, fleet.Speeds.Length);

    /// <summary>Age of the reports.</summary>
    public Lane<Second> ReportAge { get; } = Lane.State<Second>();

    /// <summary>Credit of each server for its turn.</summary>
    public Lane<Number> Credit { get; } = Lane.State<Number>(0, fleet.Speeds.Length);

    /// <summary>Sets the length of a step.</summary>
    public void Begin(double seconds) => (_seconds, _isLive) = (seconds, p.ReportDelay < 0.5 * seconds);

    /// <summary>Servers report what is outstanding when the last report is old.</summary>
    public void Report(int i)
    {
        ReportAge[i] += _seconds;
        var isOld = ReportAge[i] >= p.ReportDelay;
        ReportAge[i] = Vec.Where(!isOld, ReportAge[i]);
        for (var row = 0; row < fleet.Speeds.Length; row++)
        {
            Reported[row, i] = Vec.Select(isOld, Jobs[row, i], Reported[row, i]);
        }
    }

    /// <summary>Region that a request comes from.</summary>
    public Vec OriginOf(Vec u)
    {
        double regions = p.Regions, first = p.RegionSkew;
        var rest = (u - first) * ((regions - 1) / Math.Max(1 - first, 1e-9));
        return Vec.Select(u < first, 0, Vec.Min(1 + Vec.Floor(Vec.Max(rest, 0)), regions - 1));
    }

    /// <summary>Round trip from a region to a server; the one line of all is in every region.</summary>
    public Vec TripTo(Vec row, Vec origin, Mask inLine) => p.LocalTrip
        + p.RegionTrip * Vec.Where(!inLine, Vec.Abs(origin - Vec.Floor(row * p.Regions / fleet.Speeds.Length)));

    /// <summary>Row of the server that the policy picks among the usable ones, whose ranks count from 0 while those of
    /// the others are -1; -1 when there is none.</summary>
    public Vec Choose(in Tick tick, int i, int draw, ReadOnlySpan<Vec> ranks, Vec count, Mask asks, Vec u,
        Vec origin) => p.Policy switch
        {
            Dispatch.RoundRobin or Dispatch.Weighted => InTurn(i, ranks, asks),
            Dispatch.Random => Nth(ranks, Vec.Floor(u * count)),
            Dispatch.PowerOfD => OfSome(tick, i, draw, ranks, count, u, _isLive ? Jobs : Reported),
            Dispatch.JoinIdleQueue or Dispatch.CentralQueue => Idle(i, ranks, count, u),
            Dispatch.ConsistentHash => OnRing(i, ranks, u),
            _ => Least(i, ranks, u, origin, _isLive ? Jobs : Reported),
        };

    /// <summary>The n-th usable row, counted from 0.</summary>
    private static Vec Nth(ReadOnlySpan<Vec> ranks, Vec n)
    {
        Vec chosen = -1.0;
        for (var row = 0; row < ranks.Length; row++)
        {
            chosen = Vec.Select(Vec.Equal(ranks[row], n), row, chosen);
        }

        return chosen;
    }

    /// <summary>The nearest, the least busy or the one with the fewest requests; a random order of the rows settles
    /// ties.</summary>
    private Vec Least(int i, ReadOnlySpan<Vec> ranks, Vec u, Vec origin, Lane<Count> load)
    {
        Vec chosen = -1.0, least = 1e300;
        for (var row = 0; row < ranks.Length; row++)
        {
            var shifted = u + row * 0.6180339887498949;
            var tie = shifted - Vec.Floor(shifted);
            var key = p.Policy switch
            {
                Dispatch.GeoNearest => Vec.Abs(origin - _regions[row]) + 0.5 * tie,
                Dispatch.JoinShortestQueue => (Jobs[row, i] + 1) * _slowness[row] + 1e-3 * tie,
                _ => load[row, i] + 1e-3 * tie,
            };
            var better = (ranks[row] >= 0) & (key < least);
            (chosen, least) = (Vec.Select(better, row, chosen), Vec.Select(better, key, least));
        }

        return chosen;
    }

    /// <summary>The first choice is any usable server, each further one any but the first.</summary>
    private Vec OfSome(in Tick tick, int i, int draw, ReadOnlySpan<Vec> ranks, Vec count, Vec u, Lane<Count> load)
    {
        var first = Vec.Floor(u * count);
        Vec chosen = -1.0, least = 1e300;
        for (var choice = 0; choice < p.Choices; choice++)
        {
            var n = first;
            if (choice > 0)
            {
                n += 1 + Vec.Floor(tick.Words(draw + choice, i).Coarse0 * (count - 1));
                n -= Vec.Where(n >= count, count);
            }

            Vec row = -1.0, key = 1e299;
            for (int r = 0, at = i; r < ranks.Length; r++, at += load.Vectors)
            {
                var hit = Vec.Equal(ranks[r], n);
                (row, key) = (Vec.Select(hit, r, row), Vec.Select(hit, load[at], key));
            }

            (chosen, least) = (Vec.Select(key < least, row, chosen), Vec.Min(key, least));
        }

        return chosen;
    }

    /// <summary>Smooth weighted turns: every request gives each server its weight, and takes all from the
    /// richest.</summary>
    private Vec InTurn(int i, ReadOnlySpan<Vec> ranks, Mask asks)
    {
        Vec chosen = -1.0, most = -1e300, sum = 0;
        for (var row = 0; row < ranks.Length; row++)
        {
            var weight = Vec.Where(ranks[row] >= 0, _weights[row]);
            var credit = Credit[row, i] + weight;
            var better = (ranks[row] >= 0) & (credit > most);
            (chosen, most) = (Vec.Select(better, row, chosen), Vec.Select(better, credit, most));
            sum += weight;
        }

        for (var row = 0; row < ranks.Length; row++)
        {
            var weight = Vec.Where(ranks[row] >= 0, _weights[row]);
            Credit[row, i] += Vec.Where(asks, weight - Vec.Where(Vec.Equal(chosen, row), sum));
        }

        return chosen;
    }

    /// <summary>Any idle server; without one any at all, or none where all have one line.</summary>
    private Vec Idle(int i, ReadOnlySpan<Vec> ranks, Vec count, Vec u)
    {
        Span<Vec> idle = stackalloc Vec[ranks.Length];
        Vec found = 0;
        for (var row = 0; row < ranks.Length; row++)
        {
            var isIdle = (Jobs[row, i] + fleet.Down[row, i] <= 0) & (ranks[row] >= 0);
            idle[row] = Vec.Select(isIdle, found, -1.0);
            found += isIdle.AsOne();
        }

        var chosen = Nth(idle, Vec.Floor(u * found));
        return p.Policy == Dispatch.CentralQueue ? chosen
            : Vec.Select(found > 0, chosen, Nth(ranks, Vec.Floor(u * count)));
    }

    /// <summary>From the home of the key clockwise to the first server below its bound; fast servers may hold
    /// more.</summary>
    private Vec OnRing(int i, ReadOnlySpan<Vec> ranks, Vec u)
    {
        Vec flying = 1, weights = 0;
        for (var row = 0; row < ranks.Length; row++)
        {
            var isUsable = ranks[row] >= 0;
            flying += Vec.Where(isUsable, Jobs[row, i]);
            weights += Vec.Where(isUsable, fleet.Speeds[row]);
        }

        // Shares of the homes fall in a straight line; x is where their sum reaches u.
        double skew = p.KeySkew;
        var home = Vec.Floor(2 * u / (1 + skew + Vec.Sqrt((1 + skew) * (1 + skew) - 4 * skew * u))
            * fleet.Speeds.Length);
        weights = Vec.Max(weights, 0.1);
        Vec chosen = -1.0, least = 1e300;
        for (var row = 0; row < ranks.Length; row++)
        {
            var steps = row - home;
            var isFull = Jobs[row, i] >= BoundedLoad.Capacity(flying, fleet.Speeds[row], weights, p.BoundFactor);
            steps += Vec.Where(steps < 0, fleet.Speeds.Length) + Vec.Where(isFull, 2.0 * ranks.Length);
            var better = (ranks[row] >= 0) & (steps < least);
            (chosen, least) = (Vec.Select(better, row, chosen), Vec.Select(better, steps, least));
        }

        return chosen;
    }
}
