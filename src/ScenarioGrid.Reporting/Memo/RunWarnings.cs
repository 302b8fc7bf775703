using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The warnings of a run, for readers who see neither its memo nor the output of loading it.</summary>
public static class RunWarnings
{
    /// <summary>Lists the caveats on the verdict, the warnings of loading, and the caveats on the inputs.</summary>
    public static IEnumerable<string> List(RunOutcome outcome)
    {
        var caveats = MemoCaveats.Rank(new MemoContext(new ReportData(outcome), runFolder: null), []);
        IEnumerable<string> Select(params CaveatRank[] ranks) =>
            caveats.Where(caveat => ranks.Contains(caveat.Rank)).Select(caveat => caveat.Note.ToString());
        return Select(CaveatRank.Status, CaveatRank.Contradiction, CaveatRank.Unchecked)
            .Except(DataNotes.GetWarnings(outcome.Campaign, GroupAxes.UnscaledCode))
            .Concat(outcome.Campaign.Warnings.Select(warning => warning.Message))
            .Concat(Select(CaveatRank.Input).Except(DataNotes.GetWarnings(outcome.Campaign)));
    }
}
