namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>One price for each factor of an exchange, on one vector of paths.</summary>
/// <param name="count">The number of factors.</param>
internal sealed class FactorPrices(int count)
{
    /// <summary>The prices in dollars per token.</summary>
    public Vec[] Gross { get; } = new Vec[count];

    /// <summary>The prices less the cumulative funding paid per long token.</summary>
    public Vec[] Net { get; } = new Vec[count];

    /// <summary>The dollars that one token of collateral adds to the equity.</summary>
    public Vec Collateral { get; set; }

    /// <summary>Sets the price of a factor.</summary>
    public void Set(int factor, Vec price, Vec funding)
    {
        Gross[factor] = price;
        Net[factor] = price - funding;
    }
}
