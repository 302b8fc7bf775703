using ScenarioGrid.Models.Lending;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

public class CollateralMeasuresTests
{
    [Fact]
    public void Collateral_is_measured_at_the_market_price_when_oracle_and_venue_are_both_too_high()
    {
        var rig = new LendingRig(new CdpLending.Parameters());
        var measures = rig.Lending.CollateralMeasures;
        rig.Step(_ => 200);
        var valueBefore = measures.CollateralValue.Span[0];
        var idleBefore = measures.IdleCollateral.Span[0];

        rig.Set(rig.Lending.Valuation.NamedMarketPrice, 100);
        rig.Step(_ => 200);

        Assert.Equal(0.5, measures.CollateralValue.Span[0] / valueBefore, 0.01);
        Assert.True(measures.IdleCollateral.Span[0] < idleBefore);

        // The oracle premium is 100 %, and the maximum loan-to-value ratio is 80.5 %.
        Assert.Equal(0.805 / (1 - 0.805), measures.OraclePremiumRatio.Span[0], 1e-9);
    }
}
