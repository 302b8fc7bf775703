using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Services.Parts;

namespace ScenarioGrid.Models.Services;

/// <summary>
/// A pool of servers behind a load balancer, such as an RPC gateway, a matching engine, a sequencer or a fleet of
/// keepers.
/// </summary>
/// <remarks>
/// <code>
/// attempts = new requests + retries
/// R        = time lost on recent failed critical attempts / recent successful ones     unbounded while down
/// dW/dt    = 1 - W / R                      W is the time spent on failed attempts, which is the age of an outage
/// delay    = min(latency of an answered critical attempt, timeout) + W
/// </code>
/// <para>
/// Critical requests are the urgent share of the traffic, such as cancellations and liquidations. An attempt times out
/// if its time at the server plus the network round trip exceeds the timeout. The server still completes it.
/// A rejected attempt loses one backoff, and any other failure also the timeout. While the chain is halted, the latency
/// is at least the age of the halt.
/// </para>
/// <para>
/// Pools of up to 64 servers are simulated request by request. Larger pools and longer ticks use a deterministic
/// mean-field model, which tracks the share of servers that hold at least k requests. Latency quantiles come from a
/// histogram of all answered attempts, including late ones.
/// </para>
/// <para>
/// The mean-field model gives all servers the same load. It is therefore rejected for unequal servers (speedSpread)
/// under a policy that sends requests to busy servers regardless of their queues, and for geo-nearest routing if a
/// region's share of the requests exceeds its share of the servers. It is also rejected for consistent hashing with a
/// keySkew, and for herding. Herding is assumed if (servers compared - 1) * reportDelay exceeds 20 service times, or
/// uses more than a quarter of the timeout or of the queue limit.
/// </para>
/// <para>
/// For an RPC gateway, use servers 16, serviceVariability 4 and hedge 5 %, which sends a second copy of the slowest 5 %
/// of requests. For a matching engine, use servers 1, serviceRate 100000/s, serviceVariability 0.25 and priority
/// cancels-first. For a sequencer, use servers 1, standby true and a serviceRate of gas per second divided by gas per
/// request (Arbitrum's 7 Mgas/s is 50/s at 140k gas). For a keeper fleet, use servers 4, a serviceRate of 1 per block
/// time and a timeout of a few blocks, and set market and chain.
/// </para>
/// <para>Per-server lanes have min(servers, 64) rows.</para>
/// <para>
/// Source: Beyer et al., "Site Reliability Engineering" (2016), and the sources of the parts. Unverified defaults are
/// marked as such.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   rpc: {kind: service-pool, servers: 8, serviceRate: 100 /s,
///     baseLoad: 480 /s}
/// </code></example>
[Component("service-pool", Family.Services)]
[Slot(
    "chain",
    "Chain on which the service depends. While it is halted, the service is down and completes no requests. Its "
    + "gas price and congestion do not pass.")]
[Slot(
    "market",
    "Market whose volatility drives the traffic. A change in its price matters only through its realised "
    + "volatility. Without it, the traffic ignores markets.")]
[MainParameters(
    "servers", "serviceRate", "baseLoad", "policy", "queueLimit", "timeout", "retries", "autoscale", "regions",
    "rateLimit")]
[MainMeasures("availability", "p99", "rejectShare", "serverCost")]
public sealed class ServicePool : Component
{
    private const int BurstDraw = 0;
    private const int MaxSteps = 64;
    private const double MaxDelay = 86_400;
    private const double ServicesPerStep = 20;
    private const double StepsPerTimeout = 5;

    /// <summary>
    /// Largest product of the other servers that a policy compares and the service times between load reports. At
    /// this value, the mean latency of eight servers was about a fifth below that of simulated requests.
    /// </summary>
    private const double MaxHerd = 20;

    /// <summary>Largest share of the timeout and of the queue limit that such a herd may use (assumed).</summary>
    private const double MaxHerdShare = 0.25;

