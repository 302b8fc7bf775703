using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;
using static ScenarioGrid.Models.Tests.Lending.LendingCases;

namespace ScenarioGrid.Models.Tests.Lending;

public class CdpLendingTests
{
    [Fact]
    public void Dollars_and_collateral_are_conserved() =>
        Cases.Sample(c =>
        {
            var rig = new LendingRig(c.Parameters, count: 40);
            var lending = rig.Lending;
            for (var tick = 0; tick < 40; tick++)
            {
                var usd = Usd(lending);
                var tokens = Tokens(rig);
                StepWithDisturbances(rig, c, tick);
                var netInflow = lending.LoanPool.UsdIn.Span[1] - lending.LoanPool.UsdOut.Span[1];
                Assert.Equal(Usd(lending) - usd, netInflow, 1e-9 * usd);
                Assert.Equal(Tokens(rig) - tokens, lending.BaseIn.Span[1] - lending.BaseOut.Span[1], 1e-9 * tokens);
            }
        }, iter: 40);

    [Fact]
    public void Cohorts_sum_to_the_totals_and_stay_sorted_and_the_balance_sheet_balances() =>
        Cases.Sample(c =>
        {
            var rig = new LendingRig(c.Parameters, count: 41);
            var lending = rig.Lending;
            for (var tick = 0; tick < 40; tick++)
            {
                StepWithDisturbances(rig, c, tick);
                double debt = 0;
                double collateral = 0;
                double previousRatio = 0;
                for (var row = 0; row < lending.Borrowers.CohortDebt.Rows; row++)
                {
                    var tokens = lending.Borrowers.CohortCollateral.AllRows[row * lending.Debt.Paths + 1];
                    var owed = lending.Borrowers.CohortDebt.AllRows[row * lending.Debt.Paths + 1];
                    Assert.True(tokens >= 0 && owed >= 0);
                    Assert.True(owed == 0 || tokens / owed >= previousRatio * (1 - 1e-12));
                    debt += owed;
                    collateral += tokens;
                    previousRatio = owed == 0 ? double.MaxValue : tokens / owed;
                }

                Assert.Equal(debt * lending.Borrowers.DebtIndex.Span[1], lending.Borrowers.BorrowersDebt.Span[1],
                    1e-9 * c.Parameters.Loans.Borrowers.Debt.Value);

                // The total also includes what is left to the owners of closed accounts.
                Assert.InRange(collateral, 0, lending.Borrowers.Collateral.Span[1] + 1e-9 * (1 + collateral));

                // Cash, loans and uncovered losses must equal deposits plus the reserve.
                var assets = lending.LoanPool.Cash.Span[1] + lending.Debt.Span[1] + lending.LoanPool.Uncovered.Span[1];
                var claims = lending.LoanPool.Deposits.Span[1] + lending.LoanPool.Reserve.Span[1];
                Assert.Equal(assets, claims, 1e-9 * assets);
            }
        }, iter: 40);

    [Fact]
    public void Positions_with_health_above_one_are_never_liquidated() =>
        Cases.Sample(c =>
        {
            var rig = new LendingRig(c.Parameters.With(new { Policy = BorrowerPolicy.Passive, RateElasticity = 0 }));
            var lending = rig.Lending;
            for (var tick = 0; tick < 30; tick++)
            {
                var before = Positions(lending);
                StepWithDisturbances(rig, c, tick);
                var threshold = c.Parameters.LiquidationThreshold.Value;
                var maxDebtPerToken = lending.OraclePrice.Span[1] / lending.Borrowers.DebtIndex.Span[1] * threshold;
                var after = Positions(lending).ToHashSet();
                var healthy = before.Where(x => x.Collateral * maxDebtPerToken > x.Debt * (1 + 1e-12));
                Assert.All(healthy, x => Assert.Contains(x, after));
            }
        }, iter: 40);

    [Fact]
    public void A_price_gap_within_the_collateral_buffer_leaves_no_bad_debt() =>
        Gen.Select(Gen.Double[0.5, 0.9], Gen.Double[0.02, 0.1], Gen.Double[0.0, 0.6]).Sample((threshold, bonus, gap) =>
        {
            var buffer = 1 - threshold * (1 + bonus);
            if (buffer < 0.01 || Math.Abs(gap - buffer) < 0.02)
            {
                return;
            }

            var rig = new LendingRig(
                Unconstrained.With(new
                {
                    LiquidationThreshold = threshold, LiquidationBonus = bonus, MinInitialHealthFactor = 1.001,
                }),
                poolQuote: 1e12, count: 2);
            rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
            var after = 200 * (1 - gap) / 1.001;
            rig.Step(_ => after);
            rig.Step(_ => after);
            var badDebt = rig.Lending.LoanPool.Waterfall.BadDebt.Span[0];
            var unliquidated = rig.Lending.LateLiquidations.Span[0];
            Assert.True(
                gap < buffer ? badDebt <= 0 : badDebt > 0,
                $"bad debt {badDebt}, gap {gap}, buffer {buffer}, unliquidated {unliquidated}");
        }, iter: 200);

