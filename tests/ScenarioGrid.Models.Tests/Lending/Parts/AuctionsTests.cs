using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;
using static ScenarioGrid.Models.Tests.Lending.LendingCases;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

/// <summary>
/// Tests of Maker's English (flip) and Dutch (clip) auctions. A lot is the collateral on sale, and its tab is the debt
/// plus a penalty of 13 %.
/// </summary>
public class AuctionsTests
{
    [Theory]
    [InlineData(AuctionKind.Flip)]
    [InlineData(AuctionKind.Clip)]
    public void Liquidated_debt_is_recovered_or_lost_or_still_in_auction(AuctionKind auction) =>
        Gen.Select(Gen.Double[0.2, 1.2], Gen.Double[0.05, 0.5], Gen.Double[0.5, 8], Gen.Double[6.0, 9])
            .Sample((depth, frequency, bidders, logPool) =>
            {
                var lending = new MakerLending(Flip.With(new { Auction = auction, Bidders = bidders }));
                var rig = new LendingRig(lending, poolQuote: Math.Pow(10, logPool));
                for (var tick = 0; tick < 60; tick++)
                {
                    StepWithDisturbances(rig, new LendingCase(new(), depth, frequency, GasPrice: 40), tick);
                    var owed = Enumerable.Range(0, 16).Sum(batch => lending.Auctions.AuctionOwed.Row(batch)[1]);
                    var raised = lending.Recovered.Span[1] - lending.Surplus.Span[1];
                    var total = raised + lending.Loans.LoanPool.BadDebtRealised.Span[1] + owed;
                    Assert.Equal(
                        rig.TotalLiquidated[1], total, 1e-9 * (1 + rig.TotalLiquidated[1] + lending.Surplus.Span[1]));
                }
            }, iter: 40);

    [Fact]
    public void Competitive_bidding_raises_the_tab_and_returns_the_remaining_collateral()
    {
        var lending = new MakerLending(Flip.With(new { Bidders = 1000, BidMargin = 0 }));
        var rig = new LendingRig(lending, poolQuote: 1e13);
        rig.Step(_ => 190);
        for (var tick = 0; tick < 6; tick++)
        {
            rig.Step(_ => 190);
        }

        Assert.True(rig.TotalLiquidated[0] > 0);
        Assert.Equal(rig.TotalLiquidated[0] * 1.13, lending.Recovered.Span[0], 1e-6 * rig.TotalLiquidated[0]);
        Assert.Equal(0, lending.Loans.LoanPool.Waterfall.BadDebt.Span[0]);
        Assert.Equal(0, lending.Auctions.ZeroBidShare.Span[0]);
        Assert.Equal(0, lending.Auctions.AuctionsOpen.Span[0]);
        Assert.True(lending.Returned.Span[0] > 0);
    }

    [Fact]
    public void Lots_stay_open_without_bidders()
    {
        var lending = new MakerLending(Flip.With(new { Bidders = 0 }));
        var rig = new LendingRig(lending);
        for (var tick = 0; tick < 20; tick++)
        {
            rig.Step(_ => 190);
        }

        Assert.True(lending.Auctions.AuctionsOpen.Span[0] > 0);
        Assert.Equal(0, lending.Recovered.Span[0]);
    }

    // At half the price the lots are worth less than the tab, so a bid step of 5 % costs the protocol 1 - 1/1.05.
    [Fact]
    public void The_bid_step_reduces_the_price_that_the_winner_pays()
    {
        double Raised(double step)
        {
            var vaults = Flip.With(new { Bidders = 1000, BidMargin = 0, BidStep = step, RatioHigh = 2 });
            var lending = new MakerLending(vaults);
            var rig = new LendingRig(lending, poolQuote: 1e15);
            rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
            rig.Step(_ => 100);
            for (var tick = 0; tick < 6; tick++)
            {
                rig.Step(_ => 100);
            }

            Assert.Equal(0, lending.Returned.Span[0], 1e-6);
            Assert.Equal(0, lending.Auctions.AuctionsOpen.Span[0]);
            return lending.Recovered.Span[0];
        }

        Assert.Equal(Raised(0) / 1.05, Raised(0.05), 1e-9 * Raised(0));
    }

