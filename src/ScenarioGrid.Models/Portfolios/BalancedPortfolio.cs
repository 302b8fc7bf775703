using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Portfolios;

/// <summary>Portfolio of a token and dollars that is brought back to a weight, to a volatility, or to what it can lose,
/// through venues that cost something.</summary>
/// <remarks>
/// <code>
/// target     w* = weight
///            or min(volatilityGoal / s, leverageLimit)                             unless volatilityGoal is none
///               s^2 = L s^2 + (1 - L) r^2 / h,   r = ln of the price over that before,   L = 2^(-h / lookback)
///            or min(multiplier (value - floor value of the start) / value, leverageLimit)    where floor is above 0
/// gap        w* - w,   w = tokens P / value;   optimal band: for a weight that moves by w* (1 - w*)
/// liquidated once value is below maintenance of the tokens' worth: it owes dollars where w is above 1
/// error      root of the variance per year of (value's return - w* r)
/// </code>
/// <para>The portfolio is valued and rebalanced at the market price P. Only its lenders use the oracle, to decide on a
/// liquidation.</para>
/// <para>Sources: Moreira and Muir, "Volatility-managed portfolios" (2017); floor: Black and Jones, "Simplifying
/// portfolio insurance" (1987); band: M. Taksar, M. Klass and D. Assaf, "A diffusion model for optimal portfolio
/// selection in the presence of brokerage fees" (1988), for small costs.</para>
/// </remarks>
[Component("balanced-portfolio", Family.Portfolios)]
[SameInstance("market", "oracle/market")]
[SameInstance("oracle/market", "router/market")]
public sealed class BalancedPortfolio(BalancedPortfolio.Parameters p) : Component
{
    private double _kept;

    public sealed record Parameters
    {
        /// <summary>Value at the start.</summary>
        [Bounds(100, 1e12)] public Quantity<Usd> Value { get; init; } = new(10e6);

        /// <summary>Share of it that tokens should be.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Weight { get; init; } = new(0.5);

        /// <summary>Target volatility of the portfolio. With 0 it holds only dollars; with none it keeps the
        /// weight.</summary>
        [Bounds(0, 5, AllowsNone = true)]
        public Quantity<Volatility> VolatilityGoal { get; init; } = new(Quantity.None);

        /// <summary>Time in which an old return loses half of its weight in the volatility that it goes by.</summary>
        [Bounds(60, 31_536_000)] public Quantity<Second> Lookback { get; init; } = new(7 * 86_400);

        /// <summary>Share of the value at the start that it should never lose; 0 keeps the weight.</summary>
        [Bounds(0, 0.99)] public Quantity<Fraction> Floor { get; init; } = new(0);

        /// <summary>Value of the tokens over what is above the floor.</summary>
        [Bounds(0.1, 20)] public Quantity<Number> Multiplier { get; init; } = new(4);

        /// <summary>Largest value of the tokens over that of the portfolio, where it goes by volatility or
        /// floor.</summary>
        [Bounds(0.01, 10)] public Quantity<Number> LeverageLimit { get; init; } = new(2);

        /// <summary>When it trades.</summary>
        public RebalancerParameters Rebalancing { get; init; } = new();

        /// <summary>The lenders' check of the oracle price.</summary>
        public PriceCheckParameters PriceCheck { get; init; } = new();

        /// <summary>Interest on what it owes.</summary>
        [Bounds(0, 10)] public Quantity<PerYear> BorrowRate { get; init; } = new(0.06);

        /// <summary>Value below which lenders sell everything, over that of the tokens.</summary>
        [Bounds(0, 0.99)] public Quantity<Fraction> MaintenanceMargin { get; init; } = new(0.1);
    }

    /// <summary>What it has and trades.</summary>
    [Loop(nameof(Rebalancer.Sold), nameof(Performance.Lost))]
    public Rebalancer Rebalancer { get; } = new(p.Rebalancing);

    /// <summary>How it did.</summary>
    public Performance Performance { get; } = new(p.Value);

    public PriceCheck PriceCheck { get; } = new(p.PriceCheck, acceptsMarket: true);

    public Valuation Valuation { get; } = new(acceptsMarket: true);

