using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Formulas.Security;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Attacks;

/// <summary>
/// TWAP oracle manipulation. The attacker raises or lowers the spot price at the oracle's venue for some blocks (the
/// push), profits from the distorted oracle price, and then unwinds the trade.
/// </summary>
/// <remarks>
/// <para>
/// The attacker holds the spot price at q times the fair price P for m blocks (the hold), which moves the oracle to T
/// times the fair price. The value of q depends on the oracle's averaging method, window and truncation (see
/// <see cref="ManipulationPlan"/>). T is targetMultiple, or with the sizing most-profitable the affordable multiple
/// that maximises gain minus cost. C is the cost of holding the price for one block.
/// </para>
/// <code>
/// loan             = min(borrowLimit * collateral tokens * oracle price, lendable cash)
/// position gain    = exposure * (oracle price - P)
/// cost             = m * C + fees + gas + unwinding + financing
/// securityMargin   = cost / gain                                     above 1 the attack is unprofitable
/// minimumLiquidity = gain / (m * (sqrt(q) + 1 / sqrt(q) - 2))        break-even full-range reserve per side
/// </code>
/// <para>
/// The attack starts if the gain at T exceeds the cost and the capital is within the budget. The attacker takes the
/// loan and abandons the collateral if the loan exceeds the collateral's fair value. The request is sent with the last
/// purchase (bundled) or in the tick after the hold, and the amount granted is known two ticks later. After the hold,
/// the attacker collects the position gain and sells the tokens bought. If an exchange in the slot <c>perpetuals</c>
/// opens positions at the oracle price, the attacker also opens the largest position that it allows and pays its fee
/// twice.
/// </para>
/// <para>
/// A target below 1 pushes the price down, and the attacker collects exposure * (P - oracle price) on a short position.
/// The attacker does not receive the keepers' profit on positions that the low price liquidates. An attacker who
/// proposes a share s of the blocks waits for m + 1 consecutive proposals, which start at a given block with
/// probability s^(m+1). The blocks of a shorter sequence are skipped.
/// </para>
/// <para>
/// From the onset, the attacker looks for an opportunity in every tick until the maximum wait ends. A venue that
/// publishes its liquidity per price range (a <see cref="Formulas.Routing.LiquidityLadder"/>) is traded range by range,
/// and the price moves at no cost beyond the last range with liquidity. The lender's own oracle determines the loan.
/// The parameter passThrough is the share of the move that the attacker expects that oracle to follow.
/// </para>
/// <para>
/// If the oracle has a rate limit (maxHourlyChange), T is at most what that limit allows during the hold. The attacker
/// does not extend the hold, so test a longer holdTime too. The rate limit of the lender's oracle bounds the loan.
/// </para>
/// <para>
/// The plan, its cost and the decision do not depend on the tick. If the hold is not a whole number of ticks, the venue
/// shows a smaller move for longer, which takes the oracle to the same T. The attacker then pays for m blocks of that
/// smaller move, so a long tick can overstate the profit.
/// </para>
/// <para>
/// The venue must leave the price in place until the next tick (arbitrageTiming next-tick). If arbitrage acts within
/// the tick, the oracle never sees the manipulated price and the attacker loses the cost of the attack.
/// </para>
/// <para>Sources: Bentley (Euler, 2021); Mackinga, Nadahalli and Wattenhofer, "TWAP oracle attacks: easier done than
/// said?" (2022).</para>
/// </remarks>
[Component("twap-manipulation", Family.Attacks)]
public sealed class TwapManipulation(TwapManipulation.Parameters p) : Attack
{
    /// <summary>Upper limit on the security margin, also reported when there is nothing to gain.</summary>
    private const double MaxSecurityMargin = 1e6;

    private const int ProposalDraw = 1;
    private const double SecondsPerHour = 3600;

    /// <summary>Bound on the log of the move that a rate limit allows, which keeps it finite.</summary>
    private const double MaxLogMove = 100;

    /// <summary>Time in seconds within which two instants count as the same, despite rounding errors.</summary>
    private const double TimeTolerance = 1e-6;

