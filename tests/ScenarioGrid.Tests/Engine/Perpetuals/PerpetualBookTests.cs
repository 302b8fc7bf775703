using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Perpetuals;

/// <summary>Campaigns whose perpetual exchange has a fixed book, from a file or generated.</summary>
public sealed class PerpetualBookTests : IDisposable
{
    private const string Header = "account,size,entryPrice,markPrice,collateral\n";
    private const string TwoPositions = Header + "a,100,2100,2000,20000\nb,-100,2000,2000,50000\n";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scenariogrid-test-");
    private readonly DiagnosticBag _problems = new();

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_Hyperliquid_export_gives_the_selected_market_with_its_part_of_each_cross_account()
    {
        const string Export = """
            user,coin,szi,entryPx,markPx,leverageType,marginUsed,accountValue
            0xA,ETH,10,1900,2000,cross,1000,8000
            0xa,BTC,-1,61000,60000,cross,3000,8000
            0xB,ETH,-5,2100,2000,isolated,1500,99000
            """;

        var campaign = Load(Export, ", market: ETH")!;

        Assert.Equal([new(10, 1900, 2000 - 1000), new(-5, 2100, 1500 - 500)], GetBook(campaign).Positions);
        var summary = campaign.Inputs.Single().Summary;
        Assert.Equal(1, summary.Figures.Single(figure => figure.Name == "otherPositions").Value);
        Assert.Equal(2.0 / 3, summary.Figures.Single(figure => figure.Name == "sharedMarginShare").Value, 1e-12);
        Assert.Single(summary.Warnings);
    }

    [Fact]
    public void A_GMX_export_takes_its_sides_from_a_column_and_its_price_from_the_campaign()
    {
        const string Export = "account,isLong,sizeInTokens,entryPrice,collateralUsd\n"
            + "a,true,10,1900,3000\na,false,4,2000,900\nb,true,0,,\n";

        var campaign = Load(Export, ", markPrice: 2000 USD", "pool-perpetuals, market: eth")!;

        Assert.Equal([new(10, 1900, 3000), new(-4, 2000, 900)], GetBook(campaign).Positions);
        Assert.Contains(_problems.Warnings, warning => warning is { Code: "CLOSED_POSITIONS", Line: 4 });
        Assert.InRange(Run(campaign, cell: 0)("perps.openInterest"), 19_900, 20_100);
    }

    [Theory]
    [InlineData(TwoPositions + "A,5,2000,2000,1000", "", "DUPLICATE_ROW", 4)]
    [InlineData(TwoPositions + "c,5,2000,2000,-1", "", "NEGATIVE_VALUE", 4)]
    [InlineData(TwoPositions + "c,5,0,2000,1000", "", "OUT_OF_RANGE", 4)]
    [InlineData(TwoPositions + "c,5,2000,2000,", "", "MARGIN", 4)]
    [InlineData(TwoPositions + "c,5,2000,2500,1000", "", "INCONSISTENT_PRICE", 4)]
    [InlineData(TwoPositions + "c,5e18,2000,2000,1000\nd,6e18,2000,2000,1000", "", "BASE_UNITS", 4)]
    [InlineData(TwoPositions + "c,5,2e11,2000,1000", "", "BASE_UNITS", 4)]
    [InlineData(Header + "a,1,2000,2000,200e6", "", "BASE_UNITS", 2)]
    [InlineData(Header + "a,10000,2000,2000,1000", "", "BASE_UNITS", 2)]
    [InlineData(TwoPositions + "c,500,3000,2000,100000", "", "UNDERWATER_BOOK", 4)]
    [InlineData(Header + "a,0,2000,2000,0", "", "NO_POSITIONS", 1)]
    [InlineData("account,size,entryPrice,collateral\na,1,2000,100", "", "MISSING_PRICE", 1)]
    [InlineData("account,size,entryPrice,markPrice\na,1,2000,2000", "", "MISSING_COLUMN", 1)]
    [InlineData("side," + Header + "long,a,-1,2000,2000,100", "", "NEGATIVE_VALUE", 2)]
    [InlineData("side," + Header + "up,a,1,2000,2000,100", "", "CHOICE", 2)]
    [InlineData("market," + Header + "ETH,a,1,2000,2000,100\nSOL,a,1,90,90,10", "", "SEVERAL_MARKETS", 3)]
    [InlineData("market," + Header + "ETH,a,1,2000,2000,100", ", market: ETG", "UNKNOWN_MARKET", 1)]
    [InlineData("account,size,entryPrice,markPrice,accountValue\na,1,2000,2000,500\na,-1,2000,2000,600", "",
        "INCONSISTENT_ACCOUNT", 3)]
    public void Bad_input_gives_one_error_with_its_line(string file, string options, string code, int line)
    {
        Assert.Null(Load(file, options));

        var error = Assert.Single(_problems.Sorted());
        Assert.Equal(("positions.csv", line, code), (error.File, error.Line, error.Code));
    }

