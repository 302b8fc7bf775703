using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Formulas.Risk;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Routing;
using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Portfolios.Parts;

namespace ScenarioGrid.Models.Portfolios;

/// <summary>
/// Portfolio of several tokens that rebalances to stated or risk-based weights, trading each token on its own venue.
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
/// share held in tokens  = min(1 - target of cash, targetVolatility / volatility)
/// </code>
/// <para>
/// At each interval the portfolio sells the tokens that are above their target. In the next tick it spends the
/// available dollars on those below their target.
/// </para>
/// <para>
/// Without holdings, the portfolio starts at its targets. With holdings, it starts with the tokens and the cash of that
/// file, and first rebalances at the end of the first tick. The file has the columns asset, amount (in tokens) or
/// value_usd, and optionally target. Each asset has the name of a market, ignoring case, or the name cash. The targets
/// become the parameters targets.ASSET, and must sum to 100 %.
/// </para>
/// <para>
/// The portfolio does not borrow and earns no interest on dollars. It observes market prices directly. S starts from
/// the long-run variances, the correlations and the systemic jumps of the scenario's markets.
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
[HeldTokensHavePrices]
[Slot(
    "venues",
    "Venues at which the portfolio trades, one for each asset. Their markets value the holdings, and the portfolio "
    + "pays their fees and price impact, but no gas. An order that a closed venue rejects waits for the next "
    + "rebalancing.")]
[MainParameters("value", "weights", "targetVolatility", "interval", "lookback")]
[MainMeasures("netAssetValue", "drawdown", "tradingCost", "largestRisk")]
public sealed class RiskParityPortfolio(RiskParityPortfolio.Parameters p) : Component, IMarketObserver
{
    private const int MaxTokens = FundHoldings.MaxAssets;
    private const double MinVariance = 1e-8;

    /// <summary>Bound on the initial correlations. Tokens that cancel each other out have no equal-risk weights.
    /// </summary>
    private const double MaxCorrelation = 0.9999;

    private readonly double _cashTarget = StatedTargets.Get(p.TargetWeights, FundHoldings.CashName);

    /// <summary>The row of the holdings for each venue, or null if it has none.</summary>
    private FundAsset?[] _assets = [];

    private double[] _statedWeights = [];
    private IReadOnlyList<string> _markets = [];
    private double[][] _correlations = [];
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

        /// <summary>The weights are the targets in the file of holdings.</summary>
        Stated,

