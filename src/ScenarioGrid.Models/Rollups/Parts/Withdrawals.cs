namespace ScenarioGrid.Models.Rollups.Parts;

/// <summary>Parameters of <see cref="Withdrawals"/>.</summary>
public sealed record WithdrawalParameters : PartParameters
{
    /// <summary>Value locked at the start.</summary>
    [DisplayName("value locked")]
    [Bounds(0, 1e12)] public Quantity<Usd> Tvl { get; init; } = new(2_000_000_000);

    /// <summary>
    /// Withdrawal requests per year as a share of the locked value. The default is 0.2 % a day (unverified).
    /// </summary>
    [Bounds(0, 3650)] public Quantity<PerYear> ExitRate { get; init; } = new(0.73);

    /// <summary>Deposits per year as a share of the locked value (unverified).</summary>
    [Bounds(0, 365)] public Quantity<PerYear> EntryRate { get; init; } = new(0.73);

    /// <summary>
    /// Value per second that the parent chain can pay out: about five withdrawals of 20,000 USD per block (unverified).
    /// </summary>
    [RiskTerm(Looser.Neither)]
    [Bounds(1, 1e9)] public Quantity<UsdPerSecond> ExitCapacity { get; init; } = new(8300);

    /// <summary>Annual cost of capital for waiting withdrawals. Typically 4 to 8 % (unverified).</summary>
    [DisplayName("cost of capital")]
    [Bounds(0, 2)] public Quantity<PerYear> CapitalCost { get; init; } = new(0.05);

    /// <summary>Share of withdrawals that a liquidity provider pays out immediately (unverified).</summary>
    [Bounds(0, 1)] public Quantity<Fraction> FastExitShare { get; init; } = new(0.3);

    /// <summary>Margin of the liquidity provider (unverified).</summary>
    [Bounds(0, 0.1)] public Quantity<Fraction> FastExitMargin { get; init; } = new(0.0005);
}

/// <summary>
/// Value locked in a rollup and its withdrawal process. A withdrawal is included in a state root, waits for the holding
/// period, and is then paid on the parent chain.
/// </summary>
/// <remarks>
/// <para>
/// Requests accumulate until the next state root. They then wait in age cohorts, which do not age during a pause.
/// Matured withdrawals are paid at the rate exitCapacity while the parent chain is up. The equations apply per tick of
/// h years.
/// </para>
/// <code>
/// requested          = value locked * (1 - exp(-exitRate * h))
/// added capital cost = pending withdrawals * capitalCost * h
/// fast exit fee rate = (capitalCost + annual probability of fraud) * withdrawal delay + fastExitMargin
/// </code>
/// <para>
/// Withdrawals in one cohort mature evenly, so an individual one may be paid up to one cohort's width early or late.
/// Steady flows wait exactly the holding period. A cohort is at least one tick wide, and pending withdrawals are
/// regrouped when the length of the tick changes. Thefts reduce all balances pro rata.
/// </para>
/// <para>Source: derived for this model.</para>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="hold">Holding period from a state root to payment, in seconds.</param>
public sealed class Withdrawals(WithdrawalParameters p, double hold) : Part
{
    private const int Cohorts = 32;

    private Layout _layout;
    private Layout _previousLayout;
    private double _exitExponent;
    private double _exitShare;
    private double _feePerSecond;

    /// <summary>Multiplier on the withdrawal rate, used to model a run on the rollup.</summary>
    public Lane<Number> ExitMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>Time since the last state root.</summary>
    public Lane<Second> RootAge { get; } = Lane.State<Second>();

    /// <summary>Age of the youngest cohort of withdrawals.</summary>
    public Lane<Second> CohortAge { get; } = Lane.State<Second>();

    /// <summary>Withdrawals in the holding period by age cohort, youngest first.</summary>
    [Balance("usd")] public Lane<Usd> Waiting { get; } = Lane.State<Usd>(0, Cohorts + 1);

    /// <summary>Requested withdrawals that are not yet included in a state root.</summary>
    [Balance("usd")] public Lane<Usd> Requested { get; } = Lane.State<Usd>();

    /// <summary>Withdrawals that are final and are waiting for block space.</summary>
    [Balance("usd")] public Lane<Usd> Matured { get; } = Lane.Output<Usd>();

    /// <summary>Time for which pending withdrawals have been paused.</summary>
    public Lane<Second> Paused { get; } = Lane.State<Second>();

    /// <summary>Time since the last pause.</summary>
    public Lane<Second> TimeSincePause { get; } = Lane.State<Second>();

    /// <summary>Value that came in during the tick.</summary>
    [Inflow("usd")] public Lane<Usd> Entered { get; } = Lane.State<Usd>();

    /// <summary>Outflow during the tick: withdrawals and stolen funds.</summary>
    [Outflow("usd")] public Lane<Usd> Exited { get; } = Lane.State<Usd>();