    /// <summary>Blocks of the wait for an opportunity during which ticks stay short.</summary>
    private const double MaxResolvedWait = 600;

    private double _horizon;

    public sealed record Parameters : IConstrainedParameters
    {
        /// <summary>Method and cost of moving the spot price.</summary>
        public SpotManipulationParameters Push { get; init; } = new();

        /// <summary>
        /// Target oracle price as a multiple of the fair price (Bentley: 1.35). Below 1, the price is pushed down.
        /// </summary>
        [Sourced("Bentley")]
        [Bounds(0.001, 1000), Tactic] public Quantity<Number> TargetMultiple { get; init; } = new(1.35);

        /// <summary>
        /// Whether the attacker uses the target multiple or chooses the most profitable one. Passing against a fixed
        /// multiple does not imply passing against other multiples.
        /// </summary>
        [Tactic] public PushSizing Sizing { get; init; } = PushSizing.Automatic;

        /// <summary>
        /// Maximum time after the onset for which the attacker waits for consecutive proposals or a profitable
        /// opportunity. With 0, the attack is considered only at the onset.
        /// </summary>
        [Bounds(0, 31_536_000), Tactic] public Quantity<Second> MaxWait { get; init; } = new(0);

        /// <summary>Value of the tokens that the attacker can post as collateral, at the start.</summary>
        [Bounds(0, 1e11), AttackResource] public Quantity<Usd> Collateral { get; init; } = new(1e6);

        /// <summary>
        /// Size in tokens of an external position that settles at the oracle price after the hold. It is long for an
        /// upward push and short for a downward one.
        /// </summary>
        [Bounds(0, 1e9), AttackResource] public Quantity<Token> Exposure { get; init; } = new(0);

        /// <summary>
        /// Share of the manipulated move that the attacker expects the lender's oracle to follow. It is below 1 if a
        /// median or another feed sits in between (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1), AttackFact] public Quantity<Fraction> PassThrough { get; init; } = new(1);

        /// <summary>
        /// True if the loan is requested in the block of the last purchase, so that it is granted at the first
        /// manipulated price. Otherwise the attacker observes that price and borrows in the next block, when an oracle
        /// with a short window has already started to fall back.
        /// </summary>
        [Tactic] public bool Bundled { get; init; } = true;

        /// <summary>Conditions under which the attacker acts. A rational attacker also needs enough capital.</summary>
        public AttackerParameters Attacker { get; init; } = new();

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

    /// <summary>The trades that manipulate the spot price.</summary>
    public SpotManipulation SpotManipulation { get; } = new(p.Push, p.TargetMultiple > 1, "target/venue");

    /// <summary>The lender from which the attacker borrows.</summary>
    public LenderPorts LenderPorts { get; } = new();

    /// <summary>Price reported by the target oracle.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("target.price");

    /// <summary>Price of the lender's oracle, or 0 without a lender.</summary>
    public Lane<UsdPerToken> LenderPrice { get; } = Lane.Input<UsdPerToken>("lending/oracle.price", fallback: 0);

    /// <summary>Window or time constant of the target oracle.</summary>
    public Lane<Second> OracleWindow { get; } = Lane.Input<Second>("target.window");

    /// <summary>Averaging method of the target oracle, as the numeric value of an <see cref="Averaging"/>.</summary>
    public Lane<Count> OracleAveraging { get; } = Lane.Input<Count>("target.averaging");

    /// <summary>Maximum change per block in the log price that the oracle records. 0 means no limit.</summary>
    public Lane<Number> OracleMoveLimit { get; } = Lane.Input<Number>("target.moveLimit");

    /// <summary>Time between the blocks of the oracle's chain, or 12 s without a chain.</summary>
    public Lane<Second> OracleBlockInterval { get; } =
        Lane.Input<Second>("target/chain.blockInterval?", RefillPorts.DefaultBlockInterval);

    /// <summary>Rate limit of the target oracle, as a change of the log price per hour. 0 means no limit.</summary>
    public Lane<Number> OracleRateLimit { get; } = Lane.Input<Number>("target.hourlyLogLimit?", fallback: 0);

