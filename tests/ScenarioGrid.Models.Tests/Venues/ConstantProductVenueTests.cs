using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Tests.Parts.Trading;
using static ScenarioGrid.Testing.StandardErrors;
using static ScenarioGrid.Models.Tests.Parts.Trading.VenueParts;

namespace ScenarioGrid.Models.Tests.Venues;

/// <summary>Tests on the default pool, which holds 25,000 tokens and 50M USD and has a fee of 30 bps.</summary>
public class ConstantProductVenueTests
{
    [Fact]
    public void An_order_receives_the_output_of_the_curve() => Gen.Double[1e-3, 1e6].Sample(sell =>
    {
        var (venue, harness) = Make(Quiet with { Arbitrage = false });
        harness.Set(venue.VenuePorts.Sell, sell).Step();
        var paid = ConstantProduct.AmountOut(sell, reserveIn: 25_000, reserveOut: 5e7, gamma: 0.997)[0];
        Assert.Equal(sell, Value(venue.VenuePorts.SoldBase));
        Assert.Equal(paid, Value(venue.VenuePorts.Proceeds), 1e-12 * paid);
        Assert.Equal(paid / sell, Value(venue.VenuePorts.AverageSellPrice), 1e-12 * Price);
        Assert.Equal(1 - paid / sell / Price, Value(venue.VenuePorts.Slippage), 1e-10);
    });

    [Fact]
    public void The_product_of_the_reserves_never_falls_unless_providers_withdraw()
    {
        var (venue, harness) = Make(new() { Providers = new() { LiquiditySpeed = new(0) } }, paths: 64);
        var product = 25_000 * 5e7;
        harness.Step(500, tick =>
        {
            harness.Set(venue.VenuePorts.MarketPrice, Price * (1 + 0.2 * Math.Sin(tick / 20.0)))
                .Set(venue.VenuePorts.Sell, tick % 7 * 10);
            var now = Value(venue.VenuePorts.ReserveBase) * Value(venue.VenuePorts.ReserveQuote);
            Assert.True(now >= product * (1 - 1e-14), $"{now:R} < {product:R} in tick {tick}");
            product = now;
        });
        Assert.True(product > 25_000 * 5e7);
    }

    // A pool with no fee that is arbitraged in every tick of h years loses the share 1 - exp(-volatility^2 * h / 8) of
    // its value on average.
    [Fact]
    public void Loss_versus_rebalancing_matches_the_closed_form()
    {
        const int Paths = 20_000;
        const double Sigma = 0.8;
        const double Seconds = 86_400;
        var (venue, harness) = Make(Quiet with { Fee = new(0) }, Paths, Seconds);
        var expected = 1e8 * ArbitrageLoss.ExpectedLoss(Sigma, Seconds / Tick.SecondsPerYear);
        harness.ApplyRandomMove(venue.VenuePorts, Sigma, Seconds);
        harness.Step();
        AssertMean(expected, venue.LiquidityPool.LossVersusRebalancing.Span.ToArray());
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_result()
    {
        var (venue, harness) = Make(new(), seconds: 600);
        harness.Set(venue.VenuePorts.MarketVolatility, 0.8)
            .Step(100, tick => harness.Set(venue.VenuePorts.MarketPrice, Price + tick));
        Assert.Equal(
            [PinnedBase, PinnedQuote, PinnedFees],
            new[] { Value(venue.VenuePorts.ReserveBase), Value(venue.VenuePorts.ReserveQuote),
                Value(venue.VenuePorts.Fees) });
    }

    private const double PinnedBase = 24602.774554300162;
    private const double PinnedQuote = 51527900.992094532;

    private const double PinnedFees = 211.69346031871746;
}
