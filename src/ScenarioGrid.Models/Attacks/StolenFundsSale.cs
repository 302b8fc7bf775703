using ScenarioGrid.Models.Attacks.Parts;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Attacks;

/// <summary>Sale of funds stolen from a bridge, both before and after the market learns of the theft.</summary>
/// <remarks>
/// <para>
/// The equations apply from the onset, per path and tick of h seconds. P is the market price of the stolen token, and A
/// that of the asset held by the bridge (P if the bridge has no market). Q is the number of tokens that lowers the
/// venue's spot price by sellImpact in every block, and phi is the venue's fee.
/// </para>
/// <code>
/// taken       = value stolen in the tick / A
/// sold        = min(available, pace * h / P, Q / (1 - phi) - unfilled orders)
/// posted      = unsold tokens, pledged to the lender (if any) as needed for a loan that is never repaid
/// frozen      = available * (1 - exp(-h / freezeTime))         from the tick in which the theft is stopped
/// held        = available + tokens in open orders
/// total taken = sold + posted + held + frozen
/// profit      = (proceeds + loans) * (1 - laundering)
/// victimLoss  = proceeds + loans
/// </code>
/// <para>
/// The choice of market determines which side of the bridge the stolen funds are on. The price of the locked asset is
/// not affected by a theft. The wrapped token (a <c>peg-market</c> with this <c>bridge</c>) falls to its backing once
/// the theft is detected, so the remaining tokens sell for less.
/// </para>
/// <para>
/// An order is filled in the tick of the theft at the earliest. The attacker is assumed to trade ahead of other sellers
/// at the same venue, and not to wait for a better price. The sale needs no capital and cannot make a loss, so maxLoss
/// and rational matter only if laundering takes all proceeds.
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
[MainParameters("sellImpact", "pace", "freezeTime", "laundering", "rational", "maxLoss")]
[MainMeasures("proceeds", "profit", "victimLoss", "frozen")]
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
        /// Mean time until issuers and exchanges freeze the attacker's tokens, once the theft is stopped. With 0 they
        /// are frozen immediately. Use none for a token that cannot be frozen, such as ether.
        /// </summary>
        [Bounds(0, 31_536_000, AllowsNone = true), AttackFact]
        public Quantity<Second> FreezeTime { get; init; } = new(Quantity.None);

        /// <summary>Share of the proceeds paid for laundering (assumed, not calibrated).</summary>
        [DisplayName("cost of laundering")]
        [Bounds(0, 1), AttackFact] public Quantity<Fraction> Laundering { get; init; } = new(0.1);
    }

    /// <summary>Value stolen from the bridge so far.</summary>
    [ExclusiveReader] public Lane<Usd> TargetStolen { get; } = Lane.Input<Usd>("target.stolen");

    /// <summary>True while a theft is in progress.</summary>
    public FlagLane TargetIsDraining { get; } = FlagLane.Input("target.isDraining");

    /// <summary>Price of the stolen token.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Price at which the bridge values the stolen asset, or 0 if the bridge has no market.</summary>
    public Lane<UsdPerToken> AssetPrice { get; } = Lane.Input<UsdPerToken>("target/market.price", fallback: 0);

    /// <summary>Attacker's sell orders at the venue.</summary>
    public Orders<Token> Sales { get; } = new("venue");

    /// <summary>Loan taken against stolen tokens that cannot be sold.</summary>
    public StrategicDefault StrategicDefault { get; } = new();

    /// <summary>Value stolen up to the last tick.</summary>
    public Lane<Usd> StolenBefore { get; } = Lane.State<Usd>();

    /// <summary>Tokens stolen in the previous tick.</summary>
    public Lane<Token> TakenBefore { get; } = Lane.State<Token>();

    /// <summary>Index of the tick of the first theft.</summary>
    public Lane<Count> FirstTheftTick { get; } = Lane.State<Count>();

    /// <summary>Proceeds of the sales so far.</summary>
    public Lane<Usd> TotalProceeds { get; } = Lane.State<Usd>();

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
    /// Cumulative proceeds net of laundering costs. The cost of stealing the keys is reported by the key compromise
    /// attack.
    /// </summary>
    [Bounds(0)] public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Attacker's own money in use. It is always 0, because the tokens are stolen.</summary>
    [Bounds(0)] public Lane<Usd> Capital { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>
    /// Money that buyers and the lender paid for stolen tokens. It overlaps with the theft itself, which the attack
    /// that caused it reports.
    /// </summary>
    [HasExposure] [Bounds(0)] public Lane<Usd> VictimLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <inheritdoc/>
    public override IEnumerable<TacticRange> GetTacticRanges(double blockSeconds) =>
        [new("sellImpact", 0.0001, 0.9, TacticScale.Logarithmic)];

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => ResolvedSeconds;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [AttackWindow.GetTickLimit(ResolvedSeconds, blockSeconds)];

    protected override void BeginTick(in Tick tick) =>
        _frozenShare = p.FreezeTime > 0 ? -LaneMath.Expm1(-tick.Seconds / p.FreezeTime) : 1;

    protected override void Step(in Tick tick, int i)
    {
        Act(tick, i);
        TotalProceeds[i] += Proceeds[i];
        VictimLoss[i] = Vec.Max(TotalProceeds[i] + StrategicDefault.Owed[i], 0);
        if (tick.IsLast)
        {
            AttackHorizon.BlockIfUnfinished(this, i, IsUnfinished(tick, i));
        }
    }

    private void Act(in Tick tick, int i)
    {
        CollectStolenTokens(tick, i);
        Profit[i] += StrategicDefault.Receive(i) * (1 - p.Laundering);
        Success[i] = Profit[i] > 0;
        if ((Held[i] > 0).None)
        {
            StrategicDefault.Post(i, 0, isActive: true);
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
        Profit[i] += Proceeds[i] * (1 - p.Laundering);
        Success[i] = Profit[i] > 0;

        // Orders that the venue has reported as unfilled count against the limit. Orders still in flight do not.
        var depth = Sales.DepthWithinTick(tick, i, Sales.Spot[i] * (1 - p.SellImpact));
        var limit = Vec.Min(p.Pace * tick.Seconds / MarketPrice[i], depth.Total - Sales.Due(i));
        limit = Vec.Where(Sales.IsUp[i], Vec.Max(limit, 0));

        // Only one block's sale, and the sales that keep up with a continuing theft, come before the loan.
        var blocks = 1 + Sales.GetRecovery(tick, i).LaterBlocks;
        var inflow = Vec.Min(Taken[i], TakenBefore[i] * (tick.Seconds / tick.PreviousSeconds));
        var unsold = Vec.Max(Available(i) - Vec.Clamp(inflow, limit / blocks, limit), 0);
        var usefulCollateral = Vec.Max(StrategicDefault.Lendable(i), 0) / StrategicDefault.LoanPerToken(i);
        var postable = Vec.Min(unsold, Vec.Min(StrategicDefault.RemainingSupplyCapacity(i), usefulCollateral));
        var pledged = Vec.Where(StrategicDefault.LoanPerToken(i) > 0, postable);
        Held[i] -= StrategicDefault.Post(i, pledged, isActive: true);

        var wanted = Vec.Min(limit, Available(i));
        var share = Vec.Select(TargetIsDraining[i] & (inflow > 0), 1, wanted / Vec.Max(limit, 1e-12));
        var order = Sales.SendOver(tick, i, wanted, share * tick.Seconds);
        Impact[i] = Vec.Where(order > 0, Vec.Clamp(1 - Sales.PriceMove(i), 0, 1));

        var newlyFrozen = Vec.Where(!TargetIsDraining[i], Available(i) * _frozenShare);
        Held[i] -= newlyFrozen;
        Frozen[i] += newlyFrozen;

        // Rounding must not leave more in open orders than is held, or the venue would receive tokens never stolen.
        Sales.Open[i] = Vec.Min(Sales.Open[i], Held[i]);
    }

    /// <summary>Returns the paths on which the first theft came too late for a sale or a loan to pay.</summary>
    private Mask IsUnfinished(in Tick tick, int i) =>
        Attempted[i] & (FirstTheftTick[i] + StrategicDefault.DelayTicks >= tick.Count);

    private Vec Available(int i) => Vec.Max(Held[i] - Sales.Open[i], 0);

    private void CollectStolenTokens(in Tick tick, int i)
    {
        var price = Vec.Select(AssetPrice[i] > 0, AssetPrice[i], MarketPrice[i]);
        TakenBefore[i] = Taken[i];
        var isWilling = p.Attacker.Accepts(1 - p.Laundering);
        var stolen = Vec.Where(isWilling, Vec.Max(TargetStolen[i] - StolenBefore[i], 0));
        Taken[i] = tick.Start >= Onset ? stolen / price : 0;
        Held[i] += Taken[i];
        StolenBefore[i] = TargetStolen[i];
        FirstTheftTick[i] = Vec.Select(Attempted[i], FirstTheftTick[i], tick.Index);
        Attempted[i] |= Taken[i] > 0;
        var blocker = Vec.Select(isWilling, (int)AttackBlocker.NoOpportunity, (int)AttackBlocker.Cost);
        BlockedBy[i] = Vec.Where(!Attempted[i], blocker);
    }
}
