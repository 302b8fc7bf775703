namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>The race between the owner of a position and keepers within a tick.</summary>
/// <remarks>
/// The owner of a liquidatable position rescues it only by acting no later than keepers do. An owner who acts later in
/// the tick defends what keepers have left. A long tick therefore gives owners no extra time after a price jump.
/// </remarks>
/// <param name="BeforeKeepers">Probability that an owner acts no later than keepers' first round.</param>
/// <param name="InTick">Probability that an owner acts in the tick.</param>
public readonly record struct BorrowerRace(Vec BeforeKeepers, Vec InTick)
{
    /// <summary>True once keepers have acted in the tick.</summary>
    public bool IsOver { get; init; }

    /// <summary>Creates the race between owners with a mean reaction time in seconds and keepers.</summary>
    public static BorrowerRace Create(in Tick tick, double reactionDelay, Keepers chain, in Attempts keepers, int i)
    {
        var owner = chain.GetAttempts(tick, reactionDelay, chain.Inclusion[i], i);
        return new BorrowerRace(owner.GetProbabilityBefore(keepers), owner.Probability);
    }

    /// <summary>Returns the paths on which an owner acts now, and those on which it acts after keepers.</summary>
    /// <param name="uniform">The owner's uniform variate in this tick.</param>
    /// <param name="isLiquidatable">Paths on which keepers may liquidate the position.</param>
    public (Mask Now, Mask Later) Decide(Vec uniform, Mask isLiquidatable)
    {
        var acts = uniform < InTick;
        var isSlower = acts & (uniform >= BeforeKeepers);
        return IsOver ? (isSlower, false) : (acts & !(isSlower & isLiquidatable), isSlower & isLiquidatable);
    }
}
