using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;
using static ScenarioGrid.Models.Tests.Lending.LendingCases;

namespace ScenarioGrid.Models.Tests.Lending;

/// <summary>
/// Tests of Liquity lending. The debt is 100M, the stability pool holds 60M and the initial price is 200.
/// </summary>
public class LiquityLendingTests
{
    private static readonly LiquityLending.Parameters InstantKeepers = new LiquityLending.Parameters().With(new
    {
        Policy = BorrowerPolicy.Passive, KeeperLatency = 0, RateElasticity = 0, KeeperCapital = 1e12,
        LiquidationsPerBlock = 10_000, MinInitialHealthFactor = 1.001, CoinVolatility = 0, PoolRefill = 0,
        CriticalRatio = 1.1,
    });

    [Fact]
    public void The_pool_offsets_debt_and_receives_the_collateral_less_the_gas_share()
    {
        var (lending, rig) = RunTwoTicks(InstantKeepers, price: 196);
        var burned = rig.TotalLiquidated[0];
        Assert.True(burned > 0);
        Assert.Equal(60e6 - burned, lending.PoolCoins.Span[0], 1e-3);
        Assert.Equal(0, lending.Loans.LoanPool.Waterfall.BadDebt.Span[0]);
        Assert.Equal(0, lending.Redistributed.Span[0]);

        // Depositors sell half of their collateral immediately, and keepers sell their gas share of 0.5 %.
        var gained = lending.Loans.BaseOut.Span[0] * 0.995;
        var expectedSales = gained * 0.5 + gained / 0.995 * 0.005;
        Assert.Equal(expectedSales, lending.Loans.Liquidators.Sales.Order.Span[0], 1e-9 * gained);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(0.04, false)]
    public void An_initial_base_rate_raises_the_loan_fee_and_deters_redemptions(double baseRate, bool redeems)
    {
        var lending = new LiquityLending(InstantKeepers with { InitialBaseRate = new(baseRate) });
        var rig = new LendingRig(lending, poolQuote: 1e12);
        Assert.Equal(0.005 + baseRate, lending.Loans.LoanFee.Span[0], 1e-12);

        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        rig.Set(lending.LogShift, -0.03);
        rig.Step(_ => 200);

        Assert.Equal(redeems, lending.Redeemed.Span[0] > 0);
    }

    [Fact]
    public void Debt_beyond_the_pool_is_redistributed_without_loss()
    {
        var (lending, _) = RunTwoTicks(InstantKeepers with { PoolShare = new(0.001) }, price: 190);
        Assert.Equal(0, lending.PoolCoins.Span[0]);
        Assert.True(lending.Redistributed.Span[0] > 0);
        Assert.Equal(100e6 - 100e3, lending.Loans.Debt.Span[0], 1.0);
        AssertCohortsSumToTotalDebt(lending);
    }

    /// <summary>
    /// Each of N = 2,000 positions passes on its part of the debt D, so at most D * ln(N) = 7.6 * D is redistributed.
    /// Keepers receive 0.5 % of each transfer, so at least 96 % of the collateral remains.
    /// </summary>
    [Theory]
    [InlineData(12)]
    [InlineData(60)]
    [InlineData(1800)]
    public void When_all_positions_fail_the_last_one_holds_all_debt_and_only_its_shortfall_is_lost(double seconds)
    {
        const int Ticks = 200;
        var lending = new LiquityLending(InstantKeepers.With(new { PoolShare = 0, LiquidationsPerBlock = 85 }));
        var rig = new LendingRig(lending, poolQuote: 1e12, seconds: seconds, count: Ticks);
        var collateralValue = lending.Loans.Borrowers.Collateral.Span[0] * 80;
        for (var tick = 0; tick < Ticks; tick++)
        {
            rig.Step(_ => 80);
        }

        Assert.InRange(collateralValue, 60e6, 90e6);
        Assert.Equal(2000, lending.PositionGrowth.Span[0], 1e-3);
        Assert.InRange(lending.Redistributed.Span[0], 0.99 * 100e6, 7.6 * 100e6);
        var badDebt = lending.Loans.LoanPool.Waterfall.BadDebt.Span[0];
        Assert.InRange(badDebt, 100e6 - collateralValue, 100e6 - 0.96 * collateralValue);
    }

