using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The results that follow the memo in <c>summary.md</c> and in <c>show --details</c>.</summary>
public static class MemoAppendix
{
    private const int MaxFrontierRows = 15;

    private const string Dominance = "A configuration is dominated if another is better in one objective and no worse "
        + "in any. This ignores limits, stress cases, reported results and differences within sampling error. "
        + "A dominated configuration can therefore be the right choice.";

    /// <summary>Returns the remaining findings and the notes on feedback loops, service and the time step.</summary>
    public static IEnumerable<string> GetSentences(ReportData data, DecisionMemo memo) =>
    [
        .. memo.Appendix,
        .. FeedbackText.GetSentences(data),
        .. data.Outcome.Service is { } service ? [ServiceText.Describe(service)] : Array.Empty<string>(),
        .. TimeStepText.DescribeGrid(data.Campaign),
        .. TimeStepText.GetNotes(data.Campaign, data.Assessment)
            .Except(TimeStepText.GetUnresolved(data.Campaign, data.Assessment).Select(note => note.ToString())),
        .. ShowsDominatedCell(data) ? [Dominance] : Array.Empty<string>(),
    ];

    /// <summary>Returns the Pareto frontier and the feedback loops.</summary>
    public static IEnumerable<MemoTable> GetTables(ReportData data)
    {
        var feedback = new MemoTable(
            $"Liquidation feedback loops (means over {DiagnosticReruns.GetPathCount(data.Campaign)} paths)",
            FeedbackText.Headings,
            [.. FeedbackText.GetRows(data).Select(row => row.Texts)], textColumns: 2);
        MemoTable[] tables = [CreateFrontier(new MemoContext(data, null)), feedback];
        return tables.Where(table => table.Rows.Count > 0);
    }

    private static bool ShowsDominatedCell(ReportData data) =>
        data.NamedCells.Append(data.Reported).Any(cell => cell is not null && !data.IsOnFrontier(cell.Index))
        && data.Cells.Any(cell => data.IsOnFrontier(cell.Index));

    /// <summary>Lists the frontier, and the memo's configurations and presets even if they are dominated.</summary>
    private static MemoTable CreateFrontier(MemoContext context)
    {
        var data = context.Data;
        var members = data.Cells.Where(cell => data.IsOnFrontier(cell.Index)).ToList();
        var shown = context.Cells.Concat(data.NamedCells).Concat(members.OrderByDescending(data.IsCandidate))
            .DistinctBy(cell => cell.Index).Take(MaxFrontierRows).ToList();
        var hidden = members.Count - shown.Count(cell => data.IsOnFrontier(cell.Index));
        var caption = $"Pareto frontier (base case, ignoring limits): {members.Count} of "
            + Prose.Count(data.Cells.Count - data.StoppedCount, "configuration")
            + (hidden > 0 ? $", {hidden} of them not shown" : "")
            + (data.StoppedCount > 0 ? $" ({data.StoppedCount} more stopped early)" : "");

        string[] CreateRow(EvaluatedCell cell)
        {
            CellRole? role = context.Cells.Any(other => other.Index == cell.Index) ? context.FindRole(cell) : null;
            var preset = data.Campaign.Sweep.GetPresetLabel(cell.Index);
            string?[] names = [role?.ToString().ToLowerInvariant(), role == CellRole.Proposed ? null : preset];
            var standing = data.IsOnFrontier(cell.Index) ? "" : " (dominated)";
            return
            [
                $"{cell.Index}",
                string.Join(", ", names.OfType<string>()) + standing,
                .. cell.Settings.Select((value, axis) => context.FormatSetting(axis, value)),
                .. context.Objectives.Select(goal => goal.FormatEstimate(cell.Objectives[goal.Position])),
                context.FormatVerdict(cell).Text,
            ];
        }

        string[] headings =
        [
            "Cell", "", .. data.Axes.Select((_, axis) => context.GetLabel(axis)),
            .. context.Objectives.Select(objective => objective.Label), context.Limits.Count > 0 ? "Verdict" : "",
        ];
        var rows = members.Count == 0 || data.Cells.Count == 1 ? [] : shown.OrderBy(cell => cell.Index).ToList();
        var values = rows.Select(cell => (MemoValue[])[.. CreateRow(cell)]);
        return MemoTable.FromValues(headings, values) with { Caption = caption };
    }
}
