using ScenarioGrid.Models.Lending;
using static ScenarioGrid.Models.Tests.Lending.LendingCases;

namespace ScenarioGrid.Models.Tests.Lending;

public class CdpLendingRuleTests
{
    [Fact]
    public void Lending_stops_while_the_oracle_reverts_or_the_chain_is_down()
    {
        foreach (var isChainDown in new[] { false, true })
        {
            var rig = new LendingRig(new CdpLending.Parameters());
            rig.Set(isChainDown ? rig.Lending.Liquidators.Keepers.ChainIsUp : rig.Lending.PriceCheck.OracleIsValid, 0);
            rig.Step(_ => 100);
            rig.Step(_ => 100);
            Assert.Equal(0, rig.TotalLiquidated[0]);
            Assert.Equal(0, rig.Defended);
            Assert.True(!isChainDown || rig.Lending.LoanPool.UsdIn.Span[0] <= 0);
            Assert.Equal(0, rig.Lending.BorrowLimit.Span[0]);
            Assert.True(rig.Lending.LateLiquidations.Span[0] > 0);
        }
    }

    [Fact]
    public void Only_deep_liquidations_are_allowed_in_the_grace_period_after_a_halt()
    {
        var rig = new LendingRig(Unconstrained with { SentinelGrace = new(3600) });
        rig.Set(rig.Lending.Liquidators.Keepers.ChainIsUp, 0);
        rig.Step(_ => 192);
        rig.Set(rig.Lending.Liquidators.Keepers.ChainIsUp, 1);
        for (var tick = 0; tick < 11; tick++)
        {
            rig.Step(_ => 192);
            Assert.Equal(0, rig.TotalLiquidated[0]);
        }

        rig.Step(_ => 192);
        Assert.True(rig.TotalLiquidated[0] > 0);
    }

    [Fact]
    public void A_loan_to_an_attacker_stays_within_the_limit_and_is_lost_when_the_price_returns()
    {
        var rig = new LendingRig(Unconstrained.With(new { KeeperLatency = 0 }), poolQuote: 1e9, count: 4);
        rig.Set(rig.Lending.AttackCollateral, 100_000);
        rig.Set(rig.Lending.AttackDebt, 30e6);
        rig.Step(_ => 200);

        // The maximum loan-to-value ratio is 80.5 %, which gives a loan of 16.1M.
        Assert.Equal(100_000 * 200 * 0.805, rig.Lending.AttackBorrowed.Span[0], 1e-6);
        rig.Set(rig.Lending.AttackCollateral, 0);
        rig.Set(rig.Lending.AttackDebt, 0);
        rig.Step(_ => 130);
        rig.Step(_ => 130);
        rig.Step(_ => 130);
        var lost = rig.Lending.LoanPool.Waterfall.BadDebt.Span[0];

        // At 130, the collateral repays only its value divided by the bonus factor of 1.05.
        Assert.True(lost > 16.1e6 - 100_000 * 130 / 1.05, $"{lost}");
    }

    [Fact]
    public void A_higher_threshold_improves_capital_efficiency()
    {
        LendingRig low = new(Unconstrained with { LiquidationThreshold = new(0.75) });
        LendingRig high = new(Unconstrained);
        low.Step(_ => 200);
        high.Step(_ => 200);

        // The maximum loan-to-value ratio is 2.5 points below the thresholds of 75 % and 83 %.
        Assert.Equal(0.725, low.Lending.CapitalEfficiency.Span[0], 1e-12);
        Assert.Equal(0.805, high.Lending.CapitalEfficiency.Span[0], 1e-12);
        Assert.True(high.Lending.CollateralMeasures.CollateralValue.Span[0]
            < low.Lending.CollateralMeasures.CollateralValue.Span[0]);
    }

    [Fact]
    public void Errors_between_parameters_are_reported_with_their_values()
    {
        var inconsistent = new CdpLending.Parameters().With(new
        {
            LiquidationThreshold = 0.95, LiquidationBonus = 0.1, TopUpHealthFactor = 1.3,
        });
        var problems = ((IConstrainedParameters)inconsistent).Check().ToArray();
        Assert.Equal(["liquidationBonus", "targetHealth"], problems.Select(x => x.Parameter));
        Assert.Contains("1.045", problems[0].Message, StringComparison.Ordinal);
        Assert.Empty(((IConstrainedParameters)new CdpLending.Parameters()).Check());
    }

    [Theory]
    [InlineData(ToxicRule.Ignore)]
    [InlineData(ToxicRule.Stop)]
    [InlineData(ToxicRule.DynamicBonus)]
    public void A_toxic_liquidation_rule_avoids_bad_debt_on_solvent_positions(ToxicRule rule)
    {
        var rig = new LendingRig(Unconstrained.With(new { ToxicStop = rule, Cohorts = 2 }), poolQuote: 1e12);

        // The lowest ratio falls from 1.02 / 0.83 to 1.03, which is above 1 but below the bonus factor of 1.05.
        var price = 200 * 1.03 / (1.02 / 0.83);
        rig.Step(_ => price);
        rig.Step(_ => price);
        Assert.Equal(rule == ToxicRule.Ignore, rig.Lending.LoanPool.BadDebtRealised.Span[0] > 0);
        Assert.Equal(rule == ToxicRule.Stop, rig.TotalLiquidated[0] == 0);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Keepers_are_paid_when_the_venue_reports_the_fill(int latency)
    {
        var rig = new LendingRig(Unconstrained, latency: latency);
        rig.Step(_ => 190);
        rig.Step(_ => 190);
        Assert.True(rig.TotalLiquidated[0] > 0);
        for (var tick = 1; tick <= latency; tick++)
        {
            Assert.Equal(0, rig.Lending.Liquidators.KeeperProfit.Span[0]);
            rig.Set(rig.Lending.Liquidators.Sales.IsUp, 0);
            rig.Set(rig.Lending.Liquidators.Sales.AveragePrice, 195);
            rig.Step(_ => 190);
        }

        Assert.True(rig.Lending.Liquidators.KeeperProfit.Span[0] > 0);
    }
}
