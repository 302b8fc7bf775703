using ScenarioGrid.Models.Attacks.Parts;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Parts.Custody;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Attacks;

/// <summary>Sale of tokens stolen from a bridge, and loans against them, wherever they yield most.</summary>
/// <remarks>
/// <para>
/// The equations apply from the onset, per path and tick of h seconds. P is the market price of the stolen token, F its
/// fair price, and A the price at which the bridge values it. Q is the number of tokens that lowers the venue's spot
/// price by sellImpact in every block, and phi is the venue's fee.
/// </para>
/// <code>
/// taken         = value stolen in the tick / A                   at the onset, all value stolen so far
/// posted        = min(lender's capacity, available - tokens for which the venue or other lenders pay more now)
/// sold          = min(available - posted, pace * h / P, Q / (1 - phi) - unfilled orders)
/// frozen        = available * (1 - exp(-h / freezeTime))         from the tick in which the theft is stopped
/// held          = available + tokens in open orders
/// total taken   = sold + posted + held + frozen
/// emptied       = 0 until the bridge has lost 90 % of its backing, rising to 1 as it loses the rest
/// profit        = (proceeds + loans + emptied * value taken) * (1 - laundering)
/// lenderLoss    = sum over the lenders of max(loans - posted * F, 0)
/// liquidityLoss = max(proceeds - sold * F, 0)
/// passed on     = the part of these two losses that is due to the bridge's shortfall
/// valueStolen   = value taken + emptied * passed on
/// holderLoss    = max(valueStolen - passed on, 0)
/// victimLoss    = lenderLoss + liquidityLoss + holderLoss
/// </code>
/// <para>
/// The venue may be a router over several chains. Lenders with equal terms share the tokens in proportion to their
/// capacity. The loans are never repaid, and the tokens reach every chain without delay.
/// </para>
/// <para>
/// The choice of market determines what was stolen. The locked asset keeps its price, so F is P. The wrapped token (a
/// <c>peg-market</c> with this <c>bridge</c>) is released without backing and dilutes the other tokens. A is then its
/// par value, and F the value of its backing even while the theft is undetected. F uses the present backing, but the
/// par value at the time of each sale or loan.
/// </para>
/// <para>
/// While the wrapped token trades more than 2 % above F, its venues need at least a day to refill. Their depth decides
/// the attacker's cash and the division of the loss. The victims lose at least the value taken, because the attacker
/// could have withdrawn that much of the locked asset instead.
/// </para>
/// <para>
/// The locked asset is sold from the tick of the theft. The wrapped token is sold from the next tick, in which the
/// venues stop refilling. The attacker is assumed to trade ahead of other sellers at the same venue, and not to wait
/// for a better price. The sale needs no capital and cannot make a loss, so maxLoss and rational matter only if
/// laundering takes all proceeds.
/// </para>
/// <para>Source: post-mortems of Ronin, Wormhole and Nomad. The equations are derived for this model.</para>
/// </remarks>
/// <example><code>
/// instances:
///   bridge: {kind: multisig-bridge}
///   bridged: {kind: peg-market, bridge: bridge}
///   bridged-pool: {kind: stableswap-venue, market: bridged}
/// stress:
///   - {at: 1h, attack: stolen-funds-sale, target: bridge, market: bridged,
///      venue: bridged-pool, sellImpact: 2 %}
/// </code></example>
[Component("stolen-funds-sale", Family.Attacks)]
[ShockPhrase("the thief sells the tokens or borrows against them")]
[MaxCount("lenders", LenderOffers.MaxLenders)]
[SameInstance("target", "market/bridge")]
[SameInstance("market", "venue/market")]
[SameInstance("market", "venue/venues/market")]
[SameInstance("market", $"lenders/{PledgeSlots.ToRouter}/market")]
[SameInstance("market", $"lenders/{PledgeSlots.ToRouter}/venues/market")]
[TokenMatchesBridge]
[DefaultsToLendersOfToken("lenders")]
[Slot(
    "lenders",
    "Lenders and exchanges at which the tokens are pledged. The default is all that accept the token. Write [] for "
    + "none.")]
