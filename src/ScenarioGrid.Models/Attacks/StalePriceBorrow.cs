using ScenarioGrid.Models.Attacks.Parts;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Attacks;

/// <summary>Attack that buys a token for less than a lender's oracle price, borrows against it and defaults.</summary>
/// <remarks>
/// <para>
/// Here s is the venue's spot price, phi its fee, O the lender's oracle price and L its loan-to-value ratio. The
/// equations apply in every tick of h seconds, from the onset until the duration ends.
/// </para>
/// <code>
/// edge        = L * O * (1 - phi) / s         the attacker buys while this exceeds 1 + margin
/// limit price = min(s * (1 + buyImpact), L * O * (1 - phi) / (1 + margin))
/// spent       = min(cash, speed * h, amount that holds s at the limit price in every block,
///                   cost of the tokens that the lender has the cash and capacity to accept)
/// posted      = tokens delivered by the venue, for a loan as in <see cref="StrategicDefault"/>
/// profit      = cash + tokens at the fair price + collateral value in excess of the debt - budget
/// </code>
/// <para>
/// Each loan funds the next purchase. The attack is therefore limited by the lender's cash, the token's liquidity and
/// the speed, rather than by the budget. The cash returns as a loan after three blocks. In a longer tick the attacker
/// may spend what these rounds would provide, and the cash is negative until the loans arrive.
/// </para>
/// <para>
/// A purchase is made only if it covers its gas. A slow attacker buys up to an hour's spending at once, so that gas
/// takes at most 1 % of the gain, and then pauses. A venue that publishes its liquidity per price range (a
/// <see cref="Formulas.Routing.LiquidityLadder"/>) is traded range by range, and any other venue as a constant product
/// pool.
/// </para>
/// <para>
/// An attacker with a maxLoss who has not made a profit also buys without an edge, as long as the loan per token
/// exceeds the fair price. It pays up to 1 + remaining loss / lendable cash times the loan, and at most twice the loan.
/// </para>
/// <para>
/// Source: Venus and Blizz, 12 May 2022, when the feed's minimum answer held LUNA at 0.107 USD while it traded at 0.01.
/// The equations are derived for this model.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   pool: {kind: constant-product-venue, market: eth}
///   lending: {kind: cdp-lending, oracle: feed, router: pool}
/// stress:
///   - {at: 1h, attack: stale-price-borrow, lending: lending, venue: pool,
///      budget: 1M USD}
/// </code></example>
[Component("stale-price-borrow", Family.Attacks)]
[ShockPhrase("an attacker borrows against an outdated price")]
[SameInstance($"lending/{PledgeSlots.ToRouter}/market", "venue/market")]
[RequiresAnySlot("lending")]
[Slot(
    "chain",
    "Chain on which the attacker pays for gas. Only the gas price passes. A halt stops the attack only if the "
    + "venue or the lender names the chain too.")]
[Slot(
    "lending",
    "Lender from which the attacker borrows against overvalued collateral. Its oracle, cash and caps bound the "
    + "open loans, so a liquidation makes room for more. It bears the bad debt. "
    + "It lends nothing while it is paused, frozen or halted, or rejects its price.")]
[Slot(
    "venue",
    "Venue or router at which the attacker buys the collateral. It must trade the lender's collateral. The "
    + "attacker pays its fee and price impact, and buys nothing while it is closed.")]
[MainParameters("budget", "margin", "buyImpact", "speed", "for", "rational", "maxLoss")]
[MainMeasures("success", "profit", "victimLoss", "capital")]
public sealed class StalePriceBorrow(StalePriceBorrow.Parameters p) : Attack
{
    /// <summary>Upper limit on the reported edge.</summary>
    private const double MaxEdge = 1e6;

    /// <summary>Blocks from a purchase until the loan against the tokens arrives.</summary>
    private const double BlocksPerRound = 1 + StrategicDefault.DelayTicks;

    /// <summary>Share of the gain that a slow attacker is willing to spend on gas.</summary>
    private const double MaxGasShare = 0.01;

    /// <summary>Longest time in seconds whose spending a slow attacker combines in one purchase.</summary>
    private const double MaxBatchSeconds = 3600;

    /// <summary>Time from the onset for which ticks stay short. Shocks shorten later ticks themselves.</summary>
    private const double ResolvedSeconds = 3600;

    private const double MaxDuration = 31_536_000;

    /// <summary>Largest share by which an attacker who accepts a loss pays more for a token than its loan.</summary>
    private const double MaxOverpayment = 1;

    private double _horizon;

    public sealed record Parameters
    {
        /// <summary>Initial cash in the quote currency (assumed, not calibrated).</summary>
        [Bounds(0, 1e11), AttackResource] public Quantity<Usd> Budget { get; init; } = new(1e6);

