using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Tests.Analysis.Exposure;

public class BookExposureTests
{
    private const string Compound = "compound-v2-2023-05-09";
    private const string Aave = "aave-v3-wsteth-2023-06";

    private static readonly BookAsset[] Assets =
    [
        new("ETH", 2000, 0.8, 0.05, "ETH"), new("rETH", 2200, 0.75, 0.07, "ETH"), new("WBTC", 30_000, 0.7, 0.08, "BTC"),
        new("USDC", 1, 0.85, 0.04, "USD"), new("USDT", 1, 0, 0, "USD"),
    ];

    [Fact]
    public void The_figures_of_a_small_book_equal_those_computed_by_hand()
    {
        BookAccount[] accounts =
        [
            new("long", [new Holding(0, 10, 0, null, null), new Holding(3, 0, 12_000, null, null)]),
            new("short", [new Holding(0, 0, 2, null, null), new Holding(3, 10_000, 0, null, null)]),
            new("loop", [new Holding(0, 0, 2, null, null), new Holding(1, 2, 0, 0.95, null)]),
            new("lender", [new Holding(4, 600, 0, null, null)]),
        ];

        var exposure = new BookExposure(new PositionBook(Assets, accounts), PriceShock.Parse(Assets, ["ETH=-50%"]));

        Assert.Equal((4, 3, 35_000, 20_000), (exposure.Accounts, exposure.Borrowers, exposure.Supplied, exposure.Debt));
        Assert.Equal(new DebtAtRisk(12_000, 2000, 1), exposure.AfterShock);
        Assert.Equal(0.6, exposure.Concentration.LargestShare, 1e-12);
        Assert.Equal(0.44, exposure.Concentration.HerfindahlIndex, 1e-12);
        Assert.Equal([-0.25, 1.125, null], exposure.LargestAccounts.Select(account => account.LiquidationMove));
        Assert.Equal([0, 4000, 0, 0, 12_000, 0, 4000, 0], exposure.Health.Select(band => band.Debt));
        Assert.Equal(4000, exposure.ThresholdCuts.Single(curve => curve.Name == "rETH").At(0.05).LiquidatableDebt);
        Assert.Equal(0.95, exposure.Assets[1].MeanThreshold, 1e-12);
        var loop = exposure.LargestAccounts[2].NearestMove!;
        Assert.Equal("rETH", loop.Asset);
        Assert.Equal(4000 / 4180.0 - 1, loop.Move, 1e-12);
    }

    [Fact]
    public void Every_curve_equals_a_valuation_of_all_accounts_of_a_generated_book()
    {
        var book = Generate(seed: 7);
        var exposure = new BookExposure(book);
        Assert.InRange(exposure.AtStart.LiquidatableAccounts, 1, exposure.Borrowers / 2);

        Check(exposure.PriceMoves, (name, x) => Evaluate(book, a => IsIn(name, a) ? x : 0, _ => 0));
        Check(exposure.Depegs, (name, x) => Evaluate(book, a => a.Name == name ? x : 0, _ => 0));
        Check(
            exposure.ThresholdCuts, (name, x) => Evaluate(book, _ => 0, a => name == "all" || a.Name == name ? x : 0));

        static bool IsIn(string factor, BookAsset asset) =>
            factor == "all" ? asset.Factor != "USD" : asset.Factor == factor;
    }

    [Theory]
    [InlineData("ETH=-30%", new[] { -0.3, -0.3, 0, 0, 0 })]
    [InlineData("rETH=-40% ETH=-0.3", new[] { -0.3, -0.4, 0, 0, 0 })]
    [InlineData("all=+50% btc=0% usdc=-12%", new[] { 0.5, 0.5, 0, -0.12, 0 })]
    [InlineData("USD=-100%", new[] { 0.0, 0, 0, -1, -1 })]
    public void An_asset_takes_its_own_move_before_that_of_its_factor(string shocks, double[] moves) =>
        Assert.Equal(moves, PriceShock.Parse(Assets, shocks.Split(' ')).Moves);

