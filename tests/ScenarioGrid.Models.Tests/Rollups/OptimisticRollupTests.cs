using ScenarioGrid.Models.Rollups;
using static ScenarioGrid.Testing.StandardErrors;

namespace ScenarioGrid.Models.Tests.Rollups;

public class OptimisticRollupTests
{
    private const double Slot = 12;

    /// <summary>One perfect watcher and one move, so that only inclusion decides a dispute.</summary>
    private static OptimisticRollup.Parameters Bare { get; } = new()
    {
        Airgap = new(0),
        Exits = new() { Tvl = new(2e9) },
        Disputes = new()
        {
            Moves = new(1),
            ClockExtension = new(0),
            StallTime = new(0),
            Watchers = new(1),
            WatcherPresence = new(1),
            CommonCause = new(0),
            DetectionTime = new(0),
            DisputeErrorProbability = new(0),
            CensorshipOnset = new(0),
            FraudRate = new(0),
            GriefRate = new(0),
        },
    };

    [Theory]
    [InlineData(604_800, 60)]
    [InlineData(604_800, 3600)]
    [InlineData(36_000, 600)]
    [InlineData(1800, 600)]
    public void Steady_exits_wait_for_finality_and_the_window(double hold, double seconds)
    {
        var p = Bare with { Disputes = Bare.Disputes with { Window = new(hold) }, PostInterval = new(1) };
        var run = new Run(p, seconds, inclusion: 1, paths: 8).Advance(2 * hold);
        Assert.Equal(hold + 960, run.Rollup.Withdrawals.ExitQueue.Mean() / run.FlowPerSecond, 0.01 * hold + seconds);
    }

    [Fact]
    public void A_wait_shorter_than_a_tick_is_not_rounded_up()
    {
        var p = Bare with { Disputes = Bare.Disputes with { Window = new(60) }, PostInterval = new(1) };
        var run = new Run(p, seconds: 600, inclusion: 1, paths: 8).Advance(36_000);
        Assert.Equal(60.5 + 960, run.Rollup.Withdrawals.ExitQueue.Mean() / run.FlowPerSecond, 0.1);
    }

    [Fact]
    public void Withdrawals_are_paid_at_most_one_cohort_before_the_window_ends()
    {
        var p = Bare with
        {
            Disputes = Bare.Disputes with { Window = new(64_000) },
            Exits = Bare.Exits with { EntryRate = new(0) },
        };
        var run = new Run(p, seconds: 600, inclusion: 1, paths: 8);
        run.Harness.Set(run.Rollup.Withdrawals.OutflowMultiple, 0);
        run.Advance(6000);
        run.Harness.Set(run.Rollup.Withdrawals.OutflowMultiple, 50);
        run.Advance(600);
        run.Harness.Set(run.Rollup.Withdrawals.OutflowMultiple, 0);
        var requested = run.Rollup.Withdrawals.Pending.Span[0];
        run.Advance(64_000 - 2000 - 1200);
        Assert.Equal(requested, run.Rollup.Withdrawals.Pending.Span[0]);
        run.Advance(64_000);
        Assert.Equal(0, run.Rollup.Withdrawals.Pending.Span[0], 1e-6 * requested);
    }

