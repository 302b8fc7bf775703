using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The assessment of the preset named "proposal", which is the change that the reader must vote on.</summary>
internal static class ProposalSummary
{
    /// <summary>Returns the result of the proposal, or null if there is none that can be relied on.</summary>
    public static EvaluatedCell? Find(ReportData data) =>
        data.Campaign.Proposal is { } index && !data.Assessment.IsUnreliable ? data.FindCell(index) : null;

    /// <summary>Returns the configurations of the report, followed by the proposal if it is another one.</summary>
    public static IEnumerable<EvaluatedCell> AppendToCells(ReportData data) =>
        data.MainCells.Append(Find(data)).OfType<EvaluatedCell>().DistinctBy(cell => cell.Index);

    /// <summary>Returns the configurations whose figures are compared side by side, at most two.</summary>
    public static IReadOnlyList<EvaluatedCell> GetComparedCells(ReportData data) =>
        data.Change is { } change ? [change.Current, change.Proposal] : data.MainCells;
}
