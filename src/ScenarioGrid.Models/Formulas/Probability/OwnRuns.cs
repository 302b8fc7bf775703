namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>Runs of blocks that one proposer makes, when he proposes each with the same chance.</summary>
/// <remarks>
/// <code>
/// the length of a run is geometric: at least k with probability share^k
/// </code>
/// <para>Source: Mackinga, Nadahalli and Wattenhofer (2022), section on multi-block extraction; own derivation for
/// ticks of several slots.</para>
/// </remarks>
public static class OwnRuns
{
    /// <summary>Whether a run of so many own blocks begins in a tick.</summary>
    /// <param name="share">Chance that a slot is his.</param>
    /// <param name="length">Blocks that are needed.</param>
    /// <param name="slots">Slots of the tick.</param>
    /// <param name="u">A uniform.</param>
    /// <param name="passedOver">Slots of a run that was too short; they are passed over.</param>
    public static Mask Begin(double share, Vec length, Vec slots, Vec u, ref Vec passedOver)
    {
        if (share is <= 0 or >= 1)
        {
            return new Vec(share) >= 1;
        }

        // At the later slots of a tick a run begins only where the slot before is another's.
        var logShare = LaneMath.Log(share);
        var free = slots - passedOver;
        var isOver = free > 0;
        var chance = LaneMath.Exp(length * logShare);
        var none = (1 - chance) * LaneMath.Exp(Vec.Max(free - 1, 0) * LaneMath.Log1p(chance * (share - 1)));
        var isLong = isOver & (u < 1 - none);
        var rest = chance + (1 - chance) * Vec.Max(u - (1 - none), 0) / none;
        var run = Vec.Floor(LaneMath.Log(rest) / logShare);
        passedOver = Vec.Select(isOver, Vec.Where(!isLong, run), passedOver - slots);
        return isLong;
    }
}
