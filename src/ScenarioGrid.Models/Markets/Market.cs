using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>
/// Base class of the models of an asset's reference price. All ports and stress inputs that markets have in common are
/// on <see cref="MarketPrice"/>.
/// </summary>
public abstract class Market(MarketPrice price) : Component
{
    /// <summary>The price, and the influences on it other than the asset's own price process.</summary>
    public MarketPrice MarketPrice { get; } = price;
}
