using ScenarioGrid.Models.Parts.Routing;
using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Portfolios.Parts;

namespace ScenarioGrid.Models.Portfolios;

/// <summary>
/// Treasury of a protocol that pays its expenses in dollars. It holds dollars, ether and the protocol's own (native)
/// tokens.
/// </summary>
/// <remarks>
/// <code>
/// expenses    are due at the end of every paymentInterval
/// native      the share saleShare of the native tokens is sold evenly over saleTime.
///             If the venue is closed or fills too little, the sale continues at that pace until it is complete.
/// ether       is sold when the dollars cover less than half of runway, in order to cover all of it.
///             A sale for a bill is 2 % larger than the bill. Proceeds arrive once the bridge has paid them.
/// insolvent   once the expenses due exceed dollars plus ether. Native tokens are then sold to pay them.
///             Behind a bridge they count at its payout, and not at all while it is empty or closed for good.
/// holdings    are valued at the venue's price, or at the market price while the venue is closed or empty.
///             Proceeds that wait at the bridge are valued at its known backing.
/// saleCost    = tokens sold * market price without the lasting impact of the treasury's sales - proceeds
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
[Slot("bridge", "Bridge that the proceeds of sales must cross, with its limits, queue, pauses, fee and shortfall.")]
[Slot("ownRouter", "Venue or router at which the treasury sells its own token, with its fee, depth and pauses.")]
[Slot("router", "Venue or router at which the treasury sells ether, with its fee, depth and pauses.")]
[MainParameters("dollars", "ether", "ownTokens", "expenses", "runway", "saleShare", "saleTime")]
[MainMeasures("isInsolvent", "survivalTime", "netAssetValue", "saleCost")]
public sealed class Treasury(Treasury.Parameters p) : Component
{
    private const double Month = Tick.SecondsPerYear / 12;
    private const double MinPrice = 1e-12;

    /// <summary>Unpaid dollars that count as a rounding error.</summary>
    private const double Tolerance = 1;

    /// <summary>Extra ether that is sold to pay a bill, for the fee, the price impact and a fall (assumed).</summary>
    private const double SaleMargin = 0.02;

    /// <summary>Share of the native tokens below which the rest of the planned sale is a rounding error.</summary>
    private const double MinSaleShare = 1e-10;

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
        [Bounds(0, 1e12)] public Quantity<Usd> Ether { get; init; } = new(0);

        /// <summary>Initial value of the treasury's native tokens.</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> OwnTokens { get; init; } = new(0);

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

    /// <summary>Cost of the sales of ether.</summary>
    public ExecutionCost EtherCost { get; } = new("router");

    /// <summary>Cost of the sales of native tokens.</summary>
    public ExecutionCost NativeCost { get; } = new("ownRouter");

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>Market price of ether.</summary>
    public Lane<UsdPerToken> EtherMarketPrice { get; } = Lane.Input<UsdPerToken>("router/market.price");

    /// <summary>Market price of the native token.</summary>
    public Lane<UsdPerToken> NativeMarketPrice { get; } = Lane.Input<UsdPerToken>("ownRouter/market.price");

    /// <summary>Sale proceeds on their way to the treasury.</summary>
    public BridgeTransfers Transfers { get; } = new(ownDelay: 0);

