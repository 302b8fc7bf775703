using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Portfolios;

/// <summary>
/// Treasury of a protocol that pays its expenses in dollars. It holds dollars, ether and the protocol's own (native)
/// tokens.
/// </summary>
/// <remarks>
/// <code>
/// expenses    are due at the end of every paymentInterval
/// native      the share saleShare of the native tokens is sold evenly over saleTime
/// ether       is sold when the dollars cover less than half of runway, in order to cover all of it.
///             Sale proceeds arrive after the bridge delay.
/// insolvent   once the expenses due exceed dollars plus ether. Native tokens are then sold to pay them.
/// </code>
/// <para>
/// Source: derived for this model from protocol treasuries in 2022 (Lido: expenses of 17M USD per year, 158M USD in
/// native tokens, 39M USD in ether and no dollars).
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   pool: {kind: constant-product-venue, market: eth}
///   token: {kind: gbm-market, spot: 50 USD}
///   token-pool: {kind: constant-product-venue, market: token}
///   treasury: {kind: treasury, router: pool, ownRouter: token-pool,
///     dollars: 5M USD, ether: 39M USD, ownTokens: 250M USD,
///     expenses: 17M USD/yr}
/// </code></example>
[Component("treasury", Family.Portfolios)]
[Slot("bridge", "Bridge that the proceeds of sales must cross, which delays them.")]
[Slot("ownRouter", "Venue or router at which the treasury sells its own token.")]
[Slot("router", "Venue or router at which the treasury sells ether.")]
[MainParameters("dollars", "ether", "ownTokens", "expenses", "runway", "saleShare", "saleTime")]
[MainMeasures("isInsolvent", "survivalTime", "netAssetValue", "saleCost")]
public sealed class Treasury(Treasury.Parameters p) : Component
{
    private const double Month = Tick.SecondsPerYear / 12;

    private double _expensesDue;
    private double _saleShareInTick;

    public sealed record Parameters
    {
        /// <summary>Rate of operating expenses.</summary>
        [Bounds(0, 1e6)] public Quantity<UsdPerSecond> Expenses { get; init; } = new(17e6 / Tick.SecondsPerYear);

        /// <summary>Time between payments of the expenses (assumed to be one month).</summary>
        [DelaysLosses]
        [Bounds(86_400, 31_536_000)] public Quantity<Second> PaymentInterval { get; init; } = new(Month);

        /// <summary>Initial dollar holdings.</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> Dollars { get; init; } = new(0);

        /// <summary>Initial value of the ether holdings.</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> Ether { get; init; } = new(39e6);

        /// <summary>Initial value of the treasury's native tokens.</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> OwnTokens { get; init; } = new(250e6);

        /// <summary>Share of the native tokens that the treasury plans to sell.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> SaleShare { get; init; } = new(0);

        /// <summary>Period over which the planned sale of native tokens is spread.</summary>
        [DelaysNoLosses]
        [Bounds(60, 31_536_000)] public Quantity<Second> SaleTime { get; init; } = new(30 * 86_400);

        /// <summary>Period of expenses that the dollar holdings should cover. Ether is sold to maintain it.</summary>
        [DelaysNoLosses]
        [Bounds(0, 315_360_000)] public Quantity<Second> Runway { get; init; } = new(0);
    }

    /// <summary>Sales of ether.</summary>
    public Orders<Token> EtherSales { get; } = new("router");

    /// <summary>Sales of native tokens.</summary>
    public Orders<Token> NativeSales { get; } = new("ownRouter");

    /// <summary>Time that sale proceeds need to cross the bridge.</summary>
    public Lane<Second> BridgeDelay { get; } = Lane.Input<Second>("bridge.delay", fallback: 0);

