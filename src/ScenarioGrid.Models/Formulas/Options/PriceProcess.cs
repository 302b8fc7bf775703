using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>A market's price process as a Bates model, which includes those of Heston, Merton and Black.</summary>
/// <param name="Variance">The variance of the diffusion.</param>
/// <param name="JumpIntensity">The expected number of jumps per year.</param>
/// <param name="Jumps">The distribution of the log size of a jump.</param>
internal sealed record PriceProcess(HestonParameters Variance, double JumpIntensity, NormalJumps Jumps)
{
    /// <summary>The annual variance that is due to jumps.</summary>
    public double JumpVariance => JumpIntensity * Jumps.Variance;

    /// <summary>Creates a process whose diffusion has a constant volatility.</summary>
    public static PriceProcess WithConstantVolatility(
        double volatility, double jumpIntensity = 0, NormalJumps jumps = default) =>
        new(new(Speed: 1, volatility * volatility, Volatility: 0, Correlation: 0), jumpIntensity, jumps);
}
