using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

public class BorrowerActionsTests
{
    /// <summary>One token backs a debt of 100, and the owner has 30 in cash.</summary>
    [Theory]
    [InlineData(BorrowerPolicy.TopUp, 110, 110, true)]
    [InlineData(BorrowerPolicy.TopUp, 110, 90, false)]
    [InlineData(BorrowerPolicy.TopUp, 95, 150, true)]
    [InlineData(BorrowerPolicy.TopUp, 1, 150, false)]
    [InlineData(BorrowerPolicy.Repay, 75, 150, true)]
    [InlineData(BorrowerPolicy.Band, 1, 150, true)]
    public void An_owner_defends_a_position_that_has_market_value_and_can_be_saved(
        BorrowerPolicy policy, double oraclePrice, double marketPrice, bool expected)
    {
        var actions = new BorrowerActions { Price = oraclePrice, MarketPrice = marketPrice };

        Assert.Equal(expected, actions.IsWorthRescuing(policy, collateral: 1, debt: 100, cash: 30, swapCost: 0).All);
    }

    [Theory]
    [InlineData(90)]
    [InlineData(100)]
    [InlineData(120)]
    public void A_bot_that_trades_at_the_market_reaches_its_target_ratio_at_the_oracle(double marketPrice)
    {
        const double OraclePrice = 100;
        const double SwapCost = 0.003;
        var actions = new BorrowerActions { Price = OraclePrice, MarketPrice = marketPrice };

        var loan = actions.LoanToReach(ratio: 1.5, oracleValue: 1000, debt: 200, SwapCost)[0];
        var valueBought = loan * (1 - SwapCost) / marketPrice * OraclePrice;
        Assert.Equal(1.5, (1000 + valueBought) / (200 + loan), 1e-12);

        var saleCost = actions.SaleCostAtOracle(SwapCost);
        var repaid = FixedSpread.RebalanceDown(collateralValue: 1000, debt: 800, ratio: 1.5, saleCost)[0];
        var valueSold = repaid / (marketPrice * (1 - SwapCost)) * OraclePrice;
        Assert.Equal(1.5, (1000 - valueSold) / (800 - repaid), 1e-12);
    }

    [Fact]
    public void Borrowers_pay_the_market_price_for_the_collateral_that_they_add()
    {
        var parameters = new CdpLending.Parameters()
            .With(new { Policy = BorrowerPolicy.TopUp, ResponsiveShare = 1, ReactionDelay = 0 });
        var rig = new LendingRig(parameters);
        rig.Set(rig.Lending.Valuation.NamedMarketPrice, 300);
        var cashBefore = rig.Lending.Borrowers.CohortCash.AllRows.ToArray().Sum();

        rig.Step(_ => 200);

        var cashSpent = cashBefore - rig.Lending.Borrowers.CohortCash.AllRows.ToArray().Sum();
        Assert.True(cashSpent > 0);
        Assert.Equal(cashSpent, 300 * rig.Lending.BaseIn.Span.ToArray().Sum(), 1e-3);
    }
}
