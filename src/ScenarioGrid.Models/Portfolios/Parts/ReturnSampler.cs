namespace ScenarioGrid.Models.Portfolios.Parts;

/// <summary>The schedule on which a portfolio samples returns for its estimates of volatility.</summary>
/// <remarks>
/// Returns are sampled at every rebalancing interval, and at least daily (RiskMetrics uses daily returns). They are not
/// sampled at every tick, because a steady fall would then count for less, the shorter the ticks were.
/// </remarks>
/// <param name="interval">Time between rebalancings, in seconds.</param>
/// <param name="halfLife">Half-life of past returns in the estimate, in seconds.</param>
public sealed class ReturnSampler(double interval, double halfLife) : Part
{
    private readonly double _interval = Math.Min(interval, 86_400);

    /// <summary>Time of the latest sample.</summary>
    public Lane<Second> SampleTime { get; } = Lane.State<Second>();

    /// <summary>The limit that lets every sample be taken.</summary>
    public TickLimit TickLimit => new(_interval, "it samples returns once per interval, and at least daily");

    /// <summary>Returns true if a sample is taken at the end of this tick.</summary>
    public bool IsDue(in Tick tick) => tick.CompletesInterval(_interval);

    /// <summary>Records a sample. Returns its weight in the estimate and the years that it covers.</summary>
    public (Vec Weight, Vec Years) Sample(in Tick tick, int i)
    {
        var seconds = tick.End - SampleTime[i];
        SampleTime[i] = tick.End;
        return (-LaneMath.Expm1(seconds * (-LaneMath.Log(2) / halfLife)), seconds / Tick.SecondsPerYear);
    }
}
