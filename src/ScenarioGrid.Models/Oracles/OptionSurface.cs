using ScenarioGrid.Models.Parts.Options;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Oracles;

/// <summary>Implied volatility that makers of options quote: a smile that follows the variance of the market, published
/// at an interval.</summary>
/// <remarks>
/// <code>
/// varianceNow, varianceLater = (1 + premium) those of the market at the last publication
/// varianceAdded              = (1 + premium) varianceNow of the market (stress^2 - 1)
/// </code>
/// <para>What a shock adds fades after shockTime: a volatility of 1.8 times the usual for half a day must not reprice
/// an option of a month as if it stayed. Expiries and strikes follow by <see cref="Smile"/>. In between nothing moves,
/// whatever the market does: that is what takers of a stale quote live on.</para>
/// <para>Source: Gatheral and Jacquier, "Arbitrage-free SVI volatility surfaces" (2014): no butterfly arbitrage while
/// curvature (1 + |skew|) is at most 2 and decay at most 1/2. The default smile is within 2.6 points of that of
/// heston-market, 2 to 90 days from expiry and two deviations from the money (own calculation).</para>
/// </remarks>
[Component("option-surface", Family.Oracles)]
public sealed class OptionSurface(OptionSurface.Parameters p) : Component
{
    private const double Month = 30.0 / 365;

    private bool _isDue;

    public sealed record Parameters : IChecked
    {
        /// <summary>What buyers of options pay above the expected variance (own assumption).</summary>
        [Bounds(-0.9, 5)] public Quantity<Fraction> Premium { get; init; } = new(0.1);

        /// <summary>Time between two publications.</summary>
        [Bounds(1, 31_536_000)] public Quantity<Second> Interval { get; init; } = new(300);

        /// <summary>Mean time that makers expect a shock to the volatility to last (own assumption).</summary>
        [Bounds(60, 31_536_000)] public Quantity<Second> ShockTime { get; init; } = new(86_400);

        /// <summary>Tilt of the smile: below 0 puts are dearer than calls.</summary>
        [Bounds(-0.99, 0.99)] public Quantity<Number> Skew { get; init; } = new(-0.37);

        /// <summary>Bend of the smile; 0 quotes one volatility for all strikes.</summary>
        [Bounds(0, 2)] public Quantity<Number> Curvature { get; init; } = new(0.65);

        /// <summary>How the bend falls with the variance until expiry.</summary>
        [Bounds(0.01, 0.5)] public Quantity<Number> Decay { get; init; } = new(0.09);

        /// <summary>Gas of a publication: 20 words of storage (own assumption).</summary>
        [Bounds(0, 100e6)] public Quantity<Gas> PublicationGas { get; init; } = new(400_000);

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            var steepness = Curvature * (1 + Math.Abs(Skew));
            if (steepness > 2)
            {
                yield return ("curvature", FormattableString.Invariant(
                    $"curvature x (1 + |skew|) is {steepness:0.##}; above 2 the surface has arbitrage, so lower it"));
            }
        }
    }

    /// <summary>Variance per year of the market.</summary>
    public Lane<PerYear> MarketNow { get; } = Lane.Input<PerYear>("market.varianceNow");

    /// <summary>Variance per year that it returns to.</summary>
    public Lane<PerYear> MarketLater { get; } = Lane.Input<PerYear>("market.varianceLater");

    /// <summary>Speed of that return.</summary>
    public Lane<PerYear> MarketReturn { get; } = Lane.Input<PerYear>("market.varianceReturn");

    /// <summary>Multiple of the volatility by shocks.</summary>
    public Lane<Number> MarketStress { get; } = Lane.Input<Number>("market.volatilityStress");

    /// <summary>What a publication costs.</summary>
    public GasBill GasBill { get; } = new();

    /// <summary>1 while the chain makes blocks.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp", absent: 1);

    /// <summary>From 0.5 on nothing is published.</summary>
    public Lane<Fraction> Halted { get; } = Lane.Dial<Fraction>(0);

    /// <summary>Variance per year of the next hours.</summary>
    [Bounds(1e-6, 1e6)] public Lane<PerYear> VarianceNow { get; } = Lane.Output<PerYear>();

    /// <summary>Variance per year that it returns to.</summary>
    [Bounds(1e-6, 1e6)] public Lane<PerYear> VarianceLater { get; } = Lane.Output<PerYear>();

    /// <summary>Speed of that return.</summary>
    [Bounds(1e-3, 1e7)] public Lane<PerYear> VarianceReturn { get; } = Lane.Output<PerYear>();

    /// <summary>Variance per year that a shock adds.</summary>
    [Bounds(0, 1e6)] public Lane<PerYear> VarianceAdded { get; } = Lane.Output<PerYear>();

    /// <summary>Speed at which makers expect the shock to fade.</summary>
    [Bounds(1e-3, 1e6)] public Lane<PerYear> ShockFading { get; } = Lane.Output<PerYear>();

    /// <summary>Tilt of the smile.</summary>
    [Bounds(-0.99, 0.99)] public Lane<Number> Skew { get; } = Lane.Output<Number>(p.Skew.Value);

    /// <summary>Bend of the smile.</summary>
    [Bounds(0, 2)] public Lane<Number> Curvature { get; } = Lane.Output<Number>(p.Curvature.Value);

    /// <summary>How the bend falls with the variance.</summary>
    [Bounds(0.01, 0.5)] public Lane<Number> Decay { get; } = Lane.Output<Number>(p.Decay.Value);

    /// <summary>Implied volatility at the money, 30 days from expiry.</summary>
    [Called("implied volatility")]
    [Bounds(0)] public Lane<Volatility> MonthVolatility { get; } =
        Lane.Output<Volatility>(0, Over.Max);

    /// <summary>Gas paid for publications.</summary>
    [Bounds(0)] public Lane<Usd> GasPaid { get; } = Lane.Output<Usd>(0, Over.Total);

    protected override void Start(in Tick tick, int i) => Publish(i, Vec.Equal(0, 0));

    protected override void Begin(in Tick tick) => _isDue = tick.Ends(p.Interval);

    protected override void Step(in Tick tick, int i)
    {
        var isOpen = (Halted[i] < 0.5) & (ChainIsUp[i] > 0.5);
        GasPaid[i] = 0;
        if (_isDue && isOpen.Any)
        {
            GasPaid[i] = Vec.Where(isOpen, GasBill.Of(i, p.PublicationGas));
            Publish(i, isOpen);
        }
    }

    private void Publish(int i, Mask isOpen)
    {
        void Tell(Lane lane, Vec value, double least) =>
            lane[i] = Vec.Select(isOpen, Vec.Clamp(value, least, 1e6), lane[i]);

        Vec paid = 1 + p.Premium, stress = MarketStress[i];
        Tell(VarianceNow, paid * MarketNow[i], 1e-6);
        Tell(VarianceLater, paid * MarketLater[i], 1e-6);
        Tell(VarianceReturn, MarketReturn[i], 1e-3);
        Tell(VarianceAdded, paid * MarketNow[i] * (stress * stress - 1), 0);
        ShockFading[i] = Tick.YearSeconds / p.ShockTime;
        MonthVolatility[i] = Vec.Sqrt(Smile.AtTheMoney(
            VarianceNow[i], VarianceLater[i], VarianceReturn[i], VarianceAdded[i], ShockFading[i], Month) / Month);
    }
}
