using ScenarioGrid.Models.Parts.Claims;
using static ScenarioGrid.Testing.StandardErrors;

namespace ScenarioGrid.Models.Tests.Parts.Claims;

/// <summary>Races between a challenge and the window.</summary>
public class DisputesTests
{
    private const double Slot = 12;

    /// <summary>One perfect watcher and one move, so that only inclusion decides a dispute.</summary>
    private static readonly DisputesParameters Bare = new()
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
    };

    // The window spans many ticks, a few ticks, or part of one tick.
    [Trait("Length", "Long")]
    [Theory]
    [InlineData(12)]
    [InlineData(120)]
    [InlineData(3600)]
    public void Fraud_succeeds_if_no_block_includes_the_challenge(double seconds)
    {
        var run = new Run(Bare with { Window = new(50 * Slot) }, seconds, inclusion: 0.1, paths: 16_384)
            .Attack(1e6).Resolve();
        run.AssertFraud(ChallengeWindowFormulas.Miss(0.1, 50));
    }

    // The inclusion probability is 0.9 normally and 0.01 under censorship. In each block, censorship starts with
    // probability 0.02 and ends with probability 0.05.
    [Trait("Length", "Long")]
    [Theory]
    [InlineData(true, 10, 60)]
    [InlineData(true, 50, 60)]
    [InlineData(false, 10, 12)]
    [InlineData(false, 50, 600)]
    public void Bursts_of_censorship_let_fraud_through(bool waits, int blocks, double seconds)
    {
        var regimes = new CensorshipRegimes(0.9, 0.01, 0.02, 0.05);
        var p = Bare with
        {
            Window = new(blocks * Slot), CensorshipOnset = new(0.02), CensorshipEnd = new(0.05),
            CensoredInclusion = new(0.01 / 0.9), WaitsForCensorship = waits,
        };
        var censored = ChallengeWindowFormulas.Miss(regimes, blocks, true);
        var open = ChallengeWindowFormulas.Miss(regimes, blocks, false);
        var share = waits ? 1 : regimes.CensoredShare;
        new Run(p, seconds, inclusion: 0.9, paths: 8192)
            .Attack(1e6).Resolve().AssertFraud(share * censored + (1 - share) * open);
    }

    [Fact]
    public void All_moves_must_be_included_before_the_honest_clock_runs_out()
    {
        // Three moves must be included in 100 blocks, each with an inclusion probability of 0.05.
        var p = Bare with { Window = new(100 * Slot), Moves = new(3) };
        new Run(p, seconds: 300, inclusion: 0.05, paths: 8192)
            .Attack(1e6).Resolve().AssertFraud(ChallengeWindowFormulas.MissMoves(3, 100, 0.05));
    }

    [Fact]
    public void The_claimants_time_does_not_count_against_the_honest_clock()
    {
        var p = Bare with { Window = new(100 * Slot), Moves = new(3), StallTime = new(33 * Slot) };
        var run = new Run(p, seconds: 300, inclusion: 0.05, paths: 4096).Attack(1e6).Resolve();
        run.AssertFraud(ChallengeWindowFormulas.MissMoves(3, 100, 0.05));
    }

    [Fact]
    public void A_clock_extension_helps_the_honest_party()
    {
        var p = Bare with { Window = new(100 * Slot), Moves = new(3) };
        var withoutExtension = new Run(p, seconds: 300, inclusion: 0.03, paths: 2048).Attack(1e6).Resolve().Fraud;
        var withExtension = p with { ClockExtension = new(50 * Slot) };
        var extended = new Run(withExtension, seconds: 300, inclusion: 0.03, paths: 2048).Attack(1e6).Resolve().Fraud;
        Assert.True(extended < withoutExtension - 0.05, $"{extended} is not well below {withoutExtension}");
    }

    // Independent watchers all miss the claim with probability exp(-watchers * detection rate * window).
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(5)]
    public void The_miss_probability_falls_exponentially_with_the_number_of_watchers(int watchers)
    {
        const double Window = 72 * 600;
        const double Hazard = 0.7 / Window;
        var p = Bare with { Window = new(Window), Watchers = new(watchers), DetectionTime = new(1 / Hazard) };
        var run = new Run(p, seconds: 1200, inclusion: 1, paths: 4096, blocks: 2).Attack(1e6).Resolve();
        run.AssertFraud(Math.Exp(-watchers * Hazard * Window));
    }

    [Fact]
    public void Watchers_inclusion_and_dispute_errors_combine_as_independent_stages()
    {
        // DisputesProbabilityTests checks the same expected value against the closed form.
        var p = Bare with
        {
            Window = new(1000 * Slot), Watchers = new(3), WatcherPresence = new(0.9), CommonCause = new(0.01),
            DisputeErrorProbability = new(0.001),
        };
        new Run(p, seconds: 6000, inclusion: 0.01, paths: 8192).Attack(1e6).Resolve().AssertFraud(0.0120216640986);
    }

    [Fact]
    public void Censorship_lowers_the_inclusion_probability()
    {
        var run = new Run(Bare with { Window = new(50 * Slot) }, seconds: 300, inclusion: 0.5, paths: 16_384);
        run.Harness.Set(run.Game.Disputes.Censorship, 0.8);
        run.Attack(1e6).Resolve().AssertFraud(ChallengeWindowFormulas.Miss(0.1, 50));
    }

    [Fact]
    public void Fraudulent_claims_occur_at_the_rate_of_the_decision_rule()
    {
        // A claim on 1bn USD succeeds with probability 0.01, through a common-cause outage. It costs the bond if it
        // fails, and 5 % interest on the bond during the window.
        const double Bond = 8e6;
        const double Window = 600;
        var p = Bare with
        {
            Window = new(Window), FraudRate = new(2000), CommonCause = new(0.01), Bond = new(Bond),
            ClaimShare = new(1),
        };
        var run = new Run(p, seconds: 3600, inclusion: 1, paths: 16_384).Advance(3600);
        var cost = 0.99 * Bond + 0.05 * Bond * Window / Tick.SecondsPerYear;
        var expected = (1 - Math.Exp(-2000.0 / 8760)) / (1 + Math.Pow(cost / (0.01 * 1e9), 4));
        AssertShare(expected, run.Game.Disputes.FraudulentClaims.Mean(), 16_384);
    }

    [Fact]
    public void A_deterrent_bond_keeps_a_rational_attacker_away()
    {
        var p = Bare with { FraudRate = new(100_000), CommonCause = new(0.01), Rationality = new(32) };
        var deterrent = DisputeGame.DeterrentBond(0.01, 1e9);
        double Claims(double bond) =>
            new Run(p with { Bond = new(bond) }, seconds: 3600, inclusion: 1, paths: 256)
                .Advance(3600).Game.Disputes.FraudulentClaims.Mean();
        Assert.Equal(0, Claims(2 * deterrent));
        Assert.True(Claims(0.5 * deterrent) > 0.9);
    }

    [Fact]
    public void A_halted_chain_stops_the_clock()
    {
        var run = new Run(Bare with { Window = new(600), Watchers = new(0) }, seconds: 60, inclusion: 1, paths: 8)
            .Attack(1e6).Advance(300);
        run.Harness.Set(run.Game.IsUp, 0);
        run.Advance(6000);
        Assert.Equal(0, run.Fraud);
        run.Harness.Set(run.Game.IsUp, 1);
        run.Advance(360);
        Assert.Equal(1, run.Fraud);
    }

    /// <summary>
    /// Challenges run one after another. Each locks its bond for the duration of its moves and then loses it.
    /// </summary>
    [Fact]
    public void Griefing_challenges_burn_their_bonds_until_the_budget_is_spent()
    {
        var run = new Run(Bare with
        {
            GriefRate = new(100_000),
            GriefBudget = new(5.5e6),
            ChallengeBond = new(1e6),
            Moves = new(10),
            StallTime = new(360),
        }, 600, 1, 64);
        double entered = 0;
        double released = 0;
        for (var tick = 0; tick < 200; tick++)
        {
            run.Harness.Step();
            entered += run.Game.Disputes.BondsIn.Span[0];
            released += run.Game.Disputes.BondsOut.Span[0];
            Assert.Equal(entered - released, run.Game.Disputes.BondsLocked.Span[0]);
        }

        Assert.Equal((5e6, 5e6), (entered, released));
        Assert.All(run.Game.Disputes.GriefBurn.Span.ToArray(), burned => Assert.Equal(5e6, burned));
    }

    /// <summary>A dispute game over 1bn USD on a chain that can halt.</summary>
    private sealed class Game(DisputesParameters p) : Component
    {
        public Disputes Disputes { get; } = new(p, capitalCost: 0.05);

        public FlagLane IsUp { get; } = FlagLane.State(true);

        /// <summary>1 once a fraudulent claim has been accepted.</summary>
        public FlagLane Accepted { get; } = FlagLane.State();

        protected override void BeginTick(in Tick tick) => Disputes.Begin(tick);

        protected override void Step(in Tick tick, int i)
        {
            var draws = tick.Words(0, i);
            Disputes.Open(tick, i, draws.Uniform0, 1e9, 0);
            Disputes.StepGriefing(i, draws.Uniform1, Vec.Where(IsUp[i], tick.Seconds));
            Accepted[i] |= Disputes.SimulateDispute(tick, i, IsUp[i]);
            Disputes.Publish(i);
        }
    }

    private sealed class Run
    {
        private readonly double _seconds;

        public Run(DisputesParameters p, double seconds, double inclusion, int paths, double blocks = 0)
        {
            Game = new Game(p);
            Harness = new Harness(Game, paths, seconds).Set(Game.Disputes.ParentInclusion, inclusion)
                .Set(Game.Disputes.ParentBlocks, blocks > 0 ? blocks : seconds / Slot).Start();
            _seconds = seconds;
        }

        public Game Game { get; }

        public Harness Harness { get; }

        public double Fraud => Game.Accepted.Mean();

        /// <summary>Runs one tick in which a fraudulent claim is submitted.</summary>
        public Run Attack(double value)
        {
            Harness.Set(Game.Disputes.FraudClaim, value).Step().Set(Game.Disputes.FraudClaim, 0);
            return this;
        }

        public Run Advance(double seconds)
        {
            Harness.Step((int)Math.Ceiling(seconds / _seconds));
            return this;
        }

        /// <summary>Runs until no claim is open on any path.</summary>
        public Run Resolve()
        {
            while (Game.Disputes.ClaimIsLive.Span.ContainsAnyExcept(0.0))
            {
                Harness.Step();
            }

            return this;
        }

        public void AssertFraud(double expected) => AssertShare(expected, Fraud, Harness.Paths);
    }
}