    [Theory]
    [InlineData(TwoPositions, ", leverage: 5", "NO_EFFECT")]
    [InlineData(Header + "a,1,90,90,10", "", "START")]
    public void A_scenario_that_contradicts_the_book_is_rejected(string file, string settings, string code)
    {
        Assert.Null(Load(file, "", "perpetual-margin, router: book" + settings));

        Assert.Equal(code, Assert.Single(_problems.Sorted()).Code);
    }

    [Theory]
    [InlineData(false, 200_000)]
    [InlineData(true, 0)]
    public void Raising_the_margin_liquidates_a_loaded_position_at_once_unless_traders_adapt(bool adapt, double value)
    {
        var kind = $"perpetual-margin, router: book, tradersAdapt: {(adapt ? "true" : "false")}";
        var campaign = Load(TwoPositions, "", kind, "sweep: {perps.initialMargin: [5 %, 20 %]}")!;

        Assert.Equal(0, Run(campaign, cell: 0)("perps.liquidatableAtStart"));
        var raised = Run(campaign, cell: 1);
        Assert.Equal(value, raised("perps.liquidatableAtStart"));
        Assert.Equal(!adapt, raised("perps.liquidated") > 0);
    }

    [Theory]
    [InlineData(false, 0.05, 1000e6)]
    [InlineData(true, 0.2, 0)]
    public void A_generated_book_keeps_the_margin_of_the_base_case_unless_traders_adapt(
        bool adapt, double margin, double liquidatable)
    {
        var text = CreateCampaign(
            "perpetual-margin, router: book, leverage: 50, leverageSpread: 0, responsiveShare: 0, "
            + $"tradersAdapt: {(adapt ? "true" : "false")}",
            "sweep: {perps.initialMargin: [20 %]}");

        var mean = Run(TestCampaigns.Parse(text), cell: 0);

        Assert.Equal(margin, mean("perps.marginPerNotional"), 1e-12);
        Assert.Equal(liquidatable, mean("perps.liquidatableAtStart"));
    }

    [Fact]
    public void Bankrupt_positions_of_a_one_sided_file_are_deleveraged_against_the_unlisted_traders()
    {
        var campaign = Load(
            Header + "a,100,2200,2000,10000", ", acceptUnderwater: true",
            "perpetual-margin, router: book, initialInsuranceFund: 0 USD, closePerBlock: 100 %")!;

        var mean = Run(campaign, cell: 0);

        Assert.Equal(200_000, mean("perps.adlNotional"), 100.0);
        Assert.Equal(10_000, mean("perps.adlLoss"), 100.0);
    }

    private static PerpetualBook GetBook(Campaign campaign) =>
        campaign.Instances.SelectMany(instance => instance.Kind.Data).OfType<PerpetualBook>().Single();

    private static Func<string, double> Run(Campaign campaign, long cell) => CampaignRun.Means(campaign, cell);

    private static string CreateCampaign(string exchange, string rest) => $$"""
        version: 1
        campaign: perpetual-book
        seed: 1
        paths: 8
        scenario:
          horizon: 10m
          tick: 1m
          instances:
            eth: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}
            book: {kind: constant-product-venue, market: eth, liquidity: 400M USD}
            feed: {kind: push-feed, market: eth}
            perps: {kind: {{exchange}}, oracle: feed}
        objectives:
          loss: minimise perps.liquidationLoss.mean
        {{rest}}
        """;

    private Campaign? Load(
        string file, string options, string kind = "perpetual-margin, router: book", string rest = "")
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "positions.csv"), file);
        var text = CreateCampaign($"{kind}, positions: {{file: positions.csv{options}}}", rest);
        var path = Path.Combine(_folder.FullName, "campaign.yaml");
        return CampaignSource.Open(path, Encoding.UTF8.GetBytes(text), BuiltInComponents.Catalog, _problems)
            ?.Bind([], _problems);
    }
}
