using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

/// <summary>
/// Tests of liquidations with a fixed bonus. Reference cases are in src/ScenarioGrid.Models/References/lending.txt.
/// </summary>
public class FixedSpreadTests
{
    private const double Collateral = 10;
    private const double Debt = 14_300;
    private const double Threshold = 0.825;
    private const double BonusFactor = 1.05;
    private const double ProtocolFee = 0.1;

    /// <summary>One minus the pool's fee of 0.3 %.</summary>
    private const double FeeFactor = 0.997;
    [Fact]
    public void An_ordinary_liquidation_matches_the_amounts_of_Aave()
    {
        const double Price = 1700;
        var health = FixedSpreadFormulas.Health(Collateral, Price, Threshold, Debt);
        var seizure =
            FixedSpreadFormulas.Largest(Collateral, Price, Debt, AaveCloseFactor(health), BonusFactor, ProtocolFee);
        ReferenceCases.Check("C7", health, seizure.Repaid, seizure.Seized, seizure.Seized - seizure.Fee, seizure.Fee,
            FixedSpreadFormulas.Health(Collateral - seizure.Seized, Price, Threshold, Debt - seizure.Repaid));
        Assert.Equal(0, seizure.BadDebt);
    }

    // The position has an equity of 200, but its collateral is worth less than its debt plus the bonus.
    [Fact]
    public void A_solvent_position_below_the_bonus_leaves_bad_debt()
    {
        const double Price = 1450;
        var health = FixedSpreadFormulas.Health(Collateral, Price, Threshold, Debt);
        var seizure =
            FixedSpreadFormulas.Largest(Collateral, Price, Debt, AaveCloseFactor(health), BonusFactor, ProtocolFee);
        ReferenceCases.Check("C8", health, seizure.Seized, seizure.Repaid, seizure.BadDebt);
        Assert.Equal(seizure.BadDebt, FixedSpreadFormulas.ToxicLoss(Collateral * Price, Debt, BonusFactor), 1e-9);
    }

    [Fact]
    public void Below_the_bonus_every_liquidation_lowers_the_ratio_and_the_loss_is_fixed()
    {
        const double Price = 1;
        const double CloseFactor = 0.5;
        const double NoFee = 0;
        var collateral = 1.04;
        double debt = 1;
        double badDebt = 0;
        var ratios = new List<double>();
        for (var step = 0; step < 6; step++)
        {
            var seizure = FixedSpreadFormulas.Largest(collateral, Price, debt, CloseFactor, BonusFactor, NoFee);
            collateral -= seizure.Seized;
            debt -= seizure.Repaid;
            badDebt += seizure.BadDebt;
            ratios.Add(collateral / debt);
        }

        var last = FixedSpreadFormulas.Largest(collateral, Price, debt, CloseFactor, BonusFactor, NoFee);
        ReferenceCases.Check("C9", [.. ratios, badDebt + last.BadDebt]);
        Assert.Equal(badDebt + last.BadDebt, FixedSpreadFormulas.ToxicLoss(1.04, 1, BonusFactor), 1e-12);
    }

    [Fact]
    public void Seized_collateral_equals_the_repayment_plus_the_bonus() =>
        Gen.Select(Gen.Double[0.1, 100], Gen.Double[0.5, 1.5], Gen.Double[0.05, 1], Gen.Double[1.0, 1.25])
            .Sample((collateral, ratio, closeFactor, bonusFactor) =>
            {
                var debt = collateral * 1000 / ratio;
                var seizure =
                    FixedSpreadFormulas.Largest(collateral, 1000, debt, closeFactor, bonusFactor, ProtocolFee);
                Assert.Equal(seizure.Repaid * bonusFactor, seizure.Seized * 1000, 1e-9 * debt);
                Assert.True(seizure.Repaid <= closeFactor * debt * (1 + 1e-12) && seizure.Seized <= collateral);
                Assert.True(seizure.BadDebt == 0 || seizure.Seized == collateral);
            });

    [Fact]
    public void The_optimal_repayment_has_the_highest_profit()
    {
        const double Price = 1700;
        const double BaseReserve = 5000;
        const double QuoteReserve = 8.5e6;
        const double GasCost = 50;
        var tokens = FixedSpread.SellableAtProfit(Price, BonusFactor, BaseReserve, QuoteReserve, FeeFactor)[0];
        var best = tokens * Price / BonusFactor;
        ReferenceCases.Check("C11", best, Profit(best));
        Assert.True(Profit(best * 1.001) < Profit(best) && Profit(best * 0.999) < Profit(best));

        static double Profit(double repaid)
        {
            var seized = repaid * BonusFactor / Price;
            return ConstantProduct.AmountOut(seized, BaseReserve, QuoteReserve, FeeFactor)[0] - repaid - GasCost;
        }
    }

    [Fact]
    public void A_bot_repays_enough_to_reach_its_target_ratio()
    {
        var repaid = FixedSpread.RebalanceDown(collateralValue: 20_000, debt: 12_500, ratio: 1.7, cost: 0.003)[0];
        ReferenceCases.Check("C12", repaid);
        Assert.Equal(1.7, (20_000 - repaid / 0.997) / (12_500 - repaid), 1e-12);
    }

    [Fact]
    public void A_bot_borrows_enough_to_reach_its_target_ratio()
    {
        var borrowed = FixedSpread.RebalanceUp(collateralValue: 20_000, debt: 5_000, ratio: 1.7, cost: 0.003)[0];
        Assert.Equal(1.7, (20_000 + borrowed * 0.997) / (5_000 + borrowed), 1e-12);
    }

    [Fact]
    public void A_dynamic_bonus_never_exceeds_the_equity_of_the_position() =>
        Gen.Select(Gen.Double[0.5, 2], Gen.Double[1.0, 1.25], Gen.Double[0.0, 1]).Sample((ratio, bonusFactor, slope) =>
        {
            var dynamic = FixedSpread.DynamicBonus(new(ratio), bonusFactor, slope)[0];
            Assert.InRange(dynamic, 1, bonusFactor);
            Assert.True(ratio < 1 || dynamic <= ratio + 1e-15);
        });

    /// <summary>
    /// With an oracle price of 2000, a 5 % bonus and a 0.3 % fee, selling is profitable above a spot price of 1910.49.
    /// </summary>
    [Theory]
    [InlineData(1911, true)]
    [InlineData(1910, false)]
    public void Nothing_is_sold_when_the_pool_price_is_below_break_even(double spot, bool pays)
    {
        var sellable = FixedSpread.SellableAtProfit(
            price: 2000, BonusFactor, baseReserve: 1000, quoteReserve: 1000 * spot, FeeFactor);
        Assert.Equal(pays, sellable[0] > 0);
    }

    /// <summary>Returns Aave's close factor: 50 %, or 100 % at a health factor of at most 0.95.</summary>
    private static double AaveCloseFactor(double health) => FixedSpreadFormulas.CloseFactor(health, 0.5, 1, 0.95);
}