    [Fact]
    public void A_loss_that_cannot_be_redistributed_falls_on_the_coin_holders()
    {
        var lending = new LiquityLending(InstantKeepers with { PoolShare = new(0.1) });
        var rig = new LendingRig(lending, poolQuote: 1e12, count: 4);
        for (var tick = 0; tick < 4; tick++)
        {
            rig.Step(_ => 15);
        }

        Assert.True(lending.Loans.LoanPool.Waterfall.BadDebt.Span[0] > 80e6);
        Assert.InRange(lending.Loans.LoanPool.Haircut.Span[0], 0.5, 1);
    }

    [Fact]
    public void In_recovery_mode_the_pool_offsets_healthy_positions_and_owners_keep_the_surplus()
    {
        var recovery = InstantKeepers.With(new { CriticalRatio = 3, PoolShare = 1, LiquidationsPerBlock = 1 });
        var (lending, rig) = RunTwoTicks(recovery, price: 200);
        var (normal, normalRig) = RunTwoTicks(InstantKeepers with { PoolShare = new(1) }, price: 200);
        Assert.Equal((1.0, 0.0), (lending.RecoveryMode.Span[0], normal.RecoveryMode.Span[0]));
        Assert.True(rig.TotalLiquidated[0] > 0);
        Assert.Equal(0, normalRig.TotalLiquidated[0]);

        // Owners give up 110 % of their debt, which includes the liquidator's 0.5 %.
        Assert.Equal(0.1, lending.Loans.BonusPaid.Span[0] / lending.Loans.Liquidated.Span[0], 1e-9);
        Assert.Equal(0, lending.Loans.LoanPool.BadDebtRealised.Span[0]);
    }

    /// <summary>Each synthetic position owes about 50k USD, and all are above 110 %.</summary>
    [Theory]
    [InlineData(30e3, 0)]
    [InlineData(80e3, 1)]
    [InlineData(230e3, 4)]
    public void In_recovery_mode_the_pool_offsets_only_whole_synthetic_positions(double coins, int positions)
    {
        var recovery = InstantKeepers.With(new { CriticalRatio = 3, PoolShare = coins / 100e6 });

        var (lending, rig) = RunTwoTicks(recovery, price: 200);

        Assert.Equal(positions * 50e3, rig.TotalLiquidated[0], 0.02 * positions * 50e3);
        Assert.Equal(0, lending.Redistributed.Span[0]);
    }

    /// <summary>At 140 the weakest positions are worth less than their debt.</summary>
    [Fact]
    public void In_recovery_mode_insolvent_positions_bypass_the_pool()
    {
        var (recovery, _) = RunTwoTicks(InstantKeepers with { CriticalRatio = new(1.6) }, price: 140);
        var (normal, _) = RunTwoTicks(InstantKeepers with { CriticalRatio = new(1) }, price: 140);
        Assert.Equal((1.0, 0.0), (recovery.RecoveryMode.Span[0], normal.RecoveryMode.Span[0]));
        var normalBadDebt = normal.Loans.LoanPool.BadDebtRealised.Span[0];
        Assert.True(normalBadDebt > 5e6 && normal.Redistributed.Span[0] == 0);
        Assert.InRange(recovery.Loans.LoanPool.BadDebtRealised.Span[0], 0, 0.01 * normalBadDebt);
        Assert.True(recovery.Redistributed.Span[0] > 5e6);
    }

