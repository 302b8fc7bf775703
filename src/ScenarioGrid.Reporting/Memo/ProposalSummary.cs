using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The assessment of the preset named "proposal", which is the change that the reader must vote on.</summary>
internal static class ProposalSummary
{
    /// <summary>Returns the result of the proposal, or null if there is none that can be relied on.</summary>
    public static EvaluatedCell? Find(MemoContext context) =>
        context.Campaign.Proposal is { } index && !context.IsUnreliable ? context.Data.FindCell(index) : null;

    /// <summary>Returns the configurations of the memo, followed by the proposal if it is another one.</summary>
    public static IEnumerable<EvaluatedCell> AppendToCells(MemoContext context) =>
        context.Cells.Append(Find(context)).OfType<EvaluatedCell>().DistinctBy(cell => cell.Index);

    /// <summary>Returns the configurations whose figures are compared side by side, at most two.</summary>
    public static IReadOnlyList<EvaluatedCell> GetComparedCells(MemoContext context) =>
        ProposedChange.Find(context) is { } change ? [change.Current, change.Proposal] : context.Cells;
}
