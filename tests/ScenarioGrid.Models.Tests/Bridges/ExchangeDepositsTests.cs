using ScenarioGrid.Models.Bridges;

namespace ScenarioGrid.Models.Tests.Bridges;

public class ExchangeDepositsTests
{
    private const double Hour = 3600;

    /// <summary>The formula is from Rosenfeld, arXiv:1402.2009. The values were evaluated independently.</summary>
    [Theory]
    [InlineData(0.1, 1, 0.2)]
    [InlineData(0.1, 2, 0.056)]
    [InlineData(0.1, 3, 0.01712)]
    [InlineData(0.1, 6, 5.9141216e-4)]
    [InlineData(0.3, 6, 0.15644958192)]
    [InlineData(0.49, 6, 0.94589545143)]
    [InlineData(0.3, 80, 1.33779452306e-7)]
    public void The_success_probability_matches_Rosenfelds_formula(
        double attackerShare, int confirmations, double expected)
    {
        var (exchange, _) = Run(new() { Confirmations = new(confirmations) }, attackerShare);
        Assert.Equal(expected, Value(exchange.DoubleSpendProbability), 1e-10 * expected);
    }

    /// <summary>
    /// With 1.5 times the honest hash power, overtaking six blocks takes 7.839 block times on average.
    /// </summary>
    [Fact]
    public void The_secured_value_equals_the_cost_of_a_majority_attack()
    {
        var (exchange, _) = Run(new() { Confirmations = new(6) }, attackerShare: 0.1);
        Assert.Equal(1.5 * 7.8392589271 * 200_000, Value(exchange.SecuredValue), 1e-3);
    }

    [Fact]
    public void Fewer_confirmations_raise_the_expected_loss_even_without_a_simulated_theft()
    {
        var six = Run(new() { Confirmations = new(6) }, attackerShare: 0.1).Exchange;
        var nine = Run(new() { Confirmations = new(9) }, attackerShare: 0.1).Exchange;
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
        var (exchange, harness) = Run(new()
        {
            Confirmations = new(3), DepositLimit = new(1e6), PauseTime = new(0),
        }, 0.1);
        harness.Set(exchange.BlockReward, 0).Step();
        Assert.Equal(365 * 0.01712 * 1e6 / 8760, Value(exchange.ExpectedLoss), 1e-6);
    }

    [Theory]
    [InlineData(365, 1, 24)]
    [InlineData(365, 1, 1)]
    [InlineData(365, 7, 168)]
    [InlineData(365, 8, 5)]
    [InlineData(365, 10, 240)]
    [InlineData(365, 30, 30)]
    [InlineData(365, 112, 3)]
    [InlineData(365, 113, 113)]
    [InlineData(365, 365, 1)]
    [InlineData(52, 14, 1000)]
    [InlineData(52, 365, 365)]
    [InlineData(0.01, 30, 30)]
    [InlineData(1e4, 6.9, 50)]
    [InlineData(1e4, 7.5, 50)]
    [InlineData(1e4, 118.9, 50)]
    public void The_expected_loss_is_at_most_7_percent_above_that_of_the_exact_renewal_process(
        double theftsPerYear, double days, int ticks)
    {
        var horizon = days * 24 * Hour;
        var (exchange, harness) = StartCertainThefts(theftsPerYear, horizon / ticks, ticks);
        var exact = CountThefts(theftsPerYear / Tick.SecondsPerYear, horizon, pause: 168 * Hour) * 10e6;
        Assert.InRange(SumExpectedLoss(exchange, harness, ticks), exact * (1 - 1e-9), exact * 1.07);
    }

    [Fact]
    public void Deposits_that_become_reversible_late_are_still_open_to_the_first_theft()
    {
        var (exchange, harness) = StartCertainThefts(theftsPerYear: 365, Hour, ticks: 96);
        Assert.Equal(0, SumExpectedLoss(exchange, harness.Set(exchange.UnfinalisedBlocks, 0), ticks: 72));
        harness.Set(exchange.UnfinalisedBlocks, 1e12);
        Assert.Equal((1 - Math.Exp(-1)) * 10e6, SumExpectedLoss(exchange, harness, ticks: 24), 1.0);
    }

    [Fact]
    public void Final_blocks_are_safe_from_attackers_and_accidents()
    {
        var (exchange, harness) = Run(new() { Confirmations = new(80) }, attackerShare: 0.4);
        harness.Set(exchange.Accidents, 10).Set(exchange.UnfinalisedBlocks, 81).Step();
        Assert.True(Value(exchange.ExpectedLoss) > 0);
        harness.Set(exchange.UnfinalisedBlocks, 80).Step();
        Assert.Equal((0, 0), (Value(exchange.ExpectedLoss), Value(exchange.DoubleSpendProbability)));
    }

