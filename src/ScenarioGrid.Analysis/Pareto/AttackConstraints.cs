using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>The effect of attackers' tactics on the verdicts of cells. Objectives are never affected.</summary>
public static class AttackConstraints
{
    /// <summary>Returns the cells with the results of the tactics that were evaluated in them.</summary>
    public static IEnumerable<EvaluatedCell> Apply(
        Campaign campaign, IEnumerable<EvaluatedCell> cells, IEnumerable<AttackCaseResult> attacks)
    {
        var byCell = attacks.ToLookup(attack => attack.Cell);
        if (byCell.Count == 0)
        {
            return cells;
        }

        var hasEnded = byCell.Any(results => results.Any(attack => attack.Origin == AttackCaseOrigin.RoundLimit));
        return cells.Select(cell => Apply(campaign, cell, [.. byCell[cell.Index]], hasEnded));
    }

    /// <summary>Returns the first tactic that breaks a case, otherwise the first undecided one, or null.</summary>
    /// <param name="attacks">The results in one cell.</param>
    /// <param name="stressCase">The name of the stress case, or null for the base case.</param>
    public static AttackCaseResult? FindWorst(IReadOnlyList<AttackCaseResult> attacks, string? stressCase) =>
        attacks.Count == 0
            ? null
            : attacks.Where(attack => attack.StressCase == stressCase && attack.Verdict != Verdict.Pass)
                .MinBy(attack => attack.Verdict == Verdict.Fail ? 0 : 1);

    private static EvaluatedCell Apply(Campaign campaign, EvaluatedCell cell, AttackCaseResult[] attacks, bool hasEnded)
    {
        StressCaseResult[] cases = [.. cell.StressCases.Select(result => Apply(campaign, result, attacks))];
        var tested = attacks.Where(attack => attack is { Origin: AttackCaseOrigin.Search, ReplacesLateTactic: true });
        return cell with
        {
            InfeasibleAttacks = [.. cell.InfeasibleAttacks.Except(tested.Select(attack => attack.Attack))],
            AttackCases = attacks,
            LacksTacticSearch = hasEnded && !attacks.Any(attack => attack.Origin == AttackCaseOrigin.Search),
            StressCases = cases,
        };
    }

    private static StressCaseResult Apply(Campaign campaign, StressCaseResult result, AttackCaseResult[] attacks)
    {
        if (result.Fails || FindWorst(attacks, result.Name) is not { } attack)
        {
            return result;
        }

        if (attack.Criteria.Length == 0)
        {
            return result with { Attack = attack, IsAccepted = false };
        }

        var limits = StressCaseVerdict.Evaluate(campaign, attack.Criteria)
            .Zip(result.Limits, (limit, swept) => limit with { UsesMedian = swept.UsesMedian }).ToArray();
        var isAccepted = result.IsAccepted && StressCaseVerdict.Passes(limits);
        return result with { Attack = attack, Limits = limits, IsAccepted = isAccepted };
    }
}
