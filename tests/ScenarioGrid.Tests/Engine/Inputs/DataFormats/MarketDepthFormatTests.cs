using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Loading;
using static ScenarioGrid.Tests.Engine.Inputs.DataFormats.MarketDataFolder;

namespace ScenarioGrid.Tests.Engine.Inputs.DataFormats;

public sealed class MarketDepthFormatTests : IDisposable
{
    private const string Book = "within_bps,bids_quote,asks_quote 10,0,0 100,1e6,2e6 200,1e6,3e6 1000,5e6,4e6";
    private const string Quotes = "sold,impact 1e6,0.001 5e6,0.003 2e7,0.01 1e8,0.05";

    private const string Lender = """
            chain: {kind: proof-of-stake-chain, market: eth}
            feed: {kind: push-feed, chain: chain, market: eth}
            lending: {kind: cdp-lending, chain: chain, oracle: feed, router: subject, debt: 20M USD, cohorts: 16,
              policy: top-up}
          stress:
            - {at: 1h, shock: price-jump, market: eth, size: -25 %, fall: 40m, recovery: 24h}

        """;

    private readonly MarketDataFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_book_pays_its_cumulative_depth_and_nothing_beyond_its_last_row()
    {
        _folder.Write(Book.Split(' '));
        var campaign = Bind("quotePrice: 2 USD");
        var firstBand = 2e6 / (1 - 0.0055);
        Assert.Equal(2e6, Trade(campaign, isSale: true, firstBand / Price), 1e-3);
        Assert.Equal(1e7, Trade(campaign, isSale: true, (firstBand + 8e6 / (1 - 0.06)) / Price), 1e-3);
        Assert.Equal(1e7, Trade(campaign, isSale: true, 1e9), 1e-3);
        Assert.Equal(4e6 / 1.0055, Trade(campaign, isSale: false, 4e6) * Price, 100.0);
        Assert.Equal(2e6, Figure(campaign, "depthAt2Percent"), 1e-3);
    }

    [Fact]
    public void Consistent_quotes_are_reproduced_as_average_impacts_and_never_undercut_between_rows()
    {
        _folder.Write(Quotes.Split(' '));
        var campaign = Bind("price: 1 USD");
        double[] sizes = [1e6, 5e6, 2e7, 1e8];
        Assert.Equal([0.001, 0.003, 0.01, 0.05], sizes.Select(size => Math.Round(Impact(campaign, size), 6)));
        Assert.Equal((0.2e6 + 0.06 * 4e7) / 6e7, Impact(campaign, 6e7), 1e-6);
        Assert.Equal(0.95e8, Trade(campaign, isSale: true, 1e9), 1e2);
    }

    [Fact]
    public void Noisy_quotes_with_outliers_give_a_monotone_curve_near_the_true_one()
    {
        static double TrueImpact(double size) => 0.001 + size / 2e9;
        var random = new Random(3);
        var quotes = Enumerable.Range(0, 600).Select(index =>
        {
            var size = 1e3 * Math.Pow(2e5, random.NextDouble());
            var noise = index % 40 == 0 ? 5 : 0.8 + 0.4 * random.NextDouble();
            return new ImpactQuote(size, TrueImpact(size) * noise);
        });
        var fit = new ImpactFit(quotes);
        Assert.Equal(fit.Bands.OrderByDescending(band => band.StartRate), fit.Bands);
        Assert.All([1e4, 1e6, 1e7, 1e8], size => Assert.InRange(fit.ImpactAt(size) / TrueImpact(size), 0.9, 1.1));
    }

    [Fact]
    public void Quotes_that_the_fit_understates_cause_a_warning()
    {
        _folder.Write("sold,impact", "1e6,0.05", "2e6,0.01", "4e6,0.01");
        Bind("price: 1 USD");
        Assert.Equal("DEPTH_FIT", Assert.Single(_folder.Problems.Warnings).Code);
    }

    [Theory]
    [InlineData("0.05", 0)]
    [InlineData("0.0005", 1)]
    public void An_impact_that_contradicts_the_amounts_causes_a_warning(string impact, int warnings)
    {
        _folder.Write("sold,bought,impact", "1,2000,0", $"1000,1.9e6,{impact}");
        Bind("");
        Assert.Equal(warnings, _folder.Problems.Warnings.Count(warning => warning.Code == "INCONSISTENT_IMPACT"));
    }

    [Fact]
    public void The_latest_book_is_used_with_a_warning_unless_a_time_is_selected()
    {
        _folder.Write("time,within_bps,bids_quote", "2026-01-01T10:00:00Z,200,1e6", "2026-01-02T10:00:00Z,200,3e6");
        Assert.Equal(3e6, Figure(Bind(""), "depthAt2Percent"), 1e-3);
        Assert.Equal("SEVERAL_TIMES", Assert.Single(_folder.Problems.Warnings).Code);
        Assert.Equal(1e6, Figure(Bind("time: 2026-01-01"), "depthAt2Percent"), 1e-3);
        Assert.Empty(_folder.Problems.Warnings);
    }

