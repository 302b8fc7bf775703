using ScenarioGrid.Models.Formulas.Queueing;

namespace ScenarioGrid.Models.Parts.Services;

/// <summary>Queues followed request by request.</summary>
/// <remarks>
/// <para>In each step, tries and phases of service, both Poisson, come in random order, which is the Markov chain
/// itself. A service takes one of two numbers of phases, which gives any variation. The time of an accepted request
/// with n before it is gamma with mean (n + 1)/mu.</para>
/// <para>Tries that come together are late together, because the same slow services delay them all; without that
/// retries storm many times too seldom. So the services of the coming time limit are drawn ahead, in slots of one or
/// more steps, and tries are judged by them.</para>
/// </remarks>
public sealed class RequestQueues(
    ServingParameters p, RetryParameters r, ServerFleet fleet, Dispatcher dispatcher, AdmissionGate gate,
    RetryQueue retries) : Part
{
    private const int StepDraw = 1000, StepDraws = 16, SplitDraw = 12, FirstSlotDraw = 3000;
    private const int EventDraw = 10_000, EventDraws = 12, EventsMost = 32_768;

    /// <summary>Tries beyond this many times the services of a step find every line full anyway.</summary>
    private const double TriesPerService = 4;

    /// <summary>Above the normal quantile of every coarse uniform, which are at most 1 - 2^-33.</summary>
    private const double Slowest = 7;

    private readonly PhaseService _service = new(p.ServiceVariability);
    private readonly double[] _paces = [.. fleet.Speeds.Select(speed => speed / (1 + fleet.Spread))];
    private readonly double _rate = p.Rate, _urgent = p.UrgentShare, _exempt = p.ExemptShare;
    private readonly double _speedStep = 2 * fleet.Spread / Math.Max(fleet.Speeds.Length - 1, 1);
    private readonly int _rows = fleet.Speeds.Length;
    private readonly Lane<Count> _jobs = dispatcher.Jobs;
    private readonly Lane<Number> _down = fleet.Down;
    private int _steps, _slots;
    private double _seconds, _slotSteps, _known, _phases, _remembered;

    /// <summary>Requests at each server that go first.</summary>
    public Lane<Count> Urgent { get; } = Lane.State<Count>(0, fleet.Speeds.Length);

    /// <summary>Phases left of the request in service.</summary>
    public Lane<Number> Phases { get; } = Lane.State<Number>(0, fleet.Speeds.Length);

    /// <summary>Phases of service that the coming slots of the time limit bring.</summary>
    public Lane<Count> Coming { get; } = Lane.State<Count>(0, RetryQueue.SlotsMost + 1);

    /// <summary>Requests in the one line of all servers, and those of them that go first.</summary>
    public Lane<Count> Line { get; } = Lane.State<Count>(0, 2);

    /// <summary>Requests sent to each server over the window.</summary>
    public Lane<Count> Sent { get; } = Lane.State<Count>(0, fleet.Speeds.Length);

    /// <summary>Phases of service that the fastest server can do in a tick.</summary>
    public double ServicesOf(in Tick tick) => _rate * _service.Mean * tick.Seconds;

    /// <summary>Cuts the tick into steps, and the time limit of clients into slots of steps.</summary>
    public void Begin(in Tick tick, int steps)
    {
        (_steps, _seconds) = (steps, tick.Seconds / steps);
        _slotSteps = Math.Max(Math.Ceiling(r.Timeout / _seconds / RetryQueue.SlotsMost - 1e-9), 1);
        _slots = (int)Math.Clamp(Math.Round(r.Timeout / _seconds / _slotSteps), 1, RetryQueue.SlotsMost);
        _known = Math.Min(r.Timeout / (_slots * _slotSteps * _seconds), 1);
        _phases = _rows * (_rate * _service.Mean * (1 + fleet.Spread)) * _seconds;
        _remembered = gate.Remembered(tick.Seconds);
        gate.Begin(_seconds);
        dispatcher.Begin(_seconds);
    }

    /// <summary>Row of the slot in which a tick begins.</summary>
    public int SlotOf(in Tick tick) => SlotOf((double)tick.Index * _steps, 0);

    /// <summary>Row of the slot so many after that of a step.</summary>
    private int SlotOf(double step, int after) => (int)((Math.Floor(step / _slotSteps) + after) % (_slots + 1));

    /// <summary>Empties a server that goes or is repaired; what hangs there ends when it is found down.</summary>
    /// <returns>What was in flight where it goes.</returns>
    public Vec Empty(int i, int row, Mask goes, Mask repaired, Mask found)
    {
        var jobs = _jobs[row, i];
        _jobs[row, i] = Vec.Where(!(repaired | found), jobs);
        Urgent[row, i] = Vec.Where(!(goes | repaired), Urgent[row, i]);
        Phases[row, i] = Vec.Where(!(goes | repaired), Phases[row, i]);
        return Vec.Where(goes, jobs);
    }

    /// <summary>Makes a tick.</summary>
    /// <returns>Requests that wait or are served at its end.</returns>
    public Vec Follow(in Tick tick, int i, Mask isUp, ref ServiceFlow flow)
    {
        Span<Vec> ranks = stackalloc Vec[_rows], left = stackalloc Vec[2 + (int)r.Retries];
        Vec count = Rank(i, ranks, ref flow), waiting = 0;
        for (var step = 0; step < _steps; step++)
        {
            var state = new Step { Now = (double)tick.Index * _steps + step, Count = count };
            state.Slot = SlotOf(state.Now, 0);
            var tries = Draw(tick, i, step, isUp, left, ref state, ref flow);
            dispatcher.Report(i);
            state.Admit = gate.Admit(i, tries, out state.AdmitCritical);
            var (passed, tokens, failed) = (flow.Passed, flow.Tokens, flow.Failed);
            var total = tries + left[0];
            for (var number = 0; number < EventsMost && (total > 0.5).Any; number++)
            {
                var draw = (step * EventsMost + number) * EventDraws + EventDraw;
                Happen(tick, i, draw, ranks, left, ref total, state, ref flow);
            }

            gate.Learn(i, tries, flow.Passed - passed, flow.Tokens - tokens, flow.Failed - failed);
            waiting = Look(i, ranks, count, isUp, ref flow);
        }

        return waiting;
    }

    /// <summary>What is the same for all tries of a step.</summary>
    private struct Step
    {
        public double Now;
        public int Slot;
        public Vec Count, Admit, AdmitCritical, Pace;
    }

    /// <summary>Numbers the servers that get requests from 0, the others are -1; returns how many there are and sums up
    /// their capacity.</summary>
    private Vec Rank(int i, Span<Vec> ranks, ref ServiceFlow flow)
    {
        Vec count = 0;
        for (var row = 0; row < ranks.Length; row++)
        {
            var isUsable = fleet.IsListed(i, row);
            ranks[row] = Vec.Select(isUsable, count, -1.0);
            count += isUsable.AsOne();
            flow.Capacity += Vec.Where(isUsable & (_down[row, i] <= 0), fleet.Speeds[row] * fleet.Size);
            Sent[row, i] *= _remembered;
        }

        return count;
    }

    /// <summary>How many phases of service, fresh tries and further tries a step brings.</summary>
    /// <returns>All tries.</returns>
    private Vec Draw(
        in Tick tick, int i, int step, Mask isUp, Span<Vec> left, ref Step state, ref ServiceFlow flow)
    {
        var draw = StepDraw + step * StepDraws;
        left[0] = Vec.Where(isUp, Serve(tick, i, draw, ref state));
        var room = new Vec(Math.Ceiling(TriesPerService * _phases) + 32);
        var fresh = Counts.Poisson(flow.Rate * _seconds, tick.Uniform(draw + 1, i));
        retries.Earn(i, fresh, flow.Rate);
        left[1] = Vec.Min(fresh, room);
        var surplus = fresh - left[1];
        var critical = p.CriticalShare * surplus;
        flow.Fresh += fresh;
        flow.Tries += surplus;
        flow.Rejected += surplus;
        flow.Failed += surplus;
        flow.CriticalTries += critical;
        flow.CriticalUnanswered += critical;
        flow.CriticalFailed += critical;
        retries.Add(i, 0, surplus, state.Slot);
        var again = retries.Take(tick, i, draw + 2, _seconds, room - left[1], isExact: true, left[2..]);
        flow.Again += again;
        return left[1] + again;
    }

    /// <summary>Services of a step, of those drawn for its slot; and how fast the coming ones are.</summary>
    private Vec Serve(in Tick tick, int i, int draw, ref Step state)
    {
        var now = state.Now;
        var before = now - Math.Floor(now / _slotSteps) * _slotSteps;
        var expected = _phases * _slotSteps;
        for (var slot = 0; now <= 0 && slot < _slots; slot++)
        {
            Coming[slot, i] = Counts.Poisson(expected, tick.Uniform(FirstSlotDraw + slot, i));
        }

        ref var last = ref Coming[SlotOf(now, _slots), i];
        if (before <= 0)
        {
            last = Counts.Poisson(expected, tick.Uniform(draw, i));
            retries.Return(i, SlotOf(now, 1));
        }

        var window = last * (before / _slotSteps);
        for (var slot = 0; slot < _slots; slot++)
        {
            window += Coming[SlotOf(now, slot), i];
        }

        // Late is who stands behind more requests than are served, so half a service lies between late and in time.
        state.Pace = (window + 0.5) * (1 / (expected * _slots));
        ref var current = ref Coming[state.Slot, i];
        var steps = _slotSteps - before;
        var served = steps > 1 ? Counts.Binomial(current, 1 / steps, tick.Uniform(draw + SplitDraw, i)) : current;
        current -= served;
        return served;
    }

    /// <summary>One event of each path: any of those left in the step, each as likely.</summary>
    private void Happen(in Tick tick, int i, int draw, ReadOnlySpan<Vec> ranks, Span<Vec> left, ref Vec total,
        in Step state, ref ServiceFlow flow)
    {
        var words = tick.Words(draw, i);
        var active = total > 0.5;
        var at = words.Coarse0 * total;
        var serves = active & (at < left[0]);
        var position = at / Vec.Max(left[0], 1) * _rows;
        Vec stream = -1.0, below = left[0];
        left[0] -= serves.AsOne();
        total -= active.AsOne();
        for (var k = 1; k < left.Length; k++)
        {
            var hit = active & (at >= below) & (at < below + left[k]);
            below += left[k];
            stream = Vec.Select(hit, k - 1, stream);
            left[k] -= hit.AsOne();
        }

        var phases = Vec.Select(words.Coarse3 < _service.ChanceOfMore, _service.More, _service.Less);
        if (serves.Any)
        {
            Complete(i, serves, position, phases, ref flow);
        }

        var arrives = active & (stream >= 0);
        if (arrives.Any)
        {
            Arrive(tick, i, draw, ranks, arrives, stream, phases, words, state, ref flow);
        }
    }

    /// <summary>One phase of one server, whichever the position points at; slow servers let some pass.</summary>
    private void Complete(int i, Mask serves, Vec position, Vec phases, ref ServiceFlow flow)
    {
        var target = Vec.Floor(position);
        var part = position - target;
        var waits = Line[i] > 0;
        Vec served = 0, refilled = 0, tainted = 0;
        for (int row = 0, at = i; row < _rows; row++, at += _jobs.Vectors)
        {
            Vec jobs = _jobs[at], urgent = Urgent[at];
            var hit = serves & Vec.Equal(target, row) & (part < _paces[row]) & (jobs > 0) & (_down[at] <= 0);
            var rest = Phases[at] - hit.AsOne();
            var done = hit & (rest < 0.5);
            var refills = done & waits;
            jobs -= (done & !refills).AsOne();
            _jobs[at] = jobs;
            Urgent[at] = urgent - (done & (urgent > 0)).AsOne();
            Phases[at] = Vec.Select(done, Vec.Where(jobs > 0, phases), rest);
            served += done.AsOne();
            refilled += refills.AsOne();
            tainted += Vec.Where(done, fleet.Bad[at]);
        }

        Line[0, i] -= refilled;
        Line[1, i] -= Vec.Min(Line[1, i], refilled);
        flow.Served += served;
        flow.Tainted += tainted;
    }

    /// <summary>One try: gate, dispatch, queue, and how long it will take.</summary>
    private void Arrive(in Tick tick, int i, int draw, ReadOnlySpan<Vec> ranks, Mask arrives, Vec stream, Vec phases,
        in Words4 words, in Step state, ref ServiceFlow flow)
    {
        var more = tick.Words(draw + 1, i);
        Mask isCritical = words.Coarse2 < p.CriticalShare, isUrgent = words.Coarse2 < _urgent;
        var admitted = arrives & (words.Coarse1 < Vec.Select(isCritical, state.AdmitCritical, state.Admit));
        var origin = dispatcher.OriginOf(more.Coarse2);
        var target = dispatcher.Choose(tick, i, draw + 2, ranks, state.Count, admitted, more.Coarse0, origin);

        // With one line for all, a try that finds no idle server waits in it while there is room.
        var inLine = admitted & (target < 0) & (state.Count > 0) & (Line[0, i] < state.Count * (p.QueueLimit - 1));
        var joined = Join(i, admitted, target, isUrgent, phases, out var dead, out var ahead);
        var takes = Wait(i, target, ahead, isUrgent, inLine, state.Count, flow.Utilisation, out var variance);
        var trip = dispatcher.TripTo(target, origin, inLine);
        var accepted = joined | inLine;
        var late = IsLate(state.Pace, takes, variance, trip, accepted, inLine, more.Coarse1);
        var rejected = arrives & !(accepted | dead);
        var failed = rejected | dead | late;
        flow.Tries += arrives.AsOne();
        flow.Passed += admitted.AsOne();
        flow.Tokens += (admitted & (words.Coarse2 >= _exempt)).AsOne();
        flow.Rejected += rejected.AsOne();
        flow.Lost += dead.AsOne();
        flow.Late += (late | dead).AsOne();
        flow.Failed += failed.AsOne();
        flow.CriticalTries += (arrives & isCritical).AsOne();
        flow.CriticalUnanswered += ((rejected | dead) & isCritical).AsOne();
        flow.CriticalFailed += (failed & isCritical).AsOne();
        flow.Times.Add(accepted, takes + trip, variance);
        flow.CriticalTimes.Add(accepted & isCritical, takes + trip, variance);
        for (var k = 0; k < r.Retries && failed.Any; k++)
        {
            retries.Add(i, k, (failed & Vec.Equal(stream, k)).AsOne(), state.Slot);
        }
    }

    /// <summary>Puts tries into the queues they go to, behind those ahead of them; at a dead server they
    /// hang.</summary>
    private Mask Join(int i, Mask admitted, Vec target, Mask isUrgent, Vec phases, out Mask dead, out Vec ahead)
    {
        var joined = dead = admitted & !admitted;
        ahead = 0;
        Vec limit = p.QueueLimit;
        for (int row = 0, at = i; row < _rows; row++, at += _jobs.Vectors)
        {
            Vec jobs = _jobs[at], urgent = Urgent[at];
            var hit = admitted & Vec.Equal(target, row);
            var isDead = hit & (_down[at] > 0);
            var joins = hit & !isDead & (jobs < limit);
            ahead += Vec.Where(hit, Vec.Select(isUrgent, urgent, jobs));
            Phases[at] = Vec.Select(joins & (jobs <= 0), phases, Phases[at]);
            _jobs[at] = jobs + (joins | isDead).AsOne();
            Urgent[at] = urgent + (joins & isUrgent).AsOne();
            Sent[at] += hit.AsOne();
            (joined, dead) = (joined | joins, dead | isDead);
        }

        return joined;
    }

    /// <summary>Mean and variance of the time of a try with so many before it, one service each, the one in service
    /// begun long ago; or at the end of the one line, in which it takes its place.</summary>
    private Vec Wait(
        int i, Vec target, Vec ahead, Mask isUrgent, Mask inLine, Vec count, Vec busy, out Vec variance)
    {
        double variability = p.ServiceVariability;
        var speed = Vec.Select(inLine, 1, Vec.Max(fleet.Speeds[0] + _speedStep * target, 0.1));
        var service = 1 / (_rate * speed);
        var residual = Vec.Where(ahead > 0, (variability - 1) / 2);

        // Those that come later and go first take their share of the server from those that wait.
        var slower = Vec.Select(isUrgent, 1, 1 / (1 - _urgent * Vec.Min(busy, 0.9)));
        var wait = Vec.Max(ahead + residual, 0) * service * slower;
        variance = (ahead * slower * slower + 1) * variability * service * service;
        if (inLine.Any)
        {
            Line[0, i] += inLine.AsOne();
            Line[1, i] += (inLine & isUrgent).AsOne();
            var share = 1 / (_rate * Vec.Max(count, 1));
            var place = Vec.Select(isUrgent, Line[1, i], Line[0, i]);
            wait = Vec.Select(inLine, place * share * slower * ((1 + variability) / 2), wait);
            variance = Vec.Select(inLine, (place * share * share + service * service) * variability, variance);
        }

        return wait + service;
    }

    /// <summary>Accepted tries whose time, at a random quantile, passes the timeout. The quantile is drawn only where
    /// the slowest would.</summary>
    private Mask IsLate(Vec pace, Vec takes, Vec variance, Vec trip, Mask accepted, Mask inLine, Vec u)
    {
        // The coming services are those of all servers: a line of its own knows its share of them.
        var known = _known / (_service.Mean * p.ServiceVariability);
        var (mean, rest) = (takes / pace, variance * (1 - known * Vec.Select(inLine, 1, 1.0 / _rows)));
        var may = accepted & (GammaTime.Quantile(mean, rest, Slowest) + trip > r.Timeout);
        return may.None ? may
            : accepted & (GammaTime.Quantile(mean, rest, Gaussian.Inverse(u)) + trip > r.Timeout);
    }

    /// <summary>How unequal the lines are and what servers have got, and the share of the capacity that is at
    /// work.</summary>
    /// <returns>All that waits or is served.</returns>
    private Vec Look(int i, ReadOnlySpan<Vec> ranks, Vec count, Mask isUp, ref ServiceFlow flow)
    {
        Vec sum = 0, squares = 0, busy = 0, all = 0, most = 0, waiting = Line[0, i];
        for (var row = 0; row < ranks.Length; row++)
        {
            var jobs = Vec.Where(ranks[row] >= 0, _jobs[row, i]);
            sum += jobs;
            squares += jobs * jobs;
            var works = _down[row, i] <= 0;
            busy += Vec.Where((jobs > 0) & works, fleet.Speeds[row]);
            waiting += Vec.Where(works, _jobs[row, i]);
            var sent = Vec.Where(ranks[row] >= 0, Sent[row, i]);
            (all, most) = (all + sent, Vec.Max(most, sent));
        }

        var servers = Vec.Max(count, 1);
        flow.Herd += ServiceFlow.HerdOf(sum / servers, squares / servers) * (1.0 / _steps);
        flow.Busy += Vec.Where(isUp, Vec.Min(busy / Vec.Max(flow.Capacity, 1e-9), 1)) * (1.0 / _steps);
        flow.Fairness = Vec.Select(all > 0, most * count / Vec.Max(all, 1), 1);
        return waiting;
    }
}
