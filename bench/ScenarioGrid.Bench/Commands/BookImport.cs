using System.Diagnostics;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Engine.Inputs.Reduction;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Bench.Commands;

/// <summary>The <c>book</c> command, which measures how long a large file of positions takes to load and reduce.
/// </summary>
public static class BookImport
{
    private static readonly BookAsset[] Assets =
    [
        new("USDC", 1, 0.85, 0.045, BookAsset.DollarFactor),
        new("USDT", 1, 0.78, 0.045, BookAsset.DollarFactor),
        new("DAI", 1, 0.77, 0.05, BookAsset.DollarFactor),
        new("WETH", 2000, 0.83, 0.05, "ETH"),
        new("wstETH", 2300, 0.8, 0.07, "STETH"),
        new("WBTC", 40_000, 0.78, 0.05, "BTC"),
        new("LINK", 10, 0.68, 0.07, "LINK"),
        new("AAVE", 80, 0.73, 0.075, "AAVE"),
    ];

    public static int Run(int accounts, int rows)
    {
        var folder = Directory.CreateTempSubdirectory("scenariogrid-bench-");
        try
        {
            var positions = Path.Combine(folder.FullName, "positions.csv");
            var assets = Path.Combine(folder.FullName, "assets.csv");
            File.WriteAllLines(assets, Assets.Select(FormatAsset).Prepend("asset,price,threshold,bonus,follows"));
            File.WriteAllLines(positions, GenerateRows(accounts).Prepend("account,asset,supplied,borrowed"));
            Measure(positions, assets, rows);
            return 0;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static void Measure(string positions, string assets, int rows)
    {
        var problems = new DiagnosticBag();
        var start = Environment.CpuUsage.TotalTime;
        var book = PositionFiles.Read(positions, assets, new PositionFileOptions(), problems)
            ?? throw new InvalidOperationException(problems.ToString());
        var loaded = Environment.CpuUsage.TotalTime;
        var reduced = ReducedBook.Create(book, rows);
        var table = BookTable.Encode(reduced);
        var reduction = Environment.CpuUsage.TotalTime - loaded;

        using var process = Process.GetCurrentProcess();
        Console.WriteLine(FormattableString.Invariant(
            $"{book.Accounts.Count:N0} accounts, {new FileInfo(positions).Length >> 20} MiB of CSV"));
        Console.WriteLine(FormattableString.Invariant(
            $"CPU time: {(loaded - start).TotalSeconds:0.0} s to load, {reduction.TotalSeconds:0.0} s to reduce"));
        Console.WriteLine(FormattableString.Invariant($"peak memory: {process.PeakWorkingSet64 >> 20} MiB"));
        Console.WriteLine(FormattableString.Invariant(
            $"error: {reduced.Error.LiquidatableDebt:P2} and {reduced.Error.DebtAboveCollateral:P2}"));
        Console.WriteLine(FormattableString.Invariant($"table: {table.Bytes.Length:N0} bytes, {table.Hash}"));
    }

    private static string FormatAsset(BookAsset asset) => FormattableString.Invariant(
        $"{asset.Name},{asset.Price},{asset.Threshold},{asset.Bonus},{asset.Factor}");

    /// <summary>Generates borrowers with lognormal debts, one or two collaterals and mostly stablecoin debt.</summary>
    private static IEnumerable<string> GenerateRows(int accounts)
    {
        var random = new Random(1);
        for (var account = 0; account < accounts; account++)
        {
            var debt = 300 * LaneMath.Exp(3 * Gaussian.Inverse(Math.Max(random.NextDouble(), 1e-9)));
            var limit = debt * (1.02 + 2 * random.NextDouble() * random.NextDouble());
            var borrowed = Assets[random.Next(4)];
            var collaterals = random.GetItems(Assets[3..], 2).Append(Assets[0]).Where(asset => asset != borrowed)
                .Distinct().Take(1 + random.Next(2)).ToList();
            yield return FormattableString.Invariant($"0x{account:x40},{borrowed.Name},0,{debt / borrowed.Price}");
            foreach (var asset in collaterals)
            {
                var supplied = limit / collaterals.Count / (asset.Price * asset.Threshold);
                yield return FormattableString.Invariant($"0x{account:x40},{asset.Name},{supplied},0");
            }
        }
    }
}
