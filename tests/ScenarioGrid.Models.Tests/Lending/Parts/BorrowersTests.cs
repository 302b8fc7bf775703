using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;
using static ScenarioGrid.Models.Tests.Lending.LendingCases;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

public class BorrowersTests
{
    private static readonly CdpLending.Parameters InterestFree = Unconstrained.With(new
    {
        RateSlope = 0, RateSlopeHigh = 0, CloseFactor = 0.5, MinInitialHealthFactor = 1.001,
    });

    private static readonly LoanRules Rules =
        new(Threshold: 0.8, LoanToValue: 0.75, PenaltyPerDebt: 0.05, RateCurve.Flat(0));

    [Theory]
    [InlineData(BorrowerPolicy.TopUp)]
    [InlineData(BorrowerPolicy.Repay)]
    [InlineData(BorrowerPolicy.Band)]
    public void Borrowers_with_enough_cash_restore_their_target_health(BorrowerPolicy policy)
    {
        var parameters = InterestFree.With(new
        {
            Policy = policy, ResponsiveShare = 1, BorrowerCash = 2, ReactionDelay = 0,
        });
        var rig = new LendingRig(parameters);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        var before = Health(rig);
        rig.Step(_ => 200);
        var after = Health(rig);

        // Borrowers act below a health factor of 1.05 and restore it to 1.25.
        Assert.Contains(before, health => health < 1.05);
        Assert.DoesNotContain(after, health => health < 1.05);
        Assert.Equal(before.Count(health => health < 1.05), after.Count(health => Math.Abs(health - 1.25) < 1e-9));
        Assert.Equal(0, rig.TotalLiquidated[0]);
    }

    [Fact]
    public void A_bot_borrows_more_after_a_large_price_rise()
    {
        var parameters = InterestFree.With(new
        {
            Policy = BorrowerPolicy.Band, ResponsiveShare = 1, ReactionDelay = 0, ReleverageHealthFactor = 6,
            InitialUtilisation = 0.1,
        });
        var rig = new LendingRig(parameters);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        rig.Step(_ => 300);
        rig.Step(_ => 300);
        Assert.True(rig.Lending.Buy.Span[0] > 0);
        Assert.All(Health(rig), health => Assert.True(health <= 6));
    }

    [Fact]
    public void Passive_or_unresponsive_borrowers_do_nothing()
    {
        var unresponsive = InterestFree.With(new { Policy = BorrowerPolicy.TopUp, ResponsiveShare = 0 });
        foreach (var parameters in new[] { InterestFree, unresponsive })
        {
            var rig = new LendingRig(parameters);
            rig.Step(_ => 200);
            Assert.Equal(0, rig.Defended);
        }
    }

    [Fact]
    public void Penalties_count_as_saved_when_the_price_reaches_the_original_liquidation_price()
    {
        var responsive = Unconstrained.With(new
        {
            Policy = BorrowerPolicy.TopUp, ResponsiveShare = 1, BorrowerCash = 2, ReactionDelay = 0,
            CloseFactor = 0.5, MinInitialHealthFactor = 1.01,
        });
        var rig = new LendingRig(responsive);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        rig.Step(_ => 200);
        rig.Step(_ => 200);
        var avoidablePenalty = rig.Lending.Borrowers.RescuedPenalty.Span[0];
        Assert.True(avoidablePenalty > 0);
        Assert.Equal(0, rig.Lending.Borrowers.PenaltySaved.Span[0]);
        rig.Step(_ => 185);
        rig.Step(_ => 185);

        // A liquidation would have charged 5 % on half of the debt.
        Assert.True(rig.Lending.Borrowers.PenaltySaved.Span[0] >= avoidablePenalty);
        Assert.Equal(0, rig.TotalLiquidated[0]);
    }

    [Fact]
    public void Whales_are_single_positions_that_pay_gas_once()
    {
        var p = Unconstrained.With(new { Whales = 2, WhaleShare = 0.4, WhaleHealth = 1.01, CloseFactor = 1 });
        LendingRig whales = new(p, poolQuote: 1e12);
        LendingRig noWhales = new(p.With(new { Whales = 0 }), poolQuote: 1e12);
        var rows = Positions(whales.Lending);
        Assert.Equal(66, rows.Length);
        Assert.Equal(100e6, rows.Sum(q => q.Debt), 1e-3);
        Assert.Equal(2, rows.Count(q => Math.Abs(q.Debt - 20e6) < 1e-3));
        whales.Step(_ => 197);
        whales.Step(_ => 197);
        noWhales.Step(_ => 197);
        noWhales.Step(_ => 197);
        Assert.Equal(40e6, whales.TotalLiquidated[0], 100.0);
        Assert.Equal(0, noWhales.TotalLiquidated[0]);

        // Keepers pay the flash-loan fee and two transactions of 350k gas at 20 gwei and 200 dollars.
        Assert.Equal(
            whales.TotalLiquidated[0] * 1.0005 + 2 * 350_000 * 20e-9 * 200, whales.Lending.Liquidators.Spent.Span[0],
            50.0);
    }

