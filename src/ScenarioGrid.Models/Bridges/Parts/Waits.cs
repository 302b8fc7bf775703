using ScenarioGrid.Models.Parts.Routing;
using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Bridges.Parts;

/// <summary>Waiting times of requests that are paid in order of arrival, and the cost of the waiting capital.</summary>
/// <remarks>
/// <para>
/// The allowance is the value that can be paid at once, such as a token bucket or an idle pool. Requests are divisible,
/// and arrive evenly within a tick.
/// </para>
/// <code>
/// forecast(x)  = remaining pause + max(x - allowance after the pause, 0) / refill rate      with the value x ahead
/// wait         = forecast(queue) + age of the oldest request, during a stoppage of unknown length
/// delay        = transit time + wait
/// longest      = transit time + the largest age + forecast of any request in the queue
/// waiting cost = capitalCost * (value queued or held * time + value requested * transit time)
/// </code>
/// <para>
/// Each second of an unforeseen stoppage delays every request in the queue by a second, which the mean over the value
/// requested counts (see <see cref="MeanWait"/>). While the allowance still refills, it delays only the requests made
/// since it began. A stoppage of unknown length counts until the horizon, and a forecast is at most a year.
/// </para>
/// </remarks>
/// <param name="capitalCost">Annual cost of capital.</param>
/// <param name="ownValue">Value of a new request that the mean queue of its tick does not include.</param>
public sealed class Waits(double capitalCost, double ownValue) : Part
{
    private const int Cohorts = 12;

    /// <summary>Share of its capacity at which an allowance counts as full. A pool only approaches it.</summary>
    private const double FullShare = 0.9;

    /// <summary>Value of each cohort of consecutive requests in the queue, the newest first.</summary>
    public Lane<Usd> CohortValue { get; } = Lane.State<Usd>(0, Cohorts);

    /// <summary>Length of the period in which each cohort arrived.</summary>
    public Lane<Second> CohortSeconds { get; } = Lane.State<Second>(0, Cohorts);

    /// <summary>Queue at the end of the previous tick.</summary>
    public Lane<Usd> PreviousQueue { get; } = Lane.State<Usd>();

    /// <summary>Allowance at the end of the previous tick.</summary>
    public Lane<Usd> PreviousAllowance { get; } = Lane.State<Usd>();

    /// <summary>Time since payments stopped.</summary>
    public Lane<Second> StoppageAge { get; } = Lane.State<Second>();

    /// <summary>Time since a pause of known length began.</summary>
    public Lane<Second> PauseAge { get; } = Lane.State<Second>();

    /// <summary>Value that has joined the queue since payments stopped.</summary>
    public Lane<Usd> JoinedInStoppage { get; } = Lane.State<Usd>();

    /// <summary>Value that has joined the queue since a pause of known length began.</summary>
    public Lane<Usd> JoinedInPause { get; } = Lane.State<Usd>();

