using ScenarioGrid.Models.Formulas.Fees;

namespace ScenarioGrid.Models.Tests.Formulas.Fees;

public class BidsTests
{
    // C20.
    [Fact]
    public void A_share_of_free_lots_tells_the_bidders() =>
        ReferenceCases.Check("C20", SoleBidder.Bidders(0.36), SoleBidder.Bidders(0.01));

    [Fact]
    public void The_second_lowest_margin_is_that_of_the_sum_over_bidders() =>
        Gen.Double[0.02, 30].Sample(bidders =>
        {
            var (term, sum, all) = (Math.Exp(-bidders), 0.0, 0.0);
            for (var n = 1; n < 200; n++)
            {
                term *= bidders / n;
                (sum, all) = n < 2 ? (sum, all) : (sum + term * 2 / (n + 1), all + term);
            }

            Assert.Equal(sum / all, Bids.SecondMargin(bidders)[0], 1e-9 / bidders);
        });

    [Fact]
    public void A_bid_at_the_price_is_included_half_the_time_and_a_higher_one_more_often()
    {
        Assert.Equal(0.5, Included(50, 50, 1.0), 1e-15);
        Assert.Equal(0.8413447460685429, Included(50 * Math.E, 50, 1.0), 1e-14);
    }

    /// <summary>Normal distribution: 84.13 % one deviation above, 2.28 % two below.</summary>
    [Fact]
    public void A_bid_is_included_by_how_far_it_is_above_the_price()
    {
        Assert.Equal(0.5, Bids.Included(3 - 3, 0.7)[0], 1e-15);
        Assert.Equal(0.8413447460685429, Bids.Included(3.7 - 3, 0.7)[0], 1e-12);
        Assert.Equal(0.0227501319481792, Bids.Included(1.6 - 3, 0.7)[0], 1e-12);
    }

    [Fact]
    public void Elasticity_is_the_relative_slope_of_the_share_that_gets_in() =>
        Gen.Select(Gen.Double[0.2, 5], Gen.Double[0.3, 2]).Sample((bid, spread) =>
        {
            const double Step = 1e-5;
            var (low, high) = (Included(bid, 1 - Step, spread), Included(bid, 1 + Step, spread));
            var share = Included(bid, 1, spread);
            Assert.Equal((low - high) / (2 * Step * share), Bids.Elasticity(share, spread)[0], 1e-5);
        });

    [Fact]
    public void Nobody_left_but_one_when_bidders_are_few() =>
        Assert.Equal(1, SoleBidder.Share(Vec.Zero)[0]);

    private static double Included(double bid, double price, double spread) =>
        Bids.Included(Math.Log(bid / price), spread)[0];
}
