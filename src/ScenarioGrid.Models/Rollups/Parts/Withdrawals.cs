using ScenarioGrid.Models.Parts.Routing;

namespace ScenarioGrid.Models.Rollups.Parts;

/// <summary>Parameters of <see cref="Withdrawals"/>.</summary>
public sealed record WithdrawalParameters : PartParameters
{
    /// <summary>
    /// Value locked at the start. Without it, the rollup is only a chain: it has no attack routes, and a campaign
    /// cannot judge its losses, rob it or back a token with it.
    /// </summary>
    [DisplayName("value locked")]
    [RequiredFor(
        "tvl", "stolen", "expectedLoss", "fraudAccepted", "fraudulentClaims", "exitQueue", "lockedCost", "fastExitFee",
        "backing", "shortfall", "outflowMultiple", "exploits", "exitRate", "exitCapacity",
        "initialBacking", "annualLoss", "quorumLoss", "pricedLoss")]
    [Bounds(0, 1e12)] public Quantity<Usd> Tvl { get; init; } = new(0);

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
/// Requests wait for a final state root. They then wait in age cohorts, which do not age during a pause. Matured
/// withdrawals are paid at the rate exitCapacity while the parent chain is up. The equations apply per tick of length
/// h.
/// </para>
/// <code>
/// requested          = value locked * (1 - exp(-exitRate * outflowMultiple * h))
/// backlog            = max(backlog + requested - exitCapacity * h, 0)       without the capacity during a pause
/// withdrawal delay   = time to a final root + holding period + time paused + backlog / exitCapacity
/// added capital cost = pending withdrawals * capitalCost * h
/// fast exit fee rate = (capitalCost + annual probability of fraud) * withdrawal delay + fastExitMargin
/// </code>
/// <para>
/// The backlog is the unpaid value that a new request will find when it matures. The time paused is that of the oldest
/// withdrawal in the holding period. The rollup is already running at the start, without a backlog. Withdrawals that
/// were requested earlier count as pending, but are not part of the value locked or of the value stolen.
/// </para>
/// <para>
/// Value that other instances send joins the requests, and takes no fast exit.
/// </para>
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
    /// <summary>The seconds by which the next root must recede in each second to count as stalled.</summary>
    private const double MinStallSlip = 0.5;

    private const int Cohorts = 32;

    private readonly double _earlierExitRate = Math.Min(p.Tvl * p.ExitRate / Tick.SecondsPerYear, p.ExitCapacity);

    private Layout _layout;
    private Layout _previousLayout;
    private double _exitExponent;
    private double _exitShare;
    private double _feePerSecond;

    /// <summary>The claim on an insurer for the value stolen.</summary>
    public InsuranceCover InsuranceCover { get; } = new();

    /// <summary>Withdrawals of other instances.</summary>
    public Senders Senders { get; } = new(p.Tvl, initialBacking: 1);

    /// <summary>The waits of all requests, weighted by their value.</summary>
    public MeanWait MeanWait { get; } = new();

    /// <summary>Multiplier on the withdrawal rate, used to model a run on the rollup.</summary>
    public Lane<Number> OutflowMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>Age of the oldest request that is not in a final state root.</summary>
    public Lane<Second> RequestAge { get; } = Lane.State<Second>();

    /// <summary>Time to a final state root in the previous tick.</summary>
    public Lane<Second> PreviousTimeToRoot { get; } = Lane.State<Second>();

    /// <summary>True while no state root becomes final.</summary>
    public FlagLane IsStalled { get; } = FlagLane.State();

    /// <summary>Value requested since that stall began.</summary>
    public Lane<Usd> RequestedInStall { get; } = Lane.State<Usd>();

    /// <summary>Value that a pause or a stall holds up in this tick.</summary>
    public Lane<Usd> HeldUp { get; } = Lane.State<Usd>();

    /// <summary>Time that a withdrawal took to mature when state roots last became final, without pauses.</summary>
    public Lane<Second> UsualWait { get; } = Lane.State<Second>();

    /// <summary>Mean backlog that the requests of this tick find.</summary>
    public Lane<Usd> MeanBacklog { get; } = Lane.State<Usd>();

    /// <summary>Age of the youngest cohort of withdrawals.</summary>
    public Lane<Second> CohortAge { get; } = Lane.State<Second>();

    /// <summary>Withdrawals in the holding period by age cohort, youngest first.</summary>
    [Balance("usd")] public Lane<Usd> Waiting { get; } = Lane.State<Usd>(0, Cohorts + 1);

