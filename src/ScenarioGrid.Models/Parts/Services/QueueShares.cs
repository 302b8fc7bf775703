using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Queueing;

namespace ScenarioGrid.Models.Parts.Services;

/// <summary>Queues of many servers, as shares s_k of servers with at least k requests, k up to 64, and y requests
/// beyond; rho is the load of a server.</summary>
/// <remarks>
/// <code>
/// ds_k/dt = rho (F(s_(k-1)) - F(s_k)) - (s_k - s_(k+1)),   dy/dt = rho F(s_64) - s_64 y/(s_64 + y)
/// random, geo-nearest F = s; power-of-d s^d; least-outstanding, join-shortest-queue, central-queue s^8;
/// reports older than a service mix in s; join-idle-queue s_1^8 s/s_1; round-robin, weighted s sigma/rho (GI/M/1);
/// consistent hashing s below its bound
/// </code>
/// <para>by Runge-Kutta of second order, at most 64 steps a tick: where a tick is many services the shares come to
/// rest within it, while y moves in real time. Waits are scaled by (1 + c^2)/2 (Allen and Cunneen). Sources:
/// Dobrushin, Karpelevich, Vvedenskaya (1996); Mitzenmacher (2001).</para>
/// </remarks>
public sealed class QueueShares(
    ServingParameters p, RetryParameters r, DispatcherParameters d, ServerFleet fleet, AdmissionGate gate,
    RetryQueue retries) : Part
{
    private const int Levels = 64, StepsMost = 64, ChoicesMost = 8;

    /// <summary>Shares below it are none.</summary>
    private const double ShareLeast = 1e-12;

    /// <summary>Load of a server in the equations of the shares: beyond it all levels fill at once anyway.</summary>
    private const double ShareLoadMost = 2;

    private readonly double _rate = p.Rate;
    private readonly int _last = (int)Math.Min(p.QueueLimit, Levels);
    private readonly (double Mean, double Square) _trip = TripOf(d);

    /// <summary>The policy: servers compared, part of the requests sent without looking, a factor on F, and the level
    /// from which on nobody joins.</summary>
    private struct Rule
    {
        public int Power;
        public Vec Blind, Scale, Bound;
    }

    /// <summary>Share of servers with at least 1, 2, .. 64 requests, and requests beyond that per server.</summary>
    public Lane<Number> Shares { get; } = Lane.State<Number>(0, Levels + 1);

    /// <summary>Makes a tick.</summary>
    public void Relax(in Tick tick, int i, Vec up, ref Vec waiting, ref ServiceFlow flow)
    {
        var seconds = tick.Seconds;
        var working = fleet.Working(i, seconds, out var unseen, out var badShare);
        var servers = flow.Capacity = working * fleet.Size;
        Span<Vec> due = stackalloc Vec[RetryQueue.TriesMost];
        flow.Fresh = flow.Rate * seconds;
        retries.Earn(i, flow.Fresh, flow.Rate);
        flow.Again = retries.Take(tick, i, 0, seconds, 0, isExact: false, due);
        var tries = flow.Tries = flow.Fresh + flow.Again;
        var others = (1 - p.CriticalShare) * tries * gate.Admit(i, tries, out var admits);
        var critical = p.CriticalShare * tries;
        flow.Passed = Vec.Min(critical * admits + others, tries);
        flow.Tokens = p.ExemptShare > 0 ? others : flow.Passed;
        var admitted = Vec.Where(servers > 0, flow.Passed);

        // Those that look at queues keep away from dead servers, as what hangs there looks like a queue.
        var looks = d.Policy is Dispatch.PowerOfD or Dispatch.LeastOutstanding or Dispatch.JoinShortestQueue
            or Dispatch.JoinIdleQueue or Dispatch.CentralQueue;
        var dark = looks ? 0 : admitted * (unseen / Vec.Max(unseen + working, 1));
        var enters = admitted - dark;
        var load = enters / Vec.Max(servers * _rate * seconds, 1e-9);
        Hold(i, waiting / Vec.Max(servers, 1e-9));
        var rule = RuleOf(i, waiting, servers, load);
        var busy = Move(i, seconds, load, up, rule, out var turned);

        // Every request is turned away, served or waits: what the servers did not get done waits while there is room.
        turned = Vec.Min(turned, 1) * enters;
        var most = _rate * seconds;
        var available = waiting + enters - turned;
        flow.Served = Vec.Min(busy * servers * most, available);
        var rest = available - flow.Served;
        waiting = Vec.Min(rest, servers * p.QueueLimit);
        turned += rest - waiting;
        flow.Tainted = flow.Served * badShare;
        Hold(i, waiting / Vec.Max(servers, 1e-9));
        flow.Rejected = turned + (tries - admitted);
        flow.Lost += dark;
        flow.Busy = Vec.Min(flow.Served / (Vec.Max(servers, 1e-9) * most), 1);
        Time(i, load, rule, ref flow);

        // Critical tries are turned away at the gate, or have their part of what is turned away or lost after it.
        var left = dark + turned;
        var answered = Vec.Where(admitted > 0, critical * admits) * (1 - Vec.Min(left / Vec.Max(admitted, 1e-9), 1));
        flow.CriticalTries = critical;
        flow.CriticalUnanswered = critical - answered;
        flow.CriticalFailed = critical - answered + answered * flow.CriticalTimes.Tail(r.Timeout);
        var late = Vec.Min(flow.Times.Tail(r.Timeout) * enters, Vec.Max(admitted - left, 0));
        flow.Late = late + dark;

        // What failed of the tries of the tick comes again, each try in proportion.
        var failed = Vec.Min(tries - admitted + left + late, tries);
        var share = failed / Vec.Max(tries, 1e-9);
        retries.Add(i, 0, flow.Fresh * share);
        for (var again = 1; again < r.Retries; again++)
        {
            retries.Add(i, again, due[again - 1] * share);
        }

        flow.Failed += failed;
        gate.Learn(i, tries, flow.Passed, flow.Tokens, failed);
    }

    /// <summary>Makes the shares hold so many requests per server: what is missing fills the lowest levels, what is too
    /// much leaves the highest.</summary>
    private void Hold(int i, Vec requests)
    {
        var missing = requests - Shares[Levels, i];
        for (var k = 0; k < Levels; k++)
        {
            missing -= Shares[k, i];
        }

        for (var k = Levels; k >= 0; k--)
        {
            var taken = Vec.Min(Shares[k, i], Vec.Max(-missing, 0));
            Shares[k, i] -= taken;
            missing += taken;
        }

        for (var k = 0; k < _last; k++)
        {
            var added = Vec.Min(Vec.Max(1 - Shares[k, i], 0), Vec.Max(missing, 0));
            Shares[k, i] += added;
            missing -= added;
        }

        Shares[Levels, i] += Vec.Max(missing, 0);
    }

    private Rule RuleOf(int i, Vec waiting, Vec working, Vec load)
    {
        var servers = Math.Max(fleet.Speeds.Length * fleet.Size, 1);
        var isByReport = d.Policy is Dispatch.PowerOfD or Dispatch.LeastOutstanding;
        var isByDelay = d.Policy is Dispatch.JoinShortestQueue or Dispatch.CentralQueue;
        double choices = d.Policy == Dispatch.PowerOfD ? d.Choices : isByReport || isByDelay ? ChoicesMost : 1;

        // Speeds that differ make the slow servers wait for what the policy cannot see.
        var spread = d.Policy is Dispatch.Weighted or Dispatch.JoinShortestQueue ? 0 : fleet.Spread;
        return new Rule
        {
            Power = (int)Math.Min(choices, servers),
            Blind = isByReport ? -LaneMath.Expm1(-d.ReportDelay * _rate * Vec.Min(load, 1)) : 0,
            Scale = ScaleOf(Vec.Clamp(Shares[0, i], 0, 1), Vec.Clamp(load, 1e-3, 0.999)) * (1 + spread * spread / 3),
            Bound = d.Policy != Dispatch.ConsistentHash ? 1e300
                : BoundedLoad.Capacity(waiting + 1, 1, Vec.Max(working, 1), d.BoundFactor),
        };

        Vec ScaleOf(Vec busy, Vec stable) => d.Policy switch
        {
            Dispatch.JoinIdleQueue => busy * busy * (busy * busy) * (busy * busy) * busy,
            Dispatch.RoundRobin or Dispatch.Weighted => RoundRobin.Root(stable, servers) / stable,
            Dispatch.ConsistentHash => 1 + d.KeySkew * d.KeySkew / 3,
            Dispatch.GeoNearest => 1 + Math.Abs(d.RegionSkew - 1 / d.Regions) * (1 - 1 / d.Regions),
            _ => 1,
        };
    }

    /// <summary>Chance that a request joins a server with at least so many, from the share of such servers.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vec Joins(Vec share, int level, in Rule rule)
    {
        if (level == 0)
        {
            return 1.0;
        }

        var power = share;
        for (var choice = 1; choice < rule.Power; choice++)
        {
            power *= share;
        }

        return Vec.Where(rule.Bound > level, Vec.Min((power + rule.Blind * (share - power)) * rule.Scale, 1));
    }

    /// <summary>Runge-Kutta of second order: a trial step to the middle, then the step with the rates there.</summary>
    /// <returns>Share of the servers that are busy.</returns>
    private Vec Move(int i, double seconds, Vec load, Vec up, in Rule rule, out Vec turned)
    {
        var longest = 2.0 / (2 * rule.Power + 2);
        var services = seconds * _rate;
        var steps = Math.Clamp((int)Math.Ceiling(services / longest), 1, StepsMost);
        var step = Math.Min(services / steps, longest);
        var limited = Vec.Min(load, ShareLoadMost);
        var isShort = p.QueueLimit <= Levels;
        Span<Vec> now = stackalloc Vec[Levels + 1], middle = stackalloc Vec[Levels + 1];
        for (var k = 0; k < Levels; k++)
        {
            now[k + 1] = k < _last ? Shares[k, i] : 0;
        }

        (now[0], middle[0]) = (1.0, 1.0);
        Vec busy = 0, beyond = Shares[Levels, i];
        turned = 0;
        for (var n = 0; n < steps; n++)
        {
            var stays = beyond / Vec.Max(now[_last] + beyond, 1e-9);
            Advance(now, now, middle, 0.5 * step, limited, up, rule, stays);
            busy += middle[1];
            turned += Joins(middle[_last], _last, rule);
            Advance(now, middle, now, step, limited, up, rule, stays);
            var full = now[_last];
            beyond = isShort ? 0 : Vec.Clamp(
                beyond + (load * Joins(full, _last, rule) - up * full * beyond / Vec.Max(full + beyond, 1e-9))
                    * (services / steps), 0, full * (p.QueueLimit - Levels));
        }

        for (var k = 0; k < Levels; k++)
        {
            Shares[k, i] = now[k + 1];
        }

        Shares[Levels, i] = beyond;

        // The steps may be shorter than the tick: then it ends as they end.
        var part = step / services;
        turned = isShort ? turned * part + Joins(now[_last], _last, rule) * (1 - part * steps) : 0;
        return (busy * part + now[1] * (1 - part * steps)) * up;
    }

    /// <summary>to = from + step rates(at), kept in order: fewer servers have more requests. Levels that nobody has
    /// reached stay as they are.</summary>
    private void Advance(ReadOnlySpan<Vec> from, ReadOnlySpan<Vec> at, Span<Vec> to, double step, Vec load, Vec up,
        in Rule rule, Vec stays)
    {
        var last = _last;
        Vec above = 1, here = at[1], joinsAbove = 1;
        for (var k = 1; k <= last; k++)
        {
            var next = k < last ? at[k + 1] : here * stays;
            var joins = Joins(here, k, rule);
            var rate = load * (joinsAbove - joins) - up * (here - next);
            var moved = Vec.Clamp(from[k] + step * rate, 0, above);
            moved = Vec.Where(moved > ShareLeast, moved);
            if ((moved + here + to[k] > 0).None)
            {
                return;
            }

            to[k] = moved;
            (above, here, joinsAbove) = (moved, next, joins);
        }
    }

    /// <summary>Times of requests by what they find, and how unequal lines and loads are.</summary>
    private void Time(int i, Vec load, in Rule rule, ref ServiceFlow flow)
    {
        Vec ahead = 0, pairs = 0, last = 0, mean = 0, squares = 0;
        for (var k = 1; k <= Levels; k++)
        {
            var share = Shares[k - 1, i];
            last = Joins(share, k, rule);
            ahead += last;
            pairs += 2.0 * k * last;
            mean += share;
            squares += (2.0 * k - 1.0) * share;
        }

        var more = last * Shares[Levels, i] / Vec.Max(Shares[Levels - 1, i], 1e-9);
        ahead += more;
        pairs += more * (2.0 * Levels + more);
        double variability = p.ServiceVariability;
        var (service, stretch) = (1 / _rate, (1 + variability) / 2);
        var wait = ahead * service * stretch;
        flow.Times = flow.CriticalTimes = TimesOf(wait, pairs * (service * service * stretch * stretch));
        if (p.UrgentShare > 0)
        {
            var urgent = Vec.Min(Vec.Min(load, 1.0 / p.UrgentShare) * p.UrgentShare, 0.95);
            var before = Vec.Min(urgent / (1 - urgent) * service * stretch, wait);
            flow.CriticalTimes = TimesOf(before, 2 * before * before);
        }

        // Homes and regions get unequal shares; the other policies even them out over a tick.
        flow.Herd = ServiceFlow.HerdOf(mean, squares);
        flow.Fairness = d.Policy switch
        {
            Dispatch.ConsistentHash => Math.Min(1 + d.KeySkew, d.BoundFactor),
            Dispatch.GeoNearest when d.Regions > 1 =>
                Math.Max(d.RegionSkew, (1 - d.RegionSkew) / (d.Regions - 1)) * d.Regions,
            _ => 1,
        };

        TimeSums TimesOf(Vec wait, Vec square) => new()
        {
            Count = 1,
            Sum = wait + service + _trip.Mean,
            Squares = square + 2 * wait * service + service * service * (1 + variability)
                + 2.0 * _trip.Mean * (wait + service) + _trip.Square,
        };
    }

    /// <summary>Mean round trip of a try, and its square: the nearest region, or any.</summary>
    private static (double Mean, double Square) TripOf(DispatcherParameters d)
    {
        double regions = d.Regions, hot = d.RegionSkew, mean = 0, square = 0;
        for (var from = 0; from < regions; from++)
        {
            var share = regions == 1 ? 1 : from == 0 ? hot : (1 - hot) / (regions - 1);
            for (var to = 0; to < regions; to++)
            {
                var goes = d.Policy == Dispatch.GeoNearest ? (from == to ? 1 : 0) : 1 / regions;
                var trip = d.LocalTrip + d.RegionTrip * Math.Abs(from - to);
                mean += share * goes * trip;
                square += share * goes * trip * trip;
            }
        }

        return (mean, square);
    }
}
