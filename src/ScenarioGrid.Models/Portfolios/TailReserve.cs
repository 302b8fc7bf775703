using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Formulas.Risk;

namespace ScenarioGrid.Models.Portfolios;

/// <summary>Money set aside for the worst days of a position as if its price were lognormal, and what that misses when
/// the price jumps.</summary>
/// <remarks>
/// <code>
/// reserve   = position (1 - exp(-(s N'(z) / q + s^2 / 2)))     s: deviation of a period by the variance of the market,
///                                                              jumps included;  N(z) = q
/// multiple  = expected shortfall of the log-return with jumps, over that of the normal one (<see cref="JumpTail"/>)
/// uncovered = loss of a period beyond the reserve
/// </code>
/// <para>The position has the same value at the start of every period. Source: the expected shortfall of a lognormal
/// price, as in A. McNeil, R. Frey and P. Embrechts, "Quantitative Risk Management" (2005), section 2.2.4.</para>
/// </remarks>
[Component("tail-reserve", Family.Portfolios)]
public sealed class TailReserve(TailReserve.Parameters p) : Component
{
    private readonly double _multiple = new JumpTail(p.Period / Tick.YearSeconds, p.Volatility, p.JumpIntensity,
        new NormalJumps(p.JumpMean, p.JumpVolatility)).Multiple(p.WorstShare);

    private readonly double _worst = Gaussian.Density(Gaussian.Inverse(p.WorstShare))[0] / p.WorstShare;

    private bool _ends;

    public sealed record Parameters
    {
        /// <summary>Value of the position at the start of a period.</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> Position { get; init; } = new(100e6);

        /// <summary>Time that the reserve must last.</summary>
        [Bounds(60, 31_536_000)] public Quantity<Second> Period { get; init; } = new(86_400);

        /// <summary>Share of the periods whose mean loss is set aside.</summary>
        [Bounds(1e-4, 0.2)] public Quantity<Fraction> WorstShare { get; init; } = new(0.01);

        /// <summary>Volatility of the diffusion alone.</summary>
        [Bounds(0.01, 10)] public Quantity<Volatility> Volatility { get; init; } = new(0.69);

        /// <summary>Expected jumps per year.</summary>
        [Bounds(0, 10_000)] public Quantity<PerYear> JumpIntensity { get; init; } = new(46.4);

        /// <summary>Mean of the log of a jump.</summary>
        [Bounds(-5, 2)] public Quantity<Number> JumpMean { get; init; } = new(-0.00556);

        /// <summary>Standard deviation of the log of a jump.</summary>
        [Bounds(0, 1)] public Quantity<Number> JumpVolatility { get; init; } = new(0.0975);
    }

    /// <summary>Price of the position.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Its variance per year.</summary>
    public Lane<PerYear> MarketVariance { get; } = Lane.Input<PerYear>("market.varianceNow");

    /// <summary>Price at the start of the period.</summary>
    public Lane<UsdPerToken> Opening { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Money set aside.</summary>
    [Bounds(0)] public Lane<Usd> Reserve { get; } = Lane.Output<Usd>(0, Over.Mean);

    /// <summary>Mean loss of the worst periods with jumps, over what a lognormal price has.</summary>
    [Called("worst periods over lognormal ones")]
    [Bounds(0)] public Lane<Number> TailMultiple { get; } = Lane.Output<Number>(1, Over.Final);

    /// <summary>Periods that lost more than the reserve.</summary>
    [Bounds(0)] public Lane<Count> Breaches { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>What they lost beyond it.</summary>
    [Harm] [Bounds(0)] public Lane<Usd> Uncovered { get; } = Lane.Output<Usd>(0, Over.Total);

    protected override void Start(in Tick tick, int i) => Open(i);

    protected override void Begin(in Tick tick) => _ends = tick.Ends(p.Period);

    protected override void Step(in Tick tick, int i)
    {
        Breaches[i] = Uncovered[i] = 0;
        if (_ends)
        {
            var missing = p.Position * (1 - MarketPrice[i] / Opening[i]) - Reserve[i];
            Breaches[i] = (missing > 0).AsOne();
            Uncovered[i] = Vec.Max(missing, 0);
            Open(i);
        }
    }

    private void Open(int i)
    {
        var square = MarketVariance[i] * (p.Period / Tick.YearSeconds);
        Opening[i] = MarketPrice[i];
        Reserve[i] = -p.Position * LaneMath.Expm1(-(Vec.Sqrt(square) * _worst + 0.5 * square));
        TailMultiple[i] = _multiple;
    }
}
