namespace ScenarioGrid.Models.Parts.Blocks;

/// <summary>What a chain or a rollup offers those who live on it: whatever they read is here, under one name.</summary>
/// <remarks>
/// <code>
/// delay = that of a block + time halted so far, at most a day         while no blocks are made; nothing is included
/// reorg = rise of its dial                                            blocks undone, once for each shock
/// </code>
/// </remarks>
/// <param name="finality">How the time until a transaction is final is measured.</param>
public sealed class Host(Over finality) : Part
{
    /// <summary>Longest expected delay that is told.</summary>
    public const double DelayLimit = 86_400;

    /// <summary>From one half on no blocks are made.</summary>
    public Lane<Fraction> Halted { get; } = Lane.Dial<Fraction>(0);

    /// <summary>Gas that protocols and traders used in the last tick: it bids for the blocks of this one.</summary>
    public Lane<Gas> ProtocolGas { get; } = Lane.Inbox<Gas>();

    /// <summary>Seconds of the halt so far.</summary>
    public Lane<Second> HaltTime { get; } = Lane.State<Second>();

    /// <summary>1 while blocks are made.</summary>
    [Called("share of time open")]
    [Bounds(0, 1)] public Lane<Fraction> IsUp { get; } = Lane.Output<Fraction>(1, Over.Mean);

    /// <summary>Blocks made in this tick, in expectation over missed slots; of a sharded chain by each shard.</summary>
    [Bounds(0)] public Lane<Block> Blocks { get; } = Lane.Output<Block>();

    /// <summary>Price of gas; mean over the ticks as a measure.</summary>
    [Bounds(0)] public Lane<Gwei> GasPrice { get; } = Lane.Output<Gwei>(0, Over.Mean);

    /// <summary>Price of gas; the highest as a measure.</summary>
    [Bounds(0)] public Lane<Gwei> GasPriceMax { get; } = Lane.Output<Gwei>(0, Over.Max);

    /// <summary>Price of the token that pays for gas.</summary>
    [Bounds(0)] public Lane<UsdPerToken> NativePrice { get; } = Lane.Output<UsdPerToken>();

    /// <summary>Rise of the gas price, in percent, when protocols use one percent more gas: their share of the demand
    /// over its elasticity.</summary>
    [Bounds(0)] public Lane<Number> FeeResponse { get; } = Lane.Output<Number>();

    /// <summary>Probability per block that a standard bid is included; of a sharded chain, one over the expected delay
    /// of its home app in slots, messages to other shards and repetitions included.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Inclusion { get; } = Lane.Output<Fraction>(1);

    /// <summary>Probability per block that a bid by a fixed rule is included: a multiple of the usual price, whatever
    /// the market does.</summary>
    [Called("reachable by fixed bids")]
    [Bounds(0, 1)] public Lane<Fraction> StaticInclusion { get; } = Lane.Output<Fraction>(1, Over.Mean);

    /// <summary>Expected time until a standard bid is done, at most a day; mean over the ticks as a measure.</summary>
    [Bounds(0, DelayLimit)] public Lane<Second> Delay { get; } = Lane.Output<Second>(0, Over.Mean);

    /// <summary>Expected time until a standard bid is done; the longest as a measure.</summary>
    [Bounds(0, DelayLimit)] public Lane<Second> DelayMax { get; } = Lane.Output<Second>(0, Over.Max);

    /// <summary>Wait that no bid shortens: 0 where blocks go to who pays most, else the line before them.</summary>
    [Bounds(0, DelayLimit)] public Lane<Second> QueueTime { get; } = Lane.Output<Second>();

    /// <summary>Expected time until a transaction included now is final.</summary>
    [Bounds(0)] public Lane<Second> FinalityDelay { get; } = Lane.Output<Second>(0, finality);

    /// <summary>Blocks that a shock or an attacker undoes, in the tick in which it rises.</summary>
    public Lane<Block> Reorg { get; } = Lane.Dial<Block>(0);

    /// <summary>That of the last tick.</summary>
    public Lane<Block> ReorgBefore { get; } = Lane.State<Block>();

    /// <summary>Blocks undone in the tick.</summary>
    [Bounds(0)] public Lane<Block> ReorgDepth { get; } = Lane.Output<Block>();

    /// <summary>Time from block to block.</summary>
    [Bounds(0)] public Lane<Second> BlockInterval { get; } = Lane.Output<Second>();

    /// <summary>Counts the time of a halt, and the blocks undone.</summary>
    public void Run(int i, Mask up, double seconds)
    {
        ReorgDepth[i] = Vec.Where(up, Vec.Max(Reorg[i] - ReorgBefore[i], 0));
        ReorgBefore[i] = Reorg[i];
        IsUp[i] = up.AsOne();
        HaltTime[i] = Vec.Select(up, 0, HaltTime[i] + seconds);
    }

    /// <summary>In a halt nothing is included, and the delay is that of the halt and of the time from block to
    /// block.</summary>
    public void Wait(int i, Mask up, Vec block)
    {
        BlockInterval[i] = block;
        if (!up.All)
        {
            Inclusion[i] = Vec.Where(up, Inclusion[i]);
            Delay[i] = Vec.Select(up, Delay[i], Vec.Min(block + HaltTime[i], DelayLimit));
        }

        DelayMax[i] = Delay[i];
    }
}
