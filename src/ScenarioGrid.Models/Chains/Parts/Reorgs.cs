using ScenarioGrid.Models.Parts.Blocks;

namespace ScenarioGrid.Models.Chains.Parts;

/// <summary>Parameters of <see cref="Reorgs"/>.</summary>
public sealed record ReorgParameters : PartParameters
{
    /// <summary>Accidental deep reorgs per year (Bitcoin had two from 2009 to 2025).</summary>
    [Plausible(0, 0.125)]
    [Bounds(0, 1000)] public Quantity<PerYear> AccidentRate { get; init; } = new(0);

    /// <summary>
    /// Mean depth of an accidental reorg (Bitcoin, March 2013: 24 blocks; Beacon chain, May 2022: 7 blocks).
    /// </summary>
    [Sourced("Beacon chain, May 2022", IsEstimate = true)] [DelaysNoLosses]
    [Bounds(1, 100_000)] public Quantity<Block> AccidentDepth { get; init; } = new(7);
}

/// <summary>
/// Reorganisations of a base chain, caused by accidents or by an attacker who outproduces the honest miners or
/// validators.
/// </summary>
/// <remarks>
/// <code>
/// depth                             = min(depth from shocks and attacks + accident depth, unfinalised blocks)
/// Pr(accident in a tick of h years) = 1 - exp(-accidentRate * h)
/// </code>
/// <para>The depth of an accident is exponentially distributed with the mean accidentDepth.</para>
/// <para>Sources: BIP 50 (March 2013); Beacon chain, slots 3,887,075 to 3,887,081 (25 May 2022).</para>
/// </remarks>
public sealed class Reorgs(ReorgParameters p) : Part
{
    /// <summary>Maximum reorg depth on a chain with probabilistic finality, in effect unlimited.</summary>
    public const double Unlimited = 1e12;

    private const int AccidentDraw = 7;

    /// <summary>Number of blocks that are not final and can still be reorganised.</summary>
    [Bounds(0, Unlimited)] public Lane<Block> UnfinalisedBlocks { get; } = Lane.Output<Block>(Unlimited);

    /// <summary>Share of all blocks that a reorg attacker could produce.</summary>
    [DisplayName("share of the blocks that an attacker can make")]
    [Bounds(0, 1)] public Lane<Fraction> AttackerBlockShare { get; } = Lane.Output<Fraction>();

    /// <summary>Number of blocks that the attacker can reorganise with certainty.</summary>
    [Bounds(0, Unlimited)] public Lane<Block> CertainReorgDepth { get; } = Lane.Output<Block>();

    /// <summary>Reward for producing a block.</summary>
    [Bounds(0)] public Lane<Usd> BlockReward { get; } = Lane.Output<Usd>();

    /// <summary>Accidental reorgs per year.</summary>
    public Lane<PerYear> Accidents { get; } = Lane.Output<PerYear>(p.AccidentRate);

    /// <summary>Mean depth of an accidental reorg.</summary>
    public Lane<Block> AccidentBlocks { get; } = Lane.Output<Block>(p.AccidentDepth);

    /// <summary>True in a tick in which a reorg is caused by an accident rather than by a shock or an attack.</summary>
    public FlagLane IsAccident { get; } = FlagLane.Output();

    /// <summary>
    /// Draws accidental reorgs. Call it after <see cref="ChainPorts.UpdateStatus"/> for the same tick.
    /// </summary>
    public void Step(in Tick tick, int i, ChainPorts host)
    {
        if (p.AccidentRate > 0)
        {
            var draws = tick.Words(AccidentDraw, i);
            var occurs = (draws.Uniform0 < -LaneMath.Expm1(-p.AccidentRate * tick.Years)) & host.IsUp[i];
            var depth = occurs.None ? 0 : -p.AccidentDepth * LaneMath.Log(draws.Uniform1);
            IsAccident[i] = occurs & (host.ReorgDepth[i] <= 0);
            host.ReorgDepth[i] += Vec.Where(occurs, depth);
        }

        host.ReorgDepth[i] = Vec.Min(host.ReorgDepth[i], UnfinalisedBlocks[i]);
    }
}
