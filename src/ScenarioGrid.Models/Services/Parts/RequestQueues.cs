using ScenarioGrid.Models.Formulas.Queueing;

namespace ScenarioGrid.Models.Services.Parts;

/// <summary>A request-by-request simulation of server queues.</summary>
/// <remarks>
/// <para>
/// A tick is divided into equal steps, and an attempt is a new request or a retry.
/// In each step, a Poisson number of attempts and a Poisson number of service phases occur in random order, which
/// simulates the underlying Markov chain exactly. A phase is an exponentially distributed part of a service. A service
/// consists of one of two possible numbers of phases, which can match any coefficient of variation. The latency of an
/// accepted request with n requests ahead of it has a gamma distribution with mean (n + 1) / service rate.
/// </para>
/// <para>
/// Attempts that arrive together tend to time out together, because the same slow services delay them all. Ignoring
/// this correlation would make retry storms many times too rare. The services of the next timeout period are therefore
/// drawn in advance, in time slots of one or more steps, and they determine which attempts time out.
/// </para>
/// </remarks>
public sealed class RequestQueues(
    ServingParameters p, RetryParameters r, ServerFleet fleet, LoadBalancer dispatcher, AdmissionGate gate,
    RetryQueue retries) : Part
{
    private const int StepDraw = 1000;
    private const int StepDraws = 16;
    private const int SplitDraw = 12;
    private const int FirstSlotDraw = 3000;
    private const int EventDraw = 10_000;
    private const int EventDraws = 12;
    private const int MaxEvents = 32_768;

    /// <summary>
    /// Cap on the attempts simulated in a step, as a multiple of its service phases. Further attempts would find every
    /// queue full, and are rejected directly.
    /// </summary>
    private const double MaxAttemptsPerService = 4;

    /// <summary>Upper bound on the normal quantile of a 32-bit uniform variate, whose maximum is 1 - 2^-33.</summary>
    private const double MaxNormalQuantile = 7;

    private readonly PhaseService _service = new(p.ServiceVariability);
    private readonly double[] _relativeSpeeds = [.. fleet.Speeds.Select(speed => speed / (1 + fleet.Spread))];
    private readonly bool _hasEqualSpeeds = fleet.Spread == 0;
    private readonly double _rate = p.EffectiveRate;
    private readonly double _priorityShare = p.PriorityShare;
    private readonly double _exemptShare = p.ExemptShare;
    private readonly double _speedStep = 2 * fleet.Spread / Math.Max(fleet.Speeds.Length - 1, 1);
    private readonly int _rows = fleet.Speeds.Length;
    private readonly Lane<Count> _jobs = dispatcher.Jobs;
    private readonly Lane<Number> _status = fleet.Status;
    private QueueTiming _timing;

    /// <summary>True if no services have been drawn in advance for steps of the current length.</summary>
    private bool _isRestarted;

    private double _predrawnShare;
    private double _phasesPerStep;
    private double _windowDecay;

    /// <summary>Number of priority requests that wait at each server, without the request in service.</summary>
    public Lane<Count> Urgent { get; } = Lane.State<Count>(0, fleet.Speeds.Length);

    /// <summary>Number of phases left for the request in service at each server.</summary>
    public Lane<Number> Phases { get; } = Lane.State<Number>(0, fleet.Speeds.Length);

    /// <summary>Number of service phases drawn in advance for each time slot of the next timeout period.</summary>
    public Lane<Count> UpcomingPhases { get; } = Lane.State<Count>(0, RetryQueue.MaxSlots + 1);

    /// <summary>Central queue. The rows hold the number of all requests and the number of priority requests.</summary>
    public Lane<Count> CentralQueue { get; } = Lane.State<Count>(0, 2);

    /// <summary>Number of requests sent to each server during the moving window.</summary>
    public Lane<Count> Sent { get; } = Lane.State<Count>(0, fleet.Speeds.Length);

    /// <summary>
    /// Returns the expected number of service phases that a server of mean speed completes in the given time.
    /// </summary>
    public double ServicePhases(double seconds) => _rate * _service.MeanPhases * seconds;

    /// <summary>Sets the steps and time slots of the tick.</summary>
    public void Begin(in Tick tick, QueueTiming timing)
    {
        _timing = timing;
        _isRestarted = tick.IsFirst || tick.Seconds != tick.PreviousSeconds;
        _predrawnShare = Math.Min(r.Timeout / (timing.Slots * timing.SlotSeconds), 1);
        _phasesPerStep = _rows * (_rate * _service.MeanPhases * (1 + fleet.Spread)) * timing.StepSeconds;
        _windowDecay = gate.DecayFactor(tick.Seconds);
        gate.Begin(timing.StepSeconds);
        dispatcher.Begin(timing.StepSeconds);
    }

    /// <summary>Row of the time slot in which the tick starts.</summary>
    public int FirstSlot => _timing.GetSlot(_timing.FirstStep, 0);

    /// <summary>
    /// Takes over the waiting requests from the mean-field model, and spreads them evenly over the working servers.
    /// </summary>
    /// <returns>The fraction of a request that is left over.</returns>
    public Vec Load(int i, Vec waiting)
    {
        Vec servers = 0;
        for (var row = 0; row < _rows; row++)
        {
            servers += (fleet.IsInRotation(i, row) & (_status[row, i] <= 0)).ToIndicator();
        }

        for (var row = 0; row < _rows; row++)
        {
            var works = fleet.IsInRotation(i, row) & (_status[row, i] <= 0);
            var jobs = Vec.Where(works, Vec.Floor(waiting / Vec.Max(servers, 1)));
            _jobs[row, i] = jobs;
            Urgent[row, i] = 0;
            Phases[row, i] = Vec.Where(jobs > 0, _service.MinPhases);
            waiting -= jobs;
            servers -= works.ToIndicator();
        }

        CentralQueue[0, i] = 0;
        CentralQueue[1, i] = 0;
        return waiting;
    }

    /// <summary>
    /// Clears the queue of a server that fails or is repaired. Requests at a failed server hang until the failure is
    /// detected.
    /// </summary>
    /// <returns>Number of requests that were in flight, on the paths where the server fails.</returns>
    public Vec ClearServer(int i, int row, Mask fails, Mask repaired, Mask detected)
    {
        var jobs = _jobs[row, i];
        _jobs[row, i] = Vec.Where(!(repaired | detected), jobs);
        Urgent[row, i] = Vec.Where(!(fails | repaired), Urgent[row, i]);
        Phases[row, i] = Vec.Where(!(fails | repaired), Phases[row, i]);
        return Vec.Where(fails, jobs);
    }

    /// <summary>Advances the queues by one tick.</summary>
    /// <returns>Number of requests that are queued or in service at the end of the tick.</returns>
    public Vec Simulate(in Tick tick, int i, Mask isUp, ref ServiceFlow flow)
    {
        Span<Vec> ranks = stackalloc Vec[_rows];
        Span<Vec> remaining = stackalloc Vec[2 + (int)r.Retries];
        var count = RankServers(i, ranks, ref flow);
        Vec waiting = 0;
        for (var step = 0; step < _timing.Steps; step++)
        {
            var state = new StepState { Now = _timing.FirstStep + step, Count = count };
            state.Slot = _timing.GetSlot(state.Now, 0);
            var attempts = DrawEvents(tick, i, step, isUp, remaining, ref state, ref flow);
            dispatcher.RefreshLoadReport(i);
            state.Admit = gate.Admit(i, attempts, out state.AdmitCritical);
            var admittedBefore = flow.Admitted;
            var tokensBefore = flow.Tokens;
            var failedBefore = flow.Failed;
            var total = attempts + remaining[0];
            for (var number = 0; number < MaxEvents && (total > 0.5).Any; number++)
            {
                var draw = (step * MaxEvents + number) * EventDraws + EventDraw;
                ProcessEvent(tick, i, draw, ranks, remaining, ref total, state, ref flow);
            }

            gate.RecordOutcome(
                i, attempts, flow.Admitted - admittedBefore, flow.Tokens - tokensBefore, flow.Failed - failedBefore);
            waiting = RecordStatistics(i, ranks, count, isUp, ref flow);
        }

        return waiting;
    }

    /// <summary>Values that all attempts of a step share.</summary>
    private struct StepState
    {
        /// <summary>Number of the step, counted from the start of the scenario.</summary>
        public double Now;

        /// <summary>Row of the step's time slot.</summary>
        public int Slot;

        /// <summary>Number of servers in rotation.</summary>
        public Vec Count;

        /// <summary>Probability that an ordinary attempt is admitted.</summary>
        public Vec Admit;

        /// <summary>Probability that a critical attempt is admitted.</summary>
        public Vec AdmitCritical;

        /// <summary>Services drawn for the next timeout period, as a multiple of their expected number.</summary>
        public Vec Pace;
    }

    /// <summary>
    /// Numbers the servers in rotation from 0, marks the others with -1 and sums the working capacity. Returns the
    /// number of servers in rotation.
    /// </summary>
    private Vec RankServers(int i, Span<Vec> ranks, ref ServiceFlow flow)
    {
        Vec count = 0;
        for (var row = 0; row < ranks.Length; row++)
        {
            var isUsable = fleet.IsInRotation(i, row);
            ranks[row] = Vec.Select(isUsable, count, -1.0);
            count += isUsable.ToIndicator();
            flow.Capacity += Vec.Where(isUsable & (_status[row, i] <= 0), fleet.Speeds[row] * fleet.RackSize);
            Sent[row, i] *= _windowDecay;
        }

        return count;
    }

    /// <summary>
    /// Draws the numbers of events in a step into <paramref name="pending"/>: service phases at index 0, new requests
    /// at index 1, and each generation of retries after that.
    /// </summary>
    /// <returns>Total number of attempts to simulate.</returns>
    private Vec DrawEvents(
        in Tick tick, int i, int step, Mask isUp, Span<Vec> pending, ref StepState state, ref ServiceFlow flow)
    {
        var draw = StepDraw + step * StepDraws;
        pending[0] = Vec.Where(isUp, DrawServicePhases(tick, i, draw, ref state));
        var maxAttempts = new Vec(Math.Ceiling(MaxAttemptsPerService * _phasesPerStep) + 32);
        var newRequests = Counts.Poisson(flow.Rate * _timing.StepSeconds, tick.Uniform(draw + 1, i));
        retries.AccrueBudget(i, newRequests, flow.Rate);
        pending[1] = Vec.Min(newRequests, maxAttempts);
        var surplus = newRequests - pending[1];
        var critical = p.CriticalShare * surplus;
        flow.NewRequests += newRequests;
        flow.Attempts += surplus;
        flow.Rejected += surplus;
        flow.Failed += surplus;
        flow.CriticalAttempts += critical;
        flow.CriticalUnanswered += critical;
        flow.CriticalFailed += critical;
        retries.Add(i, 0, surplus, state.Slot);
        var maxRetried = maxAttempts - pending[1];
        var retried = retries.TakeDue(tick, i, draw + 2, _timing.StepSeconds, maxRetried, isExact: true, pending[2..]);
        flow.Retries += retried;
        return pending[1] + retried;
    }

    /// <summary>
    /// Returns this step's share of the service phases drawn for its time slot, and updates the relative pace of the
    /// upcoming services.
    /// </summary>
    private Vec DrawServicePhases(in Tick tick, int i, int draw, ref StepState state)
    {
        var now = state.Now;
        var stepsDone = now - Math.Floor(now / _timing.SlotSteps) * _timing.SlotSteps;
        var expected = _phasesPerStep * _timing.SlotSteps;
        for (var slot = 0; _isRestarted && now == _timing.FirstStep && slot <= _timing.Slots; slot++)
        {
            var mean = slot == 0 ? expected - _phasesPerStep * stepsDone : expected;
            UpcomingPhases[_timing.GetSlot(now, slot), i] = Counts.Poisson(mean, tick.Uniform(FirstSlotDraw + slot, i));
        }

        ref var newestSlot = ref UpcomingPhases[_timing.GetSlot(now, _timing.Slots), i];
        if (stepsDone <= 0)
        {
            newestSlot = Counts.Poisson(expected, tick.Uniform(draw, i));
            retries.StartBackoff(i, _timing.GetSlot(now, 1));
        }

        var window = newestSlot * (stepsDone / _timing.SlotSteps);
        for (var slot = 0; slot < _timing.Slots; slot++)
        {
            window += UpcomingPhases[_timing.GetSlot(now, slot), i];
        }

        // An attempt times out if more requests are ahead of it than are served. The 0.5 is a continuity correction.
        state.Pace = (window + 0.5) * (1 / (expected * _timing.Slots));
        ref var current = ref UpcomingPhases[state.Slot, i];
        var stepsLeft = _timing.SlotSteps - stepsDone;
        var served = stepsLeft > 1
            ? Counts.Binomial(current, 1 / stepsLeft, tick.Uniform(draw + SplitDraw, i))
            : current;
        current -= served;
        return served;
    }

    /// <summary>Processes one event on each path, chosen uniformly from the events left in the step.</summary>
    private void ProcessEvent(
        in Tick tick, int i, int draw, ReadOnlySpan<Vec> ranks, Span<Vec> pending, ref Vec total, in StepState state,
        ref ServiceFlow flow)
    {
        var words = tick.Words(draw, i);
        var active = total > 0.5;
        var pick = words.Coarse0 * total;
        var serves = active & (pick < pending[0]);
        var position = pick / Vec.Max(pending[0], 1) * _rows;
        Vec retryNumber = -1.0;
        var below = pending[0];
        pending[0] -= serves.ToIndicator();
        total -= active.ToIndicator();
        for (var k = 1; k < pending.Length; k++)
        {
            var hit = active & (pick >= below) & (pick < below + pending[k]);
            below += pending[k];
            retryNumber = Vec.Select(hit, k - 1, retryNumber);
            pending[k] -= hit.ToIndicator();
        }

        var phases = Vec.Select(words.Coarse3 < _service.MaxPhasesProbability, _service.MaxPhases, _service.MinPhases);
        if (serves.Any)
        {
            CompletePhase(i, serves, position, phases, ref flow);
        }

        var arrives = active & (retryNumber >= 0);
        if (arrives.Any)
        {
            ProcessArrival(tick, i, draw, ranks, arrives, retryNumber, phases, words, state, ref flow);
        }
    }

    /// <summary>
    /// Completes one service phase at the server that the position selects. Slower servers skip a proportional share of
    /// these events (thinning).
    /// </summary>
    private void CompletePhase(int i, Mask serves, Vec position, Vec phases, ref ServiceFlow flow)
    {
        var target = Vec.Floor(position);
        var server = _jobs.Choose(target, i);
        var jobs = _jobs.Gather(server);
        var isServing = serves & (target < _rows) & (jobs > 0) & (_status.Gather(server) <= 0);
        var hit = _hasEqualSpeeds ? isServing : isServing & (position - target < server.LookUp(_relativeSpeeds));
        var phasesLeft = Phases.Gather(server) - hit.ToIndicator();
        var done = hit & (phasesLeft < 0.5);
        var refills = done & (CentralQueue[i] > 0);
        jobs -= (done & !refills).ToIndicator();
        _jobs.Scatter(server, jobs);
        Phases.Scatter(server, Vec.Select(done, Vec.Where(jobs > 0, phases), phasesLeft));
        if (_priorityShare > 0)
        {
            var urgent = Urgent.Gather(server);
            Urgent.Scatter(server, urgent - (done & (urgent > 0)).ToIndicator());
        }

        var refilled = refills.ToIndicator();
        CentralQueue[0, i] -= refilled;
        CentralQueue[1, i] -= Vec.Min(CentralQueue[1, i], refilled);
        flow.Served += done.ToIndicator();
        flow.Compromised += Vec.Where(done, fleet.IsCompromised.Gather(server));
    }

    /// <summary>
    /// Processes one attempt through admission, load balancing and queueing, and computes its latency.
    /// </summary>
    private void ProcessArrival(
        in Tick tick, int i, int draw, ReadOnlySpan<Vec> ranks, Mask arrives, Vec retryNumber, Vec phases,
        in RandomWords words, in StepState state, ref ServiceFlow flow)
    {
        var draws = tick.Words(draw + 1, i);
        var isCritical = words.Coarse2 < p.CriticalShare;
        var isUrgent = words.Coarse2 < _priorityShare;
        var admitted = arrives & (words.Coarse1 < Vec.Select(isCritical, state.AdmitCritical, state.Admit));
        var origin = dispatcher.SampleOrigin(draws.Coarse2);
        var target = dispatcher.SelectServer(tick, i, draw + 2, ranks, state.Count, admitted, draws.Coarse0, origin);

        // Under the central-queue policy, an attempt that finds no idle server joins that queue unless it is full.
        var hasQueueSpace = CentralQueue[0, i] < state.Count * (p.QueueLimit - 1);
        var inQueue = admitted & (target < 0) & (state.Count > 0) & hasQueueSpace;
        var joined = Enqueue(i, admitted, target, isUrgent, phases, out var lost, out var ahead);
        var latency = ComputeLatency(
            i, target, ahead, isUrgent, inQueue, state.Count, flow.Utilisation, out var variance);
        latency = Vec.Max(latency, flow.HaltAge);
        var trip = dispatcher.RoundTripTime(target, origin, inQueue);
        var accepted = joined | inQueue;
        var late = IsLate(state.Pace, latency, variance, trip, accepted, inQueue, draws.Coarse1);
        var rejected = arrives & !(accepted | lost);
        var failed = rejected | lost | late;
        flow.Attempts += arrives.ToIndicator();
        flow.Admitted += admitted.ToIndicator();
        flow.Tokens += (admitted & (words.Coarse2 >= _exemptShare)).ToIndicator();
        flow.Rejected += rejected.ToIndicator();
        flow.Lost += lost.ToIndicator();
        flow.Late += (late | lost).ToIndicator();
        flow.Failed += failed.ToIndicator();
        flow.CriticalAttempts += (arrives & isCritical).ToIndicator();
        flow.CriticalUnanswered += ((rejected | lost) & isCritical).ToIndicator();
        flow.CriticalFailed += (failed & isCritical).ToIndicator();
        flow.Latency.Add(accepted, latency + trip, variance);
        flow.CriticalLatency.Add(accepted & isCritical, latency + trip, variance);
        for (var k = 0; k < r.Retries && failed.Any; k++)
        {
            retries.Add(i, k, (failed & Vec.Equal(retryNumber, k)).ToIndicator(), state.Slot);
        }
    }

    /// <summary>
    /// Adds attempts to the queues of their target servers, and counts the requests ahead of them. Attempts that are
    /// sent to a failed server hang.
    /// </summary>
    private Mask Enqueue(int i, Mask admitted, Vec target, Mask isUrgent, Vec phases, out Mask lost, out Vec ahead)
    {
        var server = _jobs.Choose(target, i);
        var jobs = _jobs.Gather(server);
        var hit = admitted & (target >= 0);
        lost = hit & (_status.Gather(server) > 0);
        var joined = hit & !lost & (jobs < p.QueueLimit);
        var isBusy = jobs > 0;
        ahead = Vec.Where(hit, jobs);
        if (_priorityShare > 0)
        {
            // A priority request overtakes those that wait, but not the one in service.
            var urgent = Urgent.Gather(server);
            ahead = Vec.Select(hit & isUrgent, urgent + isBusy.ToIndicator(), ahead);
            Urgent.Scatter(server, urgent + (joined & isUrgent & isBusy).ToIndicator());
        }

        Phases.Scatter(server, Vec.Select(joined & !isBusy, phases, Phases.Gather(server)));
        _jobs.Scatter(server, jobs + (joined | lost).ToIndicator());
        Sent.Scatter(server, Sent.Gather(server) + hit.ToIndicator());
        return joined;
    }

    /// <summary>
    /// Returns the mean latency of an attempt and computes its variance. Each request ahead takes one service time, and
    /// the one in service takes its residual time. An attempt that waits in the central queue is also added to that
    /// queue here.
    /// </summary>
    private Vec ComputeLatency(
        int i, Vec target, Vec ahead, Mask isUrgent, Mask inQueue, Vec count, Vec busy, out Vec variance)
    {
        double variability = p.ServiceVariability;
        var speed = Vec.Select(inQueue, 1, Vec.Max(fleet.Speeds[0] + _speedStep * target, 0.1));
        var service = 1 / (_rate * speed);
        var residual = Vec.Where(ahead > 0, (variability - 1) / 2);

        // Priority requests that arrive later go first, which slows the other requests down.
        var slowdown = Vec.Select(isUrgent, 1, 1 / (1 - _priorityShare * Vec.Min(busy, 0.9)));
        var wait = Vec.Max(ahead + residual, 0) * service * slowdown;
        variance = (ahead * slowdown * slowdown + 1) * variability * service * service;
        if (inQueue.Any)
        {
            CentralQueue[0, i] += inQueue.ToIndicator();
            CentralQueue[1, i] += (inQueue & isUrgent).ToIndicator();
            var departureInterval = 1 / (_rate * Vec.Max(count, 1));
            var place = Vec.Select(isUrgent, CentralQueue[1, i], CentralQueue[0, i]);
            wait = Vec.Select(inQueue, place * departureInterval * slowdown * ((1 + variability) / 2), wait);
            var queueVariance = (place * departureInterval * departureInterval + service * service) * variability;
            variance = Vec.Select(inQueue, queueVariance, variance);
        }

        return wait + service;
    }

    /// <summary>
    /// Returns the accepted attempts whose randomly drawn latency exceeds the timeout. The exact quantile is skipped
    /// if a cheap upper bound is within the timeout.
    /// </summary>
    private Mask IsLate(Vec pace, Vec latency, Vec variance, Vec trip, Mask accepted, Mask inQueue, Vec u)
    {
        // The services drawn in advance cover all servers, so they explain only a share of one server's variance.
        var explainedShare = _predrawnShare / (_service.MeanPhases * p.ServiceVariability);
        var mean = latency / pace;
        var unexplained = variance * (1 - explainedShare * Vec.Select(inQueue, 1, 1.0 / _rows));
        var mayBeLate = accepted & (GammaTime.Quantile(mean, unexplained, BoundNormalQuantile(u)) + trip > r.Timeout);
        return mayBeLate.None
            ? mayBeLate
            : accepted & (GammaTime.Quantile(mean, unexplained, Gaussian.Inverse(u)) + trip > r.Timeout);
    }

    /// <summary>Returns an upper bound on the normal quantile, which is 1.28 at 90 % and 2.33 at 99 %.</summary>
    private static Vec BoundNormalQuantile(Vec u) =>
        Vec.Select(u < 0.9, 1.3, Vec.Select(u < 0.99, 2.4, MaxNormalQuantile));

    /// <summary>
    /// Records the imbalance of queue lengths and of requests sent, and the share of capacity that is busy.
    /// </summary>
    /// <returns>Number of requests that are queued or in service.</returns>
    private Vec RecordStatistics(int i, ReadOnlySpan<Vec> ranks, Vec count, Mask isUp, ref ServiceFlow flow)
    {
        Vec sum = 0;
        Vec squares = 0;
        Vec busy = 0;
        Vec totalSent = 0;
        Vec maxSent = 0;
        var waiting = CentralQueue[0, i];
        for (var row = 0; row < ranks.Length; row++)
        {
            var jobs = Vec.Where(ranks[row] >= 0, _jobs[row, i]);
            sum += jobs;
            squares += jobs * jobs;
            var works = _status[row, i] <= 0;
            busy += Vec.Where((jobs > 0) & works, fleet.Speeds[row]);
            waiting += Vec.Where(works, _jobs[row, i]);
            var sent = Vec.Where(ranks[row] >= 0, Sent[row, i]);
            totalSent = totalSent + sent;
            maxSent = Vec.Max(maxSent, sent);
        }

        var servers = Vec.Max(count, 1);
        flow.HerdIndex += ServiceFlow.ComputeHerdIndex(sum / servers, squares / servers) * (1.0 / _timing.Steps);
        flow.Busy += Vec.Where(isUp, Vec.Min(busy / Vec.Max(flow.Capacity, 1e-9), 1)) * (1.0 / _timing.Steps);
        flow.LoadImbalance = Vec.Select(totalSent > 0, maxSent * count / Vec.Max(totalSent, 1), 1);
        return waiting;
    }
}
