namespace ScenarioGrid.Models.Attacks;

/// <summary>The tick length that an attack needs if it plays out over many blocks.</summary>
internal static class AttackWindow
{
    /// <summary>An attack acts on its target one tick late, so this keeps the delay at 2 % of its duration.</summary>
    private const double Ticks = 50;

    /// <summary>Returns the tick limit of an attack that lasts for the given time.</summary>
    public static TickLimit GetTickLimit(double seconds, double blockSeconds) =>
        new(Math.Max(seconds / Ticks, blockSeconds), "the attack needs 50 ticks over its duration")
        {
            AppliesOnlyUnderStress = true,
        };
}
