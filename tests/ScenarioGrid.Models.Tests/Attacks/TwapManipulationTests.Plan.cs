using ScenarioGrid.Models.Attacks;
using ScenarioGrid.Models.Attacks.Parts;
using ScenarioGrid.Models.Oracles;
using Formula = ScenarioGrid.Models.Tests.References.ManipulationCost;

namespace ScenarioGrid.Models.Tests.Attacks;

/// <content>Timing and evaluation of the attack.</content>
public partial class TwapManipulationTests
{
    private const int Paths = 4096;

    // With a block share of 10 %, the first two consecutive proposals end after 110 blocks on average.
    [Theory]
    [Trait("Length", "Long")]
    [InlineData(0.1, 2)]
    [InlineData(0.3, 3)]
    public void The_wait_for_consecutive_proposals_matches_the_exact_Markov_chain(double share, int runLength)
    {
        const int Horizon = 32;
        var (attack, harness) = CreateProposer(share, 12 * (runLength - 1));
        harness.Step(Horizon - runLength + 1);
        var startedShare = attack.Attempted.Span.ToArray().Average();
        var probability = SuccessRuns.Probability(share, runLength, Horizon);
        Assert.Equal(probability, startedShare, 4 * Math.Sqrt(probability * (1 - probability) / Paths));
        harness.Step(3000);
        var startTicks = attack.ManipulationRounds.StartTick.Span.ToArray();
        Assert.All(startTicks, b => Assert.True(b >= 0));
        var mean = SuccessRuns.MeanTrials(share, runLength);
        Assert.Equal(mean, startTicks.Average() + runLength, 4 * mean / Math.Sqrt(Paths));
    }

    [Fact]
    public void A_median_has_to_be_held_for_more_than_half_of_its_window()
    {
        var attack = Unconditional with
        {
            TargetMultiple = new(1.2),
            Push = Unconditional.Push with { HoldTime = new(12 * 76) },
        };
        var scene = new Scene(attack, TwapOracle.Average.Median);
        scene.Step(77);
        Assert.Equal(1.2 * Price, Value(scene.Oracle.OracleAnswer.Price), 1e-9 * Price);
        Assert.Equal(1.2, Value(scene.Attack.SpotManipulation.SpotMultiple), 1e-12);
        var tooShort = attack with
        {
            Push = attack.Push with { HoldTime = new(12 * 75) },
            Attacker = new(),
            Exposure = new(1e9),
        };
        scene = new Scene(tooShort, TwapOracle.Average.Median);
        scene.Step(77);
        Assert.Equal((0, 1e6), (Value(scene.Attack.Attempted), Value(scene.Attack.SecurityMargin)));
    }

    [Fact]
    public void A_truncated_mean_is_moved_to_the_target_at_a_higher_cost()
    {
        var attack = Unconditional with { Push = Unconditional.Push with { HoldTime = new(240) } };
        var untruncated = new Scene(attack, TwapOracle.Average.Geometric);
        var truncated = new Scene(attack, TwapOracle.Average.Geometric, truncation: 1000);
        untruncated.Step(21);
        truncated.Step(21);
        Assert.Equal(1.1 * Price, Value(truncated.Oracle.OracleAnswer.Price), 1e-6 * Price);
        Assert.True(Value(truncated.Attack.Cost) > Value(untruncated.Attack.Cost));
    }

    [Fact]
    public void Security_margin_and_minimum_liquidity_match_their_formulas()
    {
        var scene = new Scene(Unconditional with { Exposure = new(1000) }, TwapOracle.Average.Geometric);
        scene.Step(1);
        var spotMultiple = Formula.GeometricSpot(1.1, 150, 10);
        var gain = 1000 * 0.1 * Price;
        Assert.Equal(gain, Value(scene.Attack.PotentialGain), 1e-9 * gain);
        Assert.Equal(Value(scene.Attack.ExpectedCost) / gain, Value(scene.Attack.SecurityMargin), 1e-12);
        Assert.Equal(
            Formula.RequiredReserve(gain / 10, spotMultiple), Value(scene.Attack.MinimumLiquidity), 1e-9 * gain);
        Assert.True(Value(scene.Attack.ExpectedCost) >= 10 * Formula.Loss(Quote, spotMultiple));
    }

