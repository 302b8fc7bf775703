namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Measures of the harm that liquidations do to the traders of an exchange, at the market price.</summary>
/// <remarks>
/// <code>
/// false liquidations  value of the closed positions that met their margin at the market price
/// liquidation loss    max(equity at the market price before the closure - equity that the owner keeps, 0)
/// </code>
/// </remarks>
public sealed class ForcedClosures : Part
{
    /// <summary>Market value of positions that were closed only because the oracle was wrong: at the market price they
    /// met their margin.</summary>
    [Harm(IsLost = false)] [Bounds(0)] public Lane<Usd> FalseLiquidations { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>The traders' loss: equity at the market price that liquidations took from them, fees
    /// included.</summary>
    [Called("equity lost to liquidations")]
    [Bounds(0)] public Lane<Usd> LiquidationLoss { get; } = Lane.Output<Usd>(0, Over.Total);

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
    /// <param name="i">Vector of paths.</param>
    public void Record(Vec marketValue, Vec equityLost, Mask isHealthyAtMarket, int i)
    {
        FalseLiquidations[i] += Vec.Where(isHealthyAtMarket, marketValue);
        LiquidationLoss[i] += Vec.Where(marketValue > 0, Vec.Max(equityLost, 0));
    }
}
