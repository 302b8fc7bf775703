namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>What providers of liquidity ask for.</summary>
public sealed record ProviderParameters : PartParameters
{
    /// <summary>Yield that liquidity providers ask for beyond their loss to arbitrageurs; 2 %/yr at a peg (own
    /// choice).</summary>
    [Bounds(0, 10)] public Quantity<PerYear> Hurdle { get; init; } = new(0.08);

    /// <summary>Shortfall or surplus of yield at which providers move at three quarters of full speed (own
    /// choice).</summary>
    [Bounds(0.001, 10)] public Quantity<PerYear> HurdleScale { get; init; } = new(0.08);

    /// <summary>Fastest growth or loss of liquidity by choice of the providers, 0.3 a day.</summary>
    [Bounds(0, 3650)] public Quantity<PerYear> LiquiditySpeed { get; init; } = new(0.3 * 365);

    /// <summary>Half-life of the fee yield that providers look at.</summary>
    [Bounds(60, 2_592_000)] public Quantity<Second> YieldMemory { get; init; } = new(86_400);
}

/// <summary>Providers of liquidity, who come where fees pay for their loss to arbitrageurs, and leave where they do
/// not.</summary>
/// <remarks>
/// <code>
/// x, y *= multiple(t)/multiple(t-1) * exp(liquiditySpeed * tanh((feeYield - loss rate - hurdle) / hurdleScale) * h)
/// </code>
/// <para>feeYield is the pool's fees per year over its value, smoothed with half-life yieldMemory.</para>
/// </remarks>
public sealed class LiquidityProviders(ProviderParameters p) : Part
{
    /// <summary>Largest share of the pool that may be taken out in a tick, and what stays of its start: the last
    /// providers do not leave.</summary>
    private const double TakenMax = 0.95, StaysMin = 1e-6;

    private double _weight, _perYear;

    /// <summary>Value of both reserves to add in this tick; to take out where negative.</summary>
    public Lane<Usd> LiquidityFlow { get; } = Lane.Inbox<Usd>();

    /// <summary>What of it was added, or taken out where negative: nothing while the venue does not trade.</summary>
    public Lane<Usd> LiquidityMoved { get; } = Lane.Output<Usd>();

    /// <summary>Multiple of the dial that the reserves stand at.</summary>
    public Lane<Number> Multiple { get; } = Lane.State<Number>(1);

    /// <summary>Fees per year over the value of the pool, smoothed.</summary>
    public Lane<PerYear> FeeYield { get; } = Lane.State<PerYear>();

    /// <summary>True where providers weigh their yield against their loss.</summary>
    public bool Choose => p.LiquiditySpeed > 0;

    public void Start(int i, double yield) => FeeYield[i] = yield;

    public void Begin(in Tick tick)
    {
        _weight = -LaneMath.Expm1(-LaneMath.Log(2) * tick.Seconds / p.YieldMemory);
        _perYear = _weight / tick.Years;
    }

    /// <summary>Multiple by which the reserves grow where the venue is up, by the multiple of the dial that is wanted,
    /// and the loss to arbitrageurs per year over the value.</summary>
    public Vec Growth(in Tick tick, int i, Mask up, Vec wanted, Vec lossRate)
    {
        var factor = wanted / Multiple[i];
        if (Choose)
        {
            var excess = FeeYield[i] - lossRate - p.Hurdle;
            var twice = LaneMath.Exp(Vec.Clamp(excess * (2 / p.HurdleScale), -40.0, 40));
            factor *= LaneMath.Exp(p.LiquiditySpeed * tick.Years * ((twice - 1) / (twice + 1)));
        }

        Multiple[i] = Vec.Select(up, wanted, Multiple[i]);
        return Vec.Select(up, factor, 1);
    }

    /// <summary>Value that others move in or out of the pool.</summary>
    public Vec Moved(int i, Mask up, Vec value, double valueStart)
    {
        var least = Vec.Max(-TakenMax * value, StaysMin * valueStart - value);
        return LiquidityMoved[i] = Vec.Where(up, Vec.Max(LiquidityFlow[i], Vec.Min(least, 0)));
    }

    /// <summary>Counts the fees of a tick.</summary>
    public void Earn(int i, Vec fees, Vec value) =>
        FeeYield[i] = FeeYield[i] * (1 - _weight) + _perYear * fees / value;
}