    /// <summary>Ratio of retries to new requests above which retries count as self-sustaining.</summary>
    private const double MaxRetryShare = 0.1;

    /// <summary>Time allowed after a shock for retries to subside.</summary>
    private const double MetastableAfterSeconds = 600;

    /// <summary>Share of failed attempts below which the pool counts as recovered.</summary>
    private const double RecoveredFailureShare = 0.01;

    private readonly Parameters _p;

    /// <summary>True if individual requests are simulated, and false for the mean-field model.</summary>
    private bool _isExact;

    private bool _wasExact;
    private double _latencyDecay;
    private QueueTiming _timing;
    private QueueTiming _previousTiming;

    public ServicePool(Parameters p)
    {
        _p = p;
        Latencies = new(p.Serving);
        CriticalLatencies = new(p.Serving);
        Traffic = new(p.Traffic);
        AdmissionGate = new(p.Admission, p.Serving.ExemptShare);
        RetryQueue = new(p.Retry);
        ServerFleet = new(p.Fleet);
        LoadBalancer = new(p.Dispatch, ServerFleet);
        RequestQueues = new(p.Serving, p.Retry, ServerFleet, LoadBalancer, AdmissionGate, RetryQueue);
        MeanFieldQueues = new(p.Serving, p.Retry, p.Dispatch, ServerFleet, AdmissionGate, RetryQueue);
    }

    /// <summary>
    /// The method used to simulate the queues. A request is served in one or more exponentially distributed phases.
    /// </summary>
    public enum QueueModel
    {
        /// <summary>
        /// Simulates individual requests up to 1280 service phases per server and tick, and uses the mean-field model
        /// above that.
        /// </summary>
        Auto,

        /// <summary>
        /// Always uses the mean-field model, which tracks the share of servers with at least k requests.
        /// </summary>
        MeanField,
    }

    public sealed record Parameters : IConstrainedParameters
    {
        /// <summary>
        /// Tail probability of the latency quantiles p99, criticalP99 and criticalP99Max. Set it to 0.1 % to report
        /// 99.9th percentiles.
        /// </summary>
        [NumericalSetting]
        [Bounds(0.0001, 0.2)] public Quantity<Fraction> TailShare { get; init; } = new(0.01);

        /// <summary>
        /// Time constant of the moving window of requests to which criticalP99Max and the share of failed
        /// attempts in the delay refer (assumed).
        /// </summary>
        [DelaysNoLosses]
        [Bounds(0.01, 3600)] public Quantity<Second> LatencyWindow { get; init; } = new(5);

        /// <summary>Method used to simulate the queues.</summary>
        [NumericalSetting]
        public QueueModel Resolution { get; init; } = QueueModel.Auto;

        public ServingParameters Serving { get; init; } = new();

        public TrafficParameters Traffic { get; init; } = new();

        public AdmissionParameters Admission { get; init; } = new();

        public RetryParameters Retry { get; init; } = new();

        public ServerFleetParameters Fleet { get; init; } = new();

        public LoadBalancerParameters Dispatch { get; init; } = new();

        /// <summary>True if individual requests are simulated, provided that the tick is short enough.</summary>
        internal bool AllowsRequests => Resolution == QueueModel.Auto && Fleet.MaxSize <= ServerFleet.MaxRows;

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            if (!AllowsRequests && FindUnevenLoad() is var (parameter, cause))
            {
                var remedy = Fleet.MaxSize > ServerFleet.MaxRows
                    ? $"model a part of the pool with at most {ServerFleet.MaxRows} servers and its share of the load"
                    : "remove resolution";
                var message = $"{cause}, which the mean-field model cannot represent at any tick";
                yield return (parameter, $"{message}; change {parameter}, or {remedy}");
            }
        }