[Slot(
    "market",
    "Market of the stolen token, which the target must either lock or issue.",
    IsMarket = true)]
[Slot("target", "Bridge or treasury that loses the tokens. This attack does not itself cause the theft.")]
[Slot("venue", "Venue or router at which the stolen tokens are sold.")]
[MainParameters("sellImpact", "pace", "maxLoanDiscount", "freezeTime", "laundering", "rational", "maxLoss")]
[MainMeasures("victimLoss", "lenderLoss", "liquidityLoss", "holderLoss", "profit")]
[FollowsTheft]
public sealed class StolenFundsSale(StolenFundsSale.Parameters p) : Attack
{
    /// <summary>Time from the onset for which ticks stay short.</summary>
    private const double ResolvedSeconds = 3600;

    private double _frozenShare;

    public sealed record Parameters
    {
        /// <summary>Conditions under which the attacker acts.</summary>
        public AttackerParameters Attacker { get; init; } = new();

        /// <summary>
        /// Maximum value sold per second. 1000 USD per second is 86M USD a day (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1e9), AttackResource] public Quantity<UsdPerSecond> Pace { get; init; } = new(1000);

        /// <summary>Maximum price impact accepted per block of selling (assumed, not calibrated).</summary>
        [Bounds(0.0001, 0.9), Tactic] public Quantity<Fraction> SellImpact { get; init; } = new(0.02);

        /// <summary>
        /// Largest discount of a loan per token to the market price that the attacker accepts. With 100 % it borrows
        /// against all tokens that it cannot sell at once. With less, it keeps them for later sales.
        /// </summary>
        [Bounds(0, 1), Tactic] public Quantity<Fraction> MaxLoanDiscount { get; init; } = new(1);

        /// <summary>
        /// Mean time until issuers and exchanges freeze the attacker's tokens, once the theft is stopped. With 0 they
        /// are frozen immediately. Use none for a token that cannot be frozen, such as ether.
        /// </summary>
        [Bounds(0, 31_536_000, AllowsNone = true), AttackFact] [DelaysNoLosses]
        public Quantity<Second> FreezeTime { get; init; } = new(Quantity.None);

        /// <summary>Share of the proceeds paid for laundering (assumed, not calibrated).</summary>
        [DisplayName("cost of laundering")]
        [Bounds(0, 1), AttackFact] public Quantity<Fraction> Laundering { get; init; } = new(0.1);
    }

    /// <summary>Value stolen from the bridge so far.</summary>
    [ExclusiveReader] public Lane<Usd> TargetStolen { get; } = Lane.Input<Usd>("target.stolen");

    /// <summary>True while a theft is in progress. A theft by one forged message has no duration.</summary>
    public FlagLane TargetIsDraining { get; } = FlagLane.Input("target.isDraining?", fallback: false);

    /// <summary>Price of the stolen token.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Price at which the bridge values the stolen asset, or 0 if the bridge has no market.</summary>
    public Lane<UsdPerToken> AssetPrice { get; } = Lane.Input<UsdPerToken>("target/market.price", fallback: 0);

    /// <summary>Value stolen from the bridge that backs the token, or 0 if no bridge backs it.</summary>
    public Lane<Usd> BackingStolen { get; } = Lane.Input<Usd>("market/bridge.stolen?", fallback: 0);

    /// <summary>True backing of the bridge that backs the token, or 1 if no bridge backs it.</summary>
    public Lane<Fraction> BridgeBacking { get; } = Lane.Input<Fraction>("market/bridge.heldShare", fallback: 1);

    /// <summary>Share of par that the bridge's shortfall leaves to a token.</summary>
    public Lane<Fraction> DilutedBacking { get; } = Lane.Input<Fraction>("market.dilutedBacking?", fallback: 1);

    /// <summary>Par value of the token, or 0 if it is not pegged.</summary>
    public Lane<UsdPerToken> ParPrice { get; } = Lane.Input<UsdPerToken>("market.parPrice?", fallback: 0);

    /// <summary>Value of the token's true backing, or 0 if it is not pegged.</summary>
    public Lane<UsdPerToken> FairPrice { get; } = Lane.Input<UsdPerToken>("market.fairPrice?", fallback: 0);

