using ScenarioGrid.Models.Tests.Parts.Claims;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>Rows CW-1 to CW-10: closed forms evaluated with 40 digits (mpmath).</summary>
public class WindowFormsTests
{
    [Theory]
    [InlineData(0.1, 50, 0.00515377520732)]
    [InlineData(0.001, 7200, 7.43901144837e-4)]
    [InlineData(0.0001, 50400, 0.00647211703051)]
    public void Miss_of_independent_blocks_is_a_power(double p, int blocks, double expected) =>
        Near(expected, WindowForms.Miss(p, blocks));

    [Theory]
    [InlineData(0.1, 197)]
    [InlineData(0.01, 2062)]
    [InlineData(0.001, 20713)]
    public void Shortest_window_reaches_one_in_a_billion(double p, int expected)
    {
        Assert.Equal(expected, WindowForms.Shortest(p, 1e-9));
        Assert.True(WindowForms.Miss(p, expected) <= 1e-9);
        Assert.True(WindowForms.Miss(p, expected - 1) > 1e-9);
    }

    [Theory]
    [InlineData(10, 200, 0.1, 0.996471434457)]
    [InlineData(72, 45818, 0.002, 0.985091187607)]
    [InlineData(3, 100, 0.05, 0.881737018815)]
    public void Several_moves_need_that_many_inclusions(int moves, long blocks, double p, double succeeds) =>
        Near(succeeds, 1 - WindowForms.MissMoves(moves, blocks, p));

    [Fact]
    public void One_move_is_the_plain_miss() =>
        Gen.Select(Gen.Double[0.001, 0.9], Gen.Int[1, 500]).Sample((p, blocks) =>
            Near(WindowForms.Miss(p, blocks), WindowForms.MissMoves(1, blocks, p)));

    [Theory]
    [InlineData(true, 10, 0.573933447899)]
    [InlineData(true, 50, 0.0495887941564)]
    [InlineData(false, 10, 0.00136226339458)]
    public void Bursts_of_censorship_keep_a_miss_likely(bool startsCensored, int blocks, double expected) =>
        Near(expected, WindowForms.Miss(new CensorshipRegimes(0.9, 0.01, 0.02, 0.05), blocks, startsCensored));

    [Theory]
    [InlineData(10, 5.39357046112)]
    [InlineData(50, 864.237274019)]
    public void Stuffing_grows_with_the_base_fee(int blocks, double expectedEth) =>
        Near(expectedEth, WindowForms.StuffingCost(30e6, 10, blocks));

    [Fact]
    public void Cheapest_window_balances_loss_and_delay()
    {
        // CW-8: p = .001 per block of 12 s, .05 false claims a year, 5 % a year; value 1.
        var hazard = -LaneMath.Log1p(-0.001);
        var cost = DisputesOddsTests.DelayCost(1, 0.05, 12);
        var window = WindowForms.Cheapest(0.05, hazard, cost);
        Near(7870.54069223, window);
        Near(1.68760285557e-4, WindowForms.Cost(0.05, hazard, cost, window));
        var best = Enumerable.Range(1, 50_400).MinBy(w => WindowForms.Cost(0.05, hazard, cost, w));
        Assert.Equal(7871, best);
    }

    [Fact]
    public void Cheapest_window_is_zero_when_delay_costs_more_than_fraud() =>
        Assert.Equal(0, WindowForms.Cheapest(1, 0.1, 1));

    [Fact]
    public void A_fast_exit_costs_the_interest_of_its_week_and_more()
    {
        // CW-9 and RU-8.
        Near(9.58904109589e-4, WindowForms.FastExitFee(0.05, 7 * 86_400, 0, 0));
        Near(9.58904109589e-4 + 0.003, WindowForms.FastExitFee(0.05, 7 * 86_400, 0.002, 0.001));
    }

    [Fact]
    public void Values_outside_their_range_are_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => WindowForms.Shortest(0, 0.1));
        Assert.Throws<ArgumentOutOfRangeException>(() => WindowForms.Shortest(0.1, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => WindowForms.MissMoves(0, 10, 0.1));
    }

    private static void Near(double expected, double actual, double relative = 1e-9) =>
        Assert.True(
            Math.Abs(actual - expected) <= relative * Math.Abs(expected) + 1e-300, $"{actual:R}, not {expected:R}");
}
