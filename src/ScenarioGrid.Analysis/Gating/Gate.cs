using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Gating;

/// <summary>The only source of a status. It is a pure function of the limits, changes and checks.</summary>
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

        var status = Judge(judged, run.JudgesProposal).Status;
        if (status == RunStatus.Pass && run.Recommended is { } recommended && recommended.Index != judged.Index)
        {
            status = FindReason(recommended).GetStatus();
        }

        return status switch
        {
            RunStatus.Pass when run.IsDraft || run.HasOpenCircumstance => RunStatus.Conditional,
            RunStatus.Fail when run.HasOpenAlternative => RunStatus.Undecided,
            _ => status,
        };
    }

    /// <summary>Returns the verdict that a configuration has before the scope of its run restricts it.</summary>
    public static CellVerdict Judge(EvaluatedCell cell, bool isProposal)
    {
        var basis = FindReason(isProposal ? cell.WithoutInherited ?? cell : cell);
        return new CellVerdict(isProposal ? FindProposalReason(cell, basis) : basis, basis);
    }

    /// <summary>Returns the verdict that outputs show. Nothing passes in a draft or a provisional run.</summary>
    public static CellVerdict Restrict(CellVerdict verdict, RunScope run) =>
        new(Restrict(verdict.Reason, run), Restrict(verdict.Basis, run));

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

    private static CellReason Restrict(CellReason reason, RunScope run) => reason.GetStatus() switch
    {
        RunStatus.Fail => reason,
        _ when run.ProvisionalReason is { } provisional => provisional,
        _ when !run.HasLimits => CellReason.NoLimits,
        RunStatus.Pass when run.IsDraft => CellReason.Draft,
        _ => reason,
    };

    private static CellReason FindProposalReason(EvaluatedCell proposal, CellReason basis) => proposal.Change switch
    {
        null => proposal.MeetsLimits ? CellReason.NotChecked : FindReason(proposal),
        { HasNoEffect: true } or { LowersRisk: true, Untested.Count: > 0 } => CellReason.ChangeNotTested,
        { LowersRisk: true } when basis != CellReason.Checked => CellReason.LowersRisk,
        _ when basis == CellReason.Checked && proposal.WithoutInherited is not null => CellReason.InheritedBreach,
        _ => basis,
    };

    private static CellReason FindReason(EvaluatedCell cell)
    {
        // Most cells of a large sweep have no rows, and need no review.
        var open = cell.Checks.Count == 0
            ? CaseOutcome.NotChecked
            : Review(cell).Open.Max(result => (CaseOutcome?)result.Outcome);
        if (cell.Verdict == Verdict.Fail)
        {
            return open == CaseOutcome.Undecided ? CellReason.TimeStep : FindFailure(cell);
        }

        if (cell.Change is { Untested.Count: > 0 })
        {
            return CellReason.ChangeNotTested;
        }

        if (cell.Verdict == Verdict.Undecided)
        {
            return cell.LacksConfirmation ? CellReason.NotConfirmed : CellReason.Inconclusive;
        }

        return open switch
        {
            CaseOutcome.Undecided => CellReason.TimeStep,
            CaseOutcome.NotTested => CellReason.HiddenLoss,
            CaseOutcome.Conditional => CellReason.Condition,
            _ when !cell.IsTested => CellReason.AttackBlocked,
            null => CellReason.Checked,
            _ => CellReason.NotChecked,
        };
    }

    private static CellReason FindFailure(EvaluatedCell cell) => cell switch
    {
        _ when cell.Limits.Any(limit => limit.Verdict == Verdict.Fail) => CellReason.Breach,
        { AttackVerdict: Verdict.Fail } => CellReason.Attack,
        _ when cell.Limits.Any(limit => limit.Margin < 0) => CellReason.Breach,
        _ => CellReason.StressCase,
    };
}
