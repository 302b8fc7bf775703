using static ScenarioGrid.Models.Tests.Margin.MarginRig;

namespace ScenarioGrid.Models.Tests.Margin;

/// <content>Tests of orders that a venue or a router does not fill immediately.</content>
public partial class PerpetualMarginTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(0.25)]
    [InlineData(1)]
    public void Only_the_filled_part_of_an_order_is_closed(double filled)
    {
        // The order is placed at 94 and filled at 100, where the position is healthy and no new order is placed.
        var rig = new MarginRig(Plain) { Filled = filled }.Step(94);
        var ordered = rig.ClearingHouse.Liquidations.InFlight.Span[0];
        Assert.InRange(ordered, 0.99e6, 1e6);

        rig.Step(100);
        Assert.Equal(filled * ordered * 100, rig.Totals[rig.ClearingHouse.Liquidations.Liquidated], tolerance: 1);
        Assert.Equal(filled * ordered / 1e6, rig.ClearingHouse.Accounts.LongsClosed.Span[0], tolerance: 1e-9);
        Assert.Equal(0, rig.ClearingHouse.Liquidations.InFlight.Span[0]);
    }

    [Fact]
    public void A_sale_that_the_router_has_not_filled_stays_pending_and_is_not_ordered_twice()
    {
        var rig = new MarginRig(Plain) { Filled = 0.5 };
        rig.Set(rig.Market.Sales.Latency, 2);
        rig.Step(94);
        var ordered = rig.ClearingHouse.Liquidations.InFlight.Span[0];
        foreach (var pendingShare in new[] { 1, 0.5, 0.25, 0.125 })
        {
            rig.Step(94);
            Assert.Equal(pendingShare * ordered, rig.ClearingHouse.Liquidations.InFlight.Span[0], tolerance: 1e-3);
            var closedShare = rig.ClearingHouse.Accounts.LongsClosed.Span[0];
            Assert.Equal((1 - pendingShare) * ordered / 1e6, closedShare, tolerance: 1e-9);
            Assert.Equal(0, rig.Market.Sales.Order.Span[0], tolerance: 1e-3);
        }
    }

    [Fact]
    public void A_purchase_that_the_router_has_not_filled_also_stays_pending()
    {
        var rig = new MarginRig(Plain) { Filled = 0.5 };
        rig.Set(rig.Market.Sales.Latency, 2);
        rig.Step(106);
        var ordered = rig.ClearingHouse.Liquidations.InFlight.Span[0];
        rig.Step(106, ticks: 3);
        Assert.Equal(0.25 * ordered, rig.ClearingHouse.Liquidations.InFlight.Span[0], tolerance: 1e-3);
        Assert.Equal(0.75 * ordered / 1e6, rig.ClearingHouse.Accounts.ShortsClosed.Span[0], tolerance: 1e-9);
    }

    [Fact]
    public void A_liquidation_uses_gas_on_the_chain()
    {
        // Each position of 20,000 USD uses 500,000 gas.
        var rig = new MarginRig(Plain with { Keepers = GasPayingKeepers }).Step(100);
        Assert.Equal(0, rig.ClearingHouse.Keepers.GasUsed.Span[0]);

        rig.Step(94);
        Assert.Equal(
            rig.ClearingHouse.Liquidations.InFlight.Span[0] * 94 / 20_000 * 500_000,
            rig.ClearingHouse.Keepers.GasUsed.Span[0],
            tolerance: 1);
    }
}
