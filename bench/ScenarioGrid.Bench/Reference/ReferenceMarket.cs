using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Bench.Reference;

/// <summary>Market of the reference campaign: a log-normal price with rare normal jumps.</summary>
/// <remarks>
/// <code>
/// ln P' = ln P - s^2 dt / 2 + s sqrt(dt) z1 + J,    J = m + d z2 with probability q, else 0
/// </code>
/// </remarks>
[Component("reference-market", Family.Markets)]
public sealed class ReferenceMarket : Component
{
    private const double PriceStart = 1000;
    private const double Volatility = 0.90;
    private const double YearsPerTick = 1.0 / 52560;
    private const double JumpProbability = 0.002;
    private const double JumpMean = -0.08;
    private const double JumpDeviation = 0.05;

    public Lane<UsdPerToken> Price { get; } = Lane.Output<UsdPerToken>(PriceStart, Aggregation.Final);

    public override void Step(in Tick tick)
    {
        Vec drift = -0.5 * Volatility * Volatility * YearsPerTick;
        Vec scale = Volatility * Math.Sqrt(YearsPerTick);
        for (var i = 0; i < tick.Vectors; i++)
        {
            var words = tick.Words(0, i);
            var logReturn = drift + scale * Gaussian.Inverse(words.Coarse0);
            var jumps = words.Coarse2 < JumpProbability;
            if (jumps.Any)
            {
                logReturn += Vec.Where(jumps, JumpMean + JumpDeviation * Gaussian.Inverse(words.Coarse1));
            }

            Price[i] *= LaneMath.Exp(logReturn);
        }
    }
}
