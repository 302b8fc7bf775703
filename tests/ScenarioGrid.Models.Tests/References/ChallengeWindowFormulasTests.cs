using ScenarioGrid.Models.Tests.Parts.Claims;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>The expected values are the closed forms, evaluated with mpmath at 40 digits.</summary>
public class ChallengeWindowFormulasTests
{
    [Theory]
    [InlineData(0.1, 50, 0.00515377520732)]
    [InlineData(0.001, 7200, 7.43901144837e-4)]
    [InlineData(0.0001, 50400, 0.00647211703051)]
    public void The_miss_probability_of_independent_blocks_matches_the_closed_form(
        double p, int blocks, double expected) =>
        AssertNear(expected, ChallengeWindowFormulas.Miss(p, blocks));

    [Theory]
    [InlineData(0.1, 197)]
    [InlineData(0.01, 2062)]
    [InlineData(0.001, 20713)]
    public void The_shortest_window_has_a_miss_probability_of_one_in_a_billion(double p, int expected)
    {
        Assert.Equal(expected, ChallengeWindowFormulas.Shortest(p, 1e-9));
        Assert.True(ChallengeWindowFormulas.Miss(p, expected) <= 1e-9);
        Assert.True(ChallengeWindowFormulas.Miss(p, expected - 1) > 1e-9);
    }

    [Theory]
    [InlineData(10, 200, 0.1, 0.996471434457)]
    [InlineData(72, 45818, 0.002, 0.985091187607)]
    [InlineData(3, 100, 0.05, 0.881737018815)]
    public void The_success_probability_of_several_moves_is_binomial(
        int moves, long blocks, double p, double succeeds) =>
        AssertNear(succeeds, 1 - ChallengeWindowFormulas.MissMoves(moves, blocks, p));

    [Fact]
    public void One_move_has_the_miss_probability_of_one_transaction() =>
        Gen.Select(Gen.Double[0.001, 0.9], Gen.Int[1, 500]).Sample((p, blocks) =>
            AssertNear(ChallengeWindowFormulas.Miss(p, blocks), ChallengeWindowFormulas.MissMoves(1, blocks, p)));

    [Theory]
    [InlineData(true, 10, 0.573933447899)]
    [InlineData(true, 50, 0.0495887941564)]
    [InlineData(false, 10, 0.00136226339458)]
    public void The_miss_probability_under_censorship_matches_the_Markov_chain(
        bool startsCensored, int blocks, double expected) =>
        AssertNear(expected,
            ChallengeWindowFormulas.Miss(new CensorshipRegimes(0.9, 0.01, 0.02, 0.05), blocks, startsCensored));

    [Theory]
    [InlineData(10, 5.39357046112)]
    [InlineData(50, 864.237274019)]
    public void The_cost_of_block_stuffing_grows_with_the_base_fee(int blocks, double expectedEth) =>
        AssertNear(expectedEth, ChallengeWindowFormulas.StuffingCost(gasLimit: 30e6, baseFeeGwei: 10, blocks));

    [Fact]
    public void The_cheapest_window_balances_fraud_loss_and_delay_cost()
    {
        // Inclusion has a probability of 0.001 per 12 s block. There are 0.05 fraudulent claims a year, the annual cost
        // of capital is 5 %, and the value is 1.
        var hazard = -LaneMath.Log1p(-0.001);
        var cost = DisputesProbabilityTests.DelayCost(1, 0.05, 12);
        var window = ChallengeWindowFormulas.Cheapest(0.05, hazard, cost);
        AssertNear(7870.54069223, window);
        AssertNear(1.68760285557e-4, ChallengeWindowFormulas.Cost(0.05, hazard, cost, window));
        var best = Enumerable.Range(1, 50_400).MinBy(w => ChallengeWindowFormulas.Cost(0.05, hazard, cost, w));
        Assert.Equal(7871, best);
    }

    [Fact]
    public void The_cheapest_window_is_zero_if_delay_costs_more_than_fraud() =>
        Assert.Equal(0, ChallengeWindowFormulas.Cheapest(1, 0.1, 1));

    [Fact]
    public void The_fast_exit_fee_covers_interest_fraud_risk_and_margin()
    {
        AssertNear(
            9.58904109589e-4,
            ChallengeWindowFormulas.FastExitFee(ratePerYear: 0.05, seconds: 7 * 86_400, fraud: 0, margin: 0));
        AssertNear(
            9.58904109589e-4 + 0.003,
            ChallengeWindowFormulas.FastExitFee(ratePerYear: 0.05, seconds: 7 * 86_400, fraud: 0.002, margin: 0.001));
    }

    [Fact]
    public void Values_outside_their_range_are_rejected()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => ChallengeWindowFormulas.Shortest(0, 0.1));
        Assert.Throws<ArgumentOutOfRangeException>(() => ChallengeWindowFormulas.Shortest(0.1, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => ChallengeWindowFormulas.MissMoves(0, 10, 0.1));
    }

    private static void AssertNear(double expected, double actual, double relative = 1e-9) =>
        Assert.True(
            Math.Abs(actual - expected) <= relative * Math.Abs(expected) + 1e-300,
            $"expected {expected:R}, actual {actual:R}");
}