    [Fact]
    public void A_discounted_coin_is_redeemed_until_the_fee_removes_the_profit()
    {
        var lending = new LiquityLending(InstantKeepers.With(new
        {
            RedemptionImpact = 0, KeeperMargin = 0, FlashFee = 0,
        }));
        var rig = new LendingRig(lending, poolQuote: 1e12);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        rig.Set(lending.LogShift, Math.Log(0.98));
        var lowest = Positions(lending.Loans)[0];
        rig.Step(_ => 220);

        // The 2 % discount less the 0.5 % floor lets the base rate rise to 1.5 %. With beta 2, that is 3 % of the
        // supply.
        Assert.Equal(0.03 * 100e6, lending.Redeemed.Span[0], 1e-3);
        Assert.Equal(0.015, lending.BaseRate.Span[0], 1e-12);
        Assert.Equal(97e6, lending.Loans.Debt.Span[0], 1e-3);
        Assert.DoesNotContain(lowest, Positions(lending.Loans));

        // Redeemers sell the collateral less the mean fee, which is 0.5 % plus half of 1.5 %.
        Assert.Equal(0.03 * 100e6 / 200 * 0.9875, lending.Loans.Liquidators.Sales.Order.Span[0], 1e-6);
    }

    // The discount of 0.6 % is 0.1 % above the fee floor. Redeeming 0.2 % of the supply, or 200,000 USD, earns half of
    // that margin on average, which is 100 USD.
    [Theory]
    [InlineData(99, true)]
    [InlineData(101, false)]
    public void A_redemption_must_pay_for_its_gas(double gasCost, bool pays)
    {
        var lending = new LiquityLending(InstantKeepers.With(new
        {
            RedemptionImpact = 0, KeeperMargin = 0, FlashFee = 0, LiquidationGas = 1e6,
        }));
        var rig = new LendingRig(lending, poolQuote: 1e12);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        rig.Set(lending.Loans.Liquidators.Keepers.GasCost.GasPrice, gasCost / 1e6 / 200 * 1e9);
        rig.Set(lending.LogShift, Math.Log(0.994));
        rig.Step(_ => 200);
        Assert.Equal(pays ? 200e3 : 0, lending.Redeemed.Span[0], 1);
    }

    [Fact]
    public void A_redemption_never_lowers_the_ratio_of_the_redeemed_position()
    {
        var lending = new LiquityLending(InstantKeepers);
        var rig = new LendingRig(lending, poolQuote: 1e12);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        rig.Set(lending.LogShift, -0.05);
        var before = Positions(lending.Loans);
        rig.Step(_ => 220);
        var after = Positions(lending.Loans).Where(q => q.Debt > 0).Min(q => q.Collateral / q.Debt);
        Assert.True(lending.Redeemed.Span[0] > 0);
        Assert.True(after >= before.Min(q => q.Collateral / q.Debt));
    }

    // A base rate of 1.5 % gives a fee of 2 %, and one of 30 % gives the cap of 5 %. Recovery mode has no fee.
    [Theory]
    [InlineData(0, 0, 0.005)]
    [InlineData(0.015, 0, 0.02)]
    [InlineData(0.3, 0, 0.05)]
    [InlineData(0.015, 1, 0)]
    public void The_borrowing_fee_is_added_to_a_new_loan(double baseRate, double recovery, double fee)
    {
        var lending = new LiquityLending(
            InstantKeepers.With(new { RateElasticity = 10, ExternalRate = 1, InitialBaseRate = baseRate }));
        var rig = new LendingRig(lending, poolQuote: 1e12);
        rig.Set(lending.RecoveryMode, recovery);
        rig.Start();
        var roomAtStart = lending.Loans.LoanPool.Cash.Span[0];
        rig.Step(_ => 200);

        // Debt of 100M grows at a rate of 10 per year for 300 s.
        var lent = 100e6 * 10 * 300 / Tick.SecondsPerYear;
        Assert.Equal(lent, lending.Loans.LoanPool.UsdOut.Span[0], 1e-6);
        Assert.Equal(lent * fee, lending.BorrowingFees.Span[0], 1e-6);
        Assert.Equal(100e6 + lent * (1 + fee), lending.Loans.Debt.Span[0], 1e-6);
        Assert.Equal(roomAtStart - lent, lending.Loans.LoanPool.Cash.Span[0], 1e-6);
        AssertCohortsSumToTotalDebt(lending);
    }

