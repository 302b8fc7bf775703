namespace ScenarioGrid.Models.Formulas.Pricing;

/// <summary>How far a position may drift before a trade pays for itself.</summary>
public static class TradingBand
{
    /// <summary>Gap between what one holds and wants to hold, beyond which one trades back to the edge: (3/2 cost g^2 /
    /// aversion)^(1/3). In tokens an option for the hedge of options; in weight for a portfolio.</summary>
    /// <param name="cost">Share of the price that a trade costs.</param>
    /// <param name="bend">Change g of what one wants by a move of 100 %: gamma times the price of an option, w (1 - w)
    /// of a weight w.</param>
    /// <param name="aversion">Aversion to risk, for a loss of the price of one token, or of the whole
    /// portfolio.</param>
    public static Vec Edge(Vec cost, Vec bend, double aversion) => CubeRoot(1.5 * cost * bend * bend / aversion);

    private static Vec CubeRoot(Vec x) => Vec.Where(x > 1e-300, LaneMath.Exp(LaneMath.Log(Vec.Max(x, 1e-300)) / 3));
}