    /// <summary>The ratios are log-spaced from 2 % above 1 / 0.8 up to 6.</summary>
    [Fact]
    public void Initial_cohorts_span_the_range_of_ratios_and_sum_to_the_total_debt()
    {
        var borrowers = Start(new() { Cohorts = new(10), Debt = new(5e6) });
        double[] debts = [.. Enumerable.Range(0, 10).Select(row => borrowers.CohortDebt.Row(row)[0])];
        double[] ratios = [.. debts.Select((debt, row) => 200 * borrowers.CohortCollateral.Row(row)[0] / debt)];
        for (var row = 0; row < 10; row++)
        {
            Assert.Equal(1.275 * Math.Pow(6 / 1.275, row / 9.0), ratios[row], 1e-12);
        }

        Assert.Equal(debts.OrderDescending(), debts);
        Assert.Equal(5e6, debts.Sum(), 1e-6);
        Assert.Equal(debts.Zip(ratios, (debt, ratio) => debt * ratio / 200).Sum(), borrowers.Collateral.Span[0], 1e-6);
    }

    /// <summary>Each path is sorted independently. About a third of the cohorts have no debt.</summary>
    [Fact]
    public void Sorting_orders_all_cohorts_by_ratio_with_debt_free_cohorts_last() =>
        Gen.Select(Gen.Double[1, 100].Array[48], Gen.Double[-50, 100].Array[48]).Sample((collateral, debts) =>
        {
            var borrowers = Start(new() { Cohorts = new(6) });
            collateral.CopyTo(borrowers.CohortCollateral.AllRows);
            debts.Select(debt => Math.Max(debt, 0)).ToArray().CopyTo(borrowers.CohortDebt.AllRows);
            debts.CopyTo(borrowers.CohortCash.AllRows);
            var before = Enumerable.Range(0, 8).Select(path => ReadCohorts(borrowers, path)).ToArray();
            for (var i = 0; i < borrowers.CohortDebt.Vectors; i++)
            {
                borrowers.Sort(borrowers.Rows, i);
            }

            for (var path = 0; path < 8; path++)
            {
                var after = ReadCohorts(borrowers, path);
                Assert.Equal(before[path].Order(), after.Order());
                double[] ratios = [.. after.Select(q => q.Debt > 0 ? q.Collateral / q.Debt : double.MaxValue)];
                Assert.All(ratios.Zip(ratios.Skip(1)), q => Assert.True(q.First <= q.Second * (1 + 1e-15)));
            }
        });

    /// <summary>
    /// A debt of 800 on 10 tokens is liquidatable at 100, and a responsive borrower acts at 105. If the first cohort
    /// has no cash, the second one, with a debt of 780, sets the trigger.
    /// </summary>
    [Theory]
    [InlineData(BorrowerPolicy.Passive, 1, 100)]
    [InlineData(BorrowerPolicy.TopUp, 1, 105)]
    [InlineData(BorrowerPolicy.TopUp, 0, 102.375)]
    public void The_trigger_is_the_highest_price_at_which_a_borrower_or_keeper_acts(
        BorrowerPolicy policy, double cash, double price)
    {
        var parameters = new Borrowers.Parameters { Cohorts = new(2), Policy = policy, TopUpHealthFactor = new(1.05) };
        var borrowers = StartTwoCohorts(parameters, firstDebt: 800, secondDebt: 780);
        borrowers.CohortCash.Row(0).Fill(cash);
        borrowers.CohortCash.Row(1).Fill(1);
        borrowers.UpdateTriggerPrices(0);
        Assert.Equal(price, borrowers.Trigger.Span[0], 1e-9);
    }

    /// <summary>With interest, the cohorts owe 880 and 660 on ten tokens each. The initial loss is 5.</summary>
    [Theory]
    [InlineData(90, 5)]
    [InlineData(70, 185)]
    [InlineData(50, 545)]
    public void The_shortfall_is_the_debt_with_interest_in_excess_of_the_collateral_value(
        double price, double shortfall)
    {
        var borrowers = StartTwoCohorts(new() { Cohorts = new(2) }, firstDebt: 800, secondDebt: 600);
        borrowers.DebtIndex.Span.Fill(1.1);
        Assert.Equal(shortfall, borrowers.AddShortfall(5, price, 0)[0], 1e-9);
    }

    private static double[] Health(LendingRig rig)
    {
        const double LiquidationThreshold = 0.83;
        var price = rig.Lending.OraclePrice.Span[1];
        return [.. Positions(rig.Lending)
            .Select(cohort => FixedSpreadFormulas.Health(cohort.Collateral, price, LiquidationThreshold, cohort.Debt))];
    }

    /// <summary>Creates two cohorts with ten tokens each.</summary>
    private static Borrowers StartTwoCohorts(Borrowers.Parameters p, double firstDebt, double secondDebt)
    {
        var borrowers = Start(p);
        borrowers.CohortCollateral.AllRows.Fill(10);
        borrowers.CohortDebt.Row(0).Fill(firstDebt);
        borrowers.CohortDebt.Row(1).Fill(secondDebt);
        return borrowers;
    }

    private static Borrowers Start(Borrowers.Parameters p)
    {
        var borrowers = new Borrowers(p, Rules);
        borrowers.Start(borrowers.CreateHarness().Tick, price: 200, i: 0);
        return borrowers;
    }

    private static (double Collateral, double Debt, double Cash)[] ReadCohorts(Borrowers borrowers, int path) =>
        [.. Enumerable.Range(0, borrowers.Rows).Select(row => (borrowers.CohortCollateral.Row(row)[path],
            borrowers.CohortDebt.Row(row)[path], borrowers.CohortCash.Row(row)[path]))];
}
