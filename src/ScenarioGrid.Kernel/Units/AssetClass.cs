namespace ScenarioGrid.Kernel.Units;

/// <summary>The liquidity class of a token, which supplies defaults to its market and its venues.</summary>
public enum AssetClass
{
    /// <summary>A token with a deep market outside the scenario's venues, such as ETH or BTC.</summary>
    Major,

    /// <summary>A token whose price is mainly formed on the scenario's venues.</summary>
    LongTail,

    /// <summary>A token that follows the dollar or another token.</summary>
    Pegged,
}
