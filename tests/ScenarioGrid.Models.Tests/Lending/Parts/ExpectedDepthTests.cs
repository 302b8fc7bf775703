using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;
using ScenarioGrid.Models.Venues;
using static ScenarioGrid.Models.Tests.Lending.LendingCases;
using static ScenarioGrid.Models.Tests.Parts.Trading.VenueParts;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

/// <summary>Compares the depth that keepers count on with the fills of an aggregator venue.</summary>
public class ExpectedDepthTests
{
    private const double Depth = 1e6;

    /// <summary>The venue's depth is the power law. The ladder interpolates it between its points.</summary>
    [Theory]
    [InlineData(0.2, 0.3, 1)]
    [InlineData(0.2, 0.13, 1)]
    [InlineData(0.2, 0.6, 1)]
    [InlineData(2, 0.02, 1)]
    [InlineData(2, 0.048, 1.6)]
    public void Keepers_count_on_no_more_than_the_ladder_offers(double tailPower, double discount, double maxRatio)
    {
        var bids = Connect(CreateVenue(tailPower).Venue).GetExpectedBids(debtCost: 1, slices: 1, i: 0);
        var exact = FindDepth(tailPower, discount);
        var sellable = bids.GetSellable(Price * (1 - discount), bonusFactor: 1)[0];
        Assert.InRange(sellable / exact, 0.93, maxRatio + 1e-9);
        Assert.True(GetPoolDepth(bids, discount) > 1.2 * sellable);
    }

    [Theory]
    [InlineData(0.005)]
    [InlineData(0.048)]
    [InlineData(0.09)]
    public void Keepers_plan_with_the_pool_where_the_ladder_offers_more(double discount)
    {
        var bids = Connect(CreateVenue(tailPower: 0.2).Venue).GetExpectedBids(debtCost: 1, slices: 1, i: 0);
        Assert.Equal(GetPoolDepth(bids, discount), bids.GetSellable(Price * (1 - discount), bonusFactor: 1)[0]);
    }

    [Fact]
    public void Keepers_plan_with_the_reserves_of_a_constant_product_venue()
    {
        var bids = Connect(Make(new()).Venue).GetExpectedBids(debtCost: 1, slices: 3, i: 0);
        Assert.Equal(GetPoolDepth(bids, 0.3), bids.GetSellable(Price * (1 - 0.3), bonusFactor: 1)[0]);
    }

    [Fact]
    public void The_ladder_is_offered_once_per_slice_and_unsold_tokens_use_it_first()
    {
        var market = Connect(CreateVenue(tailPower: 0.2).Venue);
        market.Unsold[0] = 100;
        var bids = market.GetExpectedBids(debtCost: 2, slices: 3, i: 0);
        Assert.Equal(3 * FindDepth(0.2, 0.2) - 100, bids.GetSellable(0.8 * Price / 2, bonusFactor: 1)[0], 1e-6);
    }

    [Fact]
    public void Bidders_value_a_lot_beyond_all_depth_at_the_proceeds_of_its_sale()
    {
        const double Lot = 3 * Depth / Price;
        var (venue, harness) = CreateVenue(tailPower: 0.2);
        var bids = Connect(venue).GetExpectedBids(debtCost: 1, slices: 1, i: 0);
        var price = bids.LimitAveragePrice(Price, Lot, priceRatio: 1)[0];
        var proceeds = bids.GetProceeds(Lot, sold: 0)[0];
        harness.Set(venue.VenuePorts.Sell, Lot).Step();
        Assert.InRange(proceeds / Value(venue.VenuePorts.Proceeds), 0.98, 1);
        Assert.Equal(proceeds / Lot, price, 1e-9);
    }

    [Fact]
    public void A_borrower_repays_no_more_than_the_venue_pays_for_the_collateral()
    {
        var (venue, harness) = CreateVenue(tailPower: 0.2);
        var bids = Connect(venue).GetExpectedBids(debtCost: 1, slices: 1, i: 0);
        var actions = new BorrowerActions
        {
            Price = Price, Bids = bids, BaseReserve = bids.Base, QuoteReserve = bids.Quote, FeeFactor = 1,
        };
        var (tokens, proceeds) = actions.SellToReach(sells: true, ratio: 1.5, collateral: 1e4, debt: 16e6);
        harness.Set(venue.VenuePorts.Sell, tokens[0]).Step();
        Assert.InRange(proceeds[0] / Value(venue.VenuePorts.Proceeds), 0.98, 1);
    }

