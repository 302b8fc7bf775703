using ScenarioGrid.Models.Attacks;

namespace ScenarioGrid.Models.Tests.Attacks;

/// <summary>
/// The attacker produces a tenth of Bitcoin's blocks, worth 200,000 USD each, and targets an exchange with a limit of
/// 10M USD.
/// </summary>
public class DoubleSpendTests
{
    private const double Reward = 200_000;

    /// <summary>
    /// The success probabilities of 1.7 % and 0.06 % are from Rosenfeld (arXiv:1402.2009). For each honest block, the
    /// attacker must mine 0.1 / 0.9 = 1/9 of a block, and pays its reward as rent.
    /// </summary>
    [Theory]
    [InlineData(3, 0.01712, 1, AttackBlocker.None)]
    [InlineData(6, 5.9141216e-4, 0, AttackBlocker.Cost)]
    [InlineData(80, 0, 0, AttackBlocker.Unreachable)]
    public void The_attack_is_profitable_only_with_few_confirmations(
        int depth, double probability, double attempted, AttackBlocker blocker)
    {
        var (attack, _) = Run(new() { Rent = new(1) }, depth, probability);
        Assert.Equal((attempted, (double)(int)blocker), (Value(attack.Attempted), Value(attack.BlockedBy)));
        Assert.Equal(depth * Reward / 9, Value(attack.ExpectedCost), 1e-6);
    }

    [Theory]
    [InlineData(10_000, AttackBlocker.InsufficientBudget)]
    [InlineData(15e6, AttackBlocker.None)]
    public void The_attacker_needs_capital_for_the_deposit(double budget, AttackBlocker blocker) => Assert.Equal(
        (int)blocker, Value(Run(new() { Budget = new(budget), Rent = new(1) }, 3, 0.01712).Attack.BlockedBy));

    [Fact]
    public void Deposits_at_other_venues_can_make_the_attack_profitable()
    {
        var alone = new DoubleSpend.Parameters { Budget = new(400e6), Rent = new(1) };
        Assert.Equal(0, Value(Run(alone, depth: 6, probability: 5.9141216e-4).Attack.Attempted));
        Assert.Equal(1, Value(Run(alone with { OtherDeposits = new(300e6) }, 6, 5.9141216e-4).Attack.Attempted));
    }

    [Trait("Length", "Long")]
    [Fact]
    public void Races_are_won_with_the_given_probability_and_every_attempt_is_paid_for()
    {
        const int Paths = 8192;
        const double Probability = 0.2;
        var (attack, harness) = Run(new(), depth: 1, Probability, Paths);
        harness.Set(attack.Blocks, 1).Step();
        var reorgDepths = attack.Reorg.Span.ToArray();
        Assert.All(reorgDepths, depth => Assert.True(depth is 0 or 2));
        var standardError = Math.Sqrt(Probability * (1 - Probability) / Paths);
        Assert.Equal(Probability, reorgDepths.Count(d => d > 0) / (double)Paths, 4 * standardError);
        Assert.All(attack.DoubleSpent.Span.ToArray().Zip(reorgDepths),
            pair => Assert.Equal(pair.Second > 0, pair.First > 0));

        // An attacker who loses the race has paid only for the hash power, at the default rent of 2.2.
        var loser = Array.IndexOf(reorgDepths, 0);
        Assert.Equal(-2.2 * Reward / 9, attack.Profit.Span[loser], 2.2 * Reward / 9 + 1e-6);
        Assert.True(attack.Cost.Span[loser] >= 2.2 * Reward / 9);
    }

    /// <summary>
    /// Ethereum Classic, August 2020: 3,693 blocks of 3.2 ETC at 7.14 USD, one every 13.1 seconds. Hash power equal to
    /// the whole network could be rented for 12,028 USD an hour (crypto51.app). The attacker paid 204,000 USD and
    /// double spent 5.6M USD.
    /// </summary>
    [Fact]
    public void The_cost_of_a_rented_majority_matches_the_Ethereum_Classic_attack()
    {
        const double Proceeds = 5.6e6;
        const double BlockReward = 3.2 * 7.14;
        const double RentPerBlock = 12_028 * 13.1 / 3600;
        var attack = new DoubleSpend(new() { RetainedShare = new(1), Rent = new(RentPerBlock / BlockReward) });
        var harness = Prepare(attack, depth: 3693, probability: 1, paths: 8)
            .Set(attack.AttackerBlockShare, 0.51)
            .Set(attack.BlockReward, BlockReward)
            .Set(attack.Prize, Proceeds)
            .Set(attack.Blocks, 3693)
            .Start()
            .Step(2);
        Assert.Equal((Proceeds, 3694), (Value(attack.DoubleSpent), Value(attack.Reorg)));
        Assert.Equal(204_000, Value(attack.Cost), 0.25 * 204_000);
        harness.Set(attack.Stolen, Proceeds).Set(attack.Prize, 0).Step();
        Assert.Equal(1, Value(attack.Success));
        var minedRewards = 3694 * BlockReward;
        Assert.Equal(Proceeds - Value(attack.Cost) + minedRewards, Value(attack.Profit), 1);
    }

    [Theory]
    [InlineData(0.5)]
    [InlineData(12)]
    public void The_number_of_races_follows_the_blocks_and_not_the_ticks(double blocksPerTick)
    {
        var (attack, harness) = Run(new() { Budget = new(1e12), OtherDeposits = new(1e11) }, 3, 1e-4);
        var attempts = 0.0;
        for (var blocks = 0.0; blocks < 24; blocks += blocksPerTick)
        {
            harness.Set(attack.Blocks, blocksPerTick).Step();
            attempts += Value(attack.Attempts);
        }

        Assert.Equal(8, attempts);
    }

    /// <summary>Each attempt costs 66,667 USD and almost never succeeds.</summary>
    [Theory]
    [InlineData(0, true, 0)]
    [InlineData(0, false, 1)]
    [InlineData(210_000, true, 3)]
    public void Unprofitable_attempts_stop_when_their_expected_losses_reach_the_maximum(
        double maxLoss, bool isRational, double attempts)
    {
        var attacker = new AttackerParameters { MaxLoss = new(maxLoss), Rational = isRational };
        var (attack, harness) = Run(new() { Rent = new(1), Attacker = attacker }, depth: 3, probability: 1e-9);
        harness.Step(10);
        var cost = attempts * Reward / 3;
        Assert.Equal(cost, Value(attack.Cost), 1e-6);
        Assert.Equal(attempts > 0 ? cost + 10e6 : 0, Value(attack.Capital), 1e-6);
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (DoubleSpend Attack, Harness Harness) Run(
        DoubleSpend.Parameters p, double depth, double probability, int paths = 8)
    {
        var attack = new DoubleSpend(p);
        return (attack, Prepare(attack, depth, probability, paths).Start().Step());
    }

    private static Harness Prepare(DoubleSpend attack, double depth, double probability, int paths) =>
        new Harness(attack, paths, seconds: 3600)
            .Set(attack.Depth, depth)
            .Set(attack.SuccessProbability, probability)
            .Set(attack.Prize, 10e6)
            .Set(attack.AttackerBlockShare, 0.1)
            .Set(attack.BlockReward, Reward)
            .Set(attack.Blocks, 6);
}