    /// <summary>Pause switch. While it is on, the treasury sells nothing.</summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Dollars held.</summary>
    [PaidFrom("cash", "unpaid")]
    [Reserve] [Bounds(0)] public Lane<Usd> Cash { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>Ether held.</summary>
    public Lane<Token> EtherHeld { get; } = Lane.State<Token>();

    /// <summary>Native tokens held.</summary>
    public Lane<Token> NativeHeld { get; } = Lane.State<Token>();

    /// <summary>Initial number of native tokens.</summary>
    public Lane<Token> InitialNativeTokens { get; } = Lane.State<Token>();

    /// <summary>Expenses that fell due in the previous tick, and in the tick before it.</summary>
    public Lane<Usd> PreviousBills { get; } = Lane.State<Usd>(rows: 2);

    /// <summary>Expenses that are due.</summary>
    public Lane<Usd> Owed { get; } = Lane.State<Usd>();

    /// <summary>Expenses that are due, except those that have just fallen due and that the reserves cover.</summary>
    [BorneBy("the treasury's payees", "isInsolvent")] [Peak]
    [Loss] [DisplayName("expenses not paid")]
    [Bounds(0)] public Lane<Usd> Unpaid { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>True once dollars and ether were not enough to pay the expenses due.</summary>
    [DisplayName("treasury out of dollars and ether", IsEvent = true)]
    public FlagLane IsInsolvent { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>Time until dollars and ether run out, or the length of the run if they do not.</summary>
    [DisplayName("time that dollars and ether last")]
    [Goal(MeasureGoal.Security)]
    [Bounds(0)] public Lane<Second> SurvivalTime { get; } = Lane.Output<Second>(0, Aggregation.Final);

    /// <summary>
    /// Value of the ether and native tokens sold, at the prices that the markets would have had without these sales,
    /// less the proceeds after any bridge. It excludes other price moves, and the fall in value of the tokens that are
    /// kept.
    /// </summary>
    [DisplayName("cost of selling")]
    [Goal(MeasureGoal.CapitalEfficiency)]
    public Lane<Usd> SaleCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Value of dollars, ether and native tokens at the venues' prices, less the expenses due.</summary>
    [Peak(IsLowest = true)]
    public Lane<Usd> NetAssetValue { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Value of dollars and ether at its venue's price, less the expenses due. It can be negative.</summary>
    [Peak(IsLowest = true)]
    [Goal(MeasureGoal.CapitalEfficiency)]
    public Lane<Usd> LiquidReserves { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.Expenses * horizon;

    protected override void Start(in Tick tick, int i)
    {
        Cash[i] = p.Dollars;
        EtherHeld[i] = p.Ether / GetEtherPrice(i);
        NativeHeld[i] = p.OwnTokens / GetNativePrice(i);
        InitialNativeTokens[i] = NativeHeld[i];
        LiquidReserves[i] = p.Dollars.Value + p.Ether.Value;
        NetAssetValue[i] = LiquidReserves[i] + p.OwnTokens.Value;
    }

    protected override void BeginTick(in Tick tick)
    {
        _expensesDue = tick.CountIntervals(p.PaymentInterval) * p.Expenses * p.PaymentInterval;
        _saleShareInTick = p.SaleShare * tick.Seconds / p.SaleTime;
    }

    protected override void Step(in Tick tick, int i)
    {
        var (etherSold, etherProceeds, _) = EtherSales.Settle(i);
        var (nativeSold, nativeProceeds, _) = NativeSales.Settle(i);
        EtherHeld[i] = Vec.Max(EtherHeld[i] - etherSold, 0);
        NativeHeld[i] = Vec.Max(NativeHeld[i] - nativeSold, 0);
        var lossWithinTick = NativeCost.GetLossWithinTick(i, nativeProceeds, Math.Min(tick.Seconds, p.SaleTime));
        SaleCost[i] = lossWithinTick + EtherCost.Settle(tick, i, EtherSales, etherSold, etherProceeds)
            + NativeCost.Settle(tick, i, NativeSales, nativeSold, nativeProceeds);
        EtherCost.Record(i, EtherMarketPrice[i]);
        NativeCost.Record(i, NativeMarketPrice[i]);
        var (arrived, lost) = Transfers.Step(tick, i, Vec.Max(etherProceeds + nativeProceeds - lossWithinTick, 0));
        SaleCost[i] += lost;
        Cash[i] += arrived;

        Pay(i);
        Condition.IsOperating[i] = !Halted.IsOn(i) & (Unpaid[i] <= Tolerance);
        SurvivalTime[i] += Vec.Where(!IsInsolvent[i], tick.Seconds);
        Sell(tick, i);
        var netReserves = Cash[i] + GetExpectedDollars(i) - Owed[i];
        LiquidReserves[i] = netReserves;
        NetAssetValue[i] = netReserves + NativeHeld[i] * GetNativePrice(i);
    }

    /// <summary>Pays expenses from cash. The rest is owed until sale proceeds arrive.</summary>
    private void Pay(int i)
    {
        var due = Owed[i] + _expensesDue;
        var paid = Vec.Min(due, Cash[i]);
        Cash[i] -= paid;
        Owed[i] = due - paid;

        // A sale takes one tick. A router and a bridge add one each, so even a solvent treasury may pay that late.
        var hasRouter = EtherSales.Latency[i] > 1;
        var hasBridge = Transfers.HasBridge(i);
        var newBills = _expensesDue + Vec.Where(hasRouter | hasBridge, PreviousBills[0, i])
            + Vec.Where(hasRouter & hasBridge, PreviousBills[1, i]);
        var earlierBills = Vec.Max(Owed[i] - newBills, 0);
        PreviousBills[1, i] = PreviousBills[0, i];
        PreviousBills[0, i] = _expensesDue;
        var uncovered = Owed[i] - Transfers.GetReachable(i, EtherHeld[i] * GetEtherPrice(i));
        Unpaid[i] = Vec.Max(earlierBills, uncovered);
        IsInsolvent[i] |= uncovered > Tolerance;
    }

    private void Sell(in Tick tick, int i)
    {
        var isOpen = !Halted.IsOn(i);
        var etherPrice = GetEtherPrice(i);
        var openEther = EtherSales.Open[i];
        var expectedCash = Cash[i] + Transfers.GetUnderWay(i) + openEther * etherPrice;
        var buffer = p.Expenses * p.Runway;
        var refill = Vec.Where(expectedCash - Owed[i] < 0.5 * buffer, buffer);
        var shortfall = (1 + SaleMargin) * Owed[i] + refill - expectedCash;
        EtherSales.Send(i, Vec.Where(isOpen, Vec.Min(shortfall / etherPrice, EtherHeld[i] - openEther)));

        // In addition to the planned sale, native tokens are sold to pay expenses that nothing else covers.
        var nativePrice = GetNativePrice(i);
        var openNative = NativeSales.Open[i];
        var uncovered = Owed[i] - GetExpectedDollars(i);
        var forced = Vec.Where(IsInsolvent[i], Vec.Max(uncovered / nativePrice - openNative, 0));
        var unsoldShare = (NativeHeld[i] - openNative) / InitialNativeTokens[i] - (1 - p.SaleShare);
        var plannedShare = Vec.Where(unsoldShare > MinSaleShare, Vec.Min(unsoldShare, _saleShareInTick));
        var planned = plannedShare * InitialNativeTokens[i];
        var order = Vec.Where(isOpen, Vec.Min(planned + forced, NativeHeld[i] - openNative));
        if (tick.IsFirst && p.SaleTime < tick.Seconds)
        {
            NativeSales.SendOver(tick, i, order, p.SaleTime);
        }
        else
        {
            var sent = NativeSales.Send(i, order);
            NativeSales.SetSteady(tick, i, Vec.Min(planned, sent));
        }
    }

    /// <summary>Returns the proceeds in transit plus the value of the ether.</summary>
    private Vec GetExpectedDollars(int i) => Transfers.GetExpected(i) + EtherHeld[i] * GetEtherPrice(i);

    private Vec GetEtherPrice(int i) => Vec.Max(EtherSales.ValuationPrice(i, EtherMarketPrice[i]), MinPrice);

    private Vec GetNativePrice(int i) => Vec.Max(NativeSales.ValuationPrice(i, NativeMarketPrice[i]), MinPrice);
}
