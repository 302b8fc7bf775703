using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Perpetuals;

/// <summary>A book of perpetual positions, with the figures that describe how it differs from its file.</summary>
/// <param name="Book">The positions of the selected market.</param>
/// <param name="OtherPositions">The number of positions in the file's other markets.</param>
/// <param name="SharedMarginShare">The share of the value whose margin also backs other positions.</param>
internal sealed record LoadedPerpetualBook(PerpetualBook Book, int OtherPositions, double SharedMarginShare)
{
    /// <summary>The error that merging rows causes in the value of the liquidatable positions.</summary>
    public double LiquidatableError { get; init; }

    /// <summary>The error that merging rows causes in the total negative equity.</summary>
    public double DeficitError { get; init; }
}
