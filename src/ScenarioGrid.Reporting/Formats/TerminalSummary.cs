using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using static ScenarioGrid.Reporting.Formats.StoredScreen;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>The layout of a summary for a terminal, either on one screen or in full.</summary>
/// <param name="data">The run.</param>
public sealed class TerminalSummary(ReportData data)
{
    /// <summary>The width of the first screen.</summary>
    public const int Width = StoredScreen.MinWidth;

    /// <summary>The height of the first screen.</summary>
    public const int Height = 24;

    private const int MaxStatusWidth = 54;
    private const int BarWidth = 10;
    private const int MaxListedCases = 3;
    private const int All = int.MaxValue;

    /// <summary>The sizes that are tried in turn until the screen fits. Limits and stresses are cut last.</summary>
    private static readonly Budget[] Budgets =
    [
        new(Findings: All, Objectives: All), new(Findings: 3, Objectives: 4), new(Findings: 2, Objectives: 3),
        new(Findings: 2, Objectives: 2, HasGaps: false), new(Findings: 1, Objectives: 2, HasGaps: false),
        new(Findings: 1, Objectives: 1, HasGaps: false), new(Findings: 1, Objectives: 1, HasGaps: false, Topics: 4),
        new(Findings: 1, Objectives: 1, HasGaps: false, Topics: 3),
        new(Findings: 1, Objectives: 0, HasGaps: false, Topics: 3),
        new(Findings: 1, Objectives: 0, HasGaps: false, Topics: 2),
        new(Findings: 1, Objectives: 0, HasGaps: false, Topics: 2, Limits: 8, Stresses: 4),
        new(Findings: 1, Objectives: 0, HasGaps: false, Topics: 1, Limits: 4, Stresses: 2),
    ];

    private readonly SummaryScreen _screen = new(data.Summarise());
    private readonly TextLayout _layout = new(Width);

    /// <summary>Returns the first screen. It counts whatever it leaves out.</summary>
    public StoredScreen CreateSummary()
    {
        // The advice comes last, so the rows about the grid give way before the screen is cut off.
        var budgets = Budgets.SelectMany(Vary).ToList();
        budgets.AddRange([budgets[^1] with { Grid = 1 }, budgets[^1] with { Grid = 0 }]);
        var lines = budgets.Select(LayOut).FirstOrDefault(screen => screen.Count < Height) ?? LayOut(budgets[^1]);
        return new StoredScreen([.. lines.Take(Height - 1).Select(ScreenPart.From)])
        {
            DetailsLabel = lines.Count < Height ? "Details" : "Continued in",
        };
    }

    /// <summary>Returns the whole summary, its evidence and the errors of cells.</summary>
    public StoredScreen CreateDetails()
    {
        var evidence = new EvidenceBlocks(data);
        List<StyledText> lines = [.. LayOutHead(Budgets[0]), .. LayOut(_screen.Checks), .. LayOutMissingLimits(All)];
        lines.AddRange(_screen.Victims.Append(_screen.Weakest).Concat(_screen.Grid).SelectMany(row => LayOut(row)));
        TextBlock[] blocks =
            [SummaryTables.Limits(_screen), .. evidence.Specification(), .. evidence.Exposure(_screen.Summary)];
        var parts = blocks.Concat(evidence.Appendix(_screen.Summary)).Where(block => !block.IsEmpty)
            .SelectMany(StoredScreen.Convert);
        return new StoredScreen([.. lines.Select(ScreenPart.From), .. parts, .. CellDetails.List(data.Outcome)]);
    }

    /// <summary>Returns the lines of <see cref="CreateSummary"/>.</summary>
    public IReadOnlyList<StyledText> LayOutSummary() => CreateSummary().LayOut(data.Outcome.Provenance.Run, Width);

    /// <summary>Returns the lines of <see cref="CreateDetails"/>.</summary>
    public IReadOnlyList<StyledText> LayOutDetails(int width) =>
        CreateDetails().LayOut(data.Outcome.Provenance.Run, width);

