namespace ScenarioGrid.Models.Formulas.Security;

/// <summary>What an attacker loses who moves the spot of a constant-product pool for a block.</summary>
/// <remarks>
/// <code>
/// pool with value R on each side, spot moved to q times itself, fee aside:
///     pays in R (sqrt(q) - 1), receives R (1 - 1/sqrt(q)), loses R (sqrt(q) - 1)^2 / sqrt(q) when arbitrage reverts it
/// </code>
/// <para>Source: Mackinga, Nadahalli and Wattenhofer, "TWAP oracle attacks: easier done than said?" (2022).</para>
/// </remarks>
public static class TwapManipulation
{
    /// <summary>Loss of one block when arbitrage brings the price back, without fees.</summary>
    public static Vec Loss(Vec side, Vec spot)
    {
        var root = Vec.Sqrt(spot);
        return side * (root - 1) * (root - 1) / root;
    }
}
