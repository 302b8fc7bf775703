using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Names the class that implements a kind if each price factor of its book has an oracle and a venue.
/// </summary>
/// <param name="implementation">
/// A component with the same parameter record. <see cref="ComponentKind.WithData"/> selects it for a book that has
/// <see cref="PositionBook.Pricing"/>.
/// </param>
[AttributeUsage(AttributeTargets.Class)]
public sealed class MultiAssetAttribute(Type implementation) : Attribute
{
    /// <summary>The class that implements the kind for such a book.</summary>
    public Type Implementation { get; } = implementation;
}
