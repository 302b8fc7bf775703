using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>
/// A lender's share of its chain's block space, which limits the liquidations in each round of its keepers.
/// </summary>
/// <remarks>
/// <code>
/// claim     = liquidationGas * min(positions that await keepers, liquidationsPerBlock * blocks in the tick)
/// blocks    = max(min(keeperLatency, 12 s) / time between blocks, 1)
/// per round = min(liquidationsPerBlock, claim / all claims * blocks * gas per block / liquidationGas)
/// </code>
/// <para>
/// On a chain with short blocks, the transactions of one round fill the blocks until keepers act again. A share that
/// its owner leaves unused is not offered again in that tick.
/// </para>
/// </remarks>
public sealed class BlockSpace(Liquidators.Parameters p) : Part
{
    /// <summary>Liquidations per block without a chain and without a stated limit (30M gas / 350k).</summary>
    private const double WithoutChain = 85;

    /// <summary>Gas below which a liquidation counts as using this amount, which keeps the capacity finite.</summary>
    private const double MinGas = 1;

    private readonly double _gas = Math.Max(p.Keepers.LiquidationGas, MinGas);
    private readonly double _roundSeconds = Math.Min(p.Keepers.KeeperLatency, Keepers.DefaultBlockSeconds);

    /// <summary>Gas that the chain can execute per block, or 0 without a chain.</summary>
    public Lane<Gas> GasPerBlock { get; } = Lane.Input<Gas>("chain.gasPerBlock", fallback: 0);

    /// <summary>Time between the chain's blocks.</summary>
    public Lane<Second> ChainBlockInterval { get; } =
        Lane.Input<Second>("chain.blockInterval", fallback: Keepers.DefaultBlockSeconds);

    /// <summary>Gas that the lender claims. It stays 0 if no other lender can claim any.</summary>
    public Lane<Gas> GasClaim { get; } = Lane.Push<Gas>("chain.gasClaim");

    /// <summary>Total claims on the chain's block space.</summary>
    public Lane<Gas> TotalGasClaim { get; } = Lane.Input<Gas>("chain.totalGasClaim", fallback: 0);

    /// <summary>Claims block space for the positions that await keepers.</summary>
    public void Claim(in Tick tick, Vec positions, int i)
    {
        var blocks = Vec.Max(tick.Seconds / ChainBlockInterval[i], 1);
        var cap = p.LiquidationsPerBlock;
        GasClaim[i] = _gas * (cap.IsNone ? positions : Vec.Min(positions, cap * blocks));
    }

    /// <summary>Returns the number of liquidations that fit into one round.</summary>
    public Vec GetRoundCapacity(int i)
    {
        var gas = GasPerBlock[i] * Vec.Max(_roundSeconds / ChainBlockInterval[i], 1);
        var byChain = ClaimPorts.GetShare(GasClaim[i], TotalGasClaim[i]) * gas / _gas;
        var withoutChain = p.LiquidationsPerBlock.IsNone ? WithoutChain : p.LiquidationsPerBlock.Value;
        return Vec.Select(GasPerBlock[i] > 0, Vec.Min(byChain, p.LiquidationsPerBlock.Value), withoutChain);
    }
}