    /// <summary>Requested withdrawals that are not yet included in a final state root.</summary>
    [Balance("usd")] public Lane<Usd> Requested { get; } = Lane.State<Usd>();

    /// <summary>Withdrawals that are final and are waiting for block space.</summary>
    [Balance("usd")] public Lane<Usd> Matured { get; } = Lane.Output<Usd>();

    /// <summary>Unpaid withdrawals that were requested during the run.</summary>
    public Lane<Usd> Pending { get; } = Lane.State<Usd>();

    /// <summary>Unpaid value that a withdrawal requested now will find ahead of it when it matures.</summary>
    public Lane<Usd> Backlog { get; } = Lane.State<Usd>();

    /// <summary>Time until the withdrawals that were requested before the run are all paid.</summary>
    public Lane<Second> EarlierExitsTime { get; } = Lane.State<Second>();

    /// <summary>Time for which the oldest withdrawal in the holding period has been paused.</summary>
    public Lane<Second> Paused { get; } = Lane.State<Second>();

    /// <summary>Time paused while each cohort was the youngest.</summary>
    public Lane<Second> Pauses { get; } = Lane.State<Second>(0, Cohorts + 1);

    /// <summary>Value that came in during the tick.</summary>
    [Inflow("usd")] public Lane<Usd> Entered { get; } = Lane.State<Usd>();

    /// <summary>Outflow during the tick: withdrawals and stolen funds.</summary>
    [Outflow("usd")] public Lane<Usd> Exited { get; } = Lane.State<Usd>();

    /// <summary>Value locked, excluding pending withdrawals.</summary>
    [Balance("usd")] [Bounds(0)] [DisplayName("value locked")] [Goal(MeasureGoal.Security)]
    public Lane<Usd> Tvl { get; } = Lane.Output<Usd>(p.Tvl, Aggregation.Final);

    /// <summary>Value locked and pending withdrawals, which a theft takes alike.</summary>
    [Bounds(0)] public Lane<Usd> TotalValue { get; } = Lane.Output<Usd>(p.Tvl);

    /// <summary>
    /// Time from the request of a withdrawal to its payment, averaged over the value requested. A dispute, a freeze or
    /// a halt of the parent chain stops the holding period, and counts for as long as it has lasted.
    /// </summary>
    [MeanOver(MeanWait.Weight, Total = MeanWait.Total)]
    [Bounds(0)] public Lane<Second> WithdrawalDelay { get; } = Lane.Output<Second>(hold, Aggregation.Mean);

    /// <summary>Longest withdrawal delay on the path.</summary>
    [Bounds(0)] public Lane<Second> WithdrawalDelayMax { get; } = Lane.Output<Second>(hold, Aggregation.Max);

