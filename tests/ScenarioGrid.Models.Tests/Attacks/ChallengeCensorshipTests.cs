using ScenarioGrid.Models.Attacks;
using ScenarioGrid.Models.Rollups;

namespace ScenarioGrid.Models.Tests.Attacks;

public class ChallengeCensorshipTests
{
    private const int Moves = 10;
    private const int Window = 1000;
    private const double Slot = 12;
    private const double DefenderBudget = 10_000;

    [Theory]
    [InlineData(1.05, 1)]
    [InlineData(0.95, 0)]
    public void Censorship_wins_above_the_defenders_budget_times_blocks_per_move(double budgetMultiple, double wins)
    {
        // The attack succeeds if its budget is at least the defender's budget * blocks in the window / moves.
        var budget = budgetMultiple * DefenderBudget * ChallengeCensorship.BribeRatio(Window, Moves)[0];
        var run = new Scenario(new() { Budget = new(budget), Claim = new(3e8) }, blocksPerTick: 10).Play();
        Assert.Equal(wins, run.Attack.Success.Span[0]);
        Assert.Equal(wins * 3e8, run.Rollup.Withdrawals.Stolen.Span[0]);
        Assert.Equal(wins * 3e8 - run.Attack.Cost.Span[0], run.Attack.Profit.Span[0]);
        var bond = (1 - wins) * 7e6;
        Assert.Equal(bond, run.Rollup.Disputes.Slashed.Span[0]);
        Assert.True(run.Attack.Cost.Span[0] <= budget + bond + 1e-6);
    }

    [Theory]
    [InlineData(65_000, 6.46, 1)]
    [InlineData(64_000, 6.46, 0)]
    [InlineData(65_000, Quantity.None, 0)]
    public void Exhaustion_costs_nothing_and_defeats_inclusion_lists(double budget, double ratio, double wins)
    {
        var p = new ChallengeCensorship.Parameters { Budget = new(budget), Claim = new(3e8), HonestIncluders = new(1) };
        var attack = new Scenario(p, 10, isRational: true, resourceRatio: ratio).Play().Attack;
        Assert.Equal(wins * 3e8, attack.Profit.Span[0]);
        Assert.Equal(wins * (7e6 + 64_600), attack.Capital.Span[0], 1e-6);
    }

    [Fact]
    public void The_price_of_a_block_is_the_larger_of_payment_and_tip()
    {
        var expensive = new Scenario(new() { PaymentPerBlock = new(5000) }, blocksPerTick: 10).Play();
        Assert.Equal(5000, expensive.Attack.Paid.Span[0] / expensive.Attack.BlocksCensored.Span[0], 1e-6);
        var cheap = new Scenario(new() { PaymentPerBlock = new(1) }, blocksPerTick: 10).Play();
        Assert.Equal(DefenderBudget / Moves, cheap.Attack.Paid.Span[0] / cheap.Attack.BlocksCensored.Span[0], 1e-6);
    }

    [Fact]
    public void Payments_stop_when_the_claim_is_decided()
    {
        var run = new Scenario(new() { Budget = new(1e9) }, blocksPerTick: 10).Play();
        Assert.Equal(1, run.Attack.Success.Span[0]);
        Assert.InRange(run.Attack.BlocksCensored.Span[0], Window, Window + 20);
    }

    [Fact]
    public void Honest_inclusion_lists_break_censorship()
    {
        var run = new Scenario(new() { Budget = new(1e9), HonestIncluders = new(0.05) }, blocksPerTick: 10);
        run.Play();
        Assert.Equal(0, run.Attack.Success.Span[0]);
        Assert.True(run.Attack.Profit.Span[0] < -7e6);
    }

    /// <summary>The window is 1000 blocks at 1000 USD each, so a claim below 1M USD is unprofitable.
    /// It is also unprofitable if inclusion lists defeat the censorship or the budget is too small.</summary>
    [Theory]
    [InlineData(3e8, 1e9, 0, 1)]
    [InlineData(9e5, 1e9, 0, 0)]
    [InlineData(3e8, 1e9, 0.05, 0)]
    [InlineData(3e8, 9e5, 0, 0)]
    public void A_rational_attacker_claims_only_if_profitable(double claim, double budget, double honest, double wins)
    {
        var run = new Scenario(
            new() { Claim = new(claim), Budget = new(budget), HonestIncluders = new(honest) }, 10, isRational: true);
        run.Play();
        Assert.Equal(wins, run.Attack.Success.Span[0]);
        Assert.Equal(wins > 0, run.Attack.Cost.Span[0] > 0);
    }

    /// <summary>
    /// Inclusion lists defeat the censorship, but a watcher that is offline half of the time still makes the claim
    /// profitable.
    /// </summary>
    [Theory]
    [InlineData(1, false)]
    [InlineData(0.5, true)]
    public void A_rational_attacker_takes_offline_watchers_into_account(double presence, bool claims)
    {
        var run = new Scenario(
            new() { Claim = new(3e8), Budget = new(1e6), HonestIncluders = new(0.05) }, 10, true, presence);
        run.Play();
        Assert.All(run.Attack.Cost.Span.ToArray(), cost => Assert.Equal(claims, cost > 0));
    }

