using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Tests.Formulas.OrderBooks;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/order-books.txt.
/// </summary>
public class StaleQuoteTests
{
    /// <summary>With a latency of one year and a volatility of 80 %, the mean move is 0.8 * sqrt(2 / pi).</summary>
    [Fact]
    public void The_mean_move_is_that_of_a_normal_return() =>
        Assert.Equal(0.638307648642292, StaleQuote.MeanMove(volatility: 0.8, seconds: 31_536_000)[0], 1e-14);

    [Fact]
    public void A_stale_quote_loses_the_mean_move_of_its_latency() =>
        ReferenceCases.Check("Hy16", 1e4 * StaleQuote.MeanMove(volatility: 0.8, seconds: 0.2)[0]);

    [Fact]
    public void Four_times_the_latency_doubles_the_loss() => Gen.Select(Gen.Double[0.01, 4], Gen.Double[1e-6, 1e4])
        .Sample((volatility, seconds) => Assert.Equal(
            2 * StaleQuote.MeanMove(volatility, seconds)[0], StaleQuote.MeanMove(volatility, 4 * seconds)[0], 1e-12));
}
