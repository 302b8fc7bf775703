using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The layout of a memo for a terminal, either in full or shortened to one screen.</summary>
public sealed class ConsoleMemo
{
    /// <summary>The maximum number of characters in a line.</summary>
    public const int MaxWidth = 100;

    /// <summary>The maximum number of lines of the summary. Tables follow the first screen while they fit.</summary>
    public const int MaxLines = 43;

    private const int MinWidth = 80;
    private const int LabelWidth = 17;
    private const int MaxRoutes = 4;

    private readonly DecisionMemo _memo;
    private readonly string _run;
    private readonly string? _runFolder;
    private readonly int _width;
    private readonly TextLayout _layout;
    private readonly List<Section> _sections;

    /// <summary>Prepares the layout.</summary>
    /// <param name="memo">The memo.</param>
    /// <param name="run">The ID of the run.</param>
    /// <param name="runFolder">The path of the run folder for use in commands, or null.</param>
    /// <param name="width">The width of the terminal.</param>
    public ConsoleMemo(DecisionMemo memo, string run, string? runFolder = null, int width = MaxWidth)
    {
        _memo = memo;
        _run = run;
        _runFolder = runFolder;
        _width = Math.Clamp(width, MinWidth, MaxWidth);
        _layout = new TextLayout(_width);
        var blocks = memo.BlocksBeforeChart.Concat(memo.BlocksAfterChart).Concat(memo.AppendixBlocks);
        _sections = [.. blocks.SelectMany(block => block.Tables.Append(null).Select(t => new Section(block, t)))];
    }

    /// <summary>Returns the lines of the whole memo. Only commands can exceed the width.</summary>
    public IReadOnlyList<StyledText> LayOutDetails()
    {
        List<StyledText> lines = [.. LayOutHead(), .. LayOutPanels(), .. LayOutRemarks()];
        foreach (var block in _sections.Where(section => section.Count > 0).GroupBy(section => section.Block))
        {
            lines.AddRange("", StyledText.Bold(block.Key.Title));
            lines.AddRange(block.SelectMany(section => LayOut(section, section.Count, isSummary: false).Prepend(""))
                .Skip(1));
        }

        return lines;
    }

    /// <summary>Returns the first screen, and the most important tables that fit below it.</summary>
    public IReadOnlyList<StyledText> LayOutSummary() => [.. LayOutHead(), .. LayOutBody()];

    /// <summary>Returns the verdict, the scenario and the key figures, none of which depend on the map.</summary>
    public IReadOnlyList<StyledText> LayOutHead()
    {
        var verdict = _memo.Status switch
        {
            RunStatus.Pass => Verdict.Pass,
            RunStatus.Fail => Verdict.Fail,
            _ => Verdict.Undecided,
        };
        var status = StyledText.From(new MemoValue($"{_memo.Label}: ", verdict));
        var lines = _layout.LayOutParagraph("", StyledText.Faint(JoinLines($"{_run}: {_memo.Scope}"))).ToList();
        lines.AddRange(_layout.LayOutParagraph(status, StyledText.Bold(JoinLines(_memo.Title))));
        lines.AddRange(_layout.LayOutParagraph("", JoinLines(_memo.Screen.Scenario)));
        lines.AddRange(_layout.LayOutParagraph("", JoinLines(string.Join(' ', _memo.Verdict))));
        lines.AddRange(_memo.MorePaths is { } note ? LayOut(note, isSummary: false) : []);
        lines.AddRange(_memo.Screen.FigureTables.SelectMany(table => _layout.LayOutTable(table).Prepend("")));
        return lines;
    }

    /// <summary>Returns the lines that follow <see cref="LayOutHead"/>, with as many rows and notes as fit.</summary>
    public IReadOnlyList<StyledText> LayOutBody()
    {
        List<StyledText> screen = [.. LayOutPanels(), .. LayOutRemarks()];
        var room = MaxLines - LayOutHead().Count - screen.Count;
        var counts = _sections.ToDictionary(section => section, _ => 0);
        var priorities = _memo.IsPost ? GetPostPriorities() : GetPriorities();
        foreach (var (section, target) in priorities.Where(entry => IsInSummary(entry.Section)))
        {
            while (counts[section] < Math.Min(target, section.Count))
            {
                counts[section]++;
                if (LayOutTables(counts).Count > room)
                {
                    counts[section]--;
                    break;
                }
            }
        }

        return [.. screen, .. LayOutTables(counts)];
    }

    /// <summary>Returns false for the sections that only the full memo has.</summary>
    private bool IsInSummary(Section section)
    {
        var hasOnlyTables = section.Block == _memo.Routes || section.Block == _memo.Subjects;
        var isOnScreen = section.Block == _memo.Routes && _memo.Screen.LeadsWithRoutes;
        return section.Block != _memo.InstanceFigures && !isOnScreen && (!hasOnlyTables || section.Table is not null);
    }

