namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>The volatility at which activity is normal. Unless it is stated, it is the market's own.</summary>
/// <remarks>
/// <code>
/// relative volatility = volatility / calmVolatility                          if calmVolatility is stated
/// relative volatility = 1 + (volatility - own) / max(own, 20 % a year)       otherwise
/// </code>
/// <para>The floor is assumed. Without it, a small move of a stablecoin would count as an extreme crisis.</para>
/// </remarks>
/// <param name="stated">The parameter calmVolatility.</param>
public sealed class CalmVolatility(Quantity<Volatility> stated) : Part
{
    /// <summary>The volatility of hourly ETH/USD returns from 2020 to 2023.</summary>
    public const double Ether = 0.93;

    private const double MinScale = 0.2;

    /// <summary>Volatility of the market in normal times.</summary>
    public Lane<Volatility> NormalVolatility { get; } = Lane.Input<Volatility>("market.normalVolatility?", Ether);

    /// <summary>Returns the rise in volatility that counts as a doubling.</summary>
    public Vec GetScale(int i) => stated.IsNone ? Vec.Max(NormalVolatility[i], MinScale) : stated.Value;

    /// <summary>Returns a volatility relative to the calm one, which is at least 0.</summary>
    public Vec GetRelative(int i, Vec volatility)
    {
        var scale = GetScale(i);
        return (stated.IsNone ? volatility + (scale - NormalVolatility[i]) : volatility) / scale;
    }
}
