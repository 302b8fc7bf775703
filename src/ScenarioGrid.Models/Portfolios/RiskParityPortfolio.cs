using ScenarioGrid.Models.Formulas.Risk;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Portfolios;

/// <summary>Portfolio of several tokens that is brought back to weights by risk, through a venue for each.</summary>
/// <remarks>
/// <para>Per path and tick of h years, returns r = ln of prices over those before:</para>
/// <code>
/// covariance S' = L S + (1 - L) r r' / h,   L = 2^(-h / lookback)
/// weights    w  = 1/n,  or 1/sqrt(S_ii) over their sum,  or where every w_i (Sw)_i is the same (see RiskBudget)
/// exposure   min(1, volatilityGoal / sqrt(w'Sw)),   1 where volatilityGoal is none;   the rest is dollars
/// interval   sells what is above exposure w, and in the next tick buys what is below it for the dollars at hand
/// </code>
/// <para>Shapes: tokens are rows. It owes nothing and earns no interest on dollars. Assumes that it knows the prices of
/// the markets; at the start all pairs have one correlation.</para>
/// <para>Sources: S. Maillard, T. Roncalli and J. Teiletche, "The properties of equally weighted risk contribution
/// portfolios" (2010); covariance: RiskMetrics, "Technical document" (1996).</para>
/// </remarks>
[Component("risk-parity-portfolio", Family.Portfolios)]
[Most("venues", TokensMax)]
public sealed class RiskParityPortfolio(RiskParityPortfolio.Parameters p) : Component
{
    private const int TokensMax = RiskBudget.TokensMax;
    private const double VarianceMin = 1e-8;

    private double _new;
    private bool _sells, _buys;

    /// <summary>What the weights go by.</summary>
    public enum Rule
    {
        /// <summary>Every token bears the same part of the risk.</summary>
        EqualRisk,

        /// <summary>By the volatility of each token alone.</summary>
        InverseVolatility,

        /// <summary>The same value of each token.</summary>
        EqualWeight,
    }

    public sealed record Parameters
    {
        /// <summary>Value at the start.</summary>
        [Bounds(100, 1e12)] public Quantity<Usd> Value { get; init; } = new(10e6);

        /// <summary>What the weights go by.</summary>
        public Rule Weights { get; init; } = Rule.EqualRisk;

        /// <summary>Volatility above which the portfolio holds dollars instead. With 0 it holds only dollars; with none
        /// it is always fully invested.</summary>
        [Bounds(0, 5, AllowsNone = true)]
        public Quantity<Volatility> VolatilityGoal { get; init; } = new(0.3);

        /// <summary>Time in which an old return loses half of its weight in the covariances.</summary>
        [Bounds(60, 31_536_000)] public Quantity<Second> Lookback { get; init; } = new(30 * 86_400);

        /// <summary>Correlation of all pairs that it goes by at the start (own assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> CorrelationStart { get; init; } = new(0.7);

        /// <summary>Time between two trades.</summary>
        [Bounds(1, 31_536_000)] public Quantity<Second> Interval { get; init; } = new(7 * 86_400);
    }

    /// <summary>What it sells, at the venue of each token.</summary>
    public VenueLegs<Token> Sales { get; } = new("venues");

    /// <summary>What it buys there.</summary>
    public VenueLegs<Usd> Purchases { get; } = new("venues");

    /// <summary>How it did.</summary>
    public Performance Performance { get; } = new(p.Value);

    /// <summary>Price of each token.</summary>
    public LaneList<UsdPerToken> Prices { get; } = Lane.Inputs<UsdPerToken>("venues/market.price");

    /// <summary>Variance per year that each market expects: what it goes by at the start.</summary>
    public LaneList<PerYear> MarketVariances { get; } = Lane.Inputs<PerYear>("venues/market.varianceLater");

    /// <summary>What it has of each token.</summary>
    public Lane<Token> Tokens { get; } = Lane.State<Token>(rows: TokensMax);

    /// <summary>Prices of the last tick.</summary>
    public Lane<UsdPerToken> PricesLast { get; } = Lane.State<UsdPerToken>(1, TokensMax);

    /// <summary>Covariances per year, row after row.</summary>
    public Lane<PerYear> Covariances { get; } = Lane.State<PerYear>(rows: TokensMax * TokensMax);

    /// <summary>Share of the portfolio that each token should be; the next solution is near it.</summary>
    public Lane<Fraction> Targets { get; } = Lane.State<Fraction>(rows: TokensMax);

    /// <summary>Dollars that it has.</summary>
    public Lane<Usd> Cash { get; } = Lane.State<Usd>();