        /// <summary>The portfolio keeps its holdings and never trades.</summary>
        Hold,
    }

    public sealed record Parameters : IConstrainedParameters, IDataDependentParameters, IExactFigures
    {
        /// <summary>Tokens and cash that the fund holds today, and optionally their target weights.</summary>
        public FundHoldings? Holdings { get; init; }

        /// <summary>The target weights that a file of holdings adds.</summary>
        public AddedParameters TargetWeights { get; init; } = AddedParameters.None;

        /// <summary>Initial value of the portfolio.</summary>
        [Bounds(100, 1e12)] public Quantity<Usd> Value { get; init; } = new(10e6);

        /// <summary>Weighting scheme.</summary>
        public Rule Weights { get; init; } = Rule.EqualRisk;

        /// <summary>
        /// Maximum volatility of the portfolio, which holds dollars to stay below it. With 0 it holds only dollars, and
        /// with none it is always fully invested.
        /// </summary>
        [Bounds(0, 5, AllowsNone = true)] [RiskTerm(Looser.Neither)]
        public Quantity<Volatility> TargetVolatility { get; init; } = new(Quantity.None);

        /// <summary>Half-life of past returns in the covariance estimate.</summary>
        [DelaysNoLosses]
        [Bounds(60, 31_536_000)] public Quantity<Second> Lookback { get; init; } = new(30 * 86_400);

        /// <summary>
        /// Initial estimate of the correlation between every pair of tokens. With none, the estimates are the
        /// correlations of the scenario.
        /// </summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0, 1, AllowsNone = true)]
        public Quantity<Fraction> InitialCorrelation { get; init; } = new(Quantity.None);

        /// <summary>Time between rebalancings.</summary>
        [DelaysNoLosses]
        [Bounds(1, 31_536_000)] public Quantity<Second> Interval { get; init; } = new(7 * 86_400);

        /// <inheritdoc/>
        public void Adapt(ParameterChanges changes)
        {
            changes.Exclude("value", "the holdings give the value");
            changes.SetDefault("weights", (int)(Holdings!.TargetSum > 0 ? Rule.Stated : Rule.EqualRisk));
            StatedTargets.Add(changes, Holdings);
        }

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            if (Holdings is null && Weights is (Rule.Stated or Rule.Hold))
            {
                yield return ("weights", "the weights stated and hold need holdings; name a file with the columns "
                    + "asset, amount and target");
            }
            else if (Weights == Rule.Stated && StatedTargets.CheckSum(TargetWeights) is { } message)
            {
                yield return ("targets", message);
            }
        }

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Remedy)> GetInactive()
        {
            var unused = Weights == Rule.Stated ? [] : Holdings?.Assets ?? [];
            string[] unusedIfHeld = ["targetVolatility", "interval", StatedTargets.GetName(FundHoldings.CashName)];
            var targets = unused.Select(asset => (StatedTargets.GetName(asset.Name), "set weights: stated"));
            return Weights == Rule.Hold
                ? targets.Concat(unusedIfHeld.Select(name => (name, "choose other weights than hold")))
                : targets;
        }

        /// <inheritdoc/>
        public IEnumerable<ExactFigure> GetFigures(IWiredInstance self) => new FundFigures(self, Holdings).List();
    }

    /// <summary>Sell orders on each token's venue.</summary>
    public VenueLegs<Token> Sales { get; } = new("venues");

    /// <summary>Buy orders on each token's venue.</summary>
    public VenueLegs<Usd> Purchases { get; } = new("venues");

    /// <summary>Performance measures of the portfolio.</summary>
    public Performance Performance { get; } = new();

    /// <summary>Schedule of the returns in the covariance estimate.</summary>
    public ReturnSampler ReturnSampler { get; } = new(p.Interval, p.Lookback);

    /// <summary>Price of each token.</summary>
    public LaneList<UsdPerToken> Prices { get; } = Lane.Inputs<UsdPerToken>("venues/market.price");

    /// <summary>Long-run annual variance of each market, used as the initial estimate.</summary>
    public LaneList<PerYear> MarketVariances { get; } = Lane.Inputs<PerYear>("venues/market.longRunVariance");

    /// <summary>Annual volatility of each market from systemic jumps.</summary>
    public LaneList<Number> SystemicRisks { get; } = Lane.Inputs<Number>("venues/market.systemicRisk?", fallback: 0);

    /// <summary>Lasting change of each log price per dollar of net purchases.</summary>
    public LaneList<Number> ImpactsPerDollar { get; } =
        Lane.Inputs<Number>("venues/market.impactPerDollar?", fallback: 0);

    /// <summary>Rate at which each impact decays.</summary>
    public LaneList<PerYear> ImpactDecays { get; } = Lane.Inputs<PerYear>("venues/market.impactDecay?", fallback: 0);

    /// <summary>Change of each log price that the portfolio's trades have caused.</summary>
    public Lane<Number> OwnImpacts { get; } = Lane.State<Number>(rows: MaxTokens);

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

    /// <summary>Cost of trades relative to the market price without their impact, including fees.</summary>
    [DisplayName("cost of rebalancing")]
    [Goal(MeasureGoal.CapitalEfficiency)]
    public Lane<Usd> TradingCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    LaneList IMarketObserver.ObservedPrices => Prices;

    /// <inheritdoc/>
    public void Observe(IReadOnlyList<string> names, double[][] correlations)
    {
        FundAsset? FindAsset(string market) =>
            p.Holdings?.Assets.FirstOrDefault(asset => asset.Name.Equals(market, StringComparison.OrdinalIgnoreCase));

        _markets = names;
        _assets = [.. names.Select(FindAsset)];
        _statedWeights = [.. _assets.Select(asset => StatedTargets.Get(p.TargetWeights, asset?.Name ?? ""))];
        _correlations = correlations;
    }

    /// <inheritdoc/>
    public override IEnumerable<string> CheckStart()
    {
        foreach (var asset in p.Holdings?.Assets ?? [])
        {
            var venues = _assets.Count(traded => traded == asset);
            if (venues == 0)
            {
                yield return $"the asset {asset.Name} has no market; add a market of that name and a venue for it, and "
                    + $"list the venue under venues (their markets are {string.Join(", ", _markets)})";
            }
            else if (venues > 1)
            {
                yield return $"{venues} of the venues trade {asset.Name}; list only one of them";
            }
        }

        if (p.Holdings is not null && Array.IndexOf(_assets, null) is >= 0 and var unlisted)
        {
            yield return $"a venue trades {_markets[unlisted]}, which has no row in the holdings; add a row with the "
                + "amount 0, or remove the venue from venues";
        }
    }

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => Performance.InitialValue[0][0];

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) => [ReturnSampler.TickLimit];

    protected override void Start(in Tick tick, int i)
    {
        var n = Prices.Count;
        Span<Vec> covariance = stackalloc Vec[n * n];
        for (var k = 0; k < n * n; k++)
        {
            covariance[k] = ComputeInitialCovariance(i, k / n, k % n);
            Covariances[k, i] = covariance[k];
        }

        for (var a = 0; a < n; a++)
        {
            PreviousPrices[a, i] = Prices[a][i];
            SampledPrices[a, i] = Prices[a][i];
            Targets[a, i] = 1;
        }

        if (p.Holdings is { } holdings)
        {
            StartFromHoldings(i, holdings.Cash);
            UpdateTargets(i, covariance);
        }
        else
        {
            UpdateTargets(i, covariance);
            StartAtTargets(i);
        }
    }

    protected override void BeginTick(in Tick tick)
    {
        var startsOffTarget = p.Holdings is not null;
        var followsInterval = Math.Floor(tick.Start / p.Interval) > Math.Floor(tick.PreviousStart / p.Interval);
        var sells = tick.CompletesInterval(p.Interval) || (startsOffTarget && tick.IsFirst);
        var buys = !tick.IsFirst && (followsInterval || (startsOffTarget && tick.PreviousStart == 0));
        _isSellTick = sells && p.Weights != Rule.Hold;
        _isBuyTick = buys && p.Weights != Rule.Hold;
    }

    protected override void Step(in Tick tick, int i)
    {
        Span<Vec> covariance = stackalloc Vec[Prices.Count * Prices.Count];
        Settle(tick, i);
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

    private Vec ComputeInitialCovariance(int i, int first, int second)
    {
        var firstVariance = Vec.Max(MarketVariances[first][i], MinVariance);
        var secondVariance = Vec.Max(MarketVariances[second][i], MinVariance);
        if (first == second)
        {
            return firstVariance;
        }

        if (!p.InitialCorrelation.IsNone)
        {
            return p.InitialCorrelation * Vec.Sqrt(firstVariance * secondVariance);
        }

        var firstSystemic = GetSystemicRisk(i, first, firstVariance);
        var secondSystemic = GetSystemicRisk(i, second, secondVariance);
        var firstOwn = firstVariance - firstSystemic * firstSystemic;
        var secondOwn = secondVariance - secondSystemic * secondSystemic;
        var correlation = _correlations.Length > 0 ? _correlations[first][second] : 0;
        var ownCovariance = Math.Clamp(correlation, -MaxCorrelation, MaxCorrelation) * Vec.Sqrt(firstOwn * secondOwn);
        return ownCovariance + firstSystemic * secondSystemic;
    }

    private Vec GetSystemicRisk(int i, int token, Vec variance)
    {
        var bound = MaxCorrelation * Vec.Sqrt(variance);
        return Vec.Clamp(SystemicRisks[token][i], -bound, bound);
    }

    private void StartFromHoldings(int i, double cash)
    {
        Cash[i] = cash;
        var value = Cash[i];
        for (var a = 0; a < _assets.Length; a++)
        {
            Tokens[a, i] = _assets[a] is { } asset ? asset.Amount + asset.Value / Prices[a][i] : 0;
            value += Tokens[a, i] * Prices[a][i];
        }

        Performance.Start(i, value);
    }

    private void StartAtTargets(int i)
    {
        Performance.Start(i, p.Value);
        Cash[i] = p.Value;
        for (var a = 0; a < Prices.Count; a++)
        {
            Tokens[a, i] = Targets[a, i] * p.Value / Prices[a][i];
            Cash[i] -= Targets[a, i] * p.Value;
        }
    }

    private void Settle(in Tick tick, int i)
    {
        TradingCost[i] = 0;
        for (var a = 0; a < Prices.Count; a++)
        {
            var (sold, proceeds) = Sales.Filled(a, i);
            var (spent, bought) = Purchases.Filled(a, i);
            Tokens[a, i] += bought - sold;
            Cash[i] += proceeds - spent;
            var unaffectedPrice = ExecutionCost.RemoveImpact(PreviousPrices[a, i], OwnImpacts[a, i]);
            TradingCost[i] += (sold - bought) * unaffectedPrice + (spent - proceeds);
            OwnImpacts[a, i] = ExecutionCost.Decay(OwnImpacts[a, i], ImpactDecays[a][i], tick.Seconds)
                + (spent - proceeds) * ImpactsPerDollar[a][i];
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
            weights[a] = p.Weights switch
            {
                Rule.EqualRisk => Vec.Select(Targets[a, i] > 0, Targets[a, i], 1),
                Rule.InverseVolatility => 1 / Vec.Sqrt(covariance[a * n + a]),
                Rule.Stated => _statedWeights[a],
                Rule.Hold => Tokens[a, i] * Prices[a][i] / Performance.NetAssetValue[i],
                _ => 1,
            };
        }

        if (p.Weights is Rule.EqualRisk)
        {
            Span<double> budgets = stackalloc double[n];
            budgets.Fill(1.0 / n);
            RiskBudget.Solve(covariance, budgets, weights);
        }

        var scale = p.Weights == Rule.Hold ? 1 : ComputeScale(covariance, weights);
        for (var a = 0; a < n; a++)
        {
            Targets[a, i] = scale * weights[a];
        }
    }

    /// <summary>Returns the factor that turns relative weights into shares of the portfolio's value.</summary>
    private Vec ComputeScale(ReadOnlySpan<Vec> covariance, ReadOnlySpan<Vec> weights)
    {
        var sum = VecReduce.Sum(weights);
        var investedScale = Vec.Where(sum > 0, (1 - _cashTarget) / sum);
        return p.TargetVolatility.IsNone
            ? investedScale
            : Vec.Min(investedScale, p.TargetVolatility / Vec.Max(RiskBudget.Volatility(covariance, weights), 1e-12));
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