    /// <summary>Returns the order in which sections receive space, and the rows or notes that each may reach.</summary>
    private IEnumerable<(Section Section, int Count)> GetPriorities()
    {
        List<(Section, int)> order = [.. Rows(_memo.Parameters, 2), .. Rows(_memo.Impact, 2)];
        if (!_memo.Losses.IsEmpty)
        {
            order.AddRange([.. Rows(_memo.Parameters, 5), .. Notes(_memo.Parameters, 1)]);
            order.AddRange([.. Rows(_memo.Impact, Math.Min(4, CountLimitRows())), .. Rows(_memo.Routes, 1)]);
            order.AddRange([.. Rows(_memo.Losses, 3), .. Rows(_memo.Impact, 4), .. Notes(_memo.Losses, 2)]);
        }

        order.AddRange(Rows(_memo.Routes, 1));
        order.AddRange([.. Notes(_memo.Failures, 1), .. Notes(_memo.Parameters, 2), .. Rows(_memo.Parameters, 5)]);
        order.AddRange(Notes(_memo.Impact, _memo.Impact.Notes is [{ Label: ImpactBlock.AllLimits }, ..] ? 1 : 0));
        order.AddRange([.. Rows(_memo.Impact, 4), .. Rows(_memo.Routes, 3)]);
        order.AddRange([.. Notes(_memo.Failures, 2), .. Notes(_memo.Assumptions, 1)]);
        order.AddRange([.. Rows(_memo.Losses, 5), .. Rows(_memo.Subjects, MaxLines)]);
        order.AddRange([.. Notes(_memo.Reproduction, 1), .. Rows(_memo.Failures, 1), .. Rows(_memo.Options, 2)]);
        order.AddRange([.. Rows(_memo.Parameters, MaxLines), .. Rows(_memo.Impact, 8), .. Rows(_memo.Assumptions, 2)]);
        order.AddRange([.. Rows(_memo.Failures, 2), .. Notes(_memo.Failures, 4), .. Notes(_memo.Impact, 1)]);
        order.AddRange([.. Rows(_memo.Failures, 3), .. Rows(_memo.Options, 4)]);
        return order.Concat(_sections.Where(s => s.Block != _memo.Method).Select(section => (section, MaxLines)));
    }

    private int CountLimitRows() =>
        _memo.Impact.Tables.SelectMany(table => table.Rows).Count(row => row.Values[^1].Verdict is not null);

    /// <summary>Returns the priorities of a memo on a proposal, whose title already names a single change.</summary>
    private List<(Section Section, int Count)> GetPostPriorities()
    {
        var figures = _memo.ExactFigures is [var first, ..] ? first : _memo.Parameters;
        var impact = _memo.FoldsSimulation ? MemoBlock.Empty : _memo.Impact;
        var body = _memo.BlocksBeforeChart.Concat(_memo.BlocksAfterChart).ToList();

        List<(Section, int)> order = [.. Rows(figures, 3)];
        order.AddRange([.. Rows(impact, 2), .. Rows(_memo.Routes, 1), .. Notes(impact, 2)]);
        order.AddRange([.. Rows(_memo.Losses, 3), .. Rows(figures, 6), .. Rows(impact, 4), .. Rows(_memo.Routes, 3)]);
        order.AddRange(Rows(_memo.Parameters, _memo.Parameters.Tables is [{ Rows.Count: 1 }] ? 0 : MaxLines));
        order.AddRange(body.SelectMany(block => Rows(block, 3)));
        order.AddRange(body.SelectMany(block => Rows(block, MaxLines).Concat(Notes(block, MaxLines))));
        return order;
    }

    private IEnumerable<(Section, int)> Rows(MemoBlock block, int count) => _sections
        .Where(section => section.Block == block && section.Table is not null).Select(section => (section, count));

    private IEnumerable<(Section, int)> Notes(MemoBlock block, int count) => _sections
        .Where(section => section.Block == block && section.Table is null).Select(section => (section, count));

    private List<StyledText> LayOutTables(Dictionary<Section, int> counts)
    {
        List<StyledText> lines = [];

        // The notes of the later blocks are collected below their tables, which saves empty lines.
        var shown = _sections.Where(section => counts[section] > 0).OrderBy(section => IsLateNotes(section) ? 1 : 0);
        var hasLateNotes = false;
        foreach (var section in shown)
        {
            if (section.Table is not null || (IsLateNotes(section) && !hasLateNotes))
            {
                lines.Add("");
            }

            hasLateNotes = IsLateNotes(section);
            lines.AddRange(LayOut(section, counts[section], isSummary: true));
        }

        var byPath = ShellCommand.Format(["show", _runFolder ?? _run, "--details"]);
        var command = byPath.Length <= _width - LabelWidth ? byPath : ShellCommand.Format(["show", _run, "--details"]);
        lines.AddRange(_layout.LayOutParagraph(CreateLabel("Full memo"), command));
        return lines;
    }

    private bool IsLateNotes(Section section) =>
        section.Table is null && (_memo.IsPost || _memo.BlocksAfterChart.Contains(section.Block));