    // Ticks last 100 s and bids are evaluated every 600 s. A lot can sell at 600, 1200 and 1800 s, and must then be
    // restarted.
    [Fact]
    public void An_expired_auction_is_restarted_by_a_keeper_that_pays_the_gas()
    {
        var lending = new MakerLending(Flip.With(new { Bidders = 0, AuctionTime = 1800 }));
        var rig = new LendingRig(lending, seconds: 100);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        rig.Step(_ => 190);
        var costs = new List<double>();
        for (var tick = 0; tick < 40; tick++)
        {
            rig.Step(_ => 190);
            costs.Add(lending.Loans.Liquidators.Spent.Span[0]);
        }

        // A restart uses 350,000 gas at 20 gwei, and the gas token is worth 200 dollars.
        var firstRestart = costs.FindIndex(1, c => c > 0);
        var gas = lending.Auctions.AuctionsOpen.Span[0] * 350_000 * 20e-9 * 200;
        Assert.Equal(gas, costs[firstRestart], 1e-6 * gas);
        Assert.Equal(firstRestart + 19, costs.FindIndex(firstRestart + 1, c => c > 0));
    }

    [Fact]
    public void An_expired_lot_is_not_sold_until_a_keeper_restarts_the_auction()
    {
        var lending = new MakerLending(Flip.With(new { Bidders = 1000, AuctionTime = 1800 }));
        var rig = new LendingRig(lending, seconds: 100);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        rig.Step(_ => 190);
        rig.Step(_ => 190);

        // Bidding is impossible for an hour. Afterwards the gateway blocks the keepers that would restart the auctions.
        rig.Set(rig.Lending.Liquidators.Sales.IsUp, 0);
        for (var tick = 0; tick < 36; tick++)
        {
            rig.Step(_ => 190);
        }

        rig.Set(rig.Lending.Liquidators.Sales.IsUp, 1);
        rig.Set(rig.Lending.Liquidators.KeeperBidding.GatewayRejects, 1);
        for (var tick = 0; tick < 36; tick++)
        {
            rig.Step(_ => 190);
        }

        Assert.Equal(0, lending.Recovered.Span[0]);
        rig.Set(rig.Lending.Liquidators.KeeperBidding.GatewayRejects, 0);
        for (var tick = 0; tick < 8; tick++)
        {
            rig.Step(_ => 190);
        }

        Assert.True(lending.Recovered.Span[0] > 0);
    }

    [Fact]
    public void The_zero_bid_share_matches_the_closed_form()
    {
        // With 256 paths of hundreds of lots each, the standard error is well below 1 %.
        var lending = new MakerLending(Flip.With(new { Bidders = 2.5, KeeperCapital = 1e12 }));
        var rig = new LendingRig(lending, poolQuote: 1e13, paths: 256);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        for (var tick = 0; tick < 30; tick++)
        {
            rig.Step(_ => 150);
        }

        var sold = lending.Auctions.LotsSold.Span.ToArray().Sum();
        var zeroBidLots = lending.Auctions.ZeroBidLots.Span.ToArray().Sum();
        var expected = SoleBidder.Share(2.5);
        Assert.Equal(expected, zeroBidLots / sold, 4 * Math.Sqrt(expected * (1 - expected) / sold));
    }

    [Fact]
    public void A_dutch_auction_sells_when_its_price_reaches_the_market_price()
    {
        var lending = new MakerLending(Clip.With(new { StepTime = 90, Hole = 1e12 }));
        var rig = new LendingRig(lending, poolQuote: 1e13, seconds: 90);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        var ticks = 0;
        for (; lending.Recovered.Span[0] <= 0 && ticks < 100; ticks++)
        {
            rig.Step(_ => 180);
        }

        // The price starts at 1.2 times the market and falls by 1 % per tick. After 19 ticks it is below the keepers'
        // break-even of 0.997 / 1.0015 (venue fee, margin and flash-loan fee). The oracle's lag and the liquidation
        // take one tick each.
        Assert.Equal(21, ticks);
    }