    [Fact]
    public void Value_is_conserved_under_random_halts_claims_and_upgrades() =>
        Gen.Select(Gen.Double[60, 700_000], Gen.Double[12, 7200], Gen.Double[0, 5000], Gen.Double[0, 1],
            Gen.Int[0, 1000])
            .Sample((window, seconds, rate, share, seed) =>
            {
                var p = new OptimisticRollup.Parameters
                {
                    Disputes = new()
                    {
                        Window = new(window), FraudRate = new(rate), GriefRate = new(rate), ClaimShare = new(share),
                        Rationality = new(1), Watchers = new(1), WatcherPresence = new(0.5), GriefBudget = new(1e9),
                    },
                    Exits = Bare.Exits with { ExitRate = new(rate) },
                };
                var run = new Run(p, seconds, inclusion: 0.3, paths: 8, seed: (ulong)seed);
                var balances = new BalanceChecker(run.Rollup, "usd", 8);
                var random = new Random(seed);
                run.Harness.Step(50, _ =>
                {
                    run.Harness.Set(run.Rollup.Sequencer.ChainIsUp, random.Next(5) > 0 ? 1 : 0);
                    run.Harness.Set(run.Rollup.Disputes.FraudClaim, random.Next(5) > 0 ? 0 : 1e8);
                    run.Harness.Set(run.Rollup.Withdrawals.OutflowMultiple, random.Next(3));
                    run.Harness.Set(run.Rollup.RollupContracts.UpgradeOwner.Captures, random.Next(40) > 0 ? 0 : 1);
                    if (run.Harness.Ticks > 0)
                    {
                        balances.Check();
                    }
                });
                balances.Check();
                Assert.All(run.Rollup.Withdrawals.Tvl.Span.ToArray(), v => Assert.True(v >= 0));
                Assert.All(run.Rollup.Withdrawals.Waiting.AllRows.ToArray(), v => Assert.True(v >= 0));
            }, iter: 15);

    [Fact]
    public void Accepted_fraud_takes_the_claim_and_refuted_fraud_loses_the_bond()
    {
        var p = Bare with
        {
            Disputes = Bare.Disputes with { Window = new(600), Bond = new(7) },
            Exits = new() { EntryRate = new(0), ExitRate = new(0), Tvl = new(1000) },
        };
        var noWatchers = p with { Disputes = p.Disputes with { Watchers = new(0) } };
        var unwatched = new Run(noWatchers, seconds: 60, inclusion: 1, paths: 8).Attack(300).Advance(660);
        Assert.Equal((300, 700, 0), Outcome(unwatched));
        var oversized = new Run(noWatchers, seconds: 60, inclusion: 1, paths: 8).Attack(5000).Advance(660);
        Assert.Equal(
            (1000, 0), (oversized.Rollup.Withdrawals.Stolen.Span[0], oversized.Rollup.Withdrawals.Tvl.Span[0]));
        var watched = new Run(p, seconds: 60, inclusion: 1, paths: 8).Attack(300).Advance(660);
        Assert.Equal((0, 1000, 7), Outcome(watched));
        Assert.Equal(0, watched.Rollup.Disputes.BondsLocked.Span[0]);
    }

    [Fact]
    public void Griefing_challenges_delay_withdrawals_until_their_budget_is_spent()
    {
        var p = Bare with
        {
            Disputes = Bare.Disputes with
            {
                Window = new(36_000),
                GriefRate = new(50_000),
                GriefBudget = new(5e6),
                ChallengeBond = new(1e6),
                Moves = new(10),
                StallTime = new(3600),
            },
        };
        var run = new Run(p, seconds: 600, inclusion: 1, paths: 64).Advance(60 * 36_000);
        Assert.All(run.Rollup.Disputes.GriefBurn.Span.ToArray(), burned => Assert.Equal(5e6, burned));
        Assert.InRange(run.LongestDelay - run.Baseline, 36_000, 5 * (36_000 + 600) + 3600 + 960);
    }

    [Fact]
    public void A_hostile_upgrade_bypasses_the_challenge_window()
    {
        var p = Bare with { Exits = new() { Tvl = new(1e6), ExitRate = new(0), EntryRate = new(0) } };
        var run = new Run(p, seconds: 43_200, inclusion: 1, paths: 8);
        run.Harness.Set(run.Rollup.RollupContracts.UpgradeOwner.Captures, 1).Step();
        Assert.Equal((1, 1e6), (run.Fraud, run.Rollup.Withdrawals.Stolen.Mean()));
    }