    /// <summary>Rate limit of the lender's oracle, as a change of the log price per hour. 0 means no limit.</summary>
    public Lane<Number> LenderRateLimit { get; } = Lane.Input<Number>("lending/oracle.hourlyLogLimit?", fallback: 0);

    /// <summary>True if orders cannot move the venue's spot price beyond its table of depth.</summary>
    public FlagLane IsSpotBounded { get; } = FlagLane.Input("target/venue.isSpotBounded?", fallback: false);

    /// <summary>Fair price, or 0 if the venue has no market.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("target/venue/market.price", fallback: 0);

    /// <summary>
    /// Value of the position that can be opened at the oracle price, or 0 without a perpetuals exchange.
    /// </summary>
    public Lane<Usd> PositionRoom { get; } = Lane.Input<Usd>("perpetuals.openInterestLimit", fallback: 0);

    /// <summary>Fee for opening the perpetual position, and again for closing it.</summary>
    public Lane<Fraction> PositionFee { get; } = Lane.Input<Fraction>("perpetuals.fee", fallback: 0);

    /// <summary>Profit that the perpetuals exchange pays on the position.</summary>
    public Lane<Usd> PositionGain { get; } = Lane.Push<Usd>("perpetuals.attackGain");

    /// <summary>Size of the perpetual position in tokens.</summary>
    public Lane<Token> Position { get; } = Lane.State<Token>();

    /// <summary>Tokens kept to be posted as collateral.</summary>
    [Balance("base")] public Lane<Token> Pledge { get; } = Lane.State<Token>();

    /// <summary>Index of the tick in which the attack started, or -1 before it.</summary>
    public Lane<Count> StartTick { get; } = Lane.State<Count>(-1);

    /// <summary>Index of the last tick of the hold, or -1 until that tick.</summary>
    public Lane<Count> LastHoldTick { get; } = Lane.State<Count>(-1);

    /// <summary>Time at which the planned hold ends.</summary>
    public Lane<Second> PlannedEnd { get; } = Lane.State<Second>();

    /// <summary>Time at which the simulated hold ends, after it was rounded up to whole ticks.</summary>
    public Lane<Second> SimulatedEnd { get; } = Lane.State<Second>();

    /// <summary>Blocks to skip because they belong to a sequence of proposals that is too short.</summary>
    public Lane<Count> SkippedSlots { get; } = Lane.State<Count>();

