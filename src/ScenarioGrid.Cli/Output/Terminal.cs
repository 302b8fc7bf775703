using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Spectre.Console;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Output;

/// <summary>
/// The output of a command. Results go to standard output, and progress and messages go to standard error.
/// </summary>
/// <remarks>On a terminal, text and tables are coloured and wrapped to its width. Redirected output is plain, with
/// one line per paragraph or row, so that scripts can search it. Control characters are always replaced.</remarks>
internal sealed class Terminal
{
    private const string InstanceMethodReason = "Commands write all their output through the terminal that they get.";

    private static readonly Lock ProgressLock = new();

    // A process has one standard error, so all instances share one progress bar.
    private static ProgressDisplay? Progress;
    private static ProgressWriter Lines = CreateWriter(ProgressMode.Auto);

    private readonly bool _useStyles;
    private readonly bool _canShowBar;
    private readonly IAnsiConsole? _screen;

    /// <summary>Creates the output for the standard streams of this process.</summary>
    /// <param name="noColor">Turns colours and emphasis off, as the variable NO_COLOR does.</param>
    public Terminal(bool noColor)
    {
        var isDumb = Environment.GetEnvironmentVariable("TERM") == "dumb";
        _useStyles = !noColor && string.IsNullOrEmpty(Environment.GetEnvironmentVariable("NO_COLOR"));
        _screen = isDumb || Console.IsOutputRedirected ? null : CreateConsole(Console.Out);
        _canShowBar = !isDumb && !Console.IsErrorRedirected;
    }

    /// <summary>Creates an output that draws paragraphs and tables on the given screen.</summary>
    public Terminal(IAnsiConsole screen)
    {
        _useStyles = true;
        _screen = screen;
    }

    /// <summary>The number of characters in a line of the screen. It is unlimited for redirected output.</summary>
    public int Width => _screen?.Profile.Width ?? int.MaxValue;

    /// <summary>Writes a line to standard output without wrapping, for a path, a URL or other text to copy.</summary>
    public static void WriteLine(string text = "") => Console.Out.WriteLine(StyledText.Sanitise(text));

    /// <summary>Removes the progress bar and writes a line to standard error.</summary>
    /// <remarks>The line is not wrapped, because messages often end in a command to copy.</remarks>
    public static void WriteError(string text)
    {
        lock (ProgressLock)
        {
            CloseProgress();
            Lines.WriteMessage(text);
        }
    }

    /// <summary>Runs a command with a format for standard error, and returns its exit code.</summary>
    public static async Task<int> RunWithProgressAsync(ProgressMode mode, Func<Task<int>> command)
    {
        Lines = CreateWriter(mode);
        var exitCode = await command();
        lock (ProgressLock)
        {
            Lines.WriteEnd(exitCode);
            Lines = CreateWriter(ProgressMode.Auto);
        }

        return exitCode;
    }

    /// <summary>Removes the progress bar, if any, and restores the cursor.</summary>
    public static void CloseProgress()
    {
        lock (ProgressLock)
        {
            var progress = Progress;
            Progress = null;
            progress?.Dispose();
        }
    }

    /// <summary>Formats a duration in the most readable of seconds, minutes, hours and days.</summary>
    public static string FormatDuration(double seconds) => seconds switch
    {
        < 10 => seconds.ToString("0.0", CultureInfo.InvariantCulture) + " s",
        < 120 => seconds.ToString("0", CultureInfo.InvariantCulture) + " s",
        < 7200 => (seconds / 60).ToString("0", CultureInfo.InvariantCulture) + " min",
        < 172_800 => (seconds / 3600).ToString("0.0", CultureInfo.InvariantCulture) + " h",
        _ => (seconds / 86_400).ToString("0.0", CultureInfo.InvariantCulture) + " d",
    };

    /// <summary>Formats a rate or a count with the suffix k, M or B.</summary>
    public static string FormatCount(double value) => value switch
    {
        >= 1e9 => (value / 1e9).ToString("0.0", CultureInfo.InvariantCulture) + "B",
        >= 1e6 => (value / 1e6).ToString("0.0", CultureInfo.InvariantCulture) + "M",
        >= 1e4 => (value / 1e3).ToString("0.0", CultureInfo.InvariantCulture) + "k",
        _ => value.ToString("0", CultureInfo.InvariantCulture),
    };

    /// <summary>Writes a message for the user to standard error.</summary>
    [SuppressMessage("Performance", "CA1822", Justification = InstanceMethodReason)]
    public void WriteMessage(string text) => WriteError(text);

