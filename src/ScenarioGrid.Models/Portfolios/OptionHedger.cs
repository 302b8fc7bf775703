using ScenarioGrid.Models.Portfolios.Parts;

namespace ScenarioGrid.Models.Portfolios;

/// <summary>
/// Hedger that buys options to offset the gamma and vega of a short option book, and trades tokens to offset the
/// combined delta.
/// </summary>
/// <remarks>
/// <para>
/// The hedger buys the amounts x and y of the two options a and b that minimise the total cost. A single option that
/// matches only the gamma is also a candidate:
/// </para>
/// <code>
/// gamma to buy   = hedgeRatio * gamma of the book - gamma of the options held
/// vega to buy    = hedgeRatio * vega of the book - vega of the options held
/// gamma to buy   = gamma(a) * x + gamma(b) * y
/// vega to buy    = vega(a) * x + vega(b) * y
/// total cost     = cost(a) * |x| + cost(b) * |y| + volatilityStress * implied volatility * |unhedged vega|
/// </code>
/// <para>
/// Three options are never cheaper, because a linear programme with two equality constraints has an optimal solution
/// with at most two non-zero variables. If an order exceeds the quoted size, both orders are scaled down equally and
/// the remainder waits for the next trading time. A book from a file starts with its own positions alone. A generated
/// book starts hedged: the first options and tokens are traded at their usual cost. The hedge is valued at the same
/// instant as the book.
/// </para>
/// <para>Source: J. C. Hull, "Options, Futures, and Other Derivatives", chapter on the Greek letters.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   surface: {kind: volatility-surface, market: eth}
///   vault: {kind: option-vault, oracle: feed, surface: surface}
///   desk: {kind: option-market-maker, market: eth, surface: surface}
///   pool: {kind: constant-product-venue, market: eth}
///   hedger: {kind: option-hedger, book: vault, desk: desk, router: pool,
///     hedgeRatio: 50 %, optionInterval: 1d}
/// </code></example>
[Component("option-hedger", Family.Portfolios)]
[SameInstance("book/surface/market", "desk/market"), SameInstance("book/surface/market", "router/market")]
[Slot(
    "chain",
    "Chain on which trades pay for gas. They stop while it is halted. Congestion raises their gas price, but does "
    + "not delay them.")]
[Slot(
    "book",
    "Holder of the options that are hedged. The profit and the costs of the hedge go to its equity. The hedge "
    + "follows its positions, and does not stop when the holder's chain or oracle does. Several hedgers share its "
    + "delta equally.",
    IsClient = true)]
[Slot(
    "router",
    "Venue or router at which the underlying is traded. The hedger pays its fee and price impact. A hedge that "
    + "falls due while it is closed waits for the next interval.")]
[Slot(
    "desk",
    "Market maker that quotes the options used as hedges. The hedger pays its spread and fee, up to the size that "
    + "it quotes, and trades no options while it is paused. It never defaults on them.")]
[DefiningMechanism("the hedge with options", "hedgeRatio", "positionLimit")]
[MainParameters(
    "hedgeRatio", "optionInterval", "rule", "interval", "width", "positionLimit", "volatilityStress", "riskAversion")]
[MainMeasures("profit", "optionCost", "tradingCost", "openGamma")]
public sealed class OptionHedger : QuotingComponent
{
    /// <summary>Relative size of the determinant below which two options count as linearly dependent.</summary>
    private const double SingularityTolerance = 1e-3;

    private readonly Parameters _p;
    private bool _isDue;

    public OptionHedger(Parameters p)
    {
        _p = p;
        Rebalancer = new(p.Rebalancing);
        HedgeAccount = new HedgeAccount(Rebalancer);
        Held = Lane.StateTable<Token>(Mark);
    }

    public sealed record Parameters
    {
        /// <summary>Share of the book's gamma and vega to hedge.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> HedgeRatio { get; init; } = new(0.5);

