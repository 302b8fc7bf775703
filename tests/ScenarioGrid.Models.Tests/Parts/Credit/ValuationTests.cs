using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Tests.Lending;
using ScenarioGrid.Models.Tests.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Parts.Credit;

public class ValuationTests
{
    [Fact]
    public void The_named_market_takes_precedence_over_an_oracle_that_tracks_another_asset()
    {
        var valuation = new Valuation();
        var harness = valuation.CreateHarness().Set(valuation.OracleError, Math.Log(2));
        Assert.Equal(100, valuation.MarketPrice(200, 0)[0], 1e-9);

        harness.Set(valuation.NamedMarketPrice, 60);
        Assert.Equal(60, valuation.MarketPrice(200, 0)[0]);
    }

    [Theory]
    [MemberData(nameof(LoansTests.Kinds), MemberType = typeof(LoansTests))]
    public void Open_positions_are_valued_at_the_market_price_while_the_venue_is_down(string kind)
    {
        // The venue and the oracle are frozen at 200 while the market is at 60. The market price comes from the venue's
        // market in one rig and from the oracle's error in the other.
        LendingRig byVenue = new(LoansTests.Create(kind), count: 3);
        LendingRig byOracle = new(LoansTests.Create(kind), count: 3);
        byVenue.Set(byVenue.Lending.Valuation.NamedMarketPrice, 60);
        byOracle.Set(byOracle.Lending.Valuation.OracleError, Math.Log(200 / 60.0));
        foreach (var rig in new[] { byVenue, byOracle })
        {
            rig.Set(rig.Lending.Liquidators.Sales.IsUp, 0);
            for (var tick = 0; tick < 3; tick++)
            {
                rig.Step(_ => 200);
            }

            var badDebt = rig.Lending.LoanPool.Waterfall.BadDebt.Span[0];
            Assert.True(badDebt > 1e6);
            Assert.Equal(rig.Lending.Shortfall(60, 0)[0], badDebt, tolerance: 1);
        }
    }
}
