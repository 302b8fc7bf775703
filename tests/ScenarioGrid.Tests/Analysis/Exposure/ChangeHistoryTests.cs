using System.Globalization;
using System.IO.Compression;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using Xunit.Abstractions;

namespace ScenarioGrid.Tests.Analysis.Exposure;

/// <summary>A year of changes to Aave v3 reserves, each applied alone to the previous snapshot's totals.</summary>
/// <remarks>The data has no prices, accounts, modes or kinks. Each token is worth 1 USD, and kinks are 90 %.</remarks>
[Trait("Length", "Long")]
public sealed class ChangeHistoryTests(ITestOutputHelper output)
{
    private const double Kink = 0.9;
    private const string Differs = "figures differ";

    [SkippableFact]
    public void Nine_in_ten_real_changes_give_figures_that_differ()
    {
        var data = Environment.GetEnvironmentVariable("SCENARIOGRID_DATA");
        Skip.If(string.IsNullOrEmpty(data), "SCENARIOGRID_DATA does not name a folder with aave-history");
        using var changes = File.OpenRead(Path.Combine(data!, "aave-history", "aave-v3-changes.csv"));
        using var packed = File.OpenRead(Path.Combine(data!, "aave-history", "aave-v3-reserves-daily.csv.gz"));
        using var reserves = new GZipStream(packed, CompressionMode.Decompress);
        var networks = ReadRows(reserves).Where(row => row["supplied"].Length > 0).GroupBy(row => row["network"])
            .ToDictionary(rows => rows.Key, rows => rows.ToLookup(row => row.Date));

        var results = ReadRows(changes).Where(change => networks.ContainsKey(change["network"]))
            .Select(change => (Outcome: Assess(change, networks[change["network"]]), Type: change["parameter"]))
            .ToList();

        foreach (var (result, count) in results.CountBy(result => result).OrderBy(pair => pair.Key))
        {
            output.WriteLine($"{count} {result.Type}: {result.Outcome}");
        }

        Assert.True(results.Count > 1000, $"only {results.Count} changes have totals");
        Assert.InRange(results.Count(result => result.Outcome == Differs), 0.9 * results.Count, results.Count);
    }

    private static string Assess(Row change, ILookup<DateOnly, Row> snapshots)
    {
        var after = snapshots[change.Date].Concat(snapshots.SelectMany(day => day))
            .First(row => row["asset"] == change["asset"]);
        var previous = snapshots.Where(day => day.Key < change.Date).MaxBy(day => day.Key)!;
        var assets = previous.Select(ToAsset).ToDictionary(asset => asset.Name);

        // A token may have had another symbol on the day before.
        var before = previous.FirstOrDefault(row => row["asset"] == after["asset"])
            ?? previous.FirstOrDefault(row => row["token"] == after["token"]);
        var name = (before ?? after)["asset"];
        if (change["parameter"] == "listing")
        {
            assets.Add(name, ToAsset(after) with { Supplied = 0, Borrowed = 0, SupplyCap = 0 });
        }
        else if (change["parameter"] == "ratePerUtilisation")
        {
            assets[name] = assets[name] with { Rates = new RateCurve(0, Kink, change.GetNumber("old") * Kink, 0) };
        }

        try
        {
            var comparison = ChangeParser.Parse(new PositionBook([.. assets.Values], []), [$"{name}.{State(change)}"]);

            // The highest LTV only repeats the changed term.
            var figures = comparison.Figures.Where(figure => figure.Figure != ReserveFigure.MaxLtv);
            return figures.Any(figure => figure.Differs) ? Differs : "no figure differs";
        }
        catch (FormatException error)
        {
            return $"rejected, {error.Message}";
        }
    }

    private static string State(Row change)
    {
        var term = change["parameter"];
        var value = change.GetNumber("new");
        var cap = value == 0 ? "none" : change["new"];
        var state = value == 0 ? "false" : "true";
        return term switch
        {
            "supplyCap" or "listing" => $"supplyCap={cap}",
            "borrowCap" => $"borrowCap={cap}",
            "frozen" or "paused" => $"frozen={state}",
            "borrowing" => $"borrowable={state}",
            "ratePerUtilisation" => FormattableString.Invariant($"slope1={100 * value * Kink}%"),
            _ => FormattableString.Invariant($"{term}={100 * value}%"),
        };
    }

    private static BookAsset ToAsset(Row row)
    {
        double? GetCap(string column) => row.GetNumber(column) is > 0 and var cap ? cap : null;
        var asset = new BookAsset(row["asset"], Price: 1, row.GetNumber("threshold"), row.GetNumber("bonus"), "USD")
        {
            LoanToValue = row.GetNumber("ltv"),
            Supplied = row.GetNumber("supplied"),
            Borrowed = row.GetNumber("borrowed"),
            ProtocolFee = 0,
        };
        return asset with
        {
            SupplyCap = GetCap("supplyCap"),
            BorrowCap = GetCap("borrowCap"),
            IsFrozen = row["frozen"] == "1" || row["paused"] == "1",
            IsBorrowable = row["borrowing"] == "1",
            Rates = RateCurve.Flat(row.GetNumber("borrowRate")),
            ReserveFactor = row.GetNumber("reserveFactor"),
        };
    }

    private static IEnumerable<Row> ReadRows(Stream stream)
    {
        using var reader = new StreamReader(stream, leaveOpen: true);
        var header = reader.ReadLine()!.Split(',');
        while (reader.ReadLine() is { } line)
        {
            yield return new Row(header, line.Split(','));
        }
    }

    private sealed class Row(string[] header, string[] cells)
    {
        public DateOnly Date { get; } = DateOnly.Parse(cells[0], CultureInfo.InvariantCulture);

        public string this[string column] => cells[Array.IndexOf(header, column)];

        public double GetNumber(string column) => double.Parse(this[column], CultureInfo.InvariantCulture);
    }
}
