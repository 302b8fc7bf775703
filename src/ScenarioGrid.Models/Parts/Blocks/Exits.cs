namespace ScenarioGrid.Models.Parts.Blocks;

/// <summary>Parameters of <see cref="Exits"/>.</summary>
public sealed record ExitParameters : PartParameters
{
    /// <summary>Value locked at the start.</summary>
    [Bounds(0, 1e12)] public Quantity<Usd> Tvl { get; init; } = new(2_000_000_000);

    /// <summary>Share of the locked value per year that asks to leave; 0.2 % a day (unverified).</summary>
    [Bounds(0, 3650)] public Quantity<PerYear> ExitRate { get; init; } = new(0.73);

    /// <summary>Share of the locked value per year that comes in (unverified).</summary>
    [Bounds(0, 365)] public Quantity<PerYear> EntryRate { get; init; } = new(0.73);

    /// <summary>Value per second that the parent chain can pay out: about five exits of 20,000 USD a block
    /// (unverified).</summary>
    [Bounds(1, 1e9)] public Quantity<UsdPerSecond> ExitCapacity { get; init; } = new(8300);

    /// <summary>Cost of capital per year of value that waits; 4 to 8 % (unverified).</summary>
    [Bounds(0, 2)] public Quantity<PerYear> CapitalCost { get; init; } = new(0.05);

    /// <summary>Share of exits that a liquidity provider pays out at once (unverified).</summary>
    [Bounds(0, 1)] public Quantity<Fraction> FastExitShare { get; init; } = new(0.3);

    /// <summary>Margin of the liquidity provider (unverified).</summary>
    [Bounds(0, 0.1)] public Quantity<Fraction> FastExitMargin { get; init; } = new(0.0005);
}

/// <summary>Value locked in a rollup, and the way out of it: under a root, through a wait, to the parent
/// chain.</summary>
/// <remarks>
/// <code>
/// requested   exitRate of the value locked, until the next root
/// waiting     hold, in 32 age cohorts that age only while nothing is paused
/// matured     paid at exitCapacity while the parent chain is up
/// lockedCost' = lockedCost + queue r h,   fast exit fee = (r + fraud) delay + margin
/// </code>
/// <para>The queue rounds a wait shorter than a tick up to one tick. Exits of one cohort leave evenly, so one may be
/// paid a 32nd of the wait early or late; steady flows wait exactly the hold. What is stolen is taken pro rata from
/// everything. Source: own derivation.</para>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="hold">Seconds from a root to payment.</param>
public sealed class Exits(ExitParameters p, double hold) : Part
{
    private const int Cohorts = 32;

    private int _oldest;
    private double _cohortWidth, _exitExponent, _exitShare, _feePerSecond;

    /// <summary>Multiplies the rate of exits: a run on the rollup.</summary>
    public Lane<Number> ExitMultiple { get; } = Lane.Dial<Number>(1);

    /// <summary>Time since the last root.</summary>
    public Lane<Second> RootAge { get; } = Lane.State<Second>();

    /// <summary>Age of the youngest cohort of exits.</summary>
    public Lane<Second> CohortAge { get; } = Lane.State<Second>();

    /// <summary>Exits that wait out the hold by age, youngest first.</summary>
    [Holds("usd")] public Lane<Usd> Waiting { get; } = Lane.State<Usd>(0, Cohorts + 1);

    /// <summary>Exits asked for, not yet under a root.</summary>
    [Holds("usd")] public Lane<Usd> Requested { get; } = Lane.State<Usd>();

    /// <summary>Exits that are final and wait for block space.</summary>
    [Holds("usd")] public Lane<Usd> Matured { get; } = Lane.Output<Usd>();

    /// <summary>Time that exits now on their way have been paused.</summary>
    public Lane<Second> Paused { get; } = Lane.State<Second>();

    /// <summary>Time since the last pause.</summary>
    public Lane<Second> Quiet { get; } = Lane.State<Second>();

    /// <summary>Value that came in during the tick.</summary>
    [Enters("usd")] public Lane<Usd> Entered { get; } = Lane.State<Usd>();

    /// <summary>Value that went out during the tick: exits and loot.</summary>
    [Leaves("usd")] public Lane<Usd> Left { get; } = Lane.State<Usd>();

    /// <summary>Value locked and not leaving.</summary>
    [Holds("usd")] [Bounds(0)] [Called("value locked")]
    public Lane<Usd> Tvl { get; } = Lane.Output<Usd>(p.Tvl, Over.Final);

    /// <summary>Time until an exit asked for now is paid, the slowest of those in flight.</summary>
    [Bounds(0)] public Lane<Second> WithdrawalDelay { get; } = Lane.Output<Second>(hold, Over.Mean);

    /// <summary>The longest of those times over the path.</summary>
    [Bounds(0)] public Lane<Second> WithdrawalDelayMax { get; } = Lane.Output<Second>(hold, Over.Max);

