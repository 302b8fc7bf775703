using ScenarioGrid.Models.Bridges.Parts;
using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Tests.Bridges.Parts;

public class EscrowTests
{
    /// <summary>No transfers.</summary>
    private static readonly EscrowParameters Quiet = new() { Inflow = new(0), Outflow = new(0), CapitalCost = new(0) };

    [Fact]
    public void A_double_spend_is_paid_out_of_the_locked_value()
    {
        var run = new Run(Quiet, seconds: 600, paths: 8);
        run.Harness.Set(run.Escrow.Confirmations.ReorgDepth, 200);
        run.Ticks(1);
        Assert.Equal(300e6 - 5.6e6, run.Escrow.Locked.Span[0]);
        Assert.Equal((300 - 5.6) / 300, run.Escrow.KnownBacking.Span[0], 1e-12);
        run.Harness.Set(run.Escrow.Halted, 1);
        run.Ticks(1);
        Assert.Equal(300e6 - 5.6e6, run.Escrow.Locked.Span[0]);
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(0.75, 100e6)]
    public void A_bridge_starts_with_its_initial_backing_and_keeps_it(double backing, double shortfall)
    {
        var run = new Run(Quiet with { InitialBacking = new(backing) }, seconds: 600, paths: 8);
        run.Harness.Start();

        for (var tick = 0; tick < 2; tick++, run.Ticks(1))
        {
            Assert.Equal((300e6, 300e6 + shortfall), (run.Escrow.Locked.Span[0], run.Escrow.Minted.Span[0]));
            Assert.Equal((backing, backing), (run.Escrow.Backing.Span[0], run.Escrow.KnownBacking.Span[0]));
            Assert.Equal(shortfall, run.Escrow.InsuranceCover.Shortfall.Span[0]);
        }
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(0.75, 6)]
    public void An_initial_shortfall_starts_a_run_in_the_first_tick(double backing, double multiple)
    {
        var p = Quiet with { InitialBacking = new(backing), Outflow = new(100), TransferSize = new(1) };

        var run = new Run(p, seconds: 600, paths: 8).Ticks(1);

        Assert.Equal(multiple, run.Escrow.Outgoing.Mean() / (100 * 600), 0.02);
    }

    [Fact]
    public void The_price_moves_the_locked_and_the_minted_value_equally()
    {
        var run = new Run(Quiet, seconds: 600, paths: 8).Ticks(1);
        run.Harness.Set(run.Escrow.Price, 0.5);
        run.Ticks(1);
        Assert.Equal(150e6, run.Escrow.Locked.Span[0], 1e-6);
        Assert.Equal(1, run.Escrow.Backing.Span[0]);
    }

    [Fact]
    public void Demand_above_the_bucket_rate_is_queued()
    {
        var p = Quiet with
        {
            Outflow = new(100),
            TransferSize = new(1),
            Limits = Quiet.Limits with
            {
                Limit = Limiter.TokenBucket,
                BucketCapacity = new(10_000),
                BucketRate = new(60),
            },
        };
        var run = new Run(p, seconds: 600, paths: 8).Ticks(100);
        Assert.Equal(300e6 - 10_000 - 60 * 60_000, run.Escrow.Locked.Span[0], 1e-6);
        Assert.Equal(40 * 60_000 - 10_000, run.Escrow.Queue.Span[0], 5 * Math.Sqrt(6e6));
        Assert.True(run.Escrow.Delay.Span[0] > 20_000);
    }

    [Fact]
    public void Large_transfers_are_held_for_a_day()
    {
        var p = Quiet with
        {
            Outflow = new(100),
            TransferSize = new(1),
            LargeShare = new(1),
            Limits = Quiet.Limits with { Limit = Limiter.Governor },
        };
        var run = new Run(p, seconds: 600, paths: 8).Ticks(24 * 6);
        Assert.Equal(300e6, run.Escrow.Locked.Span[0]);
        run.Ticks(6 * 30);
        Assert.InRange(run.Escrow.Held.Span[0] / 100, 86_000, 91_000);
        var byHour = run.Escrow.Large.Hours.Slots.AllRows.ToArray().Where((_, n) => n % 8 == 0).Sum();
        Assert.Equal(run.Escrow.Held.Span[0], byHour, 1e-3);
    }

