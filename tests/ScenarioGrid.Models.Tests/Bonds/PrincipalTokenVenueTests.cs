using ScenarioGrid.Models.Bonds;
using static ScenarioGrid.Models.Tests.Parts.Trading.VenueParts;
using Parameters = ScenarioGrid.Models.Bonds.PrincipalTokenVenue.Parameters;

namespace ScenarioGrid.Models.Tests.Bonds;

public class PrincipalTokenVenueTests
{
    private const double Day = 86_400;
    private const double InitialYield = 0.1;

    private static readonly Parameters Quiet = WithoutBackgroundActivity(new Parameters());

    // The expected values come from Pendle V2's bytecode (MarketMathCore.sol @e8c2cca4). The first market has 10,000
    // tokens and 8,000 shares at an index of 1.25, with a fee of 0.1 % per year. The second has one million tokens and
    // two million shares at an index of 1.03, with a fee of 0.05 % per year.
    [Theory]
    [InlineData(true, 100, -77.076896335108304756, 0.030385736050120563, 0.076488390652801937)]
    [InlineData(true, 1000, -772.425811499401883959, 0, 0.072201900989503856)]
    [InlineData(true, -500, 384.456637184499192281, 0, 0.079319876142972682)]
    [InlineData(true, -2500, 1912.967860137044227342, 0, 0.088877356019001291)]
    [InlineData(false, 50_000, -48353.881200587389333686, 0, 0.04816614035819091)]
    public void Trades_match_the_Pendle_contract(
        bool isFirst, double bought, double shares, double protocolFee, double yieldAfter)
    {
        var (tokens, poolShares, index, scalarRoot, days, fee, yield) = isFirst
            ? (10_000.0, 8000.0, 1.25, 40.0, 180, 0.001, 0.0769610411361283)
            : (1e6, 2e6, 1.03, 120.0, 30, 0.0005, 0.048790164169432);
        var parameters = Quiet with { Arbitrage = false, Fee = new(1 - 1 / (1 + fee)), Liquidity = new(1e6) };
        var (venue, harness) = Create(parameters, seconds: 1, timeLeft: days * Day);
        harness.Set(venue.VenuePorts.ReserveBase, tokens).Set(venue.VenuePorts.ReserveQuote, poolShares * index);
        harness.Set(venue.ScalarRoot, scalarRoot).Set(venue.ImpliedYield, yield);
        harness.Set(venue.VenuePorts.Buy, bought > 0 ? -shares * index : 0);
        harness.Set(venue.VenuePorts.Sell, bought > 0 ? 0 : -bought).Step();

        var (actual, expected) = bought > 0
            ? (Value(venue.VenuePorts.BoughtBase), bought)
            : (Value(venue.VenuePorts.Proceeds) / index, shares);
        Assert.Equal(expected, actual, 1e-12 * Math.Abs(expected));
        Assert.Equal(yieldAfter, Value(venue.ImpliedYield), 1e-14);
        if (protocolFee > 0)
        {
            var change = Value(venue.VenuePorts.ReserveQuote) / index - poolShares;
            Assert.Equal(-shares - protocolFee, change, 1e-10);
        }
    }

    // From the same source: a market opened at 1.04 with 500 of each asset, 180 days before maturity.
    [Fact]
    public void A_pool_opens_at_the_yield_of_the_market()
    {
        var (venue, _) = Create(Quiet, seconds: 1, timeLeft: 180 * Day, price: 1 / 1.04);

        Assert.Equal(0.079530890560820405, Value(venue.ImpliedYield), 1e-15);
        Assert.Equal(Value(venue.VenuePorts.ReserveQuote), Value(venue.VenuePorts.ReserveBase), 1e-6);
    }

    [Fact]
    public void The_price_converges_to_face_value_without_trading()
    {
        var (venue, harness) = Create(Quiet with { Arbitrage = false }, Day, timeLeft: 180 * Day);
        foreach (var daysLeft in new[] { 120, 60, 1 })
        {
            harness.Set(venue.TimeLeft, daysLeft * Day).Step();
            Assert.Equal(Math.Exp(-InitialYield * daysLeft / 365), Value(venue.VenuePorts.Spot), 1e-12);
        }
    }

    [Fact]
    public void Arbitrageurs_bring_the_yield_to_the_market_less_the_fee()
    {
        var (venue, harness) = Create(Quiet, Day, timeLeft: 180 * Day);
        harness.Set(venue.VenuePorts.MarketPrice, Math.Exp(-0.2 * 180 / 365)).Step();

        Assert.Equal(0.2 - 0.001, Value(venue.ImpliedYield), 1e-5);
        Assert.True(Value(venue.LiquidityPool.LossVersusRebalancing) > 0);
    }

    [Fact]
    public void Little_liquidity_remains_above_the_maximum_yield()
    {
        double Proceeds(double yield)
        {
            var parameters = Quiet with { MaxYield = new(0.3), Liquidity = new(10e6) };
            var (venue, harness) = Create(parameters, Day, timeLeft: 180 * Day);
            harness.Set(venue.VenuePorts.MarketPrice, Math.Exp(-yield * 180 / 365)).Step();
            harness.SetTickLength(12).Set(venue.VenuePorts.Sell, 1e9).Step();
            return Value(venue.VenuePorts.Proceeds);
        }

        Assert.True(Proceeds(0.1) > 3.5e6, $"{Proceeds(0.1)}");
        Assert.True(Proceeds(0.35) < 0.5e6, $"{Proceeds(0.35)}");
    }

    [Fact]
    public void A_slashing_reduces_the_asset_holdings_of_the_pool_proportionally()
    {
        var (venue, harness) = Create(Quiet with { Arbitrage = false }, Day, timeLeft: 180 * Day);
        var before = Value(venue.VenuePorts.ReserveQuote);
        harness.Set(venue.AssetValue, 0.9).Set(venue.FaceValue, 0.9).Step();

        Assert.Equal(0.9 * before, Value(venue.VenuePorts.ReserveQuote), 1e-6);
        Assert.Equal(0.1 * before, Value(venue.VenuePorts.QuoteOut), 1e-6);
        Assert.Equal(0.9 * Math.Exp(-InitialYield * 180 / 365), Value(venue.VenuePorts.Spot), 1e-12);
    }

    private static (PrincipalTokenVenue Venue, Harness Harness) Create(
        Parameters parameters, double seconds, double timeLeft, double? price = null)
    {
        var venue = new PrincipalTokenVenue(parameters);
        var harness = new Harness(venue, paths: 8, seconds: seconds);
        harness.Set(venue.VenuePorts.MarketPrice, price ?? Math.Exp(-InitialYield * timeLeft / 365 / Day))
            .Set(venue.VenuePorts.MarketVolatility, 0.1).Set(venue.VenuePorts.ChainIsUp, 1)
            .Set(venue.TimeLeft, timeLeft).Set(venue.FaceValue, 1).Set(venue.AssetValue, 1);
        return (venue, harness.Start());
    }
}
