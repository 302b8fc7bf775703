using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;
using static ScenarioGrid.Models.Tests.Lending.LendingCases;

namespace ScenarioGrid.Models.Tests.Lending;

/// <summary>
/// Tests of Compound v3 lending. Reference cases are in src/ScenarioGrid.Models/References/lending.txt.
/// </summary>
public class CompoundLendingTests
{
    private static readonly CompoundLending.Parameters InstantKeepers = new CompoundLending.Parameters().With(new
    {
        Policy = BorrowerPolicy.Passive, KeeperLatency = 0, RateElasticity = 0, KeeperCapital = 1e12,
        LiquidationsPerBlock = 10_000, MinInitialHealthFactor = 1.001, InitialInsuranceFund = 1e6,
    });

    [Fact]
    public void An_absorbed_account_is_credited_as_in_Comet()
    {
        var lending = new CompoundLending(InstantKeepers.With(new { TargetReserves = 0, InitialInsuranceFund = 1e9 }));
        var rig = new LendingRig(lending, poolQuote: 1e12);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        var before = Positions(lending.Loans);
        rig.Step(_ => 190);
        rig.Step(_ => 190);
        var index = lending.Loans.Borrowers.DebtIndex.Span[1];

        // The liquidation threshold is 89.5 %, and an absorbed account is credited 95 % of its collateral value.
        var absorbed = before.Where(q => q.Collateral * 190 * 0.895 < q.Debt * index).ToArray();
        Assert.NotEmpty(absorbed);
        var credit = absorbed.Sum(q => Math.Max(q.Collateral * 190 * 0.95 - q.Debt * index, 0));
        Assert.Equal(absorbed.Sum(q => q.Debt) * index, rig.TotalLiquidated[1], 10.0);
        Assert.Equal(credit, lending.Credited.Span[1], 10.0);

        // Reserves are above the target of zero, so the collateral is not sold.
        Assert.Equal(absorbed.Sum(q => q.Collateral), lending.Inventory.Span[1], 1e-6);
        Assert.Equal(rig.TotalLiquidated[1] + credit, lending.InventoryCost.Span[1], 10.0);
    }

    /// <summary>
    /// An account is absorbed at a loan-to-value of 89.5 % and credited 95 % of its collateral value, less the debt.
    /// </summary>
    [Theory]
    [InlineData(1e6, 0.9e6, 50e3)]
    [InlineData(0.9e6, 0.9e6, 0)]
    [InlineData(0.5e6, 0.9e6, 0)]
    public void The_credit_is_the_discounted_collateral_value_less_the_debt_and_never_negative(
        double value, double debt, double credit)
    {
        var lending = new CompoundLending(
            InstantKeepers.With(new { BorrowBase = 0, BorrowLow = 0, BorrowHigh = 0, TargetReserves = 0 }));
        var rig = new LendingRig(lending, poolQuote: 1e12);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        lending.Loans.Borrowers.CohortCollateral.Row(0).Fill(value / 200);
        lending.Loans.Borrowers.CohortDebt.Row(0).Fill(debt);
        rig.Set(lending.Loans.Borrowers.Trigger, 1e300);
        rig.Step(_ => 200);
        Assert.Equal(debt, lending.Loans.Liquidated.Span[0], 1e-6);
        Assert.Equal(Math.Max(debt - value, 0), lending.Loans.LoanPool.BadDebtRealised.Span[0], 1e-6);
        Assert.Equal(credit, lending.Credited.Span[0], 1e-6);
    }

    [Fact]
    public void The_store_front_asks_the_discounted_price()
    {
        var lending = new CompoundLending(InstantKeepers);
        var rig = new LendingRig(lending, poolQuote: 1e12);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        rig.Step(_ => 190);
        rig.Step(_ => 190);
        var recovered = lending.Recovered.Span[0];
        Assert.Equal(lending.Loans.Liquidators.Sales.Order.Span[0] * 190 * 0.975, recovered, 1e-6 * recovered);
        Assert.Equal(0, lending.Inventory.Span[0]);

        // The protocol sells at 97.5 % of the oracle price after paying 95 %.
        var gain = lending.Recovered.Span[0] * (1 - 0.95 / 0.975);
        Assert.Equal(gain, lending.Loans.LoanPool.Reserve.Span[0], 0.01 * gain + 1000);
    }

