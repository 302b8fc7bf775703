using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Positions;

/// <summary>The reader of a lender's positions and assets from CSV or Parquet files.</summary>
/// <remarks>docs/reference/positions.md describes the layouts and the checks.</remarks>
public static class PositionFiles
{
    /// <summary>The maximum number of assets.</summary>
    public const int MaxAssets = 1000;

    /// <summary>The maximum number of rows in a file of positions.</summary>
    public const int MaxRows = 5_000_000;

    /// <summary>Reads a book with one row per account. Returns null after reporting an error.</summary>
    /// <remarks>Accounts are in the order of their first rows, and assets in the order of their file.</remarks>
    /// <param name="positionsPath">The file of positions.</param>
    /// <param name="assetsPath">The file of assets.</param>
    /// <param name="options">The layout of the files, as far as it is not the standard one.</param>
    /// <param name="problems">The collector of errors and warnings, which are located in the two files.</param>
    /// <param name="positionsName">The name of the file of positions in messages, or null for its path.</param>
    /// <param name="assetsName">The name of the file of assets in messages, or null for its path.</param>
    public static PositionBook? Read(
        string positionsPath, string assetsPath, PositionFileOptions options, DiagnosticBag problems,
        string? positionsName = null, string? assetsName = null)
    {
        positionsName ??= positionsPath;
        assetsName ??= assetsPath;
        var errorsBefore = problems.Count;
        CheckNames(positionsName, options.Columns, PositionFileOptions.PositionColumnNames, problems);
        CheckNames(assetsName, options.AssetColumns, PositionFileOptions.AssetColumnNames, problems);
        if (problems.Count > errorsBefore
            || AssetReader.Read(assetsPath, assetsName, options, problems) is not { } assets)
        {
            return null;
        }

        if (PositionReader.Read(positionsPath, positionsName, assets, options, problems) is not { } rows)
        {
            return null;
        }

        var accounts = rows.CreateAccounts(assets, problems);
        if (problems.Count > errorsBefore)
        {
            return null;
        }

        var book = new PositionBook(assets.Assets, accounts);
        new BookChecks(book, rows, options, problems).Run();
        return problems.Count > errorsBefore ? null : book;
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
