namespace ScenarioGrid.Models.Tests.Margin.Parts;

/// <summary>
/// A million long tokens were opened at 100 with 10M USD of margin. They are liquidatable below 94.74.
/// </summary>
public class ForcedClosuresTests
{
    [Theory]
    [InlineData(100, true)]
    [InlineData(94, false)]
    public void A_liquidation_is_false_when_the_position_is_healthy_at_the_market_price(
        double marketPrice, bool isFalseLiquidation)
    {
        var rig = new MarginRig(MarginRig.Plain);
        rig.Set(rig.Market.Valuation.NamedMarketPrice, marketPrice);

        rig.Step(94, ticks: 2);

        var closures = rig.ClearingHouse.Accounts.ForcedClosures;
        var tokens = rig.ClearingHouse.Liquidations.Liquidated.Span[0] / 94;
        var fee = 0.01 * 94;
        Assert.True(tokens > 900_000);
        Assert.Equal(isFalseLiquidation ? tokens * marketPrice : 0, closures.FalseLiquidations.Span[0], 1e-3);
        Assert.Equal(tokens * (marketPrice - 94 + fee), closures.LiquidationLoss.Span[0], 1e-3);
    }

    [Fact]
    public void Deleveraging_at_a_false_price_costs_the_owners_their_margin_and_is_no_bad_debt()
    {
        var rig = new MarginRig(MarginRig.Plain with { InitialInsuranceFund = new(0) });
        rig.Set(rig.Market.Valuation.NamedMarketPrice, 100);

        rig.Step(50);

        var accounts = rig.ClearingHouse.Accounts;
        Assert.Equal(100e6, accounts.ForcedClosures.FalseLiquidations.Span[0], 1.0);
        Assert.Equal(10e6, accounts.ForcedClosures.LiquidationLoss.Span[0], 1.0);
        Assert.Equal(0, rig.ClearingHouse.LossAllocation.Waterfall.BadDebt.Span[0]);
    }
}
