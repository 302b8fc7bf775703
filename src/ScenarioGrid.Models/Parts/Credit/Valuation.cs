using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>The market price of a token that a contract values by an oracle.</summary>
/// <remarks>
/// <para>Only contract logic may use the oracle price. Measures and the decisions of simulated agents use this part, so
/// that they stay correct when the oracle is wrong.</para>
/// <code>
/// market price  price of the connected market, or oracle price * exp(-oracleError) if there is none
/// sale value    spot price of the venue, or the market price while the venue is down or empty
/// </code>
/// </remarks>
/// <param name="marketRoute">
/// Slots and output that give the price on the token's market. This price takes precedence over the one that the oracle
/// tracks, because an oracle may track the wrong asset.
/// </param>
/// <param name="acceptsMarket">True if the oracle slot may also name a market, which acts as a perfect oracle.</param>
/// <param name="oracleSlot">Slot that names the oracle.</param>
public sealed class Valuation(
    string marketRoute = "router/market.price", bool acceptsMarket = false, string oracleSlot = "oracle") : Part
{
    /// <summary>Natural logarithm of the oracle price divided by the market price.</summary>
    public Lane<Number> OracleError { get; } =
        Lane.Input<Number>(oracleSlot + (acceptsMarket ? ".error?" : ".error"), fallback: 0);

    /// <summary>Price on the token's market, or 0 if no market is connected.</summary>
    public Lane<UsdPerToken> NamedMarketPrice { get; } = Lane.Input<UsdPerToken>(marketRoute, fallback: 0);

    /// <summary>Returns the market price in dollars per token.</summary>
    public Vec MarketPrice(Vec oraclePrice, int i)
    {
        var connectedPrice = NamedMarketPrice[i];
        var isConnected = connectedPrice > 0;
        return isConnected.All
            ? connectedPrice
            : Vec.Select(isConnected, connectedPrice, oraclePrice * LaneMath.Exp(-OracleError[i]));
    }

    /// <summary>Returns the oracle price divided by the market price.</summary>
    public Vec OracleRatio(Vec oraclePrice, int i) => oraclePrice / MarketPrice(oraclePrice, i);

    /// <summary>Returns the dollars per token that a forced seller can expect at a venue.</summary>
    public Vec SaleValue(Orders<Token> venue, Vec oraclePrice, int i) =>
        venue.IsSpotStale(i).Any ? venue.ValuationPrice(i, MarketPrice(oraclePrice, i)) : venue.Spot[i];

    /// <summary>Returns the sale value once the venue has refilled, which is at most the market price.</summary>
    /// <remarks>
    /// The market price includes the lasting impact of sales. The spot price counts if the venue never refills, or if
    /// no market is connected, because the oracle may then track the wrong asset.
    /// </remarks>
    public Vec RefilledValue(Orders<Token> venue, Vec oraclePrice, int i)
    {
        var marketPrice = MarketPrice(oraclePrice, i);
        var refills = (NamedMarketPrice[i] > 0) & (venue.RefillTime[i] < Tick.SecondsPerYear);
        return Vec.Select(refills, marketPrice, Vec.Min(SaleValue(venue, oraclePrice, i), marketPrice));
    }
}
