using ScenarioGrid.Models.Parts.Blocks;
using ScenarioGrid.Models.Parts.Claims;

namespace ScenarioGrid.Models.Rollups;

/// <summary>Rollup whose state roots count once a validity proof is verified, and whose exits wait a little longer, so
/// that people can step in.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds; false blocks and what freezes them: <see
/// cref="Parts.Claims.Forgeries"/>:</para>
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
[Component("validity-rollup")]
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

    /// <summary>What it offers those who live on it.</summary>
    public Host Host { get; } = new(Over.Mean);

    /// <summary>Who makes its blocks.</summary>
    public Sequencer Sequencer { get; } = new(p.Sequencer);

    /// <summary>Value locked, and how it leaves.</summary>
    public Exits Exits { get; } = new(p.Exits, p.Forgeries.ExecutionDelay);

    /// <summary>False blocks, and who can freeze them.</summary>
    public Forgeries Forgeries { get; } = new(p.Forgeries);

    /// <summary>1 while the parent chain makes blocks.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp");

    /// <summary>Time until a block of the parent chain is final.</summary>
    public Lane<Second> ChainFinality { get; } = Lane.Input<Second>("chain.finalityDelay");

    /// <summary>Longest time until a transaction in a block was final.</summary>
    [Called("longest time to settle")]
    [Bounds(0)] public Lane<Second> SettlementMax { get; } = Lane.Output<Second>(0, Over.Max);

    protected override void Start(in Tick tick, int i)
    {
        Exits.Start(i);
        Sequencer.Start(i);
        Forgeries.Start(i);
        Host.FinalityDelay[i] = SettlementMax[i] = Forgeries.Trust.ProvingTime[i] + ChainFinality[i];
    }

    protected override void Begin(in Tick tick)
    {
        Sequencer.Begin(tick);
        Exits.Begin(tick, 0);
        Forgeries.Begin(tick);
    }

    protected override void Step(in Tick tick, int i)
    {
        var chainUp = ChainIsUp[i] >= 0.5;
        var running = Vec.Where(chainUp, tick.Seconds);
        Exits.Turn(i, running);
        var draws = tick.Words(TickDraw, i);
        var up = Sequencer.Run(i, draws.Uniform0, chainUp & (Host.Halted[i] < 0.5), running);
        Host.Run(i, up, tick.Seconds);
        Sequencer.Serve(tick, i, up, chainUp, Host);

        var captured = Forgeries.Trust.Step(tick, i, Sequencer.Executed(i, tick.Seconds));
        var total = Exits.Total(i);
        Exits.Lose(i, Forgeries.Step(tick, i, draws.Uniform1, running, total), p.Forgeries.ClaimShare * total);
        Exits.Lose(i, captured, Exits.Total(i));

        var postable = (Host.IsUp[i] > 0) | (Sequencer.DownFor[i] >= Sequencer.ForcedWait(i));
        var interval = Vec.Max(Forgeries.Trust.ProvingTime[i], 1);
        Exits.Step(tick, i, chainUp, postable, interval, Forgeries.IsFrozen[i] > 0);
        var stopped = Vec.Where(!chainUp | (Forgeries.IsFrozen[i] > 0), Exits.Paused[i]);
        Host.FinalityDelay[i] = SettlementMax[i] = interval + ChainFinality[i] + stopped;
        var forced = Vec.Where(!up, Vec.Max(Sequencer.ForcedWait(i) - Sequencer.DownFor[i], 0));
        Exits.Publish(tick, i, forced + interval + ChainFinality[i] + p.Forgeries.ExecutionDelay + Exits.Paused[i]);
    }
}
