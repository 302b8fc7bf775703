namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>The longest ticks at which liquidations are accurate, and the time that they take after a shock.</summary>
/// <remarks>
/// The number of liquidations in a tick follows its blocks, but all of them see the price at the end of the tick. In a
/// fast fall, a long tick therefore overstates losses. The figures are measured in docs/method/time-step.md.
/// </remarks>
internal static class LiquidationTicks
{
    /// <summary>Time in which keepers work off the liquidations that a shock causes, in seconds (assumed).</summary>
    public const double CascadeTime = 1800;

    /// <summary>The limit for loans that are liquidated by auction or by redistribution.</summary>
    public static TickLimit StagedLoans { get; } =
        new(60, "loans are liquidated at the price at the end of a tick") { AppliesOnlyUnderStress = true };

    /// <summary>Returns the limit for leveraged positions.</summary>
    public static TickLimit GetMarginLimit(double blockSeconds) =>
        new(blockSeconds, "a fast fall uses up the maintenance margin within a few blocks")
        {
            AppliesOnlyUnderStress = true,
        };
}