    /// <summary>Follows the queue through one tick, and returns the delays and their cost.</summary>
    public Outcome Step(in Tick tick, int i, in Demand demand, in Service service, in Hold hold = default)
    {
        var openingQueue = PreviousQueue[i];
        var openingAllowance = tick.IsFirst ? service.Capacity : PreviousAllowance[i];
        var wasStopped = StoppageAge[i] > 0;
        PreviousQueue[i] = demand.Queue;
        PreviousAllowance[i] = service.Allowance;
        StoppageAge[i] = Vec.Where(service.IsStopped, StoppageAge[i] + tick.Seconds);
        PauseAge[i] = Vec.Where(service.Pause > 0, PauseAge[i] + tick.Seconds);

        var closing = new Forecast(service, service.Allowance, tick.Seconds);
        var oldest = Vec.Zero;
        var longest = Vec.Zero;
        if ((service.IsStopped | wasStopped | (openingQueue + demand.Queue > 0)).Any)
        {
            new QueueCohorts(CohortValue, CohortSeconds).Add(i, demand.Joined, tick.Seconds);
            oldest = RemovePaid(i, demand.Queue, service.IsStopped, closing, out longest);
        }

        var midway = new Forecast(service, 0.5 * (openingAllowance + service.Allowance), 0.5 * tick.Seconds);
        var forecast = midway.GetWait(0.5 * (openingQueue + demand.Queue) + ownValue);
        var meanWait = hold.AddTo(forecast + GetUnforeseenWait(tick, i, service, oldest));
        var foreseenWait = hold.AddTo(forecast + Vec.Where(!service.IsStopped, service.StallAge));

        // A held request joins the queue when its hold ends, so it misses a stoppage before then.
        var stoppage = Vec.Max(StoppageAge[i] + closing.Pause, service.LongestStall);
        var heldUntilRestart = Vec.Min(hold.Seconds + stoppage, tick.End + closing.Pause);
        var heldWait = Vec.Max(hold.Seconds + closing.GetWait(demand.Queue) - closing.Pause, heldUntilRestart);
        longest = Vec.Max(longest, Vec.Max(service.LongestStall, hold.MinWait));
        longest = Vec.Max(longest, Vec.Where(hold.Share * hold.Value > 0, heldWait));
        longest = Vec.Max(longest, closing.GetWait(ownValue - (service.Capacity - service.Allowance)));

        // After a stoppage, the allowance is paid at the start of the tick.
        var afterRestart = Vec.Max(openingQueue - openingAllowance, Vec.Min(openingQueue, demand.Queue));
        var meanQueue = 0.5 * (Vec.Select(wasStopped & !service.IsStopped, afterRestart, openingQueue) + demand.Queue);
        var dollarSeconds = (meanQueue + hold.Value) * tick.Seconds + demand.Requested * service.TransitTime;
        var cost = dollarSeconds * (capitalCost / Tick.SecondsPerYear);
        return new Outcome(service.TransitTime + meanWait, service.TransitTime + longest, cost)
        {
            Foreseen = service.TransitTime + foreseenWait,
            HeldUp = GetHeldUp(i, service, demand.Joined, meanQueue),
        };
    }

    /// <summary>
    /// Returns the tick's mean of the value that waits longer than its forecast because of a stoppage.
    /// </summary>
    private Vec GetHeldUp(int i, in Service service, Vec joined, Vec meanQueue)
    {
        JoinedInStoppage[i] = Vec.Where(service.IsStopped, JoinedInStoppage[i] + joined);
        JoinedInPause[i] = Vec.Where(service.Pause > 0, JoinedInPause[i] + joined);
        var isFull = service.Allowance >= FullShare * service.Capacity;
        var stopped = Vec.Select(isFull, meanQueue, Vec.Min(meanQueue, JoinedInStoppage[i] - 0.5 * joined));
        return Vec.Where(service.IsStopped, Vec.Max(stopped - Vec.Max(JoinedInPause[i] - 0.5 * joined, 0), 0));
    }

    /// <summary>Returns the tick's mean of the wait that no forecast included.</summary>
    private Vec GetUnforeseenWait(in Tick tick, int i, in Service service, Vec oldest)
    {
        var isFull = service.Allowance >= FullShare * service.Capacity;
        var age = Vec.Select(isFull, oldest, Vec.Min(oldest, StoppageAge[i]));
        var unforeseen = Vec.Max(age - Vec.Max(PauseAge[i], 0.5 * tick.Seconds), 0);
        return Vec.Select(service.IsStopped, unforeseen, service.StallAge);
    }

