namespace ScenarioGrid.Analysis.Evidence;

/// <summary>A group of inputs that are multiplied together, in order of priority.</summary>
public enum StressQuantity
{
    ShockSeverity,
    Liquidity,
    AttackerResources,
    HazardRates,
}

/// <summary>The approximate values at which a configuration starts or ceases to meet its limits.</summary>
/// <param name="Cell">The number of the cell.</param>
/// <param name="StressCase">The stress case from which the searches start, or null for the base case.</param>
/// <param name="Holds">True if the estimates meet the limits at the stated values.</param>
/// <param name="Paths">The number of paths for each value tried.</param>
/// <param name="Values">The results. There is none if the paths are too few or every search ended in an error.</param>
public sealed record BreakEven(
    long Cell, string? StressCase, bool Holds, int Paths, IReadOnlyList<BreakEvenValue> Values);

/// <summary>The break-even value of one quantity.</summary>
/// <param name="Quantity">The quantity.</param>
/// <param name="Multiple">The multiple of the stated values.</param>
/// <param name="IsFound">False if the outcome is still the same at this multiple, where the search ended.</param>
/// <param name="Amount">The relative move of the only shocked price, the venues' liquidity in USD, or null.</param>
public sealed record BreakEvenValue(StressQuantity Quantity, double Multiple, bool IsFound, double? Amount);
