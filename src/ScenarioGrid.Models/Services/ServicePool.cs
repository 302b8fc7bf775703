using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Parts.Services;

namespace ScenarioGrid.Models.Services;

/// <summary>Pool of servers behind a load balancer: RPC gateway, matching engine, sequencer, keeper fleet.</summary>
/// <remarks>
/// <code>
/// tries = fresh + again;   each is turned away at the gate, lost at a dead server, or waits and is served
/// failed = turned away, lost, or sojourn + round trip above the timeout; the server goes on working on it
/// delay = time of an answered critical try + failed/(1 - failed) (timeout + backoff)
/// </code>
/// <para>Up to 64 servers are followed request by request, more of them, or longer ticks, as shares of servers with at
/// least k requests, where nothing happens by chance. Quantiles of a tick are those of a gamma with the mean and
/// variance of all requests in it.</para>
/// <para>Presets: RPC gateway servers 16, serviceVariability 4, hedge 5 %; matching engine servers 1, serviceRate
/// 100000/s, serviceVariability 0.25, priority cancels-first; sequencer servers 1, standby true, serviceRate = gas per
/// second over gas per request (Arbitrum 7 Mgas/s: 50/s at 140k gas); keeper fleet servers 4, serviceRate 1 per block
/// time, timeout some blocks, market and chain set.</para>
/// <para>Shapes: lanes of servers are [min(servers, 64)][paths]. Source: Beyer et al., "Site Reliability Engineering"
/// (2016), and those of the parts; parameters unverified where they say so.</para>
/// </remarks>
[Component("service-pool", Family.Services)]
public sealed class ServicePool : Component
{
    private const int BurstDraw = 0, StepsMost = 64;
    private const double DelayMost = 86_400, ServicesPerStep = 20, StepsPerTimeout = 5;

    /// <summary>Tries over fresh requests above which retries feed themselves, and the time they have to die
    /// out.</summary>
    private const double RetryShareMost = 0.1, TriggerSeconds = 600;

    /// <summary>Failures below which the pool has recovered.</summary>
    private const double RareShare = 0.01;

    private readonly Parameters _p;
    private readonly double _tail, _hedge;
    private bool _isExact;

    public ServicePool(Parameters p)
    {
        _p = p;
        _tail = Gaussian.Inverse(1 - p.TailShare);
        _hedge = p.Serving.Hedge > p.TailShare ? Gaussian.Inverse(1 - p.Serving.Hedge) : _tail;
        Traffic = new(p.Traffic);
        AdmissionGate = new(p.Admission, p.Serving.ExemptShare);
        RetryQueue = new(p.Retry);
        ServerFleet = new(p.Fleet);
        Dispatcher = new(p.Dispatch, ServerFleet);
        RequestQueues = new(p.Serving, p.Retry, ServerFleet, Dispatcher, AdmissionGate, RetryQueue);
        QueueShares = new(p.Serving, p.Retry, p.Dispatch, ServerFleet, AdmissionGate, RetryQueue);
    }

    /// <summary>How the queues are followed.</summary>
    public enum Detail
    {
        /// <summary>Request by request up to 128 services a server and tick, else as shares.</summary>
        Auto,

        /// <summary>Request by request up to 1280 services a server and tick, else as shares.</summary>
        Exact,

        /// <summary>As shares of servers with at least k requests.</summary>
        MeanField,
    }

    public sealed record Parameters
    {
        /// <summary>Share of requests that are slower than p99, criticalP99 and criticalP99Max tell: 1 %, or 0.1 % to
        /// make them 99.9 % quantiles.</summary>
        [Bounds(0.0001, 0.2)] public Quantity<Fraction> TailShare { get; init; } = new(0.01);

        /// <summary>How the queues are followed.</summary>
        public Detail Resolution { get; init; } = Detail.Auto;

        public ServingParameters Serving { get; init; } = new();

        public TrafficParameters Traffic { get; init; } = new();

        public AdmissionParameters Admission { get; init; } = new();

        public RetryParameters Retry { get; init; } = new();

        public ServerFleetParameters Fleet { get; init; } = new();

        public DispatcherParameters Dispatch { get; init; } = new();
    }

    public Traffic Traffic { get; }

    public AdmissionGate AdmissionGate { get; }

    public RetryQueue RetryQueue { get; }

    public ServerFleet ServerFleet { get; }

    public Dispatcher Dispatcher { get; }

    public RequestQueues RequestQueues { get; }

    public QueueShares QueueShares { get; }

    /// <summary>1 while the chain that completes the requests makes blocks.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp", 1);

    /// <summary>Time since the last shock on the pool, below 0 before the first; and 1 once it has recovered.</summary>
    public Lane<Number> Since { get; } = Lane.State<Number>(-1, 2);