    [Fact]
    public void Skipping_calm_paths_does_not_change_the_results() =>
        Cases.Sample(c =>
        {
            LendingRig withSkipping = new(c.Parameters, count: 30);
            LendingRig withoutSkipping = new(c.Parameters, count: 30);
            for (var tick = 0; tick < 30; tick++)
            {
                // An unreachable trigger price forces the lender to check every cohort in every tick.
                withoutSkipping.Set(withoutSkipping.Lending.Borrowers.Trigger, 1e300);
                StepWithDisturbances(withSkipping, c, tick);
                StepWithDisturbances(withoutSkipping, c, tick);
                Assert.Equal(Outputs(withSkipping), Outputs(withoutSkipping));
            }
        }, iter: 30);

    [Fact]
    public void A_path_gives_the_same_result_in_any_block_of_paths()
    {
        var parameters = new CdpLending.Parameters();
        LendingRig whole = new(parameters, paths: 16);
        LendingRig part = new(parameters, firstPath: 8);
        for (var tick = 0; tick < 60; tick++)
        {
            var price = 200 - 2.0 * tick;
            whole.Step(_ => price);
            part.Step(_ => price);
        }

        Assert.Equal(whole.TotalLiquidated[8..], part.TotalLiquidated);
        Assert.Equal(whole.Lending.Debt.Span[8..].ToArray(), part.Lending.Debt.Span.ToArray());
    }

    [Fact]
    public void Doubling_the_unit_of_money_doubles_every_amount_exactly()
    {
        var original = new CdpLending.Parameters();
        var doubled = original.With(new
        {
            Debt = 2 * original.Loans.Borrowers.Debt,
            PositionSize = 2 * original.Loans.Borrowers.PositionSize,
            KeeperCapital = 2 * original.Loans.Liquidators.KeeperCapital,
            InitialInsuranceFund = 2 * original.Loans.LoanPool.InitialInsuranceFund,
        });
        LendingRig single = new(original, price: 200, poolQuote: 20e6, count: 60);
        LendingRig twice = new(doubled, price: 400, poolQuote: 40e6, count: 60);
        for (var tick = 0; tick < 60; tick++)
        {
            var price = 200 - 2.0 * tick;
            single.Step(_ => price);
            twice.Step(_ => 2 * price);
        }

        Assert.True(single.Lending.LoanPool.Waterfall.BadDebt.Span[0] > 0 && single.TotalLiquidated[0] > 0);
        Assert.Equal(2 * single.Lending.LoanPool.Waterfall.BadDebt.Span[0],
            twice.Lending.LoanPool.Waterfall.BadDebt.Span[0]);
        Assert.Equal(2 * single.Lending.LoanPool.Cash.Span[0], twice.Lending.LoanPool.Cash.Span[0]);
        Assert.Equal(2 * single.KeeperProfit, twice.KeeperProfit);
    }

    [Fact]
    public void Start_is_idempotent()
    {
        LendingRig once = new(new CdpLending.Parameters());
        LendingRig twice = new(new CdpLending.Parameters());
        twice.Start();
        Assert.Equal(Outputs(once), Outputs(twice));
        Assert.Equal(once.Lending.Borrowers.CohortDebt.AllRows.ToArray(),
            twice.Lending.Borrowers.CohortDebt.AllRows.ToArray());
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Every_parameter_affects_some_output()
    {
        var kind = BuiltInComponents.Catalog.Components["cdp-lending"];
        Assert.Empty(kind.Parameters.Where(x => !AffectsOutputs(kind, x)).Select(x => x.Name));
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_result()
    {
        var changes = new { InitialInsuranceFund = 1e6, Policy = BorrowerPolicy.TopUp };
        var rig = new LendingRig(new CdpLending.Parameters().With(changes), count: 60);
        for (var tick = 0; tick < 60; tick++)
        {
            var price = 200 - 2.0 * tick;
            rig.Step(_ => price);
        }

        var pool = rig.Lending.LoanPool;
        Assert.Equal(
            (15023597.853497226, 80554660.425305, 2932144.645417521, 0.0840455974408335),
            (pool.Waterfall.BadDebt.Span[0], rig.Lending.Debt.Span[3], rig.KeeperProfit, pool.Haircut.Span[1]));
    }
}