        /// <summary>
        /// Relative move in implied volatility used to weigh unhedged vega against trading costs. With 0 only gamma is
        /// hedged (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 10)] public Quantity<Number> VolatilityStress { get; init; } = new(0.5);

        /// <summary>
        /// Maximum position per contract, as a multiple of the book's size. It prevents unlimited positions in options
        /// with very low gamma (assumed, not calibrated).
        /// </summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0.01, 1000)] public Quantity<Number> PositionLimit { get; init; } = new(3);

        /// <summary>Time between option trades.</summary>
        [DelaysNoLosses]
        [Bounds(1, 31_536_000)] public Quantity<Second> OptionInterval { get; init; } = new(86_400);

        /// <summary>Gas used per option trade (assumed, not calibrated).</summary>
        [Bounds(0, 10e6)] public Quantity<Gas> OptionGas { get; init; } = new(300_000);

        /// <summary>Rebalancing rule for the token hedge.</summary>
        public RebalancerParameters Rebalancing { get; init; } = new()
        {
            Rule = RebalancingRule.Interval, Interval = new(3600), RiskAversion = new(100),
        };
    }

    /// <summary>Token holdings and rebalancing trades.</summary>
    public Rebalancer Rebalancer { get; }

    /// <summary>Valuation of the hedger's options and tokens.</summary>
    public HedgeAccount HedgeAccount { get; }

    /// <summary>Number of tokens needed to delta-hedge the book.</summary>
    public Lane<Token> BookDelta { get; } = Lane.Input<Token>("book.delta");

    /// <summary>Number of options that the book is short.</summary>
    public Lane<Token> BookSize { get; } = Lane.Input<Token>("book.size");

    /// <summary>
    /// Gamma per option in the book, multiplied by the price: the change in delta per 100 % price move.
    /// </summary>
    public Lane<Number> BookRelativeGamma { get; } = Lane.Input<Number>("book.relativeGamma");

    /// <summary>Loss on the book per unit increase in volatility.</summary>
    public Lane<Usd> BookVega { get; } = Lane.Input<Usd>("book.vega");

    /// <summary>True while the option market maker trades.</summary>
    public FlagLane DeskIsUp { get; } = FlagLane.Input("desk.isUp");

    /// <summary>Value of each contract.</summary>
    public Lane<UsdPerToken> Mark { get; } = Lane.InputTable<UsdPerToken>("desk.mark");

    /// <summary>Delta of each contract.</summary>
    public Lane<Number> ContractDelta { get; } = Lane.InputTable<Number>("desk.delta");

    /// <summary>Gamma of each contract multiplied by the price: the change in delta per 100 % price move.</summary>
    public Lane<Number> ContractRelativeGamma { get; } = Lane.InputTable<Number>("desk.relativeGamma");

    /// <summary>Vega of each contract: the change in value per unit of volatility.</summary>
    public Lane<UsdPerToken> ContractVega { get; } = Lane.InputTable<UsdPerToken>("desk.vega");

    /// <summary>Cost of trading each contract, in addition to its mark price.</summary>
    public Lane<UsdPerToken> Cost { get; } = Lane.InputTable<UsdPerToken>("desk.cost");

    /// <summary>Size currently quoted for each contract.</summary>
    public Lane<Token> Offered { get; } = Lane.InputTable<Token>("desk.offered");

    /// <summary>True for a contract that has just expired.</summary>
    public FlagLane HasExpired { get; } = FlagLane.InputTable("desk.hasExpired");

    /// <summary>Settlement value of each contract at its latest expiry.</summary>
    public Lane<UsdPerToken> SettlementValue { get; } = Lane.InputTable<UsdPerToken>("desk.settlementValue");

    /// <summary>Implied volatility at the money, 30 days from expiry.</summary>
    public Lane<Volatility> Volatility { get; } = Lane.Input<Volatility>("desk/surface.monthVolatility");

