using ScenarioGrid.Models.Parts.Claims;
using static ScenarioGrid.Testing.StandardErrors;

namespace ScenarioGrid.Models.Tests.Parts.Claims;

public class ForgedProofsTests
{
    private const double Hour = 3600;

    /// <summary>An attacker who forges a proof in every tick in which it is possible.</summary>
    private static readonly ForgeryParameters Eager = new()
    {
        FraudulentBlockRate = new(100_000),
        ExecutionDelay = new(0),
    };

    [Fact]
    public void Without_a_prover_nothing_is_forged()
    {
        var (rollup, harness) = Run(Eager);
        harness.Set(rollup.ForgedProofs.RollupTrustAssumptions.ProvingTime, 0).Step(10);
        Assert.Equal((0, 0), (rollup.Successes.Span[0], rollup.ForgedProofs.IsFrozen.Span[0]));
    }

    [Fact]
    public void A_fraudulent_block_succeeds_unless_a_council_freezes_it_in_time()
    {
        const int Paths = 4096;
        var (rollup, harness) = Run(Eager with { ExecutionDelay = new(5 * Hour) }, Paths);
        harness.Set(rollup.ForgedProofs.RollupTrustAssumptions.Reaction, 5 * Hour)
            .Set(rollup.ForgedProofs.RollupTrustAssumptions.CouncilMissProbability, 0)
            .Step(12);
        AssertShare(Math.Exp(-1), rollup.Successes.Mean(), Paths);
        Assert.Equal(1, rollup.ForgedProofs.IsFrozen.Mean());
    }

    [Fact]
    public void A_freeze_lasts_until_forgery_is_unprofitable()
    {
        var (rollup, harness) = Run(Eager);
        harness.Step(5);
        Assert.Equal((1, 1), (rollup.Successes.Span[0], rollup.ForgedProofs.IsFrozen.Span[0]));
        harness.Set(rollup.ForgedProofs.RollupTrustAssumptions.ForgeryCost, 1e20).Step(5);
        Assert.Equal((1, 0), (rollup.Successes.Span[0], rollup.ForgedProofs.IsFrozen.Span[0]));
    }

    private static (Rollup Rollup, Harness Harness) Run(ForgeryParameters p, int paths = 8)
    {
        var rollup = new Rollup(p);
        var harness = new Harness(rollup, paths, Hour).Set(rollup.ForgedProofs.RollupTrustAssumptions.ProvingTime, Hour)
            .Start();
        return (rollup, harness);
    }

    /// <summary>A rollup of 1bn USD that counts successful fraudulent blocks.</summary>
    private sealed class Rollup(ForgeryParameters p) : Component
    {
        public ForgedProofs ForgedProofs { get; } = new(p);

        public Lane<Count> Successes { get; } = Lane.State<Count>();

        protected override void Start(in Tick tick, int i) => ForgedProofs.Start(i);

        protected override void BeginTick(in Tick tick) => ForgedProofs.Begin(tick);

        protected override void Step(in Tick tick, int i)
        {
            ForgedProofs.RollupTrustAssumptions.Step(tick, i, work: 0);
            Successes[i] += ForgedProofs.Step(tick, i, tick.Uniform(0, i), tick.Seconds, value: 1e9).ToIndicator();
        }
    }
}
