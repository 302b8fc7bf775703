using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>A withdrawal of liquidity from a venue or a lender, which is permanent unless it recovers.</summary>
/// <remarks>
/// <para>t is the time since the onset, and the parameter <c>for</c> is the time until the shock starts to fade:</para>
/// <code>
/// progress(t)  = 1 - 2^(-t / halfLife)
/// remaining(t) = 1 while t &lt; for, then 2^(-(t - for) / recovery)      always 1 if recovery is 0
/// liquidity    = normal liquidity * (1 - fraction)^(severity * progress(t) * remaining(t))
/// </code>
/// <para>
/// If <c>venue</c> names a lender, its depositors ask for that share of their deposits, and wait in its queue for what
/// its cash cannot pay. With several assets, <c>asset</c> names the reserve. Without that key, all reserves are
/// affected.
/// </para>
/// <para>
/// Source: when FTX collapsed in November 2022, depth within 2 % of the price fell by 57 % on Kraken, 25 % on Binance
/// and 18 % on Coinbase. BTC depth was still 40 % lower three months later (Kaiko). A recovery from 0.43 to 0.60 of
/// normal depth in 90 days is a half-life of 124 days. The Curve ETH/stETH pool lost 86.5 % from May to 17 June 2022.
/// At the worst moment of 10 October 2025, depth was 98 % lower.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   pool: {kind: constant-product-venue, market: eth}
/// stress:
///   - {at: 1h, shock: liquidity-flight, venue: pool, fraction: 50 %,
///      halfLife: 1h}
/// </code></example>
[Shock("liquidity-flight", "venue", "liquidityMultiple", PartKey = "asset")]
[ShockPhrase("liquidity at {target} falls by {size}", Size = "fraction", Scale = SizeScale.ShareLost)]
[MainParameters("fraction", "halfLife", "for", "recovery")]
public sealed class LiquidityFlight(LiquidityFlight.Parameters p) : Shock
{
    private readonly double _logShareLeft = LaneMath.Log1p(-p.Fraction);

    public sealed record Parameters
    {
        /// <summary>
        /// Share of the liquidity that is eventually withdrawn. In ten falls in two Uniswap v3 pools, it was typically
        /// 50 %, and 80 % in the worst hour. That includes ranges that the price left, so use less for a
        /// concentrated-liquidity-venue.
        /// </summary>
        [Sourced("Uniswap v3 pools, 2021 and 2023", IsEstimate = true), Plausible(0.2, 0.8)]
        [Bounds(0, 0.999)] public Quantity<Fraction> Fraction { get; init; } = new(0.5);

        /// <summary>Half-life of the withdrawal, in log terms. 0 means an immediate withdrawal.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> HalfLife { get; init; } = new(43_200);

        /// <summary>Time from the onset until liquidity starts to return, if recovery is above 0.</summary>
        [Bounds(0, 315_360_000)] public Quantity<Second> For { get; init; } = new(259_200);

        /// <summary>Half-life of the recovery, in log terms. 0 makes the withdrawal permanent.</summary>
        [Bounds(0, 315_360_000)] public Quantity<Second> Recovery { get; init; } = new(0);
    }

    public override double ValueAt(double seconds, double severity)
    {
        var progress = 1 - Decay.Remaining(seconds, p.HalfLife);
        var remaining = Decay.RemainingOrPermanent(seconds - p.For, p.Recovery);
        return LaneMath.Exp(severity * _logShareLeft * progress * remaining);
    }

    public override IReadOnlyList<double> GetBreakpoints(double severity)
    {
        // The product of progress and remaining peaks here, if the recovery starts before the withdrawal slows down.
        var peak = p.HalfLife.Value > 0 ? p.HalfLife * LaneMath.Log1p(p.Recovery / p.HalfLife) / LaneMath.Log(2) : 0;
        return [p.For, Math.Max(p.For, peak)];
    }
}
