using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The numbers of paths behind a memo's figures. They differ where undecided results received more.</summary>
internal static class SampleSizes
{
    /// <summary>Returns the largest number of paths in any case of the memo's configurations.</summary>
    public static int GetLargest(MemoContext context) =>
        ProposalSummary.AppendToCells(context).SelectMany(cell => CountPaths(context, cell)).DefaultIfEmpty().Max();

    /// <summary>Returns a note if two configurations are compared on different numbers of paths.</summary>
    public static IEnumerable<MemoNote> GetNotes(MemoContext context, IReadOnlyList<EvaluatedCell> cells)
    {
        if (cells is not [var first, var second] || context.Data.Outcome.Evidence.ExtraPaths is not { Used: > 0 })
        {
            yield break;
        }

        var names = context.Campaign.StressCases.All.Select(stressCase => (string?)stressCase.Name).Prepend(null);
        var unequal = CountPaths(context, first).Zip(CountPaths(context, second), names)
            .Where(counts => counts is { First: > 0, Second: > 0 } && counts.First != counts.Second).ToList();
        if (unequal is [var (firstPaths, secondPaths, name), ..])
        {
            var others = unequal.Count > 1 ? $" They differ in {Prose.Count(unequal.Count, "case")} in all." : "";
            yield return new MemoNote("Unequal samples", $"The numbers of paths differ in {context.NameCase(name)}. "
                + $"{context.GetRole(first)}: {firstPaths}. {context.GetRole(second)}: {secondPaths}.{others} "
                + "This adds sampling error to the difference between the configurations.");
        }
    }

    /// <summary>Returns the paths of the base case, followed by those of each stress case.</summary>
    private static IEnumerable<int> CountPaths(MemoContext context, EvaluatedCell cell)
    {
        var result = context.Data.Results[cell.Index];
        return result.StressCases.Select(Estimate.CountPaths).Prepend(result.Paths);
    }
}
