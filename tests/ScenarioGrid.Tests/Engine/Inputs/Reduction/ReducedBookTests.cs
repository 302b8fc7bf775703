using System.Globalization;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Engine.Inputs.Reduction;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Tests.Engine.Inputs.Reduction;

public class ReducedBookTests
{
    private static readonly PositionBook Full = SampleBook.Create(3000, seed: 1);
    private static readonly ReducedBook Reduced = ReducedBook.Create(Full, ReducedBook.DefaultRows);

    [Theory]
    [InlineData(ReducedBook.MinRows)]
    [InlineData(ReducedBook.DefaultRows)]
    [InlineData(2699)]
    public void The_rows_keep_all_totals_and_the_debt_that_is_already_liquidatable(int rows)
    {
        var reduced = ReducedBook.Create(Full, rows).Book;

        Assert.InRange(reduced.Accounts.Count(row => row.HasDebt), 0.9 * rows, rows);
        Assert.Equal(Full.Accounts.Count, reduced.Accounts.Sum(row => row.Count));
        AssertSameTotals(Full, reduced);
        var exact = SumLosses(Full, Full.GetPrices());
        var merged = SumLosses(reduced, Full.GetPrices());
        Assert.True(exact.AboveCollateral > 0);
        Assert.Equal(1, merged.Liquidatable / exact.Liquidatable, 1e-9);
        Assert.Equal(1, merged.AboveCollateral / exact.AboveCollateral, 1e-9);
    }

    [Fact]
    public void The_largest_accounts_keep_their_own_rows()
    {
        var prices = Full.GetPrices();
        var debts = Full.Accounts.ToDictionary(account => account, account => Full.Evaluate(account, prices).Debt);
        var largest = debts.OrderByDescending(account => account.Value).Take(32).ToList();

        Assert.Empty(largest.Select(account => account.Key).Except(Reduced.Book.Accounts));
        Assert.Equal(largest[0].Value / debts.Values.Sum(), Reduced.LargestShare, 1e-12);
        Assert.Equal(largest.Take(10).Sum(account => account.Value) / debts.Values.Sum(), Reduced.TopTenShare, 1e-12);
    }

    [Fact]
    public void A_book_with_enough_rows_is_exact_and_its_depositors_take_none_of_them()
    {
        var reduced = ReducedBook.Create(Full, rows: 2700);

        Assert.Equal(default, reduced.Error);
        Assert.Empty(Full.Accounts.Where(row => row.HasDebt).Except(reduced.Book.Accounts));
        Assert.Equal(2701, reduced.Book.Accounts.Count);
        Assert.Equal(300, reduced.Book.Accounts[^1].Count);
    }

    [Fact]
    public void Identical_accounts_are_merged_without_error()
    {
        var copies = Enumerable.Range(0, 500).Select(id => Full.Accounts[5] with { Id = $"{id}" });
        var book = Full with { Accounts = [.. copies] };

        var reduced = ReducedBook.Create(book, rows: 16);

        Assert.Equal(16, reduced.Book.Accounts.Count);
        Assert.Equal(0, reduced.Error.LiquidatableDebt + reduced.Error.DebtAboveCollateral, 1e-9);
    }

    [Fact]
    public void The_table_does_not_depend_on_the_order_of_the_accounts_or_on_the_processor()
    {
        var reversed = ReducedBook.Create(Full with { Accounts = [.. Full.Accounts.Reverse()] }, rows: 128);

        Assert.Equal(BookTable.Encode(Reduced).Hash, BookTable.Encode(reversed).Hash);
        Assert.Equal("e294dc1d39577495", BookTable.Encode(Reduced).Hash[..16]);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(16)]
    [InlineData(128)]
    public void The_reported_error_is_close_to_the_error_under_other_shocks(int rows)
    {
        var reduced = ReducedBook.Create(Full, rows);

        var error = MeasureError(Full, reduced.Book);

        Assert.Equal(rows == 128, reduced.Error.IsAcceptable);
        Assert.Equal(rows == 128, error.IsAcceptable);
        Assert.InRange(reduced.Error.LiquidatableDebt / error.LiquidatableDebt, 0.5, 2);
        Assert.InRange(reduced.Error.DebtAboveCollateral / error.DebtAboveCollateral, 0.33, 3);
    }

