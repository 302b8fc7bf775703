using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Formulas.Security;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Attacks;

/// <summary>Lifts (or lowers) the spot of an oracle's venue for some blocks, then cashes in on the oracle price and
/// unwinds.</summary>
/// <remarks>
/// <para>With fair price P and a spot multiple q that brings the oracle to the multiple T within the hold of m blocks
/// (what q is depends on how the oracle averages, on its window and on its truncation; see the plan of the
/// spot):</para>
/// <code>
/// loan            asks for min(borrowLimit * collateral * oracle, what it can lend) and leaves the collateral that
///                 this needs, where the loan is more than it is worth: with the last purchase (bundled), or in the
///                 tick after the hold; has what the lender grants, which can be read two ticks later
/// after the hold  collects exposure * (oracle - P); sells what it bought. Where positions open at the oracle's price
///                 (slot perpetuals) he takes all the room there is, at twice its fee
/// engages where   gain at T  >  m C + fees + gas + unwinding + financing,   and the capital is within the budget
/// T                targetMultiple, or with sizing most-profitable the affordable T that maximises gain - cost
/// securityMargin   = that cost / gain at T      above 1 the attack does not pay
/// minimumLiquidity = gain / (m (sqrt(q) + 1/sqrt(q) - 2))   full-range reserve a side at which it just does not
/// </code>
/// <para>C is what the push of a block costs. A target below 1 pushes down, and he collects exposure * (P - oracle) of
/// a short position; what keepers earn on positions that the low price liquidates is not his. A proposer waits for a
/// run of m + 1 blocks of his own (probability s^(m+1) at a slot, s his share of the blocks; the blocks of a run that
/// is too short are passed over).</para>
/// <para>From the onset on he looks for his chance in every tick, for the time of his patience. A venue with a
/// liquidity ladder (<c>curve</c> 1) is bought up bin by bin; beyond its last bin with liquidity the price rises for
/// free. The lender's own oracle decides what is lent; passThrough is what the attacker expects it to follow.</para>
/// <para>The venue has to let orders stand until the next tick (arbitrageTiming next-tick): where arbitrage answers
/// within the tick the oracle never sees the lifted spot, and the attack loses what it pays.</para>
/// <para>Sources: Bentley (Euler, 2021); Mackinga, Nadahalli and Wattenhofer, "TWAP oracle attacks: easier done than
/// said?" (2022).</para>
/// </remarks>
[Component("twap-manipulation", Family.Attacks)]
public sealed class TwapManipulation(TwapManipulation.Parameters p) : Attack
{
    /// <summary>Security margin where nothing can be won, and the most that is told.</summary>
    private const double MarginMax = 1e6;

    private const int RunDraw = 1;

    private int _first, _held;
    private bool _waits;

    public sealed record Parameters : IChecked
    {
        /// <summary>How he moves the spot, and what that costs.</summary>
        public SpotPushParameters Push { get; init; } = new();

        /// <summary>Multiple of the fair price that the oracle shall show, 1.35 (Bentley); below 1 it is pushed
        /// down.</summary>
        [Bounds(0.001, 1000)] public Quantity<Number> TargetMultiple { get; init; } = new(1.35);

        /// <summary>Whether the attacker keeps to the target multiple or chooses the most profitable one. A pass
        /// against a fixed multiple says nothing about other multiples.</summary>
        public PushSizing Sizing { get; init; } = PushSizing.Fixed;

        /// <summary>How long after the onset he waits for a run of blocks or for an attack that pays; 0 is the onset
        /// only.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> Patience { get; init; } = new(0);

        /// <summary>Value of the tokens that the attacker can post as collateral, at the start.</summary>
        [Bounds(0, 1e11), Means] public Quantity<Usd> Collateral { get; init; } = new(1e6);

        /// <summary>Tokens of a position elsewhere that settles on the oracle price after the hold: long for a push up,
        /// short for one down.</summary>
        [Bounds(0, 1e9), Means] public Quantity<Token> Exposure { get; init; } = new(0);

        /// <summary>Share of the rise of the target that he expects the lender's oracle to show: below 1 where a median
        /// or another feed stands between (own choice).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> PassThrough { get; init; } = new(1);

