namespace ScenarioGrid.Models.Chains.Parts;

/// <summary>Mean-reverting random fluctuations of demand around its normal level.</summary>
/// <remarks>
/// <para>
/// Log demand is an Ornstein-Uhlenbeck process with median 0. The tick has h seconds, and Z is a standard normal
/// variable.
/// </para>
/// <code>
/// decay           = 2^(-h / halfLife)
/// next log demand = log demand * decay + deviation * sqrt(1 - decay^2) * Z
/// </code>
/// </remarks>
/// <param name="halfLife">Half-life of a deviation of log demand.</param>
/// <param name="deviation">Long-run standard deviation of log demand.</param>
/// <param name="draw">Index of the random draw that this part uses.</param>
public sealed class DemandFluctuations(double halfLife, double deviation, int draw) : Part
{
    private double _decay;
    private double _noise;

    /// <summary>Log of demand relative to its normal level, excluding the effects of volatility and shocks.</summary>
    public Lane<Number> LogDemand { get; } = Lane.State<Number>();

    /// <summary>Returns demand as a multiple of its normal level.</summary>
    public Vec Multiple(int i) => LaneMath.Exp(LogDemand[i]);

    /// <summary>Computes the decay factor and the noise scale for the tick.</summary>
    public void Begin(in Tick tick)
    {
        _decay = LaneMath.Exp(-LaneMath.Log(2) * tick.Seconds / halfLife);
        _noise = deviation * Math.Sqrt(1 - _decay * _decay);
    }

    /// <summary>Advances log demand by one tick.</summary>
    public void Step(in Tick tick, int i)
    {
        if (_noise != 0)
        {
            LogDemand[i] = LogDemand[i] * _decay + _noise * tick.Normal(draw, i);
        }
    }
}
