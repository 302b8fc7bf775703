namespace ScenarioGrid.Models.Shocks;

/// <summary>A chain reorganisation, which replaces the most recent blocks.</summary>
/// <remarks>
/// <code>
/// depth of the reorganisation = severity * blocks
/// </code>
/// <para>
/// The shock causes a single reorganisation, at its onset.
/// </para>
/// <para>
/// Source: Bitcoin reorganised 24 blocks in March 2013 (BIP 50, the default), the Beacon Chain 7 blocks in May 2022,
/// and Ethereum Classic 3,693 blocks in August 2020.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   bitcoin: {kind: proof-of-work-chain}
/// stress:
///   - {at: 1h, shock: chain-reorganisation, chain: bitcoin, blocks: 6 blocks}
/// </code></example>
[Shock("chain-reorganisation", "chain", "reorg")]
[ShockPhrase("{target} has a reorganisation of {size}", Size = "blocks")]
[MainParameters("blocks")]
public sealed class ChainReorganisation(ChainReorganisation.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Depth of the reorganisation at severity 1.</summary>
        [DisplayName("depth")]
        [Sourced("BIP 50", IsEstimate = true)]
        [Bounds(1, 100_000)] public Quantity<Block> Blocks { get; init; } = new(24);
    }

    public override double ValueAt(double seconds, double severity) => severity * p.Blocks;

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [];
}
