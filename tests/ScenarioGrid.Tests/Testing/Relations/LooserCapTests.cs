using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Testing.Relations;

/// <summary>The relation that loosening or removing a cap lowers no exposure.</summary>
public class LooserCapTests
{
    private const int Assets = 4;

    private static readonly ReserveFigure[] Exposures =
        [ReserveFigure.FailureLoss, ReserveFigure.OpenCredit, ReserveFigure.Lendable];

    [Fact]
    public void No_figure_of_a_random_book_falls_if_one_of_its_caps_is_raised_or_removed()
    {
        var comparisons = 0;
        for (var seed = 0; seed < 300; seed++)
        {
            var book = CreateBook(new Random(seed));
            foreach (var cap in BookSetting.List(book).Where(cap => cap.IsCap && cap.GetValue(book) < Quantity.None))
            {
                var raised = cap.Apply(book, 3 * cap.GetValue(book));
                comparisons += CompareExposures(book, raised, $"Seed {seed}: raising {cap.Key}");
                comparisons += CompareExposures(raised, cap.Apply(book, Quantity.None), $"Seed {seed}: no {cap.Key}");
            }
        }

        Assert.InRange(comparisons, 10_000, int.MaxValue);
    }

    /// <summary>The files have no cap. They show 3M USD of cash, and 7M USD owed against 10,000 ETH.</summary>
    [Theory]
    [InlineData("pair", "supplyCap", "20M USD", 15e6)]
    [InlineData("pair", "borrowCap", "20M USD", 20e6)]
    [InlineData("pair", "assets.ETH.supplyCap", "20000", 15e6)]
    [InlineData("reserves", "assets.ETH.supplyCap", "20000", 15e6)]
    [InlineData("reserves", "assets.USDC.borrowCap", "20M", 20e6)]
    public void Cash_does_not_replace_a_cap_that_a_campaign_removes(string name, string cap, string value, double loss)
    {
        var plan = Load(name, $"sweep={{lender.{cap}: [{value}, none]}}");

        Assert.Equal([loss, Quantity.None], [GetFailureLoss(plan, cell: 0), GetFailureLoss(plan, cell: 1)]);
    }

    [Theory]
    [InlineData("pair")]
    [InlineData("reserves")]
    public void Known_cash_bounds_a_lender_that_has_no_caps(string name) =>
        Assert.Equal(10e6, GetFailureLoss(Load(name), cell: 0));

    [Fact]
    public void Unknown_cash_bounds_nothing()
    {
        BookAsset[] assets = [new("TKN", 100, 0.8, 0.05, "TKN"), new("USDC", 1, 0, 0, BookAsset.DollarFactor)];
        Holding[] holdings = [new(0, 100_000, 0, null, null), new(1, 0, 2e6, null, null)];

        var reserves = BookReserves.Get(new PositionBook(assets, [new BookAccount("a", holdings)]));

        Assert.Equal(Quantity.None, ReserveFigure.FailureLoss.Compute(reserves, reserves["TKN"]));
    }

    private static ScenarioPlan Load(string name, params string[] settings)
    {
        var file = Path.Combine(Corpus.Root, "tests", "cases", "open-loan", name + ".yaml");
        return new ScenarioPlan(CampaignLoader.Load(file, BuiltInComponents.Catalog, settings));
    }

    private static double? GetFailureLoss(ScenarioPlan plan, long cell) =>
        new ExactAnalysis(plan, plan.Cells.Settings(cell)).FindFigure("lender", "failureLoss.ETH")?.Compute();

    /// <summary>Asserts that no exposure is lower under the looser terms, and returns the number of figures.</summary>
    private static int CompareExposures(PositionBook stricter, PositionBook looser, string change)
    {
        var before = BookReserves.Get(stricter);
        var after = BookReserves.Get(looser);
        foreach (var (figure, asset) in Exposures.SelectMany(figure => before.All.Select(own => (figure, own.Index))))
        {
            var from = figure.Compute(before, before.All[asset]);
            var to = figure.Compute(after, after.All[asset]);
            Assert.True(to >= from * (1 - 1e-12), $"{change} moves {figure.Name}.A{asset} from {from} to {to}.");
        }

        return Exposures.Length * Assets;
    }

    /// <summary>Creates a book in which each cap, each total and the mode may be missing.</summary>
    private static PositionBook CreateBook(Random random)
    {
        double? Draw(double scale) => random.Next(2) == 0 ? null : scale * (0.01 + random.NextDouble());
        int[] Choose() => [.. Enumerable.Range(0, Assets).Where(_ => random.Next(2) == 0)];

        var assets = Enumerable.Range(0, Assets).Select(index => new BookAsset($"A{index}", 1 + index, 0.8, 0.05, "A")
        {
            LoanToValue = Draw(0.7), SupplyCap = Draw(1e7), BorrowCap = Draw(1e7), Cash = Draw(1e6),
            Reallocatable = Draw(1e6),
        });
        var modes = Enumerable.Range(0, random.Next(3)).Select(index =>
            new BookMode($"m{index}", Choose(), Choose(), 0.9 - 0.05 * index, 0.93, 0.01) { DebtCap = Draw(1e7) });
        Holding[] holdings = [new(0, 1e6, 0, null, null), new(1 + random.Next(Assets - 1), 0, 1e5, null, null)];
        return new PositionBook([.. assets], [new BookAccount("a", holdings)]) { Modes = [.. modes] };
    }
}
