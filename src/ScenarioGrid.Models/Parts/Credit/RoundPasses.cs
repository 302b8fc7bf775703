namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>The division of a tick's rounds of liquidation into a bounded number of passes.</summary>
/// <remarks>
/// The first rounds have a pass each, because most of a cascade happens in them. The other passes share the rest.
/// </remarks>
internal static class RoundPasses
{
    /// <summary>Largest number of passes in a tick.</summary>
    public const int MaxPasses = 32;

    private const int SingleRoundPasses = 16;

    /// <summary>Returns the number of rounds that a pass stands for, given the number of rounds that remain.</summary>
    public static Vec GetRounds(int pass, Vec remaining) =>
        pass < SingleRoundPasses ? Vec.Min(remaining, 1) : -Vec.Floor(-remaining / (MaxPasses - pass));
}
