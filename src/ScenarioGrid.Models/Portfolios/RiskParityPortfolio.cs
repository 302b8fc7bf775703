using ScenarioGrid.Models.Formulas.Risk;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Routing;
using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Portfolios.Parts;

namespace ScenarioGrid.Models.Portfolios;

/// <summary>
/// Portfolio of several tokens that rebalances to risk-based weights, trading each token on its own venue.
/// </summary>
/// <remarks>
/// <para>
/// r(i) is the log return of token i over dt years, and dt the interval or one day, whichever is shorter. w is the
/// vector of weights and S the annual covariance matrix:
/// </para>
/// <code>
/// decay                 = 2^(-dt / lookback)
/// next S(i, j)          = decay * S(i, j) + (1 - decay) * r(i) * r(j) / dt
/// risk contribution i   = w(i) * sum over j of S(i, j) * w(j)
/// volatility            = sqrt(sum of the risk contributions)
/// share held in tokens  = min(1, targetVolatility / volatility), or 1 if targetVolatility is none
/// </code>
/// <para>
/// At each interval the portfolio sells the tokens that are above their target. In the next tick it spends the
/// available dollars on those below their target.
/// </para>
/// <para>
/// The portfolio does not borrow and earns no interest on dollars. It observes market prices directly. Initially, all
/// pairs of tokens have the same correlation.
/// </para>
/// <para>Sources: S. Maillard, T. Roncalli and J. Teiletche, "The properties of equally weighted risk contribution
/// portfolios" (2010); covariance: RiskMetrics, "Technical document" (1996).</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   pool: {kind: constant-product-venue, market: eth}
///   btc: {kind: merton-jump-market, spot: 60k USD}
///   btc-pool: {kind: constant-product-venue, market: btc}
///   fund: {kind: risk-parity-portfolio, venues: [pool, btc-pool],
///     value: 10M USD, weights: equal-risk}
/// </code></example>
[Component("risk-parity-portfolio", Family.Portfolios)]
[MaxCount("venues", MaxTokens)]
[Slot("venues", "Venues at which the portfolio trades, one for each asset.")]
[MainParameters("value", "weights", "targetVolatility", "interval", "lookback", "initialCorrelation")]
[MainMeasures("netAssetValue", "drawdown", "tradingCost", "largestRisk")]
public sealed class RiskParityPortfolio(RiskParityPortfolio.Parameters p) : Component
{
    private const int MaxTokens = RiskBudget.MaxTokens;
    private const double MinVariance = 1e-8;

    private bool _isSellTick;
    private bool _isBuyTick;

    /// <summary>Weighting scheme.</summary>
    public enum Rule
    {
        /// <summary>Every token contributes the same share of the portfolio's risk.</summary>
        EqualRisk,

        /// <summary>Weights are inversely proportional to each token's volatility.</summary>
        InverseVolatility,

        /// <summary>Every token has the same weight.</summary>
        EqualWeight,
    }

    public sealed record Parameters
    {
        /// <summary>Initial value of the portfolio.</summary>
        [Bounds(100, 1e12)] public Quantity<Usd> Value { get; init; } = new(10e6);

        /// <summary>Weighting scheme.</summary>
        public Rule Weights { get; init; } = Rule.EqualRisk;

        /// <summary>
        /// Maximum volatility of the portfolio, which holds dollars to stay below it. With 0 it holds only dollars, and
        /// with none it is always fully invested.
        /// </summary>
        [Bounds(0, 5, AllowsNone = true)] [RiskTerm(Looser.Neither)]
        public Quantity<Volatility> TargetVolatility { get; init; } = new(0.3);

        /// <summary>Half-life of past returns in the covariance estimate.</summary>
        [DelaysNoLosses]
        [Bounds(60, 31_536_000)] public Quantity<Second> Lookback { get; init; } = new(30 * 86_400);

        /// <summary>
        /// Initial estimate of the correlation between every pair of tokens (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> InitialCorrelation { get; init; } = new(0.7);

        /// <summary>Time between rebalancings.</summary>
        [DelaysNoLosses]
        [Bounds(1, 31_536_000)] public Quantity<Second> Interval { get; init; } = new(7 * 86_400);
    }

