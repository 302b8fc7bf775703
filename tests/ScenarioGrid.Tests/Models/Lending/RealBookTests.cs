using System.Globalization;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Engine.Inputs.Reduction;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;
using Xunit.Abstractions;

namespace ScenarioGrid.Tests.Models.Lending;

/// <summary>
/// The lender against values computed account by account for two real books. See docs/reference/positions.md.
/// </summary>
[Trait("Run", "Nightly")]
public class RealBookTests(ITestOutputHelper output)
{
    private const string Compound = "compound-v2-2023-05-09";
    private const string Aave = "aave-v3-wsteth-2023-06";

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(Compound, "all", 0, 47_074, 90_119)]
    [InlineData(Compound, "all", -10, 1_793_515, 89_865)]
    [InlineData(Compound, "all", -20, 18_670_486, 104_539)]
    [InlineData(Compound, "all", -30, 46_691_951, 1_281_918)]
    [InlineData(Compound, "all", -50, 185_789_945, 19_641_163)]
    [InlineData(Compound, "ETH", -30, 37_669_460, 1_050_580)]
    [InlineData(Compound, "BTC", -30, 4_371_857, 112_670)]
    [InlineData(Compound, "all", 50, 21_585_679, 798_635)]
    [InlineData(Compound, "USDC", -12, 54_585_002, 401_332)]
    [InlineData(Aave, "all", 0, 0, 0)]
    [InlineData(Aave, "all", -10, 98_212, 0)]
    [InlineData(Aave, "all", -20, 3_817_270, 484)]
    [InlineData(Aave, "all", -30, 15_813_195, 62_419)]
    [InlineData(Aave, "all", -50, 23_473_743, 5_864_660)]
    [InlineData(Aave, "STETH", -3, 4_540, 0)]
    [InlineData(Aave, "STETH", -5, 17_409_473, 0)]
    [InlineData(Aave, "STETH", -7, 30_975_736, 0)]
    [InlineData(Aave, "STETH", -10, 90_033_739, 276_730)]
    [InlineData(Aave, "STETH", -15, 164_311_305, 3_503_883)]
    public void A_shock_gives_the_reference_values(
        string name, string target, int percent, double repaid, double badDebt)
    {
        var rig = MultiAssetRig.CreateReference(Separate(Read(name), asset => asset.Name == target), ticks: 1);
        foreach (var factor in rig.Loans.Book.Factors.Where(factor => target == "all" || factor == target))
        {
            rig.SetPrice(factor, 1 + percent / 100.0);
        }

        rig.Step();

        AssertNear(repaid, rig.Repaid, 1e-5);
        AssertNear(badDebt, rig["badDebt"], 1e-5);
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(Compound, "COMP", BookTerm.SupplyCap, 558_628_478, 60_342_134)]
    [InlineData(Compound, "USDT", BookTerm.BorrowCap, 687_376_086, 73_193_142)]
    public void A_full_cap_that_is_doubled_gives_the_reference_values(
        string name, string asset, BookTerm term, double debt, double liquidatable)
    {
        var book = Read(name);
        var reserve = BookReserves.Get(book)[asset];
        var cap = new BookSetting(term, asset);
        var used = term == BookTerm.SupplyCap ? reserve.Supplied : reserve.Borrowed;
        var filled = new BookExposure(CapFill.Apply(cap.Apply(book, 2 * used), book, [cap]));

        AssertNear(debt, filled.Debt, 1e-6);
        AssertNear(liquidatable, filled.PriceMoves[0].At(-0.3).LiquidatableDebt, 1e-6);
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public void The_accounts_of_a_partial_book_grow_like_the_whole_reserve()
    {
        var book = Read(Aave);
        var reserve = book.Assets[0] with { Supplied = 300_000, SupplyCap = 450_000 };
        book = book with { Assets = [reserve, .. book.Assets.Skip(1)] };

        var filled = CapFill.Apply(book, book, [new(BookTerm.SupplyCap, "wstETH")]);

        AssertNear(470_448_870, ConfiguredBook.SumDebt(filled), 1e-6);
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(Compound, "ETH", 0, 168_201)]
    [InlineData(Compound, "ETH", 3, 190_362)]
    [InlineData(Compound, "ETH", 5, 349_845)]
    [InlineData(Compound, "ETH", 10, 1_885_687)]
    [InlineData(Aave, "wstETH", 3, 17_807_822)]
    [InlineData(Aave, "wstETH", 5, 34_861_647)]
    [InlineData(Aave, "wstETH", 10, 149_084_600)]
    public void A_threshold_cut_gives_the_reference_value(string name, string asset, int points, double liquidatable)
    {
        var rig = new MultiAssetRig(Read(name), ticks: 1, ($"assets.{asset}.thresholdCut", points / 100.0));
        AssertNear(liquidatable, rig["liquidatableAtStart"], 1e-6);
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(Compound, 10_000, 148_368_293, 1_769_321.0, 0.01)]
    [InlineData(Aave, 10_000, 39_817_034, 0.0, 0.01)]
    [InlineData(Compound, 128, 148_368_293, null, 0.02)]
    [InlineData(Aave, 128, 39_817_034, null, 0.02)]
    public void June_2022_gives_the_reference_values(
        string name, int rows, double repaid, double? badDebt, double tolerance)
    {
        var rig = RunJune2022(name, rows, PairChoice.ProRata);
        output.WriteLine($"{name}, {rows} rows: repaid {rig.Repaid:N0}, bad debt {rig["badDebt"]:N0}");
        AssertNear(repaid, rig.Repaid, tolerance);
        AssertNear(badDebt ?? rig["badDebt"], rig["badDebt"], tolerance);
    }

    /// <summary>An independent calculation pair by pair also gave 7 % more bad debt.</summary>
    [SkippableFact]
    [Trait("Length", "Long")]
    public void Pro_rata_liquidation_understates_the_bad_debt_of_June_2022()
    {
        var byPair = RunJune2022(Compound, rows: 10_000, PairChoice.MostProfitable);
        var proRata = RunJune2022(Compound, rows: 10_000, PairChoice.ProRata);
        output.WriteLine($"pair by pair: repaid {byPair.Repaid:N0}, bad debt {byPair["badDebt"]:N0}");
        output.WriteLine($"pro rata: repaid {proRata.Repaid:N0}, bad debt {proRata["badDebt"]:N0}");
        Assert.Equal(1.07, byPair["badDebt"] / proRata["badDebt"], 0.01);
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(Compound, "ALT")]
    [InlineData(Compound, "BTC")]
    [InlineData(Compound, "ETH")]
    [InlineData(Aave, "STETH")]
    public void The_reduction_error_is_as_published_when_one_factor_collapses(string name, string factor)
    {
        double Simulate(int rows, double price)
        {
            var rig = MultiAssetRig.CreateReference(ReducedBook.Create(Read(name), rows).Book, ticks: 1);
            rig.SetPrice(factor, price);
            rig.Step();
            return rig["badDebt"];
        }

        double[] prices = [0.5, 0.3, 0.1];
        var errors = prices.Select(price => Simulate(128, price) / Simulate(10_000, price) - 1).ToList();
        output.WriteLine($"{name} {factor}: {string.Join(", ", errors.Select(error => $"{error:P1}"))}");

        // The largest error is -10.1 %, for the many small tokens of Compound. It is published in
        // docs/reference/positions.md.
        Assert.All(errors, error => Assert.InRange(error, factor == "ALT" ? -0.11 : -0.02, 0.02));
    }

    private static MultiAssetRig RunJune2022(string name, int rows, PairChoice choice)
    {
        var lines = File.ReadAllLines(Path.Combine(GetFolder(), "prices", "tokens-1h-2022-06.csv"));
        var columns = lines[0].Split(',').ToList();
        var book = Separate(
            ReducedBook.Create(Read(name), rows).Book, asset => asset.Factor == "ALT" && columns.Contains(asset.Name));
        var rig = MultiAssetRig.CreateReference(book, ticks: lines.Length - 1, choice);
        var aliases = new Dictionary<string, string>
        {
            ["ETH"] = "WETH", ["BTC"] = "WBTC", ["STETH"] = "stETH", ["ALT"] = "LINK",
        };
        double GetPrice(string line, string factor) => double.Parse(
            line.Split(',')[columns.IndexOf(aliases.GetValueOrDefault(factor, factor))], CultureInfo.InvariantCulture);

        foreach (var line in lines.Skip(1))
        {
            foreach (var factor in rig.Loans.Book.Factors)
            {
                rig.SetPrice(factor, GetPrice(line, factor) / GetPrice(lines[1], factor));
            }

            rig.Step();
        }

        return rig;
    }

    private static void AssertNear(double expected, double actual, double tolerance) =>
        Assert.Equal(expected, actual, Math.Max(tolerance * expected, 1));

    private static PositionBook Separate(PositionBook book, Func<BookAsset, bool> hasOwnPrice) =>
        book with { Assets = [.. book.Assets.Select(a => hasOwnPrice(a) ? a with { Factor = a.Name } : a)] };

    internal static string GetFolder()
    {
        var folder = Environment.GetEnvironmentVariable("SCENARIOGRID_DATA");
        Skip.If(string.IsNullOrEmpty(folder), "SCENARIOGRID_DATA does not name a folder with real books");
        return folder;
    }

    private static PositionBook Read(string name) => PositionFiles.Read(
        Path.Combine(GetFolder(), name, "positions.csv"), Path.Combine(GetFolder(), name, "assets.csv"), new(),
        new DiagnosticBag())!;
}
