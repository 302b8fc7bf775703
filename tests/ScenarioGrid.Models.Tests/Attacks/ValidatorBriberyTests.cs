using ScenarioGrid.Models.Attacks;

namespace ScenarioGrid.Models.Tests.Attacks;

/// <summary>A third of the stake would lose 2bn USD, so the bribe with its margin is 2.2bn USD.</summary>
public class ValidatorBriberyTests
{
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

    private static double Value(Lane lane) => lane.Span[0];

    private static (ValidatorBribery Attack, Harness Harness) Run(ValidatorBribery.Parameters p, double value)
    {
        var attack = new ValidatorBribery(p);
        return (attack, new Harness(attack).Set(attack.TargetCost, 2e9).Set(attack.Prize, value).Start().Step());
    }
}
