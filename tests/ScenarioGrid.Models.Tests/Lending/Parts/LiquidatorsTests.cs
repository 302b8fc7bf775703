using ScenarioGrid.Models.Lending.Parts;
using static ScenarioGrid.Models.Tests.Lending.LendingCases;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

/// <summary>Tests of the obstacles that keepers face, and of false liquidations and attackers' loans.</summary>
public class LiquidatorsTests
{
    [Fact]
    public void Keepers_with_static_bids_are_excluded_when_gas_is_expensive()
    {
        const int Paths = 4096;
        var p = Unconstrained.With(
            new { GasPolicy = KeeperGasPolicy.Static, Cohorts = 2, MinInitialHealthFactor = 1.001 });
        var rig = new LendingRig(p, paths: Paths, seconds: 12);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        rig.Set(rig.Lending.Liquidators.Keepers.GasCost.GasPrice, 120);
        rig.Step(_ => 190);
        rig.Step(_ => 190);

        // Bids are three times 20 gwei with a log spread of 1, against a price of 120. The share that is high enough is
        // the normal distribution function at ln(60 / 120).
        // The 20 gwei are the one-month moving average of the gas price, which one tick of 12 s barely moves.
        var probability = 0.2441083;
        Assert.InRange(rig.TotalLiquidated.Count(x => x > 0) / (double)Paths,
            probability - 4 * Math.Sqrt(probability / Paths), probability + 4 * Math.Sqrt(probability / Paths));
    }

    [Fact]
    public void Keepers_that_use_the_fixed_bid_of_the_chain_are_included_with_its_inclusion_probability()
    {
        const int Paths = 4096;
        var p = Unconstrained.With(
            new { GasPolicy = KeeperGasPolicy.ChainRule, Cohorts = 2, MinInitialHealthFactor = 1.001 });
        var rig = new LendingRig(p, paths: Paths, seconds: 12);
        rig.Set(rig.Lending.Liquidators.KeeperBidding.StaticInclusion, 0.3);
        rig.Step(_ => 190);
        rig.Step(_ => 190);
        Assert.InRange(rig.TotalLiquidated.Count(x => x > 0) / (double)Paths, 0.27, 0.33);
    }

    [Fact]
    public void Liquidations_use_gas()
    {
        var p = Unconstrained.With(new { GasPolicy = KeeperGasPolicy.ChainRule, MinInitialHealthFactor = 1.001 });
        var rig = new LendingRig(p, seconds: 12);
        rig.Set(rig.Lending.Liquidators.KeeperBidding.StaticInclusion, 0.5);
        rig.Step(_ => 190);
        rig.Step(_ => 190);
        for (var path = 0; path < 8; path++)
        {
            Assert.Equal(rig.Lending.Liquidated.Span[path] > 0, rig.Lending.Liquidators.Keepers.GasUsed.Span[path] > 0);
        }
    }

    [Fact]
    public void A_lagging_oracle_makes_borrowing_and_defaulting_profitable()
    {
        var rig = new LendingRig(Unconstrained, lagTicks: 3);
        Assert.Equal(0, rig.Lending.CollateralMeasures.OraclePremiumRatio.Span[0]);
        rig.Step(_ => 100);
        rig.Step(_ => 100);
        var loanToValue = rig.Lending.BorrowLimit.Span[0];
        var premium = rig.Lending.OraclePrice.Span[0] / rig.Lending.Liquidators.Sales.Spot.Span[0] - 1;
        var expectedRatio = premium * loanToValue / (1 - loanToValue);
        Assert.Equal(expectedRatio, rig.Lending.CollateralMeasures.OraclePremiumRatio.Span[0], 1e-9);
        Assert.True(premium > 0.5 && rig.Lending.CollateralMeasures.OraclePremiumRatio.Span[0] > 1);
    }

    [Fact]
    public void A_slow_or_failing_gateway_makes_keepers_late()
    {
        const int Paths = 4096;
        var rig = new LendingRig(
            Unconstrained.With(new { Cohorts = 2, MinInitialHealthFactor = 1.001 }), paths: Paths, seconds: 12);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        rig.Set(rig.Lending.Liquidators.Keepers.GatewayDelay, 30);
        rig.Set(rig.Lending.Liquidators.KeeperBidding.GatewayRejects, 0.4);
        rig.Step(_ => 190);
        rig.Step(_ => 190);

        // Keepers must react within 12 s despite a mean delay of 30 s, and 60 % of their requests get through.
        var probability = (1 - Math.Exp(-12 / 30.0)) * 0.6;
        Assert.InRange(rig.TotalLiquidated.Count(x => x > 0) / (double)Paths,
            probability - 4 * Math.Sqrt(probability / Paths), probability + 4 * Math.Sqrt(probability / Paths));
    }

    // The router sells 100,000 dollars per tick, while keepers have the capital to repay millions.
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Keeper_capital_stays_tied_up_in_unsold_collateral(double latency)
    {
        var p = Unconstrained.With(new { KeeperCapital = 2e6, MinInitialHealthFactor = 1.001 });
        var rig = new LendingRig(p, poolQuote: 1e9, seconds: 12, latency: latency) { Capacity = 500 };
        var proceeds = 0.0;
        for (var tick = 0; tick < 40; tick++)
        {
            rig.Step(_ => 160);
            proceeds += Math.Min(rig.Lending.Liquidators.Sales.AveragePrice.Span[0], 200) * 500;
            var debtRepaid = rig.TotalLiquidated[0] - rig.Lending.LoanPool.BadDebtRealised.Span[0];
            Assert.InRange(debtRepaid, 0, 2e6 + proceeds);
        }

        Assert.True(rig.TotalLiquidated[0] > 2e6);
        Assert.True(rig.Lending.Liquidators.InFlight.Span[0] > 1.5e6);
        Assert.True(rig.Lending.Liquidators.Unsold.Span[0] > 5000);
        Assert.True(rig.Lending.LateLiquidations.Span[0] > 1e6);
    }

    [Theory]
    [InlineData(0.97, 1)]
    [InlineData(1, 0)]
    public void Liquidations_caused_by_an_oracle_error_count_as_false(double oracleToMarketRatio, double share)
    {
        var rig = new LendingRig(Unconstrained.With(new { MinInitialHealthFactor = 1.001 }), poolQuote: 1e12);
        rig.Set(rig.Lending.Valuation.OracleError, Math.Log(oracleToMarketRatio));
        rig.Step(_ => 194);
        rig.Step(_ => 194);
        Assert.True(rig.TotalLiquidated[0] > 1e6);
        Assert.Equal(
            share * rig.TotalLiquidated[0], rig.Lending.FalseLiquidations.Span[0], 1e-6 * rig.TotalLiquidated[0]);
    }

    [Fact]
    public void Bad_debt_from_an_attack_is_reported_separately()
    {
        var rig = new LendingRig(Unconstrained.With(new { MinInitialHealthFactor = 1.5 }), poolQuote: 1e12, count: 12);
        rig.Set(rig.Lending.AttackCollateral, 20_000);
        rig.Set(rig.Lending.AttackDebt, 1e9);
        rig.Step(_ => 200);
        rig.Set(rig.Lending.AttackCollateral, 0);
        rig.Set(rig.Lending.AttackDebt, 0);
        for (var tick = 1; tick < 12; tick++)
        {
            rig.Step(_ => 140);
        }

        Assert.True(rig.Lending.LoanPool.Waterfall.BadDebt.Span[0] > 1e5);
        Assert.Equal(rig.Lending.LoanPool.Waterfall.BadDebt.Span[0], rig.Lending.AttackBadDebt.Span[0], 1);
    }
}
