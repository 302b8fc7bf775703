using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>The results of a run that the replay of a path needs, on a page or in a terminal.</summary>
public static class TracedRun
{
    /// <summary>Returns a stress case with its values. Those of the combined case follow from the results.</summary>
    /// <exception cref="RunFolderException">The combined case has no result.</exception>
    public static StressCase GetStressCase(RunFolder folder, long cell, int index)
    {
        var campaign = folder.Campaign;
        var stressCase = campaign.StressCases.All[index];
        if (stressCase.Settings is not null)
        {
            return stressCase;
        }

        if (FindResult(folder, cell) is not { } result || result.StressCases.ElementAtOrDefault(index) is null or [])
        {
            throw new RunFolderException(
                $"the combined case was not evaluated in configuration {cell}, or that is not on the shortlist");
        }

        var settings = StressCaseSettings.Get(campaign, index, result.GetBaseCriteria(campaign), result.StressCases);
        return stressCase with { Settings = settings };
    }

    /// <summary>Returns the result of a cell, or null if it has none or failed.</summary>
    public static CellResult? FindResult(RunFolder folder, long cell)
    {
        var result = StoredDecision.GetState(folder).Results.FirstOrDefault(r => r.Cell == cell) ?? folder.Find(cell);
        return result?.Error is null ? result : null;
    }
}