    private static string DrawBar(MetricRow row) => row.Reported.Share is { } share and not double.NaN
        && row.Reported is not { IsPartial: true, Headroom: >= 0 }
        ? new string('━', (int)(Math.Clamp(share, 0, 1) * BarWidth)).PadRight(BarWidth, '·')
        : "";

    /// <summary>Returns a budget, and then the same with less about many cases and about a small grid.</summary>
    private IEnumerable<Budget> Vary(Budget budget)
    {
        var summary = _screen.Summary;
        var brief = budget with { IsBrief = summary.Scenario.Count(named => !named.IsStressCase) > MaxListedCases };
        var isSmall = summary.Counts.Total <= SummaryTables.MaxConfigurations;
        return new[] { budget, brief, isSmall ? brief with { Grid = 1 } : brief }.Distinct();
    }

    private List<StyledText> LayOut(Budget budget)
    {
        StyledText[] gap = budget.HasGaps && _screen.Rows.Count > 0 ? [""] : [];
        List<StyledText> lines = [.. LayOutHead(budget), .. gap, .. LayOutTable(budget), .. gap];
        var stressed = _screen.Rows.Where(row => row.Readings.Any(reading =>
            reading is { StressCase: not null } or { Source: not (ReadingSource.Simulation or ReadingSource.Exact) }));
        var cases = stressed.GroupBy(row => SettingLabels.ToLowerCase(row.Case), row => row.Metric.ShortLabel)
            .Select(alike => Prose.Capitalise($"{Prose.List(alike.Distinct())}: {alike.Key}"));
        lines.AddRange(LayOut(new LabelledRow("Worst case", [.. cases]), budget.Findings));

        // The victims give way to the findings on a crowded screen.
        lines.AddRange(_screen.Victims.Take(budget.Findings > 1 ? 1 : 0).SelectMany(row => LayOut(row)));
        lines.AddRange(budget.Topics > 2 ? LayOut(_screen.Weakest, budget.Findings) : []);
        lines.AddRange(_screen.Grid.Take(budget.Grid).SelectMany(row => LayOut(row, budget.Findings)));
        var topics = _screen.Findings;
        lines.AddRange(topics.Take(budget.Topics).SelectMany(row => LayOut(row, budget.Findings)));
        var counts = topics.Skip(budget.Topics).Select(row => $"{row.Label} ({row.Items.Count})");
        lines.AddRange(LayOut(new LabelledRow("In the details", [.. counts])));
        var limits = LayOutMissingLimits(budget.Limits);
        lines.AddRange(_screen.OffersLimitsFirst ? limits : []);
        if (_screen.Next is { } next)
        {
            var label = _screen.OffersLimitsFirst ? "Also" : "Next";
            var parts = StoredScreen.Convert(new TextNote(label, next.Advice) { Command = next.Command });
            lines.AddRange(parts.SelectMany(part => part.LayOut(_layout, text => text)));
        }

        return [.. lines, .. _screen.OffersLimitsFirst ? [] : limits, .. LayOut(_screen.Checks, budget.Findings)];
    }

    /// <summary>Lays out lines to paste. They are indented like the items of a section, and never wrapped.</summary>
    private List<StyledText> LayOutMissingLimits(int maxLines)
    {
        var limits = new LabelledRow(_screen.OffersLimitsFirst ? "Next" : "Also", [.. _screen.MissingLimits])
            .Take(maxLines);
        var lines = limits.Items.Select(item => (StyledText)$"  {JoinLines(item.Text)}");
        return limits.Items.Count == 0 ? [] : [CreateLabel(limits.Label) + SummaryScreen.LimitAdvice, .. lines];
    }

    private List<StyledText> LayOutHead(Budget budget)
    {
        var badges = _screen.Badges.Select(badge => badge with { Text = $"{badge.Text.ToUpperInvariant()}  " });
        var status = StyledText.Concat(badges.Select(StyledText.From));
        var values = new LabelledRow(_screen.Action, [.. _screen.Headline.Select(value => value.ToString())]);
        var cases = budget.IsBrief
            ? _screen.BriefScenario.SelectMany(row => LayOut(row, Math.Min(budget.Stresses, 2)))
            : _screen.Scenario.SelectMany(row => LayOut(row, budget.Stresses));
        var rows = LayOut(values, budget.Stresses).Concat(cases);
        var scope = StyledText.Faint(_screen.Scope);

        // Beside two long statuses, the scope would wrap into a narrow column.
        return status.Length > MaxStatusWidth
            ? [status, .. _layout.LayOutParagraph("", scope), .. rows]
            : [.. _layout.LayOutParagraph(status, scope), .. rows];
    }

