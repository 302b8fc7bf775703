namespace ScenarioGrid.Models.Formulas.OrderBooks;

/// <summary>What a quote loses to those who see the price earlier.</summary>
/// <remarks>
/// <code>
/// E|dS|/S = sigma sqrt(latency) sqrt(2/pi)
/// </code>
/// <para>Source: mean absolute value of a normal log-return over the latency.</para>
/// </remarks>
public static class StaleQuote
{
    private const double RootTwoOverPi = 0.7978845608028654;

    /// <summary>Mean move of the price while a quote is late, as a share of the price.</summary>
    /// <param name="volatility">Per square root of a year.</param>
    /// <param name="seconds">How late the quote is, at least 0.</param>
    public static Vec MeanMove(Vec volatility, Vec seconds) =>
        RootTwoOverPi * volatility * Vec.Sqrt(seconds * (1 / Tick.YearSeconds));
}
