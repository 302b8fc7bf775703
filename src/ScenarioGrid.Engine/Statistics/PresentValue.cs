namespace ScenarioGrid.Engine.Statistics;

/// <summary>The discounted present value of future cash flows.</summary>
/// <remarks>
/// The flow of year t = 1, 2, ... is paid at the end of that year.
/// <code>
/// value = sum over t of flow(t) / (1 + rate)^t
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