    /// <summary>Pause switch. While it is on, the treasury sells nothing.</summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Dollars held.</summary>
    [PaidFrom("cash", "unpaid")]
    [Reserve] [Bounds(0)] public Lane<Usd> Cash { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>Sale proceeds in transit.</summary>
    public Lane<Usd> InTransit { get; } = Lane.State<Usd>();

    /// <summary>Ether held.</summary>
    public Lane<Token> EtherHeld { get; } = Lane.State<Token>();

    /// <summary>Native tokens held.</summary>
    public Lane<Token> NativeHeld { get; } = Lane.State<Token>();

    /// <summary>Initial number of native tokens.</summary>
    public Lane<Token> InitialNativeTokens { get; } = Lane.State<Token>();

    /// <summary>Expenses that are due but unpaid.</summary>
    [BorneBy("the treasury's payees", "isInsolvent")] [Peak(nameof(Overdue))]
    [Loss] [DisplayName("expenses not paid")]
    [Bounds(0)] public Lane<Usd> Unpaid { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Unpaid expenses, except those that have just fallen due and that a sale of ether can cover.</summary>
    [Bounds(0)] public Lane<Usd> Overdue { get; } = Lane.Output<Usd>();

    /// <summary>True once dollars and ether were not enough to pay the expenses due.</summary>
    [DisplayName("treasury out of dollars and ether", IsEvent = true)]
    public FlagLane IsInsolvent { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>Time until dollars and ether run out, or the length of the run if they do not.</summary>
    [DisplayName("time that dollars and ether last")]
    [Bounds(0)] public Lane<Second> SurvivalTime { get; } = Lane.Output<Second>(0, Aggregation.Final);

    /// <summary>Fees and price impact paid on sales.</summary>
    [DisplayName("cost of selling")]
    [Bounds(0)] public Lane<Usd> SaleCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Value of dollars, ether and native tokens at the venues' prices.</summary>
    [Peak(IsLowest = true)]
    [Bounds(0)] public Lane<Usd> NetAssetValue { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Value of dollars and ether, excluding native tokens.</summary>
    [Peak(IsLowest = true)]
    [Bounds(0)] public Lane<Usd> LiquidReserves { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.Expenses * horizon;

    protected override void Start(in Tick tick, int i)
    {
        Cash[i] = p.Dollars;
        InTransit[i] = 0;
        EtherHeld[i] = p.Ether / Vec.Max(EtherSales.Spot[i], 1e-12);
        NativeHeld[i] = p.OwnTokens / Vec.Max(NativeSales.Spot[i], 1e-12);
        InitialNativeTokens[i] = NativeHeld[i];
    }

    protected override void BeginTick(in Tick tick)
    {
        _expensesDue = tick.CountIntervals(p.PaymentInterval) * p.Expenses * p.PaymentInterval;
        var shareOfTickInSale = Math.Clamp((p.SaleTime - tick.Start) / tick.Seconds, 0, 1);
        _saleShareInTick = p.SaleShare * shareOfTickInSale * tick.Seconds / p.SaleTime;
    }

    protected override void Step(in Tick tick, int i)
    {
        var (etherSold, etherProceeds, _) = EtherSales.Settle(i);
        var (nativeSold, nativeProceeds, _) = NativeSales.Settle(i);
        EtherHeld[i] = Vec.Max(EtherHeld[i] - etherSold, 0);
        NativeHeld[i] = Vec.Max(NativeHeld[i] - nativeSold, 0);
        InTransit[i] += etherProceeds + nativeProceeds;
        var arrivedShare = Vec.Select(BridgeDelay[i] > 0, -LaneMath.Expm1(-tick.Seconds / BridgeDelay[i]), 1);
        var arrived = InTransit[i] * arrivedShare;
        InTransit[i] -= arrived;
        Cash[i] += arrived;

        Pay(i);
        SurvivalTime[i] += Vec.Where(!IsInsolvent[i], tick.Seconds);
        Sell(tick, i);
        LiquidReserves[i] = Cash[i] + InTransit[i] + EtherHeld[i] * EtherSales.Spot[i];
        NetAssetValue[i] = LiquidReserves[i] + NativeHeld[i] * NativeSales.Spot[i];
    }

    /// <summary>Pays expenses from cash. Any unpaid amount is carried forward until sale proceeds arrive.</summary>
    private void Pay(int i)
    {
        var owed = Unpaid[i] + _expensesDue;
        var paid = Vec.Min(owed, Cash[i]);
        Cash[i] -= paid;
        Unpaid[i] = owed - paid;

        // A sale takes one tick, so even a solvent treasury without dollars pays one tick late.
        var awaitingSale = Vec.Min(EtherHeld[i] * EtherSales.Spot[i], _expensesDue);
        Overdue[i] = Vec.Max(Unpaid[i] - awaitingSale, 0);

        // The tolerance of one dollar keeps rounding errors from counting as insolvency.
        var isShort = Unpaid[i] > InTransit[i] + EtherHeld[i] * EtherSales.Spot[i] + 1;
        IsInsolvent[i] |= isShort;
    }

    private void Sell(in Tick tick, int i)
    {
        var isOpen = !Halted.IsOn(i);
        var expectedCash = Cash[i] + InTransit[i] + EtherSales.Open[i] * EtherSales.Spot[i];
        var buffer = p.Expenses * p.Runway;
        var shortfall = Unpaid[i] + Vec.Where(expectedCash - Unpaid[i] < 0.5 * buffer, buffer) - expectedCash;
        EtherSales.Send(i, Vec.Where(isOpen & (shortfall > 0),
            Vec.Min(shortfall / Vec.Max(EtherSales.Spot[i], 1e-12), EtherHeld[i] - EtherSales.Open[i])));

        // In addition to the planned sale, native tokens are sold to pay expenses that nothing else covers.
        var available = NativeHeld[i] - NativeSales.Open[i];
        var uncovered = Unpaid[i] - InTransit[i] - EtherHeld[i] * EtherSales.Spot[i];
        var forced = Vec.Where(IsInsolvent[i], uncovered / Vec.Max(NativeSales.Spot[i], 1e-12) - NativeSales.Open[i]);
        var planned = _saleShareInTick * InitialNativeTokens[i];
        var sent = NativeSales.Send(i, Vec.Where(isOpen, Vec.Min(planned + Vec.Max(forced, 0), available)));
        NativeSales.SetSteady(tick, i, Vec.Min(planned, sent));
        SaleCost[i] = EtherSales.Order[i] * EtherSales.Spot[i] * EtherSales.RelativeCost(i)
            + NativeSales.Order[i] * NativeSales.Spot[i] * NativeSales.RelativeCost(i);
    }
}