    [Fact]
    public void The_borrowing_fee_counts_towards_the_loan_limit_of_an_attacker()
    {
        var lending = new LiquityLending(InstantKeepers);
        var rig = new LendingRig(lending, poolQuote: 1e12);

        // The minimum ratio is 110 % and the borrowing fee 0.5 %.
        Assert.Equal(1 / 1.1 / 1.005, lending.Loans.BorrowLimit.Span[0], 1e-15);
        rig.Set(lending.Loans.AttackCollateral, 1000);
        rig.Set(lending.Loans.AttackDebt, 1e9);
        rig.Step(_ => 200);
        Assert.Equal(200_000 / 1.1 / 1.005, lending.Loans.AttackBorrowed.Span[0], 1e-6);
        Assert.Equal(200_000 / 1.1, lending.Loans.AttackerDebt.Span[0], 1e-6);
    }

    [Fact]
    public void A_bot_that_borrows_owes_the_fee_too()
    {
        var bots = InstantKeepers.With(new
        {
            Policy = BorrowerPolicy.Band, ResponsiveShare = 1, ReactionDelay = 0, ReleverageHealthFactor = 4,
            TargetHealth = 2, MinInitialHealthFactor = 1.2,
        });
        var (lending, _) = RunTwoTicks(bots, price: 210);

        // The initial minting capacity is 19 times the debt.
        var lent = 19 * 100e6 - lending.Loans.LoanPool.Cash.Span[0];
        Assert.True(lent > 1);
        Assert.Equal(lent * 0.005, lending.BorrowingFees.Span[0], 1e-3);
        Assert.Equal(100e6 + lent + lending.BorrowingFees.Span[0], lending.Loans.Debt.Span[0], 1e-3);
        AssertCohortsSumToTotalDebt(lending);
    }

    [Fact]
    public void The_coin_price_has_the_stationary_variance_of_its_process()
    {
        const int Paths = 8192;
        var lending = new LiquityLending(InstantKeepers.With(new
        {
            CoinVolatility = 0.5, CoinReversion = 200, Cohorts = 2,
        }));
        var rig = new LendingRig(lending, seconds: 86_400, paths: Paths);
        for (var day = 0; day < 30; day++)
        {
            rig.Set(rig.Lending.PriceCheck.OracleIsValid, 0);
            rig.Step(_ => 200);
        }

        var logs = lending.CoinLog.Span.ToArray();
        var variance = 0.5 * 0.5 / (2 * 200); // volatility^2 / (2 * reversion speed)
        Assert.Equal(0, logs.Average(), 4 * Math.Sqrt(variance / Paths));
        Assert.Equal(variance, logs.Average(x => x * x), 4 * variance * Math.Sqrt(2.0 / Paths));
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public void The_pool_refills_unless_the_protocol_is_paused(double halted, bool refills)
    {
        var lending = new LiquityLending(InstantKeepers.With(new { PoolRefill = 12 }));
        var rig = new LendingRig(lending);
        lending.PoolCoins.Span.Fill(1e6);
        rig.Set(rig.Lending.Liquidators.Keepers.Halted, halted);
        rig.Step(_ => 200);
        Assert.Equal(refills, lending.PoolCoins.Span[0] > 1e6);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Every_parameter_affects_some_output()
    {
        var kind = BuiltInComponents.Catalog.Components["liquity-lending"];
        Assert.Empty(kind.Parameters.Where(x => !AffectsOutputs(kind, x)).Select(x => x.Name));
    }

    private static void AssertCohortsSumToTotalDebt(LiquityLending lending)
    {
        var cohortDebt = Positions(lending.Loans).Sum(q => q.Debt) * lending.Loans.Borrowers.DebtIndex.Span[0];
        Assert.Equal(lending.Loans.Debt.Span[0], cohortDebt, 1e-3);
    }

    /// <summary>Runs two ticks on a very deep venue. The oracle reports the new price in the second tick.</summary>
    private static (LiquityLending Lending, LendingRig Rig) RunTwoTicks(LiquityLending.Parameters p, double price)
    {
        var lending = new LiquityLending(p);
        var rig = new LendingRig(lending, poolQuote: 1e12);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        rig.Step(_ => price);
        rig.Step(_ => price);

        return (lending, rig);
    }
}
