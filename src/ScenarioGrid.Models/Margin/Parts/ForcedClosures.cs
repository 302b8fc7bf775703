namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>Measures of the losses that liquidations cause to an exchange's traders, at the market price.</summary>
/// <remarks>
/// <code>
/// false liquidations  value of the closed positions that met their margin at the market price
/// liquidation loss    max(equity at the market price before the closure - equity that the owner keeps, 0)
/// </code>
/// </remarks>
public sealed class ForcedClosures : Part
{
    /// <summary>
    /// Market value of positions that were closed only because of an oracle error. They met their margin requirement at
    /// the market price.
    /// </summary>
    [Loss(CountsAsLoss = false)] [Bounds(0)] [CreditLoss]
    public Lane<Usd> FalseLiquidations { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Equity that traders lost to liquidations, at the market price and including fees.</summary>
    [BorneBy("liquidated traders", "liquidated")] [CreditLoss]
    [DisplayName("equity lost to liquidations")]
    [HasExposure] [Bounds(0)] public Lane<Usd> LiquidationLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Resets both measures at the start of a tick.</summary>
    public void Reset(int i)
    {
        FalseLiquidations[i] = 0;
        LiquidationLoss[i] = 0;
    }

    /// <summary>Records a closure.</summary>
    /// <param name="marketValue">Value of the closed positions at the market price, at least 0.</param>
    /// <param name="equityLost">Equity that their owners lost. A gain counts as 0.</param>
    /// <param name="isHealthyAtMarket">Paths on which the positions met their margin at the market price.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void Record(Vec marketValue, Vec equityLost, Mask isHealthyAtMarket, int i)
    {
        FalseLiquidations[i] += Vec.Where(isHealthyAtMarket, marketValue);
        LiquidationLoss[i] += Vec.Where(marketValue > 0, Vec.Max(equityLost, 0));
    }
}
