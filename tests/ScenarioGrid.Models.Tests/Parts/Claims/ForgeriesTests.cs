using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Tests.Kernel;
using static ScenarioGrid.Models.Tests.Kernel.StandardErrors;

namespace ScenarioGrid.Models.Tests.Parts.Claims;

public class ForgeriesTests
{
    private const double Hour = 3600;

    /// <summary>Somebody forges in every tick in which he can.</summary>
    private static readonly ForgeryParameters Eager = new() { FalseBlocks = new(100_000), ExecutionDelay = new(0) };

    [Fact]
    public void Without_a_prover_nothing_is_forged()
    {
        var (rollup, harness) = Run(Eager);
        harness.Set(rollup.Forgeries.Trust.ProvingTime, 0).Step(10);
        Assert.Equal((0, 0), (rollup.Landed.Span[0], rollup.Forgeries.IsFrozen.Span[0]));
    }

    [Fact]
    public void A_false_block_lands_unless_a_council_freezes_it_in_time()
    {
        const int Paths = 4096;
        var (rollup, harness) = Run(Eager with { ExecutionDelay = new(5 * Hour) }, Paths);
        harness.Set(rollup.Forgeries.Trust.Reaction, 5 * Hour).Set(rollup.Forgeries.Trust.Overlooked, 0).Step(12);
        AssertShare(Math.Exp(-1), rollup.Landed.Mean(), Paths);
        Assert.Equal(1, rollup.Forgeries.IsFrozen.Mean());
    }

    [Fact]
    public void What_is_frozen_stays_so_until_a_forgery_costs_too_much()
    {
        var (rollup, harness) = Run(Eager);
        harness.Step(5);
        Assert.Equal((1, 1), (rollup.Landed.Span[0], rollup.Forgeries.IsFrozen.Span[0]));
        harness.Set(rollup.Forgeries.Trust.ForgeryCost, 1e20).Step(5);
        Assert.Equal((1, 0), (rollup.Landed.Span[0], rollup.Forgeries.IsFrozen.Span[0]));
    }

    private static (Rollup Rollup, Harness Harness) Run(ForgeryParameters p, int paths = 8)
    {
        var rollup = new Rollup(p);
        var harness = new Harness(rollup, paths, Hour).Set(rollup.Forgeries.Trust.ProvingTime, Hour).Start();
        return (rollup, harness);
    }

    /// <summary>Counts false blocks that take a billion.</summary>
    private sealed class Rollup(ForgeryParameters p) : Component
    {
        public Forgeries Forgeries { get; } = new(p);

        public Lane<Count> Landed { get; } = Lane.State<Count>();

        protected override void Start(in Tick tick, int i) => Forgeries.Start(i);

        protected override void Begin(in Tick tick) => Forgeries.Begin(tick);

        protected override void Step(in Tick tick, int i)
        {
            Forgeries.Trust.Step(tick, i, work: 0);
            Landed[i] += Forgeries.Step(tick, i, tick.Uniform(0, i), tick.Seconds, value: 1e9).AsOne();
        }
    }
}
