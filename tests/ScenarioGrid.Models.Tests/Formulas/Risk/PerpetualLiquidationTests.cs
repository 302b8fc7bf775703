using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Models.Formulas.Risk;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Tests.Formulas.Risk;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/margin.txt and
/// order-books.txt.
/// </summary>
public class PerpetualLiquidationTests
{
    [Fact]
    public void The_liquidation_price_matches_the_published_cases()
    {
        static Vec Find(double size, double price, double equity, double rate, double otherMargin = 0)
        {
            var market = new MarginMarket("ETH", price, "ETH") { Tiers = [new(0, 2 * rate, rate)] };
            var freeMargin = equity - Math.Abs(size) * price * rate - otherMargin;
            var side = Math.Sign(size);
            var distance =
                PerpetualLiquidation.DistanceToLiquidation(freeMargin, Math.Abs(size) * price * (1 - side * rate));
            var simulated = price * (1 - side * distance);
            Assert.Equal(simulated[0], market.FindLiquidationPrice(size, price, freeMargin)!.Value, 1e-8);
            return simulated;
        }

        Check("MA1", Find(size: -3, price: 3000, equity: 1000, rate: 0.05));
        Check("MA2", Find(size: -1.5, price: 3000, equity: 1000, rate: 0.05, otherMargin: 175));
        Check("MA10", Find(size: 1, price: 60_000, equity: 6000, 1 / 80.0), Find(-10, 3000, equity: 3000, 1 / 50.0));
    }

    [Fact]
    public void The_fillable_price_matches_the_published_cases()
    {
        Check("Hy11", LongPrice(collateral: 499), LongPrice(499, adjustment: 2), LongPrice(499, spread: 0.2));
        var shortPrice = PerpetualLiquidation.FillablePrice(
            size: -0.1, notional: -5000, maintenance: 500, collateral: 499, maintenanceAll: 500);
        Check("Hy12", shortPrice);
        var priceWithOtherPositions = PerpetualLiquidation.FillablePrice(
            size: 0.1, notional: 300, maintenance: 30, collateral: 10, maintenanceAll: 50);
        Check("Hy13", priceWithOtherPositions);
        Check("MA3", LongPrice(collateral: 499), LongPrice(499, adjustment: 2), LongPrice(0), LongPrice(-500));

        static Vec LongPrice(double collateral, double adjustment = 1, double spread = 0.1) =>
            PerpetualLiquidation.FillablePrice(
                size: 0.1, notional: 5000, maintenance: 500, collateral, maintenanceAll: 500, adjustment, spread);
    }

    [Fact]
    public void The_bankruptcy_value_matches_the_published_cases() => Check("MA4",
        BankruptcyValue(notionalChange: -5000, maintenanceChange: -500, collateral: 499, maintenanceAll: 500),
        BankruptcyValue(notionalChange: -300, maintenanceChange: -30, collateral: 10, maintenanceAll: 50));

    [Fact]
    public void The_insurance_fund_gains_and_pays_as_in_the_published_cases()
    {
        var bankruptcy = BankruptcyValue(
            notionalChange: -5000, maintenanceChange: -500, collateral: -100, maintenanceAll: 500);
        Check("Hy14",
            PerpetualLiquidation.InsuranceDelta(fill: 0.1 * 56_100, bankruptcy, maxFee: 0.005),
            PerpetualLiquidation.InsuranceDelta(fill: 0.1 * 56_100, bankruptcy, maxFee: 0.025),
            PerpetualLiquidation.InsuranceDelta(fill: 0.1 * 56_100, bankruptcy, maxFee: 1));
        Check("Hy15",
            PerpetualLiquidation.InsuranceDelta(fill: 0.1 * 51_051, bankruptcy, maxFee: 0.005),
            PerpetualLiquidation.InsuranceDelta(fill: 0.1 * 51_000, bankruptcy, maxFee: 0.005));
        Assert.Equal(-100, PerpetualLiquidation.InsuranceDelta(fill: 5000, bankruptcy, maxFee: 0.005)[0], 1e-9);
    }

    [Fact]
    public void A_loss_passes_down_the_waterfall_until_it_is_covered()
    {
        Vec loss = 1.6e6;
        Vec fund = 1e6;
        Vec vault = 0.25e6;
        Vec profits = 5e6;
        fund -= Waterfall.Pay(ref loss, fund);
        vault -= Waterfall.Pay(ref loss, vault);
        var deleveraged = Waterfall.Pay(ref loss, 0.2e6);
        var shared = Waterfall.Pay(ref loss, profits);
        Check("MA12", fund, vault, deleveraged, shared / profits, loss);
    }

    [Fact]
    public void Winners_are_ranked_by_price_gain_times_leverage_and_others_come_last()
    {
        (string Name, double Gain, double Leverage)[] accounts =
            [("loser", 0.99, 40), ("a", 1.02, 5), ("b", 1.10, 2), ("c", 1.30, 1.2), ("e", 1.05, 3.1)];
        Assert.Equal(["a", "e", "b", "c", "loser"], accounts
            .OrderByDescending(x => PerpetualLiquidation.Rank(x.Gain, x.Leverage)[0]).Select(x => x.Name));
    }

    [Fact]
    public void Deleveraging_closes_the_highest_rank_first()
    {
        Vec[] opposite = [3, 4, 5];
        Vec[] ranks = [PerpetualLiquidation.Rank(1.1, 2), PerpetualLiquidation.Rank(1.05, 10), 0.1];
        Assert.Equal(0, PerpetualLiquidation.Deleverage(5, opposite, [.. ranks])[0]);
        Assert.Equal([2.0, 0, 5], opposite.Select(o => o[0]));
        Assert.Equal(8, PerpetualLiquidation.Deleverage(15, opposite, [.. ranks])[0]);
        Assert.Equal(0, opposite.Sum(o => o[0]));
        Assert.Throws<ArgumentException>(() => PerpetualLiquidation.Deleverage(1, new Vec[2], new Vec[3]));
    }

    [Fact]
    public void A_tie_in_rank_closes_the_first_position_first()
    {
        Vec[] opposite = [3, 4, 5];
        Assert.Equal(0, PerpetualLiquidation.Deleverage(5, opposite, [1, 1, 1])[0]);
        Assert.Equal([0.0, 2, 5], opposite.Select(o => o[0]));
    }

    /// <summary>
    /// Returns the quote that closing must raise (or may cost, if negative) so that no other party takes a loss.
    /// </summary>
    /// <param name="notionalChange">Change of net notional by the closing trade, dN.</param>
    /// <param name="maintenanceChange">Change of the maintenance requirement, dM.</param>
    /// <param name="collateral">Net collateral of the account, C.</param>
    /// <param name="maintenanceAll">Maintenance requirement of the account, M, positive.</param>
    private static Vec BankruptcyValue(
        Vec notionalChange, Vec maintenanceChange, Vec collateral, Vec maintenanceAll) =>
        -notionalChange - collateral * Vec.Abs(maintenanceChange) / maintenanceAll;

    private static void Check(string id, params Vec[] actual) =>
        ReferenceCases.Check(id, [.. actual.Select(a => a[0])]);
}
