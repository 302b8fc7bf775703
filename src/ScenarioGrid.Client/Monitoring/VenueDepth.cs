namespace ScenarioGrid.Client.Monitoring;

/// <summary>The depth of a venue for an immediate sale, before any liquidity returns.</summary>
/// <param name="Sales">The price impact of sales of increasing size.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.VenueDepth")]
[Immutable]
public sealed record VenueDepth(
    [property: Id(0)] SaleImpact[] Sales);

/// <summary>The effect of one sale.</summary>
/// <param name="Size">The value that is sold, in dollars at the price before the sale.</param>
/// <param name="PriceImpact">The fall of the price, as a fraction.</param>
/// <param name="Slippage">The share of the value that the seller loses, including fees.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.SaleImpact")]
[Immutable]
public sealed record SaleImpact(
    [property: Id(0)] double Size,
    [property: Id(1)] double PriceImpact,
    [property: Id(2)] double Slippage);
