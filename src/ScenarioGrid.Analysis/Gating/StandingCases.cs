using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Gating;

/// <summary>The required cases that a check receives, because no allowed failure has been spent on them.</summary>
/// <param name="All">The cases, with the base case first.</param>
/// <param name="SpareFailures">The number of stress cases that may still be lost.</param>
internal sealed record StandingCases(List<RequiredCase> All, int SpareFailures)
{
    /// <summary>Returns the cases of a passing cell that stand after the checks which precede one check.</summary>
    public static StandingCases Find(Campaign campaign, EvaluatedCell cell, CellResult result, PassCheck check)
    {
        var excused = FindExcused(cell, check);
        var cases = RequiredCase.FindAll(campaign, cell, result);
        cases.RemoveAll(required => excused.Contains(required.Id.StressCase));
        return new StandingCases(cases, cell.MaxFailures - excused.Count);
    }

    /// <summary>Returns true if a standing case has no row for a check, as after a further tactic was found.</summary>
    public static bool LacksResult(EvaluatedCell cell, PassCheck check)
    {
        var excused = FindExcused(cell, check);
        var recorded = cell.Checks.Where(result => result.Check == check).Select(result => result.Case);
        return RequiredCase.ListIds(cell).Except(recorded).Any(id => !excused.Contains(id.StressCase));
    }

    /// <summary>Returns the cases that remain if the spare failures are spent on the tightest stress cases.</summary>
    public List<RequiredCase> ExcuseTightest()
    {
        var tightestFirst = All.Where(required => required.IsStatedStress).Reverse().OrderBy(c => c.Margin);
        var excused = tightestFirst.Take(SpareFailures).Select(required => required.Id.StressCase).ToHashSet();
        return All.FindAll(required => !excused.Contains(required.Id.StressCase));
    }

    /// <summary>Returns true if some results lose more cases than are allowed, so that a check can stop.</summary>
    public bool AreRefutedBy(IEnumerable<CaseCheck> results)
    {
        var lost = results.Where(result => result.Outcome is not (CaseOutcome.Holds or CaseOutcome.Covered));
        var names = lost.Select(result => result.Case.StressCase).ToHashSet();
        return names.Contains(null) || names.Count > SpareFailures;
    }

    /// <summary>Returns one row for each case. Those that a check left out are marked as not checked.</summary>
    public List<CaseCheck> Complete(PassCheck check, IEnumerable<CaseCheck> results)
    {
        var byCase = results.ToDictionary(result => result.Case);
        return All.ConvertAll(c => byCase.GetValueOrDefault(c.Id) ?? new(c.Id, check, CaseOutcome.NotChecked));
    }

    private static IReadOnlySet<string?> FindExcused(EvaluatedCell cell, PassCheck check) =>
        Gate.Review(cell with { Checks = [.. cell.Checks.Where(result => result.Check < check)] }).Excused;
}
