using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Memo;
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
        Print(exposure.Book, terminal);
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

    /// <summary>Prints the caps, the open credit and the rates of every reserve.</summary>
    public static void Print(PositionBook book, Terminal terminal)
    {
        foreach (var table in ReserveTables.Create(book))
        {
            terminal.WriteTable(table);
        }
    }

    /// <summary>Prints the exact figures of a proposal.</summary>
    public static void Print(ChangeSummary change, Terminal terminal)
    {
        terminal.WriteParagraph(StyledText.Bold(change.Title));
        foreach (var sentence in change.Sentences)
        {
            terminal.WriteParagraph(sentence);
        }

        foreach (var block in change.Blocks.Where(block => !block.IsEmpty))
        {
            Terminal.WriteLine();
            terminal.WriteParagraph(StyledText.Bold(block.Title));
            foreach (var table in block.Tables)
            {
                terminal.WriteTable(table);
            }

            foreach (var note in block.Notes)
            {
                terminal.WriteParagraph($"{note.Label}: {note.Text}");
            }
        }

        Terminal.WriteLine();
        terminal.WriteParagraph(StyledText.Faint(
            "To simulate the losses, give the same options to 'scenariogrid init --positions FILE'."));
    }

    private static MemoTable Shorten(MemoTable table) => table.Rows.Count <= MaxRows
        ? table
        : table with
        {
            Caption = $"{table.Caption} (largest {MaxRows} of {table.Rows.Count})",
            Rows = [.. table.Rows.Take(MaxRows)],
        };
}
