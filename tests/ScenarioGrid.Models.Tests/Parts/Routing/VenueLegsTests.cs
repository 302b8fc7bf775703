using ScenarioGrid.Models.Parts.Routing;

namespace ScenarioGrid.Models.Tests.Parts.Routing;

public class VenueLegsTests
{
    private readonly Sender _sender = new();

    [Fact]
    public void Sales_receive_each_venues_average_price_on_the_filled_amount()
    {
        var legs = _sender.Sales;
        new Harness(_sender).Set(legs.Order[0], 10).Set(legs.Fill[0], 0.5).Set(legs.AveragePrice[0], 1990)
            .Set(legs.Order[1], 20).Set(legs.Fill[1], 1).Set(legs.AveragePrice[1], 2000);
        Assert.Equal((25, 5 * 1990 + 20 * 2000), TotalFilled(legs));
    }

    /// <summary>A venue that received no order may have no price.</summary>
    [Fact]
    public void Purchases_are_paid_for_in_dollars()
    {
        var legs = _sender.Purchases;
        new Harness(_sender).Set(legs.Order[0], 4000).Set(legs.Fill[0], 0.5).Set(legs.AveragePrice[0], 2000);
        Assert.Equal((2000, 1), TotalFilled(legs));
    }

    private static (double AmountIn, double AmountOut) TotalFilled<TInput>(VenueLegs<TInput> legs)
        where TInput : IUnit
    {
        var filled = Enumerable.Range(0, legs.Order.Count).Select(v => legs.Filled(v, 0)).ToArray();
        return (filled.Sum(leg => leg.AmountIn[0]), filled.Sum(leg => leg.AmountOut[0]));
    }

    private sealed class Sender : Component
    {
        public VenueLegs<Token> Sales { get; } = new("venues");

        public VenueLegs<Usd> Purchases { get; } = new("venues");
    }
}