    [Fact]
    public void A_shallow_pool_leaves_seized_collateral_unsold()
    {
        var deep = RunCrash(poolQuote: 1e9);
        var shallow = RunCrash(poolQuote: 1e6);
        Assert.Equal(0, deep.Inventory.Span[0]);
        Assert.True(shallow.Inventory.Span[0] > 0);
        Assert.True(shallow.Loans.LoanPool.Waterfall.BadDebt.Span[0] > deep.Loans.LoanPool.Waterfall.BadDebt.Span[0]);

        static CompoundLending RunCrash(double poolQuote)
        {
            var lending = new CompoundLending(InstantKeepers);
            var rig = new LendingRig(lending, poolQuote: poolQuote, count: 30);
            for (var tick = 0; tick < 30; tick++)
            {
                var price = 195 - 3.0 * tick;
                rig.Step(_ => price);
            }

            return lending;
        }
    }

    [Fact]
    public void The_balance_sheet_always_balances() =>
        Gen.Select(Gen.Double[0.2, 1.2], Gen.Double[0.05, 0.5], Gen.Double[6.0, 9]).Sample((depth, frequency, digits) =>
        {
            var lending = new CompoundLending(InstantKeepers);
            var rig = new LendingRig(lending, poolQuote: Math.Pow(10, digits));
            for (var tick = 0; tick < 60; tick++)
            {
                StepWithDisturbances(rig, new LendingCase(new(), depth, frequency, GasPrice: 40), tick);
                var assets = lending.Loans.LoanPool.Cash.Span[1] + lending.Loans.Debt.Span[1]
                    + lending.InventoryCost.Span[1]
                    + lending.Loans.LoanPool.Uncovered.Span[1];
                Assert.Equal(assets, lending.Loans.LoanPool.Deposits.Span[1] + lending.Loans.LoanPool.Reserve.Span[1],
                    1e-9 * assets);
            }
        }, iter: 40);

    [Fact]
    public void Suppliers_earn_the_supply_curve_and_the_reserve_earns_the_spread()
    {
        var lending = new CompoundLending(InstantKeepers.With(new { InitialUtilisation = 0.5 }));
        var rig = new LendingRig(lending, seconds: 86_400);
        for (var day = 0; day < 30; day++)
        {
            rig.Step(_ => 400);
        }

        // At 50 % utilisation, borrowers pay 3.25 % and suppliers earn 1.625 % on twice the amount.
        Assert.Equal(0.0325, lending.Loans.LoanPool.BorrowRate.Span[0], 1e-4);
        Assert.Equal(0.01625, lending.Loans.LoanPool.SupplyRate.Span[0], 1e-4);
        Assert.Equal(0, lending.Loans.LoanPool.Reserve.Span[0], 200.0);
    }

    [Fact]
    public void A_borrow_factor_above_the_liquidation_threshold_is_rejected()
    {
        var problem = new CompoundLending.Parameters { BorrowFactor = new(0.9) }.Check().Single();
        Assert.Equal("borrowFactor", problem.Parameter);
        Assert.Empty(new CompoundLending.Parameters().Check());
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Every_parameter_affects_some_output()
    {
        var kind = BuiltInComponents.Catalog.Components["compound-lending"];
        Assert.Empty(kind.Parameters.Where(x => !AffectsOutputs(kind, x)).Select(x => x.Name));
    }

    [Fact]
    public void The_ask_price_matches_the_quotes_of_Comet() => ReferenceCases.Check("C6",
        200 / CompoundLending.AskPrice(price: 200, liquidationFactor: 0.6, storeFront: 0.5)[0],
        810 / CompoundLending.AskPrice(price: 9, liquidationFactor: 0.8, storeFront: 0.5)[0]);

    [Fact]
    public void The_ask_lies_between_the_absorption_price_and_the_oracle_price() =>
        Gen.Select(Gen.Double[1.0, 1e5], Gen.Double[0.5, 1], Gen.Double[0.0, 1]).Sample((price, factor, front) =>
            Assert.InRange(CompoundLending.AskPrice(price, factor, front)[0], price * factor * (1 - 1e-12), price));
}
