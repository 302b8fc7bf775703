namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>
/// Runs of consecutive blocks by one proposer, who is chosen for each slot independently with the same probability.
/// </summary>
/// <remarks>
/// <para>A slot is one block interval. A run lasts for at least k slots with the probability share^k.</para>
/// <para>
/// Source: Mackinga, Nadahalli and Wattenhofer (2022), section on multi-block extraction. The extension to ticks of
/// several slots was derived for this project.
/// </para>
/// </remarks>
internal static class ConsecutiveProposals
{
    /// <summary>Returns the paths on which a run of at least the required length starts in this tick.</summary>
    /// <param name="share">Probability that the proposer is chosen for a slot.</param>
    /// <param name="length">Required number of consecutive blocks.</param>
    /// <param name="slots">Number of slots in the tick.</param>
    /// <param name="u">Uniform variate.</param>
    /// <param name="slotsToSkip">Remaining slots of a run that was too short. No new run can start in them.</param>
    public static Mask DrawRunStart(double share, Vec length, Vec slots, Vec u, ref Vec slotsToSkip)
    {
        if (share is <= 0 or >= 1)
        {
            return new Vec(share) >= 1;
        }

        // After the first slot of a tick, a run can only start if another proposer had the previous slot.
        var logShare = LaneMath.Log(share);
        var freeSlots = slots - slotsToSkip;
        var canStart = freeSlots > 0;
        var runProbability = LaneMath.Exp(length * logShare);
        var noRun = (1 - runProbability)
            * LaneMath.Exp(Vec.Max(freeSlots - 1, 0) * LaneMath.Log1p(runProbability * (share - 1)));
        var isLongEnough = canStart & (u < 1 - noRun);
        var rescaledUniform = runProbability + (1 - runProbability) * Vec.Max(u - (1 - noRun), 0) / noRun;
        var shortRunLength = Vec.Floor(LaneMath.Log(rescaledUniform) / logShare);
        slotsToSkip = Vec.Select(canStart, Vec.Where(!isLongEnough, shortRunLength), slotsToSkip - slots);
        return isLongEnough;
    }
}
