namespace ScenarioGrid.Models.Parts.Blocks;

/// <summary>Demand that wanders around its usual.</summary>
/// <remarks>
/// <code>
/// log' = log 2^(-h/halfLife) + noise       an Ornstein-Uhlenbeck process with median 0
/// </code>
/// </remarks>
/// <param name="halfLife">Time in which the log loses half of its distance from the usual.</param>
/// <param name="deviation">Its long-run standard deviation.</param>
/// <param name="draw">Number of its draw.</param>
public sealed class DemandSwings(double halfLife, double deviation, int draw) : Part
{
    private double _keep, _noise;

    /// <summary>Log of demand over its usual, without volatility and shocks.</summary>
    public Lane<Number> LogDemand { get; } = Lane.State<Number>();

    /// <summary>Demand over its usual.</summary>
    public Vec Multiple(int i) => LaneMath.Exp(LogDemand[i]);

    /// <summary>Works out how much of it stays as it is.</summary>
    public void Begin(in Tick tick)
    {
        _keep = LaneMath.Exp(-LaneMath.Log(2) * tick.Seconds / halfLife);
        _noise = deviation * Math.Sqrt(1 - _keep * _keep);
    }

    /// <summary>Moves it by a tick.</summary>
    public void Step(in Tick tick, int i)
    {
        if (_noise != 0)
        {
            LogDemand[i] = LogDemand[i] * _keep + _noise * tick.Normal(draw, i);
        }
    }
}