    [Fact]
    public void Threshold_cuts_and_depegs_liquidate_about_the_same_debt() => AssertSingleShocks(Full, Reduced.Book);

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData("compound-v2-2023-05-09", 148_368_293)]
    [InlineData("aave-v3-wsteth-2023-06", 39_817_034)]
    public void A_real_book_in_128_rows_meets_the_tolerances(string name, double repaidInJune2022)
    {
        var data = Environment.GetEnvironmentVariable("SCENARIOGRID_DATA");
        Skip.If(string.IsNullOrEmpty(data), $"SCENARIOGRID_DATA does not name a folder with {name}");
        var folder = Path.Combine(data, name);
        var full = PositionFiles.Read(
            Path.Combine(folder, "positions.csv"), Path.Combine(folder, "assets.csv"), new(), new DiagnosticBag())!;

        var reduced = ReducedBook.Create(full, ReducedBook.DefaultRows);

        var error = MeasureError(full, reduced.Book);
        Assert.True(error.IsAcceptable && reduced.Error.IsAcceptable, $"measured {error}, reported {reduced.Error}");
        AssertSameTotals(full, reduced.Book);
        AssertSingleShocks(full, reduced.Book);
        var path = ReadPrices(full, Path.Combine(data, "prices", "tokens-1h-2022-06.csv"));
        var repaid = reduced.Book.Accounts.Sum(row => LiquidateProRata(reduced.Book, row, path));
        Assert.Equal(repaidInJune2022, repaid, 0.02 * repaidInJune2022);
    }

    /// <summary>Moves each asset's price like its own column in a file, or else like one for its factor.</summary>
    private static List<double[]> ReadPrices(PositionBook book, string file)
    {
        var rows = File.ReadLines(file).Select(line => line.Split(',')).ToList();
        var proxies = new Dictionary<string, string>
        {
            ["ETH"] = "WETH", ["BTC"] = "WBTC", ["STETH"] = "stETH", ["ALT"] = "LINK",
        };
        double Read(string[] row, BookAsset asset)
        {
            var column = rows[0].IndexOf(rows[0].Contains(asset.Name) ? asset.Name : proxies[asset.Factor]);
            return double.Parse(row[column], CultureInfo.InvariantCulture);
        }

        double GetPrice(string[] row, BookAsset asset) =>
            asset.Factor == "USD" ? asset.Price : asset.Price * Read(row, asset) / Read(rows[1], asset);
        return [.. rows.Skip(1).Select(row => book.Assets.Select(asset => GetPrice(row, asset)).ToArray())];
    }

    /// <summary>Repays half of the debt until the row is healthy or empty, and returns the total repaid.</summary>
    private static double LiquidateProRata(PositionBook book, BookAccount row, List<double[]> path)
    {
        var bonusValue = row.Holdings.Sum(h => h.Supplied * book.Assets[h.Asset].Price * book.GetBonus(h));
        var premium = 1 + bonusValue / book.Evaluate(row, book.GetPrices()).Collateral;
        var collateralLeft = 1.0;
        var debtLeft = 1.0;
        var repaid = 0.0;
        foreach (var (collateral, limit, debt) in path.Select(prices => book.Evaluate(row, prices)))
        {
            while (collateralLeft * limit < debtLeft * debt
                && collateralLeft * collateral > 1e-6 && debtLeft * debt > 1)
            {
                var amount = Math.Min(debtLeft * debt / 2, collateralLeft * collateral / premium);
                debtLeft -= amount / debt;
                collateralLeft -= amount * premium / collateral;
                repaid += amount;
            }
        }

        return repaid;
    }

    /// <summary>Lowers each asset's threshold or price alone, and allows an error of 0.5 % of all debt.</summary>
    private static void AssertSingleShocks(PositionBook full, PositionBook reduced)
    {
        var tolerance = 0.005 * full.Accounts.Sum(account => full.Evaluate(account, full.GetPrices()).Debt);
        foreach (var (index, asset) in full.Assets.Index())
        {
            foreach (var size in new[] { 0.03, 0.05, 0.1, 0.15 })
            {
                PositionBook Cut(PositionBook book) => book with
                {
                    Assets = [.. book.Assets.Select(a => a == asset ? a with { Threshold = a.Threshold - size } : a)],
                };
                var prices = full.GetPrices();
                Assert.Equal(
                    SumLosses(Cut(full), prices).Liquidatable, SumLosses(Cut(reduced), prices).Liquidatable, tolerance);
                prices[index] *= 1 - size;
                Assert.Equal(SumLosses(full, prices).Liquidatable, SumLosses(reduced, prices).Liquidatable, tolerance);
            }
        }
    }

    private static void AssertSameTotals(PositionBook full, PositionBook reduced)
    {
        static double[] Sum(PositionBook book, int asset, bool hasOwnThreshold)
        {
            var holdings = book.Accounts.SelectMany(account => account.Holdings)
                .Where(holding => holding.Asset == asset && holding.Threshold.HasValue == hasOwnThreshold).ToList();
            return
            [
                holdings.Sum(h => h.Supplied), holdings.Sum(h => h.Borrowed),
                holdings.Sum(h => h.Supplied * book.GetThreshold(h)), holdings.Sum(h => h.Supplied * book.GetBonus(h)),
            ];
        }

        static IEnumerable<double> SumAll(PositionBook book) => Enumerable.Range(0, book.Assets.Count)
            .SelectMany(asset => Sum(book, asset, true).Concat(Sum(book, asset, false)));
        Assert.All(SumAll(full).Zip(SumAll(reduced)), pair => Assert.Equal(pair.First, pair.Second, 1e-9 * pair.First));
    }

    /// <summary>Measures the error account by account, on shocks that know which assets move together.</summary>
    private static ReductionError MeasureError(PositionBook full, PositionBook reduced)
    {
        var random = new Random(7);
        var shocks = Enumerable.Range(0, 1000).Select(_ => DrawPrices(full, random));
        var losses = shocks.Select(p => (Full: SumLosses(full, p), Rows: SumLosses(reduced, p))).ToList();
        return new ReductionError(
            losses.Sum(l => Math.Abs(l.Rows.Liquidatable - l.Full.Liquidatable)) / losses.Sum(l => l.Full.Liquidatable),
            losses.Sum(l => Math.Abs(l.Rows.AboveCollateral - l.Full.AboveCollateral))
                / losses.Sum(l => l.Full.AboveCollateral));
    }

    private static double[] DrawPrices(PositionBook book, Random random)
    {
        double Normal(double stdDev) => stdDev * Gaussian.Inverse(random.NextDouble());
        double Exponential(double mean) => -mean * Math.Log(1 - random.NextDouble());
        var common = Math.Log(0.95 - 0.45 * random.NextDouble());
        var eth = common + Normal(0.05);
        var depeg = random.NextDouble() < 0.2 ? -Exponential(0.05) : 0;
        var returns = new Dictionary<string, double>
        {
            ["USD"] = 0,
            ["USDC"] = depeg,
            ["DAI"] = 0.7 * depeg,
            ["ETH"] = eth,
            ["STETH"] = eth - Exponential(0.035),
            ["BTC"] = 0.8 * common + Normal(0.05),
            ["ALT"] = 1.2 * common + Normal(0.1),
        };
        return [.. book.Assets.Select(a => a.Price * Math.Exp(returns.GetValueOrDefault(a.Name, returns[a.Factor])))];
    }

    private static (double Liquidatable, double AboveCollateral) SumLosses(PositionBook book, double[] prices)
    {
        var values = book.Accounts.Select(account => book.Evaluate(account, prices)).ToList();
        return (values.Where(v => v.IsLiquidatable).Sum(v => v.Debt), values.Sum(v => v.DebtAboveCollateral));
    }
}
