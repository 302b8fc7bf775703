namespace ScenarioGrid.Models.Parts.Claims;

/// <summary>Logit choice model for the decision to attack, given the cost and the expected gain.</summary>
/// <remarks>
/// <code>
/// share = 1 / (1 + (cost / gain)^rationality)         one half if cost equals gain, for any rationality
/// </code>
/// </remarks>
internal static class LogitAttackChoice
{
    /// <summary>Returns the share of potential attackers who attack.</summary>
    public static Vec Share(Vec cost, Vec gain, double rationality) => 1 / (1 + OddsAgainst(cost, gain, rationality));

    /// <summary>
    /// Returns the share of potential attackers who attack, with the default rationality of 4 (assumed, not
    /// calibrated).
    /// </summary>
    public static Vec Share(Vec cost, Vec gain)
    {
        var ratio = cost / Vec.Max(gain, 1e-300);
        var square = ratio * ratio;
        return 1 / (1 + square * square);
    }

    /// <summary>Returns the paths on which the attacker decides to attack, given a uniform draw.</summary>
    public static Mask Attacks(Vec uniform, Vec cost, Vec gain, double rationality) =>
        uniform * (1 + OddsAgainst(cost, gain, rationality)) < 1;

    private static Vec OddsAgainst(Vec cost, Vec gain, double rationality) =>
        LaneMath.Pow(cost / Vec.Max(gain, 1e-300), rationality);
}
