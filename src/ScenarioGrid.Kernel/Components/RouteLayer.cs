namespace ScenarioGrid.Kernel.Components;

/// <summary>A measure of an insurer that bears one layer of the theft by an <see cref="AttackRoute"/>.</summary>
/// <param name="Measure">The name of the measure, such as "fund.unpaid".</param>
/// <param name="Attachment">The part of the theft that others bear first, in USD.</param>
/// <param name="Width">The most that the layer bears, in USD.</param>
/// <param name="Balance">The initial value of a measure that the layer lowers, or null if it raises a loss.</param>
public sealed record RouteLayer(
    string Measure, double Attachment, double Width = double.PositiveInfinity, double? Balance = null);
