using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Tests.Parts.Credit;

public class FixedSpreadTests
{
    // C7.
    [Fact]
    public void An_ordinary_liquidation_matches_the_amounts_of_Aave()
    {
        var health = FixedSpreadFormulas.Health(10, 1700, 0.825, 14_300);
        var closeFactor = FixedSpreadFormulas.CloseFactor(health, 0.5, 1, 0.95);
        var seizure = FixedSpreadFormulas.Largest(10, 1700, 14_300, closeFactor, 1.05, 0.1);
        ReferenceCases.Check("C7", health, seizure.Repaid, seizure.Seized, seizure.Seized - seizure.Fee, seizure.Fee,
            FixedSpreadFormulas.Health(10 - seizure.Seized, 1700, 0.825, 14_300 - seizure.Repaid));
        Assert.Equal(0, seizure.BadDebt);
    }

    // C8: the same position has an equity of 200, but its collateral is worth less than b times its debt.
    [Fact]
    public void A_solvent_position_below_the_bonus_leaves_bad_debt()
    {
        var health = FixedSpreadFormulas.Health(10, 1450, 0.825, 14_300);
        var seizure = FixedSpreadFormulas.Largest(
            10, 1450, 14_300, FixedSpreadFormulas.CloseFactor(health, 0.5, 1, 0.95),
            1.05, 0.1);
        ReferenceCases.Check("C8", health, seizure.Seized, seizure.Repaid, seizure.BadDebt);
        Assert.Equal(seizure.BadDebt, FixedSpreadFormulas.ToxicLoss(14_500, 14_300, 1.05), 1e-9);
    }

    // C9.
    [Fact]
    public void Below_the_bonus_every_liquidation_lowers_the_ratio_and_the_loss_is_fixed()
    {
        var collateral = 1.04;
        double debt = 1;
        double bad = 0;
        var ratios = new List<double>();
        for (var step = 0; step < 6; step++)
        {
            var seizure = FixedSpreadFormulas.Largest(collateral, 1, debt, 0.5, 1.05, 0);
            collateral = collateral - seizure.Seized;
            debt = debt - seizure.Repaid;
            bad = bad + seizure.BadDebt;
            ratios.Add(collateral / debt);
        }

        var last = FixedSpreadFormulas.Largest(collateral, 1, debt, 0.5, 1.05, 0);
        ReferenceCases.Check("C9", [.. ratios, bad + last.BadDebt]);
        Assert.Equal(bad + last.BadDebt, FixedSpreadFormulas.ToxicLoss(1.04, 1, 1.05), 1e-12);
    }

    [Fact]
    public void Seized_collateral_equals_the_repayment_plus_the_bonus() =>
        Gen.Select(Gen.Double[0.1, 100], Gen.Double[0.5, 1.5], Gen.Double[0.05, 1], Gen.Double[1.0, 1.25])
            .Sample((collateral, ratio, closeFactor, bonus) =>
            {
                var debt = collateral * 1000 / ratio;
                var seizure = FixedSpreadFormulas.Largest(collateral, 1000, debt, closeFactor, bonus, 0.1);
                Assert.Equal(seizure.Repaid * bonus, seizure.Seized * 1000, 1e-9 * debt);
                Assert.True(seizure.Repaid <= closeFactor * debt * (1 + 1e-12) && seizure.Seized <= collateral);
                Assert.True(seizure.BadDebt == 0 || seizure.Seized == collateral);
            });

    // C11.
    [Fact]
    public void The_optimal_repayment_has_the_highest_profit()
    {
        var best = FixedSpread.SellableAtProfit(1700, 1.05, 5000, 8.5e6, 0.997)[0] * 1700 / 1.05;
        ReferenceCases.Check("C11", best, Profit(best));
        Assert.True(Profit(best * 1.001) < Profit(best) && Profit(best * 0.999) < Profit(best));

        static double Profit(double repaid) =>
            ConstantProduct.AmountOut(repaid * 1.05 / 1700, 5000, 8.5e6, 0.997)[0] - repaid - 50;
    }

    // C12.
    [Fact]
    public void A_bot_repays_enough_to_reach_its_target_ratio()
    {
        var repaid = FixedSpread.RebalanceDown(20_000, 12_500, 1.7, 0.003)[0];
        ReferenceCases.Check("C12", repaid);
        Assert.Equal(1.7, (20_000 - repaid / 0.997) / (12_500 - repaid), 1e-12);
    }

    [Fact]
    public void A_bot_borrows_enough_to_reach_its_target_ratio()
    {
        var borrowed = FixedSpread.RebalanceUp(new(20_000), new(5_000), 1.7, 0.003)[0];
        Assert.Equal(1.7, (20_000 + borrowed * 0.997) / (5_000 + borrowed), 1e-12);
    }

    [Fact]
    public void A_dynamic_bonus_never_exceeds_the_equity_of_the_position() =>
        Gen.Select(Gen.Double[0.5, 2], Gen.Double[1.0, 1.25], Gen.Double[0.0, 1]).Sample((ratio, bonus, slope) =>
        {
            var dynamic = FixedSpread.DynamicBonus(new(ratio), bonus, slope)[0];
            Assert.InRange(dynamic, 1, bonus);
            Assert.True(ratio < 1 || dynamic <= ratio + 1e-15);
        });

    /// <summary>
    /// With an oracle price of 2000, a 5 % bonus and a 0.3 % fee, selling is profitable above a spot price of 1910.49.
    /// </summary>
    [Theory]
    [InlineData(1911, true)]
    [InlineData(1910, false)]
    public void Nothing_is_sold_when_the_pool_price_is_below_break_even(double spot, bool pays) =>
        Assert.Equal(pays, FixedSpread.SellableAtProfit(2000, 1.05, 1000, 1000 * spot, 0.997)[0] > 0);
}
