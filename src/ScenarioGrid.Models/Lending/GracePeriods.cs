using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending;

/// <summary>Aave's grace periods after a halt of the chain and after a pause of the protocol.</summary>
/// <remarks>
/// <para>
/// After a halt, the price oracle sentinel blocks new loans, and liquidations unless the health factor is below
/// fullCloseHealth. After a pause, loans are possible but no position can be liquidated.
/// </para>
/// <para>Source: aave-v3-origin, ValidationLogic.sol, PriceOracleSentinel.sol and PoolConfigurator.sol.</para>
/// </remarks>
/// <param name="afterHalt">Length of the period after a halt, in seconds.</param>
/// <param name="afterPause">Length of the period after a pause, in seconds.</param>
public sealed class GracePeriods(double afterHalt, double afterPause) : Part
{
    /// <summary>Remaining grace period after a halt of the chain.</summary>
    public Lane<Second> GraceAfterHalt { get; } = Lane.State<Second>();

    /// <summary>Remaining grace period after a pause.</summary>
    public Lane<Second> GraceAfterPause { get; } = Lane.State<Second>();

    /// <summary>Advances both periods, and returns the paths on which new loans are blocked in this tick.</summary>
    internal Mask Advance(in Tick tick, Keepers keepers, int i)
    {
        if (afterHalt + afterPause == 0)
        {
            return false;
        }

        GraceAfterHalt[i] = Vec.Select(keepers.ChainIsUp[i], Vec.Max(GraceAfterHalt[i] - tick.Seconds, 0), afterHalt);
        GraceAfterPause[i] =
            Vec.Select(keepers.Halted.IsOn(i), afterPause, Vec.Max(GraceAfterPause[i] - tick.Seconds, 0));
        return GraceAfterHalt[i] > 0;
    }

    /// <summary>Returns the paths on which an unhealthy position can be liquidated.</summary>
    /// <param name="isDeep">Paths on which its health factor is so low that the sentinel does not protect it.</param>
    /// <param name="i">Index of the vector of paths.</param>
    internal Mask AllowLiquidation(Mask isDeep, int i) =>
        (isDeep | (GraceAfterHalt[i] <= 0)) & (GraceAfterPause[i] <= 0);
}
