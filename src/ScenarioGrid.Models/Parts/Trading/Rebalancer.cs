namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>When somebody trades back to a target, and how far.</summary>
public enum RebalancingRule
{
    /// <summary>By the clock, to the target.</summary>
    Interval,

    /// <summary>By the gap, to the target.</summary>
    Threshold,

    /// <summary>By the gap, to the edge of the band.</summary>
    Band,

    /// <summary>By the gap, to the edge of a band that costs make.</summary>
    Optimal,
}

/// <summary>Parameters of <see cref="Rebalancer"/>.</summary>
public sealed record RebalancerParameters : PartParameters
{
    /// <summary>When it trades.</summary>
    public RebalancingRule Rule { get; init; } = RebalancingRule.Band;

    /// <summary>Time between two trades by the clock, and between two looks at the gap else.</summary>
    [Bounds(1, 31_536_000)] public Quantity<Second> Interval { get; init; } = new(86_400);

    /// <summary>Gap that it leaves open, as a share of the portfolio, or of the book that is hedged.</summary>
    [Bounds(0, 1)] public Quantity<Fraction> Width { get; init; } = new(0.05);

    /// <summary>Aversion to risk, for a loss of the whole portfolio, or of the price of one token that is hedged (own
    /// assumption).</summary>
    [Bounds(0.01, 1e6)] public Quantity<Number> Aversion { get; init; } = new(2);

    /// <summary>Gas of a trade (own assumption).</summary>
    [Bounds(0, 10e6)] public Quantity<Gas> TradeGas { get; init; } = new(200_000);
}

/// <summary>Holds a token and dollars, and trades towards a target when its rule says so.</summary>
/// <remarks>
/// <code>
/// interval   trades the gap at every interval
/// threshold  trades the gap once it is above width;   band: what of it is beyond width
/// optimal    a band as wide as costs make it: (3/2 cost g^2 / aversion)^(1/3)
///            cost: fee of the venue,   g: how fast a move of 100 % opens the gap
/// </code>
/// </remarks>
public sealed class Rebalancer(RebalancerParameters p) : Part
{
    private bool _isDue;

    /// <summary>What it sells.</summary>
    public Orders<Token> Sales { get; } = new("router");

    /// <summary>What it buys.</summary>
    public Orders<Usd> Purchases { get; } = new("router");

    /// <summary>What trades cost on the chain.</summary>
    public GasBill GasBill { get; } = new();

    /// <summary>1 while the chain makes blocks.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp", absent: 1);

    /// <summary>From 0.5 on it does not trade.</summary>
    public Lane<Fraction> Halted { get; } = Lane.Dial<Fraction>(0);

    /// <summary>Tokens that it has; below 0 it owes them.</summary>
    public Lane<Token> Tokens { get; } = Lane.State<Token>();

    /// <summary>Dollars that it has; below 0 it owes them.</summary>
    public Lane<Usd> Cash { get; } = Lane.State<Usd>();

    /// <summary>Value of the tokens that it sold.</summary>
    [Bounds(0)] public Lane<Usd> Sold { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Trades.</summary>
    [Bounds(0)] public Lane<Count> Trades { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>Fees, moves of the price and gas that its trades cost.</summary>
    [Called("cost of rebalancing")]
    [Bounds(0)] public Lane<Usd> TradingCost { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Tokens that it has when all its orders are done.</summary>
    public Vec Expected(int i, Vec price) => Tokens[i] - Sales.Open[i] + Purchases.Open[i] / price;

    /// <summary>Whether it looks at the gap in this tick: in the first, and at every interval.</summary>
    public void Begin(in Tick tick) => _isDue = tick.Index == 0 || tick.Ends(p.Interval);

    /// <summary>Takes what the venue tells of earlier orders.</summary>
    public void Settle(int i)
    {
        var (sold, proceeds, _) = Sales.Settle(i);
        var (spent, bought, _) = Purchases.Settle(i);
        Tokens[i] += bought - sold;
        Cash[i] += proceeds - spent;
    }

    /// <summary>What is traded now of a gap, the tokens that it lacks. The width of the band is a share of a size in
    /// tokens, and so is the bend, by which a move of 100 % opens the gap.</summary>
    public Vec Due(int i, Vec gap, Vec size, Vec bend)
    {
        if (!_isDue)
        {
            return Vec.Zero;
        }

        var width = size * p.Rule switch
        {
            RebalancingRule.Interval => Vec.Zero,
            RebalancingRule.Optimal => Edge(Sales.Fee[i], bend, p.Aversion),
            _ => p.Width,
        };
        return p.Rule is RebalancingRule.Threshold
            ? Vec.Where(Vec.Abs(gap) > width, gap)
            : gap - Vec.Clamp(gap, -width, width);
    }

    /// <summary>Width of the optimal band. For the hedge of options it is in tokens an option, and the bend is gamma
    /// times the price; for a weight w it is a weight, and the bend is w (1 - w).</summary>
    public static Vec Edge(Vec cost, Vec bend, double aversion)
    {
        var cube = 1.5 * cost * bend * bend / aversion;
        return Vec.Where(cube > 1e-300, LaneMath.Exp(LaneMath.Log(Vec.Max(cube, 1e-300)) / 3));
    }

    /// <summary>Buys tokens, or sells them where there are fewer than none.</summary>
    public void Trade(int i, Vec tokens, Vec price)
    {
        var wanted = Vec.Where((ChainIsUp[i] > 0.5) & (Halted[i] < 0.5), tokens);
        Sales.Send(i, -wanted);
        Purchases.Send(i, wanted * price);
        Sold[i] = Sales.Order[i] * price;
        Trades[i] = (Sold[i] + Purchases.Order[i] > 0).AsOne();
        var gas = Trades[i] * GasBill.Of(i, p.TradeGas);
        TradingCost[i] = Sold[i] * Sales.Cost(i) + Purchases.Order[i] * Purchases.Cost(i) + gas;
        Cash[i] -= gas;
    }
}