    [Fact]
    public void An_auction_without_buyers_is_restarted_for_a_reward()
    {
        var lending = new MakerLending(Clip.With(new { Cusp = 0.9, KeeperMargin = 0.2 }));
        var rig = new LendingRig(lending);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        for (var tick = 0; tick < 60; tick++)
        {
            rig.Step(_ => 180);
        }

        Assert.Equal(0, lending.Recovered.Span[0]);
        Assert.True(rig.KeeperProfit > 0);
    }

    /// <summary>
    /// Each of the 16 batches holds 100 tokens, and the tenth is the most recent. Adding 300 tokens makes it four times
    /// as large and a quarter as old.
    /// </summary>
    [Fact]
    public void New_lots_join_the_most_recent_batch_once_all_batches_are_in_use()
    {
        var (auctions, loans) = Start(AuctionKind.Flip);
        for (var batch = 0; batch < 16; batch++)
        {
            var seizure = new LiquidationContext { Seized = 100, Absorbed = 15e3, Price = 200 };
            auctions.StartAuctions(loans, seizure, penalty: 0.13, i: 0);
            auctions.AuctionAge.Row(batch).Fill(batch == 9 ? 40 : 60);
        }

        var extraSeizure = new LiquidationContext { Seized = 300, Absorbed = 45e3, Price = 100 };
        auctions.StartAuctions(loans, extraSeizure, penalty: 0.13, i: 0);
        for (var batch = 0; batch < 16; batch++)
        {
            var sizeFactor = batch == 9 ? 4 : 1;
            Assert.Equal(100 * sizeFactor, auctions.AuctionLot.Row(batch)[0]);
            Assert.Equal(2 * sizeFactor, auctions.AuctionCount.Row(batch)[0]);
            Assert.Equal(15e3 * sizeFactor, auctions.AuctionOwed.Row(batch)[0]);
            Assert.Equal(16_950 * sizeFactor, auctions.AuctionTab.Row(batch)[0], 1e-9);
            Assert.Equal(batch == 9 ? 10 : 60, auctions.AuctionAge.Row(batch)[0]);
            Assert.Equal(batch == 9 ? 150 : 240, auctions.AuctionTop.Row(batch)[0], 1e-9);
        }

        Assert.Equal(1900, auctions.AuctionCollateral.Span[0]);
    }

    /// <summary>The reward is 300 for each of three vaults, plus 0.1 % of a tab of 113,000.</summary>
    [Fact]
    public void The_keeper_that_starts_a_dutch_auction_is_paid_from_the_reserve()
    {
        var (auctions, loans) = Start(AuctionKind.Clip);
        var seizure = new LiquidationContext { Seized = 700, Absorbed = 100e3, Positions = 3, Price = 200 };
        auctions.StartAuctions(loans, seizure, penalty: 0.13, i: 0);
        Assert.Equal(1013, loans.Liquidators.KeeperProfit.Span[0], 1e-9);
        Assert.Equal(-1013, loans.LoanPool.Reserve.Span[0], 1e-9);
    }

    [Theory]
    [InlineData(200, 0)]
    [InlineData(100, 5e3)]
    [InlineData(0, 15e3)]
    public void The_loss_on_open_auctions_is_their_debt_in_excess_of_their_value(double price, double loss)
    {
        var (auctions, loans) = Start(AuctionKind.Flip);
        var seizure = new LiquidationContext { Seized = 100, Absorbed = 15e3, Price = 200 };
        auctions.AuctionedVaults.Seize(seizure.Seized, seizure.Absorbed, seizure.Price);
        auctions.StartAuctions(loans, seizure, penalty: 0.13, i: 0);
        Assert.Equal(loss, auctions.SettleAt(new(price), 0).Loss[0]);
    }

    private static (Auctions Auctions, Loans Loans) Start(AuctionKind kind)
    {
        var auctions = new Auctions(new() { Auction = kind }, new());
        var rules = new LoanRules(Threshold: 0.6, LoanToValue: 0.6, PenaltyPerDebt: 0.13, RateCurve.Flat(0));
        var loans = new Loans(new(), rules);
        auctions.CreateHarness();
        loans.CreateHarness();
        return (auctions, loans);
    }
}
