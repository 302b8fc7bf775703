using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>The historical price path of a named crisis, superimposed on the simulated price of a market.</summary>
/// <remarks>
/// <para>t is the time since the onset:</para>
/// <code>
/// logShift(t) = severity * linear interpolation of ln(historical close / price at the start)
/// </code>
/// <para>
/// After the last close, the shift decays with releaseHalfLife, or is permanent if that is 0. The historical low is
/// placed in the middle of its interval. Severity scales the log price, so a severity of 2 squares the price ratio.
/// </para>
/// <para>
/// Source: the ratios were recomputed from hourly closes of ETH/USD on Gemini and BTC/USD on Bitfinex. In those data,
/// the peak-to-trough falls of ETH and BTC were 57.3 % and 50.2 % (11-13 March 2020), 44.7 % and 34.9 % (18-19 May
/// 2021), 42.5 % and 33.3 % (5-13 May 2022), 53.0 % and 44.3 % (7-18 June 2022), 35.6 % and 27.4 % (5-10 November
/// 2022), and 12.8 % and 12.1 % (8-14 March 2023). The paths start at the dates given in <see cref="CrisisShape"/>, by
/// which time some of these falls had already begun.
/// </para>
/// <para>
/// The path reproduces the price level but not the short-term volatility, because it is linear between its points. It
/// shows a third of the worst hourly move of 13 March 2020 (ETH -21.4 %), and less than half of the volatility of those
/// days (497 %). If the speed of price moves matters, also apply a whipsaw shock to the market. Chains and market
/// makers react to its volatility, and the price still follows the historical path.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
/// stress:
///   - {at: 1h, shock: price-path, market: eth, shape: black-thursday-2020,
///      asset: eth}
/// </code></example>
[Shock("price-path", "market", "logShift")]
[ShockPhrase("{target} follows the price path {shape}")]
[DefiningMechanism("the historical path, including any rebound", "shape")]
[MainParameters("shape", "asset", "releaseHalfLife")]
public sealed class PricePath(PricePath.Parameters p) : Shock
{
    private readonly (double Seconds, double Log)[] _points = CrisisPaths.Points(p.Shape, p.Asset);

    public sealed record Parameters : IConstrainedParameters
    {
        /// <summary>Historical crisis to replay.</summary>
        public CrisisShape Shape { get; init; }

        /// <summary>Asset whose historical prices are replayed.</summary>
        public CrisisAsset Asset { get; init; }

        /// <summary>
        /// Half-life with which the log price shift decays after the historical path ends. 0 makes the shift permanent.
        /// </summary>
        [DisplayName("half-life of the recovery", Zero = "no recovery")]
        [Bounds(0, 315_360_000)] public Quantity<Second> ReleaseHalfLife { get; init; } = new(0);

        public IEnumerable<(string Parameter, string Message)> Check()
        {
            if (!CrisisPaths.Has(Shape, Asset))
            {
                yield return ("asset", "svb-2023 is recorded for eth only; write asset: eth");
            }
        }
    }

    public override double MaxChangePerTick => Decay.MaxLogPriceChangePerTick;

    public override double ValueAt(double seconds, double severity)
    {
        var end = _points[^1];
        if (seconds >= end.Seconds)
        {
            return severity * end.Log * Decay.RemainingOrPermanent(seconds - end.Seconds, p.ReleaseHalfLife);
        }

        var next = 1;
        while (seconds >= _points[next].Seconds)
        {
            next++;
        }

        var from = _points[next - 1];
        var to = _points[next];
        var share = (seconds - from.Seconds) / (to.Seconds - from.Seconds);
        return severity * (from.Log + share * (to.Log - from.Log));
    }

    public override IReadOnlyList<double> GetBreakpoints(double severity) =>
        [.. _points.Select(point => point.Seconds)];
}
