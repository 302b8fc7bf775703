namespace ScenarioGrid.Engine.Statistics;

/// <summary>The discounted present value of future cash flows.</summary>
/// <remarks>
/// <code>
/// value = sum over t of flow_t / (1 + rate)^t, the first flow at the end of the first year
/// </code>
/// </remarks>
public static class PresentValue
{
    /// <summary>Computes the present value of annual cash flows.</summary>
    /// <param name="rate">The annual discount rate, as a fraction.</param>
    /// <param name="flows">The cash flows, one at the end of each year.</param>
    public static double Compute(double rate, params IEnumerable<double> flows) =>
        flows.Reverse().Aggregate(0.0, (later, flow) => (flow + later) / (1 + rate));
}