    /// <summary>Servers in use that work.</summary>
    public Lane<Count> Capacity { get; } = Lane.State<Count>();

    /// <summary>Tries of the tick that are not turned away or lost.</summary>
    public Lane<Count> Answers { get; } = Lane.State<Count>();

    /// <summary>Critical tries of the tick.</summary>
    public Lane<Count> CriticalTries { get; } = Lane.State<Count>();

    /// <summary>Critical tries of the tick that are not turned away or lost.</summary>
    public Lane<Count> CriticalAnswers { get; } = Lane.State<Count>();

    /// <summary>Requests that wait or are served.</summary>
    [Holds("requests")] [Bounds(0)] public Lane<Count> Waiting { get; } = Lane.Output<Count>(0, Over.Max);

    /// <summary>Tries made in the tick, first and further ones.</summary>
    [Enters("requests")] [Bounds(0)] public Lane<Count> Tries { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>Tries of the tick served to the end, whether their clients still waited or not.</summary>
    [Leaves("requests")] [Bounds(0)] public Lane<Count> Served { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>Tries of the tick turned away: by limit, throttle, breaker or a full queue.</summary>
    [Leaves("requests")] [Bounds(0)] public Lane<Count> Rejected { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>Tries of the tick lost at dead servers: in flight when they died, or sent before it was
    /// noticed.</summary>
    [Leaves("requests")] [Bounds(0)] public Lane<Count> LostInFlight { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>Further tries of the tick.</summary>
    [Bounds(0)] public Lane<Count> Retries { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>Tries per second, first and further ones.</summary>
    [Bounds(0)] public Lane<PerSecond> Arrivals { get; } = Lane.Output<PerSecond>(0, Over.Mean);

    /// <summary>Share of the capacity of the servers in use that is used.</summary>
    [Bounds(0, 1)] [MeanOver(nameof(Capacity))]
    public Lane<Fraction> Utilisation { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Median time of a request, network included.</summary>
    [Bounds(0)] [MeanOver(nameof(Answers))] [Called("delay of a usual request")]
    public Lane<Second> P50 { get; } = Lane.Output<Second>(0, Over.Mean);

    /// <summary>99 % quantile of the time of a request, network included; another one by tailShare.</summary>
    [Bounds(0)] [MeanOver(nameof(Answers))] [Called("delay of the slowest requests")]
    public Lane<Second> P99 { get; } = Lane.Output<Second>(0, Over.Mean);

    /// <summary>99 % quantile of the time of a critical request; another one by tailShare.</summary>
    [Bounds(0)] [MeanOver(nameof(CriticalAnswers))]
    [Called("delay of the slowest critical requests")]
    public Lane<Second> CriticalP99 { get; } = Lane.Output<Second>(0, Over.Mean);

    /// <summary>Its largest value of any tick.</summary>
    [Bounds(0)] [Called("longest delay of critical requests")]
    [OnlyWith(nameof(CriticalAnswers))] public Lane<Second> CriticalP99Max { get; } = Lane.Output<Second>(0, Over.Max);

    /// <summary>Mean time of a critical request that is answered.</summary>
    [Bounds(0, DelayMost)] [MeanOver(nameof(CriticalAnswers))]
    public Lane<Second> CriticalDelay { get; } = Lane.Output<Second>(0, Over.Mean);

    /// <summary>Share of critical tries that are turned away or lost.</summary>
    [Bounds(0, 1)] [MeanOver(nameof(CriticalTries))]
    public Lane<Fraction> CriticalRejectShare { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Share of tries turned away.</summary>
    [Bounds(0, 1)] [MeanOver(nameof(Tries))]
    public Lane<Fraction> RejectShare { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Share of tries that came too late or never.</summary>
    [Bounds(0, 1)] [MeanOver(nameof(Tries))]
    public Lane<Fraction> TimeoutShare { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Expected time of a critical request, with the tries that fail before one succeeds; at most a
    /// day.</summary>
    [Bounds(0, DelayMost)] [MeanOver(nameof(CriticalTries))]
    public Lane<Second> Delay { get; } = Lane.Output<Second>(0, Over.Mean);

    /// <summary>1 while a listed server works and the chain is up.</summary>
    [Bounds(0, 1)] [Called("share of time open")]
    public Lane<Fraction> IsUp { get; } = Lane.Output<Fraction>(1, Over.Mean);

    /// <summary>Share of tries answered in time.</summary>
    [Bounds(0, 1)] [MeanOver(nameof(Tries))]
    public Lane<Fraction> Availability { get; } = Lane.Output<Fraction>(1, Over.Mean);

    /// <summary>Requests sent to the busiest server over the mean of those in use, counted over the window.</summary>
    [Bounds(0)] public Lane<Number> Fairness { get; } = Lane.Output<Number>(1, Over.Mean);

    /// <summary>Deviation of the queue lengths over that of independent queues of the same mean: above 1 they herd.
    /// </summary>
    [Bounds(0)] public Lane<Number> HerdIndex { get; } = Lane.Output<Number>(0, Over.Mean);

    /// <summary>Time from the end of the last shock until failures and tries again are rare.</summary>
    [Bounds(0)] public Lane<Second> RecoveryTime { get; } = Lane.Output<Second>(0, Over.Max);

    /// <summary>Tries that one more try brings because it makes others late.</summary>
    [Bounds(0)] public Lane<Number> RetryGain { get; } = Lane.Output<Number>(0, Over.Max);

    /// <summary>1 while, ten minutes after the last shock, tries are still a tenth more than fresh requests.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Metastable { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Time to work off what waits and will be tried again, at the present load; at most a day.</summary>
    [Bounds(0, DelayMost)] public Lane<Second> DrainTime { get; } = Lane.Output<Second>(0, Over.Max);

    /// <summary>Requests of the tick served by a compromised server.</summary>
    [Bounds(0)] public Lane<Count> Tainted { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>Mean move of the price while a critical request is under way: what a stale quote loses.</summary>
    [Bounds(0)] [MeanOver(nameof(CriticalTries))]
    public Lane<Fraction> StaleLoss { get; } = Lane.Output<Fraction>(0, Over.Mean);

    protected override void Start(in Tick tick, int i)
    {
        Utilisation[i] = Math.Min(_p.Traffic.BaseLoad / (_p.Fleet.Servers * _p.Serving.ServiceRate), 1);
        ServerFleet.Start(i, Utilisation[i]);
        Arrivals[i] = _p.Traffic.BaseLoad;
        P50[i] = P99[i] = CriticalP99[i] = CriticalP99Max[i] = CriticalDelay[i] = Delay[i] =
            Math.Min(1 / _p.Serving.ServiceRate + _p.Dispatch.LocalTrip, DelayMost);
    }

    protected override void Begin(in Tick tick)
    {
        var services = RequestQueues.ServicesOf(tick);
        _isExact = ServerFleet.Size <= 1 && _p.Resolution switch
        {
            Detail.Exact => services <= ServicesPerStep * StepsMost,
            Detail.Auto => services <= 128,
            _ => false,
        };
        double delay = _p.Dispatch.ReportDelay;
        var reports = delay > 0 && _p.Dispatch.Policy is Dispatch.PowerOfD or Dispatch.LeastOutstanding
            ? tick.Seconds / Math.Max(delay, tick.Seconds / StepsMost) : 1;
        var limits = _p.Retry.Retries > 0 ? StepsPerTimeout * tick.Seconds / _p.Retry.Timeout : 1;
        var finest = Math.Max(Math.Max(services / ServicesPerStep, reports), limits);
        RequestQueues.Begin(tick, _isExact ? (int)Math.Clamp(Math.Ceiling(finest - 1e-9), 1, StepsMost) : 1);
        ServerFleet.Begin(tick);
        Traffic.Begin(tick);
    }

    protected override void Step(in Tick tick, int i)
    {
        var flow = new ServiceFlow { Rate = Traffic.Next(tick, i, BurstDraw), Utilisation = Utilisation[i] };
        Fail(tick, i, ref flow);
        ServerFleet.Scale(tick, i, Utilisation[i]);
        var isUp = ChainIsUp[i] > 0.5;
        if (_isExact)
        {
            Waiting[i] = RequestQueues.Follow(tick, i, isUp, ref flow);
        }
        else
        {
            QueueShares.Relax(tick, i, isUp.AsOne(), ref Waiting[i], ref flow);
        }

        Count(tick, i, flow);
        Time(i, flow);
        Recover(tick, i, isUp, flow);
        IsUp[i] = ((flow.Capacity > 0) & isUp).AsOne();
    }

    /// <summary>Servers fail and are repaired, and health checks notice. What is in flight at a server that goes is
    /// lost; as shares, the failing racks take their part of all that waits with them.</summary>
    private void Fail(in Tick tick, int i, ref ServiceFlow flow)
    {
        Vec lost = 0, failures = 0;
        for (var row = 0; row < ServerFleet.Speeds.Length; row++)
        {
            var goes = ServerFleet.Change(tick, i, row, out var repaired);
            failures += goes.AsOne();
            var found = ServerFleet.Notice(tick, i, row);
            if ((goes | repaired | found).Any)
            {
                lost += RequestQueues.Empty(i, row, goes, repaired, found);
            }
        }

        if (!_isExact && (failures > 0).Any)
        {
            var before = Vec.Max(ServerFleet.Working(i, tick.Seconds, out _, out _) + failures, 1);
            lost = Waiting[i] * Vec.Min(failures / before, 1);
            Waiting[i] -= lost;
        }

        flow.Lost = flow.Failed = lost;
        if (_p.Retry.RetriesInFlight)
        {
            RetryQueue.Add(i, 0, lost, _isExact ? RequestQueues.SlotOf(tick) : null);
        }
    }

    private void Count(in Tick tick, int i, in ServiceFlow flow)
    {
        (Tries[i], Served[i], Rejected[i], LostInFlight[i]) = (flow.Tries, flow.Served, flow.Rejected, flow.Lost);
        (Capacity[i], Answers[i]) = (flow.Capacity, Vec.Max(flow.Tries - flow.Rejected - flow.Lost, 0));
        (Retries[i], Tainted[i], Utilisation[i]) = (flow.Again, flow.Tainted, flow.Busy);
        (Fairness[i], HerdIndex[i]) = (flow.Fairness, flow.Herd);
        Arrivals[i] = flow.Tries * (1 / tick.Seconds);
        var per = 1 / Vec.Max(flow.Tries, 1e-9);
        RejectShare[i] = Vec.Min(flow.Rejected * per, 1);
        TimeoutShare[i] = Vec.Min(flow.Late * per, 1);
        Availability[i] = 1 - Vec.Min(flow.Failed * per, 1);

        // Where the budget is used up, one more failure brings no further try.
        var gain = RetryQueue.Gain(flow.Rate / Vec.Max(flow.Capacity, 1), TimeoutShare[i]);
        RetryGain[i] = Vec.Where(RetryQueue.Budget[i] >= 1, gain);
    }

    /// <summary>Quantiles of the times of the tick; without requests they stay.</summary>
    private void Time(int i, in ServiceFlow flow)
    {
        var any = flow.Times.Count > 0;
        P50[i] = Vec.Select(any, flow.Times.Quantile(0), P50[i]);
        P99[i] = Vec.Select(any, flow.Times.Hedged(_tail, _hedge), P99[i]);
        any = flow.CriticalTimes.Count > 0;
        CriticalP99[i] = CriticalP99Max[i] = Vec.Select(any, flow.CriticalTimes.Hedged(_tail, _hedge), CriticalP99[i]);
        CriticalDelay[i] = Vec.Select(any, Vec.Min(flow.CriticalTimes.Mean, DelayMost), CriticalDelay[i]);
        CriticalTries[i] = flow.CriticalTries;
        CriticalAnswers[i] = Vec.Max(flow.CriticalTries - flow.CriticalUnanswered, 0);
        var tries = Vec.Max(flow.CriticalTries, 1e-9);
        var asked = flow.CriticalTries > 0;
        CriticalRejectShare[i] =
            Vec.Select(asked, Vec.Clamp(flow.CriticalUnanswered / tries, 0, 1), CriticalRejectShare[i]);

        // Each failed try costs its timeout and its pause before the next.
        var fails = Vec.Clamp(flow.CriticalFailed / tries, 0, 1 - 1e-5);
        var failing = fails / (1 - fails) * RetryQueue.PauseOf(0);
        Delay[i] = Vec.Select(asked, Vec.Min(CriticalDelay[i] + failing, DelayMost), Delay[i]);
        StaleLoss[i] = StaleQuote.MeanMove(Vec.Max(Traffic.MarketVolatility[i], 0), Delay[i]);
    }

    /// <summary>Recovery after the last shock, and retries that keep themselves up.</summary>
    private void Recover(in Tick tick, int i, Mask isUp, in ServiceFlow flow)
    {
        ref Vec since = ref Since[0, i], isWell = ref Since[1, i];
        var struck = (Traffic.LoadMultiple[i] > 1.0 + 1e-9) | (ServerFleet.ServersDown[i] > 0) | (ChainIsUp[i] < 0.5);
        var began = struck | (since >= 0);
        var hasRetries = flow.Again > flow.Fresh * RetryShareMost;
        since = Vec.Where(!struck, Vec.Select(began, since + tick.Seconds, since));
        isWell = Vec.Where(!struck, isWell);
        RecoveryTime[i] = Vec.Select(began & (isWell < 0.5), since, Vec.Where(began, RecoveryTime[i]));
        isWell = Vec.Select(began & !struck & !hasRetries & (Availability[i] >= 1 - RareShare), 1, isWell);
        Metastable[i] = (began & (since >= TriggerSeconds) & hasRetries).AsOne();
        var backlog = RetryQueue.Backlog(i, Waiting[i]);
        var slack = Vec.Where(isUp, flow.Capacity * _p.Serving.Rate) - flow.Rate;
        DrainTime[i] = Vec.Where(backlog > 0,
            Vec.Select(slack > 0, Vec.Min(backlog / Vec.Max(slack, 1e-9), DelayMost), DelayMost));
    }
}
