namespace ScenarioGrid.Models.Formulas.Fees;

/// <summary>The EIP-4844 blob base fee under demand that falls as the fee rises.</summary>
/// <remarks>
/// <para>
/// A slot is one block interval. Let y be the log of the fee in wei, p the share of slots with a block, and u the
/// demand for blobs divided by the target. The fee cannot fall below one wei, so y is at least 0.
/// </para>
/// <code>
/// u                    = (demand / p) * (fee / reference)^(-elasticity)
/// m                    = maxBlobs / target
/// a                    = target * BlobGas * p / updateFraction
/// change of y per slot = a * (min(u, m) - 1)
/// </code>
/// <para>Blocks are full while u is above m. After that, u approaches 1 along a logistic curve:</para>
/// <code>
/// slots with full blocks  = ln(u / m) / (elasticity * a * (m - 1))
/// y after s further slots = y + ln(u + (1 - u) * exp(-elasticity * a * s)) / elasticity
/// equilibrium fee         = reference * (demand / p)^(1 / elasticity)
/// </code>
/// <para>
/// The protocol updates the fee once per block. This model uses continuous time, which gives the same equilibrium and
/// the same rise during full blocks, but lags by half a block.
/// </para>
/// <para>
/// Source: EIP-4844 and EIP-7691. The solution for elastic demand (a logistic equation) was derived for this project.
/// </para>
/// </remarks>
/// <param name="target">Blobs per block at which the fee is unchanged.</param>
/// <param name="maxBlobs">Maximum blobs per block, above <paramref name="target"/>.</param>
/// <param name="updateFraction">Excess blob gas that raises the log of the fee by 1.</param>
/// <param name="elasticity">Price elasticity of the demand for blobs, positive.</param>
/// <param name="reference">Fee at which demand is specified, in gwei; at least one wei.</param>
internal sealed class BlobMarket(
    double target, double maxBlobs, double updateFraction, double elasticity, double reference)
{
    /// <summary>Gas of one blob: 2^17.</summary>
    public const long BlobGas = 131_072;

    private const double GweiPerWei = 1e-9;

    private readonly double _logReference = LaneMath.Log(reference / GweiPerWei);
    private readonly double _logFeeStep = target * BlobGas / updateFraction;
    private readonly double _maxUsage = maxBlobs / target;

    /// <summary>Converts the log of a fee in wei to the fee in gwei.</summary>
    public static Vec Fee(Vec logFee) => GweiPerWei * LaneMath.Exp(logFee);

    /// <summary>Returns the log of the equilibrium fee in wei, at which demand equals the target.</summary>
    /// <param name="demand">Demand for blobs at the reference fee, divided by the target; above 0.</param>
    public double EquilibriumLogFee(double demand) => Math.Max(_logReference + LaneMath.Log(demand) / elasticity, 0);

    /// <summary>Returns the log of the fee in wei after the slots of a tick.</summary>
    /// <param name="logFee">Log of the fee in wei before the tick, at least 0.</param>
    /// <param name="slots">Number of slots, at least 1.</param>
    /// <param name="demand">Demand for blobs at the reference fee, divided by the target; at least 0.</param>
    /// <param name="proposing">Share of slots with a block; 0 in a halt.</param>
    public Vec Next(Vec logFee, int slots, Vec demand, Vec proposing)
    {
        var hasBlocks = proposing > 0;
        var blocks = Vec.Select(hasBlocks, proposing, 1);
        var a = _logFeeStep * blocks;
        var logUsage = elasticity * (_logReference - logFee) + LaneMath.Log(Vec.Max(demand / blocks, 1e-300));
        var slotsUntilNotFull = (logUsage - LaneMath.Log(_maxUsage)) / (elasticity * (_maxUsage - 1) * a);
        var fullSlots = Vec.Clamp(slotsUntilNotFull, 0, slots);
        var usage = Vec.Min(LaneMath.Exp(Vec.Min(logUsage, 100)), _maxUsage);
        var decay = LaneMath.Exp(-elasticity * (a * (slots - fullSlots)));
        var change = a * fullSlots * (_maxUsage - 1) + LaneMath.Log(usage + (1 - usage) * decay) / elasticity;
        return Vec.Select(hasBlocks, Vec.Max(logFee + change, 0), logFee);
    }
}
