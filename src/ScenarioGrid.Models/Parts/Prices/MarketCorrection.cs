namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>The correction of a price from the slot <c>market</c>, which may also name an oracle.</summary>
/// <remarks>Holdings are worth their market price, however stale or wrong that oracle is.</remarks>
public sealed class MarketCorrection : Part
{
    /// <summary>Natural logarithm of the oracle price divided by the market price, or 0 for a market.</summary>
    public Lane<Number> MarketError { get; } = Lane.Input<Number>("market.error?", fallback: 0);

    /// <summary>Returns the market price, given the price of the instance in the slot.</summary>
    public Vec Apply(Lane price, int i) =>
        Vec.Equal(MarketError[i], 0).All ? price[i] : price[i] * LaneMath.Exp(-MarketError[i]);
}