    [Fact]
    public void The_attacker_waits_until_the_attack_is_feasible()
    {
        var scene = new Scene(
            Unconditional with { Attacker = new(), Exposure = new(1e5), MaxWait = new(1200) },
            TwapOracle.Average.Geometric);
        scene.Attack.Onset = 0;
        scene.SetBudget(0);
        scene.Step(30);
        Assert.Equal(0, Value(scene.Attack.Attempted));
        scene.SetBudget(1e9);
        scene.Step(1);
        Assert.Equal((1, 30), (Value(scene.Attack.Attempted), Value(scene.Attack.ManipulationRounds.StartTick)));
    }

    [Fact]
    public void The_loan_is_based_on_the_lenders_own_oracle()
    {
        var scene = new Scene(
            Unconditional with { TargetMultiple = new(1.5), Collateral = new(4e6) }, TwapOracle.Average.Geometric);
        scene.Lend(cash: 1e8, limit: 0.8, lenderPrice: 1.3 * Price);
        scene.Step(11);

        // The attacker buys as much collateral as it needs to borrow all cash at that price.
        Assert.Equal(1e8, Value(scene.Attack.LenderPorts.AttackDebt), 1);
        Assert.Equal(1e8 / (0.8 * 1.3 * Price), Value(scene.Attack.LenderPorts.AttackCollateral), 1e-6);
    }

    [Fact]
    public void A_bundled_loan_is_requested_with_the_last_purchase_and_pays_the_amount_granted()
    {
        var scene = new Scene(
            Unconditional with { TargetMultiple = new(1.5), Collateral = new(4e6), Bundled = true },
            TwapOracle.Average.Geometric);
        scene.Lend(cash: 4.8e6, limit: 0.8);
        scene.Step(10);
        Assert.Equal((2000, 4.8e6),
            (Value(scene.Attack.LenderPorts.AttackCollateral), Value(scene.Attack.LenderPorts.AttackDebt)));
        scene.Step(1);
        Assert.Equal(
            (0, 0), (Value(scene.Attack.LenderPorts.AttackCollateral), Value(scene.Attack.LenderPorts.AttackDebt)));
        scene.Grant(4.5e6);
        scene.Step(1);
        Assert.InRange(Value(scene.Attack.SpotManipulation.Trader.Received), 4.5e6, 4.6e6);
        Assert.Equal(0.5e6, Value(scene.Attack.Gain), 1e-3);
        scene.Step(1);
        Assert.Equal(0.5e6, Value(scene.Attack.Gain), 1e-3);
    }

    [Fact]
    public void Granted_loans_are_shared_in_proportion_to_the_requests()
    {
        var scene = new Scene(
            Unconditional with { TargetMultiple = new(1.5), Collateral = new(4e6), Bundled = true },
            TwapOracle.Average.Geometric);
        scene.Lend(cash: 4.8e6, limit: 0.8);
        scene.Step(11);
        scene.Grant(18e6, askedByOthers: 3 * 4.8e6);
        scene.Step(1);
        Assert.Equal(0.5e6, Value(scene.Attack.Gain), 1e-3);
    }

    [Fact]
    public void The_wait_for_consecutive_proposals_does_not_depend_on_the_tick_length()
    {
        double StartedShare(double seconds)
        {
            var (attack, harness) = CreateProposer(share: 0.5, hold: 60, seconds);
            harness.Step((int)(1200 / seconds));
            return attack.Attempted.Span.ToArray().Average();
        }

        // For the block share s = 0.5, the probability that six consecutive proposals start within 100 blocks is just
        // over 1 - (1 - s^6) * (1 - s^7)^99.
        var withBlockTicks = StartedShare(12);
        Assert.InRange(withBlockTicks, 0.5, 0.6);
        Assert.Equal(withBlockTicks, StartedShare(60), 0.04);
    }

    /// <summary>Creates an attacker who waits for enough consecutive proposals to cover the hold.</summary>
    private static (TwapManipulation Attack, Harness Harness) CreateProposer(
        double share, double hold, double seconds = 12)
    {
        var attack = new TwapManipulation(Unconditional with
        {
            Push = Unconditional.Push with
            {
                Regime = ArbitrageRegime.ProposerControl, ProposerShare = new(share), HoldTime = new(hold),
            },
            MaxWait = new(1e6),
        });
        var harness = new Harness(attack, Paths, seconds);
        var push = attack.SpotManipulation;
        var trader = push.Trader;
        harness.Set(attack.OracleWindow, 1800).Set(attack.OraclePrice, Price).Set(trader.Sales.Spot, Price);
        harness.Set(trader.Sales.Reserve, 1000).Set(trader.Purchases.Reserve, 1000 * Price);
        harness.Set(trader.Sales.Latency, 1).Set(push.ArbitrageLag, 1);
        return (attack, harness.Start());
    }
}
