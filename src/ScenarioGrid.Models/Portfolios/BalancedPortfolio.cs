using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Portfolios.Parts;

namespace ScenarioGrid.Models.Portfolios;

/// <summary>
/// Portfolio of one token and dollars that rebalances, with trading costs, to a fixed weight, a target volatility or a
/// floor (constant proportion portfolio insurance).
/// </summary>
/// <remarks>
/// <para>
/// P is the market price, r its log return over dt years, and dt the interval or one day, whichever is shorter. The
/// target weight of the token is the parameter weight, unless targetVolatility or floor is set:
/// </para>
/// <code>
/// decay                       = 2^(-dt / lookback)
/// next variance               = decay * variance + (1 - decay) * r^2 / dt
/// target for a volatility     = min(targetVolatility / sqrt(variance), leverageLimit)
/// target for a floor          = min(multiplier * (value - floor * initial value) / value, leverageLimit)
/// actual weight               = tokens * P / value
/// tracking error              = annualised root mean square of (portfolio return - target * token return) over dt
/// </code>
/// <para>
/// The portfolio borrows dollars if the weight exceeds 1. Its lenders liquidate it once its value at the oracle price
/// is below maintenanceMargin times the value of the tokens. Otherwise it is valued and rebalanced at P. The optimal
/// no-trade band depends on the sensitivity of the weight to the price, which is target * (1 - target).
/// </para>
/// <para>Sources: Moreira and Muir, "Volatility-managed portfolios" (2017); floor: Black and Jones, "Simplifying
/// portfolio insurance" (1987); band: M. Taksar, M. Klass and D. Assaf, "A diffusion model for optimal portfolio
/// selection in the presence of brokerage fees" (1988), for small costs.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   pool: {kind: constant-product-venue, market: eth}
///   fund: {kind: balanced-portfolio, oracle: feed, router: pool,
///     value: 10M USD, weight: 50 %, rule: band, width: 5 %}
/// </code></example>
[Component("balanced-portfolio", Family.Portfolios)]
[SameInstance("oracle/market", "router/market")]
[Slot(
    "chain",
    "Chain on which trades pay for gas. They stop while it is halted. Congestion raises their gas price, but does "
    + "not delay them.")]
[Slot(
    "oracle",
    "Source of the price by which lenders decide to liquidate the portfolio. It must price the router's token. Its "
    + "errors can cause a liquidation, and none starts while it reverts or is older than maxPriceAge. Rebalancing "
    + "and the measures use the market price.")]
[Slot(
    "router",
    "Venue or router at which the portfolio trades the token. Its market values the portfolio, which pays its fee "
    + "and price impact. Rebalancing and liquidation wait while it is closed.")]
[MainParameters(
    "value", "weight", "rule", "width", "interval", "targetVolatility", "floor", "multiplier", "leverageLimit",
    "borrowRate")]
[MainMeasures("netAssetValue", "drawdown", "tradingCost", "trackingError")]
public sealed class BalancedPortfolio(BalancedPortfolio.Parameters p) : Component
{
    public sealed record Parameters : IConstrainedParameters
    {
        /// <summary>Initial value of the portfolio.</summary>
        [Bounds(100, 1e12)] public Quantity<Usd> Value { get; init; } = new(10e6);

        /// <summary>Target share of the portfolio held in tokens.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Weight { get; init; } = new(0.5);

        /// <summary>
        /// Target volatility of the portfolio. With 0 it holds only dollars, and with none it does not target
        /// volatility.
        /// </summary>
        [Bounds(0, 5, AllowsNone = true)] [RiskTerm(Looser.Neither)]
        public Quantity<Volatility> TargetVolatility { get; init; } = new(Quantity.None);

        /// <summary>Half-life of past returns in the volatility estimate.</summary>
        [DelaysNoLosses]
        [Bounds(60, 31_536_000)] public Quantity<Second> Lookback { get; init; } = new(7 * 86_400);

        /// <summary>
        /// Floor for the portfolio's value, as a share of its initial value. With 0 there is no floor.
        /// </summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0, 0.99)] public Quantity<Fraction> Floor { get; init; } = new(0);

