using ScenarioGrid.Models.Attacks;

namespace ScenarioGrid.Models.Tests.Attacks;

/// <summary>
/// A third of the stake is 1M tokens at 4,000 USD and would lose 2bn USD, so the bribe with its margin is 2.2bn USD.
/// </summary>
public class ValidatorBriberyTests
{
    private const double Day = 86_400;

    [Theory]
    [InlineData(4.3e9, 10e9, AttackBlocker.Cost)]
    [InlineData(4.5e9, 10e9, AttackBlocker.None)]
    [InlineData(4.5e9, 2.1e9, AttackBlocker.InsufficientBudget)]
    public void The_attack_starts_if_the_retained_value_and_the_budget_exceed_the_bribe(
        double value, double budget, AttackBlocker blocker)
    {
        var (attack, harness) = Run(new() { Budget = new(budget) }, value);
        var bribes = blocker == AttackBlocker.None ? 1 : 0;
        Assert.Equal(((double)(int)blocker, bribes, bribes),
            (Value(attack.BlockedBy), Value(attack.Attempted), Value(attack.Bribed)));
        harness.Set(attack.Stolen, bribes * value).Step();
        Assert.Equal((bribes, 0), (Value(attack.Success), Value(attack.Bribed)));
        Assert.Equal(bribes * (0.5 * value - 2.2e9), Value(attack.Profit), 1);
    }

    [Theory]
    [InlineData(0.04e9, 0)]
    [InlineData(0.06e9, 1)]
    public void A_griefer_accepts_an_expected_loss_up_to_the_maximum(double maxLoss, double attempted)
    {
        var (attack, _) = Run(new() { Attacker = new() { MaxLoss = new(maxLoss) } }, value: 4.3e9);
        Assert.Equal(attempted, Value(attack.Attempted));
    }

    /// <summary>
    /// A bribe costs 2,000 (1 + margin) USD per token. An own token loses 2,000 USD to slashing, and then 200 USD.
    /// </summary>
    [Theory]
    [InlineData(0.5, 10e9, 0.4e6 * 3000 + 0.6e6 * 2200)]
    [InlineData(0, 10e9, 1e6 * 2000)]
    [InlineData(0, 1.5e9, 0.75e6 * 2000 + 0.25e6 * 2200)]
    public void Own_stake_is_used_where_it_is_cheaper_or_the_budget_needs_it(double margin, double budget, double cost)
    {
        var (attack, _) = Run(new() { OwnStake = new(0.6e6), Margin = new(margin), Budget = new(budget) }, 1e11);
        Assert.Equal(1, Value(attack.Bribed));
        Assert.Equal(cost, Value(attack.ExpectedCost), tolerance: 1);
    }

    /// <summary>
    /// A third of the new total is 1.5M tokens, which take 7.5 days to buy. Each keeps 45 % of its value of 4,000 USD.
    /// </summary>
    [Fact]
    public void Bought_stake_attacks_when_it_is_a_third_of_the_new_total_and_is_then_slashed()
    {
        var (attack, harness) = Run(new() { Source = StakeSource.Bought }, value: 1e10);
        Assert.Equal(6e9, Value(attack.Capital), 1);
        Assert.Equal(0.55 * 6e9, Value(attack.ExpectedCost), 1);
        Assert.Equal(7.5 * Day, attack.GetResponseTime(12), 1e-6);

        harness.Step(7);
        Assert.Equal(0, Value(attack.HasStruck));
        harness.Step();
        Assert.Equal(1, Value(attack.Bribed));
        harness.Set(attack.Stolen, 1e10).Step();
        Assert.Equal(1e10, Value(attack.VictimLoss));
        Assert.Equal(5e9 - 0.55 * 6e9 * 1.001, Value(attack.Profit), 1);
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (ValidatorBribery Attack, Harness Harness) Run(ValidatorBribery.Parameters p, double value)
    {
        var attack = new ValidatorBribery(p);
        var harness = new Harness(attack, seconds: Day).Set(attack.TargetCost, 2e9).Set(attack.Prize, value)
            .Set(attack.TargetStaked, 3e6).Set(attack.TokenPurchase.MarketPrice, 4000);
        return (attack, harness.Start().Step());
    }
}
