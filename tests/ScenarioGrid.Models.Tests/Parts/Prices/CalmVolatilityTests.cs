using ScenarioGrid.Models.Services;
using ScenarioGrid.Models.Venues;

namespace ScenarioGrid.Models.Tests.Parts.Prices;

/// <summary>Tests that activity is normal at the connected market's volatility, unless another is stated.</summary>
public class CalmVolatilityTests
{
    [Theory]
    [InlineData(0.02)]
    [InlineData(0.35)]
    [InlineData(2)]
    public void A_service_has_its_base_load_in_any_calm_market(double volatility)
    {
        var service = new ServicePool(new() { Traffic = new() { BaseLoad = new(100), BurstMultiple = new(1) } });
        var traffic = service.Traffic;
        var harness = new Harness(service).Set(traffic.MarketVolatility, volatility);
        harness.Set(traffic.CalmVolatility.NormalVolatility, volatility).Start();

        Assert.Equal(100, traffic.NextRate(harness.Tick, 0, draw: 0)[0], 1e-9);
    }

    [Fact]
    public void Market_makers_withdraw_when_a_quiet_market_is_as_volatile_as_ether_usually_is()
    {
        static double GetDepthMultiple(double calmVolatility)
        {
            var venue = new OrderBookVenue(new() { Users = new() { CalmVolatility = new(calmVolatility) } });
            var harness = new Harness(venue).Set(venue.VenuePorts.MarketPrice, 60_000);
            harness.Set(venue.OrderBook.NoiseTraders.CalmVolatility.NormalVolatility, 0.35);
            harness.Set(venue.VenuePorts.MarketVolatility, 0.93).Start().Step(300);
            return venue.OrderBook.MarketMakers.DepthMultiple.Span[0];
        }

        Assert.Equal(1, GetDepthMultiple(0.93));
        Assert.InRange(GetDepthMultiple(Quantity.None), 0.7, 0.85);
        Assert.Equal(GetDepthMultiple(0.35), GetDepthMultiple(Quantity.None));
    }
}