        /// <summary>
        /// Target value of the tokens as a multiple of the cushion, which is the portfolio's value above the floor.
        /// </summary>
        [Bounds(0.1, 20)] public Quantity<Number> Multiplier { get; init; } = new(4);

        /// <summary>
        /// Maximum ratio of token value to portfolio value when a target volatility or a floor is set.
        /// </summary>
        [RiskTerm(Looser.Higher, IsBound = true)]
        [Bounds(0.01, 10)] public Quantity<Number> LeverageLimit { get; init; } = new(2);

        /// <summary>Rebalancing rule.</summary>
        public RebalancerParameters Rebalancing { get; init; } = new();

        /// <summary>The lenders' check of the oracle price.</summary>
        public PriceCheckParameters PriceCheck { get; init; } = new();

        /// <summary>Interest rate on borrowed dollars.</summary>
        [Bounds(0, 10)] public Quantity<PerYear> BorrowRate { get; init; } = new(0.06);

        /// <summary>Ratio of equity to token value below which lenders liquidate the whole portfolio.</summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0, 0.99)] public Quantity<Fraction> MaintenanceMargin { get; init; } = new(0.1);

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            var initialWeight = Math.Min(Multiplier * (1 - Floor), LeverageLimit);
            if (TargetVolatility.IsNone && Floor > 0 && initialWeight * MaintenanceMargin > 1)
            {
                yield return ("leverageLimit", FormattableString.Invariant(
                    $"the equity starts at {100 / initialWeight:G4} % of the tokens' value, which is below ")
                    + "maintenanceMargin, so lenders would liquidate at once; lower leverageLimit or the margin");
            }
        }
    }

    /// <summary>Holdings and rebalancing trades.</summary>
    [FeedbackLoop(nameof(Rebalancer.Sold), nameof(Performance.Lost))]
    public Rebalancer Rebalancer { get; } = new(p.Rebalancing);

    /// <summary>Performance measures of the portfolio.</summary>
    public Performance Performance { get; } = new();

    /// <summary>Schedule of the returns in the volatility estimate.</summary>
    public ReturnSampler ReturnSampler { get; } = new(p.Rebalancing.Interval, p.Lookback);

    public PriceCheck PriceCheck { get; } = new(p.PriceCheck, acceptsMarket: true);

    public Valuation Valuation { get; } = new(acceptsMarket: true);

    /// <summary>Price that lenders use to decide on a liquidation.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    /// <summary>Market price in the previous tick.</summary>
    public Lane<UsdPerToken> PreviousPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Market price at the latest sample of returns.</summary>
    public Lane<UsdPerToken> SampledPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Estimate of the token's annual variance.</summary>
    public Lane<PerYear> Variance { get; } = Lane.State<PerYear>();

    /// <summary>Return of the portfolio less that of the target since the latest sample.</summary>
    public Lane<Number> ActiveReturn { get; } = Lane.State<Number>();

    /// <summary>Sum of squared differences between the portfolio's returns and the target's returns.</summary>
    public Lane<Number> SquaredTrackingError { get; } = Lane.State<Number>();

    /// <summary>Target weight of the token.</summary>
    public Lane<Number> Target { get; } = Lane.State<Number>();

    /// <summary>True while the portfolio has a positive value and has not been liquidated.</summary>
    public FlagLane IsActive { get; } = FlagLane.State(true);

    /// <summary>Value of the tokens divided by the value of the portfolio, until the portfolio is liquidated.</summary>
    [DisplayName("token weight in the portfolio")] [MeanOver(nameof(IsActive), IsLevel = true)]
    [Bounds(0, 100)] public Lane<Number> TokenWeight { get; } = Lane.Output<Number>(0, Aggregation.Mean);

    /// <summary>Annualised standard deviation of the portfolio's returns relative to the target's returns.</summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Volatility> TrackingError { get; } = Lane.Output<Volatility>(0, Aggregation.Final);

    /// <summary>True once lenders have liquidated the portfolio.</summary>
    [DisplayName("liquidation of the portfolio", IsEvent = true)]
    public FlagLane IsLiquidated { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>Long-run annual variance of the traded market, used as the initial estimate.</summary>
    public Lane<PerYear> MarketVariance { get; } = Lane.Input<PerYear>("router/market.longRunVariance");

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.Value.Value;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [p.TargetVolatility.IsNone ? Rebalancer.TickLimit : ReturnSampler.TickLimit];

    protected override void Start(in Tick tick, int i)
    {
        Variance[i] = MarketVariance[i];
        PreviousPrice[i] = Valuation.MarketPrice(OraclePrice[i], i);
        SampledPrice[i] = PreviousPrice[i];
        Performance.Start(i, p.Value);
        var target = ComputeTargetWeight(i);
        Target[i] = target;
        Rebalancer.Tokens[i] = target * p.Value / PreviousPrice[i];
        Rebalancer.Cash[i] = (1 - target) * p.Value;
    }

    protected override void BeginTick(in Tick tick) => Rebalancer.Begin(tick);

    protected override void Step(in Tick tick, int i)
    {
        PriceCheck.Update(tick, i);
        Rebalancer.Settle(tick, i);
        var tokens = Rebalancer.Tokens[i];
        Rebalancer.Cash[i] -= Vec.Max(-Rebalancer.Cash[i], 0) * (p.BorrowRate * tick.Years);
        var cash = Rebalancer.Cash[i];

        var price = Valuation.MarketPrice(OraclePrice[i], i);
        var tokenReturn = price / PreviousPrice[i] - 1;
        PreviousPrice[i] = price;
        var previousValue = Performance.NetAssetValue[i];
        var value = cash + tokens * price;
        Performance.Update(i, value);
        IsActive[i] = (value > 0) & !IsLiquidated[i];
        TokenWeight[i] = Vec.Where(value > 0, Vec.Clamp(tokens * price / value, 0, 100));
        ActiveReturn[i] += Vec.Where(value > 0, value / previousValue - 1 - Target[i] * tokenReturn);
        var squaredError = SquaredTrackingError[i] + ActiveReturn[i] * ActiveReturn[i];
        TrackingError[i] = Vec.Sqrt(squaredError / (tick.End / Tick.SecondsPerYear));
        if (ReturnSampler.IsDue(tick))
        {
            var (weight, years) = ReturnSampler.Sample(tick, i);
            var logReturn = LaneMath.Log(price / SampledPrice[i]);
            Variance[i] += weight * (logReturn * logReturn / years - Variance[i]);
            SampledPrice[i] = price;
            SquaredTrackingError[i] = squaredError;
            ActiveReturn[i] = 0;
        }

        Target[i] = ComputeTargetWeight(i);
        Trade(i, price);
    }

    private Vec ComputeTargetWeight(int i)
    {
        if (!p.TargetVolatility.IsNone)
        {
            return Vec.Min(p.TargetVolatility / Vec.Sqrt(Vec.Max(Variance[i], 1e-12)), p.LeverageLimit);
        }

        var value = Vec.Max(Performance.NetAssetValue[i], 1e-9);
        return p.Floor > 0
            ? Vec.Clamp(p.Multiplier * (1 - p.Floor * p.Value / value), 0, p.LeverageLimit)
            : p.Weight;
    }

    private void Trade(int i, Vec price)
    {
        var value = Performance.NetAssetValue[i];
        var target = Target[i];
        var held = Rebalancer.TokensAfterOpenOrders(i, price);
        var equityAtOracle = Rebalancer.Cash[i] + Rebalancer.Tokens[i] * OraclePrice[i];
        var isBelowMargin = equityAtOracle < p.MaintenanceMargin * held * OraclePrice[i];
        var mustLiquidate = IsLiquidated[i] | (PriceCheck.IsAccepted(i) & isBelowMargin);
        IsLiquidated[i] = mustLiquidate;

        var valueInTokens = Vec.Max(value, 1e-9) / price;
        var missingTokens = target * valueInTokens - held;
        var tradeSize = Rebalancer.TradeSize(i, missingTokens, valueInTokens, target * (1 - target));
        Rebalancer.Trade(i, Vec.Select(mustLiquidate, -held, tradeSize), price);
    }
}
