using ScenarioGrid.Models.Attacks;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Attacks;

/// <summary>A tenth of the blocks of Bitcoin, 200,000 USD each, against a desk that credits 10M USD.</summary>
public class DoubleSpendTests
{
    private const double Reward = 200_000;

    /// <summary>Odds of 1.7 % and 0.06 % by Rosenfeld; three blocks cost 147,000 USD to rent.</summary>
    [Theory]
    [InlineData(3, 0.01712, 1, Obstacle.None)]
    [InlineData(6, 5.9141216e-4, 0, Obstacle.Cost)]
    [InlineData(80, 0, 0, Obstacle.Reach)]
    public void It_pays_for_few_confirmations_only(int depth, double odds, double engaged, Obstacle obstacle)
    {
        var (attack, _) = Run(new() { Rent = new(1) }, depth, odds);
        Assert.Equal((engaged, (double)(int)obstacle), (Value(attack.Engaged), Value(attack.Obstacle)));
        Assert.Equal(depth * Reward / 9, Value(attack.ExpectedCost), 1e-6);
    }

    [Theory]
    [InlineData(10_000, Obstacle.Means)]
    [InlineData(15e6, Obstacle.None)]
    public void It_takes_a_deposit_of_his_own(double budget, Obstacle obstacle) => Assert.Equal(
        (int)obstacle, Value(Run(new() { Budget = new(budget), Rent = new(1) }, 3, 0.01712).Attack.Obstacle));

    [Fact]
    public void Other_venues_pay_for_what_one_does_not()
    {
        var alone = new DoubleSpend.Parameters { Budget = new(400e6), Rent = new(1) };
        Assert.Equal(0, Value(Run(alone, 6, 5.9141216e-4).Attack.Engaged));
        Assert.Equal(1, Value(Run(alone with { OtherDeposits = new(300e6) }, 6, 5.9141216e-4).Attack.Engaged));
    }

    [Trait("Length", "Long")]
    [Fact]
    public void He_wins_as_often_as_the_odds_say_and_pays_each_time()
    {
        const int Paths = 8192;
        const double Odds = 0.2;
        var (attack, harness) = Run(new(), 1, Odds, Paths);
        harness.Step();
        var shown = attack.Reorg.Span.ToArray();
        Assert.All(shown, depth => Assert.True(depth is 0 or 2));
        Assert.Equal(Odds, shown.Count(d => d > 0) / (double)Paths, 4 * Math.Sqrt(Odds * (1 - Odds) / Paths));
        Assert.All(attack.DoubleSpent.Span.ToArray().Zip(shown), pair => Assert.Equal(pair.Second > 0, pair.First > 0));

        // Who has lost the race has paid for the hash power and nothing else.
        var loser = Array.IndexOf(shown, 0);
        Assert.Equal(-2.2 * Reward / 9, attack.Profit.Span[loser], 2.2 * Reward / 9 + 1e-6);
        Assert.True(attack.Cost.Span[loser] >= 2.2 * Reward / 9);
    }

    /// <summary>Ethereum Classic, August 2020: 3,693 blocks of 3.2 ETC at 7.14 USD, one in 13.1 seconds. As much hash
    /// power as all miners had was for rent at 12,028 USD an hour (crypto51.app); he paid 204,000 USD and spent 5.6M
    /// USD twice.</summary>
    [Fact]
    public void A_rented_majority_pays_about_what_it_paid_at_Ethereum_Classic()
    {
        const double Loot = 5.6e6, Block = 3.2 * 7.14, PerBlock = 12_028 * 13.1 / 3600;
        var attack = new DoubleSpend(new() { Kept = new(1), Rent = new(PerBlock / Block) });
        var harness = Prepare(attack, 3693, 1, 8).Set(attack.RivalShare, 0.51).Set(attack.BlockReward, Block)
            .Set(attack.Prize, Loot).Set(attack.Blocks, 3693).Start().Step(2);
        Assert.Equal((Loot, 3694), (Value(attack.DoubleSpent), Value(attack.Reorg)));
        Assert.Equal(204_000, Value(attack.Cost), 0.25 * 204_000);
        harness.Set(attack.Stolen, Loot).Set(attack.Prize, 0).Step();
        Assert.Equal(1, Value(attack.Success));
        Assert.Equal(Loot - Value(attack.Cost) + 3693 * Block * 0.51 / 0.49, Value(attack.Profit), 1);
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (DoubleSpend Attack, Harness Harness) Run(
        DoubleSpend.Parameters p, double depth, double odds, int paths = 8)
    {
        var attack = new DoubleSpend(p);
        return (attack, Prepare(attack, depth, odds, paths).Start().Step());
    }

    private static Harness Prepare(DoubleSpend attack, double depth, double odds, int paths) =>
        new Harness(attack, paths, 3600).Set(attack.Depth, depth).Set(attack.Odds, odds).Set(attack.Prize, 10e6)
            .Set(attack.RivalShare, 0.1).Set(attack.BlockReward, Reward).Set(attack.Blocks, 6);
}
