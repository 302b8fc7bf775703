using ScenarioGrid.Models.Bonds;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Venues;

namespace ScenarioGrid.Models.Tests.Venues;

/// <summary>Tests of the ports that every venue offers to routers, lenders, oracles and attackers.</summary>
[Trait("Covers", "EveryKind")]
public class VenueTests
{
    public static TheoryData<string> Kinds =>
        [.. BuiltInComponents.Catalog.Components.Values.Where(k => k.Family == Family.Venues).Select(k => k.Name)];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Depth_ladders_are_increasing_and_a_constant_product_pool_has_none(string kind)
    {
        var venue = Start(kind, 2000);
        var hasLadder = venue.VenuePorts.HasLadder.Span[0] >= 0.5;
        Assert.Equal(kind != "constant-product-venue", hasLadder);
        foreach (var depths in new Lane[] { venue.VenuePorts.SellDepths, venue.VenuePorts.BuyDepths })
        {
            double[] points = [.. Enumerable.Range(0, LiquidityLadder.Bins).Select(row => depths.Row(row)[3])];
            Assert.True(hasLadder ? points[0] > 0 : points[^1] == 0, $"{points[0]} to {points[^1]}");
            Assert.Equal(points.Order(), points);
        }
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_venue_opens_at_the_market_price_with_its_configured_liquidity(string kind)
    {
        var cheap = Start(kind, 2000);
        var expensive = Start(kind, 4000);
        Assert.Equal(2000, cheap.VenuePorts.Spot.Span[0], 1e-6);
        var quoteReserve = cheap.VenuePorts.ReserveQuote.Span[0];
        var baseReserve = cheap.VenuePorts.ReserveBase.Span[0];
        Assert.Equal(quoteReserve, expensive.VenuePorts.ReserveQuote.Span[0], 1e-9 * quoteReserve);
        Assert.Equal(baseReserve, 2 * expensive.VenuePorts.ReserveBase.Span[0], 1e-9 * baseReserve);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void The_fill_ratios_match_the_filled_amounts(string kind)
    {
        var (venue, harness) = Open(kind, 2000);
        var sell = 50 * venue.VenuePorts.ReserveBase.Span[0];
        var buy = 0.001 * venue.VenuePorts.ReserveQuote.Span[0];
        harness.Set(venue.VenuePorts.ChainIsUp, 1).Set(venue.VenuePorts.Sell, sell).Set(venue.VenuePorts.Buy, buy)
            .Step();
        Assert.InRange(venue.VenuePorts.SellFill.Span[0], 0.001, 1);
        Assert.Equal(venue.VenuePorts.SoldBase.Span[0], sell * venue.VenuePorts.SellFill.Span[0], 1e-9 * sell);
        Assert.Equal(venue.VenuePorts.SpentQuote.Span[0], buy * venue.VenuePorts.BuyFill.Span[0], 1e-9 * buy);
    }

    [Fact]
    public void A_router_has_the_same_trading_ports_as_a_venue()
    {
        var router = BuiltInComponents.Catalog.Components["optimal-router"];
        var venue = BuiltInComponents.Catalog.Components["order-book-venue"];
        string[] tradingPorts =
        [
            "averageBuyPrice", "averageSellPrice", "boughtBase", "buy", "buyDepths", "buyFill", "fee", "hasLadder",
            "isUp", "latency", "proceeds", "reserveBase", "reserveQuote", "sell", "sellDepths", "sellFill", "soldBase",
            "spentQuote", "spot",
        ];
        Assert.All(tradingPorts, name => Assert.Equal(Shape(venue.FindPort(name)!), Shape(router.FindPort(name)!)));

        static (LaneKind Kind, UnitInfo Unit, int Rows) Shape(PortInfo port) => (port.Kind, port.Unit, port.Rows);
    }

    private static Venue Start(string name, double price) => Open(name, price).Venue;

    internal static (Venue Venue, Harness Harness) Open(string name, double price)
    {
        var kind = BuiltInComponents.Catalog.Components[name];
        var venue = (Venue)kind.Create([.. kind.Parameters.Select(p => p.Default)]);
        var harness = new Harness(venue);
        harness.Set(venue.VenuePorts.MarketPrice, price).Set(venue.VenuePorts.MarketVolatility, 0.5);
        if (venue is StableswapVenue stable)
        {
            harness.Set(stable.QuotePrice, 1);
        }

        if (venue is PrincipalTokenVenue bonds)
        {
            harness.Set(bonds.FaceValue, 1.05 * price).Set(bonds.TimeLeft, 1e7).Set(bonds.AssetValue, 1);
        }

        harness.Start();
        return (venue, harness);
    }
}