    [Fact]
    public void The_sequencers_uptime_matches_its_availability()
    {
        var p = Bare with
        {
            Sequencer = Bare.Sequencer with { SequencerUptime = new(36_000), SequencerRepair = new(5400) },
        };
        var run = new Run(p, seconds: 7200, inclusion: 1, paths: 8192).Advance(15 * 7200);
        AssertShare(DisputeGame.Availability(36_000, 5400), run.Rollup.Sequencer.ChainPorts.IsUp.Mean(), 8192);
    }

    [Fact]
    public void A_run_on_the_rollup_is_limited_by_block_space()
    {
        var run = new Run(
            Bare with { Disputes = Bare.Disputes with { Window = new(3600) } }, seconds: 600, inclusion: 1, paths: 8);
        run.Harness.Set(run.Rollup.Withdrawals.OutflowMultiple, 1000);
        run.Advance(86_400);
        Assert.True(run.Rollup.Withdrawals.Matured.Span[0] > 0.1 * 2e9);
        Assert.True(run.Rollup.Withdrawals.WithdrawalDelay.Span[0] > 3600 + 0.1 * 2e9 / 8300);
    }

    [Trait("Length", "Long")]
    [Fact]
    public void Longer_windows_never_help_fraud_and_never_lower_the_cost_of_delay()
    {
        var lastFraud = 1.0;
        var lastCost = 0.0;
        foreach (var hours in new[] { 0.1, 1, 6, 24, 72 })
        {
            var p = Bare with
            {
                Disputes = Bare.Disputes with { Window = new(hours * 3600), DetectionTime = new(20_000) },
            };
            var run = new Run(p, seconds: 1200, inclusion: 0.02, paths: 256, blocks: 2).Attack(1e6).Advance(80 * 3600);
            Assert.True(run.Fraud <= lastFraud, $"{hours} h: {run.Fraud} above {lastFraud}");
            var cost = run.Rollup.Withdrawals.LockedCost.Mean();
            Assert.True(cost >= lastCost, $"{hours} h: {cost} below {lastCost}");
            lastFraud = run.Fraud;
            lastCost = cost;
        }

        Assert.True(lastFraud < 0.2);
    }

    [Fact]
    public void A_sweep_over_windows_finds_the_cheapest_one()
    {
        // The total cost Loss * exp(-Hazard * W) + Cost * W is lowest for the window W = ln(Loss * Hazard / Cost) /
        // Hazard, which is 18 h. The grid has steps of 6 h.
        const double Hazard = 1 / 21_600.0;
        const double Loss = 1e9;
        const double Cost = 2304.97;
        const double Hour = 3600;
        var best = ChallengeWindowFormulas.Cheapest(Loss, Hazard, Cost);
        Assert.Equal(18 * Hour, best, 60.0);
        double Expected(double hours)
        {
            var p = Bare with
            {
                Disputes = Bare.Disputes with
                {
                    Window = new(hours * Hour),
                    Watchers = new(5),
                    DetectionTime = new(5 / Hazard),
                },
            };
            var fraud = new Run(p, seconds: 1800, inclusion: 1, paths: 512, blocks: 3).Attack(1e6).Resolve().Fraud;
            var queue = new Run(p with { Exits = new() { Tvl = new(1e9) } }, seconds: 1800, inclusion: 1, paths: 8)
                .Advance(100 * Hour);

            // By Little's law, the queue divided by the flow is the mean wait, which costs Cost per second.
            var meanWait = queue.Rollup.Withdrawals.ExitQueue.Mean() / queue.FlowPerSecond;
            return Loss * fraud + Cost * meanWait;
        }

        var grid = Enumerable.Range(1, 8).Select(n => 6.0 * n).ToArray();
        Assert.InRange(grid.MinBy(Expected), 12, 24);
    }

    /// <summary>
    /// No watcher refutes the claim. The window and the council's mean reaction time are both one hour.
    /// </summary>
    [Fact]
    public void A_council_freezes_unrefuted_claims()
    {
        const int Paths = 8192;
        var p = Bare with { Disputes = Bare.Disputes with { Window = new(3600), Watchers = new(0) } };
        var run = new Run(p, seconds: 600, inclusion: 1, Paths);
        run.Harness.Set(run.Rollup.RollupTrustAssumptions.Reaction, 3600)
            .Set(run.Rollup.RollupTrustAssumptions.CouncilMissProbability, 0);
        AssertShare(Math.Exp(-1), run.Attack(1e6).Resolve().Fraud, Paths);
    }

