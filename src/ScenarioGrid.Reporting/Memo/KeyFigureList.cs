using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The choice of the few figures on the first screen, which show what a change gains and costs.</summary>
internal static class KeyFigureList
{
    private const int MaxFigures = 4;

    /// <summary>Returns the figures that change, or else the first objectives and limits.</summary>
    /// <param name="context">The memo's context.</param>
    /// <param name="memo">The memo, whose exact figures of a proposal come first.</param>
    /// <param name="deciding">The limit that the scenario's sentence states, or null.</param>
    public static List<MemoNote> Create(MemoContext context, DecisionMemo memo, Criterion? deciding)
    {
        var cells = ProposalSummary.GetComparedCells(context);
        var exact = memo.ExactFigures.Take(1).SelectMany(block => block.Tables.Take(1)).SelectMany(ListChanges);
        MemoNote[] cost = context.HasChangeCost(cells[^1])
            ? [new MemoNote("Liquidatable at once", context.FormatChangeCost(cells[^1])!)]
            : [];

        var limits = context.Limits.Where(limit => limit != deciding && !context.HasOwnSentence(limit)).ToList();
        var objectives = context.Objectives.Where(objective => !objective.IsLimited).ToList();
        var criteria = objectives.Take(1).Concat(limits).Concat(objectives.Skip(1));
        var compared = criteria.Select(criterion => Compare(context, criterion, cells)).ToList();
        var hasChange = compared.Exists(figure => figure.IsChanged);
        var shown = compared.Where(figure => figure.IsChanged || !hasChange).Select(figure => figure.Note);
        List<MemoNote> figures = [.. exact, .. cost, .. shown];
        return [.. figures.DistinctBy(figure => figure.Label).Take(MaxFigures)];
    }

    /// <summary>Returns the first row that changes in a table of current and proposed values, and one more.</summary>
    /// <remarks>The second is an amount in dollars if there is one.</remarks>
    private static IEnumerable<MemoNote> ListChanges(MemoTable table)
    {
        MemoNote Describe(IReadOnlyList<MemoValue> row) =>
            new($"{row[0].Text} ({table.Columns[0].Heading})", Figures.Join(row[1].Text, "\u2192", row[2].Text));
        var rows = table.Columns is [_, { IsNumeric: true }, { IsNumeric: true }] ? table.Rows : [];
        var changed = rows.Select(row => row.Values).Where(row => row[1].Text != row[2].Text).ToList();
        var others = changed.Skip(1).OrderByDescending(row => row[2].IsExactAmount);
        return changed.Take(1).Concat(others.Take(1)).Select(Describe);
    }

    private static (MemoNote Note, bool IsChanged) Compare(
        MemoContext context, Criterion criterion, IReadOnlyList<EvaluatedCell> cells)
    {
        var values = cells.Select(cell => criterion.FormatSampled(context.GetEstimate(cell, criterion))).ToList();
        var isChanged = values[0] != values[^1];
        var text = isChanged ? Figures.Join(values[0], "\u2192", values[^1]) : values[0];
        var isRough = cells.Any(cell => criterion.IsRough(context.GetEstimate(cell, criterion)));
        var limit = criterion.Limit is null ? "" : $" (limit {criterion.LimitText})";
        return (new MemoNote(criterion.Label + limit, isRough ? $"about {text}" : text), isChanged);
    }
}