    /// <summary>Share of the bridge's thefts that this attacker received as unbacked tokens.</summary>
    public Lane<Fraction> DilutingShare { get; } = Lane.Push<Fraction>("market.dilutingShare?");

    /// <summary>Attacker's sell orders at the venue.</summary>
    public Orders<Token> Sales { get; } = new("venue");

    /// <summary>Loans taken against stolen tokens.</summary>
    public LenderOffers LenderOffers { get; } = new();

    /// <summary>Value stolen up to the last tick, or 0 before the onset.</summary>
    public Lane<Usd> StolenBefore { get; } = Lane.State<Usd>();

    /// <summary>Value stolen from the bridge that backs the token up to the last tick, even before the onset.</summary>
    public Lane<Usd> BackingStolenBefore { get; } = Lane.State<Usd>();

    /// <summary>Degree to which the latest theft emptied the escrow. A later run by holders does not count.</summary>
    public Lane<Fraction> EmptiedShare { get; } = Lane.State<Fraction>();

    /// <summary>Tokens stolen in the previous tick.</summary>
    public Lane<Token> TakenBefore { get; } = Lane.State<Token>();

    /// <summary>Index of the tick of the first theft.</summary>
    public Lane<Count> FirstTheftTick { get; } = Lane.State<Count>();

    /// <summary>Value that this attacker has stolen, at the prices of the thefts.</summary>
    public Lane<Usd> TotalStolen { get; } = Lane.State<Usd>();

    /// <summary>Par value of the tokens sold so far, at the times of the sales.</summary>
    public Lane<Usd> SoldValue { get; } = Lane.State<Usd>();

    /// <summary>Proceeds of the sales so far.</summary>
    public Lane<Usd> TotalProceeds { get; } = Lane.State<Usd>();

    /// <summary>Loans received so far.</summary>
    public Lane<Usd> TotalLoans { get; } = Lane.State<Usd>();

    /// <summary>Tokens stolen in the tick.</summary>
    [Inflow("base")] [Bounds(0)] public Lane<Token> Taken { get; } = Lane.Output<Token>(0, Aggregation.Total);

    /// <summary>Tokens held by the attacker, including those in open orders.</summary>
    [Balance("base")] [Bounds(0)] public Lane<Token> Held { get; } = Lane.Output<Token>(0, Aggregation.Final);

    /// <summary>Tokens frozen so far.</summary>
    [Balance("base")] [Bounds(0)] public Lane<Token> Frozen { get; } = Lane.Output<Token>(0, Aggregation.Final);

    /// <summary>Tokens sold at the venue.</summary>
    [Outflow("base")] [Bounds(0)] public Lane<Token> Sold { get; } = Lane.Output<Token>(0, Aggregation.Total);

