using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Positions;

/// <summary>The reader of a lender's positions and assets from CSV or Parquet files.</summary>
/// <remarks>
/// docs/reference/positions.md describes the layouts. <see cref="BookChecks"/> has the checks of plausibility.
/// </remarks>
public static class PositionFiles
{
    /// <summary>The maximum number of assets.</summary>
    public const int MaxAssets = 1000;

    /// <summary>The maximum number of modes.</summary>
    public const int MaxModes = 500;

    /// <summary>The maximum number of rows in a file of positions.</summary>
    public const int MaxRows = 5_000_000;

    /// <summary>Reads a book with one row per account. Returns null after reporting an error.</summary>
    /// <remarks>Accounts are in the order of their first rows, and assets in the order of their file.</remarks>
    /// <param name="positionsPath">The file of positions, or null for a book that has only totals.</param>
    /// <param name="assetsPath">The file of assets.</param>
    /// <param name="options">The layout of the files, as far as it is not the standard one.</param>
    /// <param name="problems">The collector of errors and warnings, which are located in the two files.</param>
    /// <param name="positionsName">The name of the file of positions in messages, or null for its path.</param>
    /// <param name="assetsName">The name of the file of assets in messages, or null for its path.</param>
    public static PositionBook? Read(
        string? positionsPath, string assetsPath, PositionFileOptions options, DiagnosticBag problems,
        string? positionsName = null, string? assetsName = null)
    {
        positionsName ??= positionsPath ?? assetsPath;
        assetsName ??= assetsPath;
        var errorsBefore = problems.Count;
        CheckNames(positionsName, options.Columns, PositionFileOptions.PositionColumnNames, problems);
        CheckNames(assetsName, options.AssetColumns, PositionFileOptions.AssetColumnNames, problems);
        if (problems.Count > errorsBefore
            || AssetReader.Read(assetsPath, assetsName, options, problems) is not { } assets
            || ModeReader.Read(assets, options, problems) is not { } modes)
        {
            return null;
        }

        if (positionsPath is null)
        {
            RequireTotals(assets, problems);
            return problems.Count > errorsBefore ? null : new PositionBook(assets.Assets, []) { Modes = modes };
        }

        if (PositionReader.Read(positionsPath, positionsName, assets, modes, options, problems) is not { } rows)
        {
            return null;
        }

        var accounts = rows.CreateAccounts(assets, problems);
        if (problems.Count > errorsBefore)
        {
            return null;
        }

        var book = new PositionBook(assets.Assets, accounts) { Modes = modes };
        new BookChecks(book, rows, options, problems).Run(positionsPath);
        if (problems.Count == errorsBefore && assets.Assets.Any(asset => (asset.Supplied ?? asset.Borrowed) >= 0))
        {
            CheckTotals(book, assets, problems);
        }

        return problems.Count > errorsBefore ? null : book;
    }

    private static void RequireTotals(AssetList assets, DiagnosticBag problems)
    {
        if (!problems.HasErrors && assets.Assets.FirstOrDefault(a => a.Supplied + a.Borrowed is null) is { } asset)
        {
            problems.Add(assets.File, assets.GetLine(assets.Find(asset.Name)!.Value), 1, "MISSING_VALUE",
                $"{asset.Name} has no totals; fill in the columns supplied and borrowed, or give a file of positions");
        }
    }

    private static void CheckTotals(PositionBook book, AssetList assets, DiagnosticBag problems)
    {
        // Totals and accounts are often rounded, or read a few blocks apart.
        const double Tolerance = 1e-3;

        void Check(Reserve reserve, string column, double? total, double listed)
        {
            if (total < listed * (1 - Tolerance) && (listed - total) * reserve.Asset.Price > 1)
            {
                var figures = FormattableString.Invariant($"is {total:G9}, but the accounts add up to {listed:G9}");
                problems.Add(assets.File, assets.GetLine(reserve.Index), 1, "OUT_OF_RANGE", $"{column} of "
                    + $"{reserve.Asset.Name} {figures}; give the reserve's total in tokens, from the same block");
            }
        }

        foreach (var reserve in BookReserves.Get(book).All)
        {
            Check(reserve, "supplied", reserve.Asset.Supplied, reserve.ListedSupply);
            Check(reserve, "borrowed", reserve.Asset.Borrowed, reserve.ListedDebt);
        }
    }

    private static void CheckNames(
        string file, IReadOnlyDictionary<string, string> headers, IReadOnlyList<string> known, DiagnosticBag problems)
    {
        foreach (var name in headers.Keys.Except(known))
        {
            problems.Add(file, 1, 1, "UNKNOWN_COLUMN", $"an option names the column {Diagnostic.Quote(name)}"
                + $"{Suggestion.Text(name, known)}, but the columns are {string.Join(", ", known)}");
        }
    }
}