    /// <summary>Lays out the attack routes or the map, the options and the circumstances that break a limit.</summary>
    private List<StyledText> LayOutPanels()
    {
        var screen = _memo.Screen;
        List<StyledText> lines = [];
        IEnumerable<StyledText> Remark(string text) => _layout.LayOutParagraph("", StyledText.Faint(JoinLines(text)));
        if (screen.LeadsWithRoutes)
        {
            var routes = _sections.First(section => section.Block == _memo.Routes);
            lines.AddRange(["", .. LayOut(routes, Math.Min(routes.Count, MaxRoutes), isSummary: true)]);
        }
        else if (screen.Map is { } map)
        {
            lines.AddRange(["", .. LayOutHeading(map.Caption, $". Columns: {map.ColumnTitle}")]);
            lines.AddRange([.. _layout.LayOutTable(map.Table), .. Remark(map.Legend)]);
        }

        if (screen.Options is { } options)
        {
            lines.AddRange(["", .. LayOutHeading("Options", $": {options.Caption}")]);
            lines.AddRange([.. _layout.LayOutTable(options.ToTable(hasBars: true)), .. Remark(options.Legend)]);
        }

        var breaks = screen.Breaks.SelectMany(list => LayOutHeading(list.Heading, $" {list.JoinClauses()}."));

        // A faint legend separates a table from the text as well as an empty line does.
        var endsWithLegend = screen.Options is { Legend.Length: > 0 };
        return screen.Breaks.Count == 0 || endsWithLegend ? [.. lines, .. breaks] : [.. lines, "", .. breaks];
    }

    private IEnumerable<StyledText> LayOutHeading(string heading, string rest) =>
        _layout.LayOutParagraph("", StyledText.Bold(JoinLines(heading)) + StyledText.Sanitise(rest));

    /// <summary>Lays out the further effects of a proposal, and the caveats.</summary>
    private IEnumerable<StyledText> LayOutRemarks()
    {
        var effects = _layout.LayOutParagraph("", JoinLines(string.Join(' ', _memo.Effects)));
        var loss = _memo.UncoveredLoss is { } uncovered ? LayOut(uncovered, isSummary: false) : [];
        var label = StyledText.Yellow("Caveat: ");
        var caveats = _memo.Caveats.SelectMany(note => _layout.LayOutParagraph(label, JoinLines(note.ToString())));
        List<StyledText> lines = [.. effects, .. caveats, .. loss];
        return lines.Count == 0 || _memo.Screen.Breaks.Count > 0 ? lines : lines.Prepend("");
    }

    /// <summary>Lays out the first rows or notes of a section, and counts important omissions.</summary>
    private List<StyledText> LayOut(Section section, int count, bool isSummary)
    {
        List<StyledText> lines = section.Table is { } table
            ? [.. _layout.LayOutTable(Shorten(table, count))]
            : [.. section.Block.Notes.Take(count).SelectMany(note => LayOut(note, isSummary))];
        if (section.Table is not null && _memo.BlocksBeforeChart.Contains(section.Block) && count < section.Count)
        {
            lines.Add(StyledText.Faint($"({Prose.Count(section.Count - count, "more row")} in the full memo)"));
        }

        if (isSummary && section.Block == _memo.Routes)
        {
            var others = count < section.Count ? $"{Prose.Count(section.Count - count, "more route")} and " : "";
            lines.Add(StyledText.Faint($"(amounts ignore guardian pauses; {others}notes in the full memo)"));
        }

        return lines;
    }

    private IEnumerable<StyledText> LayOut(MemoNote note, bool isSummary)
    {
        var fits = note.Command?.Length <= _width - LabelWidth;
        if (isSummary && note == _memo.Reproduction.Notes[0])
        {
            return fits ? [CreateLabel("Reproduce") + note.Command!] : [];
        }

        var lines = _layout.LayOutParagraph(CreateLabel(note.Label), JoinLines(note.Text));
        return note.Command is null || (isSummary && !fits)
            ? lines
            : lines.Append(new string(' ', LabelWidth) + note.Command);
    }

    private static StyledText CreateLabel(string text) => StyledText.Faint($"{text} ".PadRight(LabelWidth));

    /// <summary>Replaces white space with single spaces, so that text from a campaign cannot start a line.</summary>
    private static string JoinLines(string text) => string.Join(' ', Prose.GetWords(text));

    /// <summary>Returns the first rows of a table, without the columns that are empty in these rows.</summary>
    private static MemoTable Shorten(MemoTable table, int rowCount)
    {
        var shortened = new TableBuilder<MemoRow>(table.Rows.Take(rowCount));
        foreach (var (index, column) in table.Columns.Index())
        {
            shortened.Add(column, row => row.Values[index]);
        }

        return shortened.Build()[0];
    }

    /// <summary>One table of a block or, without a table, its notes.</summary>
    private sealed class Section(MemoBlock block, MemoTable? table)
    {
        public MemoBlock Block => block;

        public MemoTable? Table => table;

        public int Count => table?.Rows.Count ?? block.Notes.Count;
    }
}
