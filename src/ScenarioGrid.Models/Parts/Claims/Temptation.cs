namespace ScenarioGrid.Models.Parts.Claims;

/// <summary>Whether those who could cheat do.</summary>
/// <remarks>
/// <code>
/// share = 1 / (1 + (cost / prize)^rationality)         half where both are equal, whatever the rationality
/// </code>
/// </remarks>
public static class Temptation
{
    /// <summary>Share of those who could that do.</summary>
    public static Vec Share(Vec cost, Vec prize, double rationality) => 1 / (1 + Odds(cost, prize, rationality));

    /// <summary>The same with the usual rationality of 4 (own assumption).</summary>
    public static Vec Share(Vec cost, Vec prize)
    {
        var ratio = cost / Vec.Max(prize, 1e-300);
        var square = ratio * ratio;
        return 1 / (1 + square * square);
    }

    /// <summary>Paths on which they do, by a uniform.</summary>
    public static Mask Yields(Vec uniform, Vec cost, Vec prize, double rationality) =>
        uniform * (1 + Odds(cost, prize, rationality)) < 1;

    private static Vec Odds(Vec cost, Vec prize, double rationality) =>
        LaneMath.Pow(cost / Vec.Max(prize, 1e-300), rationality);
}
