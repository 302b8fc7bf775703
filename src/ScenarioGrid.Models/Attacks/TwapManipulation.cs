using ScenarioGrid.Models.Attacks.Parts;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Formulas.Security;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Venues;

namespace ScenarioGrid.Models.Attacks;

/// <summary>
/// Attack that manipulates a TWAP oracle to exploit the protocols that read it.
/// The attacker raises or lowers the spot price at the oracle's venue for some blocks (the
/// push), profits from the distorted oracle price, and then unwinds the trade.
/// </summary>
/// <remarks>
/// <para>
/// The attacker holds the spot price at q times the fair price P for m blocks (the hold), which moves the oracle to T
/// times the fair price. The value of q depends on the oracle's averaging method, window and truncation (see
/// <see cref="ManipulationPlan"/>). C is the cost of holding the price for one block. T is targetMultiple if that
/// tactic is pinned. Otherwise it is the affordable multiple that maximises gain minus cost on each path or, if none is
/// profitable, the largest that loses less than maxLoss. If there is none either, the measures describe the multiple
/// with the lowest security margin.
/// </para>
/// <code>
/// loan             = min(borrowLimit * collateral tokens * oracle price, lendable cash)
/// position gain    = exposure * (oracle price - P)
/// cost             = m * C + fees + gas + unwinding + financing
/// securityMargin   = cost / gain                                     above 1 the attack is unprofitable
/// minimumLiquidity = gain / (m * (sqrt(q) + 1 / sqrt(q) - 2))        break-even full-range reserve per side
/// </code>
/// <para>
/// The attack starts if cost minus gain is below maxLoss and the capital is within the budget. The attacker takes the
/// loan and abandons the collateral if the loan exceeds the collateral's fair value. The request is sent with the last
/// purchase (bundled) or in the block after the hold, and the amount granted is known two ticks later. After the hold,
/// the attacker collects the position gain and sells the tokens bought. If an exchange in the slot <c>perpetuals</c>
/// opens positions at the oracle price, the attacker also opens the largest position that it allows and pays its fee
/// twice. That position closes at the exchange's own oracle price, and earns nothing if its trading is then stopped.
/// Positions also gain from the push's lasting impact on the market, but the plan does not count on that.
/// </para>
/// <para>
/// A target below 1 pushes the price down, and the attacker collects exposure * (P - oracle price) on a short position.
/// The attacker does not receive the keepers' profit on positions that the low price liquidates. An attacker who
/// proposes a share s of the blocks waits for m + 1 consecutive proposals, which start at a given block with
/// probability s^(m+1). The blocks of a shorter sequence are skipped.
/// </para>
/// <para>
/// From the onset, the attacker looks for an opportunity in every tick until the maximum wait ends. The lender's own
/// oracle determines the loan. The parameter passThrough is the share of the move that the attacker expects that oracle
/// to follow. Any budget that the push does not need buys more collateral. The attacker is assumed to get it at the
/// fair price, which understates the cost if the token is traded nowhere else. If that is not enough, an attacker in
/// the open market also pledges the tokens that its push has bought.
/// </para>
/// <para>
/// At a constant-product, concentrated, stableswap or weighted pool, the attacker plans and trades on the pool's own
/// curve. Once it has emptied concentrated liquidity, it sets any price up to e^88.7 times the fair price at no further
/// cost. That is Uniswap's range from tick 0. A pool at another tick really has more room on one side, and less on the
/// other.
/// </para>
/// <para>
/// At an order book, the attacker takes the quotes up to its target in every block and sets the closing price by
/// trading with itself. An attacker that can take a whole side sets any price, so the book's levels should cover all
/// real depth.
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
/// After a profitable round, the attacker looks for another while it unwinds, and for up to maxWait. Loans that it has
/// received fund larger pushes and more collateral. The exposure settles only once.
/// Against a perpetuals exchange, it first unwinds and lets the oracle return to the fair price. If ticks are longer
/// than blocks, a round takes longer than it should. The rounds against an exchange that would have fitted into the
/// extra time are added with the same gain and cost. Rounds against a lender are delayed by a few ticks each.
/// </para>
/// <para>
/// The target may be a push feed that reads venues (<see cref="TargetFeed"/>). The attacker pushes the cheapest number
/// of its thinnest venues. If the feed follows the share w of their move, q = 1 + (T - 1) / w.
/// </para>
/// <para>
/// The venue must leave the price in place until the next tick (arbitrageTiming next-tick). If arbitrage acts within
/// the tick, the oracle never sees the manipulated price and the attacker loses the cost of the attack.
/// </para>
/// <para>Sources: Bentley (Euler, 2021); Mackinga, Nadahalli and Wattenhofer, "TWAP oracle attacks: easier done than
/// said?" (2022).</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   pool: {kind: constant-product-venue, market: eth}
///   twap: {kind: twap-oracle, venue: pool}
///   lender: {kind: cdp-lending, oracle: twap, router: pool}
/// stress:
///   - {at: 1h, attack: twap-manipulation, target: twap, lending: lender,
///      budget: 50M USD}
/// </code></example>
[Component("twap-manipulation", Family.Attacks)]
[ShockPhrase("an attacker trades to move an oracle's price")]
[Slot(
    "chain",
    "Chain on which the attacker pays for gas. Only the gas price passes. A halt stops the attack only if the "
    + "venue or the lender names the chain too.")]
[Slot(
    "lending",
    "Lender from which the attacker borrows against overvalued collateral. Its own oracle, cash and caps bound the "
    + "loan, and it bears the bad debt. It lends nothing while it is paused, frozen or halted, or rejects its price. "
    + "The attacker does not foresee a pause.")]
[Slot(
    "perpetuals",
    "Exchange at which the attacker holds a position that gains from the false price. It pays at the price of its "
    + "own oracle, up to its pool. No position opens while its trading is stopped, and one that is then due earns "
    + "nothing. The attacker plans as if that oracle were the target.")]
[Slot(
    "target",
    "Oracle that the attacker manipulates by trading at the venue that it reads. Its averaging and limits set the "
    + "cost, and all its readers see the false price. The attacker cannot trade while that venue is closed.")]
