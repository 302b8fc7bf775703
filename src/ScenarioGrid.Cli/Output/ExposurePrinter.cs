using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints a <see cref="BookExposure"/> as tables.</summary>
internal static class ExposurePrinter
{
    /// <summary>The number of rows shown of a table that has one row per asset or factor.</summary>
    private const int MaxRows = 6;

    /// <summary>Prints the summary, the tables, and last the result of any requested shock.</summary>
    public static void Print(BookExposure exposure, Terminal terminal)
    {
        var text = new ExposureText(exposure);
        foreach (var sentence in text.Summary)
        {
            terminal.WriteParagraph(sentence);
        }

        MemoTable[] tables =
        [
            Shorten(text.Assets), text.LargestAccounts, text.Health, Shorten(text.PriceMoves), Shorten(text.Shortfalls),
            Shorten(text.Depegs), Shorten(text.DepegShortfalls), .. text.PegFailures, Shorten(text.ThresholdCuts),
        ];
        Array.ForEach(tables, terminal.WriteTable);
        Terminal.WriteLine();
        terminal.WriteParagraph(StyledText.Faint(ExposureText.Assumptions));
        terminal.WriteParagraph(text.Shock is { } shock
            ? StyledText.Bold(shock)
            : StyledText.Faint("Use --shock all=-30% for another move, and --json or --html FILE for all rows. "
                + "To simulate the book, start with 'scenariogrid init --positions FILE --assets FILE'."));
        if (text.UnmovedFactors is { } note)
        {
            terminal.WriteParagraph(note);
        }
    }

    private static MemoTable Shorten(MemoTable table) => table.Rows.Count <= MaxRows
        ? table
        : table with
        {
            Caption = $"{table.Caption} (largest {MaxRows} of {table.Rows.Count})",
            Rows = [.. table.Rows.Take(MaxRows)],
        };
}
