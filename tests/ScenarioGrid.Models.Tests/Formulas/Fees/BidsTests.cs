using ScenarioGrid.Models.Formulas.Fees;

namespace ScenarioGrid.Models.Tests.Formulas.Fees;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/lending.txt.
/// </summary>
public class BidsTests
{
    [Fact]
    public void The_share_of_zero_bid_auctions_implies_the_number_of_bidders() =>
        ReferenceCases.Check("C20", SoleBidder.Bidders(0.36), SoleBidder.Bidders(0.01));

    [Fact]
    public void The_second_lowest_margin_matches_a_direct_sum_over_bidder_counts() =>
        Gen.Double[0.02, 30].Sample(bidders =>
        {
            var term = Math.Exp(-bidders);
            var sum = 0.0;
            var probability = 0.0;
            for (var n = 1; n < 200; n++)
            {
                term *= bidders / n;
                (sum, probability) = n < 2 ? (sum, probability) : (sum + term * 2 / (n + 1), probability + term);
            }

            Assert.Equal(sum / probability, Bids.ExpectedSecondLowestMargin(bidders)[0], 1e-9 / bidders);
        });

    [Fact]
    public void A_bid_at_the_price_is_included_half_the_time_and_a_higher_one_more_often()
    {
        Assert.Equal(0.5, Included(50, 50, 1.0), 1e-15);
        Assert.Equal(0.8413447460685429, Included(50 * Math.E, 50, 1.0), 1e-14);
    }

    /// <summary>
    /// The normal distribution function is 84.13 % at one standard deviation above the mean and 2.28 % at two below.
    /// </summary>
    [Fact]
    public void The_inclusion_probability_is_normal_in_the_log_of_bid_over_price()
    {
        Assert.Equal(0.5, Bids.InclusionProbability(3 - 3, 0.7)[0], 1e-15);
        Assert.Equal(0.8413447460685429, Bids.InclusionProbability(3.7 - 3, 0.7)[0], 1e-12);
        Assert.Equal(0.0227501319481792, Bids.InclusionProbability(1.6 - 3, 0.7)[0], 1e-12);
    }

    [Fact]
    public void The_sole_bidder_share_is_1_when_bidders_are_rare() =>
        Assert.Equal(1, SoleBidder.Share(Vec.Zero)[0]);

    private static double Included(double bid, double price, double spread) =>
        Bids.InclusionProbability(Math.Log(bid / price), spread)[0];
}