    /// <summary>Value of all pending withdrawals: requested, in the holding period, or matured.</summary>
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0)] public Lane<Usd> ExitQueue { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>
    /// Capital cost of all pending withdrawals, including those that providers of fast exits have advanced and those
    /// that were under way at the start.
    /// </summary>
    [Bounds(0)] [DisplayName("cost of locked capital")]
    [Goal(MeasureGoal.CapitalEfficiency)]
    public Lane<Usd> LockedCost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Fees paid for fast exits, which cover the provider's capital, risk and margin. The capital is also part of
    /// lockedCost, so do not add them.
    /// </summary>
    [Bounds(0)] public Lane<Usd> FastExitFee { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Value stolen so far. The same measure of a council or of the parent chain's validators includes their thefts
    /// from the rollup, so do not add them.
    /// </summary>
    [Cumulative]
    [BorneBy("the rollup's users", "expectedLoss", "fraudAccepted", "linked.stolen", "linked.victimLoss",
        "linked.unpaid")]
    [Bounds(0)] [Loss] [DisplayName("value stolen")]
    public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Share of each user's balance that has been stolen.</summary>
    [HasExposure] [Bounds(0, 1)] public Lane<Fraction> Haircut { get; } = Lane.Output<Fraction>();

    /// <summary>Share of each balance that is left or that an insurer has repaid. It backs any bridged token.</summary>
    [Bounds(0, 1)] public Lane<Fraction> KnownBacking { get; } = Lane.Output<Fraction>(1);

    /// <summary>
    /// True once a fraudulent state root, a bug, a hostile upgrade or a theft on the parent chain has taken funds.
    /// </summary>
    [DisplayName("an accepted fraud", IsEvent = true)]
    public FlagLane FraudAccepted { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>Returns the total value in the rollup, including pending withdrawals.</summary>
    public Vec Total(int i) => Tvl[i] + Pending[i];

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
    /// Processes deposits and withdrawals. Requests enter the holding period after <paramref name="timeToRoot"/>, and
    /// do not age on paths where they are held.
    /// </summary>
    /// <returns>The value requested in the tick.</returns>
    public Vec Step(in Tick tick, int i, Mask chainUp, Vec timeToRoot, Mask held)
    {
        var byUsers = Tvl[i] * ExitShare(i);
        var retainedShare = 1 - Haircut[i];
        var sent = Senders.Admit(i, room: Vec.Where(retainedShare > 0, (Tvl[i] - byUsers) / retainedShare));
        var requested = Vec.Min(byUsers + sent * retainedShare, Tvl[i]);
        var deposited = Vec.Where(chainUp, Tvl[i] * (p.EntryRate * tick.Years));
        Tvl[i] += deposited - requested;
        Requested[i] += requested;

        // The requests are taken as evenly spread over their ages.
        var age = RequestAge[i] + tick.Seconds;
        RequestAge[i] = Vec.Select(chainUp, Vec.Min(age, timeToRoot), age);
        var posted = Requested[i] * (1 - RequestAge[i] / age);
        Requested[i] -= posted;

        var elapsed = Vec.Where(chainUp & !held, tick.Seconds);
        Matured[i] += Mature(i, posted, elapsed, tick.Seconds);
        var paid = Vec.Where(chainUp, Vec.Min(Matured[i], p.ExitCapacity * tick.Seconds));
        Matured[i] -= paid;
        Pending[i] = Vec.Max(Pending[i] + requested - paid, 0);
        var backlog = Vec.Max(Backlog[i] + requested - elapsed * p.ExitCapacity, 0);
        MeanBacklog[i] = 0.5 * (Backlog[i] + backlog);
        Backlog[i] = backlog;
        FollowStoppages(tick, i, requested, timeToRoot, isPaused: !chainUp | held);

        // Senders hold claims, whose value a theft has lowered. Nothing is released once it has taken everything.
        var claimsPerDollar = Vec.Where(retainedShare > 0, 1 / retainedShare);
        var queue = Vec.Select(retainedShare > 0, Pending[i] * claimsPerDollar, double.MaxValue);
        Senders.Release(i, sent, (requested * claimsPerDollar, queue), KnownBacking[i], transitTime: 0);
        Entered[i] += deposited;
        Exited[i] += paid;

        EarlierExitsTime[i] = Vec.Max((tick.IsFirst ? timeToRoot + hold : EarlierExitsTime[i]) - elapsed, 0);
        ExitQueue[i] = Pending[i] + EarlierExitsTime[i] * _earlierExitRate * (1 - Haircut[i]);
        LockedCost[i] += ExitQueue[i] * (p.CapitalCost * tick.Years);
        return requested;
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
        Pending[i] *= retainedShare;
        Backlog[i] *= retainedShare;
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

    /// <summary>Publishes the claim on an insurer, the withdrawal delay and the fees for fast exits.</summary>
    /// <param name="tick">The current tick.</param>
    /// <param name="i">The vector of paths.</param>
    /// <param name="requested">Value requested in the tick.</param>
    /// <param name="wait">Mean time that a withdrawal takes to mature, and the part of it that pauses add.</param>
    /// <param name="rootInterval">Time between state roots.</param>
    public void Publish(in Tick tick, int i, Vec requested, (Vec Total, Vec Paused) wait, Vec rootInterval)
    {
        TotalValue[i] = Total(i);
        InsuranceCover.Claim(i, Stolen[i]);
        KnownBacking[i] = 1 - Vec.Where(Stolen[i] > 0, Haircut[i] * (InsuranceCover.Shortfall[i] / Stolen[i]));
        var backlogTime = Backlog[i] * (1 / p.ExitCapacity);
        WithdrawalDelay[i] = wait.Total + backlogTime;
        UsualWait[i] = Vec.Select(IsStalled[i] & !tick.IsFirst, UsualWait[i], wait.Total - wait.Paused);
        var foreseen = UsualWait[i] + MeanBacklog[i] * (1 / p.ExitCapacity);
        MeanWait.Record(tick, i, requested, foreseen, HeldUp[i], WithdrawalDelay[i]);
        FastExitFee[i] = requested * p.FastExitShare * (WithdrawalDelay[i] * _feePerSecond + p.FastExitMargin);

        // A request that waits for a whole pause is ahead of the backlog that the pause causes.
        var utilisation = Vec.Min(requested * (1 / (p.ExitCapacity * tick.Seconds)), 1);
        WithdrawalDelayMax[i] = WithdrawalDelay[i] + 0.5 * rootInterval - Vec.Min(backlogTime, Paused[i] * utilisation);
    }

    private void FollowStoppages(in Tick tick, int i, Vec requested, Vec timeToRoot, Mask isPaused)
    {
        // While no root becomes final, the time to the next one is reported as the time since the last.
        var slip = (timeToRoot - PreviousTimeToRoot[i]) * (1 / tick.Seconds);
        PreviousTimeToRoot[i] = timeToRoot;
        IsStalled[i] = !tick.IsFirst & (slip > MinStallSlip);
        RequestedInStall[i] = Vec.Where(IsStalled[i], RequestedInStall[i] + requested);
        var stalled = Vec.Where(IsStalled[i], slip * (RequestedInStall[i] - 0.5 * requested));
        HeldUp[i] = Vec.Select(isPaused, Vec.Max(Pending[i] - 0.5 * requested, 0), stalled);
    }

    private Vec ExitShare(int i)
    {
        // Both branches give identical results. The first only avoids the exponential when there is no shock.
        var multiple = OutflowMultiple[i];
        return Vec.Equal(multiple, 1).All
            ? _exitShare
            : -LaneMath.Expm1(_exitExponent * Vec.Max(multiple, 0));
    }

    private Layout GetLayout(double seconds)
    {
        var oldest = (int)Math.Clamp(Math.Floor(hold / seconds), 1, Cohorts);
        return new Layout(oldest, Math.Max(hold / oldest, seconds));
    }

    /// <summary>Ages the withdrawals and their pauses, and returns the value that has waited long enough.</summary>
    private Vec Mature(int i, Vec posted, Vec elapsed, double seconds)
    {
        if (_layout != _previousLayout)
        {
            Regroup(Waiting, i);
            Regroup(Pauses, i);
            CohortAge[i] = 0;
        }

        var matured = AgeCohorts(Waiting, i, posted, elapsed, seconds);
        if (((Paused[i] > 0) | (elapsed < seconds)).Any)
        {
            AgeCohorts(Pauses, i, seconds - elapsed, elapsed, seconds);
            Paused[i] = 0;
            for (var row = 0; row <= _layout.Oldest; row++)
            {
                Paused[i] += Pauses[row, i];
            }
        }

        CohortAge[i] += elapsed;
        CohortAge[i] -= Vec.Where(CohortAge[i] >= _layout.Width, _layout.Width);
        return matured;
    }

    /// <summary>Moves amounts to the cohorts of the new layout that mature at the same times.</summary>
    private void Regroup<TUnit>(Lane<TUnit> cohorts, int i)
        where TUnit : IUnit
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
                regrouped[target] += cohorts[row, i] * (share - shareBefore);
                shareBefore = share;
            }
        }

        for (var row = 0; row <= Cohorts; row++)
        {
            cohorts[row, i] = regrouped[row];
        }
    }

    /// <summary>
    /// Adds an amount evenly over the tick, ages the cohorts and returns the amount that has waited long enough.
    /// </summary>
    private Vec AgeCohorts<TUnit>(Lane<TUnit> cohorts, int i, Vec posted, Vec elapsed, double seconds)
        where TUnit : IUnit
    {
        var oldest = _layout.Oldest;
        var released = cohorts[oldest, i] * Vec.Min(elapsed / (_layout.Width - CohortAge[i]), 1);
        cohorts[oldest, i] -= released;

        // If the holding period is shorter than the tick, part of the posted value matures within the tick.
        var maturedInTick = Vec.Where(elapsed > 0, posted * Math.Max(1 - hold / seconds, 0));
        released += maturedInTick;
        posted -= maturedInTick;

        var timeAfterShift = CohortAge[i] + elapsed - _layout.Width;
        var shifts = timeAfterShift >= 0;
        var postedAfterShift = Vec.Where(shifts, posted * Vec.Min(timeAfterShift * (1 / seconds), 1));
        cohorts[0, i] += posted - postedAfterShift;
        if (shifts.Any)
        {
            for (var row = oldest; row > 0; row--)
            {
                cohorts[row, i] = Vec.Select(shifts, cohorts[row - 1, i], cohorts[row, i]);
            }

            cohorts[0, i] = Vec.Select(shifts, postedAfterShift, cohorts[0, i]);
            var releasedFromNext = Vec.Where(shifts, cohorts[oldest, i] * (timeAfterShift / _layout.Width));
            cohorts[oldest, i] -= releasedFromNext;
            released += releasedFromNext;
        }

        return released;
    }

    /// <summary>The row of the cohort that is maturing, and the width of each cohort in seconds.</summary>
    private readonly record struct Layout(int Oldest, double Width);
}
