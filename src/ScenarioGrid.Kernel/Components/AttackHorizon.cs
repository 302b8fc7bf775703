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
    /// An attack that started too late counts as unfinished on every path, even where a defence happened to stop it.
    /// Otherwise the results would show the successes of the defence, but not the losses where it fails. An attack that
    /// the attacker decided not to attempt does not count as unfinished.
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
