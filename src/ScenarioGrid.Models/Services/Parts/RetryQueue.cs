namespace ScenarioGrid.Models.Services.Parts;

/// <summary>Parameters of client timeouts and retries.</summary>
public sealed record RetryParameters : PartParameters
{
    /// <summary>Time after which a client abandons an attempt. The server still processes the attempt.</summary>
    [DelaysLosses]
    [Bounds(0.001, 3600)] public Quantity<Second> Timeout { get; init; } = new(1);

    /// <summary>Maximum number of retries after the first attempt.</summary>
    [Bounds(0, 8, IsInteger = true)] public Quantity<Count> Retries { get; init; } = new(3);

    /// <summary>Backoff before the first retry. It doubles for each further retry.</summary>
    [DelaysLosses]
    [Bounds(0.001, 3600)] public Quantity<Second> Backoff { get; init; } = new(0.1);

    /// <summary>Maximum number of retries, as a share of new requests.</summary>
    [Bounds(0, 10)] public Quantity<Fraction> RetryBudget { get; init; } = new(0.1);

    /// <summary>
    /// Enables retries of requests that were in flight at a failing server. Without it, those requests are dropped.
    /// </summary>
    public bool RetriesInFlight { get; init; } = true;
}

/// <summary>Failed attempts that wait to be retried with exponential backoff, subject to a retry budget.</summary>
/// <remarks>
/// <code>
/// due = pending * (1 - exp(-h / (timeout + backoff * 2^k)))      for retry number k, in a step of h seconds
/// </code>
/// <para>
/// In the request-by-request simulation, a failed attempt first waits for its timeout, which is tracked in time slots,
/// and then backs off.
/// </para>
/// <para>
/// Source: Bronson et al., "Metastable failures in distributed systems" (2021).
/// </para>
/// </remarks>
public sealed class RetryQueue(RetryParameters p) : Part
{
    /// <summary>Maximum number of retries per request.</summary>
    public const int MaxRetries = 8;

    /// <summary>Maximum number of time slots into which the timeout is divided.</summary>
    public const int MaxSlots = 15;

    private const int BackoffRow = MaxSlots + 1;
    private const int RowsPerRetry = BackoffRow + 1;

    /// <summary>
    /// Pending retries, grouped by retry number. Each group has one row per time slot for clients that are waiting for
    /// their timeout, and one row for clients that are backing off.
    /// </summary>
    public Lane<Count> Pending { get; } = Lane.State<Count>(0, MaxRetries * RowsPerRetry);

    /// <summary>Number of retries left in the retry budget.</summary>
    public Lane<Count> Budget { get; } = Lane.State<Count>();

    /// <summary>
    /// Returns the mean time from an attempt to the retry with the given zero-based number, which is the timeout plus
    /// the backoff.
    /// </summary>
    private double GetRetryDelay(int retry) => p.Timeout + GetBackoff(retry);

    private double GetBackoff(int retry) => p.Backoff * (1 << retry);

    /// <summary>
    /// Schedules retries of failed attempts, up to the retry budget. The request-by-request simulation passes the time
    /// slot in which the attempts started to wait.
    /// </summary>
    public void Add(int i, int retry, Vec failed, int? slot = null)
    {
        var budget = slot is not null ? Vec.Floor(Budget[i]) : Budget[i];
        var maxRetries = retry >= p.Retries ? 0 : budget;
        var allowed = Vec.Min(failed, maxRetries);
        Budget[i] -= allowed;
        Pending[retry * RowsPerRetry + (slot ?? BackoffRow), i] += allowed;
    }

    /// <summary>
    /// Adds to the retry budget in proportion to new requests. Up to ten seconds of unused budget can accumulate.
    /// </summary>
    public void AccrueBudget(int i, Vec newRequests, Vec rate)
    {
        double share = p.RetryBudget;
        Budget[i] = Vec.Min(Budget[i] + share * newRequests, Vec.Max(share * rate * 10, 1) + share * newRequests);
    }

    /// <summary>
    /// Moves the clients that wait for their timeout to the time slots of a tick of another length, and keeps the time
    /// that they have waited. Without new time slots, as in the mean-field model, they all back off.
    /// </summary>
    public void Reschedule(int i, QueueTiming from, QueueTiming? to)
    {
        Span<Vec> waiting = stackalloc Vec[MaxSlots + 1];
        var lastStep = from.FirstStep + from.Steps - 1;
        for (var retry = 0; retry < p.Retries; retry++)
        {
            var firstRow = retry * RowsPerRetry;
            for (var age = 0; age <= from.Slots; age++)
            {
                ref var pending = ref Pending[firstRow + from.GetEarlierSlot(lastStep, age), i];
                waiting[age] = pending;
                pending = 0;
            }

            for (var age = 0; age <= from.Slots; age++)
            {
                Pending[firstRow + GetRow(to, (age + 0.5) * from.SlotSeconds), i] += waiting[age];
            }

            // The request-by-request simulation needs whole clients.
            ref var backingOff = ref Pending[firstRow + BackoffRow, i];
            backingOff = to is null ? backingOff : Vec.Floor(backingOff + 0.5);
        }
    }

    /// <summary>Returns the row of the clients that have waited for the given time at the start of a tick.</summary>
    private static int GetRow(QueueTiming? timing, double waited)
    {
        if (timing is not { } slots)
        {
            return BackoffRow;
        }

        var age = Math.Round(waited / slots.SlotSeconds);
        return age < slots.Slots ? slots.GetEarlierSlot(slots.FirstStep, (int)age) : BackoffRow;
    }

    /// <summary>Moves the clients whose timeout has expired from a time slot into backoff.</summary>
    public void StartBackoff(int i, int slot)
    {
        for (var retry = 0; retry < p.Retries; retry++)
        {
            Pending[retry * RowsPerRetry + BackoffRow, i] += Pending[retry * RowsPerRetry + slot, i];
            Pending[retry * RowsPerRetry + slot, i] = 0;
        }
    }

    /// <summary>
    /// Removes the retries that are due in a step, and writes their count for each retry number to
    /// <paramref name="due"/>. <paramref name="isExact"/> is true for the request-by-request simulation.
    /// </summary>
    /// <remarks>
    /// The request-by-request simulation draws the number whose backoff ends, up to <paramref name="room"/>. The
    /// mean-field model treats timeout and backoff as one delay and takes the expected number.
    /// </remarks>
    /// <returns>Total number of retries that are due.</returns>
    public Vec TakeDue(in Tick tick, int i, int draw, double seconds, Vec room, bool isExact, Span<Vec> due)
    {
        Vec sum = 0;
        for (var retry = 0; retry < p.Retries; retry++)
        {
            ref var pending = ref Pending[retry * RowsPerRetry + BackoffRow, i];
            due[retry] = 0;
            if ((pending > 0).Any)
            {
                var share = -LaneMath.Expm1(-seconds / (isExact ? GetBackoff(retry) : GetRetryDelay(retry)));
                due[retry] = isExact
                    ? Vec.Min(Counts.Binomial(pending, share, tick.Uniform(draw + retry, i)), room - sum)
                    : pending * share;
                pending -= due[retry];
                sum += due[retry];
            }
        }

        return sum;
    }

    /// <summary>Returns the number of pending retries plus <paramref name="others"/>.</summary>
    public Vec Backlog(int i, Vec others)
    {
        for (var row = 0; row < p.Retries * RowsPerRetry; row++)
        {
            others += Pending[row, i];
        }

        return others;
    }
}
