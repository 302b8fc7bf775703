namespace ScenarioGrid.Models.Parts.Services;

/// <summary>How many requests come.</summary>
public sealed record TrafficParameters : PartParameters
{
    /// <summary>Fresh requests per second in calm times; default 60 % of the capacity.</summary>
    [Bounds(0, 1e7), Chance("more traffic", Worse.Higher)]
    public Quantity<PerSecond> BaseLoad { get; init; } = new(480);

    /// <summary>Rise of the load in percent when volatility rises by one percent.</summary>
    [Bounds(0, 5)] public Quantity<Number> VolatilityElasticity { get; init; } = new(1.5);

    /// <summary>Volatility at which the load is the base load. Default: ETH 2020-2023, hourly.</summary>
    [Bounds(0.01, 10)] public Quantity<Volatility> CalmVolatility { get; init; } = new(0.93);

    /// <summary>Load in a burst over that between bursts.</summary>
    [Bounds(1, 100)] public Quantity<Number> BurstMultiple { get; init; } = new(5);

    /// <summary>Mean time between bursts.</summary>
    [Bounds(1, 31_536_000)] public Quantity<Second> BurstGap { get; init; } = new(600);

    /// <summary>Mean length of a burst.</summary>
    [Bounds(1, 31_536_000)] public Quantity<Second> BurstLength { get; init; } = new(60);
}

/// <summary>Fresh requests: more in volatile markets, and in bursts that come and go at random.</summary>
/// <remarks>
/// <code>
/// lambda = base m min(50, (sigma/sigma0)^beta) shock,   m a two-state Markov chain
/// </code>
/// </remarks>
public sealed class Traffic(TrafficParameters p) : Part
{
    private const double VolatilityMultipleMost = 50;

    private double _begins, _ends;

    /// <summary>Realised volatility of the market whose crashes bring requests; 0 stands for calm.</summary>
    public Lane<Volatility> MarketVolatility { get; } = Lane.Input<Volatility>("market.volatility", 0);

    /// <summary>Multiplies the fresh requests.</summary>
    public Lane<Number> LoadMultiple { get; } = Lane.Dial<Number>(1);

    /// <summary>1 in a burst.</summary>
    public Lane<Fraction> IsBurst { get; } = Lane.State<Fraction>();

    /// <summary>Works out the chances that a burst begins or ends: those of the chain after the whole tick, so its
    /// length does not matter.</summary>
    public void Begin(in Tick tick)
    {
        double start = 1 / p.BurstGap, end = 1 / p.BurstLength;
        var mixed = -LaneMath.Expm1(-(start + end) * tick.Seconds) / (start + end);
        (_begins, _ends) = (start * mixed, end * mixed);
    }

    /// <summary>Fresh requests a second.</summary>
    public Vec Next(in Tick tick, int i, int draw)
    {
        var turns = tick.Uniform(draw, i) < Vec.Select(IsBurst[i] > 0.5, _ends, _begins);
        IsBurst[i] = Vec.Select(turns, 1 - IsBurst[i], IsBurst[i]);
        var ratio = Vec.Select(MarketVolatility[i] > 0, MarketVolatility[i] * (1 / p.CalmVolatility), 1);
        return p.BaseLoad * Vec.Min(LaneMath.Pow(ratio, p.VolatilityElasticity), VolatilityMultipleMost)
            * Vec.Max(LoadMultiple[i], 0) * Vec.Select(IsBurst[i] > 0.5, p.BurstMultiple, 1);
    }
}
