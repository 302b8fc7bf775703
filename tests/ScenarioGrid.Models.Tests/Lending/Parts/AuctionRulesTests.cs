using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

/// <summary>
/// Tests of Maker's auction rules. The lot is the collateral on sale, the tab is the amount to raise, and dust is the
/// smallest tab that a bid may leave. Reference cases are in src/ScenarioGrid.Models/References/lending.txt.
/// </summary>
public class AuctionRulesTests
{
    [Fact]
    public void The_stair_step_price_falls_in_discrete_steps() => ReferenceCases.Check("C13",
        [.. new double[] { 89, 90, 900, 2400 }.Select(age => PriceAt(AuctionPriceDecay.Stair, top: 2400, age))]);

    [Fact]
    public void A_bid_is_limited_by_the_tab_or_by_the_requested_amount()
    {
        var (taken, paid, _, lot) = Take(amount: 25, price: 5);
        var (taken2, paid2, tab2, lot2) = Take(amount: 11, price: 5);
        ReferenceCases.Check("C14", paid, taken, lot, paid2, taken2, tab2, lot2);
    }

    [Fact]
    public void A_later_bid_pays_a_lower_price()
    {
        var (_, _, tab, _) = Take(amount: 10, price: 5);
        var price = AuctionRules.PriceAt(
            AuctionPriceDecay.Exponential, top: 5, seconds: 30, cut: 0.99, step: 1, tau: 3600)[0];
        ReferenceCases.Check("C15", price, tab / price);
    }

    [Fact]
    public void The_linear_price_ends_at_zero() => ReferenceCases.Check("C16",
        [.. new double[] { 360, 720, 3600 }.Select(age => PriceAt(AuctionPriceDecay.Linear, top: 1000, age))]);

    [Fact]
    public void A_bid_conserves_value_and_leaves_no_dust() =>
        Gen.Select(Gen.Double[1.0, 1e6], Gen.Double[1.0, 1e4], Gen.Double[0.0, 2e4], Gen.Double[0.1, 1e3],
            Gen.Double[0.0, 1e5]).Sample((tab, lot, amount, price, dust) =>
        {
            Vec tabLeft = tab;
            Vec lotLeft = lot;
            var (taken, paid) = AuctionRules.Take(ref tabLeft, ref lotLeft, amount, price, dust);
            Assert.Equal(lot, taken[0] + lotLeft[0], 1e-9 * lot);
            Assert.Equal(tab, paid[0] + tabLeft[0], 1e-9 * tab);
            Assert.Equal(paid[0], taken[0] * price, 1e-9 * (1 + paid[0]));
            Assert.True(taken[0] <= Math.Min(amount, lot) + 1e-9);
            Assert.True(tabLeft[0] <= 0 || tabLeft[0] >= dust * (1 - 1e-12) || lotLeft[0] <= 0 || taken[0] <= 0);
        });

    // The runner-up values a lot of 50 at 100 per token, and the bid step is 5 %. Only a tab below 5000 is raised in
    // full. The winner then takes 1.05 times the runner-up's amount (1.05 * 4000 / 100), up to the whole lot.
    [Theory]
    [InlineData(6000, 1.05, 50, 4761.904761904762)]
    [InlineData(4900, 1.05, 50, 4900)]
    [InlineData(4000, 1.05, 42, 4000)]
    [InlineData(6000, 1, 50, 5000)]
    [InlineData(4000, 1, 40, 4000)]
    public void The_winner_stops_when_the_runner_up_can_no_longer_outbid(
        double tab, double step, double taken, double paid)
    {
        var outcome = AuctionRules.Settle(tab, lot: 50, value: 100, step);
        Assert.Equal(taken, outcome.Taken[0], 1e-12);
        Assert.Equal(paid, outcome.Paid[0], 1e-11);
    }

    [Fact]
    public void The_runner_up_can_neither_raise_the_bid_nor_accept_a_smaller_lot() =>
        Gen.Select(Gen.Double[1.0, 1e5], Gen.Double[1.0, 1e3], Gen.Double[1.0, 1e3], Gen.Double[1.0, 2])
            .Sample((tab, lot, value, step) =>
            {
                var outcome = AuctionRules.Settle(tab, lot, value, step);
                var taken = outcome.Taken[0];
                var paid = outcome.Paid[0];
                Assert.True(paid <= tab && taken <= lot);
                var (valueToRunnerUp, costOfNextBid) = paid == tab
                    ? (value * taken / step, tab)
                    : (value * lot, Math.Min(step * paid, tab));
                Assert.True(
                    valueToRunnerUp <= costOfNextBid * (1 + 1e-12), $"{valueToRunnerUp} against {costOfNextBid}");
            });

    [Fact]
    public void A_worthless_lot_is_not_sold()
    {
        var (taken, paid) = AuctionRules.Settle(tab: 100, lot: 5, value: 0, step: 1.05);
        Assert.Equal((0.0, 0.0), (taken[0], paid[0]));
    }

    private static double PriceAt(AuctionPriceDecay form, double top, double seconds) =>
        AuctionRules.PriceAt(form, top, seconds, cut: 0.99, step: 90, tau: 3600)[0];

    private static (double Taken, double Paid, double Tab, double Lot) Take(double amount, double price)
    {
        Vec tab = 110;
        Vec lot = 40;
        var (taken, paid) = AuctionRules.Take(ref tab, ref lot, amount, price, dust: 0);
        return (taken[0], paid[0], tab[0], lot[0]);
    }
}
