namespace ScenarioGrid.Models.Shocks;

/// <summary>
/// A lasting change in the exchange rate that a token's protocol reports, as after a donation attack or a slashing.
/// </summary>
/// <remarks>
/// <code>
/// rateMultiple = (1 + size)^severity, from the onset
/// </code>
/// <para>
/// The shock changes the rate that an <c>exchange-rate-oracle</c> reads, before its growth cap. It does not move the
/// token's market. For a real loss, add a <c>price-jump</c> on that market.
/// </para>
/// <para>
/// Source of the default: on 27 February 2025, a donation raised the exchange rate of wUSDM on ZKsync from about 1.07
/// to 1.76, which caused bad debt at Venus (unverified).
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   steth: {kind: peg-market, underlying: eth, spot: 2000 USD, par: 2000 USD}
///   feed: {kind: push-feed, market: eth}
///   rate: {kind: exchange-rate-oracle, market: steth, underlying: feed}
/// stress:
///   - {at: 1h, shock: exchange-rate-jump, oracle: rate, size: 20 %}
/// </code></example>
[Shock("exchange-rate-jump", "oracle", "rateMultiple")]
[ShockPhrase(
    "the exchange rate in {target} rises by {size}", IfNegative = "the exchange rate in {target} falls by {size}",
    Size = "size", Scale = SizeScale.RelativeChange)]
[MainParameters("size")]
public sealed class ExchangeRateJump(ExchangeRateJump.Parameters p) : Shock
{
    private readonly double _logMultiple = LaneMath.Log1p(p.Size);

    public sealed record Parameters
    {
        /// <summary>Relative change of the reported exchange rate.</summary>
        [Bounds(-0.999, 100)] public Quantity<Fraction> Size { get; init; } = new(0.65);
    }

    public override double ValueAt(double seconds, double severity) => LaneMath.Exp(severity * _logMultiple);

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [];
}
