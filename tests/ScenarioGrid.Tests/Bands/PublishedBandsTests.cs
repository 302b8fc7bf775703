namespace ScenarioGrid.Tests.Bands;

/// <summary>Checks that whole systems reproduce published crisis figures to within a tolerance band.</summary>
/// <remarks>Run them all with <c>dotnet test -c Release tests/ScenarioGrid.Tests --filter Tests.Bands</c>.</remarks>
[Trait("Length", "Long")]
public class PublishedBandsTests
{
    /// <summary>
    /// On 12 March 2020, 36 % of Maker's English auctions (flip) were won by zero bids. They sold 8.32M USD of
    /// collateral and left a deficit of 5.67M USD. Maker's later Dutch auctions (clip) have no zero bids.
    /// </summary>
    [Fact]
    public void Zero_bids_win_a_third_of_flip_auctions_and_no_clip_auctions_on_Black_Thursday()
    {
        var campaign = CampaignRuns.Read("collateral-balancing") with { Paths = 64 };
        var flip = CampaignRuns.RunMeans(campaign, ("vaults.liquidationRatio", 1.5), ("vaults.auction", 0));
        Assert.InRange(flip("vaults.zeroBidShare"), 0.31, 0.41);
        Assert.InRange(flip("vaults.badDebt") / flip("vaults.zeroBidCollateral"), 0.5, 0.9);
        var clip = CampaignRuns.RunMeans(campaign, ("vaults.liquidationRatio", 1.5), ("vaults.auction", 1));
        Assert.Equal(0, clip("vaults.zeroBidShare"));
    }

    /// <summary>
    /// On 15 December 2023, Arbitrum's sequencer stopped for 78 minutes. In a queue with steady flows at 40 %
    /// utilisation, the backlog takes 52 minutes to clear and the mean delay is 39 minutes. The mean delay is the total
    /// waiting time divided by the number of arrivals (Little's law).
    /// </summary>
    [Fact]
    public void A_78_minute_outage_takes_52_minutes_to_clear_with_a_mean_delay_of_39_minutes()
    {
        const double Tick = 12;
        const double Onset = 30 * 60;
        const double End = Onset + 78 * 60;
        var campaign = CampaignRuns.Read("arbitrum-2023");
        var series = CampaignRuns.RecordSeries(campaign, ["sequencer.waiting", "sequencer.arrivals"]);
        var waiting = series[0];
        var arrivals = series[1];
        var minutesToClear = 0.0;
        var delayMinutes = 0.0;
        for (var path = 0; path < campaign.Paths; path++)
        {
            var firstEmptyTick = (int)(End / Tick);
            var waited = 0.0;
            var arrived = 0.0;
            while (waiting[firstEmptyTick][path] > 1)
            {
                firstEmptyTick++;
            }

            for (var tick = (int)(Onset / Tick); tick <= firstEmptyTick; tick++)
            {
                waited += waiting[tick][path] * Tick;
                arrived += arrivals[tick][path] * Tick;
            }

            minutesToClear += ((firstEmptyTick + 1) * Tick - End) / 60 / campaign.Paths;
            delayMinutes += waited / arrived / 60 / campaign.Paths;
        }

        Assert.InRange(minutesToClear, 51.5, 52.5);
        Assert.InRange(delayMinutes, 38.5, 39.5);
    }

    /// <summary>
    /// In May and June 2022, the Curve pool's ETH : stETH balances were 31.7 : 68.3 at a discount of 2 %, and 111,300 :
    /// 491,000 at a discount of over 6 %. The pool's formula gives discounts of 1.88 % and 6.26 % at these balances.
    /// </summary>
    [Theory]
    [InlineData(68.3, 31.7, 0.9812490232)]
    [InlineData(491_000, 111_300, 0.9373817574)]
    public void A_pool_at_the_published_balances_shows_the_published_discount(double steth, double eth, double price)
    {
        var campaign = CampaignRuns.Read("steth-2022");
        var series = CampaignRuns.RecordSeries(
            campaign, ["curve.reserveBase", "curve.reserveQuote", "curve.spot", "steth.price"]);
        for (var path = 0; path < campaign.Paths; path++)
        {
            // The pool passes these balances as the price falls, possibly between two ticks. Use the closest tick.
            double GetStethShare(int t) => series[0][t][path] / (series[0][t][path] + series[1][t][path]);
            var tick = Enumerable.Range(0, campaign.Ticks)
                .MinBy(t => Math.Abs(GetStethShare(t) - steth / (steth + eth)));
            Assert.Equal(price, series[2][tick][path], tolerance: 0.005);
            Assert.Equal(price, series[3][tick][path], tolerance: 0.005);
        }
    }