    /// <summary>Value of all exits that wait: asked for, on hold, or matured.</summary>
    [Bounds(0)] public Lane<Usd> ExitQueue { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>Capital cost of the exit queue so far.</summary>
    [Bounds(0)] [Called("cost of locked capital")]
    public Lane<Usd> LockedCost { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Fees paid for fast exits in the tick.</summary>
    [Bounds(0)] public Lane<Usd> FastExitFee { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Value stolen so far.</summary>
    [Bounds(0)] [Harm] [Called("value stolen")]
    public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Share of what everybody had that was stolen.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Haircut { get; } = Lane.Output<Fraction>();

    /// <summary>1 from the first false root accepted on: its mean is the probability of fraud.</summary>
    [Bounds(0, 1)] [Called("an accepted fraud", IsEvent = true)]
    public Lane<Fraction> FraudAccepted { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Everything in the rollup.</summary>
    public Vec Total(int i) => Tvl[i] + ExitQueue[i];

    /// <summary>Works out what is the same on every path. Fraud is the chance per year that an exit on its way is lost
    /// to it.</summary>
    public void Begin(in Tick tick, double fraud)
    {
        _oldest = (int)Math.Clamp(Math.Floor(hold / tick.Seconds), 1, Cohorts);
        _cohortWidth = Math.Max(hold / _oldest, tick.Seconds);
        _exitExponent = -p.ExitRate * tick.Years;
        _exitShare = -LaneMath.Expm1(_exitExponent);
        _feePerSecond = (p.CapitalCost + fraud) / Tick.YearSeconds;
    }

    /// <summary>Opens the books of a tick.</summary>
    public void Open(int i) => Entered[i] = Left[i] = 0;

    /// <summary>Lets value in, and exits on their way: roots come at an interval where somebody can post one, and where
    /// exits are held none comes nearer to its payment.</summary>
    public void Step(in Tick tick, int i, Mask chainUp, Mask postable, Vec interval, Mask held)
    {
        var wants = Tvl[i] * ExitShare(i);
        var arrives = Vec.Where(chainUp, Tvl[i] * (p.EntryRate * tick.Years));
        Tvl[i] += arrives - wants;
        Requested[i] += wants;
        ExitQueue[i] += wants;
        FastExitFee[i] = wants * p.FastExitShare * (WithdrawalDelay[i] * _feePerSecond + p.FastExitMargin);

        RootAge[i] += Vec.Where(chainUp, tick.Seconds);
        var posts = chainUp & postable & (RootAge[i] >= interval);
        Waiting[0, i] += Vec.Where(posts, Requested[i]);
        Requested[i] = Vec.Where(!posts, Requested[i]);
        var covered = Vec.Where(posts, interval * Vec.Floor(RootAge[i] * (1 / interval)));
        RootAge[i] = Vec.Max(RootAge[i] - covered, 0);

        var paused = held | !chainUp;
        Matured[i] += Age(i, Vec.Where(!paused, tick.Seconds));
        var paid = Vec.Where(chainUp, Vec.Min(Matured[i], p.ExitCapacity * tick.Seconds));
        Matured[i] -= paid;
        ExitQueue[i] = Vec.Max(ExitQueue[i] - paid, 0);
        Entered[i] += arrives;
        Left[i] += paid;
        Pause(i, paused, tick.Seconds);
    }

    /// <summary>Takes value from everything in the rollup, pro rata.</summary>
    /// <returns>The value lost.</returns>
    public Vec Lose(int i, Mask lost, Vec value)
    {
        if (lost.None)
        {
            return 0;
        }

        var total = Total(i);
        var loot = Vec.Where(lost, Vec.Min(value, total));
        var kept = Vec.Max(1 - loot / Vec.Max(total, 1e-300), 0);
        Tvl[i] *= kept;
        Requested[i] *= kept;
        Matured[i] *= kept;
        ExitQueue[i] *= kept;
        for (var row = 0; row <= Cohorts; row++)
        {
            Waiting[row, i] *= kept;
        }

        Haircut[i] = 1 - (1 - Haircut[i]) * kept;
        Stolen[i] += loot;
        Left[i] += loot;
        FraudAccepted[i] = Vec.Select(lost & (loot > 0), 1, FraudAccepted[i]);
        return loot;
    }

    /// <summary>Tells what waiting costs, and how long it takes from now on: an exit that nobody holds up has matured
    /// after the wait.</summary>
    public void Publish(in Tick tick, int i, Vec wait)
    {
        LockedCost[i] += ExitQueue[i] * (p.CapitalCost * tick.Years);
        WithdrawalDelay[i] = WithdrawalDelayMax[i] = wait + Matured[i] * (1 / p.ExitCapacity);
    }

    private Vec ExitShare(int i)
    {
        // The same bits either way: an undisturbed multiple only spares the exponential.
        var multiple = ExitMultiple[i];
        return Vec.Equal(multiple, 1).All
            ? _exitShare
            : -LaneMath.Expm1(_exitExponent * Vec.Max(multiple, 0));
    }

    /// <summary>Ages the cohorts and returns the value that has waited long enough.</summary>
    private Vec Age(int i, Vec passed)
    {
        var room = _cohortWidth - CohortAge[i];
        var released = Waiting[_oldest, i] * Vec.Min(passed / room, 1);
        Waiting[_oldest, i] -= released;
        CohortAge[i] += passed;
        var full = CohortAge[i] >= _cohortWidth;
        if (full.Any)
        {
            for (var row = _oldest; row > 0; row--)
            {
                Waiting[row, i] = Vec.Select(full, Waiting[row - 1, i], Waiting[row, i]);
            }

            Waiting[0, i] = Vec.Where(!full, Waiting[0, i]);
            CohortAge[i] -= Vec.Where(full, _cohortWidth);
            var more = Vec.Where(full, Waiting[_oldest, i] * (CohortAge[i] / _cohortWidth));
            Waiting[_oldest, i] -= more;
            released += more;
        }

        return released;
    }

    /// <summary>Keeps the time for which exits in flight were held up, until a whole wait has passed without a
    /// pause.</summary>
    private void Pause(int i, Mask paused, double seconds)
    {
        Quiet[i] = Vec.Where(!paused, Quiet[i] + seconds);
        Paused[i] = Vec.Where(Quiet[i] < hold, Paused[i] + Vec.Where(paused, seconds));
    }
}
