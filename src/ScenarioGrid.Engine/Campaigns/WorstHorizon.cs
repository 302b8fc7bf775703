using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>A request for the worst value that a measure would have if the scenario ended at any later tick.</summary>
/// <param name="FirstTick">The index of the first tick at whose end the measure is read.</param>
/// <param name="Low">The lower limit of the measure, or negative infinity.</param>
/// <param name="High">The upper limit of the measure, or infinity.</param>
internal sealed record WorstHorizon(
    int FirstTick, double Low = double.NegativeInfinity, double High = double.PositiveInfinity)
{
    /// <summary>Returns true if a value has less headroom than another. It is false if either is NaN.</summary>
    public bool IsWorse(double value, double other) => GetHeadroom(value) < GetHeadroom(other);

    /// <inheritdoc cref="IsWorse(double, double)"/>
    public Mask IsWorse(Vec value, Vec other) =>
        Vec.Min(High - value, value - Low) < Vec.Min(High - other, other - Low);

    private double GetHeadroom(double value) => Math.Min(High - value, value - Low);
}