        /// <summary>
        /// Returns the parameter that can overload some servers while others are idle, and a clause that states this.
        /// Returns null if there is none.
        /// </summary>
        internal (string Parameter, string Cause)? FindUnevenLoad()
        {
            if (Fleet.MaxSize > 1 && Fleet.SpeedSpread > 0 && Dispatch.CanOverloadSlowServers)
            {
                return ("speedSpread", "speedSpread can overload the slow servers under this policy");
            }

            // A report sends the requests of the other compared servers to one server for this time.
            var herdSeconds = (Dispatch.CountCompared(Fleet.MaxSize) - 1) * Dispatch.ReportDelay;
            var maxHerd = Math.Min(MaxHerd, MaxHerdShare * Serving.QueueLimit);
            var slowestSpeed = 1 - Fleet.SpeedSpread;
            var mayTimeOut = herdSeconds / slowestSpeed > MaxHerdShare * Retry.Timeout;
            if (mayTimeOut || herdSeconds * Serving.ServiceRate > maxHerd)
            {
                return ("reportDelay", "reportDelay is so long that requests pile up at the server that looked idle");
            }

            if (Fleet.MaxSize > 1 && Dispatch is { Policy: LoadBalancingPolicy.ConsistentHash, KeySkew.Value: > 0 })
            {
                return ("keySkew", "keySkew can overload the servers that own the popular keys");
            }

            return Dispatch.CanOverloadRegions((int)Fleet.Servers, (int)Fleet.MaxSize)
                ? ("regionSkew", "regionSkew differs from the regions' shares of the servers and can overload a region")
                : null;
        }
    }

    public Traffic Traffic { get; }

    public AdmissionGate AdmissionGate { get; }

    public RetryQueue RetryQueue { get; }

    public ServerFleet ServerFleet { get; }

    public LoadBalancer LoadBalancer { get; }

    public RequestQueues RequestQueues { get; }

    public MeanFieldQueues MeanFieldQueues { get; }

    /// <summary>Latencies of requests.</summary>
    public LatencyHistogram Latencies { get; }

    /// <summary>Latencies of critical requests.</summary>
    public LatencyHistogram CriticalLatencies { get; }

    /// <summary>Number of critical attempts in the moving window that succeeded.</summary>
    public Lane<Count> RecentSuccesses { get; } = Lane.State<Count>();

    /// <summary>Time lost on the critical attempts in the moving window that failed.</summary>
    public Lane<Second> RecentTimeLost { get; } = Lane.State<Second>();

    /// <summary>Mean time that a critical request spends on failed attempts.</summary>
    public Lane<Second> RetryTime { get; } = Lane.State<Second>();

    /// <summary>Time for which the chain has been halted.</summary>
    public Lane<Second> HaltAge { get; } = Lane.State<Second>();

    /// <summary>True while the chain that completes the requests is producing blocks.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>Time since the last shock. It is negative before the first.</summary>
    public Lane<Second> TimeSinceShock { get; } = Lane.State<Second>(-1);

    /// <summary>True once the pool has recovered from the last shock.</summary>
    public FlagLane IsRecovered { get; } = FlagLane.State();

    /// <summary>Number of servers that are in use and working.</summary>
    public Lane<Count> Capacity { get; } = Lane.State<Count>();

    /// <summary>Number of attempts so far that were neither rejected nor lost.</summary>
    public Lane<Count> TotalAnswered { get; } = Lane.State<Count>();

    /// <summary>Number of critical attempts so far that were neither rejected nor lost.</summary>
    public Lane<Count> TotalCriticalAnswered { get; } = Lane.State<Count>();

    /// <summary>Number of critical attempts in the tick.</summary>
    public Lane<Count> CriticalAttempts { get; } = Lane.State<Count>();

    /// <summary>Number of critical attempts in the tick that were neither rejected nor lost.</summary>
    public Lane<Count> CriticalAnswered { get; } = Lane.State<Count>();

    /// <summary>Number of requests that are queued or in service.</summary>
    [Balance("requests")] [Bounds(0)] public Lane<Count> Waiting { get; } = Lane.Output<Count>(0, Aggregation.Max);

    /// <summary>Number of attempts in the tick, including retries.</summary>
    [Inflow("requests")] [Bounds(0)] public Lane<Count> Attempts { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>Number of attempts completed in the tick, including those whose clients had timed out.</summary>
    [Outflow("requests")] [Bounds(0)] public Lane<Count> Served { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>
    /// Number of attempts in the tick that were rejected by the rate limit, the throttle, the circuit breaker or a full
    /// queue.
    /// </summary>
    [Outflow("requests")] [Bounds(0)] public Lane<Count> Rejected { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>
    /// Number of attempts in the tick that were lost at failed servers. They were in flight at the failure, or were
    /// sent before it was detected.
    /// </summary>
    [Outflow("requests")] public Lane<Count> LostInFlight { get; } = Lane.State<Count>();

    /// <summary>Number of retries in the tick.</summary>
    [Bounds(0)] public Lane<Count> Retries { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>Attempts per second, including retries.</summary>
    [Bounds(0)] public Lane<PerSecond> Arrivals { get; } = Lane.Output<PerSecond>(0, Aggregation.Mean);

    /// <summary>Utilisation of the servers in use, as a share of their capacity.</summary>
    [Bounds(0, 1)] [MeanOver(nameof(Capacity), IsLevel = true)]
    public Lane<Fraction> Utilisation { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>Median latency of all answered requests, including the network round trip.</summary>
    [Bounds(0)] [DefinedWhen(nameof(TotalAnswered))] [DisplayName("median request latency")]
    public Lane<Second> P50 { get; } = Lane.Output<Second>(0, Aggregation.Final);

    /// <summary>
    /// 99th percentile of the latency of all answered requests, including the network round trip. The parameter
    /// tailShare selects a different percentile.
    /// </summary>
    [Bounds(0)] [DefinedWhen(nameof(TotalAnswered))] [DisplayName("tail latency of requests")]
    public Lane<Second> P99 { get; } = Lane.Output<Second>(0, Aggregation.Final);

    /// <summary>
    /// 99th percentile of the latency of all answered critical requests. The parameter tailShare selects a different
    /// percentile.
    /// </summary>
    [Bounds(0)] [DefinedWhen(nameof(TotalCriticalAnswered))]
    [DisplayName("tail latency of critical requests")]
    public Lane<Second> CriticalP99 { get; } = Lane.Output<Second>(0, Aggregation.Final);

    /// <summary>Highest tail latency of the critical requests in a moving window of length latencyWindow.</summary>
    [Bounds(0)] [DisplayName("peak tail latency of critical requests")]
    [DefinedWhen(nameof(CriticalAnswered))]
    public Lane<Second> CriticalP99Max { get; } = Lane.Output<Second>(0, Aggregation.Max);

    /// <summary>Mean latency of the critical requests that are answered.</summary>
    [Bounds(0, MaxDelay)] [MeanOver(nameof(CriticalAnswered))]
    public Lane<Second> CriticalDelay { get; } = Lane.Output<Second>(0, Aggregation.Mean);

    /// <summary>Share of critical attempts that are rejected or lost.</summary>
    [Bounds(0, 1)] [MeanOver(nameof(CriticalAttempts))]
    [Goal(MeasureGoal.Scalability)]
    public Lane<Fraction> CriticalRejectShare { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>Share of attempts that are rejected.</summary>
    [Bounds(0, 1)] [MeanOver(nameof(Attempts))]
    [Goal(MeasureGoal.Scalability)]
    public Lane<Fraction> RejectShare { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>Share of attempts that time out, because the answer is late or never arrives.</summary>
    [Bounds(0, 1)] [MeanOver(nameof(Attempts))]
    [Goal(MeasureGoal.Scalability)]
    public Lane<Fraction> TimeoutShare { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>
    /// Expected time to complete a critical request, including failed attempts before the first success. It is capped
    /// at one day.
    /// </summary>
    [Bounds(0, MaxDelay)] [MeanOver(nameof(CriticalAttempts))]
    public Lane<Second> Delay { get; } = Lane.Output<Second>(0, Aggregation.Mean);

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>True while at least one server in rotation is working and the chain is up.</summary>
    [DisplayName("share of time open")]
    public FlagLane IsUp { get; } = FlagLane.Output(true, Aggregation.Mean);

    /// <summary>Share of attempts that are answered before the timeout.</summary>
    [Bounds(0, 1)] [MeanOver(nameof(Attempts))]
    [Goal(MeasureGoal.Scalability)]
    public Lane<Fraction> Availability { get; } = Lane.Output<Fraction>(1, Aggregation.Mean);

    /// <summary>
    /// Requests recently sent to the busiest server, as a multiple of the mean over the servers in use. Older requests
    /// count with exponentially decaying weights.
    /// </summary>
    [Bounds(0)] public Lane<Number> LoadImbalance { get; } = Lane.Output<Number>(1, Aggregation.Mean);

    /// <summary>
    /// Standard deviation of the queue lengths, relative to that of independent queues with the same mean. Values above
    /// 1 indicate herding, in which many requests go to the same server because it appeared idle.
    /// </summary>
    [Bounds(0)] public Lane<Number> HerdIndex { get; } = Lane.Output<Number>(0, Aggregation.Mean);

    /// <summary>
    /// Time from the end of the last shock until failures are at most 1 % of attempts and retries at most 10 % of new
    /// requests.
    /// </summary>
    [Bounds(0)] public Lane<Second> RecoveryTime { get; } = Lane.Output<Second>(0, Aggregation.Max);

    /// <summary>
    /// True during a metastable failure, in which retries still exceed 10 % of new requests ten minutes or more after
    /// the last shock.
    /// </summary>
    public FlagLane Metastable { get; } = FlagLane.Output(false, Aggregation.Mean);

    /// <summary>
    /// Time needed to clear queued requests and pending retries once the load is back at baseLoad and all servers in
    /// use work. It is capped at one day.
    /// </summary>
    [Goal(MeasureGoal.Security)]
    [Bounds(0, MaxDelay)] public Lane<Second> DrainTime { get; } = Lane.Output<Second>(0, Aggregation.Max);

    /// <summary>Number of requests in the tick that were served by a compromised server.</summary>
    [Bounds(0)] public Lane<Count> CompromisedRequests { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>
    /// Mean price move while a critical request is in progress, which is the expected loss on a stale quote.
    /// </summary>
    [Bounds(0)] [MeanOver(nameof(CriticalAttempts))]
    public Lane<Fraction> StaleLoss { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>The longest tick in which individual requests are simulated, in seconds.</summary>
    private double LongestExactTick => ServicesPerStep * MaxSteps / RequestQueues.ServicePhases(seconds: 1);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds)
    {
        if (_p.FindUnevenLoad() is var (_, cause))
        {
            yield return new(LongestExactTick, $"{cause}, which longer ticks cannot represent") { IsRequired = true };
        }

        if (_p.Traffic.BurstMultiple > 1)
        {
            yield return new(_p.Traffic.BurstLength / 5, "the load is constant within a tick, so a burst needs five");
        }

        var detectionTime = _p.Fleet.HealthInterval * _p.Fleet.HealthThreshold + _p.Fleet.HealthTimeout;
        yield return new(detectionTime, "failed servers are detected once per tick") { AppliesOnlyUnderStress = true };
    }

    protected override void Start(in Tick tick, int i)
    {
        Utilisation[i] = Math.Min(_p.Traffic.BaseLoad / (_p.Fleet.Servers * _p.Serving.ServiceRate), 1);
        ServerFleet.Start(i, Utilisation[i]);
        Arrivals[i] = _p.Traffic.BaseLoad;
        Delay[i] = Math.Min(1 / _p.Serving.ServiceRate + _p.Dispatch.LocalRoundTrip, MaxDelay);
        CriticalDelay[i] = Delay[i];
        CriticalP99Max[i] = Delay[i];
        CriticalP99[i] = Delay[i];
        P99[i] = Delay[i];
        P50[i] = Delay[i];
    }

    protected override void BeginTick(in Tick tick)
    {
        _isExact = IsExact(tick.Seconds);
        _wasExact = IsExact(tick.PreviousSeconds);
        _timing = Divide(tick.Start, tick.Seconds);
        _previousTiming = Divide(Math.Max(tick.PreviousStart, 0), tick.PreviousSeconds);
        _latencyDecay = LaneMath.Exp(-tick.Seconds / _p.LatencyWindow);
        RequestQueues.Begin(tick, _timing);
        ServerFleet.Begin(tick);
        Traffic.Begin(tick);
    }

    /// <summary>Returns true if individual requests are simulated in a tick of the given length.</summary>
    private bool IsExact(double seconds) => _p.AllowsRequests && seconds <= LongestExactTick * (1 + 1e-9);

    /// <summary>Divides a tick into steps that are short enough to resolve services, reports and timeouts.</summary>
    private QueueTiming Divide(double start, double seconds)
    {
        double reportDelay = _p.Dispatch.ReportDelay;
        var usesReports = _p.Dispatch.Policy is LoadBalancingPolicy.PowerOfD or LoadBalancingPolicy.LeastOutstanding;
        var reportSteps = reportDelay > 0 && usesReports ? seconds / Math.Max(reportDelay, seconds / MaxSteps) : 1;
        var timeoutSteps = _p.Retry.Retries > 0 ? StepsPerTimeout * seconds / _p.Retry.Timeout : 1;
        var serviceSteps = RequestQueues.ServicePhases(seconds) / ServicesPerStep;
        var needed = Math.Max(Math.Max(serviceSteps, reportSteps), timeoutSteps);
        var steps = IsExact(seconds) ? (int)Math.Clamp(Math.Ceiling(needed - 1e-9), 1, MaxSteps) : 1;
        return QueueTiming.Create(start, seconds, steps, _p.Retry.Timeout);
    }

    protected override void Step(in Tick tick, int i)
    {
        var flow = new ServiceFlow { Rate = Traffic.NextRate(tick, i, BurstDraw), Utilisation = Utilisation[i] };
        if (tick.Seconds != tick.PreviousSeconds)
        {
            RetryQueue.Reschedule(i, _previousTiming, _isExact ? _timing : null);
            flow.Served = _isExact && !_wasExact ? RequestQueues.Load(i, Waiting[i]) : 0;
        }

        ApplyFailures(tick, i, ref flow);
        ServerFleet.Scale(tick, i, Utilisation[i]);
        var isUp = ChainIsUp[i];
        flow.HaltAge = Vec.Where(!isUp, HaltAge[i] + 0.5 * tick.Seconds);
        HaltAge[i] = Vec.Where(!isUp, HaltAge[i] + tick.Seconds);
        if (_isExact)
        {
            Waiting[i] = RequestQueues.Simulate(tick, i, isUp, ref flow);
        }
        else
        {
            MeanFieldQueues.Simulate(tick, i, isUp.ToIndicator(), ref Waiting[i], ref flow);
        }

        RecordCounts(tick, i, flow);
        RecordLatencies(i, flow);
        IsUp[i] = (flow.Capacity > 0) & isUp;
        RecordDelay(tick, i, flow);
        Condition.IsOperating[i] = IsUp[i];
        Condition.ServedShare[i] = Availability[i];
        Condition.ServiceDelay[i] = Delay[i];
        TrackRecovery(tick, i, flow);
    }

    /// <summary>
    /// Applies server failures, repairs and health checks. Requests in flight at a failing server are lost. In the
    /// mean-field model, a rack (a group of servers that fail together) loses its proportional share of all queued
    /// requests.
    /// </summary>
    private void ApplyFailures(in Tick tick, int i, ref ServiceFlow flow)
    {
        Vec lost = 0;
        Vec failures = 0;
        for (var row = 0; row < ServerFleet.Speeds.Length; row++)
        {
            var fails = ServerFleet.UpdateStatus(tick, i, row, out var repaired);
            failures += fails.ToIndicator();
            var detected = ServerFleet.RunHealthChecks(tick, i, row);
            if ((fails | repaired | detected).Any)
            {
                lost += RequestQueues.ClearServer(i, row, fails, repaired, detected);
            }
        }

        if (!_isExact && (failures > 0).Any)
        {
            var workingRacks = ServerFleet.CountWorkingRacks(i, out _);
            var racksBefore = Vec.Max(workingRacks + failures, 1);
            lost = Waiting[i] * Vec.Min(failures / racksBefore, 1);
            Waiting[i] -= lost;
        }

        flow.Lost = lost;
        flow.Failed = lost;
        if (_p.Retry.RetriesInFlight)
        {
            RetryQueue.Add(i, 0, lost, _isExact ? RequestQueues.FirstSlot : null);
        }
    }

    private void RecordCounts(in Tick tick, int i, in ServiceFlow flow)
    {
        Attempts[i] = flow.Attempts;
        Served[i] = flow.Served;
        Rejected[i] = flow.Rejected;
        LostInFlight[i] = flow.Lost;
        Capacity[i] = flow.Capacity;
        Retries[i] = flow.Retries;
        CompromisedRequests[i] = flow.Compromised;
        Utilisation[i] = Vec.Min(flow.Busy, 1);
        LoadImbalance[i] = flow.LoadImbalance;
        HerdIndex[i] = flow.HerdIndex;
        Arrivals[i] = flow.Attempts * (1 / tick.Seconds);
        var perAttempt = 1 / Vec.Max(flow.Attempts, 1e-9);
        RejectShare[i] = Vec.Min(flow.Rejected * perAttempt, 1);
        TimeoutShare[i] = Vec.Min(flow.Late * perAttempt, 1);
        Availability[i] = 1 - Vec.Min(flow.Failed * perAttempt, 1);
    }

    /// <summary>Updates the latency measures. They keep their previous values in a tick without requests.</summary>
    private void RecordLatencies(int i, in ServiceFlow flow)
    {
        var answered = Vec.Max(flow.Attempts - flow.Rejected - flow.Lost, 0);
        TotalAnswered[i] += answered;
        if (P50.IsRead || P99.IsRead)
        {
            Latencies.Add(i, flow.Latency, answered, _latencyDecay);
            P50[i] = Latencies.GetQuantile(i, 0.5);
            P99[i] = Latencies.GetQuantile(i, _p.TailShare);
        }

        CriticalAttempts[i] = flow.CriticalAttempts;
        CriticalAnswered[i] = Vec.Max(flow.CriticalAttempts - flow.CriticalUnanswered, 0);
        TotalCriticalAnswered[i] += CriticalAnswered[i];
        if (CriticalP99.IsRead || CriticalP99Max.IsRead)
        {
            CriticalLatencies.Add(i, flow.CriticalLatency, CriticalAnswered[i], _latencyDecay);
            CriticalP99[i] = CriticalLatencies.GetQuantile(i, _p.TailShare);
            CriticalP99Max[i] = CriticalLatencies.GetRecentQuantile(i, _p.TailShare);
        }

        var hasSamples = flow.CriticalLatency.Count > 0;
        CriticalDelay[i] = Vec.Select(hasSamples, Vec.Min(flow.CriticalLatency.Mean, MaxDelay), CriticalDelay[i]);
        var attempts = Vec.Max(flow.CriticalAttempts, 1e-9);
        var hasCritical = flow.CriticalAttempts > 0;
        CriticalRejectShare[i] =
            Vec.Select(hasCritical, Vec.Clamp(flow.CriticalUnanswered / attempts, 0, 1), CriticalRejectShare[i]);
    }

    /// <summary>Updates the time that a critical request takes if it is repeated until it succeeds.</summary>
    private void RecordDelay(in Tick tick, int i, in ServiceFlow flow)
    {
        double timeout = _p.Retry.Timeout;
        var rejected = flow.CriticalUnanswered * flow.Rejected / Vec.Max(flow.Rejected + flow.Lost, 1e-9);
        var timeLost = flow.CriticalFailed * _p.Retry.Backoff + Vec.Max(flow.CriticalFailed - rejected, 0) * timeout;
        var successes = Vec.Max(flow.CriticalAttempts - flow.CriticalFailed, 0);

        // Failures during an outage do not predict those after it.
        RecentTimeLost[i] = Vec.Where(IsUp[i], RecentTimeLost[i] * _latencyDecay + timeLost);
        RecentSuccesses[i] = RecentSuccesses[i] * _latencyDecay + successes;
        var lostPerSuccess = Vec.Clamp(RecentTimeLost[i] / Vec.Max(RecentSuccesses[i], 1e-9), 1e-12, MaxDelay);
        var steadyTime = Vec.Select(IsUp[i], lostPerSuccess, Tick.SecondsPerYear);
        var change = (RetryTime[i] - steadyTime) * LaneMath.Expm1(-tick.Seconds / steadyTime);
        var meanRetryTime = Vec.Max(steadyTime * (1 - change / tick.Seconds), 0);
        RetryTime[i] += change;
        Delay[i] = Vec.Min(Vec.Min(CriticalDelay[i], timeout) + meanRetryTime, MaxDelay);
        StaleLoss[i] = StaleQuote.MeanMove(Vec.Max(Traffic.MarketVolatility[i], 0), Delay[i]);
    }

    /// <summary>Updates the measures of recovery from the last shock and of self-sustaining retries.</summary>
    private void TrackRecovery(in Tick tick, int i, in ServiceFlow flow)
    {
        ref var sinceShock = ref TimeSinceShock[i];
        var isShocked = (Traffic.LoadMultiple[i] > 1.0 + 1e-9) | (ServerFleet.ServersDown[i] > 0) | !ChainIsUp[i];
        var wasShocked = isShocked | (sinceShock >= 0);
        var hasRetries = flow.Retries > flow.NewRequests * MaxRetryShare;
        sinceShock = Vec.Where(!isShocked, Vec.Select(wasShocked, sinceShock + tick.Seconds, sinceShock));
        IsRecovered[i] &= !isShocked;
        var previousRecoveryTime = Vec.Where(wasShocked, RecoveryTime[i]);
        RecoveryTime[i] = Vec.Select(wasShocked & !IsRecovered[i], sinceShock, previousRecoveryTime);
        var isHealthy = !hasRetries & (Availability[i] >= 1 - RecoveredFailureShare);
        IsRecovered[i] |= wasShocked & !isShocked & isHealthy;
        Metastable[i] = wasShocked & (sinceShock >= MetastableAfterSeconds) & hasRetries;
        var backlog = RetryQueue.Backlog(i, Waiting[i]);
        var spareRate = ServerFleet.ServersInUse[i] * _p.Serving.EffectiveRate - _p.Traffic.BaseLoad.Value;
        var drainTime = Vec.Select(spareRate > 0, Vec.Min(backlog / Vec.Max(spareRate, 1e-9), MaxDelay), MaxDelay);
        DrainTime[i] = Vec.Where(backlog > 0, drainTime);
    }
}