    [Theory]
    [InlineData(1e20, 0)]
    [InlineData(0, 1)]
    public void With_a_prover_a_fraudulent_claim_needs_a_forged_proof(double forgery, double fraud)
    {
        var p = Bare with { Disputes = Bare.Disputes with { Window = new(3600), Watchers = new(0) } };
        var run = new Run(p, seconds: 600, inclusion: 1, paths: 8);
        run.Harness.Set(run.Rollup.RollupTrustAssumptions.ForgeryCost, forgery).Step();
        Assert.Equal(fraud, run.Attack(1e6).Resolve().Fraud);
    }

    [Fact]
    public void Results_match_the_pinned_values()
    {
        var p = new OptimisticRollup.Parameters
        {
            Airgap = new(302_400),
            Exits = Bare.Exits,
            Disputes = new()
            {
                FraudRate = new(3000),
                GriefRate = new(200),
                Watchers = new(1),
                WatcherPresence = new(0.5),
                ClaimShare = new(0.05),
            },
        };
        var run = new Run(p, seconds: 600, inclusion: 0.9, paths: 8, seed: 7).Advance(20 * 86_400);
        Assert.Equal(377490931.25017941, run.Rollup.Withdrawals.Stolen.Span[5]);
    }

    private static (double Stolen, double Tvl, double Slashed) Outcome(Run run) =>
        (run.Rollup.Withdrawals.Stolen.Span[0], run.Rollup.Withdrawals.Tvl.Span[0],
            run.Rollup.Disputes.Slashed.Span[0]);

    private sealed class Run
    {
        private readonly double _seconds;

        public Run(
            OptimisticRollup.Parameters p, double seconds, double inclusion, int paths, double blocks = 0,
            ulong seed = 1)
        {
            Rollup = new OptimisticRollup(p);
            Harness = new Harness(Rollup, paths, seconds, seed: seed);
            Harness.Set(Rollup.Disputes.ParentInclusion, inclusion)
                .Set(Rollup.Disputes.ParentBlocks, blocks > 0 ? blocks : seconds / Slot);
            Harness.Set(Rollup.Sequencer.ChainIsUp, 1).Set(Rollup.Sequencer.ChainFinality, 960)
                .Set(Rollup.Withdrawals.OutflowMultiple, 1).Start();
            _seconds = seconds;
            Baseline = p.Disputes.Window + p.Airgap;
            FlowPerSecond = p.Exits.Tvl * p.Exits.ExitRate / Tick.SecondsPerYear;
        }

        public OptimisticRollup Rollup { get; }

        public Harness Harness { get; }

        public double Baseline { get; }

        public double LongestDelay { get; private set; }

        public double FlowPerSecond { get; }

        public double Fraud => Rollup.Withdrawals.FraudAccepted.Mean();

        /// <summary>Runs one tick in which a fraudulent claim is submitted.</summary>
        public Run Attack(double value)
        {
            Harness.Set(Rollup.Disputes.FraudClaim, value).Step();
            Harness.Set(Rollup.Disputes.FraudClaim, 0);
            return this;
        }

        public Run Advance(double seconds)
        {
            for (var tick = 0; tick < Math.Ceiling(seconds / _seconds); tick++)
            {
                Harness.Step();
                LongestDelay = Math.Max(LongestDelay, Rollup.Withdrawals.WithdrawalDelay.Span[0]);
            }

            return this;
        }

        /// <summary>Runs until no claim is open on any path.</summary>
        public Run Resolve()
        {
            while (Rollup.Disputes.ClaimIsLive.Span.ContainsAnyExcept(0.0))
            {
                Harness.Step();
            }

            return this;
        }
    }
}