    /// <summary>Fair price. Without a market, it is the spot price before the attack.</summary>
    public Lane<UsdPerToken> Fair { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Loan amount requested.</summary>
    public Lane<Usd> LoanRequested { get; } = Lane.State<Usd>();

    /// <summary>Gross gain before costs.</summary>
    public Lane<Usd> Gain { get; } = Lane.State<Usd>();

    /// <summary>Cost of the manipulation at fair prices: trades, gas, bribes and capital.</summary>
    public Lane<Usd> Cost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Largest amount of the attacker's own capital in use, including the collateral posted.</summary>
    [Bounds(0)] public Lane<Usd> Capital { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Loans in excess of the collateral's fair value, plus the gains paid on positions.</summary>
    [Bounds(0)] public Lane<Usd> VictimLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Gain minus cost.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Largest log ratio of the oracle price to the fair price during the attack. The ratio is inverted for a downward
    /// push.
    /// </summary>
    public Lane<Number> OracleShift { get; } = Lane.Output<Number>(0, Aggregation.Max);

    /// <summary>Multiple of the fair price that the attacker aimed for when the attack was last considered.</summary>
    public Lane<Number> ChosenMultiple { get; } = Lane.Output<Number>(1, Aggregation.Final);

    /// <summary>Expected cost when the attack was last evaluated, if the target multiple is reachable.</summary>
    public Lane<Usd> ExpectedCost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Maximum gain if the oracle reaches the target multiple. This is the value that the oracle puts at risk.
    /// </summary>
    public Lane<Usd> PotentialGain { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Expected cost divided by the potential gain, capped at 10^6. The attack is unprofitable above 1. It is defined
    /// if the target multiple is reachable and the gain is positive.
    /// </summary>
    [Bounds(0, MaxSecurityMargin)] [DefinedWhen(nameof(MinimumLiquidity))]
    public Lane<Number> SecurityMargin { get; } = Lane.Output<Number>(0, Aggregation.Final);

    /// <summary>
    /// Reserve per side of a full-range pool at which the attacker's losses to arbitrageurs equal the potential gain.
    /// </summary>
    public Lane<Usd> MinimumLiquidity { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <inheritdoc/>
    public override IEnumerable<string> CheckStart()
    {
        if (IsSpotBounded[0].Any)
        {
            yield return "the target oracle reads an aggregator-venue, whose price cannot leave its table of depth, so "
                + "the attack would be understated; let the oracle read a pool or an order-book-venue";
        }
    }

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) =>
        Math.Min(p.MaxWait, MaxResolvedWait * blockSeconds) + HoldSeconds(0)[0] + 4 * blockSeconds;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds)
    {
        // On a fast chain, a long hold is simulated in steps of several blocks.
        var step = AttackWindow.GetTickLimit(HoldSeconds(0)[0], blockSeconds).LongestTick;
        var seconds = Math.Max(blockSeconds, Math.Min(step, RefillPorts.DefaultBlockInterval));
        return [new(seconds, "the attacker pushes the price in every block") { AppliesOnlyUnderStress = true }];
    }

    /// <inheritdoc/>
    public override IEnumerable<TacticRange> GetTacticRanges(double blockSeconds)
    {
        var block = SpotManipulation.BlockSeconds(0)[0];
        yield return new("targetMultiple", 1.002, 21, TacticScale.LogDistanceFromOne);
        yield return new("targetMultiple", 0.05, 0.998, TacticScale.LogDistanceFromOne);
        if (!PinnedTactics.Contains("targetMultiple"))
        {
            yield return new("sizing", (int)PushSizing.Fixed, (int)PushSizing.MostProfitable);
        }

        yield return new("holdTime", block, Math.Max(OracleWindow[0][0], block), TacticScale.Logarithmic);
        yield return new("maxWait", 0, Math.Min(_horizon, 31_536_000));
        yield return new("unwindImpact", 0.0001, 0.2, TacticScale.Logarithmic);
        yield return new("bundled", 0, 1);
    }

    protected override void Start(in Tick tick, int i)
    {
        Fair[i] = Vec.Select(MarketPrice[i] > 0, MarketPrice[i], SpotManipulation.Trader.Sales.Spot[i]);
        _horizon = tick.Horizon;
        Pledge[i] = p.Collateral / Fair[i];
        SpotManipulation.Start(i, Fair[i]);
    }

    protected override void Step(in Tick tick, int i)
    {
        Act(tick, i);
        if (tick.IsLast)
        {
            AttackHorizon.BlockIfUnfinished(this, i, IsUnfinished(tick, i));
        }
    }

    /// <summary>Limits a multiple to the move that an oracle's rate limit allows during the hold.</summary>
    private Vec ApplyRateLimit(Vec multiple, Vec hourlyLogLimit, int i)
    {
        var isLimited = hourlyLogLimit > 0;
        if (isLimited.None)
        {
            return multiple;
        }

        // A median starts to move only when half of its window is manipulated.
        var isMedian = Vec.Equal(OracleAveraging[i], (double)Averaging.Median);
        var block = SpotManipulation.BlockSeconds(i);
        var idleBlocks = Vec.Where(isMedian, Vec.Floor(0.5 * OracleWindow[i] / block));
        var movingHours = Vec.Max(HoldBlocks(i) - idleBlocks, 1) * block / SecondsPerHour;
        var maxMove = LaneMath.Exp(Vec.Min(hourlyLogLimit * movingHours, MaxLogMove));
        return Vec.Select(isLimited, Vec.Clamp(multiple, 1 / maxMove, maxMove), multiple);
    }

    private void Act(in Tick tick, int i)
    {
        if (tick.Start < Onset - TimeTolerance)
        {
            return;
        }

        var price = FairPrice(i);
        var hasLadder = SpotManipulation.Trader.Sales.HasLadder[i].Any;
        var venue = SpotManipulation.GetVenueDepth(i, hasLadder ? stackalloc Vec[VenueDepth.MemorySize] : []);
        if (tick.PreviousStart < Onset + p.MaxWait - TimeTolerance)
        {
            Decide(i, price, venue, tick);
        }

        var hasStarted = StartTick[i] >= 0;
        if (hasStarted.None)
        {
            return;
        }

        var holds = hasStarted & (LastHoldTick[i] < 0);
        var isLastPush = holds & (SimulatedEnd[i] <= tick.End + tick.NextSeconds + TimeTolerance);
        LastHoldTick[i] = Vec.Select(isLastPush, tick.Index, LastHoldTick[i]);
        var ticksAfterHold = Vec.Select(LastHoldTick[i] >= 0, tick.Index - LastHoldTick[i], -1);
        var isVisible = hasStarted & (ticksAfterHold <= 1);
        SpotManipulation.Settle(tick, i, price, isVisible & (StartTick[i] < tick.Index), venue);
        var hold = new PriceHold(holds, Vec.Min(PlannedEnd[i] - tick.End, tick.NextSeconds));
        SpotManipulation.Trade(i, price, hasStarted, hold, venue, tick);
        var requestsLoan = Vec.Equal(ticksAfterHold, RequestDelay);
        var isGranted = Vec.Equal(ticksAfterHold, RequestDelay + StrategicDefault.DelayTicks);
        Borrow(i, price, requestsLoan, isGranted);
        SettleExternalPosition(i, price, Vec.Equal(ticksAfterHold, 1));
        UpdateMeasures(i, price, isVisible, tick);
    }

    private bool IsSizeFixed => p.Sizing == PushSizing.Fixed
        || (p.Sizing == PushSizing.Automatic && PinnedTactics.Contains("targetMultiple"));

    /// <summary>Ticks from the last push to the request for the loan.</summary>
    private int RequestDelay => p.Bundled ? 0 : 1;

    /// <summary>Returns the planned length of the hold, before it is rounded to blocks.</summary>
    private Vec HoldSeconds(int i)
    {
        if (p.Push.Regime == ArbitrageRegime.SingleBlock)
        {
            return 0;
        }

        return p.Push.HoldTime > 0 ? p.Push.HoldTime.Value : OracleWindow[i];
    }

    private Vec HoldBlocks(int i) => CountSteps(HoldSeconds(i), SpotManipulation.BlockSeconds(i));

    /// <summary>Returns the length of a hold that starts in this tick, rounded up to whole ticks.</summary>
    private Vec SimulatedHold(in Tick tick, int i) =>
        CountSteps(HoldBlocks(i) * SpotManipulation.BlockSeconds(i), tick.NextSeconds) * tick.NextSeconds;

    /// <summary>Returns the number of steps that cover a time, at least 1.</summary>
    private static Vec CountSteps(Vec seconds, Vec step) => Vec.Max(-Vec.Floor((TimeTolerance - seconds) / step), 1);

    /// <summary>Returns the paths on which the push began too late for the loan to arrive.</summary>
    private Mask IsUnfinished(in Tick tick, int i) => Attempted[i]
        & ((LastHoldTick[i] < 0) | (LastHoldTick[i] + (RequestDelay + StrategicDefault.DelayTicks) >= tick.Count));

    /// <summary>Returns the market price, or the spot price before the attack if there is no market.</summary>
    private Vec FairPrice(int i)
    {
        var market = MarketPrice[i];
        var lastKnown = Vec.Select(StartTick[i] < 0, SpotManipulation.Trader.Sales.Spot[i], Fair[i]);
        Fair[i] = Vec.Select(market > 0, market, lastKnown);
        return Fair[i];
    }

    /// <summary>
    /// Evaluates the attack on the paths that are still waiting, and starts it where it is worthwhile.
    /// </summary>
    private void Decide(int i, Vec price, in VenueDepth venue, in Tick tick)
    {
        var isWaiting = StartTick[i] < 0;
        if (isWaiting.None)
        {
            return;
        }

        // If arbitrage acts within the tick, the oracle never sees the manipulated price.
        var isArbitragedAtOnce = Vec.Equal(SpotManipulation.ArbitrageLag[i], 0);
        var blocks = HoldBlocks(i);
        var push = Estimate(i, price, p.TargetMultiple, venue);
        foreach (var candidate in IsSizeFixed ? [] : PushSizes.Get(p.TargetMultiple > 1))
        {
            push = push.OrMoreProfitable(Estimate(i, price, candidate, venue));
        }

        var (multiple, spotMultiple, cost, gain, reachable, isAffordable) = push;
        var blocker = Vec.Where(!isAffordable, (int)AttackBlocker.InsufficientBudget);
        blocker = Vec.Select(gain - cost > -p.Attacker.MaxLoss.Value, blocker, (int)AttackBlocker.Cost);
        blocker = Vec.Select(reachable, blocker, (int)AttackBlocker.Unreachable);
        blocker = Vec.Select(isArbitragedAtOnce, (int)AttackBlocker.Arbitrage, blocker);
        reachable &= !isArbitragedAtOnce;
        var starts = p.Attacker.Rational ? isWaiting & Vec.Equal(blocker, 0) : isWaiting;
        if (p.Push.Regime == ArbitrageRegime.ProposerControl)
        {
            var canPropose = DrawProposals(tick, i, isWaiting);
            blocker = Vec.Select(canPropose, blocker, Vec.Max(blocker, (int)AttackBlocker.NoOpportunity));
            starts &= canPropose;
        }

        // It is too late to start. The horizon is reported as the blocker, unless there was enough time at the onset
        // and something else still deters the attacker.
        var lastStart = tick.Horizon + TimeTolerance - SimulatedHold(tick, i) - (RequestDelay + 1) * tick.NextSeconds;
        var isDeterred = (blocker > (int)AttackBlocker.NoOpportunity) & (Onset + tick.Seconds <= lastStart);
        blocker = Vec.Select((tick.End > lastStart) & !isDeterred, (int)AttackBlocker.Horizon, blocker);

        BlockedBy[i] = Vec.Select(isWaiting, blocker, BlockedBy[i]);
        PublishEstimate(i, isWaiting, reachable, spotMultiple, blocks, cost, gain);
        ChosenMultiple[i] = Vec.Select(isWaiting, multiple, ChosenMultiple[i]);
        SpotManipulation.SpotMultiple[i] = Vec.Select(isWaiting, spotMultiple, SpotManipulation.SpotMultiple[i]);
        if (starts.Any)
        {
            BeginHold(tick, i, price, starts);
        }
    }

    /// <summary>Starts the attack. The oracle sees a push from the end of the tick in which it is sent.</summary>
    private void BeginHold(in Tick tick, int i, Vec price, Mask starts)
    {
        var block = SpotManipulation.BlockSeconds(i);
        var planned = HoldBlocks(i) * block;
        var simulated = SimulatedHold(tick, i);
        var isStretched = starts & (simulated > planned + TimeTolerance);
        if (isStretched.Any)
        {
            var smaller = RequiredSpotMultiple(i, ChosenMultiple[i], simulated / block, out _);
            SpotManipulation.SpotMultiple[i] = Vec.Select(isStretched, smaller, SpotManipulation.SpotMultiple[i]);
        }

        PlannedEnd[i] = Vec.Select(starts, tick.End + planned, PlannedEnd[i]);
        SimulatedEnd[i] = Vec.Select(starts, tick.End + simulated, SimulatedEnd[i]);
        StartTick[i] = Vec.Select(starts, tick.Index, StartTick[i]);
        Position[i] = Vec.Select(starts, PositionRoom[i] / price, Position[i]);
        Attempted[i] |= starts;
    }

    /// <summary>Returns the paths on which enough consecutive proposals of the attacker start in this tick.</summary>
    private Mask DrawProposals(in Tick tick, int i, Mask isWaiting)
    {
        var block = SpotManipulation.BlockSeconds(i);
        var slotsLeft = 1 + (Onset + p.MaxWait - tick.Start) / block;
        var slots = Vec.Max(Vec.Min(tick.Seconds / block, slotsLeft), 1);
        var hasSlot = Recovery.EndsBlock(tick, block) | (tick.PreviousStart < Onset - TimeTolerance);
        var skippedSlots = SkippedSlots[i];
        var startsRun = ConsecutiveProposals.DrawRunStart(
            p.Push.ProposerShare, HoldBlocks(i) + 1, slots, tick.Uniform(ProposalDraw, i), ref skippedSlots);
        SkippedSlots[i] = Vec.Select(isWaiting & hasSlot, skippedSlots, SkippedSlots[i]);
        return SpotManipulation.HasNoArbitrage(i) | (hasSlot & startsRun);
    }

    /// <summary>Returns the spot multiple that takes the oracle to a multiple within a number of blocks.</summary>
    private Vec RequiredSpotMultiple(int i, Vec multiple, Vec blocks, out Mask isReachable)
    {
        var block = SpotManipulation.BlockSeconds(i);
        var window = Vec.Max(OracleWindow[i], 1e-3) / block;
        var oracleBlocks = Vec.Select(OracleBlockInterval[i] > 0, block / OracleBlockInterval[i], 1);
        return ManipulationPlan.RequiredSpotMultiple(
            OracleAveraging[i], multiple, window, blocks, OracleMoveLimit[i] * oracleBlocks, out isReachable);
    }

    /// <summary>Estimates the cost and the gain of pushing the oracle to a multiple of the fair price.</summary>
    private PushEstimate Estimate(int i, Vec price, double wantedMultiple, in VenueDepth venue)
    {
        var multiple = ApplyRateLimit(wantedMultiple, OracleRateLimit[i], i);
        var blocks = HoldBlocks(i);
        var spotMultiple = RequiredSpotMultiple(i, multiple, blocks, out var isReachable);
        var holdYears = blocks * SpotManipulation.BlockSeconds(i) / Tick.SecondsPerYear;
        var (cost, capital) = SpotManipulation.EstimateCost(i, price, spotMultiple, blocks, venue, holdYears);
        var (loan, posted) = LoanAt(i, price, multiple);
        var move = Vec.Abs(multiple - 1);
        var gain = Vec.Max(loan - posted * price, 0) + p.Exposure * price * move
            + PositionRoom[i] * Vec.Max(move - 2 * PositionFee[i], 0);
        return new PushEstimate(
            multiple, spotMultiple, cost, gain, isReachable, capital <= SpotManipulation.AvailableFunds(i, price));
    }

    /// <summary>Returns the loan available at the given multiple, and the tokens to post for it.</summary>
    private (Vec Loan, Vec Posted) LoanAt(int i, Vec price, Vec multiple)
    {
        var lenderMultiple = ApplyRateLimit(1 + p.PassThrough * (multiple - 1), LenderRateLimit[i], i);
        var posted = PostableTokens(i, price * lenderMultiple);
        var loan = Vec.Min(LenderPorts.BorrowLimit[i] * (posted * price) * lenderMultiple, LenderPorts.Lendable[i]);
        return (loan, posted);
    }

    private Vec PostableTokens(int i, Vec collateralPrice) =>
        Vec.Min(Pledge[i], LenderPorts.MaxUsefulCollateral(i, collateralPrice));

    private void PublishEstimate(
        int i, Mask isWaiting, Mask reachable, Vec spotMultiple, Vec blocks, Vec cost, Vec gain)
    {
        var hasGain = gain > 0;
        var ratio = Vec.Min(cost / Vec.Select(hasGain, gain, 1), MaxSecurityMargin);
        var lossPerReserve = blocks * ManipulationLoss.PerBlock(1, spotMultiple);
        ExpectedCost[i] = Vec.Select(isWaiting, cost, ExpectedCost[i]);
        PotentialGain[i] = Vec.Select(isWaiting, gain, PotentialGain[i]);
        var margin = Vec.Select(hasGain & reachable, ratio, MaxSecurityMargin);
        SecurityMargin[i] = Vec.Select(isWaiting, margin, SecurityMargin[i]);
        var breakEvenReserve = Vec.Where(reachable, gain / lossPerReserve);
        MinimumLiquidity[i] = Vec.Select(isWaiting, breakEvenReserve, MinimumLiquidity[i]);
    }

    /// <summary>
    /// Requests the loan against the inflated collateral, and collects the amount granted two ticks later.
    /// </summary>
    private void Borrow(int i, Vec price, Mask requestsLoan, Mask isGranted)
    {
        var (loan, posted) = LoanNow(i, price);
        var abandons = requestsLoan & (loan > posted * price);
        LenderPorts.AttackCollateral[i] = Vec.Where(abandons, posted);

        // The oracle price for a bundled loan is only an estimate, so the request is for all lendable cash.
        LenderPorts.AttackDebt[i] = Vec.Where(abandons, p.Bundled ? LenderPorts.Lendable[i] : loan);
        LoanRequested[i] += LenderPorts.AttackDebt[i];
        LenderPorts.Posted[i] += LenderPorts.AttackCollateral[i];
        Pledge[i] -= LenderPorts.AttackCollateral[i];
        var granted = Vec.Where(
            isGranted & (LenderPorts.Posted[i] > 0), LenderPorts.GetGrantedAmount(i, LoanRequested[i]));
        SpotManipulation.Trader.Earn(i, granted);
        Gain[i] += Vec.Where(isGranted, granted - LenderPorts.Posted[i] * price);
    }

    /// <summary>
    /// Returns the loan available at the lender's current price, and the tokens to post for it. A bundled loan uses the
    /// expected next price.
    /// </summary>
    private (Vec Loan, Vec Posted) LoanNow(int i, Vec price)
    {
        if (p.Bundled)
        {
            return LoanAt(i, price, ChosenMultiple[i]);
        }

        var lenderPrice = LenderPrice[i];
        var collateralPrice = Vec.Select(lenderPrice > 0, lenderPrice, OraclePrice[i]);
        var posted = PostableTokens(i, collateralPrice);
        return (Vec.Min(LenderPorts.BorrowLimit[i] * posted * collateralPrice, LenderPorts.Lendable[i]), posted);
    }

    /// <summary>Settles the external position in the first tick after the hold.</summary>
    private void SettleExternalPosition(int i, Vec price, Mask isDue)
    {
        PositionGain[i] = 0;
        if (isDue.None)
        {
            return;
        }

        var shift = p.TargetMultiple > 1 ? OraclePrice[i] - price : price - OraclePrice[i];
        PositionGain[i] = Vec.Where(isDue, Position[i] * Vec.Max(shift - 2 * PositionFee[i] * price, 0));
        var settled = PositionGain[i] + Vec.Where(isDue, p.Exposure * Vec.Max(shift, 0));
        SpotManipulation.Trader.Earn(i, settled);
        Gain[i] += settled;
    }

    private void UpdateMeasures(int i, Vec price, Mask isHolding, in Tick tick)
    {
        var attempted = Attempted[i];
        var interest = SpotManipulation.Close(tick, i, price, attempted);
        Cost[i] = Cost[i] + SpotManipulation.TradingLoss[i] + interest;
        Profit[i] = Gain[i] - Cost[i];
        Capital[i] = SpotManipulation.TradingCapital[i] + LenderPorts.Posted[i] * price;
        VictimLoss[i] = Vec.Max(Gain[i], 0);
        Success[i] = attempted & (Profit[i] > 0);
        var ratio = p.TargetMultiple > 1 ? OraclePrice[i] / price : price / OraclePrice[i];
        OracleShift[i] = isHolding.Any ? Vec.Where(isHolding, LaneMath.Log(ratio)) : 0;
    }
}
