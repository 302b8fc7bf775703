using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Tables;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints the exposure of a book or a campaign as tables.</summary>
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

        TextTable[] tables =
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
    public static void Print(ChangeSummary change, bool changesPrice, Terminal terminal)
    {
        Print(change.Title, change.Sentences, change.Blocks, terminal);
        terminal.WriteParagraph(StyledText.Faint(changesPrice
            ? "A new price has exact figures only, and cannot be simulated."
            : "To simulate the losses, give the same options to 'scenariogrid init --positions FILE'."));
    }

    /// <summary>Prints a summary, followed by advice on the next step, which by default is that for a campaign.
    /// </summary>
    public static void Print(ExposureSummary summary, Terminal terminal, string? advice = null)
    {
        Print(summary.Title, summary.Sentences, summary.Blocks, terminal);
        advice ??= "Compare a change with --change instance.parameter=value. For a verdict, use 'scenariogrid run'.";
        terminal.WriteParagraph(StyledText.Faint(advice));
    }

    /// <summary>Prints the title, the tables and the notes of a block, unless it is empty.</summary>
    public static void Print(TextBlock block, Terminal terminal)
    {
        if (block.IsEmpty)
        {
            return;
        }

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

    private static void Print(
        string title, IEnumerable<string> sentences, IEnumerable<TextBlock> blocks, Terminal terminal)
    {
        terminal.WriteParagraph(StyledText.Bold(title));
        foreach (var sentence in sentences)
        {
            terminal.WriteParagraph(sentence);
        }

        foreach (var block in blocks)
        {
            Print(block, terminal);
        }

        Terminal.WriteLine();
    }

    private static TextTable Shorten(TextTable table) => table.Rows.Count <= MaxRows
        ? table
        : table with
        {
            Caption = $"{table.Caption} (largest {MaxRows} of {table.Rows.Count})",
            Rows = [.. table.Rows.Take(MaxRows)],
        };
}
