using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Bench.Reference;

/// <summary>
/// Venue of the reference campaign: a constant-product pool, arbitraged to the market and then sold into.
/// </summary>
[Component("reference-pool", Family.Venues)]
public sealed class ReferencePool : Component
{
    private const double BaseStart = 10_000;
    private const double QuoteStart = 10_000_000;
    private const double Gamma = 0.997;

    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    public Lane<Token> Sale { get; } = Lane.Inbox<Token>();

    public Lane<Token> ReserveBase { get; } = Lane.Output<Token>(BaseStart);

    public Lane<Usd> ReserveQuote { get; } = Lane.Output<Usd>(QuoteStart);

    public Lane<UsdPerToken> Spot { get; } = Lane.Output<UsdPerToken>(QuoteStart / BaseStart);

    public Lane<UsdPerToken> FillPrice { get; } = Lane.Output<UsdPerToken>(0);

    public override void Step(in Tick tick)
    {
        Vec gamma = Gamma;
        Vec gammaInverse = 1 / Gamma;
        for (var i = 0; i < tick.Vectors; i++)
        {
            var price = MarketPrice[i];
            var x = ReserveBase[i];
            var y = ReserveQuote[i];
            var k = x * y;
            var rootK = Vec.Sqrt(gamma * k);
            var rootPrice = Vec.Sqrt(price);
            var payQuote = (rootK * rootPrice - y) * gammaInverse;
            var payBase = (rootK / rootPrice - x) * gammaInverse;
            var buys = payQuote > Vec.Zero;
            var sells = payBase > Vec.Zero;
            var grownQuote = y + gamma * payQuote;
            var grownBase = x + gamma * payBase;
            var quotient = k / Vec.Select(buys, grownQuote, grownBase);
            x = Vec.Select(buys, quotient, Vec.Select(sells, x + payBase, x));
            y = Vec.Select(buys, y + payQuote, Vec.Select(sells, quotient, y));
            var sold = Sale[i];
            var average = y * gamma / Vec.Fma(gamma, sold, x);
            x += sold;
            y -= average * sold;
            ReserveBase[i] = x;
            ReserveQuote[i] = y;
            FillPrice[i] = average;
            Spot[i] = y / x;
        }
    }
}