    [Theory]
    [InlineData("ETH")]
    [InlineData("ETH=30")]
    [InlineData("ETH=-130%")]
    [InlineData("ETH=NaN%")]
    [InlineData("SOL=-30%")]
    [InlineData("ETH=-30% eth=-20%")]
    [InlineData("BTC=-30% WBTC=-20%")]
    public void A_shock_that_is_invalid_or_has_no_effect_is_rejected(string shocks) =>
        Assert.Throws<FormatException>(() => PriceShock.Parse(Assets, shocks.Split(' ')));

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(Compound, "all=0%", 168_201, 89_303)]
    [InlineData(Compound, "all=-10%", 3_583_179, 89_024)]
    [InlineData(Compound, "all=-20%", 34_088_676, 88_997)]
    [InlineData(Compound, "all=-30%", 55_607_583, 198_105)]
    [InlineData(Compound, "all=-50%", 242_960_158, 12_478_899)]
    [InlineData(Compound, "ETH=-30%", 42_338_762, 119_263)]
    [InlineData(Compound, "BTC=-30%", 6_736_901, 89_179)]
    [InlineData(Compound, "all=+50%", 23_428_647, 341_210)]
    [InlineData(Compound, "USDC=-12%", 60_490_723, 83_481)]
    [InlineData(Aave, "all=0%", 0, 0)]
    [InlineData(Aave, "all=-10%", 191_885, 0)]
    [InlineData(Aave, "all=-20%", 7_297_708, 0)]
    [InlineData(Aave, "all=-30%", 17_724_862, 14_771)]
    [InlineData(Aave, "all=-50%", 29_735_851, 4_356_997)]
    [InlineData(Aave, "stETH=-3%", 9_080, 0)]
    [InlineData(Aave, "stETH=-5%", 34_818_946, 0)]
    [InlineData(Aave, "stETH=-7%", 47_780_738, 0)]
    [InlineData(Aave, "stETH=-10%", 138_249_059, 18_112)]
    [InlineData(Aave, "stETH=-15%", 176_340_220, 2_532_540)]
    public void Shocks_to_real_books_meet_the_reference_values(
        string name, string shock, double liquidatable, double aboveCollateral)
    {
        var book = ReadReal(name);
        var risk = PriceShock.Parse(book.Assets, [shock]).Apply(book);
        Assert.Equal(liquidatable, risk.LiquidatableDebt, 1.0);
        Assert.Equal(aboveCollateral, risk.DebtAboveCollateral, 1.0);
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(Compound, "ETH", 0.03, 190_362, 424)]
    [InlineData(Compound, "ETH", 0.05, 349_845, 436)]
    [InlineData(Compound, "ETH", 0.1, 1_885_687, 461)]
    [InlineData(Aave, "wstETH", 0.03, 17_807_822, 3)]
    [InlineData(Aave, "wstETH", 0.05, 34_861_647, 20)]
    [InlineData(Aave, "wstETH", 0.1, 149_084_600, 68)]
    public void Threshold_cuts_in_real_books_meet_the_reference_values(
        string name, string asset, double cut, double liquidatable, int accounts)
    {
        var risk = new BookExposure(ReadReal(name)).ThresholdCuts.Single(curve => curve.Name == asset).At(cut);
        Assert.Equal(liquidatable, risk.LiquidatableDebt, 1.0);
        Assert.Equal(accounts, risk.LiquidatableAccounts);
    }

    private static PositionBook ReadReal(string name)
    {
        var data = Environment.GetEnvironmentVariable("SCENARIOGRID_DATA");
        Skip.If(string.IsNullOrEmpty(data), $"SCENARIOGRID_DATA does not name a folder with {name}");
        var problems = new DiagnosticBag();
        var book = PositionFiles.Read(
            Path.Combine(data!, name, "positions.csv"), Path.Combine(data!, name, "assets.csv"), new(), problems);
        Assert.Equal("", problems.ToString());
        return book!;
    }

    private static void Check(IReadOnlyList<RiskCurve> curves, Func<string, double, DebtAtRisk> reference)
    {
        Assert.NotEmpty(curves);
        foreach (var curve in curves)
        {
            foreach (var (change, risk) in curve.Changes.Zip(curve.Risks))
            {
                var expected = reference(curve.Name, change);
                Assert.Equal(expected.LiquidatableAccounts, risk.LiquidatableAccounts);
                Assert.Equal(expected.LiquidatableDebt, risk.LiquidatableDebt, 1e-3);
                Assert.Equal(expected.DebtAboveCollateral, risk.DebtAboveCollateral, 1e-3);
            }
        }
    }

    private static DebtAtRisk Evaluate(PositionBook book, Func<BookAsset, double> move, Func<BookAsset, double> cut)
    {
        double Price(Holding h) => Assets[h.Asset].Price * (1 + move(Assets[h.Asset]));
        double Threshold(Holding h) => Math.Max(0, (h.Threshold ?? Assets[h.Asset].Threshold) - cut(Assets[h.Asset]));
        double Pledged(Holding h) =>
            (h.Threshold ?? Assets[h.Asset].Threshold + Assets[h.Asset].Bonus) > 0 ? h.Supplied : 0;
        double Debt(BookAccount a) => a.Holdings.Sum(h => h.Borrowed * Price(h));

        var unhealthy = book.Accounts.Where(a => a.Holdings.Sum(h => h.Supplied * Price(h) * Threshold(h)) < Debt(a));
        var shortfall = book.Accounts.Sum(a => Math.Max(0, Debt(a) - a.Holdings.Sum(h => Pledged(h) * Price(h))));
        return new DebtAtRisk(unhealthy.Sum(Debt), shortfall, unhealthy.Count());
    }

    private static PositionBook Generate(int seed)
    {
        var random = new Random(seed);
        Holding Draw(int asset) => new(
            asset, 1e5 * random.NextDouble() / Assets[asset].Price,
            random.Next(2) * 6e4 * random.NextDouble() / Assets[asset].Price,
            random.Next(4) == 0 ? 0.93 : null, null);
        BookAccount DrawAccount(int id) =>
            new($"{id}", [.. Enumerable.Range(0, Assets.Length).Where(_ => random.Next(2) == 0).Select(Draw)]);

        return new PositionBook(Assets, [.. Enumerable.Range(0, 300).Select(DrawAccount)]);
    }
}
