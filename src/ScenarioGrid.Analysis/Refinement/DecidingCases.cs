using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>The selection of the cases whose verdict could alter the decision or the status of a run.</summary>
internal static class DecidingCases
{
    /// <summary>Returns groups of cases in order of priority. Some of them may already be decided.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="frontier">The evaluated cells and the present recommendation.</param>
    /// <param name="alternatives">The cells that could replace a recommendation that does not pass.</param>
    /// <returns>
    /// First the cases of the current configuration and those that the recommended one must pass. Then come those of
    /// each step of a cap ladder, from the lowest, then the alternatives, and finally the others.
    /// </returns>
    public static List<CaseAddress[]> Find(
        Campaign campaign, Frontier frontier, IEnumerable<EvaluatedCell> alternatives)
    {
        if (frontier.Recommendation is not { } recommendation)
        {
            return [[.. GetRequired(campaign, frontier.FindReported(campaign.Current))]];
        }

        CaseAddress Locate(UndecidedCase undecided) => new(undecided.Cell, undecided.StressCase is { } name
            ? campaign.StressCases.All.Index().First(entry => entry.Item.Name == name).Index
            : null);
        CaseAddress[] cases =
            [.. recommendation.Undecided.Select(Locate), .. GetRequired(campaign, recommendation.NextStep)];
        var byPriority = cases.Distinct().ToLookup(
            address => address.Cell == recommendation.Current?.Index || address.Cell == recommendation.Cell.Index);
        var steps = campaign.SweptCap is { } axis ? new CapLadder(frontier.Cells, axis).Steps : [];
        var ladder = steps.Select(step => GetRequired(campaign, step).Except(byPriority[true]).ToArray()).ToList();
        var further = alternatives.SelectMany(cell => GetRequired(campaign, cell)).Except(byPriority[true]);
        ladder.Add([.. further.Except(ladder.SelectMany(step => step))]);
        return [[.. byPriority[true]], .. ladder, [.. byPriority[false].Except(ladder.SelectMany(step => step))]];
    }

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