    /// <summary>Proceeds of the sales, in the quote currency.</summary>
    [Bounds(0)] public Lane<Usd> Proceeds { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Implementation shortfall: the market value of the tokens sold minus the proceeds. It is negative if the venue
    /// lagged behind a falling market.
    /// </summary>
    public Lane<Usd> Shortfall { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Largest price impact of one block's sale.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Impact { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>
    /// Proceeds, loans and any escrow that the attacker has emptied, net of laundering costs. The cost of stealing the
    /// keys is reported by the key compromise attack.
    /// </summary>
    [Bounds(0)] public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Attacker's own money in use. It is always 0, because the tokens are stolen.</summary>
    [Bounds(0)] public Lane<Usd> Capital { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>
    /// Value taken from the bridge. If the attacker also empties the escrow, it includes what lenders and buyers paid
    /// for the worthless tokens, and so can exceed the value locked.
    /// </summary>
    [Peak]
    [HasExposure] [Bounds(0)] public Lane<Usd> ValueStolen { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Loans in excess of the fair value of the stolen collateral, before interest and liquidations. The lenders' own
    /// badDebt also covers these loans, so do not add the two.
    /// </summary>
    [DisplayName("loss of lenders")] [Peak]
    [HasExposure] [Bounds(0)] public Lane<Usd> LenderLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Amount that liquidity providers, and the arbitrageurs who refill their venues, paid for stolen tokens in excess
    /// of their fair value.
    /// </summary>
    [DisplayName("loss of buyers of stolen tokens")] [Peak]
    [HasExposure] [Bounds(0)] public Lane<Usd> LiquidityLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Part of valueStolen that lenders and buyers do not bear, before insurance and at the prices of the thefts.
    /// Holders include pools that held the token. Those who have borrowed against it can pass a part of their loss on
    /// to lenders as bad debt.
    /// </summary>
    [DisplayName("loss of holders")] [Peak]
    [HasExposure] [Bounds(0)] public Lane<Usd> HolderLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Sum of the losses of lenders, liquidity providers and holders. It is the same money as valueStolen, so do
    /// not add the two.
    /// </summary>
    [Peak]
    [HasExposure] [Bounds(0)] public Lane<Usd> VictimLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <inheritdoc/>
    public override IEnumerable<TacticRange> GetTacticRanges(double blockSeconds)
    {
        yield return new("sellImpact", 0.0001, 0.9, TacticScale.Logarithmic);
        if (LenderOffers.Count > 0)
        {
            yield return new("maxLoanDiscount", 0, 1);
        }
    }

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => ResolvedSeconds;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [AttackWindow.GetTickLimit(ResolvedSeconds, blockSeconds)];

    protected override void Start(in Tick tick, int i) => LenderOffers.Reserve();

    protected override void BeginTick(in Tick tick) =>
        _frozenShare = p.FreezeTime > 0 ? -LaneMath.Expm1(-tick.Seconds / p.FreezeTime) : 1;

    protected override void Step(in Tick tick, int i)
    {
        Act(tick, i);
        AttributeLosses(i);
        Profit[i] = (TotalProceeds[i] + TotalLoans[i] + EmptiedShare[i] * TotalStolen[i]) * (1 - p.Laundering);
        Success[i] = Profit[i] > 0;
        if (tick.IsLast)
        {
            AttackHorizon.BlockIfUnfinished(this, i, IsUnfinished(tick, i));
        }
    }

    private void Act(in Tick tick, int i)
    {
        CollectStolenTokens(tick, i);
        TotalLoans[i] += LenderOffers.Receive(i);
        if ((Held[i] > 0).None)
        {
            LenderOffers.Renew(i);
            Sales.Send(i, 0);
            Sold[i] = 0;
            Proceeds[i] = 0;
            Shortfall[i] = 0;
            Impact[i] = 0;
            return;
        }

        (Sold[i], Proceeds[i], _) = Sales.Settle(i);
        Held[i] -= Sold[i];
        Shortfall[i] = Sold[i] * MarketPrice[i] - Proceeds[i];

        var inflow = Vec.Min(Taken[i], TakenBefore[i] * (tick.Seconds / tick.PreviousSeconds));
        Borrow(tick, i, inflow);

        // The venues react to a new theft one tick later, and would refill at their usual speed until then.
        var waits = IsWrapped(i) & (Taken[i] > 0) & (TakenBefore[i] <= 0);
        var limit = GetSaleLimits(tick, i, minYield: 0).WholeTick;
        var wanted = Vec.Where(!waits, Vec.Min(limit, Available(i)));
        var share = Vec.Select(TargetIsDraining[i] & (inflow > 0), 1, wanted / Vec.Max(limit, 1e-12));
        var order = Sales.SendOver(tick, i, wanted, share * tick.Seconds);
        Impact[i] = Vec.Where(order > 0, Vec.Clamp(1 - Sales.PriceMove(i), 0, 1));

        var newlyFrozen = Vec.Where(!TargetIsDraining[i] & !waits, Available(i) * _frozenShare);
        Held[i] -= newlyFrozen;
        Frozen[i] += newlyFrozen;

        // Rounding must not leave more in open orders than is held, or the venue would receive tokens never stolen.
        Sales.Open[i] = Vec.Min(Sales.Open[i], Held[i]);
    }

    /// <summary>Pledges to each lender the tokens for which neither the venue nor another lender pays more.</summary>
    private void Borrow(in Tick tick, int i, Vec inflow)
    {
        var available = Available(i);
        var offers = LenderOffers.List(MarketPrice[i] * (1 - p.MaxLoanDiscount), i);
        LenderOffers.Renew(i);

        // Better offers are taken in full, and worse ones not at all. A bisection finds the yield between them.
        Vec lowestFull = double.PositiveInfinity;
        Vec marginal = 0;
        Vec marginalShare = 0;
        while (FindMiddleYield(offers, marginal, lowestFull) is var level && (level > 0).Any)
        {
            // Only one block's sale, and the sales that keep up with a continuing theft, come before a loan.
            var (firstBlock, wholeTick) = GetSaleLimits(tick, i, level);
            var share = GetUsedShare(available - Vec.Clamp(inflow, firstBlock, wholeTick), level, offers);
            var isFull = (level > 0) & (share >= 1);
            var isMarginal = (level > 0) & !isFull;
            lowestFull = Vec.Select(isFull, level, lowestFull);
            marginal = Vec.Select(isMarginal, level, marginal);
            marginalShare = Vec.Select(isMarginal, share, marginalShare);
        }

        foreach (ref readonly var offer in offers)
        {
            var share = Vec.Select(offer.Yield > marginal, 1, Vec.Where(offer.Yield >= marginal, marginalShare));
            var tokens = Vec.Where(offer.Capacity > 0, Vec.Min(share * offer.Capacity, Available(i)));
            LenderOffers.Accept(offer, tokens, GetParPrice(i), i);
            Held[i] -= tokens;
        }
    }

    /// <summary>Returns a yield that halves the range of the offers between two others, or 0 without any.</summary>
    private static Vec FindMiddleYield(ReadOnlySpan<LenderOffers.Offer> offers, Vec above, Vec below)
    {
        Vec lowest = double.PositiveInfinity;
        Vec highest = 0;
        foreach (ref readonly var offer in offers)
        {
            var isBetween = (offer.Capacity > 0) & (offer.Yield > above) & (offer.Yield < below);
            lowest = Vec.Select(isBetween, Vec.Min(offer.Yield, lowest), lowest);
            highest = Vec.Max(Vec.Where(isBetween, offer.Yield), highest);
        }

        var middle = Vec.Where(highest > 0, lowest + 0.5 * (highest - lowest));
        var level = Vec.Zero;
        foreach (ref readonly var offer in offers)
        {
            level = Vec.Max(Vec.Where((offer.Capacity > 0) & (offer.Yield <= middle), offer.Yield), level);
        }

        return level;
    }

    /// <summary>Returns the share of the capacity at one yield that is used after all better offers.</summary>
    private static Vec GetUsedShare(Vec tokens, Vec level, ReadOnlySpan<LenderOffers.Offer> offers)
    {
        var capacity = Vec.Zero;
        foreach (ref readonly var offer in offers)
        {
            tokens -= Vec.Where(offer.Yield > level, offer.Capacity);
            capacity += Vec.Where(Vec.Equal(offer.Yield, level), offer.Capacity);
        }

        return Vec.Clamp(tokens / capacity, 0, 1);
    }

    /// <summary>Returns the tokens that can be sold within the pace, the impact and a price net of the fee.</summary>
    private (Vec FirstBlock, Vec WholeTick) GetSaleLimits(in Tick tick, int i, Vec minYield)
    {
        var limitPrice = Vec.Max(Sales.Spot[i] * (1 - p.SellImpact), minYield / Vec.Max(1 - Sales.Fee[i], 1e-12));
        var depth = Sales.DepthWithinTick(tick, i, limitPrice);
        var paced = p.Pace * tick.Seconds / MarketPrice[i];
        var blocks = 1 + Sales.GetRecovery(tick, i).LaterBlocks;

        // Orders that the venue has reported as unfilled count against the limit. Orders still in flight do not.
        var firstBlock = Vec.Max(Vec.Min(paced / blocks, depth.First - Sales.Due(i)), 0);
        var wholeTick = Vec.Max(Vec.Min(paced, depth.Total - Sales.Due(i)), 0);
        return (Vec.Where(Sales.IsUp[i], firstBlock), Vec.Where(Sales.IsUp[i], wholeTick));
    }

    private void AttributeLosses(int i)
    {
        TotalProceeds[i] += Proceeds[i];
        SoldValue[i] += Sold[i] * GetParPrice(i);

        // At present prices, a later move of the underlying would make the theft look smaller or larger.
        var backing = Vec.Select(IsWrapped(i), FairPrice[i] / ParPrice[i], 1);
        LenderLoss[i] = LenderOffers.GetShortfall(backing, i);
        LiquidityLoss[i] = GetLiquidityLoss(backing, i);

        var isRobbed = BackingStolen[i] > BackingStolenBefore[i];
        BackingStolenBefore[i] = BackingStolen[i];
        var left = BridgeBacking[i];
        EmptiedShare[i] = Vec.Select(isRobbed, 1 - Theft.GetContainment(left), EmptiedShare[i]);

        // Losses from a crash or a wrong oracle are no part of the theft, so they do not relieve the holders.
        var passedOn = GetCounterpartyLoss(DilutedBacking[i], i) - GetCounterpartyLoss(backing: 1, i);
        ValueStolen[i] = TotalStolen[i] + EmptiedShare[i] * passedOn;
        HolderLoss[i] = Vec.Max(ValueStolen[i] - passedOn, 0);
        VictimLoss[i] = LenderLoss[i] + LiquidityLoss[i] + HolderLoss[i];
    }

    private Vec GetLiquidityLoss(Vec backing, int i) => Vec.Max(TotalProceeds[i] - SoldValue[i] * backing, 0);

    private Vec GetCounterpartyLoss(Vec backing, int i) =>
        LenderOffers.GetShortfall(backing, i) + GetLiquidityLoss(backing, i);

    /// <summary>Returns the paths on which the stolen tokens are claims on the bridge itself.</summary>
    private Mask IsWrapped(int i) => (BackingStolen[i] > 0) & (ParPrice[i] > 0);

    /// <summary>Returns the value of a fully backed token.</summary>
    private Vec GetParPrice(int i) => Vec.Select(IsWrapped(i), ParPrice[i], MarketPrice[i]);

    /// <summary>Returns the paths on which the first theft came too late for a sale or a loan to pay.</summary>
    private Mask IsUnfinished(in Tick tick, int i)
    {
        var firstSaleTick = FirstTheftTick[i] + IsWrapped(i).ToIndicator();
        return Attempted[i] & (firstSaleTick + StrategicDefault.DelayTicks >= tick.Count);
    }

    private Vec Available(int i) => Vec.Max(Held[i] - Sales.Open[i], 0);

    private void CollectStolenTokens(in Tick tick, int i)
    {
        var lockedPrice = Vec.Select(AssetPrice[i] > 0, AssetPrice[i], MarketPrice[i]);
        var price = Vec.Select(IsWrapped(i), ParPrice[i], lockedPrice);
        TakenBefore[i] = Taken[i];
        var isWilling = p.Attacker.Accepts(1 - p.Laundering);
        var stolen = Vec.Where(isWilling, Vec.Max(TargetStolen[i] - StolenBefore[i], 0));
        Taken[i] = tick.Start >= Onset ? stolen / price : 0;
        Held[i] += Taken[i];
        TotalStolen[i] += Vec.Where(Taken[i] > 0, stolen);
        DilutingShare[i] = Vec.Where(IsWrapped(i), Vec.Min(TotalStolen[i] / BackingStolen[i], 1));
        StolenBefore[i] = tick.Start >= Onset ? TargetStolen[i] : 0;
        FirstTheftTick[i] = Vec.Select(Attempted[i], FirstTheftTick[i], tick.Index);
        Attempted[i] |= Taken[i] > 0;
        var blocker = Vec.Select(isWilling, (int)AttackBlocker.NoOpportunity, (int)AttackBlocker.Cost);
        BlockedBy[i] = Vec.Where(!Attempted[i], blocker);
    }
}
