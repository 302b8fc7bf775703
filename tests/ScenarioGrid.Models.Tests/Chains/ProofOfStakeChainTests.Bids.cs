using ScenarioGrid.Models.Chains;

namespace ScenarioGrid.Models.Tests.Chains;

/// <content>Fixed bids, first-price auctions and blobs.</content>
public partial class ProofOfStakeChainTests
{
    [Theory]
    [InlineData(BidRule.SlowAverage, 1.3, 1.0)]
    [InlineData(BidRule.SlowAverage, 2.45, 0.0)]
    [InlineData(BidRule.DailyMedian, 1.3, 1.0)]
    [InlineData(BidRule.DailyMedian, 2.45, 0.0)]
    public void A_fixed_bid_of_twice_the_usual_price_fails_when_the_price_more_than_doubles(
        BidRule rule, double demand, double expected)
    {
        var chain = new ProofOfStakeChain(Exact with { BidRule = rule, AdaptiveBidders = new(1) });
        new Harness(chain, seconds: 60).Start().Set(chain.GasMarket.DemandMultiple, demand).Step(60);
        Assert.Equal(expected, chain.ChainPorts.StaticInclusion.Span[0]);
        Assert.Equal(1, chain.ChainPorts.Inclusion.Span[0]);
    }

    [Fact]
    public void The_daily_median_follows_a_price_jump_after_half_a_day()
    {
        var chain = new ProofOfStakeChain(Exact with { BidRule = BidRule.DailyMedian, AdaptiveBidders = new(0) });
        var harness = new Harness(chain, seconds: 600).Start().Step(6).Set(chain.GasMarket.DemandMultiple, 3);

        // After 12 hours, 12 of 24 samples are high. The median is sqrt(20.1 * 180.1), and twice that is too low.
        harness.Step(6 * 12);
        Assert.Equal(0, chain.ChainPorts.Inclusion.Span[0]);
        Assert.Equal(0.5 * Math.Log(20.1 * 180.1), chain.LogDay.MedianOfDay.Span[0], 1e-4);
        harness.Step(7);
        Assert.Equal(Math.Log(180.1), chain.LogDay.MedianOfDay.Span[0], 1e-4);
        Assert.Equal((1.0, 1.0), (chain.ChainPorts.Inclusion.Span[0], chain.ChainPorts.StaticInclusion.Span[0]));
    }

    [Fact]
    public void Attackers_and_halts_exclude_fixed_bids()
    {
        var chain = new ProofOfStakeChain(Exact with { AttackerShare = new(0.3) });
        var harness = new Harness(chain).Start().Step();
        Assert.Equal(0.7, chain.ChainPorts.StaticInclusion.Span[0], 1e-15);
        harness.Set(chain.ChainPorts.Halted, 1).Step();
        Assert.Equal(0, chain.ChainPorts.StaticInclusion.Span[0]);
    }

    /// <summary>
    /// March 2020: the gas price rose sixfold, so keepers who bid twice the usual price were 1.1 standard deviations
    /// too low.
    /// </summary>
    [Fact]
    public void In_a_first_price_auction_the_price_jumps_immediately_and_inclusion_depends_on_the_bid()
    {
        var chain = new ProofOfStakeChain(Exact with
        {
            Auction = BlockAuction.FirstPrice, BidConfidence = new(0.9), AdaptiveBidders = new(0.6),
        });
        var harness = new Harness(chain).Start().Step();

        // A bid with 90 % confidence lies 1.28 standard deviations above the clearing price.
        var bidMarkup = Math.Exp(1.2815515655446004);
        Assert.Equal((0.0, 0.0), (chain.GasMarket.BaseFee.Span[0], chain.FeesBurned.Span[0]));
        Assert.Equal(20 * bidMarkup, chain.ChainPorts.GasPrice.Span[0], 1e-9);
        Assert.Equal(1, chain.GasMarket.Utilisation.Span[0], 1e-12);

        harness.Set(chain.GasMarket.DemandMultiple, Math.Sqrt(6)).Step();
        Assert.Equal(120 * bidMarkup, chain.ChainPorts.GasPrice.Span[0], 1e-8);
        var fixedInclusion = Gaussian.Cdf(Math.Log(2 * bidMarkup / 6));
        Assert.Equal(fixedInclusion, chain.ChainPorts.StaticInclusion.Span[0], 1e-3);
        Assert.Equal(0.6 * 0.9 + 0.4 * chain.ChainPorts.StaticInclusion.Span[0], chain.ChainPorts.Inclusion.Span[0],
            1e-12);
        Assert.Equal(12 / chain.ChainPorts.Inclusion.Span[0], chain.ChainPorts.Delay.Span[0], 1e-9);
    }

    [Fact]
    public void A_halt_without_base_fee_leaves_a_queue_that_the_first_blocks_clear()
    {
        var chain = new ProofOfStakeChain(Exact with { Auction = BlockAuction.FirstPrice });
        var harness = new Harness(chain).Start().Step(2).Set(chain.ChainPorts.Halted, 1).Step(20);
        Assert.InRange(chain.Backlog.Span[0], 18, 20);
        Assert.Equal(0, chain.ChainPorts.Inclusion.Span[0]);
        harness.Set(chain.ChainPorts.Halted, 0).Step();
        Assert.True(chain.ChainPorts.GasPrice.Span[0] > 20 * 18 * 18);
        harness.Step();
        Assert.Equal(20, chain.ChainPorts.GasPrice.Span[0], 1e-9);
    }

    [Fact]
    public void The_blob_maximum_must_exceed_the_blob_target()
    {
        Assert.Empty(new ProofOfStakeChain.Parameters().Check());
        var errors = new ProofOfStakeChain.Parameters { MaxBlobs = new(6) }.Check();
        Assert.Equal(("maxBlobs", "maxBlobs is 6; it must be above blobTarget, which is 6"), errors.Single());
    }

    [Fact]
    public void The_blob_fee_is_one_wei_without_demand_and_otherwise_clears_at_the_target()
    {
        var withoutBlobs = new ProofOfStakeChain(Exact);
        var withBlobs = new ProofOfStakeChain(Exact with { BlobDemand = new(0.8) });
        new Harness(withoutBlobs).Start().Set(withoutBlobs.GasMarket.DemandMultiple, 5).Step(100);
        Assert.Equal(1e-9, withoutBlobs.BlobFee.Span[0]);

        var harness = new Harness(withBlobs, seconds: 120).Start();
        Assert.Equal(0.64, withBlobs.BlobFee.Span[0], 1e-9);
        harness.Set(withBlobs.GasMarket.DemandMultiple, 3).Step(200);
        Assert.Equal(2.4 * 2.4, withBlobs.BlobFee.Span[0], 1e-6);
        harness.Set(withBlobs.ChainPorts.Halted, 1).Step(10);
        Assert.Equal(2.4 * 2.4, withBlobs.BlobFee.Span[0], 1e-6);
    }
}