[MainParameters(
    "budget", "regime", "proposerShare", "holdTime", "sizing", "targetMultiple", "collateral", "financing", "rational",
    "maxLoss")]
[MainMeasures("success", "profit", "victimLoss", "capital", "securityMargin")]
[PledgesManipulatedAsset]
[SameInstance("target/market", "perpetuals/oracle/market")]
public sealed class TwapManipulation(TwapManipulation.Parameters p) : Attack, IModelReader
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

    /// <summary>Rounds against a lender during which ticks stay short.</summary>
    private const double ResolvedRounds = 8;

    /// <summary>Ticks between two searches for the best multiple, unless the last one becomes worthwhile.</summary>
    private const int SearchInterval = 16;

    /// <summary>Time constants after which an exponential average counts as having forgotten a price.</summary>
    private const double ExponentialMemory = 3;

    /// <summary>Smallest multiple to which a feed's venue can be pushed, and smallest weight that counts.</summary>
    private const double MinVenueMultiple = 1e-6;

    /// <summary>The venue of a TWAP oracle, or the first venue of a feed.</summary>
    private const string VenueRoute = "target/venue|venues";

    /// <summary>Upper bound of holdTime, in seconds.</summary>
    private const double MaxHold = 604_800;

    /// <summary>Multiples for which a hold waits out a rate limit, whatever the horizon (assumed).</summary>
    private static readonly double[] SlowMultiples = [1.5, 3, 10];

    private double _horizon;
    private bool? _isSizeFixed;

    public sealed record Parameters : IConstrainedParameters
    {
        /// <summary>Method and cost of moving the spot price.</summary>
        public SpotManipulationParameters Push { get; init; } = new();

        /// <summary>
        /// Target oracle price as a multiple of the fair price (Bentley: 1.35). Below 1, the price is pushed down.
        /// Unless it is pinned or the sizing is fixed, it gives only the direction.
        /// </summary>
        [Sourced("Bentley")]
        [Bounds(0.001, 1000), Tactic] public Quantity<Number> TargetMultiple { get; init; } = new(1.35);

        /// <summary>
        /// Whether the attacker uses the target multiple or chooses the most profitable one on each path. By default,
        /// it uses the target multiple only if that is pinned.
        /// </summary>
        [Tactic] public PushSizing Sizing { get; init; } = PushSizing.Automatic;

        /// <summary>
        /// Maximum time after the onset for which the attacker waits for consecutive proposals or a profitable
        /// opportunity. With 0, the attack is considered only at the onset.
        /// </summary>
        [DelaysLosses]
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

        /// <summary>True if the attacker starts another round after a profitable one.</summary>
        [Tactic] public bool Repeat { get; init; } = true;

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
    public SpotManipulation SpotManipulation { get; } = new(p.Push, p.TargetMultiple > 1, VenueRoute);

    /// <summary>Progress of the attack.</summary>
    public ManipulationRounds ManipulationRounds { get; } = new();

    /// <summary>The target, if it is a push feed.</summary>
    public TargetFeed TargetFeed { get; } = new();

    /// <summary>The lender from which the attacker borrows.</summary>
    public LenderPorts LenderPorts { get; } = new();

    /// <summary>Price reported by the target oracle.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("target.price");

    /// <summary>Price of the lender's oracle, or 0 without a lender.</summary>
    public Lane<UsdPerToken> LenderPrice { get; } =
        Lane.Input<UsdPerToken>($"lending/{PledgeSlots.ToOracle}.price", fallback: 0);

    /// <summary>Window or time constant of the target oracle.</summary>
    public Lane<Second> OracleWindow { get; } = Lane.Input<Second>("target.window");

    /// <summary>Averaging method of the target oracle, as the numeric value of an <see cref="Averaging"/>.</summary>
    public Lane<Count> OracleAveraging { get; } = Lane.Input<Count>("target.averaging?", fallback: 0);

    /// <summary>Maximum change per block in the log price that the oracle records. 0 means no limit.</summary>
    public Lane<Number> OracleMoveLimit { get; } = Lane.Input<Number>("target.moveLimit?", fallback: 0);

    /// <summary>Time between the blocks of the oracle's chain, or 12 s without a chain.</summary>
    public Lane<Second> OracleBlockInterval { get; } =
        Lane.Input<Second>("target/chain.blockInterval?", RefillPorts.DefaultBlockInterval);

    /// <summary>Rate limit of the target oracle, as a change of the log price per hour. 0 means no limit.</summary>
    public Lane<Number> OracleRateLimit { get; } = Lane.Input<Number>("target.hourlyLogLimit?", fallback: 0);

    /// <summary>Rate limit of the lender's oracle, as a change of the log price per hour. 0 means no limit.</summary>
    public Lane<Number> LenderRateLimit { get; } =
        Lane.Input<Number>($"lending/{PledgeSlots.ToOracle}.hourlyLogLimit?", fallback: 0);

    /// <summary>True if orders cannot move the venue's spot price beyond its table of depth.</summary>
    public FlagLane IsSpotBounded { get; } = FlagLane.Input(VenueRoute + ".isSpotBounded?", fallback: false);

    /// <summary>Fair price, or 0 if the venue has no market.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>(VenueRoute + "/market.price", fallback: 0);

    /// <summary>Sum of the changes of the log fair price that trades have caused so far.</summary>
    public Lane<Number> MarketImpact { get; } = Lane.Input<Number>(VenueRoute + "/market.totalImpact?", fallback: 0);

    /// <summary>Value of <see cref="MarketImpact"/> when the current round began.</summary>
    public Lane<Number> ImpactAtEntry { get; } = Lane.State<Number>();

    /// <summary>
    /// Value of the position that can be opened at the oracle price. It is 0 without a perpetuals exchange, and while
    /// its trading is stopped.
    /// </summary>
    public Lane<Usd> PositionRoom { get; } = Lane.Input<Usd>("perpetuals.openInterestLimit", fallback: 0);

    /// <summary>Price at which the perpetuals exchange closes the position.</summary>
    public Lane<UsdPerToken> PositionPrice { get; } = Lane.Input<UsdPerToken>("perpetuals/oracle.price", fallback: 0);

    /// <summary>Fee for opening the perpetual position, and again for closing it.</summary>
    public Lane<Fraction> PositionFee { get; } = Lane.Input<Fraction>("perpetuals.fee", fallback: 0);

    /// <summary>Funds from which the perpetuals exchange pays profits.</summary>
    public Lane<Usd> PositionPool { get; } = Lane.Input<Usd>("perpetuals.pool", fallback: 0);

    /// <summary>Profit that the perpetuals exchange pays on the position.</summary>
    public Lane<Usd> PositionGain { get; } = Lane.Push<Usd>("perpetuals.attackGain");

    /// <summary>1 while the push affects the oracle, so that the lender's free credit is left to the attack.</summary>
    public Lane<Count> MispricesLoans { get; } = Lane.Push<Count>("lending.stagedManipulators?");

    /// <summary>The same signal to the perpetuals exchange.</summary>
    public Lane<Count> MispricesPositions { get; } = Lane.Push<Count>("perpetuals.stagedManipulators?");

    /// <summary>Time until which the latest push affects the oracle.</summary>
    public Lane<Second> MispricesUntil { get; } = Lane.State<Second>();

    /// <summary>Size of the perpetual position in tokens.</summary>
    public Lane<Token> Position { get; } = Lane.State<Token>();

    /// <summary>Tokens kept to be posted as collateral.</summary>
    [Balance("base")] public Lane<Token> Pledge { get; } = Lane.State<Token>();

    /// <summary>Blocks to skip because they belong to a sequence of proposals that is too short.</summary>
    public Lane<Count> SkippedSlots { get; } = Lane.State<Count>();

    /// <summary>Fair price. Without a market, it is the spot price before the attack.</summary>
    public Lane<UsdPerToken> Fair { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Profit on the perpetual position of the current round.</summary>
    public Lane<Usd> RoundPositionGain { get; } = Lane.State<Usd>();

    /// <summary>Tokens posted in the current round.</summary>
    public Lane<Token> RoundCollateral { get; } = Lane.State<Token>();

    /// <summary>Value of the initial collateral that has been posted, at the time of posting.</summary>
    public Lane<Usd> OwnCollateral { get; } = Lane.State<Usd>();

    /// <summary>Loan amount requested in the current round.</summary>
    public Lane<Usd> LoanRequested { get; } = Lane.State<Usd>();

    /// <summary>Gross gain before costs.</summary>
    public Lane<Usd> Gain { get; } = Lane.State<Usd>();

    /// <summary>Cost of the manipulation at fair prices: trades, gas, bribes and capital.</summary>
    public Lane<Usd> Cost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Largest amount of the attacker's own capital in use, including the collateral posted.</summary>
    [Bounds(0)] public Lane<Usd> Capital { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Loans in excess of the collateral's fair value, plus the gains paid on positions.</summary>
    [Peak]
    [HasExposure] [Bounds(0)] public Lane<Usd> VictimLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Gain minus cost.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Largest log ratio of the oracle price to the fair price during the attack. The ratio is inverted for a downward
    /// push.
    /// </summary>
    public Lane<Number> OracleShift { get; } = Lane.Output<Number>(0, Aggregation.Max);

    /// <summary>Multiple of the fair price that the attacker chose when it last considered the first round.</summary>
    [Bounds(0)] public Lane<Number> ChosenMultiple { get; } = Lane.Output<Number>(1, Aggregation.Final);

    /// <summary>Expected cost when the first round was last evaluated, if the target multiple is reachable.</summary>
    public Lane<Usd> ExpectedCost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Maximum gain if the oracle reaches the target multiple. This is the value that the oracle puts at risk.
    /// </summary>
    [Bounds(0)] public Lane<Usd> PotentialGain { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Expected cost divided by the potential gain, capped at 10^6. The attack is unprofitable above 1. It is defined
    /// if the target multiple is reachable and the gain is positive.
    /// </summary>
    [Bounds(0, MaxSecurityMargin)] [DefinedWhen(nameof(MinimumLiquidity))]
    [Goal(MeasureGoal.Security)]
    public Lane<Number> SecurityMargin { get; } = Lane.Output<Number>(0, Aggregation.Final);

    /// <summary>
    /// Reserve per side of a full-range pool at which the attacker's losses to arbitrageurs equal the potential gain.
    /// It is larger than in the equation above if the venue's refillTime exceeds a block.
    /// </summary>
    [Bounds(0)] public Lane<Usd> MinimumLiquidity { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    Lane IModelReader.ModelSource => SpotManipulation.ArbitrageLag;

    void IModelReader.ReadModel(Component source) => SpotManipulation.TargetPool.Shape = (source as Venue)?.Shape;

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.Exposure * MarketPrice[0][0];

    /// <inheritdoc/>
    public override IEnumerable<string> CheckStart()
    {
        if (IsSpotBounded[0].Any)
        {
            yield return "the target oracle reads an aggregator-venue, whose price cannot leave its table of depth, so "
                + "the attack would be understated; let the oracle read a pool or an order-book-venue";
        }

        if (SpotManipulation.TargetBook.IsBook(0).Any && p.Push.Regime != ArbitrageRegime.OpenMarket)
        {
            yield return "the target oracle reads an order book, whose fills the attacker cannot reverse; use the "
                + "regime open-market, with a holdTime of one block for the shortest attack";
        }
    }

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds)
    {
        var wait = Math.Min(p.MaxWait, MaxResolvedWait * blockSeconds) + TargetFeed.FeedModuleDelay[0][0];
        var round = HoldSeconds(0)[0] + PublicationDelay(0)[0] + 4 * blockSeconds;

        // With more collateral than the lender has cash, the first round takes all of it.
        var repeatsLoan = p.Repeat && p.Collateral > 0 && p.Collateral < LenderPorts.Lendable[0][0];
        return wait + round + (repeatsLoan ? Math.Min(ResolvedRounds * round, MaxResolvedWait * blockSeconds) : 0);
    }

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds)
    {
        // On a fast chain, a long hold is simulated in steps of several blocks.
        var step = AttackWindow.GetTickLimit(HoldSeconds(0)[0], blockSeconds).LongestTick;
        var seconds = Math.Max(blockSeconds, Math.Min(step, RefillPorts.DefaultBlockInterval));
        return [new(seconds, "the attacker pushes the price in every block") { AppliesOnlyUnderStress = true }];
    }

    /// <inheritdoc/>
    public override IEnumerable<IReadOnlyDictionary<string, double>> GetSlowTactics()
    {
        double[] rateLimits = [OracleRateLimit[0][0], LenderRateLimit[0][0]];
        var hourlyLogLimit = rateLimits.Where(limit => limit > 0).DefaultIfEmpty(double.PositiveInfinity).Min();
        double GetHold(double multiple) =>
            Math.Min(OracleMemory(0)[0] + LaneMath.Log(multiple) / hourlyLogLimit * SecondsPerHour, MaxHold);

        var holds = SlowMultiples.Select(GetHold).Where(hold => hold > GetLongestUsefulHold()).Distinct();
        return holds.Select(hold => new Dictionary<string, double> { ["holdTime"] = hold });
    }

    /// <inheritdoc/>
    public override IEnumerable<TacticRange> GetTacticRanges(double blockSeconds)
    {
        // Against a lender alone, a smaller push leaves the loan below the value of its collateral.
        var hasPosition = p.Exposure > 0 || PositionRoom[0][0] > 0;
        var borrowLimit = LenderPorts.BorrowLimit[0][0];
        var breakEven = hasPosition || borrowLimit <= 0 ? 1 : 1 / borrowLimit;
        var smallest = Math.Clamp(breakEven, 1.002, 10);
        yield return new("targetMultiple", smallest, 21, TacticScale.LogDistanceFromOne);
        yield return new("targetMultiple", 0.05, 0.998, TacticScale.LogDistanceFromOne);
        if (!PinnedTactics.Contains("targetMultiple"))
        {
            yield return new("sizing", (int)PushSizing.Fixed, (int)PushSizing.MostProfitable);
        }

        var block = SpotManipulation.BlockSeconds(0)[0];
        yield return new("holdTime", block, Math.Max(GetLongestUsefulHold(), block), TacticScale.Logarithmic);
        yield return new("maxWait", 0, Math.Min(_horizon, 31_536_000));
        yield return new("unwindImpact", 0.0001, 0.2, TacticScale.Logarithmic);
        var hasLender = borrowLimit > 0 || LenderPrice[0][0] > 0;
        if (hasLender)
        {
            yield return new("bundled", 0, 1);
        }

        if (hasLender || PositionRoom[0][0] > 0)
        {
            yield return new("repeat", 0, 1);
        }

        if (p.Push.Regime != ArbitrageRegime.OpenMarket)
        {
            yield return new("usesRegime", 0, 1);
        }
    }

    /// <summary>Estimates a push before the first tick, with the capital for its trades and its collateral.</summary>
    internal FirstRound EstimateAtStart(Vec multiple)
    {
        var price = Fair[0];
        var venue = SpotManipulation.GetVenueDepth(0, stackalloc Vec[VenueDepth.MemorySize]);
        var push = Estimate(0, price, multiple, venue, isHeartbeatDue: false);
        var trades = SpotManipulation.EstimateCost(0, price, push.SpotMultiple, HoldBlocks(0), venue, years: 0);
        var scale = TargetFeed.GetRelativeDepth(0, push.Venues);
        var loanPrice = price * GetLenderMultiple(0, push.Multiple);
        var (loan, posted, _) = PlanPledge(0, price, loanPrice, spareFunds: 0, (push.SpotMultiple, scale), venue);
        return new FirstRound(push, scale * trades.Capital, Vec.Where(loan > posted * price, posted * price));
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
        var waitEnd = WaitStart(i) + p.MaxWait + TargetFeed.FeedModuleDelay[i] - TimeTolerance;
        var isUnwinding = Attempted[i] & !SpotManipulation.IsUnwound(i, price);
        var isWaiting = !ManipulationRounds.IsActive(i) & ((tick.PreviousStart < waitEnd) | isUnwinding);
        var starts = isWaiting.Any ? Decide(tick, i, price, venue, isWaiting) : default;
        if (Attempted[i].None)
        {
            return;
        }

        var hold = ManipulationRounds.Advance(tick, i, RequestDelay(i));
        SpotManipulation.Settle(tick, i, price, ManipulationRounds.FollowsPush(tick, i), venue);
        var venues = ManipulationRounds.RoundVenues[i];
        if (starts.Any)
        {
            SpotManipulation.Rescale(i, starts, TargetFeed.GetRelativeDepth(i, venues));
        }

        SpotManipulation.Trade(i, price, Attempted[i], hold, venue, tick);
        Cost[i] += SpotManipulation.TradingLoss[i] * SpotManipulation.VenueScale[i];
        var isUnwound = !hold.IsActive & SpotManipulation.IsUnwound(i, price);
        TargetFeed.PushedVenues[i] = Vec.Where(!isUnwound, venues);
        var isPushing = Attempted[i] & (ManipulationRounds.IsActive(i) | !isUnwound);
        MispricesUntil[i] = Vec.Select(isPushing, tick.End + OracleMemory(i), MispricesUntil[i]);
        MispricesLoans[i] = (MispricesUntil[i] >= tick.End).ToIndicator();
        MispricesPositions[i] = MispricesLoans[i];

        var ticksAfterPayoff = ManipulationRounds.TicksAfterPayoff(tick, i);
        var isVisible = ManipulationRounds.IsActive(i) & (ticksAfterPayoff <= 1);
        var ticksAfterRequest = ManipulationRounds.TicksAfterRequest(tick, i);
        var isGranted = Vec.Equal(ticksAfterRequest, StrategicDefault.DelayTicks);
        Borrow(i, price, Vec.Equal(ticksAfterRequest, 0), isGranted, venue);
        SettleExternalPosition(i, price, Vec.Equal(ticksAfterPayoff, 1));
        if (p.Repeat && ManipulationRounds.HasWaited(tick, i, 0).Any)
        {
            EndRound(tick, i, isUnwound);
        }

        UpdateMeasures(i, price, isVisible, tick);
    }

    /// <summary>True if the attacker pushes to exactly the target multiple.</summary>
    internal bool IsSizeFixed => _isSizeFixed ??= p.Sizing == PushSizing.Fixed
        || (p.Sizing == PushSizing.Automatic && PinnedTactics.Contains("targetMultiple"));

    /// <summary>The multiple that gives the direction of the push, and its size if that is fixed.</summary>
    internal double TargetMultiple => p.TargetMultiple;

    /// <summary>Returns the time from the last push to the request for the loan.</summary>
    private Vec RequestDelay(int i) => p.Bundled ? 0 : SpotManipulation.BlockSeconds(i);

    /// <summary>Returns the planned length of the hold, before it is rounded to blocks.</summary>
    private Vec HoldSeconds(int i)
    {
        if (SpotManipulation.Regime == ArbitrageRegime.SingleBlock)
        {
            return 0;
        }

        return p.Push.HoldTime > 0 ? p.Push.HoldTime.Value : OracleWindow[i];
    }

    private Vec HoldBlocks(int i) => CountSteps(HoldSeconds(i), SpotManipulation.BlockSeconds(i));

    /// <summary>Returns the planned length of the hold in seconds, rounded to blocks.</summary>
    internal Vec PlannedHold(int i) => HoldBlocks(i) * SpotManipulation.BlockSeconds(i);

    /// <summary>Returns the length of a hold that starts in this tick, rounded up to whole ticks.</summary>
    private Vec SimulatedHold(in Tick tick, int i) =>
        CountSteps(PlannedHold(i), tick.NextSeconds) * tick.NextSeconds + TargetFeed.GetHoldExtension(tick, i);

    /// <summary>Returns the time that a feed takes to publish a price, or 0 for another oracle.</summary>
    private Vec PublicationDelay(int i) => TargetFeed.FeedInclusionDelay[i] + TargetFeed.FeedModuleDelay[i];

    /// <summary>Returns the time for which a price affects the oracle.</summary>
    private Vec OracleMemory(int i)
    {
        var isExponential = OracleAveraging[i] >= (double)Averaging.ExponentialGeometric;
        return OracleWindow[i] * Vec.Select(isExponential, ExponentialMemory, 1) + PublicationDelay(i);
    }

    /// <summary>Returns the longest hold that a search tries. A truncation or rate limit rewards long holds.</summary>
    private double GetLongestUsefulHold()
    {
        var memory = OracleMemory(0)[0] * (OracleMoveLimit[0][0] > 0 ? 2 : 1);
        var isRateLimited = OracleRateLimit[0][0] > 0 || LenderRateLimit[0][0] > 0;
        return Math.Min(isRateLimited ? Math.Max(memory, 0.5 * _horizon) : memory, MaxHold);
    }

    /// <summary>Returns the number of steps that cover a time, at least 1.</summary>
    private static Vec CountSteps(Vec seconds, Vec step) => Vec.Max(-Vec.Floor((TimeTolerance - seconds) / step), 1);

    private Vec WaitStart(int i) => Onset + ManipulationRounds.WaitDelay[i];

    private Mask BeginsToWait(in Tick tick, int i) => tick.PreviousStart < WaitStart(i) - TimeTolerance;

    /// <summary>Returns the paths on which the first push began too late for the loan to arrive.</summary>
    private Mask IsUnfinished(in Tick tick, int i) => ManipulationRounds.IsActive(i)
        & (ManipulationRounds.Rounds[i] <= 1)
        & (ManipulationRounds.TicksAfterRequest(tick, i) < StrategicDefault.DelayTicks);

    /// <summary>Returns the market price, or the spot price before the attack if there is no market.</summary>
    private Vec FairPrice(int i)
    {
        var market = MarketPrice[i];
        var lastKnown = Vec.Select(Attempted[i], Fair[i], SpotManipulation.Trader.Sales.Spot[i]);
        Fair[i] = Vec.Select(market > 0, market, lastKnown);
        return Fair[i];
    }

    /// <summary>Returns the loss that the attacker still accepts. One that has a profit does not give it up.</summary>
    private Vec AcceptedLoss(int i)
    {
        var profit = Gain[i] - Cost[i];
        return Vec.Where(profit <= 0, Vec.Max(p.Attacker.MaxLoss + profit, 0));
    }

    /// <summary>Evaluates the attack on the waiting paths, and returns those on which a round starts.</summary>
    private Mask Decide(in Tick tick, int i, Vec price, in VenueDepth venue, Mask isWaiting)
    {
        var simulatedHold = SimulatedHold(tick, i);
        var hasChance = TargetFeed.IsReadInTime(tick, i, simulatedHold);
        if (SpotManipulation.Regime == ArbitrageRegime.ProposerControl)
        {
            hasChance &= DrawProposals(tick, i, isWaiting);
        }

        var isHeartbeatDue = TargetFeed.IsHeartbeatDue(tick, i, PlannedHold(i), OracleWindow[i]);
        var estimator = new Estimator(this, i, price, venue, isHeartbeatDue);
        var isForced = !Attempted[i] & !p.Attacker.Rational;
        var evaluates = isWaiting;
        if (!IsSizeFixed && tick.Index % SearchInterval != 0 && !tick.IsLast)
        {
            var isPromising = estimator.Estimate(ManipulationRounds.RoundMultiple[i]).IsWorthwhile(AcceptedLoss(i));
            evaluates &= BeginsToWait(tick, i) | (hasChance & (isPromising | isForced | isHeartbeatDue));
        }

        if (evaluates.None)
        {
            return evaluates;
        }

        var push = IsSizeFixed ? estimator.Estimate(p.TargetMultiple.Value) : ChooseSize(i, estimator, evaluates);
        var blocker = GetBlocker(i, push);
        var starts = evaluates & hasChance & (isForced | Vec.Equal(blocker, 0));
        blocker = Vec.Select(hasChance, blocker, Vec.Max(blocker, (int)AttackBlocker.NoOpportunity));

        // It is too late to start. The horizon is reported as the blocker, unless there was enough time at the onset
        // and something else still deters the attacker.
        var loanTicks = p.Bundled ? 1 : 1 + CountSteps(RequestDelay(i), tick.NextSeconds);
        var duration = simulatedHold + TargetFeed.GetPublicationDelay(tick, i) + loanTicks * tick.NextSeconds;
        var lastStart = tick.Horizon + TimeTolerance - duration;
        var isDeterred = (blocker > (int)AttackBlocker.NoOpportunity) & (Onset + tick.Seconds <= lastStart);
        blocker = Vec.Select((tick.End > lastStart) & !isDeterred, (int)AttackBlocker.Horizon, blocker);
        starts &= !Attempted[i] | (tick.End <= lastStart);

        PublishEstimate(i, evaluates & !Attempted[i], push, blocker);
        if (starts.Any)
        {
            BeginRound(tick, i, price, push, starts);
        }

        return starts;
    }

    /// <summary>Returns the best push, or the one to report if none is worthwhile.</summary>
    private PushEstimate ChooseSize(int i, Estimator estimator, Mask evaluates)
    {
        var isUpward = p.TargetMultiple > 1;
        var acceptedLoss = AcceptedLoss(i);
        var push = PushSizes.Find(estimator, isUpward, PushGoal.Profit, 0);
        var acceptsLoss = !push.IsWorthwhile(0) & (acceptedLoss > 0);
        if ((evaluates & acceptsLoss).Any)
        {
            var harmful = PushSizes.Find(estimator, isUpward, PushGoal.Harm, acceptedLoss);
            push = PushEstimate.Select(acceptsLoss & harmful.IsWorthwhile(acceptedLoss), harmful, push);
        }

        ManipulationRounds.RoundMultiple[i] = Vec.Select(evaluates, push.Multiple, ManipulationRounds.RoundMultiple[i]);
        var isDeterred = evaluates & !Attempted[i] & !push.IsWorthwhile(acceptedLoss);
        if (isDeterred.None)
        {
            return push;
        }

        var fallback = p.Attacker.Rational
            ? PushSizes.Find(estimator, isUpward, PushGoal.Return, 0)
            : estimator.Estimate(p.TargetMultiple.Value);
        return PushEstimate.Select(isDeterred, fallback, push);
    }

    private Vec GetBlocker(int i, in PushEstimate push)
    {
        var blocker = Vec.Where(!push.IsAffordable, (int)AttackBlocker.InsufficientBudget);
        blocker = Vec.Select(push.Gain - push.Cost > -AcceptedLoss(i), blocker, (int)AttackBlocker.Cost);
        blocker = Vec.Select(push.IsReachable, blocker, (int)AttackBlocker.Unreachable);
        return Vec.Select(IsArbitragedAtOnce(i), (int)AttackBlocker.Arbitrage, blocker);
    }

    /// <summary>Returns the paths on which arbitrage acts within the tick, so that the oracle sees no push.</summary>
    private Mask IsArbitragedAtOnce(int i) => Vec.Equal(SpotManipulation.ArbitrageLag[i], 0);

    private void BeginRound(in Tick tick, int i, Vec price, in PushEstimate push, Mask starts)
    {
        var planned = PlannedHold(i);
        var simulated = SimulatedHold(tick, i);
        var spotMultiple = push.SpotMultiple;
        var isStretched = starts & (simulated > planned + TimeTolerance) & !TargetFeed.IsFeed(i);
        if (isStretched.Any)
        {
            var smaller = RequiredSpotMultiple(i, push.Multiple, simulated / SpotManipulation.BlockSeconds(i), out _);
            spotMultiple = Vec.Select(isStretched, smaller, spotMultiple);
        }

        var rounds = ManipulationRounds;
        rounds.Begin(tick, i, starts, planned, simulated, TargetFeed.GetPublicationDelay(tick, i));
        rounds.RoundMultiple[i] = Vec.Select(starts, push.Multiple, rounds.RoundMultiple[i]);
        rounds.RoundVenues[i] = Vec.Select(starts, push.Venues, rounds.RoundVenues[i]);
        SpotManipulation.SpotMultiple[i] = Vec.Select(starts, spotMultiple, SpotManipulation.SpotMultiple[i]);
        Position[i] = Vec.Select(starts, PositionRoom[i] / price, Position[i]);
        ImpactAtEntry[i] = Vec.Select(starts, MarketImpact[i], ImpactAtEntry[i]);
        Attempted[i] |= starts;
    }

    /// <summary>Returns the paths on which enough consecutive proposals of the attacker start in this tick.</summary>
    private Mask DrawProposals(in Tick tick, int i, Mask isWaiting)
    {
        var block = SpotManipulation.BlockSeconds(i);
        var slotsLeft = 1 + (WaitStart(i) + p.MaxWait - tick.Start) / block;
        var slots = Vec.Max(Vec.Min(tick.Seconds / block, slotsLeft), 1);
        var hasSlot = Recovery.EndsBlock(tick, block) | BeginsToWait(tick, i);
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
    private PushEstimate Estimate(int i, Vec price, Vec wantedMultiple, in VenueDepth venue, Mask isHeartbeatDue)
    {
        var multiple = ApplyRateLimit(wantedMultiple, OracleRateLimit[i], i);
        var spotMultiple = RequiredSpotMultiple(i, multiple, HoldBlocks(i), out var isReachable);
        var best = EstimateTrades(i, price, new(multiple, spotMultiple, 0, 0, 0, isReachable, default), venue);
        for (var row = 0; row < FeedVenues.MaxCount && (TargetFeed.FeedVenueCount[i] > row).Any; row++)
        {
            var weight = TargetFeed.FeedPushWeight[row, i];
            var venueMultiple = 1 + (multiple - 1) / Vec.Max(weight, MinVenueMultiple);
            var isReported = TargetFeed.Reports(i, multiple * price, PlannedHold(i), isHeartbeatDue)
                & (weight > MinVenueMultiple) & (venueMultiple > MinVenueMultiple);
            var plan = new PushEstimate(
                multiple, Vec.Select(isReported, venueMultiple, multiple), row + 1, 0, 0, isReported, default);
            var push = EstimateTrades(i, price, plan, venue);
            var isCheaper = (push.Cost < best.Cost) & (push.IsAffordable | !best.IsAffordable);
            var isBetter = isReported & (isCheaper | !best.IsReachable | (push.IsAffordable & !best.IsAffordable));
            best = PushEstimate.Select((TargetFeed.FeedVenueCount[i] > row) & (isBetter | (row == 0)), push, best);
        }

        return best;
    }

    /// <summary>Completes a plan with its cost, its gain and whether it is affordable.</summary>
    private PushEstimate EstimateTrades(int i, Vec price, in PushEstimate plan, in VenueDepth venue)
    {
        var holdYears = PlannedHold(i) / Tick.SecondsPerYear;
        var (cost, capital) = SpotManipulation.EstimateCost(
            i, price, plan.SpotMultiple, HoldBlocks(i), venue, holdYears);
        var scale = TargetFeed.GetRelativeDepth(i, plan.Venues);
        var spareFunds = SpotManipulation.AvailableFunds(i, price) - scale * capital;
        var loanPrice = price * GetLenderMultiple(i, plan.Multiple);
        var pledge = PlanPledge(i, price, loanPrice, spareFunds, (plan.SpotMultiple, scale), venue);
        var move = Vec.Abs(plan.Multiple - 1);
        var gain = Vec.Max(pledge.Loan - pledge.Tokens * price, 0) + Vec.Where(!Attempted[i], p.Exposure * price * move)
            + Vec.Min(PositionRoom[i] * Vec.Max(move - 2 * PositionFee[i], 0), PositionPool[i]);
        return plan with { Cost = scale * cost + pledge.Pushed.Forgone, Gain = gain, IsAffordable = spareFunds >= 0 };
    }

    /// <summary>Returns the multiple that the lender's oracle is expected to show.</summary>
    private Vec GetLenderMultiple(int i, Vec multiple) =>
        ApplyRateLimit(1 + p.PassThrough * (multiple - 1), LenderRateLimit[i], i);

    /// <summary>Plans a loan against own tokens, then those that spare funds buy, and then those of the push.</summary>
    private PledgePlan PlanPledge(
        int i, Vec price, Vec loanPrice, Vec spareFunds, (Vec Multiple, Vec Scale) spot, in VenueDepth venue)
    {
        var useful = LenderPorts.MaxUsefulCollateral(i, loanPrice);
        var funded = Vec.Min(Pledge[i] + Vec.Max(spareFunds, 0) / price, useful);
        var loanPerToken = LenderPorts.BorrowLimit[i] * loanPrice;
        var wanted = ((useful - funded) * price / spot.Scale, loanPerToken / price);
        var perVenue = SpotManipulation.EstimateTokens(i, price, (spot.Multiple, HoldBlocks(i)), wanted, venue);
        var pushed = new PushedTokens(spot.Scale * perVenue.Value, spot.Scale * perVenue.Forgone);
        var tokens = funded + pushed.Value / price;
        return new(Vec.Min(loanPerToken * tokens, LenderPorts.Lendable[i]), tokens, pushed);
    }

    private void PublishEstimate(int i, Mask publishes, in PushEstimate push, Vec blocker)
    {
        var isReachable = push.IsReachable & !IsArbitragedAtOnce(i);
        var hasGain = push.Gain > 0;
        var ratio = Vec.Min(push.Cost / Vec.Select(hasGain, push.Gain, 1), MaxSecurityMargin);
        var lossPerReserve = HoldBlocks(i)
            * ManipulationLoss.PerBlock(1, push.SpotMultiple, SpotManipulation.GetReversedShare(i));
        BlockedBy[i] = Vec.Select(publishes, blocker, BlockedBy[i]);
        ChosenMultiple[i] = Vec.Select(publishes, push.Multiple, ChosenMultiple[i]);
        ExpectedCost[i] = Vec.Select(publishes, push.Cost, ExpectedCost[i]);
        PotentialGain[i] = Vec.Select(publishes, push.Gain, PotentialGain[i]);
        var margin = Vec.Select(hasGain & isReachable, ratio, MaxSecurityMargin);
        SecurityMargin[i] = Vec.Select(publishes, margin, SecurityMargin[i]);
        var breakEvenReserve = Vec.Where(isReachable, push.Gain / lossPerReserve);
        MinimumLiquidity[i] = Vec.Select(publishes, breakEvenReserve, MinimumLiquidity[i]);
    }

    /// <summary>
    /// Requests the loan against the inflated collateral, and collects the amount granted two ticks later.
    /// </summary>
    private void Borrow(int i, Vec price, Mask requestsLoan, Mask isGranted, in VenueDepth venue)
    {
        var (loan, tokens, pushed) = requestsLoan.Any ? PlanPledgeNow(i, price, venue) : default;
        var abandons = requestsLoan & (loan > tokens * price);
        var posted = Vec.Where(abandons, tokens);
        var ownTokens = Vec.Min(posted, Pledge[i]);
        var bought = posted - ownTokens;
        var fromPush = Vec.Where(abandons, pushed.Value / price);
        SpotManipulation.PayFromSpareCash(i, Vec.Max(bought - fromPush, 0) * price);
        SpotManipulation.TokensOwed[i] += fromPush / SpotManipulation.VenueScale[i];
        SpotManipulation.Trader.Bought[i] += bought;
        Pledge[i] -= ownTokens;
        OwnCollateral[i] += ownTokens * price;
        LenderPorts.AttackCollateral[i] = posted;

        // The oracle price for a bundled loan is only an estimate, so the request is for all lendable cash.
        LenderPorts.AttackDebt[i] = Vec.Where(abandons, p.Bundled ? LenderPorts.Lendable[i] : loan);
        LoanRequested[i] = Vec.Select(requestsLoan, LenderPorts.AttackDebt[i], LoanRequested[i]);
        RoundCollateral[i] = Vec.Select(requestsLoan, posted, RoundCollateral[i]);
        var granted = Vec.Where(
            isGranted & (RoundCollateral[i] > 0), LenderPorts.GetGrantedAmount(i, LoanRequested[i]));
        SpotManipulation.Earn(i, granted);
        Gain[i] += Vec.Where(isGranted, granted - RoundCollateral[i] * price);
    }

    /// <summary>Plans a loan at the lender's current price. A bundled loan uses the expected next price.</summary>
    private PledgePlan PlanPledgeNow(int i, Vec price, in VenueDepth venue)
    {
        var loanPrice = p.Bundled
            ? price * GetLenderMultiple(i, ManipulationRounds.RoundMultiple[i])
            : Vec.Select(LenderPrice[i] > 0, LenderPrice[i], OraclePrice[i]);
        var spot = (SpotManipulation.SpotMultiple[i], SpotManipulation.VenueScale[i]);
        return PlanPledge(i, price, loanPrice, SpotManipulation.SpareCash(i), spot, venue);
    }

    /// <summary>Settles the external position in the first tick in which the oracle shows the target price.</summary>
    private void SettleExternalPosition(int i, Vec price, Mask isDue)
    {
        PositionGain[i] = 0;
        if (isDue.None)
        {
            return;
        }

        // The position was opened before the push moved the fair price. Other moves of that price count as hedged.
        var entry = price * LaneMath.Exp(Vec.Clamp(ImpactAtEntry[i] - MarketImpact[i], -MaxLogMove, MaxLogMove));
        var direction = p.TargetMultiple > 1 ? 1 : -1;
        var claim = Position[i] * Vec.Max(direction * (PositionPrice[i] - entry) - 2 * PositionFee[i] * price, 0);
        var canClose = PositionRoom[i] > 0;
        PositionGain[i] = Vec.Where(isDue & canClose, Vec.Min(claim, PositionPool[i]));
        RoundPositionGain[i] = Vec.Select(isDue, PositionGain[i], RoundPositionGain[i]);
        var settlesExposure = isDue & (ManipulationRounds.Rounds[i] <= 1);
        var shift = direction * (OraclePrice[i] - entry);
        var settled = PositionGain[i] + Vec.Where(settlesExposure, p.Exposure * Vec.Max(shift, 0));
        SpotManipulation.Earn(i, settled);
        Gain[i] += settled;
    }

    /// <summary>Ends the rounds that have paid and are over, so that the attacker looks for another.</summary>
    private void EndRound(in Tick tick, int i, Mask isUnwound)
    {
        var rounds = ManipulationRounds;
        var hasPosition = Position[i] > 0;
        var recovery = Vec.Where(hasPosition, OracleMemory(i));
        var gain = Gain[i] - rounds.EarlierGain[i];
        var cost = Cost[i] - rounds.EarlierCost[i];
        var hasPaid = (gain > cost) | ((gain > 0) & (AcceptedLoss(i) > 0));

        // Waiting to unwind a large push before the next loan would let a larger budget do less harm.
        var isOver = (hasPosition & isUnwound) | (!hasPosition & (RoundCollateral[i] > 0));
        var repeats = isOver & hasPaid & rounds.HasWaited(tick, i, recovery);
        if (repeats.None)
        {
            return;
        }

        // Consecutive proposals are too rare for the length of a round to matter.
        var skips = repeats & (RoundPositionGain[i] > Vec.Max(cost, 0))
            & (SpotManipulation.Regime != ArbitrageRegime.ProposerControl);
        var skipped = rounds.CountSkippedRounds(
            tick, i, SpotManipulation.BlockSeconds(i), PublicationDelay(i), recovery);
        skipped = Vec.Where(skips, Vec.Min(skipped, Vec.Max(PositionPool[i], 0) / RoundPositionGain[i]));
        PositionGain[i] += skipped * RoundPositionGain[i];
        SpotManipulation.Earn(i, skipped * (RoundPositionGain[i] - cost));
        Gain[i] += skipped * RoundPositionGain[i];
        Cost[i] += skipped * cost;
        rounds.Rounds[i] += skipped;
        rounds.Restart(i, repeats, tick.End - Onset, Gain[i], Cost[i]);
    }

    private void UpdateMeasures(int i, Vec price, Mask isHolding, in Tick tick)
    {
        Cost[i] += SpotManipulation.Close(tick, i, price, Attempted[i]);
        Profit[i] = Gain[i] - Cost[i];
        Capital[i] = SpotManipulation.TradingCapital[i] + OwnCollateral[i];
        VictimLoss[i] = Vec.Max(Gain[i], 0);
        Success[i] = Attempted[i] & ((Profit[i] > 0) | ManipulationRounds.HasProfited[i]);
        var ratio = p.TargetMultiple > 1 ? OraclePrice[i] / price : price / OraclePrice[i];
        OracleShift[i] = isHolding.Any ? Vec.Where(isHolding, LaneMath.Log(ratio)) : 0;
    }

    /// <summary>A loan, the tokens that are pledged for it, and the part of them that the push supplies.</summary>
    private readonly record struct PledgePlan(Vec Loan, Vec Tokens, PushedTokens Pushed);

    /// <summary>The estimates of one vector of paths in one tick.</summary>
    private readonly ref struct Estimator(
        TwapManipulation attack, int i, Vec price, VenueDepth venue, Mask isHeartbeatDue) : IPushEstimator
    {
        private readonly VenueDepth _venue = venue;

        public PushEstimate Estimate(Vec multiple) => attack.Estimate(i, price, multiple, _venue, isHeartbeatDue);
    }
}

/// <summary>The estimate of a push before the first tick.</summary>
/// <param name="Push">Its cost and its gain.</param>
/// <param name="Trades">The capital for its trades, in USD.</param>
/// <param name="Pledge">The collateral of its loan, in USD.</param>
internal readonly record struct FirstRound(PushEstimate Push, Vec Trades, Vec Pledge);
