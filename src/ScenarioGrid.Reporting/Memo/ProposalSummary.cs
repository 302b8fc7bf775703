using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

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
        context.Current is null ? context.Cells : [.. AppendToCells(context).Take(2)];

    /// <summary>Returns a note with the proposal's verdict, its figures and the cost of adopting it.</summary>
    public static IEnumerable<MemoNote> GetNotes(MemoContext context)
    {
        if (Find(context) is not { } cell || context.Limits.Count == 0)
        {
            yield break;
        }

        var text = $"Verdict: {FormatVerdict(context, cell)}. {context.DescribeTightestLimit(cell.Limits)} "
            + "in the base case.";
        var worst = cell.StressCases.Where(result => result.Limits.Length > 0)
            .OrderByDescending(result => result.Fails).ThenBy(result => result.Limits.Min(limit => limit.Margin));
        if (worst.FirstOrDefault() is { } stress)
        {
            text += $" {context.DescribeTightestLimit(stress.Limits)} in {context.NameCase(stress.Name)}.";
        }

        if (context.FormatChangeCost(cell) is { } cost)
        {
            text += (DataNotes.HasMergedAccounts(context.Campaign), context.HasChangeCost(cell)) switch
            {
                (true, false) => " It makes no simulated account liquidatable at once, but merging can hide some.",
                (true, true) => $" It makes about {cost} liquidatable at once, measured with small accounts merged.",
                _ => $" It makes {cost} liquidatable at once.",
            };
        }

        yield return new MemoNote("Proposal", text);
    }

    private static bool DependsOnTimeStep(MemoContext context, EvaluatedCell cell) =>
        context.GetFindings(FindingCode.TimeStepChangesVerdict, FindingCode.TimeStepNotChecked)
            .Any(finding => finding.Cell == cell.Index);

    private static string FormatVerdict(MemoContext context, EvaluatedCell cell) =>
        cell.Passes && DependsOnTimeStep(context, cell)
            ? "undecided (time step)"
            : context.FormatQualifiedVerdict(cell).Text;
}