    /// <summary>
    /// On 10 October 2025, 98 % of market depth was withdrawn. The same sales then have more than 20 times the
    /// slippage.
    /// </summary>
    [Fact]
    public void Sales_into_an_empty_book_cost_twenty_times_as_much()
    {
        var campaign = CampaignRuns.Read("october-2025");
        const int Slippage = 0;
        const int Sold = 1;
        const int Depth = 2;
        string[] ports = ["book.slippage", "book.soldBase", "book.depth"];
        var normal = CampaignRuns.RecordSeries(campaign, ports, ("flight.severity", 0));
        var thin = CampaignRuns.RecordSeries(campaign, ports, ("flight.severity", 1));
        var ratios = new List<double>();
        for (var path = 0; path < campaign.Paths; path++)
        {
            var ticksWithEqualSales = Enumerable.Range(0, campaign.Ticks)
                .Where(t => normal[Sold][t][path] > 0)
                .Where(t => Math.Abs(thin[Sold][t][path] / normal[Sold][t][path] - 1) < 1e-9);
            var worstTick = ticksWithEqualSales.MinBy(t => thin[Depth][t][path] / normal[Depth][t][path]);

            // On a few paths, the last sale comes before the book has emptied.
            if (thin[Depth][worstTick][path] < 0.03 * normal[Depth][worstTick][path])
            {
                ratios.Add(thin[Slippage][worstTick][path] / normal[Slippage][worstTick][path]);
            }
        }

        Assert.InRange(ratios.Count, 0.9 * campaign.Paths, campaign.Paths);
        Assert.All(ratios, ratio => Assert.InRange(ratio, 20, double.MaxValue));
    }

    /// <summary>
    /// On 10 October 2025, 19.1bn of 217bn USD of positions were liquidated. If the price falls by more than the
    /// maintenance margin before a position is closed, the insurance fund pays, and positions of profitable traders are
    /// closed to cover the rest (auto-deleveraging).
    /// </summary>
    [Theory]
    [InlineData(0.05, true)]
    [InlineData(0.25, false)]
    public void Winners_are_deleveraged_where_the_gap_is_wider_than_the_maintenance_margin(
        double initialMargin, bool isExpected)
    {
        var campaign = CampaignRuns.Read(
            "october-2025", FormattableString.Invariant($"perps.initialMargin={100 * initialMargin} %"),
            "perps.tradersAdapt=true");
        var series = CampaignRuns.RecordSeries(campaign, ["feed.price", "perps.adlNotional", "perps.insuranceDraw"],
            ("flight.severity", 1));
        var last = campaign.Ticks - 1;
        for (var path = 0; path < campaign.Paths; path++)
        {
            // The highest leverage is the inverse of the initial margin, capped at the 11.6 that traders choose.
            var margin = Math.Max(initialMargin, 1 / 11.6);
            var maintenance = 0.6 * initialMargin;
            var trigger = series[0][0][path] * (1 - margin) / (1 - maintenance);
            var gap = 1 - series[0].Min(prices => prices[path]) / trigger;
            Assert.Equal(isExpected, gap > maintenance);
            Assert.Equal(isExpected, series[1].Sum(notional => notional[path]) > 0);
            Assert.Equal(isExpected, series[2][last][path] > 0);
        }
    }

    [Fact]
    public void The_share_of_liquidated_positions_matches_October_2025()
    {
        var means = CampaignRuns.RunMeans(CampaignRuns.Read("october-2025"), ("flight.severity", 1));
        Assert.InRange(means("perps.longsClosed"), 0.05, 0.15);
    }
}