    /// <summary>Price by which its lenders liquidate it.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    /// <summary>Market price of the last tick.</summary>
    public Lane<UsdPerToken> PriceLast { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Variance per year that it goes by.</summary>
    public Lane<PerYear> Variance { get; } = Lane.State<PerYear>();

    /// <summary>Sum of the squares by which its returns missed those of the target.</summary>
    public Lane<Number> Missed { get; } = Lane.State<Number>();

    /// <summary>Weight that it aims at.</summary>
    public Lane<Number> Target { get; } = Lane.State<Number>();

    /// <summary>1 while the portfolio has a positive value and has not been liquidated.</summary>
    public Lane<Fraction> IsActive { get; } = Lane.State<Fraction>(1);

    /// <summary>Value of its tokens over its own, until it is liquidated.</summary>
    [Called("tokens held over the value of the portfolio")] [MeanOver(nameof(IsActive))]
    [Bounds(0, 100)] public Lane<Number> Held { get; } = Lane.Output<Number>(0, Over.Mean);

    /// <summary>Deviation per year of its returns from those of the target.</summary>
    [Bounds(0)] public Lane<Volatility> TrackingError { get; } = Lane.Output<Volatility>(0, Over.Final);

    /// <summary>1 once lenders have sold everything.</summary>
    [Called("liquidation of the portfolio", IsEvent = true)]
    [Bounds(0, 1)] public Lane<Fraction> IsLiquidated { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Variance per year that the market expects: what it goes by at the start.</summary>
    public Lane<PerYear> MarketVariance { get; } = Lane.Input<PerYear>("market.varianceLater", absent: 0.64);

    protected override void Start(in Tick tick, int i)
    {
        Variance[i] = MarketVariance[i];
        PriceLast[i] = Valuation.MarketPrice(OraclePrice[i], i);
        Performance.Start(i);
        var target = Target[i] = TargetOf(i);
        Rebalancer.Tokens[i] = target * p.Value / PriceLast[i];
        Rebalancer.Cash[i] = (1 - target) * p.Value;
    }

    protected override void Begin(in Tick tick)
    {
        Rebalancer.Begin(tick);
        _kept = LaneMath.Exp(-LaneMath.Log(2) * tick.Seconds / p.Lookback);
    }

    protected override void Step(in Tick tick, int i)
    {
        PriceCheck.Update(tick, i);
        Rebalancer.Settle(i);
        var (tokens, cash) = (Rebalancer.Tokens[i], Rebalancer.Cash[i]);
        cash = Rebalancer.Cash[i] -= Vec.Max(-cash, 0) * (p.BorrowRate * tick.Years);

        var price = Valuation.MarketPrice(OraclePrice[i], i);
        var move = LaneMath.Log(price / PriceLast[i]);
        PriceLast[i] = price;
        Variance[i] = _kept * Variance[i] + (1 - _kept) / tick.Years * move * move;
        Vec before = Performance.Worth[i], worth = cash + tokens * price;
        Performance.Follow(i, worth);
        IsActive[i] = ((worth > 0) & (IsLiquidated[i] < 0.5)).AsOne();
        Held[i] = Vec.Where(worth > 0, Vec.Clamp(tokens * price / worth, 0, 100));
        var missed = worth / before - 1 - Target[i] * LaneMath.Expm1(move);
        Missed[i] += Vec.Where(worth > 0, missed * missed);
        TrackingError[i] = Vec.Sqrt(Missed[i] / ((tick.Index + 1) * tick.Years));

        Target[i] = TargetOf(i);
        Trade(i, price);
    }

    private Vec TargetOf(int i)
    {
        if (!p.VolatilityGoal.IsNone)
        {
            return Vec.Min(p.VolatilityGoal / Vec.Sqrt(Vec.Max(Variance[i], 1e-12)), p.LeverageLimit);
        }

        var worth = Vec.Max(Performance.Worth[i], 1e-9);
        return p.Floor > 0
            ? Vec.Clamp(p.Multiplier * (1 - p.Floor * p.Value / worth), 0, p.LeverageLimit)
            : p.Weight;
    }

    private void Trade(int i, Vec price)
    {
        Vec worth = Performance.Worth[i], target = Target[i], held = Rebalancer.Expected(i, price);
        var equityAtOracle = Rebalancer.Cash[i] + Rebalancer.Tokens[i] * OraclePrice[i];
        var isBelowMargin = equityAtOracle < p.MaintenanceMargin * held * OraclePrice[i];
        var isBroke = (IsLiquidated[i] > 0.5) | (PriceCheck.IsAccepted(i) & isBelowMargin);
        IsLiquidated[i] = isBroke.AsOne();

        var size = Vec.Max(worth, 1e-9) / price;
        var due = Rebalancer.Due(i, target * size - held, size, target * (1 - target));
        Rebalancer.Trade(i, Vec.Select(isBroke, -held, due), price);
    }
}
