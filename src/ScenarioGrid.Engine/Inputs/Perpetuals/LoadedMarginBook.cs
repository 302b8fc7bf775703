using ScenarioGrid.Kernel.Margin;

namespace ScenarioGrid.Engine.Inputs.Perpetuals;

/// <summary>A book of perpetual positions, with what was found when its file was read.</summary>
/// <param name="Book">The accounts.</param>
/// <param name="OtherPositions">The number of positions in the markets that were not selected.</param>
/// <param name="Reconciliation">The comparison with the exchange's liquidation prices.</param>
public sealed record LoadedMarginBook(MarginBook Book, int OtherPositions, Reconciliation Reconciliation);
