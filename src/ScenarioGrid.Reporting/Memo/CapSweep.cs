using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The configurations of a run that differ only in one cap.</summary>
/// <param name="Axis">The index of the cap among the settings.</param>
/// <param name="Cells">At least three configurations, by ascending cap.</param>
/// <param name="Criteria">A simulated limit and then those that most caps miss, or else the objectives.</param>
internal sealed record CapSweep(int Axis, IReadOnlyList<EvaluatedCell> Cells, IReadOnlyList<Criterion> Criteria)
{
    private const int MinCaps = 3;

    /// <summary>Returns true for a supply cap, a borrow cap or a debt cap.</summary>
    public static bool IsCap(Axis axis) =>
        axis.Members.All(member => member.Setting?.RiskTerm is { IsBound: true, BookTerm: not null });

    /// <summary>Returns the first cap for which the run has enough values, or null.</summary>
    public static CapSweep? Find(MemoContext context)
    {
        // Only the proposal is tested for an inherited breach, so every other cap would seem to cause that breach.
        var data = context.Data;
        if (data.Reported?.WithoutInherited is not null)
        {
            return null;
        }

        var marked = ProposalSummary.AppendToCells(context).Reverse().ToList();
        foreach (var (index, axis) in data.Axes.Index().Where(entry => IsCap(entry.Item)))
        {
            List<EvaluatedCell> GetLine(EvaluatedCell through) => [.. marked.Concat(data.Cells)
                .Where(cell => MemoContext.GetDifferences(cell, through).All(other => other == index))
                .DistinctBy(cell => cell.Settings[index]).OrderBy(cell => cell.Settings[index])];

            var anchors = marked.Concat(data.Cells.Where(cell => cell.IsSwept && axis.IsSwept).Take(1));
            if (anchors.Select(GetLine).FirstOrDefault(line => line.Count >= MinCaps) is { } cells
                && RankCriteria(context, cells) is { Count: > 0 } criteria)
            {
                return new CapSweep(index, cells, criteria);
            }
        }

        return null;
    }

    /// <summary>Returns the role of a configuration in lower case, or an empty text if it has none.</summary>
    public static string GetRole(MemoContext context, EvaluatedCell cell) =>
        ProposalSummary.AppendToCells(context).Any(marked => marked.Index == cell.Index)
            ? context.GetRole(cell).ToLowerInvariant()
            : "";

    /// <summary>Returns the first criterion in the worst stress case, or NaN if there is none.</summary>
    public double GetStressedValue(EvaluatedCell cell) =>
        Criteria[0] is { IsExact: false } first && first.FindWorstCase(cell) is { } worst && first.IsComparable(worst)
            ? first.GetValue(worst)
            : double.NaN;

    /// <summary>Returns the configurations, starting with those between which the verdict changes.</summary>
    public IEnumerable<EvaluatedCell> Rank(ReportData data)
    {
        (bool, bool) Classify(EvaluatedCell cell) => (data.IsCandidate(cell), data.HasBreach(cell));
        bool Differs(int row, int other) =>
            Classify(Cells.ElementAtOrDefault(other) ?? Cells[row]) != Classify(Cells[row]);
        var rows = Enumerable.Range(0, Cells.Count);
        return rows.OrderByDescending(row => Differs(row, row - 1) || Differs(row, row + 1)).Select(row => Cells[row]);
    }

    private static IReadOnlyList<Criterion> RankCriteria(MemoContext context, List<EvaluatedCell> cells)
    {
        int Count(Criterion limit, Verdict verdict) => cells.Count(cell => cell.StressCases.Select(c => c.Limits)
            .Append(cell.Limits).Any(limits => limits.Length > 0 && limits[limit.Position].Verdict == verdict));

        if (context.Limits.Count == 0)
        {
            return [.. context.Objectives.OrderBy(objective => objective.IsExact)];
        }

        // Large caps often exceed an exact limit too, which must not hide their simulated losses.
        var ranked = context.Limits.OrderByDescending(limit => Count(limit, Verdict.Fail))
            .ThenByDescending(limit => Count(limit, Verdict.Undecided)).ToList();
        var simulated = ranked.Where(limit => !limit.IsExact).Take(1);
        return [.. simulated.Union(ranked)];
    }
}
