using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Convergence;

/// <summary>The required cases of a cell that are simulated on a finer grid. They cover the other cases.</summary>
internal sealed class TimeStepCases
{
    private const PassCheck Check = PassCheck.TimeStep;

    private readonly List<RequiredCase> _cases;

    public TimeStepCases(Campaign campaign, EvaluatedCell cell, CellResult result)
    {
        Cell = cell;
        _cases = RequiredCase.FindAll(campaign, cell, result);

        // Of equally bad cases, the last one counts as the worst.
        var worstFirst = _cases.Where(c => c.IsStatedStress && c.Limits.Length > 0).Reverse().OrderBy(GetSafety);
        Stated = [_cases[0], .. worstFirst.Take(1)];

        var carriedOut = _cases.Where(c => c.Tactic is { Origin: AttackCaseOrigin.Search, AttemptProbability: > 0 });
        Tactic = cell.MeetsLimits ? carriedOut.MinBy(c => (c.Margin, -c.Tactic!.Profit.Value)) : null;
    }

    public EvaluatedCell Cell { get; }

    /// <summary>The base case, followed by the worst stress case.</summary>
    public RequiredCase[] Stated { get; }

    /// <summary>The searched tactic that leaves a passing cell the least headroom, or null.</summary>
    public RequiredCase? Tactic { get; }

    /// <summary>Converts the comparisons into rows of the table of check results.</summary>
    public CellCheck GetResults(TimeStepCheck check)
    {
        if (check.Cases.Count == 0)
        {
            return new CellCheck(Cell.Index, Check, _cases.ConvertAll(required => required.Hold(Check)));
        }

        var compared = check.Cases.Where(c => c.Cell == Cell.Index).ToDictionary(c => new CaseId(c.StressCase));
        if (Cell.Verdict == Verdict.Fail)
        {
            return new CellCheck(Cell.Index, Check, [JudgeFailure(compared.Values)]);
        }

        var tacticCover = Stated[^1].Id;
        if (Tactic is not null && check.Tactic?.Case is { } tactic && tactic.Cell == Cell.Index)
        {
            compared[Tactic.Id] = tactic;
            tacticCover = Tactic.Id;
        }

        CaseId GetCover(RequiredCase required) => required.Tactic is null ? Stated[^1].Id : tacticCover;
        var rows = _cases.ConvertAll(required => compared.TryGetValue(required.Id, out var comparison)
            ? Judge(required, comparison)
            : required.Cover(Check, GetCover(required)));
        return new CellCheck(Cell.Index, Check, rows);
    }

    private static (int Rank, double Margin) GetSafety(RequiredCase required)
    {
        if (required.Limits.Any(limit => limit.Verdict == Verdict.Fail))
        {
            return (0, required.Margin);
        }

        return (StressCaseVerdict.Passes(required.Limits) ? 2 : 1, required.Margin);
    }

    private static CaseCheck Judge(RequiredCase required, CheckedCase comparison)
    {
        var holds = comparison.Error is null && comparison.Limits.All(limit => limit.Confirms());
        return new CaseCheck(required.Id, Check, holds ? CaseOutcome.Holds : CaseOutcome.Undecided);
    }

    /// <summary>Lets a failure stand unless the finer grid confirms none of its breaches.</summary>
    private CaseCheck JudgeFailure(IEnumerable<CheckedCase> compared)
    {
        var breaches = compared.SelectMany(c => c.Limits).Where(limit => limit.Verdict == Verdict.Fail).ToList();
        var isOverturned = breaches.Count > 0 && breaches.TrueForAll(limit => limit.FineVerdict != Verdict.Fail);
        return new CaseCheck(_cases[0].Id, Check, isOverturned ? CaseOutcome.Undecided : CaseOutcome.Holds);
    }
}