    [Fact]
    public void An_attacker_who_cannot_profit_from_censorship_claims_without_it()
    {
        var p = new ChallengeCensorship.Parameters { Claim = new(3e8), Budget = new(1e9), PaymentPerBlock = new(1e6) };
        var attack = new Scenario(p, 10, isRational: true, presence: 0.5).Play().Attack;
        Assert.Equal((1, 0, 7e6), (attack.Attempted.Span[0], attack.Paid.Span[0], attack.Capital.Span[0]));
    }

    [Fact]
    public void The_bond_deters_a_claim_that_is_almost_always_refuted()
    {
        var p = new ChallengeCensorship.Parameters { Claim = new(3e8), Budget = new(0) };
        Assert.Equal(0, new Scenario(p, 10, isRational: true, presence: 0.99).Play().Attack.Attempted.Span[0]);
    }

    /// <summary>Censorship costs 1M USD, and the claim is worth 0.9M USD.</summary>
    [Theory]
    [InlineData(0.9e5, 0)]
    [InlineData(1.1e5, 9e5)]
    public void A_griefer_accepts_a_loss_up_to_the_maximum_only_once(double maxLoss, double victimLoss)
    {
        var p = new ChallengeCensorship.Parameters { Claim = new(9e5), Attacker = new() { MaxLoss = new(maxLoss) } };
        var run = new Scenario(p, 10, isRational: true, repeats: true).Play(330);
        Assert.Equal(victimLoss, run.Attack.VictimLoss.Span[0]);
    }

    [Fact]
    public void A_successful_claim_is_repeated_with_the_stolen_money()
    {
        var p = new ChallengeCensorship.Parameters { Claim = new(1e7), Budget = new(1.05e6) };
        var attack = new Scenario(p, 10, isRational: true, repeats: true).Play(330).Attack;
        Assert.Equal(3e7, attack.VictimLoss.Span[0]);
        Assert.InRange(attack.Capital.Span[0], 8e6, 8.05e6);
    }

    [Fact]
    public void Nothing_happens_before_the_onset()
    {
        var run = new Scenario(new(), blocksPerTick: 10);
        run.Attack.Onset = 1e6;
        run.Play(50);
        Assert.Equal((0, 0), (run.Attack.Cost.Span[0], run.Attack.BlocksCensored.Span[0]));
        Assert.Equal(0, run.Rollup.Withdrawals.Stolen.Span[0]);
    }

    private sealed class Scenario
    {
        private readonly Harness _rollup;
        private readonly Harness _attack;

        public Scenario(
            ChallengeCensorship.Parameters p, int blocksPerTick, bool isRational = false, double presence = 1,
            bool repeats = false, double resourceRatio = Quantity.None)
        {
            Rollup = new OptimisticRollup(new()
            {
                Exits = new() { Tvl = new(2e9) },
                Disputes = new()
                {
                    Window = new(Window * Slot),
                    Moves = new(Moves),
                    ClockExtension = new(0),
                    StallTime = new(0),
                    Watchers = new(1),
                    WatcherPresence = new(presence),
                    CommonCause = new(0),
                    DetectionTime = new(0),
                    DisputeErrorProbability = new(0),
                    CensorshipOnset = new(0),
                    FraudRate = new(0),
                    GriefRate = new(0),
                    Bond = new(7e6),
                },
                Airgap = new(0),
            });
            Attack = new ChallengeCensorship(p with
            {
                DefenderBudget = new(DefenderBudget),
                Attacker = p.Attacker with { Rational = isRational },
                Repeat = repeats,
                ResourceRatio = new(resourceRatio),
            });
            _rollup = new Harness(Rollup, paths: 8, blocksPerTick * Slot)
                .Set(Rollup.Disputes.ParentInclusion, 1).Set(Rollup.Disputes.ParentBlocks, blocksPerTick);
            _rollup.Set(Rollup.Sequencer.ChainIsUp, 1).Set(Rollup.Withdrawals.OutflowMultiple, 1).Start();
            _attack = new Harness(Attack, paths: 8, blocksPerTick * Slot)
                .Set(Attack.BlockRate, 1.0 / Slot).Set(Attack.TargetMoves, Moves)
                .Set(Attack.TargetBond, 7e6).Set(Attack.TargetWindow, Window * Slot);
        }

        public OptimisticRollup Rollup { get; }

        public ChallengeCensorship Attack { get; }

        public Scenario Play(int ticks = 120)
        {
            for (var tick = 0; tick < ticks; tick++)
            {
                _rollup.Step();
                Rollup.Disputes.ClaimIsLive.Span.CopyTo(Attack.ClaimIsLive.Span);
                Rollup.Withdrawals.Stolen.Span.CopyTo(Attack.TargetStolen.Span);
                Rollup.Disputes.Slashed.Span.CopyTo(Attack.TargetSlashed.Span);
                Rollup.Withdrawals.Tvl.Span.CopyTo(Attack.TargetValue.Span);
                Rollup.Disputes.FraudProbability.Span.CopyTo(Attack.TargetFraudProbability.Span);
                Rollup.Sequencer.ChainPorts.FinalityDelay.Span.CopyTo(Attack.TargetFinality.Span);
                _attack.Step();
                Attack.Censorship.Span.CopyTo(Rollup.Disputes.Censorship.Span);
                Attack.FraudClaim.Span.CopyTo(Rollup.Disputes.FraudClaim.Span);
            }

            return this;
        }
    }
}
