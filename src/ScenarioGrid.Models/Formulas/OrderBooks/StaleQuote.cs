namespace ScenarioGrid.Models.Formulas.OrderBooks;

/// <summary>The loss of a stale quote to traders who observe the price earlier (latency arbitrage).</summary>
/// <remarks>
/// <code>
/// mean absolute relative move = volatility * sqrt(latency in years) * sqrt(2 / pi)
/// </code>
/// <para>Source: mean absolute value of a normal log-return over the latency.</para>
/// </remarks>
internal static class StaleQuote
{
    private const double RootTwoOverPi = 0.7978845608028654;

    /// <summary>Returns the mean absolute relative price move during the latency of a quote.</summary>
    /// <param name="volatility">Annualised volatility.</param>
    /// <param name="seconds">Latency of the quote, at least 0.</param>
    public static Vec MeanMove(Vec volatility, Vec seconds) =>
        RootTwoOverPi * volatility * Vec.Sqrt(seconds * (1 / Tick.SecondsPerYear));
}
