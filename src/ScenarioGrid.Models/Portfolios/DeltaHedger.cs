using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Portfolios;

/// <summary>Holds the tokens that offset the delta of a book of options, and trades when its rule says so.</summary>
/// <remarks>
/// <code>
/// gap      = delta of the book - held - orders under way
/// width    : share of the size of the book;   optimal: by the gamma of the book, per token of it
/// </code>
/// <para>It may be short: it borrows, or sells a perpetual. Source: A. E. Whalley and P. Wilmott, "An asymptotic
/// analysis of an optimal hedging model for option pricing with transaction costs", Mathematical Finance 7
/// (1997).</para>
/// </remarks>
[Component("delta-hedger", Family.Portfolios)]
[SameInstance("book/surface/market", "router/market")]
public sealed class DeltaHedger(DeltaHedger.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>When it trades.</summary>
        public RebalancerParameters Rebalancing { get; init; } = new()
        {
            Rule = RebalancingRule.Interval, Interval = new(3600), Aversion = new(100),
        };
    }

    /// <summary>What it has and trades.</summary>
    public Rebalancer Rebalancer { get; } = new(p.Rebalancing);

    /// <summary>Tokens that offset the book.</summary>
    public Lane<Token> BookDelta { get; } = Lane.Input<Token>("book.delta");

    /// <summary>Options of the book.</summary>
    public Lane<Token> BookSize { get; } = Lane.Input<Token>("book.size");

    /// <summary>Change of the delta of one of them by a move of 100 %.</summary>
    public Lane<Number> BookBend { get; } = Lane.Input<Number>("book.bend");

    /// <summary>What hedging brought in the tick.</summary>
    public Lane<Usd> Profit { get; } = Lane.Push<Usd>("book.hedgeProfit", Over.Total);

    /// <summary>Money and tokens at the last tick.</summary>
    public Lane<Usd> Worth { get; } = Lane.State<Usd>();

    /// <summary>1 while the book has positions.</summary>
    public Lane<Fraction> HasPositions { get; } = Lane.State<Fraction>();

    /// <summary>Share of the book that is not hedged, while it has positions.</summary>
    [MeanOver(nameof(HasPositions))]
    [Bounds(0)] public Lane<Fraction> OpenShare { get; } = Lane.Output<Fraction>(0, Over.Mean);

    protected override void Begin(in Tick tick) => Rebalancer.Begin(tick);

    protected override void Step(in Tick tick, int i)
    {
        Rebalancer.Settle(i);
        var price = Rebalancer.Sales.Spot[i];
        var gap = BookDelta[i] - Rebalancer.Expected(i, price);
        HasPositions[i] = (BookSize[i] > 0).AsOne();
        OpenShare[i] = Vec.Where(BookSize[i] > 0, Vec.Min(Vec.Abs(gap) / BookSize[i], 10));
        Rebalancer.Trade(i, Rebalancer.Due(i, gap, BookSize[i], BookBend[i]), price);

        var worth = Rebalancer.Cash[i] + Rebalancer.Tokens[i] * price;
        Profit[i] = worth - Worth[i];
        Worth[i] = worth;
    }
}