        /// <summary>Duration of the attack from the onset (assumed, not calibrated).</summary>
        [DelaysLosses]
        [Bounds(0, MaxDuration), Tactic] public Quantity<Second> For { get; init; } = new(604_800);

        /// <summary>Maximum spending per second (assumed, not calibrated).</summary>
        [Bounds(0, 1e9), AttackResource] public Quantity<UsdPerSecond> Speed { get; init; } = new(10_000);

        /// <summary>Maximum price impact accepted per block of buying (assumed, not calibrated).</summary>
        [Bounds(0.0001, 1), Tactic] public Quantity<Fraction> BuyImpact { get; init; } = new(0.05);

        /// <summary>
        /// Minimum return at which the attacker acts: the loan per token divided by its price, minus 1 (assumed, not
        /// calibrated).
        /// </summary>
        [Bounds(0, 1), Tactic] public Quantity<Fraction> Margin { get; init; } = new(0.05);

        /// <summary>Gas of a purchase, a deposit and a loan, 500k (unverified).</summary>
        [Bounds(0, 1e7), AttackFact] public Quantity<Gas> StepGas { get; init; } = new(500_000);

        /// <summary>Conditions under which the attacker acts.</summary>
        public AttackerParameters Attacker { get; init; } = new();
    }

    /// <summary>Attacker's loan and its collateral.</summary>
    public StrategicDefault StrategicDefault { get; } = new();

    /// <summary>Fair price, or 0 if the venue has no market.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("venue/market.price", fallback: 0);

    /// <summary>Attacker's buy orders at the venue.</summary>
    public Orders<Usd> Purchases { get; } = new("venue");

    /// <summary>Gas cost of the attacker's transactions.</summary>
    public GasCost GasCost { get; } = new();

    /// <summary>1 if the attack is active in the next tick, so that the lender's free credit is left to it.</summary>
    public Lane<Count> Borrows { get; } = Lane.Push<Count>("lending.stagedBorrowers?");

    /// <summary>Index of the tick of the first purchase order, or -1 before it.</summary>
    public Lane<Count> FirstOrderTick { get; } = Lane.State<Count>(-1);

    /// <summary>Spending ahead of the speed limit, which the attacker must wait out.</summary>
    public Lane<Usd> SpentAhead { get; } = Lane.State<Usd>();

    /// <summary>Available cash in the quote currency.</summary>
    public Lane<Usd> Cash { get; } = Lane.State<Usd>();

    /// <summary>Cash that is available or in open orders.</summary>
    [Balance("usd")] public Lane<Usd> Funds { get; } = Lane.State<Usd>();

    /// <summary>Tokens bought and not posted.</summary>
    [Balance("base")] public Lane<Token> Inventory { get; } = Lane.State<Token>();

    /// <summary>Loans granted in the tick.</summary>
    [Inflow("usd")] public Lane<Usd> Received { get; } = Lane.State<Usd>();

    /// <summary>Cash paid to the venue and for gas in the tick.</summary>
    [Outflow("usd")] public Lane<Usd> Paid { get; } = Lane.State<Usd>();

    /// <summary>Tokens bought in the tick.</summary>
    [Inflow("base")] public Lane<Token> Bought { get; } = Lane.State<Token>();

    /// <summary>
    /// Loan per token divided by its purchase price, capped at 10^6. The attack is profitable above 1. The measure is
    /// its maximum over the ticks.
    /// </summary>
    [Bounds(0, MaxEdge)] public Lane<Number> Edge { get; } = Lane.Output<Number>(0, Aggregation.Max);