    /// <summary>Amount of each contract to buy. A negative value is a sale.</summary>
    public Lane<Token> Order { get; } = Lane.PushTable<Token>("desk.orders");

    /// <summary>Position in each contract.</summary>
    public Lane<Token> Held { get; }

    /// <summary>True while the book has gamma.</summary>
    public FlagLane HasGamma { get; } = FlagLane.State();

    /// <summary>Unhedged share of the book's gamma, while the book has gamma.</summary>
    [DisplayName("unhedged gamma")] [MeanOver(nameof(HasGamma), IsLevel = true)]
    [Bounds(0)] public Lane<Fraction> OpenGamma { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>Spreads, fees and gas paid on option trades.</summary>
    [DisplayName("cost of trading options")]
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> OptionCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [Rebalancer.TickLimit, new(_p.OptionInterval, "it trades options once per optionInterval")];

    protected override void Start(in Tick tick, int i)
    {
        Rebalancer.Cash[i] = 0;
        OptionCost[i] = 0;
        for (var c = 0; c < Held.Rows; c++)
        {
            Held[c, i] = 0;
            Order[c, i] = 0;
        }

        TradeOptions(i, isOpen: !HedgeAccount.BookIsFromFile[i]);
        HedgeAccount.Start(i, HedgeAccount.Share * BookDelta[i] - SumHeld(i, ContractDelta));
    }

    protected override void BeginTick(in Tick tick)
    {
        Rebalancer.Begin(tick);
        _isDue = tick.CompletesInterval(_p.OptionInterval);
    }

    protected override void Quote(in Tick tick, int i)
    {
        for (var c = 0; c < Held.Rows; c++)
        {
            Rebalancer.Cash[i] += HasExpired[c, i].ToIndicator() * Held[c, i] * SettlementValue[c, i];
            Held[c, i] *= (!HasExpired[c, i]).ToIndicator();

            // The initial orders reach the desk in the first tick.
            Order[c, i] = tick.IsFirst ? Order[c, i] : 0;
        }

        HedgeAccount.Revalue(tick, i, SumHeld(i, Mark));
    }

    protected override void Step(in Tick tick, int i)
    {
        // The cost of the initial options is reported in the first tick.
        OptionCost[i] = tick.IsFirst ? OptionCost[i] : 0;
        var isOpen = DeskIsUp[i] & Rebalancer.ChainIsUp[i] & !Rebalancer.Halted.IsOn(i);
        if (_isDue && isOpen.Any)
        {
            TradeOptions(i, isOpen);
        }

        var price = HedgeAccount.MarketPrice[i];
        var bookGamma = BookSize[i] * BookRelativeGamma[i];
        var netGamma = bookGamma - SumHeld(i, ContractRelativeGamma);
        var netDelta = HedgeAccount.Share * BookDelta[i] - SumHeld(i, ContractDelta);
        var unhedgedDelta = netDelta - Rebalancer.TokensAfterOpenOrders(i, price);
        var size = HedgeAccount.Share * BookSize[i];
        var gammaPerOption = Vec.Abs(netGamma) / Vec.Max(BookSize[i], 1e-9);
        HedgeAccount.Trade(tick, i, Rebalancer.TradeSize(i, unhedgedDelta, size, gammaPerOption));
        HasGamma[i] = Vec.Abs(bookGamma) > 0;
        OpenGamma[i] = Vec.Where(HasGamma[i], Vec.Min(Vec.Abs(netGamma / bookGamma), 10));
    }

    /// <summary>Returns the sum of a per-contract quantity over the options held.</summary>
    private Vec SumHeld(int i, Lane perContract)
    {
        var sum = Vec.Zero;
        for (var c = 0; c < Held.Rows; c++)
        {
            sum += Held[c, i] * perContract[c, i];
        }

        return sum;
    }

    /// <summary>Buys the options that offset the missing gamma and vega at the lowest cost.</summary>
    private void TradeOptions(int i, Mask isOpen)
    {
        var gamma = _p.HedgeRatio * BookSize[i] * BookRelativeGamma[i] - SumHeld(i, ContractRelativeGamma);
        var vega = _p.HedgeRatio * BookVega[i] - SumHeld(i, ContractVega);
        var vegaPenalty = _p.VolatilityStress * Volatility[i];
        Vec minCost = double.MaxValue;
        Vec bestA = 0;
        Vec bestB = 0;
        Vec bestAmountA = 0;
        Vec bestAmountB = 0;
        for (var a = 0; a < Held.Rows; a++)
        {
            for (var b = a; b < Held.Rows; b++)
            {
                var (amountA, amountB) =
                    b == a ? (gamma / ContractRelativeGamma[a, i], 0) : Solve(i, a, b, gamma, vega);
                var netVega = vega - amountA * ContractVega[a, i] - amountB * ContractVega[b, i];
                var tradingCost = Vec.Abs(amountA) * Cost[a, i] + Vec.Abs(amountB) * Cost[b, i];
                var cost = tradingCost + vegaPenalty * Vec.Abs(netVega);
                var isBest = IsAllowed(i, a, amountA) & IsAllowed(i, b, amountB) & (cost < minCost);
                minCost = Vec.Select(isBest, cost, minCost);
                bestA = Vec.Select(isBest, a, bestA);
                bestB = Vec.Select(isBest, b, bestB);
                bestAmountA = Vec.Select(isBest, amountA, bestAmountA);
                bestAmountB = Vec.Select(isBest, amountB, bestAmountB);
            }
        }

        Span<Vec> orders = stackalloc Vec[Held.Rows];
        Vec fillShare = 1;
        for (var c = 0; c < Held.Rows; c++)
        {
            var chosen = Vec.Where(Vec.Equal(bestA, c), bestAmountA) + Vec.Where(Vec.Equal(bestB, c), bestAmountB);
            orders[c] = Vec.Where(isOpen, Vec.Select(BookSize[i] > 0, chosen, -Held[c, i]));
            var wanted = Vec.Abs(orders[c]);
            fillShare = Vec.Select(wanted > Offered[c, i], Vec.Min(fillShare, Offered[c, i] / wanted), fillShare);
        }

        var gas = Rebalancer.GasCost.Compute(i, _p.OptionGas);
        for (var c = 0; c < Held.Rows; c++)
        {
            var order = orders[c] * fillShare;
            Order[c, i] += order;
            var cost = Vec.Abs(order) * Cost[c, i] + Vec.Where(Vec.Abs(order) > 0, gas);
            Held[c, i] += order;
            Rebalancer.Cash[i] -= order * Mark[c, i] + cost;
            OptionCost[i] += cost;
        }
    }

    private Mask IsAllowed(int i, int contract, Vec order)
    {
        var held = Held[contract, i];
        return Vec.Abs(held + order) <= Vec.Max(_p.PositionLimit * BookSize[i], Vec.Abs(held));
    }

    /// <summary>
    /// Returns the amounts of two options that offset both gamma and vega. The amounts are not finite if the two
    /// options are linearly dependent.
    /// </summary>
    private (Vec AmountA, Vec AmountB) Solve(int i, int a, int b, Vec gamma, Vec vega)
    {
        var gammaA = ContractRelativeGamma[a, i];
        var gammaB = ContractRelativeGamma[b, i];
        var vegaA = ContractVega[a, i];
        var vegaB = ContractVega[b, i];
        var determinant = gammaA * vegaB - gammaB * vegaA;
        var isIndependent = Vec.Abs(determinant) > SingularityTolerance * (gammaA * vegaB + gammaB * vegaA);
        var inverse = 1 / Vec.Where(isIndependent, determinant);
        return ((gamma * vegaB - vega * gammaB) * inverse, (vega * gammaA - gamma * vegaA) * inverse);
    }
}
