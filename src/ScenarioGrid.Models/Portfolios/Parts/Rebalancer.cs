using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Portfolios.Parts;

/// <summary>The rule that determines when a portfolio is rebalanced and by how much.</summary>
public enum RebalancingRule
{
    /// <summary>Rebalance to the target at fixed intervals.</summary>
    Interval,

    /// <summary>Rebalance to the target when the deviation exceeds the band.</summary>
    Threshold,

    /// <summary>Rebalance to the edge of the band when the deviation exceeds it.</summary>
    Band,

    /// <summary>Rebalance to the edge of a no-trade band whose width is derived from the trading cost.</summary>
    Optimal,
}

/// <summary>Parameters of <see cref="Rebalancer"/>.</summary>
public sealed record RebalancerParameters : PartParameters
{
    /// <summary>Rule that determines when to rebalance and by how much.</summary>
    public RebalancingRule Rule { get; init; } = RebalancingRule.Band;

    /// <summary>
    /// Time between trades under the interval rule, and between checks of the deviation under the other rules.
    /// </summary>
    [DelaysNoLosses]
    [Bounds(1, 31_536_000)] public Quantity<Second> Interval { get; init; } = new(86_400);

    /// <summary>Tolerated deviation from the target, as a share of the portfolio or of the hedged position.</summary>
    [Bounds(0, 1)] public Quantity<Fraction> Width { get; init; } = new(0.05);

    /// <summary>
    /// Coefficient of risk aversion. Losses are measured as a share of the portfolio or, for a hedge, of one token's
    /// price (assumed, not calibrated).
    /// </summary>
    [Bounds(0.01, 1e6)] public Quantity<Number> RiskAversion { get; init; } = new(2);

    /// <summary>Gas used by one trade (assumed, not calibrated).</summary>
    [Bounds(0, 10e6)] public Quantity<Gas> TradeGas { get; init; } = new(200_000);
}

/// <summary>
/// A position in a token and dollars that is traded towards a target according to a rebalancing rule.
/// </summary>
/// <remarks>
/// <para>
/// The deviation is the distance of the position from its target. The optimal rule works like the band rule, but
/// derives the width from the venue's fee and from the sensitivity, which is the deviation caused per unit of relative
/// price move:
/// </para>
/// <code>
/// width = (3/2 * fee * sensitivity^2 / riskAversion)^(1/3)
/// </code>
/// </remarks>
public sealed class Rebalancer(RebalancerParameters p) : Part
{
    private bool _isDue;

    /// <summary>Sell orders.</summary>
    public Orders<Token> Sales { get; } = new("router");

    /// <summary>Buy orders.</summary>
    public Orders<Usd> Purchases { get; } = new("router");

    /// <summary>Fees and price impact of the trades.</summary>
    public ExecutionCost ExecutionCost { get; } = new("router");

    /// <summary>Gas cost of the trades.</summary>
    public GasCost GasCost { get; } = new();

    /// <summary>True while the chain produces blocks.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>Switch that halts trading. While it is on, no trades are made.</summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Tokens held. A negative value is a short position.</summary>
    public Lane<Token> Tokens { get; } = Lane.State<Token>();

    /// <summary>Dollars held. A negative value is a debt.</summary>
    public Lane<Usd> Cash { get; } = Lane.State<Usd>();

    /// <summary>Value of the tokens sold.</summary>
    [Bounds(0)] public Lane<Usd> Sold { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Number of trades.</summary>
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0)] public Lane<Count> Trades { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>Cost of the filled trades relative to the market price without their impact, plus gas.</summary>
    [DisplayName("cost of rebalancing")]
    [Goal(MeasureGoal.CapitalEfficiency)]
    public Lane<Usd> TradingCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Returns the token balance after all open orders have been filled.</summary>
    public Vec TokensAfterOpenOrders(int i, Vec price) =>
        Tokens[i] - Sales.Open[i] + Purchases.Open[i] / price;

    /// <summary>The limit that lets every check take place.</summary>
    public TickLimit TickLimit => new(p.Interval, "it checks its position once per interval");

    /// <summary>Determines whether the deviation is checked in this tick. No check is due at the start.</summary>
    public void Begin(in Tick tick) => _isDue = tick.CompletesInterval(p.Interval);

    /// <summary>Updates the balances with the results of earlier orders.</summary>
    public void Settle(in Tick tick, int i)
    {
        var (sold, proceeds, _) = Sales.Settle(i);
        var (spent, bought, _) = Purchases.Settle(i);
        Tokens[i] += bought - sold;
        Cash[i] += proceeds - spent;
        TradingCost[i] = ExecutionCost.Settle(tick, i, Sales, sold - bought, proceeds - spent);
    }

    /// <summary>
    /// Returns the tokens to trade now, given the shortfall <paramref name="gap"/> from the target. The band width and
    /// <paramref name="sensitivity"/>, the deviation per unit of relative price move, are both shares of
    /// <paramref name="size"/> tokens.
    /// </summary>
    public Vec TradeSize(int i, Vec gap, Vec size, Vec sensitivity)
    {
        if (!_isDue)
        {
            return Vec.Zero;
        }

        var width = size * p.Rule switch
        {
            RebalancingRule.Interval => Vec.Zero,
            RebalancingRule.Optimal => OptimalBandWidth(Sales.Fee[i], sensitivity, p.RiskAversion),
            _ => p.Width,
        };
        return p.Rule is RebalancingRule.Threshold
            ? Vec.Where(Vec.Abs(gap) > width, gap)
            : gap - Vec.Clamp(gap, -width, width);
    }

    /// <summary>
    /// Returns the half-width of the optimal no-trade band. For an option hedge, the result is in tokens per option and
    /// the sensitivity is gamma times the price. For a portfolio weight w, the result is a weight and the sensitivity
    /// is w (1 - w).
    /// </summary>
    public static Vec OptimalBandWidth(Vec cost, Vec sensitivity, double aversion)
    {
        var cube = 1.5 * cost * sensitivity * sensitivity / aversion;
        return Vec.Where(cube > 1e-300, LaneMath.Exp(LaneMath.Log(Vec.Max(cube, 1e-300)) / 3));
    }

    /// <summary>Buys the given number of tokens, or sells if the number is negative.</summary>
    public void Trade(int i, Vec tokens, Vec price)
    {
        var tradeSize = Vec.Where(ChainIsUp[i] & !Halted.IsOn(i), tokens);
        Sold[i] = Sales.Send(i, -tradeSize) * price;
        var spent = Purchases.Send(i, tradeSize * price);
        ExecutionCost.Record(i, price);
        Trades[i] = (Sold[i] + spent > 0).ToIndicator();
        var gas = Trades[i] * GasCost.Compute(i, p.TradeGas);
        TradingCost[i] += gas;
        Cash[i] -= gas;
    }
}