    [Theory]
    [InlineData("within_bps,bids_quote 10,5 20,3", "", "NOT_CUMULATIVE", 3)]
    [InlineData("within_bps,bids_quote 10,5 10,6", "", "DUPLICATE_ROW", 3)]
    [InlineData("within_bps,bids_quote 10,-5", "", "NEGATIVE_VALUE", 2)]
    [InlineData("within_bps,bids_quote 10,0", "", "DEPTH", 9)]
    [InlineData("pair,within_bps,bids_quote A-USD,10,5 B-USD,10,6", "", "ROW_SELECTION", 9)]
    [InlineData("pair,within_bps,bids_quote A-USD,10,5", "pair: B-USD", "ROW_SELECTION", 9)]
    [InlineData("pair,within_bps,bids_quote A-EUR,10,5", "", "MISSING_KEY", 9)]
    [InlineData(Book, "pair: A-USD", "NO_EFFECT", 9)]
    [InlineData(Book, "sell: WETH", "NO_EFFECT", 9)]
    [InlineData(Quotes, "", "MISSING_KEY", 9)]
    [InlineData("sold,impact 5,0.1 50,4.57", "price: 1 USD", "OUT_OF_RANGE", 3)]
    [InlineData("sold,bought,impact 1e18,2e21,0.01", "", "DEPTH", 9)]
    [InlineData("sold,bought,impact 1e18,2e12,0.01", "", "BASE_UNITS", 9)]
    [InlineData("within_bps,bids_quote 200,18e12", "", "BASE_UNITS", 9)]
    [InlineData("sold,within_bps 1,2", "", "MISSING_COLUMN", 1)]
    public void Bad_input_gives_one_error_with_its_line(string rows, string keys, string code, int line)
    {
        _folder.Write(rows.Split(' '));
        _folder.TryBind($"kind: aggregator-venue, depth: {{file: data.csv, {keys}}}");
        Assert.Equal((code, line), (_folder.Error.Code, _folder.Error.Line));
    }

    [Fact]
    public void A_lender_sells_through_a_table_and_pays_more_after_a_liquidity_flight()
    {
        _folder.Write(Quotes.Split(' '));
        var calm = Means(Bind("price: 1 USD", Lender));
        const string Flight = "    - {at: 0h, shock: liquidity-flight, venue: subject, fraction: 90 %, halfLife: 0s}";
        var flight = Means(Bind("price: 1 USD", Lender + Flight));
        Assert.InRange(calm("subject.volume") / calm("lending.liquidated"), 0.9, 1.2);
        Assert.InRange(flight("subject.depth100") / calm("subject.depth100"), 0, 0.11);
        Assert.True(flight("subject.slippage") > 2 * calm("subject.slippage"));
    }

    [Fact]
    public void A_table_replaces_the_depth_at_2_percent_and_keeps_the_direction_with_less_liquidity()
    {
        _folder.Write(Book.Split(' '));
        Assert.Null(_folder.TryBind("kind: aggregator-venue, depth: data.csv, depthAt2Percent: 1M USD"));
        var scale = UncertainInput.FindAll(Bind("", "")).Single(input => input.Axis.Name == "subject.depthScale");
        Assert.Equal(1 / 1.5, scale.StressedValue, 1e-3);
    }

    /// <summary>The expected values are the medians of the quotes within a factor of 1.3 of each size.</summary>
    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData("WETH", new[] { 0.10, 0.32, 0.54, 0.93, 1.93, 4.57 })]
    [InlineData("WBTC", new[] { 0.25, 0.76, 1.65, 2.94, 6.04, 13.1 })]
    public void Real_quotes_give_the_median_impacts(string token, double[] percent)
    {
        _folder.CopyRealData("depth-2023-11-20.csv");
        var campaign = Bind($"sell: {token}, buy: USDC");
        Assert.DoesNotContain(_folder.Problems.Warnings, warning => warning.Code == "INCONSISTENT_IMPACT");
        double[] impacts = [.. new[] { 1e6, 5e6, 1e7, 2e7, 5e7, 1e8 }.Select(size => 100 * Impact(campaign, size))];
        Assert.All(percent.Zip(impacts), pair => Assert.InRange(pair.Second / pair.First, 0.9, 1.15));
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData("BTC-USD")]
    [InlineData("CRV-EUR")]
    [InlineData("NMR-EUR")]
    [InlineData("SKL-USD")]
    public void A_real_book_pays_the_depth_of_every_row(string pair)
    {
        var rows = _folder.CopyRealData("coinbase-depth.csv").Select(line => line.Split(','));
        var campaign = Bind($"pair: {pair}, quotePrice: 1 USD");
        var size = 0.0;
        var before = (Distance: 0.0, Bids: 0.0);
        foreach (var cells in rows.Where(cells => cells[1] == pair))
        {
            var distance = double.Parse(cells[3], CultureInfo.InvariantCulture) / 1e4;
            var bids = double.Parse(cells[4], CultureInfo.InvariantCulture);
            size += (bids - before.Bids) / (1 - 0.5 * (before.Distance + distance));
            Assert.Equal(bids, Trade(campaign, isSale: true, size / Price), 1e-9 * bids);
            before = (distance, bids);
        }
    }

    private static double Impact(Campaign campaign, double dollars) =>
        1 - Trade(campaign, isSale: true, dollars / Price) / dollars;

    private Campaign Bind(string keys, string rest = "") =>
        _folder.Bind($"kind: aggregator-venue, fee: 0 bps, depth: {{file: data.csv, {keys}}}", rest);
}