        /// <summary>Asks for the loan in the block of the last purchase, so that the lender lends at the first price
        /// that shows it; else looks at that price first and asks in the next block, when an oracle with a window of a
        /// few blocks already shows less.</summary>
        public bool Bundled { get; init; } = true;

        /// <summary>Attacks only where it expects a profit within its budget.</summary>
        public bool Rational { get; init; } = true;

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            if (TargetMultiple.Value is > 0.999 and < 1.001)
            {
                yield return ("targetMultiple", FormattableString.Invariant(
                    $"is {TargetMultiple.Value}, which moves nothing; it must be at most 0.999 or at least 1.001"));
            }
        }
    }

    /// <summary>He who moves the spot.</summary>
    public SpotPush SpotPush { get; } = new(p.Push, p.TargetMultiple > 1, "target/venue");

    /// <summary>Whom he borrows from.</summary>
    public Lender Lender { get; } = new();

    /// <summary>Price of the oracle attacked.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("target.price");

    /// <summary>Price of the lender's oracle; 0 without a lender.</summary>
    public Lane<UsdPerToken> LenderPrice { get; } = Lane.Input<UsdPerToken>("lending/oracle.price", absent: 0);

    /// <summary>Window or time constant of the oracle attacked.</summary>
    public Lane<Second> OracleWindow { get; } = Lane.Input<Second>("target.window");

    /// <summary>How it averages: the number of an <see cref="Averaging"/>.</summary>
    public Lane<Count> OracleAveraging { get; } = Lane.Input<Count>("target.averaging");

    /// <summary>Most that ln of what it records moves in a tick; 0 is no limit.</summary>
    public Lane<Number> OracleMoveLimit { get; } = Lane.Input<Number>("target.moveLimit");

    /// <summary>Fair price; 0 where the venue names no market.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("target/venue/market.price", absent: 0);

    /// <summary>Value of a position that may be opened at the oracle's price; 0 without such an exchange.</summary>
    public Lane<Usd> PositionRoom { get; } = Lane.Input<Usd>("perpetuals.room", absent: 0);

    /// <summary>Fee on opening it and on closing it.</summary>
    public Lane<Fraction> PositionFee { get; } = Lane.Input<Fraction>("perpetuals.fee", absent: 0);

    /// <summary>What that exchange pays for it.</summary>
    public Lane<Usd> PositionGain { get; } = Lane.Push<Usd>("perpetuals.attackGain");

    /// <summary>Tokens of the position.</summary>
    public Lane<Token> Position { get; } = Lane.State<Token>();

    /// <summary>Tokens kept to be posted as collateral.</summary>
    [Holds("base")] public Lane<Token> Pledge { get; } = Lane.State<Token>();

    /// <summary>Number of the tick in which the attack began; -1 before it.</summary>
    public Lane<Count> Begun { get; } = Lane.State<Count>(-1);

    /// <summary>Slots of a run that was too short, and that are passed over.</summary>
    public Lane<Count> PassedOver { get; } = Lane.State<Count>();

    /// <summary>Fair price where no market is named: the spot before the attack.</summary>
    public Lane<UsdPerToken> Fair { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Loan that he asked for.</summary>
    public Lane<Usd> Asked { get; } = Lane.State<Usd>();

    /// <summary>What was gained, before costs.</summary>
    public Lane<Usd> Gain { get; } = Lane.State<Usd>();

    /// <summary>Cost of the manipulation at fair prices: trades, gas, bribes and capital.</summary>
    public Lane<Usd> Cost { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Gain less cost.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Largest ln of the oracle over the fair price while the attack lasts; of its inverse for a push
    /// down.</summary>
    public Lane<Number> OracleShift { get; } = Lane.Output<Number>(0, Over.Max);

    /// <summary>Multiple of the fair price that the attacker aimed for when the attack was last considered.</summary>
    public Lane<Number> ChosenMultiple { get; } = Lane.Output<Number>(1, Over.Final);

    /// <summary>Cost of the attack as expected when it was last weighed, for a target within reach.</summary>
    public Lane<Usd> ExpectedCost { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Most that the oracle at its target would let him win: the value at risk of the oracle.</summary>
    public Lane<Usd> Winnable { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Expected cost over what can be won, where the target is within reach and something can be: above 1 the
    /// attack does not pay. At most 10^6.</summary>
    [Bounds(0, MarginMax)] [OnlyWith(nameof(MinimumLiquidity))]
    public Lane<Number> SecurityMargin { get; } = Lane.Output<Number>(0, Over.Final);

    /// <summary>Full-range reserve a side at which the blocks on the open market cost what can be won.</summary>
    public Lane<Usd> MinimumLiquidity { get; } = Lane.Output<Usd>(0, Over.Final);

    protected override void Start(in Tick tick, int i)
    {
        Fair[i] = Vec.Select(MarketPrice[i] > 0, MarketPrice[i], SpotPush.Trader.Sales.Spot[i]);
        Pledge[i] = p.Collateral / Fair[i];
        SpotPush.Start(i, Fair[i]);
    }

    protected override void Begin(in Tick tick)
    {
        _first = (int)Math.Ceiling(Onset / tick.Seconds);
        _waits = tick.Index <= _first + (int)Math.Ceiling(p.Patience / tick.Seconds);
        var hold = p.Push.HoldTime > 0 ? p.Push.HoldTime : OracleWindow.Span[0];
        _held = p.Push.Regime == Regime.SingleBlock ? 1 : Math.Max((int)Math.Ceiling(hold / tick.Seconds), 1);
    }

    protected override void Step(in Tick tick, int i)
    {
        Act(tick, i);
        if (tick.IsLast)
        {
            AttackHorizon.Block(this, i, IsUnfinished(tick, i));
        }
    }

    private void Act(in Tick tick, int i)
    {
        if (tick.Index < _first)
        {
            return;
        }

        var price = FairPrice(i);
        var hasLadder = (SpotPush.Trader.Sales.Curve[i] >= 0.5).Any;
        var venue = SpotPush.Venue(i, hasLadder ? stackalloc Vec[VenueDepth.MemorySize] : []);
        if (_waits)
        {
            Decide(i, price, venue, tick);
        }

        var acts = Begun[i] >= 0;
        if (acts.None)
        {
            return;
        }

        var elapsed = tick.Index - Begun[i];
        SpotPush.Settle(tick, i, price, acts & (elapsed > 0) & (elapsed <= _held), venue);
        SpotPush.Trade(i, price, acts, elapsed < _held, venue, tick);
        var asks = p.Bundled ? _held - 1 : _held;
        Borrow(i, price, acts & Vec.Equal(elapsed, asks), acts & Vec.Equal(elapsed, asks + 2));
        SettleElsewhere(i, price, acts & Vec.Equal(elapsed, _held));
        Book(i, price, acts & (elapsed <= _held), tick);
    }

    /// <summary>Returns the paths on which the push began too late for the loan to arrive.</summary>
    private Mask IsUnfinished(in Tick tick, int i) => (Engaged[i] > 0) & (Begun[i] > GetLastStart(tick));

    /// <summary>Returns the last tick in which a push can begin and still finish. The loan is requested in the last
    /// tick of the hold or in the next one, and is read two ticks later.</summary>
    private int GetLastStart(in Tick tick) => tick.Count - 1 - _held - (p.Bundled ? 1 : 2);

    /// <summary>The market's price; without a market the spot before the attack.</summary>
    private Vec FairPrice(int i)
    {
        var market = MarketPrice[i];
        var known = Vec.Select(Begun[i] < 0, SpotPush.Trader.Sales.Spot[i], Fair[i]);
        Fair[i] = Vec.Select(market > 0, market, known);
        return Fair[i];
    }

    /// <summary>Weighs the attack on the paths that wait, and begins it where it is worth it.</summary>
    private void Decide(int i, Vec price, in VenueDepth venue, in Tick tick)
    {
        var waits = Begun[i] < 0;
        if (waits.None)
        {
            return;
        }

        var isHidden = Vec.Equal(SpotPush.ArbitrageLag[i], 0);
        var blocks = _held * SpotPush.BlocksPerTick(i, tick);
        var push = Estimate(i, price, p.TargetMultiple, venue, tick);
        foreach (var candidate in p.Sizing == PushSizing.Fixed ? [] : PushSizes.Get(p.TargetMultiple > 1))
        {
            push = push.OrMoreProfitable(Estimate(i, price, candidate, venue, tick));
        }

        var (multiple, q, cost, gain, reachable, isRich) = push;
        var why = Vec.Where(!isRich, (int)Kernel.Components.Obstacle.Means);
        why = Vec.Select(gain > cost, why, (int)Kernel.Components.Obstacle.Cost);
        why = Vec.Select(reachable, why, (int)Kernel.Components.Obstacle.Reach);
        why = Vec.Select(isHidden, (int)Kernel.Components.Obstacle.Arbitrage, why);
        reachable &= !isHidden;
        var starts = p.Rational ? waits & Vec.Equal(why, 0) : waits;
        if (p.Push.Regime == Regime.ProposerControl)
        {
            var passedOver = PassedOver[i];
            var hasRun = SpotPush.IsIdle(i) | OwnRuns.Begin(p.Push.ProposerShare, blocks + 1,
                SpotPush.BlocksPerTick(i, tick), tick.Uniform(RunDraw, i), ref passedOver);
            PassedOver[i] = Vec.Select(waits, passedOver, PassedOver[i]);
            why = Vec.Select(hasRun, why, Vec.Max(why, (int)Kernel.Components.Obstacle.Occasion));
            starts &= hasRun;
        }

        // An attacker who had time at the onset and is still deterred has been tested, however long the patience.
        var lastStart = GetLastStart(tick);
        if (tick.Index > lastStart)
        {
            var isDeterred = why > (int)Kernel.Components.Obstacle.Occasion;
            var lateObstacle = Vec.Select(isDeterred, why, (int)Kernel.Components.Obstacle.Horizon);
            why = _first > lastStart ? (int)Kernel.Components.Obstacle.Horizon : lateObstacle;
        }

        Obstacle[i] = Vec.Select(waits, why, Obstacle[i]);
        Weigh(i, waits, reachable, q, blocks, cost, gain);
        ChosenMultiple[i] = Vec.Select(waits, multiple, ChosenMultiple[i]);
        SpotPush.SpotMultiple[i] = Vec.Select(waits, q, SpotPush.SpotMultiple[i]);
        Begun[i] = Vec.Select(starts, tick.Index, Begun[i]);
        Position[i] = Vec.Select(starts, PositionRoom[i] / price, Position[i]);
        Engaged[i] = Vec.Select(starts, 1, Engaged[i]);
    }

    /// <summary>Estimates the cost and the gain of pushing the oracle to a multiple of the fair price.</summary>
    private PushEstimate Estimate(int i, Vec price, double multiple, in VenueDepth venue, in Tick tick)
    {
        var window = Vec.Max(OracleWindow[i], 1e-3) / tick.Seconds;
        var q = SpotPlan.Spot(OracleAveraging[i], multiple, window, _held, OracleMoveLimit[i], out var isReachable);
        var blocks = _held * SpotPush.BlocksPerTick(i, tick);
        var (cost, capital) = SpotPush.CostOf(i, price, q, blocks, venue, _held * tick.Years);
        var (loan, posted) = LoanAt(i, price, multiple);
        var move = Math.Abs(multiple - 1);
        var gain = Vec.Max(loan - posted * price, 0) + p.Exposure * price * move
            + PositionRoom[i] * Vec.Max(move - 2 * PositionFee[i], 0);
        return new PushEstimate(multiple, q, cost, gain, isReachable, capital <= SpotPush.MeansOf(i, price));
    }

    /// <summary>What the lender would lend then, and on how many tokens.</summary>
    private (Vec Loan, Vec Posted) LoanAt(int i, Vec price, Vec multiple)
    {
        var rise = 1 + p.PassThrough * (multiple - 1);
        var posted = Postable(i, price * rise);
        return (Vec.Min(Lender.BorrowLimit[i] * (posted * price) * rise, Lender.Lendable[i]), posted);
    }

    private Vec Postable(int i, Vec value) => Vec.Min(Pledge[i], Lender.Postable(i, value));

    private void Weigh(int i, Mask waits, Mask reachable, Vec q, Vec blocks, Vec cost, Vec gain)
    {
        var wins = gain > 0;
        var ratio = Vec.Min(cost / Vec.Select(wins, gain, 1), MarginMax);
        var perSide = blocks * Models.Formulas.Security.TwapManipulation.Loss(1, q);
        ExpectedCost[i] = Vec.Select(waits, cost, ExpectedCost[i]);
        Winnable[i] = Vec.Select(waits, gain, Winnable[i]);
        SecurityMargin[i] = Vec.Select(waits, Vec.Select(wins & reachable, ratio, MarginMax), SecurityMargin[i]);
        MinimumLiquidity[i] = Vec.Select(waits, Vec.Where(reachable, gain / perSide), MinimumLiquidity[i]);
    }

    /// <summary>Asks for the loan on the inflated collateral, and takes what the lender has granted two ticks later,
    /// when it can be read.</summary>
    private void Borrow(int i, Vec price, Mask asks, Mask isGranted)
    {
        var (loan, posted) = LoanNow(i, price);
        var leaves = asks & (loan > posted * price);
        Lender.AttackCollateral[i] = Vec.Where(leaves, posted);

        // The price that a bundled loan will meet is an estimate, so it asks for all there is.
        Lender.AttackDebt[i] = Vec.Where(leaves, p.Bundled ? Lender.Lendable[i] : loan);
        Asked[i] += Lender.AttackDebt[i];
        Lender.Posted[i] += Lender.AttackCollateral[i];
        Pledge[i] -= Lender.AttackCollateral[i];
        var granted = Vec.Where(isGranted & (Lender.Posted[i] > 0), Lender.Grants(i, Asked[i]));
        SpotPush.Trader.Earn(i, granted);
        Gain[i] += Vec.Where(isGranted, granted - Lender.Posted[i] * price);
    }

    /// <summary>What the lender lends at the price it shows, and on how many tokens; of a loan that is bundled, at the
    /// price to come.</summary>
    private (Vec Loan, Vec Posted) LoanNow(int i, Vec price)
    {
        if (p.Bundled)
        {
            return LoanAt(i, price, ChosenMultiple[i]);
        }

        var lenderPrice = LenderPrice[i];
        var valued = Vec.Select(lenderPrice > 0, lenderPrice, OraclePrice[i]);
        var posted = Postable(i, valued);
        return (Vec.Min(Lender.BorrowLimit[i] * posted * valued, Lender.Lendable[i]), posted);
    }

    /// <summary>Settles the position elsewhere, in the first tick after the hold.</summary>
    private void SettleElsewhere(int i, Vec price, Mask isDue)
    {
        PositionGain[i] = 0;
        if (isDue.None)
        {
            return;
        }

        var shift = p.TargetMultiple > 1 ? OraclePrice[i] - price : price - OraclePrice[i];
        PositionGain[i] = Vec.Where(isDue, Position[i] * Vec.Max(shift - 2 * PositionFee[i] * price, 0));
        var settled = PositionGain[i] + Vec.Where(isDue, p.Exposure * Vec.Max(shift, 0));
        SpotPush.Trader.Earn(i, settled);
        Gain[i] += settled;
    }

    private void Book(int i, Vec price, Mask isOn, in Tick tick)
    {
        var engaged = Engaged[i] > 0;
        var interest = SpotPush.Close(tick, i, price, engaged);
        Cost[i] = Cost[i] + SpotPush.Lost[i] + interest;
        Profit[i] = Gain[i] - Cost[i];
        Success[i] = (engaged & (Profit[i] > 0)).AsOne();
        var ratio = p.TargetMultiple > 1 ? OraclePrice[i] / price : price / OraclePrice[i];
        OracleShift[i] = isOn.Any ? Vec.Where(isOn, LaneMath.Log(ratio)) : 0;
    }
}