    /// <summary>Value locked, excluding pending withdrawals.</summary>
    [Balance("usd")] [Bounds(0)] [DisplayName("value locked")]
    public Lane<Usd> Tvl { get; } = Lane.Output<Usd>(p.Tvl, Aggregation.Final);

    /// <summary>Time until a withdrawal is paid, taken as the slowest of those now pending.</summary>
    [Bounds(0)] public Lane<Second> WithdrawalDelay { get; } = Lane.Output<Second>(hold, Aggregation.Mean);

    /// <summary>Longest withdrawal delay on the path.</summary>
    [Bounds(0)] public Lane<Second> WithdrawalDelayMax { get; } = Lane.Output<Second>(hold, Aggregation.Max);

    /// <summary>Value of all pending withdrawals: requested, in the holding period, or matured.</summary>
    [Bounds(0)] public Lane<Usd> ExitQueue { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Cumulative capital cost of pending withdrawals.</summary>
    [Bounds(0)] [DisplayName("cost of locked capital")]
    public Lane<Usd> LockedCost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Fees paid for fast exits in the tick.</summary>
    [Bounds(0)] public Lane<Usd> FastExitFee { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Value stolen so far.</summary>
    [Cumulative]
    [BorneBy("the rollup's users", "expectedLoss", "fraudAccepted", "linked.stolen", "linked.victimLoss")]
    [Bounds(0)] [Loss] [DisplayName("value stolen")]
    public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Share of each user's balance that has been stolen.</summary>
    [HasExposure] [Bounds(0, 1)] public Lane<Fraction> Haircut { get; } = Lane.Output<Fraction>();

    /// <summary>
    /// True once a fraudulent state root, a bug or a hostile upgrade has taken funds.
    /// </summary>
    [DisplayName("an accepted fraud", IsEvent = true)]
    public FlagLane FraudAccepted { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>Returns the total value in the rollup, including pending withdrawals.</summary>
    public Vec Total(int i) => Tvl[i] + ExitQueue[i];

    /// <summary>
    /// Computes the per-tick values that all paths share. <paramref name="fraudRate"/> is the annual probability that a
    /// pending withdrawal is lost to fraud.
    /// </summary>
    public void Begin(in Tick tick, double fraudRate)
    {
        _layout = GetLayout(tick.Seconds);
        _previousLayout = GetLayout(tick.PreviousSeconds);
        _exitExponent = -p.ExitRate * tick.Years;
        _exitShare = -LaneMath.Expm1(_exitExponent);
        _feePerSecond = (p.CapitalCost + fraudRate) / Tick.SecondsPerYear;
    }

    /// <summary>Resets the tick's inflow and outflow.</summary>
    public void Open(int i)
    {
        Entered[i] = 0;
        Exited[i] = 0;
    }

    /// <summary>
    /// Processes deposits and withdrawals. State roots are posted at the given interval on paths where posting is
    /// possible. Withdrawals do not age on paths where they are held.
    /// </summary>
    public void Step(in Tick tick, int i, Mask chainUp, Mask postable, Vec interval, Mask held)
    {
        var requested = Tvl[i] * ExitShare(i);
        var deposited = Vec.Where(chainUp, Tvl[i] * (p.EntryRate * tick.Years));
        Tvl[i] += deposited - requested;
        Requested[i] += requested;
        ExitQueue[i] += requested;
        FastExitFee[i] = requested * p.FastExitShare * (WithdrawalDelay[i] * _feePerSecond + p.FastExitMargin);

        RootAge[i] += Vec.Where(chainUp, tick.Seconds);
        var posts = chainUp & postable & (RootAge[i] >= interval);
        var posted = Vec.Where(posts, Requested[i]);
        Requested[i] = Vec.Where(!posts, Requested[i]);
        var postedAge = Vec.Where(posts, interval * Vec.Floor(RootAge[i] * (1 / interval)));
        RootAge[i] = Vec.Max(RootAge[i] - postedAge, 0);

        var paused = held | !chainUp;
        if (_layout != _previousLayout)
        {
            Regroup(i);
        }

        Matured[i] += AgeCohorts(i, posted, !paused, tick.Seconds);
        var paid = Vec.Where(chainUp, Vec.Min(Matured[i], p.ExitCapacity * tick.Seconds));
        Matured[i] -= paid;
        ExitQueue[i] = Vec.Max(ExitQueue[i] - paid, 0);
        Entered[i] += deposited;
        Exited[i] += paid;
        TrackPause(i, paused, tick.Seconds);
    }

    /// <summary>Removes value from all balances in the rollup, pro rata.</summary>
    /// <returns>The value lost.</returns>
    public Vec RealiseLoss(int i, Mask lost, Vec value)
    {
        if (lost.None)
        {
            return 0;
        }

        var total = Total(i);
        var stolen = Vec.Where(lost, Vec.Min(value, total));
        var retainedShare = Vec.Max(1 - stolen / Vec.Max(total, 1e-300), 0);
        Tvl[i] *= retainedShare;
        Requested[i] *= retainedShare;
        Matured[i] *= retainedShare;
        ExitQueue[i] *= retainedShare;
        for (var row = 0; row <= Cohorts; row++)
        {
            Waiting[row, i] *= retainedShare;
        }

        Haircut[i] = 1 - (1 - Haircut[i]) * retainedShare;
        Stolen[i] += stolen;
        Exited[i] += stolen;
        FraudAccepted[i] |= lost & (stolen > 0);
        return stolen;
    }

    /// <summary>
    /// Publishes the capital cost and the current withdrawal delay. <paramref name="wait"/> is the time that an
    /// unobstructed withdrawal takes to mature.
    /// </summary>
    public void Publish(in Tick tick, int i, Vec wait)
    {
        LockedCost[i] += ExitQueue[i] * (p.CapitalCost * tick.Years);
        WithdrawalDelay[i] = wait + Matured[i] * (1 / p.ExitCapacity);
        WithdrawalDelayMax[i] = WithdrawalDelay[i];
    }

    private Vec ExitShare(int i)
    {
        // Both branches give identical results. The first only avoids the exponential when there is no shock.
        var multiple = ExitMultiple[i];
        return Vec.Equal(multiple, 1).All
            ? _exitShare
            : -LaneMath.Expm1(_exitExponent * Vec.Max(multiple, 0));
    }

    private Layout GetLayout(double seconds)
    {
        var oldest = (int)Math.Clamp(Math.Floor(hold / seconds), 1, Cohorts);
        return new Layout(oldest, Math.Max(hold / oldest, seconds));
    }

    /// <summary>Moves pending withdrawals to the cohorts of the new layout that mature at the same times.</summary>
    private void Regroup(int i)
    {
        Span<Vec> regrouped = stackalloc Vec[Cohorts + 1];
        regrouped.Clear();
        for (var row = 0; row <= _previousLayout.Oldest; row++)
        {
            // The cohort matures evenly between these two times from now.
            var start = (_previousLayout.Oldest - row) * _previousLayout.Width - CohortAge[i];
            var from = Vec.Clamp(start, 0, hold);
            var to = Vec.Clamp(start + _previousLayout.Width, 0, hold);
            var perSecond = 1 / Vec.Max(to - from, 1e-9);
            var shareBefore = Vec.Zero;
            for (var target = _layout.Oldest; target > 0; target--)
            {
                var end = (_layout.Oldest - target + 1) * _layout.Width;
                var share = target > 1 ? Vec.Clamp((end - from) * perSecond, 0, 1) : 1;
                regrouped[target] += Waiting[row, i] * (share - shareBefore);
                shareBefore = share;
            }
        }

        for (var row = 0; row <= Cohorts; row++)
        {
            Waiting[row, i] = regrouped[row];
        }

        CohortAge[i] = 0;
    }

    /// <summary>
    /// Adds the value posted evenly over the tick, ages the cohorts and returns the value that has waited long enough.
    /// </summary>
    private Vec AgeCohorts(int i, Vec posted, Mask ages, double seconds)
    {
        var oldest = _layout.Oldest;
        var elapsed = Vec.Where(ages, seconds);
        var released = Waiting[oldest, i] * Vec.Min(elapsed / (_layout.Width - CohortAge[i]), 1);
        Waiting[oldest, i] -= released;

        // If the holding period is shorter than the tick, part of the posted value matures within the tick.
        var maturedInTick = Vec.Where(ages, posted * Math.Max(1 - hold / seconds, 0));
        released += maturedInTick;
        posted -= maturedInTick;

        CohortAge[i] += elapsed;
        var shifts = CohortAge[i] >= _layout.Width;
        CohortAge[i] -= Vec.Where(shifts, _layout.Width);
        var postedAfterShift = Vec.Where(shifts, posted * Vec.Min(CohortAge[i] * (1 / seconds), 1));
        Waiting[0, i] += posted - postedAfterShift;
        if (shifts.Any)
        {
            for (var row = oldest; row > 0; row--)
            {
                Waiting[row, i] = Vec.Select(shifts, Waiting[row - 1, i], Waiting[row, i]);
            }

            Waiting[0, i] = Vec.Select(shifts, postedAfterShift, Waiting[0, i]);
            var releasedFromNext = Vec.Where(shifts, Waiting[oldest, i] * (CohortAge[i] / _layout.Width));
            Waiting[oldest, i] -= releasedFromNext;
            released += releasedFromNext;
        }

        return released;
    }

    /// <summary>
    /// Tracks how long pending withdrawals have been paused. The total resets after a full holding period without a
    /// pause.
    /// </summary>
    private void TrackPause(int i, Mask paused, double seconds)
    {
        TimeSincePause[i] = Vec.Where(!paused, TimeSincePause[i] + seconds);
        Paused[i] = Vec.Where(TimeSincePause[i] < hold, Paused[i] + Vec.Where(paused, seconds));
    }

    /// <summary>The row of the cohort that is maturing, and the width of each cohort in seconds.</summary>
    private readonly record struct Layout(int Oldest, double Width);
}