    /// <summary>Cash paid for tokens and gas so far.</summary>
    [Bounds(0)] public Lane<Usd> Cost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Cumulative amount borrowed, excluding interest.</summary>
    [Bounds(0)] public Lane<Usd> Borrowed { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Attacker's wealth at the fair price, minus the budget.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Largest amount of the attacker's own capital in use.</summary>
    [Bounds(0)] public Lane<Usd> Capital { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Amount borrowed in excess of the collateral's fair value.</summary>
    [Peak]
    [HasExposure] [Bounds(0)] public Lane<Usd> VictimLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => Math.Min(p.For, ResolvedSeconds);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [AttackWindow.GetTickLimit(GetResponseTime(blockSeconds), blockSeconds)];

    /// <inheritdoc/>
    public override IEnumerable<TacticRange> GetTacticRanges(double blockSeconds)
    {
        var shortest = BlocksPerRound * blockSeconds;
        return
        [
            new("buyImpact", 0.001, 1, TacticScale.Logarithmic),
            new("margin", 0, 0.5),
            new("for", shortest, Math.Max(Math.Min(_horizon, MaxDuration), shortest), TacticScale.Logarithmic),
        ];
    }

    protected override void Start(in Tick tick, int i)
    {
        _horizon = tick.Horizon;
        Funds[i] = p.Budget;
        Cash[i] = p.Budget;
        Borrows[i] = IsActive(tick.Start) ? 1 : 0;
    }

    protected override void Step(in Tick tick, int i)
    {
        Act(tick, i);
        if (tick.IsLast)
        {
            AttackHorizon.BlockIfUnfinished(this, i, IsUnfinished(tick, i));
        }
    }

    private bool IsActive(double time) => time >= Onset && time < Onset + p.For;

    private void Act(in Tick tick, int i)
    {
        var isActive = IsActive(tick.Start);
        Borrows[i] = IsActive(tick.End) ? 1 : 0;
        Settle(i);
        var collateralCapacity = Borrow(i, isActive);
        Purchase(tick, i, isActive, collateralCapacity);
        var isFirstOrder = (FirstOrderTick[i] < 0) & (Purchases.Order[i] > 0);
        FirstOrderTick[i] = Vec.Select(isFirstOrder, tick.Index, FirstOrderTick[i]);
        UpdateMeasures(i);
    }

    /// <summary>
    /// Returns the paths on which the attack is unfinished. Either the first purchase was too late for the tokens (one
    /// tick) and the loan to arrive, or a lender that has lent before has not yet answered a request.
    /// </summary>
    private Mask IsUnfinished(in Tick tick, int i)
    {
        var isTooLate = (FirstOrderTick[i] >= 0) & (FirstOrderTick[i] + 1 + StrategicDefault.DelayTicks >= tick.Count);
        var awaitsLoan = StrategicDefault.LenderPorts.AttackDebt[i] + StrategicDefault.PreviousRequest[i] > 0;
        return isTooLate | (awaitsLoan & (StrategicDefault.Owed[i] > 0));
    }

    /// <summary>Collects the venue's fills and the lender's loans.</summary>
    private void Settle(int i)
    {
        (Paid[i], Bought[i], var refund) = Purchases.Settle(i);
        Received[i] = StrategicDefault.Receive(i);
        Inventory[i] += Bought[i];
        Cost[i] += Paid[i];
        Cash[i] += refund + Received[i];
    }

    /// <summary>Posts the available tokens as collateral and requests the maximum loan.</summary>
    /// <returns>The number of further tokens that the lender would accept.</returns>
    private Vec Borrow(int i, bool isActive)
    {
        var margin = Vec.Where(!(AcceptedOverpayment(i) > 0), p.Margin.Value);
        var isProfitable = StrategicDefault.LoanPerToken(i) > FairPrice(i) * (1 + margin);

        var capacity = StrategicDefault.RemainingSupplyCapacity(i);
        var posted = StrategicDefault.Post(i, Vec.Where(isProfitable, Vec.Min(Inventory[i], capacity)), isActive);
        Inventory[i] -= posted;
        Attempted[i] |= posted > 0;
        return capacity - posted;
    }

    /// <summary>Buys tokens that can be borrowed against, as fast as the venue and the speed limit allow.</summary>
    private void Purchase(in Tick tick, int i, bool isActive, Vec collateralCapacity)
    {
        var allowance = p.Speed * tick.Seconds - SpentAhead[i];
        SpentAhead[i] = Vec.Max(-allowance, 0);
        var loanPerToken = StrategicDefault.LoanPerToken(i);
        var afterFee = 1 - Purchases.Fee[i];
        var spot = Purchases.Spot[i];
        var edge = loanPerToken * afterFee / spot;
        Edge[i] = Vec.Min(edge, MaxEdge);
        var overpayment = Vec.Where(edge <= 1 + p.Margin, AcceptedOverpayment(i));
        var requiredEdge = Vec.Select(overpayment > 0, 1 / (1 + overpayment), 1 + p.Margin);
        var buys = (edge > requiredEdge) & Purchases.IsUp[i] & (loanPerToken > 0);
        if (!isActive || buys.None)
        {
            Purchases.Send(i, 0);
            return;
        }

        var limitPrice = Vec.Min(spot * (1 + p.BuyImpact), loanPerToken * afterFee / requiredEdge);

        // A constant product pool sells at the geometric mean of its price before and after the trade.
        var price = Vec.Sqrt(spot * Vec.Max(limitPrice, 0)) / afterFee;
        var unrequested = StrategicDefault.Lendable(i) - StrategicDefault.PreviousRequest[i];
        var usefulCollateral = Vec.Max(unrequested, 0) / loanPerToken;
        var tokens = Vec.Max(Vec.Min(usefulCollateral, collateralCapacity) - Inventory[i], 0);
        var depth = Purchases.DepthWithinTick(tick, i, limitPrice);
        var gas = GasCost.Compute(i, p.StepGas);
        var gain = loanPerToken * (1 + overpayment) / price - 1;
        var batch = Vec.Min(gas / Vec.Max(MaxGasShare * gain, 1e-12), p.Speed * MaxBatchSeconds);
        var rateLimit = Vec.Min(depth.Total, Vec.Where(allowance > 0, Vec.Max(allowance, batch)));
        var spendable = Spendable(tick, i, loanPerToken / price - 1);

        // A purchase that needs only a part of the depth moves the price by less.
        var unusedDepth = Vec.Max(1 - tokens * price / Vec.Max(depth.First, 1e-12), 0);
        var tokensCost = tokens * (price - unusedDepth * (price - spot / afterFee));
        var wanted = Vec.Min(rateLimit, Vec.Min(tokensCost - Purchases.Open[i], spendable - gas));

        // Each purchase is as large as one block allows, or as the speed requires.
        var blocks = 1 + Purchases.GetRecovery(tick, i).LaterBlocks;
        var slice = Vec.Min(depth.Total / Purchases.Refills(tick, i), Vec.Max(rateLimit / blocks, batch));
        gas *= Vec.Clamp(wanted / Vec.Max(slice, 1e-12), 1, blocks);
        buys &= wanted * gain > gas;
        var seconds = tick.Seconds * Vec.Clamp(wanted / Vec.Max(rateLimit, 1e-12), 0, 1);
        var spent = Purchases.SendOver(tick, i, Vec.Where(buys, wanted), seconds);
        gas = Vec.Where(spent > 0, gas);
        SpentAhead[i] = Vec.Max(spent - allowance, 0);
        Cash[i] -= spent + gas;
        Paid[i] += gas;
        Cost[i] += gas;
    }

    /// <summary>
    /// Returns the share by which the attacker would pay more for a token than its loan, in order to harm the lender.
    /// The loss that it still accepts is spread over the lender's remaining cash.
    /// </summary>
    private Vec AcceptedOverpayment(int i)
    {
        var harmsLender = StrategicDefault.LoanPerToken(i) > FairPrice(i);
        var share = p.Attacker.Rational
            ? (p.Attacker.MaxLoss + Profit[i]) / Vec.Max(StrategicDefault.Lendable(i), 1)
            : MaxOverpayment;

        // An attacker who has made a profit does not give it up, so maxLoss never turns a success into a failure.
        var acceptsLoss = p.Attacker.MaxLoss > 0 || !p.Attacker.Rational;
        return Vec.Where(harmsLender & acceptsLoss & !Success[i], Vec.Clamp(share, 0, MaxOverpayment));
    }

    /// <summary>Returns the cash that can be spent in this tick, if each round gains the given share.</summary>
    private Vec Spendable(in Tick tick, int i, Vec gain)
    {
        var rounds = (1 + Purchases.GetRecovery(tick, i).LaterBlocks) / BlocksPerRound;
        if ((rounds > 1).None)
        {
            return Cash[i];
        }

        var requested = StrategicDefault.PreviousRequest[i] + StrategicDefault.LenderPorts.AttackDebt[i];
        var funds = Vec.Max(Cash[i] + Purchases.Open[i] + requested, 0);
        var growth = Vec.Clamp(gain, 1e-9, MaxEdge);
        var turnover = LaneMath.Expm1(Vec.Min(rounds * LaneMath.Log1p(growth), 100)) / growth;
        return Vec.Select(rounds > 1, funds * turnover, Cash[i]);
    }

    private void UpdateMeasures(int i)
    {
        var equity = Vec.Max(StrategicDefault.LenderPorts.Posted[i] * FairPrice(i) - StrategicDefault.Owed[i], 0);
        Funds[i] = Cash[i] + Purchases.Open[i];
        Profit[i] = Funds[i] + Inventory[i] * FairPrice(i) + equity - p.Budget;
        Capital[i] = Vec.Clamp(p.Budget - Cash[i], 0, p.Budget.Value);
        Borrowed[i] = StrategicDefault.Owed[i];
        VictimLoss[i] = Vec.Max(Borrowed[i] - StrategicDefault.LenderPorts.Posted[i] * FairPrice(i), 0);
        Success[i] = Attempted[i] & (Profit[i] > 0);
        BlockedBy[i] = Vec.Where(!Attempted[i], (int)AttackBlocker.NoOpportunity);
    }

    /// <summary>Returns the market price, or the venue's spot price if there is no market.</summary>
    private Vec FairPrice(int i) => Vec.Select(MarketPrice[i] > 0, MarketPrice[i], Purchases.Spot[i]);
}