    [Fact]
    public void Keepers_of_several_assets_expect_the_marginal_prices_of_the_ladder()
    {
        var (venue, harness) = CreateVenue(tailPower: 0.2);
        var market = Connect(venue);
        market.ReadDepth(harness.Tick, default, 0);
        var atTwentyPercent = FindDepth(0.2, 0.2);
        Assert.Equal(0.8 * Price, market.GetSalePrice(atTwentyPercent, DepthScope.Present, 0)[0], 1e-6);
        Assert.Equal(0, market.GetSalePrice(3 * Depth / Price, DepthScope.Present, 0)[0]);
        Assert.True(market.GetPurchasePrice(3 * Depth / Price, DepthScope.Present, 0)[0] > 100 * Price);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void The_dollars_that_keepers_order_buy_the_tokens_that_they_need()
    {
        const double Tokens = 1.55 * Depth / Price;
        var (venue, harness) = CreateVenue(tailPower: 0.2);
        var asks = new ExpectedAsks(Connect(venue).Purchases, slices: 1, share: 1, i: 0);
        Assert.InRange(asks.GetMarginalCost(Tokens, spent: 0, tokensPerUnit: 1)[0] / Price, 1.2, 1.35);
        var cost = asks.GetCost(Tokens, spent: 0)[0];
        harness.Set(venue.VenuePorts.Buy, cost).Step();
        Assert.InRange(cost / Value(venue.VenuePorts.AverageBuyPrice) / Tokens, 1, 1.02);
    }

    [Fact]
    public void Keepers_with_a_large_bonus_seize_no_more_than_the_venue_can_fill()
    {
        var lending = new CdpLending(
            Unconstrained.With(new { LiquidationBonus = 0.25, LiquidationThreshold = 0.7 }));
        var sold = FindLargestOrder(lending, oracleRatio: 0.6);
        Assert.InRange(sold / FindDepth(0.2, 0.2), 0.9, 1);
    }

    [Fact]
    public void Keepers_in_a_Dutch_auction_buy_no_more_than_the_venue_can_fill()
    {
        var sold = FindLargestOrder(new MakerLending(Clip.With(new { TopMultiple = 0.8 })), oracleRatio: 0.6);
        Assert.InRange(sold / FindDepth(0.2, 0.2), 0.9, 1.02);
    }

    /// <summary>Returns the largest sale in the blocks after a crash, at a venue that refills in every block.</summary>
    private static double FindLargestOrder(Component lender, double oracleRatio)
    {
        var loans = LendingRig.GetLoans(lender);
        var keepers = loans.Liquidators.Keepers;
        var sales = loans.Liquidators.Sales;
        var harness = new Harness(lender).Set(loans.OraclePrice, Price / oracleRatio);
        harness.Set(sales.Spot, Price / oracleRatio).Set(sales.IsUp, 1).Set(sales.Latency, 1).Set(sales.Fill, 1);
        harness.Set(sales.HasLadder, 1).Set(keepers.Inclusion, 1).Set(keepers.Blocks, 1).Set(keepers.ChainIsUp, 1);
        var depths = CreateVenue(tailPower: 0.2).Venue.VenuePorts.SellDepths;
        for (var point = 0; point < depths.Rows; point++)
        {
            harness.Set(sales.Depths, point, depths.Row(point)[0]);
        }

        harness.Start().Set(loans.OraclePrice, Price).Set(sales.Spot, Price);
        var largest = 0.0;
        for (var tick = 0; tick < 3; tick++)
        {
            harness.Step();
            largest = Math.Max(largest, Value(sales.Order));
        }

        return largest;
    }

    private static double GetPoolDepth(in ExpectedBids bids, double discount) =>
        FixedSpread.SellableAtProfit(Price * (1 - discount), 1, bids.Base, bids.Quote, bids.FeeFactor)[0];

    /// <summary>Returns the tokens that the venue's own curve takes down to a discount.</summary>
    private static double FindDepth(double tailPower, double discount)
    {
        var bands = new DepthProfile(Depth, TailPower: tailPower).CreateBands(isAsk: false);
        return new DepthCurve(bands).InputUntil(1 - discount)[0] / Price;
    }

    private static (AggregatorVenue Venue, Harness Harness) CreateVenue(double tailPower) =>
        Open(new AggregatorVenue(new() { DepthAt2Percent = new(Depth), TailPower = new(tailPower), Fee = new(0) }));

    private static FactorMarket Connect(Venue venue)
    {
        var market = new FactorMarket("ETH", new());
        market.CreateHarness().Connect($"{FactorPricing.RoutersKey}.ETH", venue);
        return market;
    }
}