    /// <summary>Sell orders on each token's venue.</summary>
    public VenueLegs<Token> Sales { get; } = new("venues");

    /// <summary>Buy orders on each token's venue.</summary>
    public VenueLegs<Usd> Purchases { get; } = new("venues");

    /// <summary>Performance measures of the portfolio.</summary>
    public Performance Performance { get; } = new(p.Value);

    /// <summary>Schedule of the returns in the covariance estimate.</summary>
    public ReturnSampler ReturnSampler { get; } = new(p.Interval, p.Lookback);

    /// <summary>Price of each token.</summary>
    public LaneList<UsdPerToken> Prices { get; } = Lane.Inputs<UsdPerToken>("venues/market.price");

    /// <summary>Long-run annual variance of each market, used as the initial estimate.</summary>
    public LaneList<PerYear> MarketVariances { get; } = Lane.Inputs<PerYear>("venues/market.longRunVariance");

    /// <summary>Holding of each token.</summary>
    public Lane<Token> Tokens { get; } = Lane.State<Token>(rows: MaxTokens);

    /// <summary>Prices in the previous tick.</summary>
    public Lane<UsdPerToken> PreviousPrices { get; } = Lane.State<UsdPerToken>(1, MaxTokens);

    /// <summary>Prices at the latest sample of returns.</summary>
    public Lane<UsdPerToken> SampledPrices { get; } = Lane.State<UsdPerToken>(1, MaxTokens);

    /// <summary>Annual covariance matrix in row-major order.</summary>
    public Lane<PerYear> Covariances { get; } = Lane.State<PerYear>(rows: MaxTokens * MaxTokens);

    /// <summary>Target weight of each token. It is also the starting point for the next solution.</summary>
    public Lane<Fraction> Targets { get; } = Lane.State<Fraction>(rows: MaxTokens);

    /// <summary>Dollars held.</summary>
    public Lane<Usd> Cash { get; } = Lane.State<Usd>();

