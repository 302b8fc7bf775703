namespace ScenarioGrid.Starters.Lending;

/// <summary>The way in which a lender prices a token.</summary>
public enum OracleType
{
    /// <summary>A feed that follows the token's market.</summary>
    Market,

    /// <summary>A constant price in dollars.</summary>
    Fixed,

    /// <summary>The price of the underlying asset times an exchange rate.</summary>
    ExchangeRate,

    /// <summary>A feed that follows the market down to a minimum price.</summary>
    Floor,
}

/// <summary>The oracle of a price factor in a <see cref="StarterCampaign"/>.</summary>
/// <param name="Type">The type of the oracle.</param>
/// <param name="MinPrice">The minimum price in dollars, for <see cref="OracleType.Floor"/>.</param>
public readonly record struct StarterOracle(OracleType Type, double MinPrice = 0);
