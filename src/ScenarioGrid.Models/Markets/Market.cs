using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>What an asset is worth: all that others read and turn is at its price.</summary>
public abstract class Market(MarketPrice price) : Component
{
    /// <summary>The price, and what moves it besides the asset's own process.</summary>
    public MarketPrice MarketPrice { get; } = price;
}