    /// <summary>Writes warnings to standard error, one per line.</summary>
    public static void WriteWarnings(IEnumerable<Diagnostic> warnings)
    {
        foreach (var warning in warnings)
        {
            WriteError($"warning: {warning}");
        }
    }

    /// <summary>Reports progress as a bar, a line of text or JSON, depending on <c>--progress</c>.</summary>
    public void ShowProgress(ProgressUpdate update)
    {
        lock (ProgressLock)
        {
            if (_canShowBar && Lines.Mode == ProgressMode.Auto)
            {
                ProgressRow[] rows = [new(update.Text, update.Fraction), .. update.Rows];
                if (Progress is null || Progress.RowCount != rows.Length)
                {
                    Progress?.Dispose();
                    Progress = new ProgressDisplay(CreateConsole(Console.Error), rows.Length);
                }

                Progress.Update(rows);
            }
            else
            {
                Lines.WriteProgress(update);
            }
        }
    }

    /// <summary>Reports a computation of unknown length while it runs, and returns its result.</summary>
    public T ShowWhile<T>(string text, Func<T> compute)
    {
        ShowProgress(new ProgressUpdate(ProgressPhase.Analyse, text) { Step = text });
        var result = compute();
        HideProgress();
        return result;
    }

    /// <summary>Removes the progress bar. Call this before writing results.</summary>
    [SuppressMessage("Performance", "CA1822", Justification = InstanceMethodReason)]
    public void HideProgress() => CloseProgress();

    /// <summary>Writes a paragraph to standard output.</summary>
    public void WriteParagraph(StyledText text) => WriteItem("", text);

    /// <summary>Writes a label and a text, whose wrapped lines are indented by the width of the label.</summary>
    public void WriteItem(StyledText label, StyledText text) => WriteLines(
        _screen is null ? [label + text] : new TextLayout(Width).LayOutParagraph(label, text).DefaultIfEmpty(label));

    /// <summary>Writes a table to standard output. Columns of numbers are aligned to the right.</summary>
    /// <param name="headings">The column headings.</param>
    /// <param name="rows">The rows, each with one value per heading.</param>
    /// <param name="keyColumns">The number of leading columns to repeat if the table is too wide and is split.</param>
    public void WriteTable(
        IReadOnlyList<string> headings, IEnumerable<IReadOnlyList<TextValue>> rows, int keyColumns = 1) =>
        WriteTable(TextTable.FromValues(headings, rows) with { KeyColumns = keyColumns });

    /// <summary>Writes a table to standard output. An empty line precedes its caption, if it has one.</summary>
    public void WriteTable(TextTable table)
    {
        if (table.Caption is { } caption)
        {
            WriteLine();
            WriteParagraph(StyledText.Bold(caption));
        }

        WriteLines(new TextLayout(Width).LayOutTable(table));
    }

    /// <summary>Writes lines that are already laid out. A longer line, such as a command, is not wrapped.</summary>
    public void WriteLines(IEnumerable<StyledText> lines)
    {
        foreach (var line in lines)
        {
            if (_screen is null || line.Length > Width)
            {
                Console.Out.WriteLine(line.ToString());
                continue;
            }

            var paragraph = new Paragraph();
            foreach (var (text, style) in line.Segments)
            {
                paragraph.Append(text.Replace('\t', ' '), _useStyles ? ToScreenStyle(style) : Style.Plain);
            }

            _screen.Write(paragraph);
            _screen.WriteLine();
        }
    }

    private static Style ToScreenStyle(TextStyle style) => style switch
    {
        TextStyle.Bold => new Style(decoration: Decoration.Bold),
        TextStyle.Faint => new Style(decoration: Decoration.Dim),
        TextStyle.Green => new Style(Color.Green),
        TextStyle.Red => new Style(Color.Red),
        TextStyle.Yellow => new Style(Color.Olive),
        _ => Style.Plain,
    };

    private static ProgressWriter CreateWriter(ProgressMode mode) =>
        new(mode, TimeProvider.System, line => Console.Error.WriteLine(line));

    private IAnsiConsole CreateConsole(TextWriter writer) => AnsiConsole.Create(new AnsiConsoleSettings
    {
        Out = new AnsiConsoleOutput(writer),
        Ansi = OperatingSystem.IsWindows() ? AnsiSupport.Detect : AnsiSupport.Yes,
        ColorSystem = _useStyles ? ColorSystemSupport.Standard : ColorSystemSupport.NoColors,
        Interactive = InteractionSupport.Yes,
        Enrichment = new ProfileEnrichment { UseDefaultEnrichers = false },
    });
}
