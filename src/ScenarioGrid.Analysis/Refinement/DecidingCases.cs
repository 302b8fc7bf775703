using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>The selection of the cases whose verdict could alter the decision or the status of a run.</summary>
internal static class DecidingCases
{
    /// <summary>Returns the cases in order of priority. Some of them may already be decided.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="frontier">The evaluated cells and the present recommendation.</param>
    /// <param name="retested">The cases that have already received more paths.</param>
    /// <returns>
    /// First the cases of the current configuration and those that the recommended one must pass, and then the others.
    /// </returns>
    public static (CaseAddress[] First, CaseAddress[] Second) Find(
        Campaign campaign, Frontier frontier, IEnumerable<CaseAddress> retested)
    {
        if (frontier.Recommendation is not { } recommendation)
        {
            return ([.. GetRequired(campaign, frontier.FindReported(campaign.Current))], []);
        }

        CaseAddress Locate(UndecidedCase undecided) => new(undecided.Cell, undecided.StressCase is { } name
            ? campaign.StressCases.All.Index().First(entry => entry.Item.Name == name).Index
            : null);
        var proposal = frontier.FindProposal(campaign);
        CaseAddress[] cases =
        [
            .. recommendation.Undecided.Select(Locate), .. GetRequired(campaign, recommendation.NextStep),
            .. GetRequired(campaign, proposal), .. GetLikelyBreaches(proposal).Select(Locate),
        ];
        EvaluatedCell?[] named = [recommendation.Current, recommendation.Cell, proposal];
        long[] reported = [.. named.Where(cell => cell is { Verdict: not Verdict.Fail }).Select(cell => cell!.Index)];

        // A default stress case that received more paths because its estimate breached a limit keeps receiving them.
        // Stopping as soon as the estimate is within the limit would favour a pass.
        var continued = retested.Where(address => address.IsDefaultCase(campaign) && reported.Contains(address.Cell));
        var byPriority = cases.Union(continued).ToLookup(address => address.Cell == recommendation.Current?.Index
            || (address.Cell == recommendation.Cell.Index && !address.IsDefaultCase(campaign)));
        return ([.. byPriority[true]], [.. byPriority[false]]);
    }

    /// <summary>Returns the default stress cases of a passing cell in which an estimate breaches a limit.</summary>
    private static IEnumerable<UndecidedCase> GetLikelyBreaches(EvaluatedCell? cell) =>
        cell is { Passes: true } ? UndecidedCase.FindLikelyBreaches(cell, includeCombined: true) : [];

    /// <summary>Returns the cases on which the verdict of a cell depends, if it is undecided.</summary>
    private static IEnumerable<CaseAddress> GetRequired(Campaign campaign, EvaluatedCell? cell)
    {
        if (cell is not { Verdict: Verdict.Undecided })
        {
            yield break;
        }

        yield return new CaseAddress(cell.Index, StressCase: null);
        for (var index = 0; !cell.PassesRequiredCases && index < campaign.StressCases.All.Count; index++)
        {
            yield return new CaseAddress(cell.Index, index);
        }
    }
}
