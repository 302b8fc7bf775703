namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>The risk that a token inherits from the asset whose price it follows. A dollar has none.</summary>
public sealed class UnderlyingRisk : Part
{
    /// <summary>Long-run annual variance of the underlying asset.</summary>
    public Lane<PerYear> InheritedVariance { get; } = Lane.Input<PerYear>("underlying.longRunVariance?", fallback: 0);

    /// <summary>Annual volatility of the underlying asset from systemic jumps.</summary>
    public Lane<Number> InheritedSystemicRisk { get; } = Lane.Input<Number>("underlying.systemicRisk?", fallback: 0);

    /// <summary>Adds the risk to that which a market has just published in its own start.</summary>
    public void AddTo(MarketPrice market, int i)
    {
        market.CurrentVariance[i] += InheritedVariance[i];
        market.LongRunVariance[i] += InheritedVariance[i];
        market.NormalVolatility[i] = Vec.Sqrt(market.LongRunVariance[i]);
        market.SystemicRisk[i] += InheritedSystemicRisk[i];
    }
}
