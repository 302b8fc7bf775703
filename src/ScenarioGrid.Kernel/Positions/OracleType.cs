namespace ScenarioGrid.Kernel.Positions;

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
