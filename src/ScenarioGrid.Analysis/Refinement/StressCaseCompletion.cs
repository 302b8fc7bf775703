using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>The simulation of the stress cases that cells lack, by the rules of <see cref="StressCaseSequence"/>.
/// </summary>
internal static class StressCaseCompletion
{
    /// <summary>Returns true if a result does not fail the base case, but lacks stress cases.</summary>
    public static bool IsIncomplete(Campaign campaign, CellResult result)
    {
        if (result.Error is not null || result.StressCases.Count == campaign.StressCases.All.Count)
        {
            return false;
        }

        var limits = result.EvaluateBaseLimits(campaign);
        return result.StressCases.Count > 0 || limits.All(limit => limit.Verdict != Verdict.Fail);
    }

    /// <summary>Returns the results, in the same order, with all the stress cases that they need.</summary>
    public static CellResult[] Complete(
        Campaign campaign, CellGrid grid, IEnumerable<CellResult> results, ICaseRunner runner)
    {
        CellResult[] completed = [.. results];

        // The combined worst case is the last one. It depends on the results of the others, so it needs a second batch.
        var cases = campaign.StressCases.All;
        AddCases(campaign, grid, completed, cases.Count(stressCase => stressCase.Settings is not null), runner);
        AddCases(campaign, grid, completed, cases.Count, runner);
        return completed;
    }

    /// <summary>Removes the combined worst case if the revised cases select other levels for it.</summary>
    public static CellResult RemoveOutdatedWorstCase(Campaign campaign, CellResult before, CellResult after)
    {
        var count = after.StressCases.Count;
        if (count == 0)
        {
            return after;
        }

        var last = new CaseAddress(after.Cell, count - 1);
        return last.GetUncertainties(campaign, before).SequenceEqual(last.GetUncertainties(campaign, after))
            ? after
            : after with { StressCases = [.. after.StressCases.SkipLast(1)] };
    }

    /// <summary>Extends the incomplete results to a number of stress cases.</summary>
    private static void AddCases(Campaign campaign, CellGrid grid, CellResult[] results, int count, ICaseRunner runner)
    {
        var owners = new List<int>();
        var requests = new List<CaseRequest>();
        foreach (var (owner, result) in results.Index().Where(entry => IsIncomplete(campaign, entry.Item)))
        {
            for (var index = result.StressCases.Count; index < count; index++)
            {
                owners.Add(owner);
                var address = new CaseAddress(result.Cell, index);
                requests.Add(address.CreateMinimalRequest(campaign, grid, result, campaign.Paths));
            }
        }

        foreach (var (owner, simulated) in owners.Zip(requests.Count == 0 ? [] : runner.Run(requests)))
        {
            results[owner] = Append(campaign, results[owner], simulated);
        }
    }

    /// <summary>Appends a stress case. An error becomes the result.</summary>
    private static CellResult Append(Campaign campaign, CellResult result, CellResult simulated)
    {
        if (result.Error is not null)
        {
            return result;
        }

        if (simulated.Error is not null)
        {
            return simulated with { Cell = result.Cell };
        }

        var criteria = simulated.GetBaseCriteria(campaign);
        return result with { StressCases = [.. result.StressCases, criteria] };
    }
}
