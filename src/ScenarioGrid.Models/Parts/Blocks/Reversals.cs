namespace ScenarioGrid.Models.Parts.Blocks;

/// <summary>Parameters of <see cref="Reversals"/>.</summary>
public sealed record ReversalParameters : PartParameters
{
    /// <summary>Accidents per year in which many blocks are undone (Bitcoin had two from 2009 to 2025).</summary>
    [Bounds(0, 1000)] public Quantity<PerYear> AccidentRate { get; init; } = new(0);

    /// <summary>Blocks that an accident undoes, the mean (Bitcoin, March 2013: 24; Beacon chain, May 2022:
    /// 7).</summary>
    [Bounds(1, 100_000)] public Quantity<Block> AccidentDepth { get; init; } = new(7);
}

/// <summary>What can undo the blocks of a base chain: accidents, and somebody who makes more blocks than the
/// rest.</summary>
/// <remarks>
/// <code>
/// undone = min(those of the host + those of an accident, blocks that are not final)
/// accident  with probability 1 - exp(-accidentRate h), exponential with mean accidentDepth
/// </code>
/// <para>Sources: BIP 50 (March 2013); Beacon chain, slots 3,887,075 to 3,887,081 (25 May 2022).</para>
/// </remarks>
public sealed class Reversals(ReversalParameters p) : Part
{
    /// <summary>Blocks that can be undone where finality is a matter of odds.</summary>
    public const double Endless = 1e12;

    private const int AccidentDraw = 7;

    /// <summary>Blocks that can still be undone: those that are not final.</summary>
    [Bounds(0, Endless)] public Lane<Block> Undoable { get; } = Lane.Output<Block>(Endless);

    /// <summary>Share of all blocks that somebody could make who wants to undo others.</summary>
    [Called("share of the blocks that an attacker can make")]
    [Bounds(0, 1)] public Lane<Fraction> RivalShare { get; } = Lane.Output<Fraction>();

    /// <summary>Blocks that he undoes without luck.</summary>
    [Bounds(0, Endless)] public Lane<Block> SureDepth { get; } = Lane.Output<Block>();

    /// <summary>What a block pays who makes it.</summary>
    [Bounds(0)] public Lane<Usd> BlockReward { get; } = Lane.Output<Usd>();

    /// <summary>Accidents per year.</summary>
    public Lane<PerYear> Accidents { get; } = Lane.Output<PerYear>(p.AccidentRate);

    /// <summary>Blocks that one undoes, the mean.</summary>
    public Lane<Block> AccidentBlocks { get; } = Lane.Output<Block>(p.AccidentDepth);

    /// <summary>1 in a tick in which an accident undoes blocks, as opposed to a shock or an attack.</summary>
    [Bounds(0, 1)] public Lane<Fraction> IsAccident { get; } = Lane.Output<Fraction>();

    /// <summary>Lets accidents happen, after the host has been told of its tick.</summary>
    public void Step(in Tick tick, int i, Host host)
    {
        if (p.AccidentRate > 0)
        {
            var words = tick.Words(AccidentDraw, i);
            var strikes = (words.Uniform0 < -LaneMath.Expm1(-p.AccidentRate * tick.Years)) & (host.IsUp[i] > 0);
            var depth = strikes.None ? 0 : -p.AccidentDepth * LaneMath.Log(words.Uniform1);
            IsAccident[i] = (strikes & (host.ReorgDepth[i] <= 0)).AsOne();
            host.ReorgDepth[i] += Vec.Where(strikes, depth);
        }

        host.ReorgDepth[i] = Vec.Min(host.ReorgDepth[i], Undoable[i]);
    }
}
