using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>What a token is worth that has to be sold: the spot of the venue, or the market price while that is
/// stuck.</summary>
/// <remarks>
/// <code>
/// market    the venue's own, else oracle price exp(-error)
/// </code>
/// </remarks>
public sealed class Valuation : Part
{
    /// <summary>ln of the oracle's price over that of the market.</summary>
    public Lane<Number> OracleError { get; } = Lane.Input<Number>("oracle.error");

    /// <summary>Market price that the venue follows; 0 where it names no market.</summary>
    public Lane<UsdPerToken> VenueMarket { get; } = Lane.Input<UsdPerToken>("router/market.price", absent: 0);

    /// <summary>What a token is worth at a venue.</summary>
    public Vec At(Orders<Token> venue, Vec oraclePrice, int i)
    {
        var market = VenueMarket[i];
        if ((market <= 0).Any && venue.IsStuck(i).Any)
        {
            market = Vec.Select(market > 0, market, oraclePrice * LaneMath.Exp(-OracleError[i]));
        }

        return venue.Value(i, market);
    }
}
