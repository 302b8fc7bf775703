using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Gating;

/// <summary>The only source of a run's status. It is a pure function of the limits, changes and checks.</summary>
/// <remarks>
/// A cell passes in one of two ways. Either it meets the limits and every <see cref="PassCheck"/> holds in every
/// required case, or it is a proposal that is shown to lower the risk. A result that is missing is open. A proposal
/// is not judged by a limit whose breach it only inherits.
/// </remarks>
internal static class Gate
{
    /// <summary>Returns the status of a finished run.</summary>
    public static RunStatus GetStatus(RunFacts run)
    {
        if (run.HasErrors)
        {
            return RunStatus.Incomplete;
        }

        if (!run.HasLimits)
        {
            return RunStatus.NoLimits;
        }

        if (run.Judged is not { } judged)
        {
            return RunStatus.Incomplete;
        }

        var status = run.JudgesProposal ? GetProposalStatus(judged) : GetStatus(judged);
        if (status == RunStatus.Pass && run.Recommended is { } recommended && recommended.Index != judged.Index)
        {
            status = GetStatus(recommended);
        }

        return status switch
        {
            RunStatus.Pass when run.IsDraft || run.HasOpenCircumstance => RunStatus.Conditional,
            RunStatus.Fail when run.HasOpenAlternative => RunStatus.Undecided,
            _ => status,
        };
    }

    /// <summary>Looks up every check in the base case and in the stress cases that meet their limits.</summary>
    public static GateReview Review(EvaluatedCell cell)
    {
        var table = cell.Checks.ToDictionary(result => (result.Case, result.Check));
        CaseCheck Find(CaseId id, PassCheck check) =>
            table.GetValueOrDefault((id, check)) ?? new CaseCheck(id, check, CaseOutcome.NotChecked);
        bool Holds(CaseCheck result) => result is { Outcome: CaseOutcome.Covered, CoveredBy: { } tighter }
            ? Find(tighter, result.Check).Outcome == CaseOutcome.Holds
            : result.Outcome == CaseOutcome.Holds;

        HashSet<string?> unmet = [.. cell.StressCases.Where(stress => !stress.IsAccepted).Select(s => s.Name)];
        var cases = RequiredCase.ListIds(cell).FindAll(id => !unmet.Contains(id.StressCase));
        var results = Enum.GetValues<PassCheck>().SelectMany(check => cases.Select(id => Find(id, check)));
        return new GateReview([.. results.Where(result => !Holds(result))]);
    }

    /// <summary>Returns true if a result rules out a pass whatever the others show, so that a check can stop.</summary>
    public static bool WithholdsPass(CaseCheck result) =>
        result.Outcome is not (CaseOutcome.Holds or CaseOutcome.Covered);

    private static RunStatus GetProposalStatus(EvaluatedCell proposal) => proposal.Change switch
    {
        null => proposal.Passes ? RunStatus.NotTested : GetStatus(proposal),
        { HasNoEffect: true } => RunStatus.NotTested,
        { LowersRisk: true } change => change.Untested.Count == 0 ? RunStatus.Pass : RunStatus.NotTested,
        _ when proposal.WithoutInherited is { } byOtherLimits => GetStatus(byOtherLimits),
        _ => GetStatus(proposal),
    };

    private static RunStatus GetStatus(EvaluatedCell cell)
    {
        var open = Review(cell).Open;
        if (cell.Verdict == Verdict.Fail)
        {
            var isOverturned = open.Any(result => result.Outcome == CaseOutcome.Undecided);
            return isOverturned ? RunStatus.Undecided : RunStatus.Fail;
        }

        if (cell.Change is { Untested.Count: > 0 })
        {
            return RunStatus.NotTested;
        }

        if (cell.Verdict == Verdict.Undecided)
        {
            return RunStatus.Undecided;
        }

        if (open.Count > 0)
        {
            return GetOpenStatus(open.Max(result => result.Outcome));
        }

        return cell.IsTested ? RunStatus.Pass : RunStatus.NotTested;
    }

    private static RunStatus GetOpenStatus(CaseOutcome outcome) => outcome switch
    {
        CaseOutcome.Undecided => RunStatus.Undecided,
        CaseOutcome.Conditional => RunStatus.Conditional,
        _ => RunStatus.NotTested,
    };
}
