using ScenarioGrid.Cli.Output;
using ScenarioGrid.Reporting.Formatting;
using Spectre.Console;

namespace ScenarioGrid.Cli.Tests.Output;

/// <summary>The layout of text and tables on a terminal.</summary>
public class TerminalTests
{
    private const int Width = 40;

    [Fact]
    public void A_paragraph_wraps_between_words()
    {
        var words = Enumerable.Range(100, 30).Select(i => $"word{i}").ToArray();

        var lines = Draw(terminal => terminal.WriteParagraph(string.Join(' ', words)));

        Assert.Equal(words, lines.SelectMany(line => line.Split(' ')));
    }

    [Fact]
    public void An_item_indents_its_wrapped_lines()
    {
        var lines = Draw(terminal => terminal.WriteItem("  - ", "the first line of this item is full, so it wraps"));

        Assert.Equal(["  - the first line of this item is full,", "    so it wraps"], lines);
    }

    [Fact]
    public void A_table_that_is_too_wide_is_split_without_breaking_or_losing_a_value()
    {
        var values = Enumerable.Range(10, 12).Select(i => $"{i}.5M USD").ToArray();
        string[] headings = ["CELL", .. values.Select((_, i) => $"mean of loss{i}")];

        var lines = Draw(terminal => terminal.WriteTable(headings, [["key", .. values]]));

        var rows = lines.Where(line => line.Contains("USD", StringComparison.Ordinal)).ToList();
        Assert.All(rows, row => Assert.StartsWith("key ", row, StringComparison.Ordinal));
        Assert.Equal(values, rows.SelectMany(row => row[3..].Split("  ", StringSplitOptions.TrimEntries))
            .Where(cell => cell.Length > 0));
    }

    [Fact]
    public void Long_text_wraps_inside_its_column()
    {
        var lines = Draw(terminal => terminal.WriteTable(
            ["N", "MEANING"], [["1", "a description that is longer than the terminal is wide"], ["22", ""]]));

        Assert.Equal([" N  MEANING", " 1  a description that is longer than", "    the terminal is wide", "22"], lines);
    }

    [Fact]
    public void Markup_is_printed_literally_and_control_characters_are_replaced()
    {
        const string Hostile = "[red]a[/]\u001b[8m\u202e[";

        var lines = Draw(terminal =>
        {
            terminal.WriteParagraph(StyledText.Bold(Hostile));
            terminal.WriteItem("- ", Hostile);
            terminal.WriteTable([Hostile], [[Hostile]]);
        });

        Assert.Equal(4, lines.Length);
        Assert.All(lines, line => Assert.EndsWith("[red]a[/] [8m [", line, StringComparison.Ordinal));
    }

    /// <summary>Returns the lines that an action draws, after checking that each fits the width.</summary>
    private static string[] Draw(Action<Terminal> draw)
    {
        using var writer = new StringWriter();
        var screen = AnsiConsole.Create(new AnsiConsoleSettings
        {
            Out = new AnsiConsoleOutput(writer),
            Ansi = AnsiSupport.No,
            ColorSystem = ColorSystemSupport.NoColors,
            Enrichment = new ProfileEnrichment { UseDefaultEnrichers = false },
        });
        screen.Profile.Width = Width;
        draw(new Terminal(screen));
        var lines = writer.ToString().TrimEnd().ReplaceLineEndings("\n").Split('\n');
        Assert.All(lines, line => Assert.InRange(line.Length, 0, Width));
        return [.. lines.Select(line => line.TrimEnd())];
    }
}
