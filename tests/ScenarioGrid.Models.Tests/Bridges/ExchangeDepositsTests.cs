using ScenarioGrid.Models.Bridges;

namespace ScenarioGrid.Models.Tests.Bridges;

public class ExchangeDepositsTests
{
    private const double Hour = 3600;

    /// <summary>BC-3: Rosenfeld, arXiv:1402.2009; values by independent evaluation.</summary>
    [Theory]
    [InlineData(0.1, 1, 0.2)]
    [InlineData(0.1, 2, 0.056)]
    [InlineData(0.1, 3, 0.01712)]
    [InlineData(0.1, 6, 5.9141216e-4)]
    [InlineData(0.3, 6, 0.15644958192)]
    [InlineData(0.49, 6, 0.94589545143)]
    [InlineData(0.3, 80, 1.33779452306e-7)]
    public void The_success_probability_matches_Rosenfeld_BC_3(double share, int confirmations, double expected)
    {
        var (desk, _) = Run(new() { Confirmations = new(confirmations) }, share);
        Assert.Equal(expected, Value(desk.DoubleSpendProbability), 1e-10 * expected);
    }

    /// <summary>
    /// BC-8: with 1.5 times the honest hash power, overtaking six blocks takes 7.839 block times on average.
    /// </summary>
    [Fact]
    public void The_secured_value_equals_the_cost_of_a_majority_attack_BC_8()
    {
        var (desk, _) = Run(new() { Confirmations = new(6) }, 0.1);
        Assert.Equal(1.5 * 7.8392589271 * 200_000, Value(desk.SecuredValue), 1e-3);
    }

    [Fact]
    public void Fewer_confirmations_raise_the_expected_loss_even_without_a_simulated_theft()
    {
        var six = Run(new() { Confirmations = new(6) }, 0.1).Desk;
        var nine = Run(new() { Confirmations = new(9) }, 0.1).Desk;
        Assert.Equal((0, 0), (Value(six.Stolen), Value(nine.Stolen)));
        Assert.True(Value(six.ExpectedLoss) > 10 * Value(nine.ExpectedLoss));
        Assert.True(Value(nine.ExpectedLoss) > 0);
    }

    /// <summary>
    /// With free hash power every attempt is made, so the loss is rate times success probability times limit.
    /// </summary>
    [Fact]
    public void The_expected_loss_is_the_attempt_rate_times_the_probability_times_the_limit()
    {
        var (desk, harness) = Run(new()
        {
            Confirmations = new(3), DepositLimit = new(1e6), PauseTime = new(0),
        }, 0.1);
        harness.Set(desk.BlockReward, 0).Step();
        Assert.Equal(365 * 0.01712 * 1e6 / 8760, Value(desk.ExpectedLoss), 1e-6);
    }

    /// <summary>Deposits are paused for a week after each theft, so the limit is lost at most once a week.</summary>
    [Fact]
    public void The_pause_after_a_theft_caps_the_expected_loss()
    {
        var p = new ExchangeDeposits.Parameters { Confirmations = new(3), DepositLimit = new(1e6),
            DoubleSpends = new(1e6) };
        var (desk, harness) = Run(p, 0.1);
        harness.Set(desk.BlockReward, 0).Step();
        Assert.InRange(Value(desk.ExpectedLoss), 0.99e6 / 168, 1e6 / 168);
    }

    [Fact]
    public void Final_blocks_are_safe_from_attackers_and_accidents()
    {
        var (desk, harness) = Run(new() { Confirmations = new(80) }, 0.4);
        harness.Set(desk.Accidents, 10).Set(desk.UnfinalisedBlocks, 81).Step();
        Assert.True(Value(desk.ExpectedLoss) > 0);
        harness.Set(desk.UnfinalisedBlocks, 80).Step();
        Assert.Equal((0, 0), (Value(desk.ExpectedLoss), Value(desk.DoubleSpendProbability)));
    }

    [Theory]
    [InlineData(5, 0)]
    [InlineData(6, 2e6)]
    public void A_double_spend_succeeds_only_if_the_reorg_reaches_the_confirmation_depth(double depth, double stolen)
    {
        var (desk, harness) = Run(new() { PauseTime = new(24 * Hour) }, 0.1);
        harness.Set(desk.ReorgDepth, depth).Set(desk.DoubleSpent, 2e6).Step();
        Assert.Equal((stolen, stolen > 0 ? 1 : 0), (Value(desk.Stolen), Value(desk.IsExploited)));
        harness.Set(desk.DoubleSpent, 0).Set(desk.ReorgDepth, 0).Step();
        Assert.Equal(stolen > 0 ? 0 : 10e6, Value(desk.Prize));
        harness.Step(30);
        Assert.Equal((10e6, stolen), (Value(desk.Prize), Value(desk.Stolen)));
    }

    [Fact]
    public void A_theft_is_capped_at_the_deposit_limit()
    {
        var (desk, harness) = Run(new(), 0.1);
        harness.Set(desk.ReorgDepth, 9).Set(desk.DoubleSpent, 1e9).Step();
        Assert.Equal(10e6, Value(desk.Stolen));
    }

    /// <summary>
    /// Six blocks of ten minutes take an hour. With a mean detection time of an hour, 1/e of the forks are detected too
    /// late.
    /// </summary>
    [Fact]
    public void An_accidental_reorg_causes_a_loss_if_it_is_not_detected_in_time()
    {
        const int Paths = 8192;
        var (desk, harness) = Run(new() { DetectionTime = new(Hour) }, 0, Paths);
        harness.Set(desk.ReorgDepth, 24).Step();
        var lost = desk.ReorgLoss.Span.ToArray();
        Assert.All(lost, x => Assert.True(x is 0 or 1e6));
        Assert.Equal(Math.Exp(-1) * 1e6, lost.Average(), 4 * 1e6 * 0.49 / Math.Sqrt(Paths));
    }

    [Fact]
    public void Deposits_above_the_limit_wait_for_days()
    {
        // 20M USD arrive and 10M are credited per day, plus an initial 10M. After ten days, 90M are waiting.
        var (desk, harness) = Run(new()
        {
            DepositLimit = new(10e6), Inflow = new(20e6 / 86_400), DepositSize = new(1),
        }, 0);
        harness.Step(239);
        Assert.Equal(90e6, Value(desk.Queue), 5e5);
        Assert.Equal(9 * 24 * Hour + 500 + 5 * 600, Value(desk.Delay), 0.01 * 9 * 24 * Hour);
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (ExchangeDeposits Desk, Harness Harness) Run(
        ExchangeDeposits.Parameters p, double share, int paths = 8)
    {
        var desk = new ExchangeDeposits(p);
        var harness = new Harness(desk, paths, Hour).Set(desk.BlockInterval, 600).Set(desk.ChainDelay, 500)
            .Set(desk.UnfinalisedBlocks, 1e12).Set(desk.AttackerBlockShare, share).Set(desk.BlockReward, 200_000)
            .Set(desk.AccidentBlocks, 24);
        return (desk, harness.Start().Step());
    }
}