    [Fact]
    public void The_governor_enforces_its_daily_limit_and_releases_transfers_after_a_day()
    {
        var p = Quiet with
        {
            Outflow = new(100),
            TransferSize = new(1),
            LargeShare = new(0),
            Limits = Quiet.Limits with { Limit = Limiter.Governor, DailyLimit = new(4e6) },
        };
        var run = new Run(p, seconds: 600, paths: 8);
        for (var tick = 0; tick < 600; tick++)
        {
            run.Harness.Step();
            Assert.InRange(run.Escrow.OutflowLimit.Counted.Sum.Span[0], 0, 4e6);
            Assert.InRange(run.Escrow.AwaitingLimiter.Span[0], 0, 9.1e6);
        }

        Assert.True(run.Escrow.Locked.Span[0] < 300e6 - 8e6);
    }

    [Fact]
    public void Withdrawals_accelerate_as_the_known_backing_falls()
    {
        // 72,000 USD of 300M USD are unbacked, a share of 0.024 %.
        double Withdrawn(double runMultiplier)
        {
            var p = Quiet with
            {
                Inflow = new(50), Outflow = new(50), TransferSize = new(1), RunMultiplier = new(runMultiplier),
                Confirmations = new() { DoubleSpendAmount = new(72_000) },
            };
            var run = new Run(p, seconds: 600, paths: 8);
            run.Harness.Set(run.Escrow.Confirmations.ReorgDepth, 200);
            run.Ticks(1);
            run.Harness.Set(run.Escrow.Confirmations.ReorgDepth, 0);
            var before = run.Escrow.Minted.Span[0];
            run.Ticks(10);
            return before + 10 * 30_000 - run.Escrow.Minted.Span[0] + run.Escrow.Queue.Span[0];
        }

        Assert.Equal(300_000, Withdrawn(0), 0.05 * 300_000);
        Assert.Equal(300_000 * (1 + 1e4 * 72e3 / 300e6), Withdrawn(1e4), 0.05 * 1e6);
    }

    [Theory]
    [InlineData(LossAllocation.FirstComeFirstServed, 0)]
    [InlineData(LossAllocation.ProRata, 0.5)]
    public void The_shortfall_falls_on_the_last_holders_or_is_shared_pro_rata(LossAllocation allocation, double backing)
    {
        // Half of the funds are stolen, and three quarters of the claims are then redeemed.
        var run = new Run(Quiet with
        {
            Tvl = new(1e6),
            Outflow = new(750),
            TransferSize = new(1),
            PauseTime = new(0),
            LossAllocation = allocation,
            RunMultiplier = new(0),
            Limits = new() { Limit = Limiter.None },
        }, 10, 8);
        run.ForgedAmount = 5e5;
        run.Ticks(1).ForgedAmount = 0;
        run.Ticks(99);
        Assert.Equal(backing, run.Escrow.Backing.Span[0], 0.03);
    }

    [Fact]
    public void A_forged_message_empties_the_bucket_and_pauses_the_bridge()
    {
        var limits = new OutflowLimitParameters { Limit = Limiter.TokenBucket, BucketCapacity = new(5e6) };
        var run = new Run(Quiet with { Limits = limits }, seconds: 600, paths: 8);
        run.ForgedAmount = 1e9;
        run.Ticks(1);
        Assert.Equal((295e6, 1), (run.Escrow.Locked.Span[0], run.Escrow.IsPaused.Span[0]));
    }

    /// <summary>A bridge that accepts every message.</summary>
    private sealed class Run : Component
    {
        private static readonly DetectionParameters AtOnce = new() { DetectionTime = new(0), ResponseTime = new(0) };

        public Run(EscrowParameters p, double seconds, int paths)
        {
            Escrow = new Escrow(p, AtOnce);
            Harness = new Harness(this, paths, seconds);
            Harness.Set(Escrow.ChainIsUp, 1).Set(Escrow.Price, 1).Start();
        }

        public Escrow Escrow { get; }

        public Theft Theft { get; } = new(AtOnce, new());

        public Harness Harness { get; }

        /// <summary>Value that a forged message requests in each tick.</summary>
        public double ForgedAmount { get; set; }

        public Run Ticks(int ticks)
        {
            Harness.Step(ticks);
            return this;
        }

        protected override void Start(in Tick tick, int i) => Escrow.Start(tick, i);

        protected override void BeginTick(in Tick tick) => Escrow.Begin(tick);

        protected override void Step(in Tick tick, int i)
        {
            var isOpen = Escrow.Open(tick, i);
            Escrow.AcceptFalseMessages(i, isOpen & ((Vec)ForgedAmount > 0), isStaged: true, ForgedAmount);
            Escrow.Drain(tick, i, Theft, isOpen);
            Escrow.Transfer(tick, i, draw: 3, isServed: true, verificationTime: 0);
            Escrow.Publish(tick, i, stolen: 0);
        }
    }
}
