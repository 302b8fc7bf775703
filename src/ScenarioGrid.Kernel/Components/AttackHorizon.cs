using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Kernel.Components;

/// <summary>The end-of-scenario rule that every attack applies after its last tick.</summary>
public static class AttackHorizon
{
    /// <summary>
    /// Marks an attack as blocked by <see cref="AttackBlocker.Horizon"/> on the paths where it is unfinished and has
    /// not succeeded.
    /// </summary>
    /// <remarks>
    /// An attack that started too late counts as unfinished even on a path where a defence happened to stop it, because
    /// the paths on which the defence fails cannot show their loss. A deterred attack does not count as unfinished.
    /// </remarks>
    /// <param name="attack">The attack, after its last tick.</param>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="isUnfinished">Paths on which the scenario is too short for the pay-off to arrive.</param>
    public static void BlockIfUnfinished(Attack attack, int i, Mask isUnfinished)
    {
        ArgumentNullException.ThrowIfNull(attack);
        var isBlocked = isUnfinished & !attack.Success[i];
        attack.BlockedBy[i] = Vec.Select(isBlocked, (int)AttackBlocker.Horizon, attack.BlockedBy[i]);
    }
}