    /// <summary>Keeps the newest requests that add up to the queue, and returns the age of the oldest.</summary>
    private Vec RemovePaid(int i, Vec queue, Mask isStopped, in Forecast forecast, out Vec longest)
    {
        var age = Vec.Zero;
        var ahead = queue;
        longest = forecast.GetWait(ahead);
        for (var row = 0; row < Cohorts; row++)
        {
            // A period without requests stays for as long as a request in it would have waited.
            var value = CohortValue[row, i];
            var isBlocked = isStopped | (ahead > 1e-9 * queue);
            var share = Vec.Where(isBlocked, Vec.Select(value > ahead, ahead / value, 1));
            isStopped &= value - ahead <= 1e-9 * queue;
            CohortValue[row, i] *= share;
            CohortSeconds[row, i] *= share;
            ahead = Vec.Max(ahead - value, 0);
            age += CohortSeconds[row, i];
            longest = Vec.Max(longest, age + forecast.GetWait(ahead));
        }

        return age;
    }

    /// <summary>The requests of one tick.</summary>
    /// <param name="Requested">Value requested.</param>
    /// <param name="Joined">Value that joined the queue, either directly or after a hold.</param>
    /// <param name="Queue">Value in the queue after the tick's payments.</param>
    public readonly record struct Demand(Vec Requested, Vec Joined, Vec Queue);

    /// <summary>The means of payment in one tick.</summary>
    /// <param name="Allowance">Value that could be paid at once at the end of the tick.</param>
    /// <param name="Capacity">Largest allowance.</param>
    /// <param name="Rate">Refill of the allowance per second while requests wait.</param>
    public readonly record struct Service(Vec Allowance, Vec Capacity, Vec Rate)
    {
        /// <summary>Time that a request takes if it need not wait.</summary>
        public Vec TransitTime { get; init; }

        /// <summary>Paths on which payments are stopped in this tick, including by a pause.</summary>
        public Mask IsStopped { get; init; }

        /// <summary>Remaining time of a pause of known length, at the start of the tick.</summary>
        public Vec Pause { get; init; }

        /// <summary>Age at the end of the tick of a stall, which can start and end within a tick.</summary>
        public Vec StallAge { get; init; }

        /// <summary>Greatest age that a stall reached in the tick.</summary>
        public Vec LongestStall { get; init; }
    }

    /// <summary>Waits that do not depend on the allowance.</summary>
    /// <param name="MinWait">Least wait of a request that is not held. It runs alongside the wait in the queue.</param>
    /// <param name="Value">Mean value that waits outside the queue in the tick.</param>
    /// <param name="Share">Share of the requested value that is held before it joins the queue.</param>
    /// <param name="Seconds">Duration of that hold.</param>
    public readonly record struct Hold(Vec MinWait, Vec Value, Vec Share = default, double Seconds = 0)
    {
        /// <summary>Returns the mean wait with the holds, given the wait in the queue.</summary>
        internal Vec AddTo(Vec wait) => (1 - Share) * Vec.Max(wait, MinWait) + Share * (Seconds + wait);
    }

    /// <summary>The waits of one tick.</summary>
    /// <param name="Delay">Mean time from a request to its payment.</param>
    /// <param name="LongestDelay">Longest such time of any waiting request.</param>
    /// <param name="Cost">Cost of the waiting capital.</param>
    public readonly record struct Outcome(Vec Delay, Vec LongestDelay, Vec Cost)
    {
        /// <summary>Mean time from a request to its payment, without any stoppage of unknown length.</summary>
        public Vec Foreseen { get; init; }

        /// <summary>Mean value that such a stoppage delays in the tick.</summary>
        public Vec HeldUp { get; init; }
    }

    /// <summary>The remaining waits at some time within the tick, if nothing unforeseen happens.</summary>
    private readonly struct Forecast
    {
        private readonly Vec _allowance;
        private readonly Vec _secondsPerDollar;

        public Forecast(in Service service, Vec allowance, double elapsed)
        {
            Pause = Vec.Max(service.Pause - elapsed, 0);
            _allowance = Vec.Min(allowance + service.Rate * Pause, service.Capacity);
            _secondsPerDollar = 1 / Vec.Max(service.Rate, 1e-9);
        }

        public Vec Pause { get; }

        public Vec GetWait(Vec ahead) =>
            Pause + Vec.Min(Vec.Max(ahead - _allowance, 0) * _secondsPerDollar, Tick.SecondsPerYear);
    }
}
