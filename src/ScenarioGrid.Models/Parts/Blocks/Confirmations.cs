namespace ScenarioGrid.Models.Parts.Blocks;

/// <summary>Parameters of <see cref="Confirmations"/>.</summary>
public sealed record ConfirmationParameters : PartParameters
{
    /// <summary>Blocks, that of the deposit included, after which a deposit on the source chain counts; one that is
    /// final counts at once, so that a large number waits for finality.</summary>
    [Bounds(1, 100_000, Whole = true)] public Quantity<Block> Confirmations { get; init; } = new(100_000);

    /// <summary>Value that somebody deposits, and spends again in the blocks that the chain takes instead (Ethereum
    /// Classic, August 2020: 5.6M USD).</summary>
    [Bounds(0, 1e12), Chance("larger double spends", Worse.Higher)]
    public Quantity<Usd> SpentTwice { get; init; } = new(5.6e6);
}

/// <summary>Deposits on a chain that count after some blocks, and what is lost when it undoes more.</summary>
/// <remarks>
/// <code>
/// wait   = min((confirmations - 1) interval, time until a block is final)
/// undone = min(spentTwice, value in reach)        where the blocks undone take longer than the wait
/// </code>
/// <para>Honest deposits that are undone are made again. Whoever sees both branches deposits on the one, and spends the
/// same money on the other. Source: as <see cref="Reversals"/>; own derivation.</para>
/// </remarks>
public sealed class Confirmations(ConfirmationParameters p) : Part
{
    /// <summary>Time until a block of the source chain is final; 2.5 epochs of Ethereum where none is named.</summary>
    public Lane<Second> ChainFinality { get; } = Lane.Input<Second>("chain.finalityDelay", absent: 960);

    /// <summary>Time from block to block of the source chain.</summary>
    public Lane<Second> BlockInterval { get; } = Lane.Input<Second>("chain.blockInterval", absent: 12);

    /// <summary>Blocks that the source chain undoes in the tick.</summary>
    public Lane<Block> ReorgDepth { get; } = Lane.Input<Block>("chain.reorgDepth", absent: 0);

    /// <summary>Value paid for deposits that were undone after they had counted, so far.</summary>
    [Harm] [Called("value lost to deposits undone")] [Bounds(0)]
    public Lane<Usd> Undone { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Time until a deposit counts.</summary>
    public Vec Wait(int i) => Vec.Min((p.Confirmations - 1) * BlockInterval[i], ChainFinality[i]);

    /// <summary>Books what is lost in the tick where deposits count, and returns it. Reach is the most that can be paid
    /// for one.</summary>
    public Vec Undo(int i, Mask isOpen, Vec reach)
    {
        var lost = Vec.Where(isOpen & (ReorgDepth[i] * BlockInterval[i] > Wait(i)), Vec.Min(reach, p.SpentTwice));
        Undone[i] += lost;
        return lost;
    }
}