    /// <summary>Share of the portfolio held in tokens.</summary>
    [DisplayName("share of the portfolio in tokens")]
    [Bounds(0, 1.000001)] public Lane<Fraction> Exposure { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>
    /// Largest share of the portfolio's variance contributed by one token, based on the estimated covariances.
    /// </summary>
    [DisplayName("largest risk contribution of one token")]
    [Bounds(0)] public Lane<Fraction> LargestRisk { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>Cost of trades relative to the market price, including fees.</summary>
    [DisplayName("cost of rebalancing")]
    public Lane<Usd> TradingCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.Value.Value;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) => [ReturnSampler.TickLimit];

    protected override void Start(in Tick tick, int i)
    {
        var n = Prices.Count;
        Span<Vec> covariance = stackalloc Vec[n * n];
        for (var k = 0; k < n * n; k++)
        {
            var row = k / n;
            var column = k % n;
            double correlation = row == column ? 1 : p.InitialCorrelation;
            var volatilityProduct = Vec.Sqrt(MarketVariances[row][i] * MarketVariances[column][i]);
            covariance[k] = correlation * Vec.Max(volatilityProduct, MinVariance);
            Covariances[k, i] = covariance[k];
            Targets[row, i] = 1;
        }

        Performance.Start(i);
        UpdateTargets(i, covariance);
        Cash[i] = p.Value;
        for (var a = 0; a < n; a++)
        {
            PreviousPrices[a, i] = Prices[a][i];
            SampledPrices[a, i] = Prices[a][i];
            Tokens[a, i] = Targets[a, i] * p.Value / Prices[a][i];
            Cash[i] -= Targets[a, i] * p.Value;
        }
    }

    protected override void BeginTick(in Tick tick)
    {
        _isSellTick = tick.CompletesInterval(p.Interval);
        _isBuyTick = !tick.IsFirst && Math.Floor(tick.Start / p.Interval) > Math.Floor(tick.PreviousStart / p.Interval);
    }

    protected override void Step(in Tick tick, int i)
    {
        Span<Vec> covariance = stackalloc Vec[Prices.Count * Prices.Count];
        Settle(i);
        if (ReturnSampler.IsDue(tick))
        {
            UpdateCovariances(tick, i);
        }

        for (var k = 0; k < covariance.Length; k++)
        {
            covariance[k] = Covariances[k, i];
        }

        PublishMeasures(i, covariance);
        if (_isSellTick)
        {
            UpdateTargets(i, covariance);
        }

        Trade(i);
    }

    private void Settle(int i)
    {
        TradingCost[i] = 0;
        for (var a = 0; a < Prices.Count; a++)
        {
            var (sold, proceeds) = Sales.Filled(a, i);
            var (spent, bought) = Purchases.Filled(a, i);
            Tokens[a, i] += bought - sold;
            Cash[i] += proceeds - spent;
            TradingCost[i] += (sold - bought) * PreviousPrices[a, i] + (spent - proceeds);
            PreviousPrices[a, i] = Prices[a][i];
        }
    }

    private void UpdateCovariances(in Tick tick, int i)
    {
        var n = Prices.Count;
        var (weight, years) = ReturnSampler.Sample(tick, i);
        Span<Vec> logReturns = stackalloc Vec[n];
        for (var a = 0; a < n; a++)
        {
            logReturns[a] = LaneMath.Log(Prices[a][i] / SampledPrices[a, i]);
            SampledPrices[a, i] = Prices[a][i];
        }

        for (var k = 0; k < n * n; k++)
        {
            var row = k / n;
            var column = k % n;
            var observed = logReturns[row] * logReturns[column] / years + (row == column ? MinVariance : 0);
            Covariances[k, i] += weight * (observed - Covariances[k, i]);
        }
    }

    /// <summary>Publishes the portfolio's value, its exposure and its largest risk contribution.</summary>
    private void PublishMeasures(int i, ReadOnlySpan<Vec> covariance)
    {
        Span<Vec> held = stackalloc Vec[Prices.Count];
        var invested = Vec.Zero;
        for (var a = 0; a < held.Length; a++)
        {
            held[a] = Tokens[a, i] * Prices[a][i];
            invested += held[a];
        }

        Performance.Update(i, Cash[i] + invested);
        Exposure[i] = invested / Performance.NetAssetValue[i];
        LargestRisk[i] = RiskBudget.MaxRiskContribution(covariance, held);
    }

    /// <summary>Computes the target weight of each token.</summary>
    private void UpdateTargets(int i, ReadOnlySpan<Vec> covariance)
    {
        var n = Prices.Count;
        Span<Vec> weights = stackalloc Vec[n];
        for (var a = 0; a < n; a++)
        {
            weights[a] = p.Weights is Rule.InverseVolatility ? 1 / Vec.Sqrt(covariance[a * n + a]) : Targets[a, i];
        }

        if (p.Weights is Rule.EqualRisk)
        {
            Span<double> budgets = stackalloc double[n];
            budgets.Fill(1.0 / n);
            RiskBudget.Solve(covariance, budgets, weights);
        }

        var sum = VecReduce.Sum(weights);
        var exposure = p.TargetVolatility.IsNone
            ? 1
            : Vec.Min(p.TargetVolatility * sum / RiskBudget.Volatility(covariance, weights), 1);
        for (var a = 0; a < n; a++)
        {
            Targets[a, i] = exposure * weights[a] / sum;
        }
    }

    private void Trade(int i)
    {
        var totalPurchases = Vec.Zero;
        for (var a = 0; a < Prices.Count; a++)
        {
            var missingValue = Targets[a, i] * Performance.NetAssetValue[i] - Tokens[a, i] * Prices[a][i];
            Sales.Order[a][i] = _isSellTick ? Vec.Max(-missingValue, 0) / Prices[a][i] : 0;
            Purchases.Order[a][i] = _isBuyTick ? Vec.Max(missingValue, 0) : 0;
            totalPurchases += Purchases.Order[a][i];
        }

        var affordableShare = Vec.Where(totalPurchases > 0, Vec.Min(Vec.Max(Cash[i], 0) / totalPurchases, 1));
        for (var a = 0; a < Prices.Count; a++)
        {
            Purchases.Order[a][i] *= affordableShare;
        }
    }
}
