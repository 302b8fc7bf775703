using ScenarioGrid.Models.Parts.Blocks;
using ScenarioGrid.Models.Parts.Claims;

namespace ScenarioGrid.Models.Rollups;

/// <summary>Rollup whose state roots count once a validity proof is verified, and whose exits wait a little longer, so
/// that people can step in.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds; false blocks and what freezes them: <see
/// cref="Forgeries"/>:</para>
/// <code>
/// roots       as often as the prover has a proof, while the chain is up and (sequencer up or inclusion forced)
/// stolen      claimShare of all value for a false block, unless frozen within the execution delay
/// </code>
/// <para>So a long upgrade delay keeps a break open and the rollup frozen, and none lets whoever steals the council's
/// keys take everything at once.</para>
/// <para>Shapes: every lane is [paths], cohorts of exits [33 x paths]. The rollup goes on while it is frozen; only what
/// leaves it waits. Assumes that nobody freezes without a reason.</para>
/// <para>Sources: ZKsync's delay of 21 h, and the proposal to cut it to 3 h (ZIP-2, 2024); own derivation.</para>
/// </remarks>
[Component("validity-rollup", Family.Rollups)]
[Needs("prover")]
public sealed class ValidityRollup(ValidityRollup.Parameters p) : Component
{
    private const int TickDraw = 0;

    public sealed record Parameters
    {
        /// <summary>Who makes its blocks.</summary>
        public SequencerParameters Sequencer { get; init; } = new();

        /// <summary>Value locked, and how it leaves.</summary>
        public ExitParameters Exits { get; init; } = new();

        /// <summary>False blocks, and the wait in which they can be frozen.</summary>
        public ForgeryParameters Forgeries { get; init; } = new();
    }

    /// <summary>Who makes its blocks.</summary>
    public Sequencer Sequencer { get; } = new(p.Sequencer);

    /// <summary>Value locked, and how it leaves.</summary>
    public Exits Exits { get; } = new(p.Exits, p.Forgeries.ExecutionDelay);

    /// <summary>False blocks, and who can freeze them.</summary>
    public Forgeries Forgeries { get; } = new(p.Forgeries);

    /// <summary>Longest time until a transaction in a block was final.</summary>
    [Called("longest time to settle")]
    [Bounds(0)] public Lane<Second> SettlementMax { get; } = Lane.Output<Second>(0, Over.Max);

    protected override void Start(in Tick tick, int i)
    {
        Forgeries.Start(i);
        Sequencer.Host.FinalityDelay[i] = SettlementMax[i] =
            Forgeries.Trust.ProvingTime[i] + Sequencer.ChainFinality[i];
    }

    protected override void Begin(in Tick tick)
    {
        Sequencer.Begin(tick);
        Exits.Begin(tick, 0);
        Forgeries.Begin(tick);
    }

    protected override void Step(in Tick tick, int i)
    {
        Exits.Open(i);
        var draws = tick.Words(TickDraw, i);
        var chainUp = Sequencer.Step(tick, i, draws.Uniform0);

        var captured = Forgeries.Trust.Step(tick, i, Sequencer.Executed(i, tick.Seconds));
        Vec total = Exits.Total(i), running = Vec.Where(chainUp, tick.Seconds);
        Exits.Lose(i, Forgeries.Step(tick, i, draws.Uniform1, running, total), p.Forgeries.ClaimShare * total);
        var upgradeLoss = Exits.Lose(i, captured, Exits.Total(i));
        Forgeries.Trust.ExpectedLoss[i] += Vec.Where(Forgeries.Trust.IsCapturedByAttack(i), upgradeLoss);

        var forced = Sequencer.ForcedWait(i);
        var interval = Vec.Max(Forgeries.Trust.ProvingTime[i], 1);
        Exits.Step(tick, i, chainUp, forced <= 0, interval, Forgeries.IsFrozen[i] > 0);
        var stopped = Vec.Where(!chainUp | (Forgeries.IsFrozen[i] > 0), Exits.Paused[i]);
        var finality = Sequencer.ChainFinality[i];
        Sequencer.Host.FinalityDelay[i] = SettlementMax[i] = interval + finality + stopped;
        Exits.Publish(tick, i, forced + interval + finality + p.Forgeries.ExecutionDelay + Exits.Paused[i]);
    }
}
