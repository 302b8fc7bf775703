namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>The share of its funds that an instance loses because the rollup that holds them is robbed.</summary>
/// <param name="slot">Slot that names the chain or the rollup.</param>
public sealed class InheritedLoss(string slot) : Part
{
    /// <summary>Share of each balance that the instance in the slot still holds.</summary>
    public Lane<Fraction> HeldShare { get; } = Lane.Input<Fraction>(slot + ".heldShare", fallback: 1);

    /// <summary>The same share in the previous tick.</summary>
    public Lane<Fraction> PreviousHeldShare { get; } = Lane.State<Fraction>(1);

    /// <summary>
    /// Returns the share of the remaining funds that is lost in this tick. Call it once in every tick.
    /// </summary>
    public Vec Step(int i)
    {
        var previous = PreviousHeldShare[i];
        var falls = HeldShare[i] < previous;
        PreviousHeldShare[i] = HeldShare[i];
        return falls.None ? 0 : Vec.Where(falls, 1 - HeldShare[i] / previous);
    }
}
