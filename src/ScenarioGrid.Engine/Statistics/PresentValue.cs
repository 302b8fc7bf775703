namespace ScenarioGrid.Engine.Statistics;

/// <summary>What money that comes later is worth now.</summary>
/// <remarks>
/// <code>
/// value = sum over t of flow_t / (1 + rate)^t, the first flow at the end of the first year
/// </code>
/// </remarks>
public static class PresentValue
{
    /// <summary>Value of yearly flows.</summary>
    /// <param name="rate">Interest a year, as a share.</param>
    /// <param name="flows">One flow a year, at its end.</param>
    public static double Of(double rate, params IEnumerable<double> flows) =>
        flows.Reverse().Aggregate(0.0, (later, flow) => (flow + later) / (1 + rate));
}
