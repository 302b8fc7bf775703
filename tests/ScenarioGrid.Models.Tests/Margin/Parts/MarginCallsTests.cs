namespace ScenarioGrid.Models.Tests.Margin.Parts;

public class MarginCallsTests
{
    /// <summary>The longs are bankrupt at 90 and have enough cash for a further fall of 5.</summary>
    [Theory]
    [InlineData(95, 95, true)]
    [InlineData(95, 80, false)]
    [InlineData(88, 100, true)]
    [InlineData(50, 100, false)]
    public void An_owner_adds_margin_to_a_position_that_has_market_value_and_can_be_saved(
        double oraclePrice, double marketPrice, bool expected)
    {
        var rig = new MarginRig(MarginRig.Plain with { ResponsiveShare = new(1), ReactionDelay = new(0) });
        rig.Set(rig.Market.Valuation.NamedMarketPrice, marketPrice);

        rig.Step(oraclePrice);

        Assert.Equal(expected, rig.ClearingHouse.MarginCalls.MarginAdded.Span[0] > 0);
    }
}
