using ScenarioGrid.Models.Portfolios.Parts;

namespace ScenarioGrid.Models.Portfolios;

/// <summary>
/// Hedger that holds tokens to offset the delta of an option book and rebalances according to a configurable rule.
/// </summary>
/// <remarks>
/// <code>
/// unhedged delta = delta of the book - tokens held - pending orders
/// </code>
/// <para>
/// A book from a file starts with its own positions alone, and is first hedged after one interval. A generated book
/// starts hedged, and that hedge is traded at the venue in the first tick, at its usual cost. The hedge is
/// valued at the same market price as the book. Rules with a no-trade band tolerate an unhedged delta up to a share of
/// the book's size. For the optimal rule, this share depends on the book's gamma per option.
/// </para>
/// <para>
/// The hedge can be short, through borrowing or a perpetual. Source: A. E. Whalley and P. Wilmott, "An asymptotic
/// analysis of an optimal hedging model for option pricing with transaction costs", Mathematical Finance 7 (1997).
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   surface: {kind: volatility-surface, market: eth}
///   vault: {kind: option-vault, oracle: feed, surface: surface}
///   pool: {kind: constant-product-venue, market: eth}
///   hedger: {kind: delta-hedger, book: vault, router: pool, rule: interval,
///     interval: 1h}
/// </code></example>
[Component("delta-hedger", Family.Portfolios)]
[SameInstance("book/surface/market", "router/market")]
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
[MainParameters("rule", "interval", "width", "riskAversion", "tradeGas")]
[MainMeasures("profit", "tradingCost", "openShare", "trades")]
public sealed class DeltaHedger : QuotingComponent
{
    public DeltaHedger(Parameters p)
    {
        Rebalancer = new Rebalancer(p.Rebalancing);
        HedgeAccount = new HedgeAccount(Rebalancer);
    }

    public sealed record Parameters
    {
        /// <summary>Rebalancing rule.</summary>
        public RebalancerParameters Rebalancing { get; init; } = new()
        {
            Rule = RebalancingRule.Interval, Interval = new(3600), RiskAversion = new(100),
        };
    }

    /// <summary>Holdings and rebalancing trades.</summary>
    public Rebalancer Rebalancer { get; }

    /// <summary>Valuation of the hedge.</summary>
    public HedgeAccount HedgeAccount { get; }

    /// <summary>Number of tokens needed to delta-hedge the book.</summary>
    public Lane<Token> BookDelta { get; } = Lane.Input<Token>("book.delta");

    /// <summary>Number of options in the book.</summary>
    public Lane<Token> BookSize { get; } = Lane.Input<Token>("book.size");

    /// <summary>
    /// Gamma per option in the book, multiplied by the price: the change in delta per 100 % price move.
    /// </summary>
    public Lane<Number> BookRelativeGamma { get; } = Lane.Input<Number>("book.relativeGamma");

    /// <summary>True while the book has positions.</summary>
    public FlagLane HasPositions { get; } = FlagLane.State();

    /// <summary>Unhedged delta as a share of the book's size, while the book has positions.</summary>
    [MeanOver(nameof(HasPositions), IsLevel = true)]
    [Bounds(0)] public Lane<Fraction> OpenShare { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) => [Rebalancer.TickLimit];

    protected override void Start(in Tick tick, int i)
    {
        Rebalancer.Cash[i] = 0;
        HedgeAccount.Start(i, HedgeAccount.Share * BookDelta[i]);
    }

    protected override void BeginTick(in Tick tick) => Rebalancer.Begin(tick);

    protected override void Quote(in Tick tick, int i) => HedgeAccount.Revalue(tick, i, optionValue: 0);

    protected override void Step(in Tick tick, int i)
    {
        var price = HedgeAccount.MarketPrice[i];
        var size = HedgeAccount.Share * BookSize[i];
        var unhedgedDelta = HedgeAccount.Share * BookDelta[i] - Rebalancer.TokensAfterOpenOrders(i, price);
        HasPositions[i] = size > 0;
        OpenShare[i] = Vec.Where(size > 0, Vec.Min(Vec.Abs(unhedgedDelta) / size, 10));
        HedgeAccount.Trade(tick, i, Rebalancer.TradeSize(i, unhedgedDelta, size, BookRelativeGamma[i]));
    }
}