    private List<StyledText> LayOutTable(Budget budget)
    {
        var byLimit = _screen.Rows.ToLookup(row => row.Metric.Limit is not null);
        MetricRow[] rows = [.. byLimit[true].Take(budget.Limits), .. byLimit[false].Take(budget.Objectives)];
        var table = new TableBuilder<MetricRow>(rows);

        // Beside a limit under stress, an objective would otherwise seem to contradict it.
        var isStressed =
            rows.Any(row => row.Reported is { StressCase: not null } or { Source: > ReadingSource.Tactic });
        bool IsMilder(Metric metric) => isStressed && metric is { Limit: null, IsExact: false };
        table.AddText("Measure", row => row.Metric.Label + (IsMilder(row.Metric) ? " (base case)" : ""));
        foreach (var (index, column) in _screen.Summary.Columns.Index())
        {
            var heading = new TextColumn(ReadingText.GetLabel(column.Role), IsNumeric: true);
            table.Add(heading, row => ReadingText.Format(row.Metric, row.Readings[index]));
        }

        table.AddFigures("Limit", row => row.Metric.FormatLimit());
        table.AddFigures("Used", row => row.Used);
        table.AddText("", DrawBar, isOptional: true);
        var lines = table.Build().Select(AddSettings).SelectMany(_layout.LayOutTable).ToList();
        var omitted = _screen.Rows.Count - rows.Length;
        return omitted == 0 ? lines : [.. lines, StyledText.Faint($"+{Prose.Count(omitted, "more row")}")];
    }

    /// <summary>Adds a first row with the values of the parameter along which the columns differ.</summary>
    private TextTable AddSettings(TextTable table)
    {
        var summary = _screen.Summary;
        if (summary.Reported?.Parameter is not { } axis)
        {
            return table;
        }

        var parameter = summary.Parameters[axis];
        var values = summary.Columns.Select(column => parameter.Format(column.Configuration.Settings[axis]));
        var blanks = Enumerable.Repeat("", table.Columns.Count - summary.Columns.Count - 1);
        return table with { Rows = [new TextRow([parameter.Label, .. values, .. blanks]), .. table.Rows] };
    }

    /// <summary>Lays out as many whole items as fit into some lines, and at least one.</summary>
    private List<StyledText> LayOut(LabelledRow row, int maxLines)
    {
        var lines = LayOut(row);
        var allowed = Math.Max(maxLines, LayOut(row.Take(1)).Count);
        for (var count = Math.Min(row.Items.Count - 1, Height); lines.Count > allowed; count--)
        {
            lines = LayOut(row.Take(count));
        }

        return lines;
    }

    private List<StyledText> LayOut(LabelledRow row)
    {
        var separator = StyledText.Faint(" · ");
        List<StyledText> lines = [];
        foreach (var item in row.Items.Select(item => StyledText.From(item with { Text = JoinLines(item.Text) })))
        {
            if (lines.Count > 0 && lines[^1].Length + separator.Length + item.Length <= Width)
            {
                lines[^1] += separator + item;
            }
            else
            {
                lines.AddRange(_layout.LayOutParagraph(CreateLabel(lines.Count == 0 ? row.Label : ""), item));
            }
        }

        return lines;
    }

    /// <summary>The lines for each topic and each case, and the rows for objectives, topics and limits.</summary>
    private sealed record Budget(
        int Findings, int Objectives, bool HasGaps = true, int Topics = All, int Limits = All, int Stresses = All)
    {
        /// <summary>The number of rows about the whole grid.</summary>
        public int Grid { get; init; } = All;

        /// <summary>True if the named cases are listed without their stresses.</summary>
        public bool IsBrief { get; init; }
    }
}