    [Theory]
    [InlineData(5, 0)]
    [InlineData(6, 2e6)]
    public void A_double_spend_succeeds_only_if_the_reorg_reaches_the_confirmation_depth(double depth, double stolen)
    {
        var (exchange, harness) = Run(new() { PauseTime = new(24 * Hour) }, attackerShare: 0.1);
        harness.Set(exchange.ReorgDepth, depth).Set(exchange.DoubleSpent, 2e6).Step();
        Assert.Equal((stolen, stolen > 0 ? 1 : 0), (Value(exchange.Stolen), Value(exchange.IsExploited)));
        harness.Set(exchange.DoubleSpent, 0).Set(exchange.ReorgDepth, 0).Step();
        Assert.Equal(stolen > 0 ? 0 : 10e6, Value(exchange.Prize));
        harness.Step(30);
        Assert.Equal((10e6, stolen), (Value(exchange.Prize), Value(exchange.Stolen)));
    }

    [Fact]
    public void A_theft_is_capped_at_the_deposit_limit()
    {
        var (exchange, harness) = Run(new(), attackerShare: 0.1);
        harness.Set(exchange.ReorgDepth, 9).Set(exchange.DoubleSpent, 1e9).Step();
        Assert.Equal(10e6, Value(exchange.Stolen));
    }

    /// <summary>
    /// Six blocks of ten minutes take an hour. With a mean detection time of an hour, 1/e of the forks are detected too
    /// late.
    /// </summary>
    [Fact]
    public void An_accidental_reorg_causes_a_loss_if_it_is_not_detected_in_time()
    {
        const int Paths = 8192;
        var (exchange, harness) = Run(new() { DetectionTime = new(Hour) }, attackerShare: 0, Paths);
        harness.Set(exchange.ReorgDepth, 24).Step();
        var lost = exchange.ReorgLoss.Span.ToArray();
        Assert.All(lost, x => Assert.True(x is 0 or 1e6));
        Assert.Equal(Math.Exp(-1) * 1e6, lost.Average(), 4 * 1e6 * 0.49 / Math.Sqrt(Paths));
    }

    [Fact]
    public void Deposits_above_the_limit_wait_for_days()
    {
        // 20M USD arrive and 10M are credited per day, plus an initial 10M. After ten days, 90M are waiting.
        var (exchange, harness) = Run(new()
        {
            DepositLimit = new(10e6), Inflow = new(20e6 / 86_400), DepositSize = new(1),
        }, 0);
        harness.Step(239);
        Assert.Equal(90e6, Value(exchange.Queue), 5e5);

        // The delay is nine days in the queue, 500 s until inclusion and five more blocks.
        Assert.Equal(9 * 24 * Hour + 500 + 5 * 600, Value(exchange.Delay), 0.01 * 9 * 24 * Hour);
    }

    private static double Value(Lane lane) => lane.Span[0];

    /// <summary>Returns the sum over k of the probability of at least k thefts outside k - 1 pauses.</summary>
    private static double CountThefts(double rate, double horizon, double pause)
    {
        var total = 0.0;
        for (var k = 1; (k - 1) * pause < horizon; k++)
        {
            var mean = rate * (horizon - (k - 1) * pause);
            var term = Math.Exp(-mean);
            total += 1;
            for (var fewer = 0; fewer < k; fewer++)
            {
                total -= term;
                term *= mean / (fewer + 1);
            }
        }

        return total;
    }

    private static (ExchangeDeposits Exchange, Harness Harness) StartCertainThefts(
        double theftsPerYear, double seconds, int ticks)
    {
        var exchange = new ExchangeDeposits(new() { DoubleSpends = new(theftsPerYear) });
        var harness = new Harness(exchange, seconds: seconds, count: ticks).Set(exchange.BlockInterval, 600)
            .Set(exchange.UnfinalisedBlocks, 1e12).Set(exchange.CertainReorgDepth, 100)
            .Set(exchange.AttackerBlockShare, 0.6).Set(exchange.AccidentBlocks, 24);
        return (exchange, harness.Start());
    }

    private static double SumExpectedLoss(ExchangeDeposits exchange, Harness harness, int ticks)
    {
        var total = 0.0;
        for (var tick = 0; tick < ticks; tick++)
        {
            harness.Step();
            total += Value(exchange.ExpectedLoss);
        }

        return total;
    }

    private static (ExchangeDeposits Exchange, Harness Harness) Run(
        ExchangeDeposits.Parameters p, double attackerShare, int paths = 8)
    {
        var exchange = new ExchangeDeposits(p);
        var harness = new Harness(exchange, paths, Hour).Set(exchange.BlockInterval, 600).Set(exchange.ChainDelay, 500)
            .Set(exchange.UnfinalisedBlocks, 1e12)
            .Set(exchange.AttackerBlockShare, attackerShare).Set(exchange.BlockReward, 200_000)
            .Set(exchange.AccidentBlocks, 24);
        return (exchange, harness.Start().Step());
    }
}
