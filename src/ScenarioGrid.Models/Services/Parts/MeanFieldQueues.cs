using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Queueing;

namespace ScenarioGrid.Models.Services.Parts;

/// <summary>A mean-field model of the queues of many servers.</summary>
/// <remarks>
/// <para>
/// s_k is the share of servers with at least k requests, for k up to 64, and y is the number of requests per server
/// beyond that level. Time is measured in mean service times, and rho is the load of a server. F(s_k) is the
/// probability that a request joins a server with at least k requests. In the table, d is the number of sampled
/// servers, and sigma the probability that a request finds its round-robin server busy (a GI/M/1 queue).
/// </para>
/// <code>
/// ds_k/dt = rho * (F(s_(k-1)) - F(s_k)) - (s_k - s_(k+1))
/// dy/dt   = rho * F(s_64) - s_64 * y / (s_64 + y)
///
/// random, geo-nearest                                    F = s
/// power-of-d                                             F = s^d
/// least-outstanding, join-shortest-queue, central-queue  F = s^8
/// join-idle-queue                                        F = s_1^8 * s / s_1
/// round-robin, weighted                                  F = s * sigma / rho
/// consistent-hash                                        F = s             (below the load bound)
/// </code>
/// <para>Load reports that are older than a service time move F towards random selection, F = s.</para>
/// <para>
/// The equations are integrated by the midpoint method with at most 64 steps per tick. If a tick spans many service
/// times, y evolves in real time, and the shares approach their equilibrium s_(k+1) = rho * F(s_k) at the rate
/// (1 - rho)^2 for the rest of the tick. Following Allen and Cunneen, waiting times are scaled by the mean of 1 and
/// serviceVariability. Priority requests wait for the request in service and for each other (Cobham, 1954).
/// </para>
/// <para>Sources: Dobrushin, Karpelevich and Vvedenskaya (1996), and Mitzenmacher (2001).</para>
/// </remarks>
public sealed class MeanFieldQueues(
    ServingParameters p, RetryParameters r, LoadBalancerParameters d, ServerFleet fleet, AdmissionGate gate,
    RetryQueue retries) : Part
{
    private const int Levels = 64;
    private const int MaxSteps = 64;
    private const int MaxChoices = 8;

    /// <summary>Threshold below which a share is rounded to zero.</summary>
    private const double MinShare = 1e-12;

    /// <summary>
    /// Cap on the server load in the equations of the shares. At higher loads, all levels fill almost at once anyway.
    /// </summary>
    private const double MaxLoad = 2;

    /// <summary>Share of busy servers above which the pool works off a backlog at its full capacity.</summary>
    private const double BackloggedBusyShare = 0.999;

    private readonly double _rate = p.EffectiveRate;
    private readonly int _last = (int)Math.Min(p.QueueLimit, Levels);
    private readonly (double Mean, double Square) _roundTrip = ComputeRoundTrip(d);

    /// <summary>
    /// The policy in mean-field form: the number of servers compared, the share of requests routed at random, a factor
    /// on F, and the queue length at which a server accepts no more requests.
    /// </summary>
    private struct MeanFieldPolicy
    {
        public int Power;
        public Vec RandomShare;
        public Vec Scale;
        public Vec Bound;
    }

    /// <summary>
    /// Shares of servers with at least 1 to 64 requests. The last row holds the number of requests per server beyond
    /// 64.
    /// </summary>
    public Lane<Number> Shares { get; } = Lane.State<Number>(0, Levels + 1);

    /// <summary>
    /// Advances the queues by one tick. <paramref name="up"/> is 1 where the servers can work and 0 elsewhere.
    /// <paramref name="waiting"/> is the number of requests that are queued or in service, and is updated.
    /// </summary>
    public void Simulate(in Tick tick, int i, Vec up, ref Vec waiting, ref ServiceFlow flow)
    {
        var seconds = tick.Seconds;
        var working = fleet.CountWorkingRacks(i, out var compromisedShare);
        var undetected = fleet.UndetectedRacks[i];
        var servers = working * fleet.RackSize;
        flow.Capacity = servers;
        Span<Vec> due = stackalloc Vec[RetryQueue.MaxRetries];
        flow.NewRequests = flow.Rate * seconds;
        retries.AccrueBudget(i, flow.NewRequests, flow.Rate);
        flow.Retries = retries.TakeDue(tick, i, 0, seconds, 0, isExact: false, due);
        var attempts = flow.NewRequests + flow.Retries;
        flow.Attempts = attempts;
        var findsToken = 1 - gate.GetRandomRejections((1 - p.ExemptShare) * attempts / seconds);
        var admission = findsToken * gate.Admit(i, attempts, out var criticalAdmission);
        criticalAdmission *= p.ExemptShare > 0 ? 1 : findsToken;
        var ordinary = (1 - p.CriticalShare) * attempts * admission;
        var critical = p.CriticalShare * attempts;
        flow.Admitted = Vec.Min(critical * criticalAdmission + ordinary, attempts);
        flow.Tokens = p.ExemptShare > 0 ? ordinary : flow.Admitted;
        var admitted = Vec.Where(servers > 0, flow.Admitted);

        // Policies that use queue lengths avoid failed servers, because hanging requests look like a queue.
        var usesQueueLengths = d.Policy is LoadBalancingPolicy.PowerOfD
            or LoadBalancingPolicy.LeastOutstanding
            or LoadBalancingPolicy.JoinShortestQueue
            or LoadBalancingPolicy.JoinIdleQueue
            or LoadBalancingPolicy.CentralQueue;
        var lost = usesQueueLengths ? 0 : admitted * (undetected / Vec.Max(undetected + working, 1));
        var entering = admitted - lost;
        var load = entering / Vec.Max(servers * _rate * seconds, 1e-9);
        MatchRequestCount(i, waiting / Vec.Max(servers, 1e-9));
        var policy = CreatePolicy(i, waiting, servers, load);
        var busy = Integrate(i, seconds, load, up, policy, out var rejected);

        // Every request is rejected, served or queued. Unserved requests are queued up to the queue limit.
        rejected = Vec.Min(rejected, 1) * entering;
        var maxServed = _rate * seconds;
        var available = waiting + entering - rejected;

        // Without a backlog, the shares give the queue. A long tick would multiply any small error in the busy share.
        var served = Vec.Select(
            HasNoBacklog(load, busy), available - CountRequests(i) * servers, busy * servers * maxServed);
        flow.Served = Vec.Clamp(served, 0, Vec.Min(up * servers * maxServed, available));
        var unserved = available - flow.Served;
        waiting = Vec.Min(unserved, servers * p.QueueLimit);
        rejected += unserved - waiting;
        flow.Compromised = flow.Served * compromisedShare;
        MatchRequestCount(i, waiting / Vec.Max(servers, 1e-9));
        flow.Rejected = rejected + (attempts - admitted);
        flow.Lost += lost;
        flow.Busy = Vec.Min(flow.Served / (Vec.Max(servers, 1e-9) * maxServed), 1);
        RecordLatencies(i, load, policy, ref flow);

        // Critical attempts can be rejected at the gate, and take their proportional share of later rejections and
        // losses.
        var dropped = lost + rejected;
        var droppedShare = Vec.Min(dropped / Vec.Max(admitted, 1e-9), 1);
        var answered = Vec.Where(admitted > 0, critical * criticalAdmission) * (1 - droppedShare);
        flow.CriticalAttempts = critical;
        flow.CriticalUnanswered = critical - answered;
        flow.CriticalFailed = critical - answered + answered * flow.CriticalLatency.TailProbability(r.Timeout);
        var late = Vec.Min(flow.Latency.TailProbability(r.Timeout) * entering, Vec.Max(admitted - dropped, 0));
        flow.Late = late + lost;

        // Failed attempts are retried. New requests and each generation of retries fail in the same proportion.
        var failed = Vec.Min(attempts - admitted + dropped + late, attempts);
        var share = failed / Vec.Max(attempts, 1e-9);
        retries.Add(i, 0, flow.NewRequests * share);
        for (var retry = 1; retry < r.Retries; retry++)
        {
            retries.Add(i, retry, due[retry - 1] * share);
        }

        flow.Failed += failed;
        gate.RecordOutcome(i, attempts, flow.Admitted, flow.Tokens, failed);
    }

    private static Mask HasNoBacklog(Vec load, Vec busy) => (load < 1) & (busy > 0) & (busy < BackloggedBusyShare);

    /// <summary>Returns the number of requests per server.</summary>
    private Vec CountRequests(int i)
    {
        Vec requests = 0;
        for (var k = 0; k <= Levels; k++)
        {
            requests += Shares[k, i];
        }

        return requests;
    }

    /// <summary>
    /// Adjusts the shares to hold the given number of requests per server. A deficit is added to the lowest levels, and
    /// an excess is removed from the highest.
    /// </summary>
    private void MatchRequestCount(int i, Vec requests)
    {
        var missing = requests - CountRequests(i);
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

    private MeanFieldPolicy CreatePolicy(int i, Vec waiting, Vec working, Vec load)
    {
        var servers = Math.Max(fleet.Speeds.Length * fleet.RackSize, 1);
        var isByReport = d.Policy is LoadBalancingPolicy.PowerOfD or LoadBalancingPolicy.LeastOutstanding;
        var isByDelay = d.Policy is LoadBalancingPolicy.JoinShortestQueue or LoadBalancingPolicy.CentralQueue;
        double choices = d.Policy switch
        {
            LoadBalancingPolicy.PowerOfD => d.Choices,
            _ when isByReport || isByDelay => MaxChoices,
            _ => 1,
        };

        // A policy that evens out the queues but ignores the speeds lets requests wait longer at the slow servers.
        var usesSpeeds = d.Policy is LoadBalancingPolicy.Weighted or LoadBalancingPolicy.JoinShortestQueue;
        var spread = usesSpeeds ? 0 : fleet.Spread;
        var stableLoad = Vec.Clamp(load, 1e-3, 0.999);
        var scale = ComputeScale(Vec.Clamp(Shares[0, i], 0, 1)) * (1 + spread * spread / 3);

        // The policies that reach this model overload no server, so the factor leaves half of the spare capacity.
        var maxScale = (1 + stableLoad) / (2 * stableLoad);
        var bound = d.Policy == LoadBalancingPolicy.ConsistentHash
            ? BoundedLoad.Capacity(waiting + 1, 1, Vec.Max(working, 1), d.BoundFactor)
            : 1e300;
        return new MeanFieldPolicy
        {
            Power = (int)Math.Min(choices, servers),
            RandomShare = isByReport ? -LaneMath.Expm1(-d.ReportDelay * _rate * Vec.Min(load, 1)) : 0,
            Scale = Vec.Min(scale, maxScale),
            Bound = bound,
        };

        Vec ComputeScale(Vec busy) => d.Policy switch
        {
            LoadBalancingPolicy.JoinIdleQueue => busy * busy * (busy * busy) * (busy * busy) * busy,
            LoadBalancingPolicy.RoundRobin or LoadBalancingPolicy.Weighted =>
                RoundRobin.BusyProbability(stableLoad, servers) / stableLoad,
            _ => 1,
        };
    }

    /// <summary>
    /// Returns the probability that a request joins a server with at least <paramref name="level"/> requests, given the
    /// share of such servers.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vec JoinProbability(Vec share, int level, in MeanFieldPolicy policy)
    {
        if (level == 0)
        {
            return 1.0;
        }

        var power = share;
        for (var choice = 1; choice < policy.Power; choice++)
        {
            power *= share;
        }

        var probability = Vec.Min((power + policy.RandomShare * (share - power)) * policy.Scale, 1);
        return Vec.Where(policy.Bound > level, probability);
    }

    /// <summary>Integrates the shares over a tick with the midpoint method (second-order Runge-Kutta).</summary>
    /// <returns>
    /// Share of the servers that are busy. <paramref name="rejected"/> receives the share of arrivals that find their
    /// queue full, or 0 if the queue limit exceeds 64.
    /// </returns>
    private Vec Integrate(int i, double seconds, Vec load, Vec up, in MeanFieldPolicy policy, out Vec rejected)
    {
        var maxStep = 2.0 / (2 * policy.Power + 2);
        var services = seconds * _rate;
        var steps = Math.Clamp((int)Math.Ceiling(services / maxStep), 1, MaxSteps);
        var step = Math.Min(services / steps, maxStep);
        var cappedLoad = Vec.Min(load, MaxLoad);
        var fitsInLevels = p.QueueLimit <= Levels;
        Span<Vec> now = stackalloc Vec[Levels + 1];
        Span<Vec> middle = stackalloc Vec[Levels + 1];
        for (var k = 0; k < Levels; k++)
        {
            now[k + 1] = k < _last ? Shares[k, i] : 0;
        }

        now[0] = 1.0;
        middle[0] = 1.0;
        Vec busy = 0;
        var beyond = Shares[Levels, i];
        rejected = 0;
        for (var n = 0; n < steps; n++)
        {
            var overflowShare = beyond / Vec.Max(now[_last] + beyond, 1e-9);
            Advance(now, now, middle, 0.5 * step, cappedLoad, up, policy, overflowShare);
            busy += middle[1];
            rejected += JoinProbability(middle[_last], _last, policy);
            Advance(now, middle, now, step, cappedLoad, up, policy, overflowShare);
            var full = now[_last];
            if (fitsInLevels)
            {
                beyond = 0;
            }
            else
            {
                var inflow = load * JoinProbability(full, _last, policy);
                var outflow = up * full * beyond / Vec.Max(full + beyond, 1e-9);
                var maxBeyond = full * (p.QueueLimit - Levels);
                beyond = Vec.Clamp(beyond + (inflow - outflow) * (services / steps), 0, maxBeyond);
            }
        }

        for (var k = 0; k < Levels; k++)
        {
            Shares[k, i] = now[k + 1];
        }

        Shares[Levels, i] = beyond;

        // If the steps cover only part of the tick, the final state is held for the remainder.
        var stepShare = step / services;
        var heldShare = 1 - stepShare * steps;
        rejected = fitsInLevels ? rejected * stepShare + JoinProbability(now[_last], _last, policy) * heldShare : 0;
        busy = (busy * stepShare + now[1] * heldShare) * up;
        if (!fitsInLevels && steps == MaxSteps)
        {
            var spare = Vec.Where(HasNoBacklog(load, busy), 1 - load);
            ApproachEquilibrium(i, load, policy, -LaneMath.Expm1(spare * spare * -Math.Max(heldShare * services, 0)));
        }

        return busy;
    }

    /// <summary>Moves the shares towards their equilibrium, by a weight from 0 to 1.</summary>
    private void ApproachEquilibrium(int i, Vec load, in MeanFieldPolicy policy, Vec weight)
    {
        Vec share = 1;
        for (var k = 0; k < Levels; k++)
        {
            share = Vec.Min(load * JoinProbability(share, k, policy), share);
            share = Vec.Where(share > MinShare, share);
            Shares[k, i] += weight * (share - Shares[k, i]);
        }

        // Beyond the last level, the shares fall geometrically.
        var next = load * JoinProbability(share, Levels, policy);
        var beyond = Vec.Min(share * next / Vec.Max(share - next, MinShare), share * (p.QueueLimit - Levels));
        Shares[Levels, i] += weight * (beyond - Shares[Levels, i]);
    }

    /// <summary>
    /// Computes to = from + step * derivative(at), and keeps the shares non-increasing in k. It stops at the first
    /// level that is empty on all paths.
    /// </summary>
    private void Advance(
        ReadOnlySpan<Vec> from, ReadOnlySpan<Vec> at, Span<Vec> to, double step, Vec load, Vec up,
        in MeanFieldPolicy policy, Vec overflowShare)
    {
        var last = _last;
        Vec above = 1;
        var here = at[1];
        Vec joinsAbove = 1;
        for (var k = 1; k <= last; k++)
        {
            var next = k < last ? at[k + 1] : here * overflowShare;
            var joins = JoinProbability(here, k, policy);
            var rate = load * (joinsAbove - joins) - up * (here - next);
            var moved = Vec.Clamp(from[k] + step * rate, 0, above);
            moved = Vec.Where(moved > MinShare, moved);
            if ((moved + here + to[k] > 0).None)
            {
                return;
            }

            to[k] = moved;
            above = moved;
            here = next;
            joinsAbove = joins;
        }
    }

    /// <summary>
    /// Computes the latency moments from the queue lengths that arriving requests find, and the imbalance of queues and
    /// loads.
    /// </summary>
    private void RecordLatencies(int i, Vec load, in MeanFieldPolicy policy, ref ServiceFlow flow)
    {
        // With n requests ahead of an arrival, these sums become the means of n and of n * (n + 1).
        Vec ahead = 0;
        Vec pairs = 0;
        Vec joinProbability = 0;
        Vec mean = 0;
        Vec squares = 0;
        for (var k = 1; k <= Levels; k++)
        {
            var share = Shares[k - 1, i];
            joinProbability = JoinProbability(share, k, policy);
            ahead += joinProbability;
            pairs += 2.0 * k * joinProbability;
            mean += share;
            squares += (2.0 * k - 1.0) * share;
        }

        var aheadBeyondLevels = joinProbability * Shares[Levels, i] / Vec.Max(Shares[Levels - 1, i], 1e-9);
        ahead += aheadBeyondLevels;
        pairs += aheadBeyondLevels * (2.0 * Levels + aheadBeyondLevels);
        double variability = p.ServiceVariability;
        var service = 1 / _rate;
        var waitFactor = (1 + variability) / 2;
        var wait = ahead * service * waitFactor;
        var haltAge = flow.HaltAge;
        flow.Latency = CreateMoments(wait, pairs * (service * service * waitFactor * waitFactor));
        flow.CriticalLatency = flow.Latency;
        if (p.PriorityShare > 0)
        {
            var priorityLoad = Vec.Min(Vec.Min(load, 1.0 / p.PriorityShare) * p.PriorityShare, 0.95);
            var waitIfBusy = service * waitFactor / (1 - priorityLoad);
            var priorityWait = Vec.Min(JoinProbability(Shares[0, i], 1, policy) * waitIfBusy, wait);
            flow.CriticalLatency = CreateMoments(priorityWait, 2 * priorityWait * waitIfBusy);
        }

        // The loads even out over a tick.
        flow.HerdIndex = ServiceFlow.ComputeHerdIndex(mean, squares);
        flow.LoadImbalance = 1;

        LatencyMoments CreateMoments(Vec queueWait, Vec queueSquare)
        {
            var meanWait = Vec.Max(queueWait, haltAge);
            var square = queueSquare + (meanWait * meanWait - queueWait * queueWait);
            return new()
            {
                Count = 1,
                Sum = meanWait + service + _roundTrip.Mean,
                SumOfSquares = square + 2 * meanWait * service + service * service * (1 + variability)
                    + 2.0 * _roundTrip.Mean * (meanWait + service) + _roundTrip.Square,
            };
        }
    }

    /// <summary>
    /// Returns the mean and the mean square of the round-trip time. Geographic routing uses the client's region, and
    /// other policies use all regions equally.
    /// </summary>
    private static (double Mean, double Square) ComputeRoundTrip(LoadBalancerParameters d)
    {
        double regions = d.Regions;
        double mean = 0;
        double square = 0;
        for (var from = 0; from < regions; from++)
        {
            var share = d.GetOriginShare(from);
            for (var to = 0; to < regions; to++)
            {
                var localShare = from == to ? 1 : 0;
                var routedShare = d.Policy == LoadBalancingPolicy.GeoNearest ? localShare : 1 / regions;
                var trip = d.LocalRoundTrip + d.InterRegionRoundTrip * Math.Abs(from - to);
                mean += share * routedShare * trip;
                square += share * routedShare * trip * trip;
            }
        }

        return (mean, square);
    }
}