    /// <summary>Share of the portfolio that is tokens.</summary>
    [Called("share of the portfolio in tokens")]
    [Bounds(0, 1.000001)] public Lane<Fraction> Exposure { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Part of the variance that one token bears at most, by the covariances that it knows.</summary>
    [Called("largest part of the risk in one token")]
    [Bounds(0)] public Lane<Fraction> LargestRisk { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Value that trades lost against the market price, fee included.</summary>
    [Called("cost of rebalancing")]
    public Lane<Usd> TradingCost { get; } = Lane.Output<Usd>(0, Over.Total);

    protected override void Start(in Tick tick, int i)
    {
        var n = Prices.Count;
        Span<Vec> covariance = stackalloc Vec[n * n];
        for (var k = 0; k < n * n; k++)
        {
            covariance[k] = Covariances[k, i] = (k % (n + 1) == 0 ? 1 : p.CorrelationStart)
                * Vec.Max(Vec.Sqrt(MarketVariances[k / n][i] * MarketVariances[k % n][i]), VarianceMin);
            Targets[k / n, i] = 1;
        }

        Performance.Start(i);
        Aim(i, covariance);
        Cash[i] = p.Value;
        for (var a = 0; a < n; a++)
        {
            PricesLast[a, i] = Prices[a][i];
            Tokens[a, i] = Targets[a, i] * p.Value / Prices[a][i];
            Cash[i] -= Targets[a, i] * p.Value;
        }
    }

    protected override void Begin(in Tick tick)
    {
        _new = -LaneMath.Expm1(-LaneMath.Log(2) * tick.Seconds / p.Lookback);
        _sells = tick.Ends(p.Interval);
        _buys = Math.Floor(tick.Start / p.Interval) > Math.Floor(tick.StartBefore / p.Interval);
    }

    protected override void Step(in Tick tick, int i)
    {
        Span<Vec> covariance = stackalloc Vec[Prices.Count * Prices.Count];
        Settle(i);
        Learn(tick, i, covariance);
        Weigh(i, covariance);
        if (_sells)
        {
            Aim(i, covariance);
        }

        Trade(i);
    }

    private void Settle(int i)
    {
        TradingCost[i] = 0;
        for (var a = 0; a < Prices.Count; a++)
        {
            var ((sold, proceeds), (spent, bought)) = (Sales.Filled(a, i), Purchases.Filled(a, i));
            Tokens[a, i] += bought - sold;
            Cash[i] += proceeds - spent;
            TradingCost[i] += (sold - bought) * PricesLast[a, i] + (spent - proceeds);
        }
    }

    private void Learn(in Tick tick, int i, Span<Vec> covariance)
    {
        var n = Prices.Count;
        Span<Vec> moves = stackalloc Vec[n];
        for (var a = 0; a < n; a++)
        {
            moves[a] = LaneMath.Log(Prices[a][i] / PricesLast[a, i]);
            PricesLast[a, i] = Prices[a][i];
        }

        for (var k = 0; k < n * n; k++)
        {
            var now = moves[k / n] * moves[k % n] / tick.Years + (k % (n + 1) == 0 ? VarianceMin : 0);
            covariance[k] = Covariances[k, i] += _new * (now - Covariances[k, i]);
        }
    }

    /// <summary>What it is worth, and where its risk is.</summary>
    private void Weigh(int i, ReadOnlySpan<Vec> covariance)
    {
        Span<Vec> held = stackalloc Vec[Prices.Count];
        var stake = Vec.Zero;
        for (var a = 0; a < held.Length; a++)
        {
            held[a] = Tokens[a, i] * Prices[a][i];
            stake += held[a];
        }

        Performance.Follow(i, Cash[i] + stake);
        Exposure[i] = stake / Performance.Worth[i];
        LargestRisk[i] = RiskBudget.LargestPart(covariance, held);
    }

    /// <summary>Works out what share of the portfolio each token should be.</summary>
    private void Aim(int i, ReadOnlySpan<Vec> covariance)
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

        var sum = Among.Total(weights);
        var exposure = p.VolatilityGoal.IsNone
            ? 1 : Vec.Min(p.VolatilityGoal * sum / RiskBudget.Volatility(covariance, weights), 1);
        for (var a = 0; a < n; a++)
        {
            Targets[a, i] = exposure * weights[a] / sum;
        }
    }

    private void Trade(int i)
    {
        var lacking = Vec.Zero;
        for (var a = 0; a < Prices.Count; a++)
        {
            var gap = Targets[a, i] * Performance.Worth[i] - Tokens[a, i] * Prices[a][i];
            Sales.Order[a][i] = _sells ? Vec.Max(-gap, 0) / Prices[a][i] : 0;
            Purchases.Order[a][i] = _buys ? Vec.Max(gap, 0) : 0;
            lacking += Purchases.Order[a][i];
        }

        var share = Vec.Where(lacking > 0, Vec.Min(Vec.Max(Cash[i], 0) / lacking, 1));
        for (var a = 0; a < Prices.Count; a++)
        {
            Purchases.Order[a][i] *= share;
        }
    }
}
