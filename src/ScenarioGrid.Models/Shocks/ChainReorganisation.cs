namespace ScenarioGrid.Models.Shocks;

/// <summary>A chain that undoes its last blocks.</summary>
/// <remarks>
/// <code>
/// reorg(t) = severity blocks                 held; the chain undoes what it rises by, once
/// </code>
/// <para>Source: Bitcoin, March 2013: 24 blocks (BIP 50), the default; Beacon chain, May 2022: 7; Ethereum Classic,
/// August 2020: 3,693.</para>
/// </remarks>
[Shock("chain-reorganisation", "chain", "reorg")]
public sealed class ChainReorganisation(ChainReorganisation.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Blocks undone at severity 1.</summary>
        [Bounds(1, 100_000)] public Quantity<Block> Blocks { get; init; } = new(24);
    }

    public override double At(double seconds, double severity) => severity * p.Blocks;
}
