using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Services.Parts;

/// <summary>Parameters of the arrival rate of requests.</summary>
public sealed record TrafficParameters : PartParameters
{
    /// <summary>New requests per second in a calm market. The default is 60 % of the default capacity.</summary>
    [Bounds(0, 1e7), Uncertain("more traffic", AdverseDirection.Higher)]
    public Quantity<PerSecond> BaseLoad { get; init; } = new(480);

    /// <summary>
    /// Elasticity of the load to market volatility, which is the percentage rise in load for a 1 % rise in volatility.
    /// </summary>
    [Bounds(0, 5)] public Quantity<Number> VolatilityElasticity { get; init; } = new(1.5);

    /// <summary>
    /// Volatility at which the load equals the base load. With none, it is the market's own long-run volatility.
    /// </summary>
    [RiskTerm(Looser.Neither)] [Bounds(0.01, 10, AllowsNone = true)]
    public Quantity<Volatility> CalmVolatility { get; init; } = new(Quantity.None);

    /// <summary>Load during a burst, as a multiple of the load between bursts.</summary>
    [Bounds(1, 100)] public Quantity<Number> BurstMultiple { get; init; } = new(5);

    /// <summary>Mean time between bursts.</summary>
    [DelaysNoLosses]
    [Bounds(1, 31_536_000)] public Quantity<Second> BurstGap { get; init; } = new(600);

    /// <summary>Mean length of a burst.</summary>
    [DelaysNoLosses]
    [Bounds(1, 31_536_000)] public Quantity<Second> BurstLength { get; init; } = new(60);
}

/// <summary>The arrival rate of new requests, which rises with market volatility and in random bursts.</summary>
/// <remarks>
/// <code>
/// rate = baseLoad * min(50, (volatility / calmVolatility)^volatilityElasticity) * loadMultiple * burst
/// </code>
/// <para>The factor burst switches between 1 and burstMultiple according to a two-state Markov chain.</para>
/// </remarks>
public sealed class Traffic(TrafficParameters p) : Part
{
    private const double MaxVolatilityMultiple = 50;

    private double _startProbability;
    private double _endProbability;

    /// <summary>
    /// Realised volatility of the market that drives the traffic. A value of 0 is treated as a calm market.
    /// </summary>
    public Lane<Volatility> MarketVolatility { get; } = Lane.Input<Volatility>("market.volatility", 0);

    /// <summary>Volatility at which the load equals the base load.</summary>
    public CalmVolatility CalmVolatility { get; } = new(p.CalmVolatility);

    /// <summary>Multiplier on the rate of new requests.</summary>
    public Lane<Number> LoadMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>True during a burst.</summary>
    public FlagLane IsBurst { get; } = FlagLane.State();

    /// <summary>
    /// Computes the probabilities that a burst starts or ends. They are the exact transition probabilities of the
    /// Markov chain over a tick, so they hold for any tick length.
    /// </summary>
    public void Begin(in Tick tick)
    {
        var startRate = 1 / p.BurstGap;
        var endRate = 1 / p.BurstLength;
        var effectiveSeconds = -LaneMath.Expm1(-(startRate + endRate) * tick.Seconds) / (startRate + endRate);
        _startProbability = startRate * effectiveSeconds;
        _endProbability = endRate * effectiveSeconds;
    }

    /// <summary>Advances the burst state and returns the rate of new requests per second.</summary>
    public Vec NextRate(in Tick tick, int i, int draw)
    {
        var switches = tick.Uniform(draw, i) < Vec.Select(IsBurst[i], _endProbability, _startProbability);
        IsBurst[i] ^= switches;
        var ratio = Vec.Select(MarketVolatility[i] > 0, CalmVolatility.GetRelative(i, MarketVolatility[i]), 1);
        var volatilityMultiple = Vec.Min(LaneMath.Pow(ratio, p.VolatilityElasticity), MaxVolatilityMultiple);
        var burstMultiple = Vec.Select(IsBurst[i], p.BurstMultiple, 1);
        return p.BaseLoad * volatilityMultiple * Vec.Max(LoadMultiple[i], 0) * burstMultiple;
    }
}
