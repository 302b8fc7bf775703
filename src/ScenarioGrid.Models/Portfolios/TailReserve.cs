namespace ScenarioGrid.Models.Portfolios;

/// <summary>
/// Reserve sized to the expected shortfall of a position under a lognormal price, and the losses that exceed it when
/// the price jumps.
/// </summary>
/// <remarks>
/// <para>
/// s is the standard deviation of the log return in one period, taken from the market's variance including jumps. z is
/// the standard normal quantile at tailProbability, and phi is the standard normal density:
/// </para>
/// <code>
/// reserve       = position * (1 - exp(-(s * phi(z) / tailProbability + s^2 / 2)))
/// uncovered     = max(loss in a period - reserve, 0)
/// </code>
/// <para>The position has the same value at the start of every period. Source: the expected shortfall of a lognormal
/// price, as in A. McNeil, R. Frey and P. Embrechts, "Quantitative Risk Management" (2005), section 2.2.4.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   reserve: {kind: tail-reserve, market: eth, position: 100M USD,
///     tailProbability: 1 %, period: 1d}
/// </code></example>
[Component("tail-reserve", Family.Portfolios)]
[Slot(
    "market",
    "Market of the position that the reserve covers. Its current variance sizes the reserve, without regard to "
    + "shocks. The loss is its fall over a period, without fees or price impact.")]
[MainParameters("position", "tailProbability", "period")]
[MainMeasures("reserve", "uncovered", "breaches")]
public sealed class TailReserve(TailReserve.Parameters p) : Component
{
    /// <summary>Expected shortfall of a standard normal variable.</summary>
    private readonly double _normalShortfall =
        Gaussian.Density(Gaussian.Inverse(p.TailProbability))[0] / p.TailProbability;

    private bool _isEndOfPeriod;

    public sealed record Parameters
    {
        /// <summary>Value of the position at the start of a period.</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> Position { get; init; } = new(100e6);

        /// <summary>Holding period that the reserve must cover.</summary>
        [DelaysLosses]
        [Bounds(60, 31_536_000)] public Quantity<Second> Period { get; init; } = new(86_400);

        /// <summary>
        /// Tail probability of the expected shortfall. The reserve equals the mean loss in this share of worst periods.
        /// </summary>
        [RiskTerm(Looser.Higher)]
        [Bounds(1e-4, 0.2)] public Quantity<Fraction> TailProbability { get; init; } = new(0.01);
    }

    /// <summary>Price of the position.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Annual variance of the price.</summary>
    public Lane<PerYear> MarketVariance { get; } = Lane.Input<PerYear>("market.currentVariance");

    /// <summary>Price at the start of the period.</summary>
    public Lane<UsdPerToken> OpeningPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Money set aside.</summary>
    [Bounds(0)] public Lane<Usd> Reserve { get; } = Lane.Output<Usd>(0, Aggregation.Mean);

    /// <summary>Number of periods in which the loss exceeded the reserve.</summary>
    [Bounds(0)] public Lane<Count> Breaches { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>Losses in excess of the reserve at the end of each period. The last one ends with the run.</summary>
    [BorneBy("the reserve's owner")]
    [Loss] [Bounds(0)] public Lane<Usd> Uncovered { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.Position.Value;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [new(p.Period, "it compares the loss with the reserve once per period")];

    protected override void Start(in Tick tick, int i) => StartPeriod(i);

    protected override void BeginTick(in Tick tick) => _isEndOfPeriod = tick.CompletesInterval(p.Period) || tick.IsLast;

    protected override void Step(in Tick tick, int i)
    {
        Breaches[i] = 0;
        Uncovered[i] = 0;
        if (_isEndOfPeriod)
        {
            var excessLoss = p.Position * (1 - MarketPrice[i] / OpeningPrice[i]) - Reserve[i];
            Breaches[i] = (excessLoss > 0).ToIndicator();
            Uncovered[i] = Vec.Max(excessLoss, 0);
            StartPeriod(i);
        }
    }

    private void StartPeriod(int i)
    {
        var variance = MarketVariance[i] * (p.Period / Tick.SecondsPerYear);
        OpeningPrice[i] = MarketPrice[i];
        Reserve[i] = -p.Position * LaneMath.Expm1(-(Vec.Sqrt(variance) * _normalShortfall + 0.5 * variance));
    }
}
